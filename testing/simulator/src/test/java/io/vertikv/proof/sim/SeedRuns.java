package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.fail;

import io.vertikv.proof.sim.profile.SimFeature;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Runs many seeds for a test. */
final class SeedRuns {
  /** Only against a hang: in .ci/run, the seeds get the CPU that other tests leave. */
  static final int SECONDS_MAX = 5_400;
  private static final int THREADS = 2;
  private static final int FENCE_SEEDS = 20;

  private SeedRuns() {}

  static SeedSearch search(Stream<SimPlan> plans) {
    return new SeedSearch(plans.iterator(), System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_MAX));
  }

  static SeedSearch withWriteFences() {
    return search(LongStream.rangeClosed(1, FENCE_SEEDS)
        .mapToObj(seed -> SimPlan.of(seed, SimFeature.WRITE_FENCE, SimFeature.REGIONS)));
  }

  static void mustHold(SeedSearch search) throws InterruptedException {
    search.run(THREADS).ifPresent(broken -> fail(broken.result().violation() + "\n"
        + String.join("\n", broken.result().trace()) + "\n" + broken.plan().command()));
  }
}
