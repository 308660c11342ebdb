package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.TrialFailed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs {@code vertikv bench} in the background until it is closed. */
final class SteadyLoad implements AutoCloseable {
  /** A run of the generator cannot be stopped, so the load is a series of runs. The load pauses between two runs. */
  private static final int RUN_SECONDS = 10;

  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final Future<?> sending;
  private volatile boolean stopped;

  /** @param options further ones of {@code vertikv bench} */
  SteadyLoad(BenchmarkLoad load, Contender to, String... options) {
    sending = thread.submit(() -> {
      // With one seed all runs would ask for the same keys, which would then fit into any cache.
      for (int seed = 1; !stopped; seed++) {
        List<String> all = new ArrayList<>(List.of("--seconds=" + RUN_SECONDS, "--seed=" + seed));
        all.addAll(List.of(options));
        load.run(to, all.toArray(String[]::new));
      }
    });
  }

  /** @throws TrialFailed if the load has ended early, as it does at an error reply */
  @Override
  public void close() {
    stopped = true;
    thread.close();
    if (sending.state() == Future.State.FAILED)
      throw new TrialFailed(sending.exceptionNow().getMessage(), sending.exceptionNow());
  }
}
