package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** One client at each node, which sends a GET and a SET of keys of its own, and then pauses. */
final class ModestClients implements AutoCloseable {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final int KEYS = 64;
  private static final double NANOS_PER_MILLI = 1e6;
  private static final double PERCENTILE = 0.99;

  /** One request. @param error null: it has succeeded */
  record Sample(String command, long sentNanos, long answeredNanos, String error) {
    double millis() { return (answeredNanos - sentNanos) / NANOS_PER_MILLI; }
  }

  private final ClientThreads threads = new ClientThreads();
  private final Queue<Sample> samples = new ConcurrentLinkedQueue<>();

  /** Starts the clients. */
  ModestClients(Contender cluster) {
    for (int port : cluster.allPorts()) threads.start(() -> run(cluster, port));
  }

  private void run(Contender cluster, int port) {
    try (RespWire wire = cluster.login().connect(port)) {
      for (int turn = 0; !threads.isStopped(); turn++) {
        String key = "modest:" + port + ":" + turn % KEYS;
        ask(wire, "GET", key);
        ask(wire, "SET", key, BenchmarkLoad.VALUE);
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    } catch (IOException lost) {
      throw new UncheckedIOException(lost);
    }
  }

  private void ask(RespWire wire, String... command) throws IOException {
    long sentNanos = System.nanoTime();
    String error = wire.ask(command) instanceof WireReply.Failure(String message) ? message : null;
    samples.add(new Sample(command[0], sentNanos, System.nanoTime(), error));
  }

  /** Removes and returns the requests that were answered since the last call. */
  List<Sample> take() {
    threads.requireRunning();
    return Stream.generate(samples::poll).takeWhile(Objects::nonNull).toList();
  }

  /** Infinite if no such request was answered. */
  static double p99Millis(List<Sample> samples, String command) {
    double[] sorted = samples.stream().filter(each -> each.command.equals(command)).mapToDouble(Sample::millis).sorted()
        .toArray();
    return sorted.length == 0 ? Double.POSITIVE_INFINITY : sorted[(int) Math.ceil(PERCENTILE * sorted.length) - 1];
  }

  @Override
  public void close() { threads.close(); }
}
