package io.vertikv.proof.chaos;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.merge.PlacementRequests;
import io.vertikv.proof.run.Executables;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.Program;
import io.vertikv.server.config.Variables;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Lets a cluster compare its replicas with {@code vertikv ctl check}. Clients read only from leaders, and miss what a follower has lost. */
public final class ReplicaComparison {
  private static final Duration MOVES_END = Duration.ofMinutes(5);
  private static final int LOOK_MILLIS = 200;

  private ReplicaComparison() {}

  /** Before the nodes start. At the default rate, a check takes two minutes for each gigabyte. */
  public static void prepare(ChaosCluster cluster) {
    for (ChaosNode node : cluster.nodes()) node.configure("--check-rate", "1GiB");
  }

  /**
   * Ends balancing for good, because a region cannot be checked while it moves. Every node with a replica must be up.
   *
   * @param replicas of each region
   * @return a line for the trial's output
   * @throws ChaosFailed if replicas differ, or could not be compared
   */
  public static String run(ChaosCluster cluster, int replicas) throws IOException, InterruptedException {
    long beganNanos = System.nanoTime();
    new PlacementRequests(cluster).change("config?region-operators-max=0&leader-operators-max=0&hot-operators-max=0");
    if (!Poll.until(MOVES_END, LOOK_MILLIS,
        () -> PlacementView.of(cluster.nodes(), replicas).filter(view -> view.known() && view.whole()).isPresent()))
      throw new ChaosFailed("the regions are not whole after " + MOVES_END.toMinutes() + " minutes");
    long wholeNanos = System.nanoTime();
    Executables.output(checkCommand(cluster), printed -> new ChaosFailed("ctl check has failed:\n" + printed));
    return "all regions were whole after %d s, and ctl check found their replicas equal in %d s".formatted(
        Duration.ofNanos(wholeNanos - beganNanos).toSeconds(),
        Duration.ofNanos(System.nanoTime() - wholeNanos).toSeconds());
  }

  private static List<String> checkCommand(ChaosCluster cluster) {
    List<String> command = new ArrayList<>();
    if (cluster.shape().password())
      command.addAll(List.of("env", Variables.CTL_PASSWORD + "=" + cluster.shape().defaultLogin().password()));
    command.addAll(Program.own(Main.class).command(List.of(),
        List.of("ctl", "--admin", cluster.node(0).adminAddress(), "check")));
    return command;
  }
}
