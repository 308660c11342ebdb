package io.vertikv.proof.chaos.sick;

import io.vertikv.proof.chaos.TrialPlan;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.FaultLibrary;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/** Runs the cases one after another on one cluster. A case that fails, leaves a lasting effect or needs the other layout ends that cluster. */
final class SickTrial {
  /**
   * @param atLeader the victim is the placement leader, and with gathered leaders it leads all regions too
   * @param gathered placement has its default settings; false: the leaders are made to spread
   */
  record Step(SickCase sickCase, boolean atLeader, boolean gathered) {
    @Override
    public String toString() {
      String layout = gathered ? " with gathered leaders" : " with spread leaders";
      if (!SickCase.OF_ONE_NODE.contains(sickCase)) return sickCase.option() + layout;
      return sickCase.option() + (atLeader ? " at the placement leader" : " at another node") + layout;
    }
  }

  private final TrialPlan plan;
  private final SickLimits limits;
  private final PrintWriter out;
  private final Queue<Step> steps;
  private final List<String> failed = new ArrayList<>();

  private SickTrial(TrialPlan plan, SickLimits limits, List<Step> steps, PrintWriter out) {
    this.plan = plan;
    this.limits = limits;
    this.steps = new ArrayDeque<>(steps);
    this.out = out;
  }

  /** True when all cases held. Prints how it goes. */
  static boolean run(TrialPlan plan, SickLimits limits, List<Step> steps, PrintWriter out)
      throws IOException, InterruptedException {
    return new SickTrial(plan, limits, steps, out).run();
  }

  private boolean run() throws IOException, InterruptedException {
    out.println("sick: %d nodes, %s; %d clients; in %s".formatted(plan.nodes(), plan.shape(), plan.load().clients(),
        plan.folder()));
    Optional<FaultLibrary> library = library();
    for (int number = 1; !steps.isEmpty(); number++) {
      Path folder = Files.createDirectories(plan.folder().resolve("cluster" + number));
      try (ChaosCluster cluster = ChaosCluster.of(plan.shape(), plan.nodes(), plan.mainClass(), folder,
          plan.settings())) {
        if (library.isPresent()) cluster.preloadFaults(library.get());
        cluster.start();
        boolean gathered = steps.element().gathered();
        if (!gathered) cluster.spreadLeaders();
        runUntilOneFails(cluster, gathered, folder);
      }
    }
    out.println(failed.isEmpty()
        ? "everything held"
        : "FAILED: %s; data, output of the nodes and histories are in %s; again: %s"
            .formatted(String.join(", ", failed), plan.folder(), plan.again()));
    return failed.isEmpty();
  }

  /** Without the library, the cases that need it fail by name, and the others run. */
  private Optional<FaultLibrary> library() throws InterruptedException {
    try {
      return Optional.of(FaultLibrary.compile(plan.folder()));
    } catch (IOException missing) {
      out.println("syncs cannot be delayed and clocks cannot be shifted: " + missing.getMessage());
      return Optional.empty();
    }
  }

  private void runUntilOneFails(ChaosCluster cluster, boolean gathered, Path folder) throws InterruptedException {
    try (ClusterReports reports = new ClusterReports(cluster)) {
      while (!steps.isEmpty() && steps.element().gathered() == gathered) {
        Step step = steps.remove();
        out.println(step + " (" + folder.getFileName() + ")");
        SickRun run = new SickRun(cluster, reports, limits, line -> out.println("  " + line));
        boolean held = run.run(step, plan);
        if (!held) failed.add(step.toString());
        if (!held || !run.leftNoTrace()) return;
        // The flushes and deletes of earlier cases could start a compaction that reads the damage.
        if (!steps.isEmpty() && steps.element().sickCase() == SickCase.DAMAGED_TABLE) return;
      }
    }
  }
}
