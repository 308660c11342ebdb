package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * SETs at a fixed rate, from clients that are spread over the nodes as behind a load balancer. A client that is late sends all SETs that
 * are due as one pipeline. A SET that fails stays due, and counts as served only when it succeeds.
 */
final class BalancedSets implements AutoCloseable {
  private static final int CLIENTS = BenchmarkLoad.CLIENTS;
  private static final int PIPELINE_MAX = 100;
  private static final int NO_NODE = -1;
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final Contender cluster;
  private final int keys;
  private final double periodSeconds;
  private final long startNanos = System.nanoTime();
  private final ClientThreads threads = new ClientThreads();
  private final Map<Integer, LongAdder> servedBySecond = new ConcurrentHashMap<>();
  private final LongAdder errors = new LongAdder();
  private volatile int avoidedNode = NO_NODE;

  /** Starts the clients. */
  BalancedSets(Contender cluster, int keys, double perSecond) {
    this.cluster = cluster;
    this.keys = keys;
    periodSeconds = CLIENTS / perSecond;
    for (int number = 0; number < CLIENTS; number++) threads.start(new Client(number)::run);
  }

  /** The clients of this node, counted from 0, move to the other nodes once their pending SETs are answered. */
  void avoid(int node) {
    avoidedNode = node;
  }

  /** All clients return to their own nodes. */
  void useAllNodes() { avoidedNode = NO_NODE; }

  /** The current second of the load, from 0. */
  int second() { return (int) SustainedTurns.secondsSince(startNanos); }

  long servedIn(int second) { return servedBySecond.getOrDefault(second, new LongAdder()).sum(); }

  /** Error replies, and connections that were lost or refused. */
  long errors() { return errors.sum(); }

  void requireRunning() { threads.requireRunning(); }

  @Override
  public void close() { threads.close(); }

  private final class Client {
    private final int number;
    private final SplittableRandom random;
    private long served;

    Client(int number) {
      this.number = number;
      random = new SplittableRandom(number);
    }

    void run() {
      while (!threads.isStopped()) {
        int port = port();
        try (RespWire wire = cluster.login().connect(port)) {
          while (!threads.isStopped() && port() == port) sendDue(wire);
        } catch (IOException lost) {
          errors.increment();
          LockSupport.parkNanos(RETRY_NANOS);
        }
      }
    }

    private int port() {
      int nodes = cluster.allPorts().size();
      int own = number % nodes;
      return cluster.allPorts().get(own == avoidedNode ? (own + 1 + number / nodes % (nodes - 1)) % nodes : own);
    }

    /** Waits instead if no SET is due. */
    private void sendDue(RespWire wire) throws IOException {
      double lateSeconds = SustainedTurns.secondsSince(startNanos)
          - (served + (double) number / CLIENTS) * periodSeconds;
      if (lateSeconds < 0) {
        LockSupport.parkNanos(SustainedTurns.nanos(-lateSeconds));
        return;
      }
      int due = (int) Math.min(PIPELINE_MAX, 1 + lateSeconds / periodSeconds);
      for (int i = 0; i < due; i++)
        wire.write(List.of("SET", BenchmarkLoad.key(random.nextInt(keys)), BenchmarkLoad.VALUE));
      wire.flush();
      long servedBefore = served;
      for (int i = 0; i < due; i++) {
        if (wire.read() instanceof WireReply.Failure) {
          errors.increment();
        } else {
          served++;
          servedBySecond.computeIfAbsent(second(), _ -> new LongAdder()).increment();
        }
      }
      if (served - servedBefore < due) LockSupport.parkNanos(RETRY_NANOS);
    }
  }
}
