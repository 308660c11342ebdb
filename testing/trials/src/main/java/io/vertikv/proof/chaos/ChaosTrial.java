package io.vertikv.proof.chaos;

import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.chaos.cluster.FaultLibrary;
import io.vertikv.proof.chaos.cluster.SmallDisk;
import io.vertikv.proof.chaos.fault.FaultKind;
import io.vertikv.proof.chaos.fault.Nemesis;
import io.vertikv.proof.chaos.service.ServiceProbes;
import io.vertikv.proof.chaos.side.SideKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Faults, drawn from the seed, for so long; then everything is healed and judged. */
public final class ChaosTrial {
  private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final int LOOK_MILLIS = 100;
  /** More would take a loaded machine's time from the clients whose history is checked. */
  private static final int PROBES_PER_GAP = 20;

  private final TrialPlan plan;
  private final List<FaultKind> wanted;
  private final List<SideKind> sides;
  private final long lastNanos;
  private final Duration gapMax;
  private final PrintWriter out;

  private ChaosTrial(TrialPlan plan, List<SideKind> sides, List<FaultKind> wanted, long lastMillis, Duration gapMax,
      PrintWriter out) {
    this.plan = plan.load().seed() % 2 == 0 ? plan : plan.withHistory();
    this.sides = sides;
    this.wanted = wanted;
    this.lastNanos = TimeUnit.MILLISECONDS.toNanos(lastMillis);
    this.gapMax = gapMax;
    this.out = out;
  }

  /**
   * True when all held. Prints how it goes.
   *
   * @param sides beside the load of the plan
   * @param gapMax how long a healthy node may fail to serve the keys of a region
   */
  public static boolean run(TrialPlan plan, List<SideKind> sides, List<FaultKind> faults, long lastMillis,
      Duration gapMax, PrintWriter out) throws IOException, InterruptedException {
    return new ChaosTrial(plan, sides, faults, lastMillis, gapMax, out).run();
  }

  private boolean run() throws IOException, InterruptedException {
    return TrialRun.play(plan, 0, out, stage -> {
      stage.say("chaos, seed %d: %d nodes, %d clients, in %s", plan.load().seed(), plan.nodes(),
          plan.load().clients(), plan.folder());
      List<FaultKind> faults = possible(stage);
      stage.open();
      stage.add(sides);
      try (ServiceProbes service = new ServiceProbes(stage.cluster(), gapMax.dividedBy(PROBES_PER_GAP))) {
        return strike(stage, service, faults);
      }
    });
  }

  private boolean strike(TrialRun stage, ServiceProbes service, List<FaultKind> faults) throws InterruptedException {
    Nemesis nemesis = Nemesis.start(stage.cluster(), service, faults, plan.load().seed());
    try {
      watch(stage, nemesis);
    } finally {
      nemesis.close();
    }
    if (nemesis.failure() != null) return stage.giveUp(nemesis.failure());
    stage.say("faults: %s", nemesis.struckText());
    service.awaitAllServed(gapMax);
    stage.say("longest gap in service at a healthy node: %s", service.longestGap());
    return stage.finish(service.problem(gapMax).stream().toList());
  }

  private void watch(TrialRun stage, Nemesis nemesis) throws InterruptedException {
    long beganNanos = System.nanoTime();
    long shownNanos = beganNanos;
    while (System.nanoTime() - beganNanos < lastNanos && nemesis.failure() == null && stage.problems().isEmpty()) {
      Thread.sleep(LOOK_MILLIS);
      if (System.nanoTime() - shownNanos < PROGRESS_NANOS) continue;
      shownNanos = System.nanoTime();
      stage.progress(nemesis.present());
    }
  }

  /** Leaves out what this machine does not allow, and says so. The disk that fills up is that of the last node. */
  private List<FaultKind> possible(TrialRun stage) throws IOException, InterruptedException {
    List<FaultKind> possible = new ArrayList<>(wanted);
    if (wanted.stream().anyMatch(FaultKind.PRELOADED::contains)) {
      try {
        stage.cluster().preloadFaults(FaultLibrary.compile(plan.folder()));
      } catch (IOException failed) {
        possible.removeAll(FaultKind.PRELOADED);
        stage.say("left out: slow-disk, hanging-disk and clock-step, whose library cannot be compiled: %s",
            failed.getMessage());
      }
    }
    if (wanted.contains(FaultKind.DISK_FULL)) {
      if (SmallDisk.possible(plan.folder())) stage.cluster().giveSmallDisk(plan.nodes() - 1);
      else {
        possible.remove(FaultKind.DISK_FULL);
        stage.say("left out: disk-full, this user may not mount a small file system");
      }
    }
    if (possible.isEmpty()) throw new ChaosFailed("no fault is left to be done");
    return possible;
  }
}
