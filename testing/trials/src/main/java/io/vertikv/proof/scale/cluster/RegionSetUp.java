package io.vertikv.proof.scale.cluster;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.EvenRegions;
import io.vertikv.proof.run.TrialFailed;
import java.io.IOException;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Gives a new cluster a fixed number of evenly spread regions, faster than placement's default limits allow. All methods block. */
public final class RegionSetUp {
  private static final int MOVES_PER_MINUTE = 6_000;
  /** So many regions can be spread over three nodes to within a few percent. */
  private static final int FIRST_REGIONS_MIN = 40;
  private static final int PIECES_MAX = OperatorGoal.SplitRegion.PIECES_MAX;
  private static final int OPERATORS_IN_SET_UP = 256;
  /** More new regions at once would keep a small machine from finishing their elections. */
  private static final int SPLITS_IN_SET_UP = 48;
  private static final List<PlacementSetting> OPERATOR_LIMITS = List.of(PlacementSetting.LEADER_OPERATORS_MAX,
      PlacementSetting.SPLIT_OPERATORS_MAX, PlacementSetting.OPERATORS_PER_TICK_MAX);

  private final ChaosCluster processes;
  private final int founders;
  private final int regions;
  private final EvenRegions layout;

  public RegionSetUp(ChaosCluster processes, int founders, int regions) {
    this.processes = processes;
    this.founders = founders;
    this.regions = regions;
    layout = new EvenRegions(processes, regions);
  }

  /** The founders must run. Starts the other nodes, and leaves the schedulers of splits and merges paused. */
  public void establish() throws IOException, InterruptedException {
    pauseSchedulers("split", "merge");
    try (AdminPort admin = processes.node(0).admin()) {
      admin
          .change("config?store-adds-per-minute=" + MOVES_PER_MINUTE + "&store-removes-per-minute=" + MOVES_PER_MINUTE);
    }
    splitInTwoSteps();
    processes.startSpares();
    awaitBalance();
    long known = layout.known();
    if (known != regions) throw new TrialFailed("placement knows " + known + " regions, not " + regions);
  }

  /**
   * A new region is led where its parent is, so a few regions are spread first, and thousands of leaders need not move. Their number is
   * such that each later split makes as many pieces as it may.
   */
  private void splitInTwoSteps() throws IOException, InterruptedException {
    int few = regions;
    while (few % PIECES_MAX == 0 && few / PIECES_MAX >= FIRST_REGIONS_MIN) few /= PIECES_MAX;
    limitOperators(RegionSetUp::inSetUp);
    if (few == regions || processes.nodes().size() > founders) {
      layout.split();
      return;
    }
    EvenRegions first = new EvenRegions(processes, few);
    first.split();
    first.awaitSpread();
    // The stores split at different paces, which the scheduler would take for an imbalance.
    pauseSchedulers("balance-leaders");
    awaitNoOperators();
    layout.split();
    try (AdminPort admin = processes.node(0).admin()) {
      admin.change("schedulers/resume?name=balance-leaders");
    }
  }

  private static long inSetUp(PlacementSetting limit) {
    return limit == PlacementSetting.SPLIT_OPERATORS_MAX ? SPLITS_IN_SET_UP : OPERATORS_IN_SET_UP;
  }

  private void limitOperators(ToLongFunction<PlacementSetting> limit) throws IOException, InterruptedException {
    try (AdminPort admin = processes.node(0).admin()) {
      admin.change(OPERATOR_LIMITS.stream().map(setting -> setting.label() + "=" + limit.applyAsLong(setting))
          .collect(Collectors.joining("&", "config?", "")));
    }
  }

  void pauseSchedulers(String... names) throws IOException, InterruptedException {
    try (AdminPort admin = processes.node(0).admin()) {
      for (String name : names) admin.change("schedulers/pause?name=" + name);
    }
  }

  /** Placement has its default limits again afterwards, so that the measurements see what users do. */
  void awaitBalance() throws IOException, InterruptedException {
    limitOperators(RegionSetUp::inSetUp);
    layout.awaitSpread();
    awaitNoOperators();
    limitOperators(PlacementSetting::standard);
  }

  void awaitNoOperators() throws InterruptedException { layout.awaitNoOperators(); }
}
