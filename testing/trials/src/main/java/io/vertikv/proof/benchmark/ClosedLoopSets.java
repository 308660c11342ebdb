package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * SETs as fast as the replies come, from clients at all nodes. A client repeats a SET until it succeeds, and moves to another node when
 * it loses its connection. So a client's longest wait is the outage of a key.
 */
final class ClosedLoopSets implements AutoCloseable {
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final Contender cluster;
  private final int keys;
  private final ClientThreads threads = new ClientThreads();
  private final List<Client> clients = new ArrayList<>();
  private final LongAdder served = new LongAdder();
  private final LongAdder errors = new LongAdder();
  private final LongAccumulator longestWaitNanos = new LongAccumulator(Math::max, 0);

  /** Starts the clients. */
  ClosedLoopSets(Contender cluster, int keys) {
    this.cluster = cluster;
    this.keys = keys;
    for (int number = 0; number < ClusterWrites.CLIENTS; number++) clients.add(new Client(number));
    for (Client client : clients) threads.start(client::run);
  }

  long served() { return served.sum(); }

  /** Error replies. A lost connection is none. */
  long errors() { return errors.sum(); }

  /** The longest time that a client has waited for a SET since the last call. A wait that has not ended counts until now. */
  double takeLongestWaitSeconds() {
    double open = clients.stream().mapToDouble(client -> SustainedTurns.secondsSince(client.servedNanos)).max()
        .orElseThrow();
    return Math.max(open, longestWaitNanos.getThenReset() / 1e9);
  }

  void requireRunning() { threads.requireRunning(); }

  @Override
  public void close() { threads.close(); }

  private final class Client {
    private final SplittableRandom random;
    private int node;
    private String key;
    private volatile long servedNanos = System.nanoTime();

    Client(int number) {
      random = new SplittableRandom(number);
      node = number % cluster.allPorts().size();
      key = BenchmarkLoad.key(random.nextInt(keys));
    }

    void run() {
      while (!threads.isStopped()) {
        try (RespWire wire = cluster.login().connect(cluster.allPorts().get(node))) {
          while (!threads.isStopped()) set(wire);
        } catch (IOException lost) {
          node = (node + random.nextInt(1, cluster.allPorts().size())) % cluster.allPorts().size();
          LockSupport.parkNanos(RETRY_NANOS);
        }
      }
    }

    private void set(RespWire wire) throws IOException {
      if (wire.ask("SET", key, BenchmarkLoad.VALUE) instanceof WireReply.Failure) {
        errors.increment();
        LockSupport.parkNanos(RETRY_NANOS);
        return;
      }
      long nowNanos = System.nanoTime();
      longestWaitNanos.accumulate(nowNanos - servedNanos);
      servedNanos = nowNanos;
      served.increment();
      key = BenchmarkLoad.key(random.nextInt(keys));
    }
  }
}
