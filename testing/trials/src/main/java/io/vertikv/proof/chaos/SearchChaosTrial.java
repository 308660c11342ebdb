package io.vertikv.proof.chaos;

import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.fault.FaultKind;
import io.vertikv.proof.chaos.fault.Nemesis;
import io.vertikv.proof.chaos.load.LoadPlan;
import io.vertikv.proof.chaos.merge.PlacementRequests;
import io.vertikv.proof.chaos.search.SearchClients;
import io.vertikv.proof.chaos.service.ServiceProbes;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** {@link SearchClients} under the faults of a {@link Nemesis}, while leaders and replicas move between the plan's nodes and a spare one. */
final class SearchChaosTrial {
  private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final int STEP_MILLIS = 500;
  /** The clients of other keys only show that the cluster takes writes. */
  private static final int OTHER_CLIENTS = 2;
  private static final int OTHER_REQUESTS_PER_SECOND = 20;
  private static final Duration PROBE_PAUSE = Duration.ofSeconds(1);
  private static final String REBUILT = "is damaged, and is built again";

  private final TrialRun stage;
  private final LoadPlan load;
  private final RegionShuffle shuffle;

  private SearchChaosTrial(TrialRun stage, LoadPlan load) {
    this.stage = stage;
    this.load = load;
    shuffle = new RegionShuffle(stage.cluster(), load.seed());
  }

  /** True when all held. The plan's clients and rate are those of the writers and searchers. */
  static boolean run(TrialPlan plan, List<FaultKind> faults, Duration duration, PrintWriter out)
      throws IOException, InterruptedException {
    LoadPlan load = plan.load();
    TrialPlan quiet = new TrialPlan(plan.shape(), plan.nodes(), plan.mainClass(), plan.settings(),
        new LoadPlan(OTHER_CLIENTS, OTHER_REQUESTS_PER_SECOND, load.workloads(), load.eraMillis(), load.seed(),
            load.folder()),
        plan.opener(), plan.folder(), plan.again());
    return TrialRun.play(quiet, 1, out, stage -> {
      stage.say("search under faults, seed %d: %d nodes and a spare one, %d clients, in %s", load.seed(), plan.nodes(),
          load.clients(), plan.folder());
      return new SearchChaosTrial(stage, load).run(faults, duration);
    });
  }

  private boolean run(List<FaultKind> faults, Duration duration) throws IOException, InterruptedException {
    stage.open();
    stage.cluster().startSpares();
    // Placement must not take seconds to go on after a kill.
    new PlacementRequests(stage.cluster())
        .change("config?resend-millis=500&patrol-millis=1000&collect-millis-max=1000");
    SearchClients clients = SearchClients.start(stage.cluster().endpoints(), load);
    stage.add(clients);
    try (ServiceProbes service = new ServiceProbes(stage.cluster(), PROBE_PAUSE, 1)) {
      Nemesis nemesis = Nemesis.start(stage.cluster(), service, faults, load.seed());
      try {
        watch(nemesis, clients, duration);
      } finally {
        nemesis.close();
      }
      if (nemesis.failure() != null) return stage.giveUp(nemesis.failure());
      stage.say("faults: %s", nemesis.struckText());
    }
    stage.say("%d changes of a leader and %d moves of a replica were seen; nodes have logged %d damaged indexes",
        shuffle.leaderChanges(), shuffle.moves(), loggedRebuilds());
    return stage.finish(List.of());
  }

  private void watch(Nemesis nemesis, SearchClients clients, Duration duration) throws InterruptedException {
    long beganNanos = System.nanoTime();
    long shownNanos = beganNanos;
    while (System.nanoTime() - beganNanos < duration.toNanos() && nemesis.failure() == null
        && stage.problems().isEmpty()) {
      if (shuffle.step()) Thread.sleep(STEP_MILLIS);
      else Thread.sleep(STEP_MILLIS / 5);
      if (System.nanoTime() - shownNanos < PROGRESS_NANOS) continue;
      shownNanos = System.nanoTime();
      String present = nemesis.present();
      stage.say("%5.0f s  %s%s", TrialRun.seconds(shownNanos - beganNanos), clients.progress(),
          present.isEmpty() ? "" : "; " + present);
    }
  }

  private long loggedRebuilds() throws IOException {
    long count = 0;
    for (ChaosNode node : stage.cluster().nodes())
      count += Files.readAllLines(node.output()).stream().filter(line -> line.contains(REBUILT)).count();
    return count;
  }
}
