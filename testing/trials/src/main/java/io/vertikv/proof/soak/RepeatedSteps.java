package io.vertikv.proof.soak;

import io.vertikv.proof.chaos.load.SuccessCounts;
import io.vertikv.proof.chaos.side.SideLoad;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** One client that repeats a step on a thread of its own. The first exception of a step is the problem, and ends the client. */
final class RepeatedSteps implements SideLoad {
  private static final int PAUSE_MILLIS = 200;

  interface Step {
    /** Returns the node that has served the step, or nothing if a fault explains that none has. */
    OptionalInt run() throws IOException, InterruptedException;
  }

  private final String name;
  private final SuccessCounts served;
  private final Thread thread;
  private volatile List<String> problems = List.of();
  private volatile boolean over;

  private RepeatedSteps(String name, int nodes, Step step) {
    this.name = name;
    served = SuccessCounts.atNodes("steps", nodes);
    thread = Thread.ofPlatform().daemon().name(name).unstarted(() -> repeat(step));
  }

  static SideLoad start(String name, int nodes, Step step) {
    RepeatedSteps steps = new RepeatedSteps(name, nodes, step);
    steps.thread.start();
    return steps;
  }

  private void repeat(Step step) {
    try {
      while (!over) {
        step.run().ifPresent(served::count);
        Thread.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException abandoned) {
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException failed) {
      problems = List.of(name + ": " + failed);
    }
  }

  @Override
  public List<String> problems() { return problems; }

  @Override
  public Map<String, Long> successes() { return served.byName(); }

  @Override
  public String finish() throws InterruptedException {
    over = true;
    thread.join();
    return name + ": " + served.sum() + " steps";
  }

  @Override
  public void abandon() {
    over = true;
    thread.interrupt();
  }
}
