package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.IdleProcesses;
import io.vertikv.proof.run.Median;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.search.ParallelClients;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The measured turns of {@code trial search-bench} and {@code series-bench}. Servers take turns, because the machine's speed drifts.
 *
 * @param seconds of each turn
 */
record TimedTurns(int rounds, double seconds, double warmUpSeconds) {
  private static final int IDLE_SECONDS_MAX = 120;
  /** The graph of a vector set is merged up to three seconds after its last write. */
  private static final int LATE_WORK_MILLIS = 3_400;

  /** One measured step of a client. */
  interface Request {
    /** @param number counts the requests of all clients */
    void send(RespWire wire, int number) throws IOException;
  }

  /** Requests a second, and the server's CPU time for each. */
  static Figure rate(Contender server, int clients, double forSeconds, Request request) throws InterruptedException {
    AtomicInteger sent = new AtomicInteger();
    long cpuNanos = server.cpuNanos();
    long beganNanos = System.nanoTime();
    long requests = new ParallelClients(server.port(), server.login(), clients).run(wire -> {
      long count = 0;
      for (; System.nanoTime() - beganNanos < SustainedTurns.nanos(forSeconds); count++)
        request.send(wire, sent.getAndIncrement());
      return count;
    });
    return figure(server, requests, System.nanoTime() - beganNanos, server.cpuNanos() - cpuNanos);
  }

  static Figure figure(Contender server, long requests, long nanos, long cpuNanos) {
    return new Figure(server.name(), requests * 1e9 / nanos, cpuNanos / 1e3 / requests);
  }

  static Figure median(List<Figure> turns) {
    return new Figure(turns.getFirst().name(), Median.of(turns.stream().mapToDouble(Figure::value)),
        Median.of(turns.stream().mapToDouble(Figure::cpuMicros)));
  }

  /** So that merges and compactions do not slow the next turn, which may be another server's. */
  static void awaitIdle(Contender server) throws InterruptedException {
    server.awaitIdle(IDLE_SECONDS_MAX);
  }

  /** Also waits for work that begins after a pause, and returns the nanoseconds in which the server has worked. */
  static long awaitLateWork(Contender server) throws InterruptedException {
    return IdleProcesses.awaitLasting(server.pids(), LATE_WORK_MILLIS, IDLE_SECONDS_MAX);
  }
}
