package io.vertikv.proof.benchmark;

import io.vertikv.proof.benchmark.BenchmarkTurns.Side;
import io.vertikv.proof.run.EvenSplit;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Kills a single node under load, and times its next start. */
final class CrashRecovery {
  /** The kill ends the load long before. */
  private static final long REQUESTS = 1_000_000_000;

  private final Contenders servers;
  private final BenchmarkTurns turns;
  private final List<String> keyOfEachRegion;
  private Contender node;

  CrashRecovery(Contenders servers, BenchmarkTurns turns, Contender node) {
    this.servers = servers;
    this.turns = turns;
    this.node = node;
    int regions = ProductionRun.SHAPE.regions();
    keyOfEachRegion = IntStream.range(0, regions).mapToObj(region -> EvenSplit.keyIn("recovery:", region, regions))
        .toList();
  }

  /** Returns the time from the start of the new process until each region has accepted a SET. */
  double secondsAfterKill(BenchmarkLoad load, double loadSeconds) throws IOException, InterruptedException {
    Side side = new Side(node, load);
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      Future<?> sending = thread.submit(() -> turns.send(side, REQUESTS));
      try {
        TimeUnit.NANOSECONDS.sleep(SustainedTurns.nanos(loadSeconds));
        if (sending.state() == Future.State.FAILED)
          throw new TrialFailed("the load has failed before the kill: " + sending.exceptionNow().getMessage());
      } finally {
        servers.process(node, 0).kill();
      }
    }
    long startNanos = System.nanoTime();
    node = servers.startAgain(node, 0);
    Contenders.await("a SET in each region after the kill", this::serves);
    return SustainedTurns.secondsSince(startNanos);
  }

  private boolean serves() {
    try (RespWire wire = node.login().connect(node.port())) {
      for (String key : keyOfEachRegion) if (wire.ask("SET", key, "1") instanceof WireReply.Failure) return false;
      return true;
    } catch (IOException loginRefused) {
      // The node has not loaded its users yet.
      return false;
    }
  }
}
