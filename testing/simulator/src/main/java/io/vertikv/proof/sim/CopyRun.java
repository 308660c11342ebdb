package io.vertikv.proof.sim;

import io.vertikv.proof.sim.copy.CopyScenario;
import io.vertikv.proof.sim.copy.CopyWorld;
import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimThreads;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.profile.Swarm;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.Set;

/** One run with {@link SimFeature#SECOND_COPY}, from seed to verdict. It lasts as long as its {@link CopyScenario}. */
final class CopyRun {
  /** Many times the usual length. It ends a run in which blocking code waits for ever. */
  private static final long NANOS_MAX = 120_000 * SimScheduler.MILLI;

  private final Queue<Throwable> logged;
  private final SimScheduler time;
  private final SimTrace trace;
  private final SimThreads threads;
  private final Swarm swarm;
  private final CopyWorld world;
  private final CopyScenario scenario;

  /** @param logged receives the exceptions that are logged as errors */
  CopyRun(SimPlan plan, Queue<Throwable> logged) {
    this.logged = logged;
    SimRandom random = new SimRandom(plan.seed());
    time = new SimScheduler(random.of("ties"));
    trace = new SimTrace(time, plan.text());
    threads = new SimThreads(time, this::check);
    swarm = plan.profile().swarm();
    world = new CopyWorld(random, time, threads, trace, swarm, plan.mutation());
    scenario = new CopyScenario(world);
  }

  private void check() {
    if (!logged.isEmpty()) throw new SimViolation("a store has logged " + logged.element(), logged.element());
    if (time.nowNanos() > NANOS_MAX) throw new SimViolation("the run does not end");
  }

  SimResult run() {
    String violation = "";
    try (threads) {
      scenario.run();
    } catch (SimViolation broken) {
      violation = broken.getMessage();
      describe(broken.getCause());
    } catch (IOException | RuntimeException defect) {
      violation = "the simulator or the code stopped: " + defect;
      describe(defect);
    }
    world.close();
    return new SimResult(trace.hash(), time.steps(), time.nowNanos(), 0, scenario.acknowledged(), scenario.reads(),
        scenario.unknown(), violation, trace.counts(), swarm.acted(), swarm.actedUnderFaults(), Set.of(),
        List.of(), trace.lines());
  }

  private void describe(Throwable defect) {
    world.describe();
    if (defect != null) trace.remark(defect);
  }
}
