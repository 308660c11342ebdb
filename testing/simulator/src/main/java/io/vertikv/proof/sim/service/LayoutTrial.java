package io.vertikv.proof.sim.service;

import static io.vertikv.proof.sim.kernel.SimViolation.check;
import static io.vertikv.proof.sim.profile.FaultProfile.ROUND_NANOS;

import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.StoreRecord;
import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.report.StoreUsage;
import io.vertikv.proof.sim.invariant.ReplicaCount;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.node.SimUsage;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.redis.type.SlotSpan;
import io.vertikv.store.version.Feature;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Checks where the leaders of a healed cluster go. Where they may gather, they do so without load, stay under a middling load, spread under
 * overload, stay again, and gather once more. Elsewhere placement must have them spread.
 */
public final class LayoutTrial {
  /** A store that the faults have left slow needs five minutes to recover, and one more for its share of leaders. */
  private static final int ROUNDS_TO_CHANGE = 500;
  /** Longer than the drawn waits and the pause before a gathering together. */
  private static final int ROUNDS_TO_STAY = 15;
  /** A store reports the end of its load in one round, and placement acts on it in the next. */
  private static final int ROUNDS_TO_REPORT = 2;
  /** Between the limits for gathering and for spreading. */
  private static final int MIDDLING_PERMILLE = 600;

  private final SimCluster cluster;
  private final Runnable step;

  public LayoutTrial(SimCluster cluster, Runnable step) {
    this.cluster = cluster;
    this.step = step;
  }

  public static boolean applies(SimCluster cluster) {
    return cluster.profile().placement().balancesLeaders() && cluster.profile().placement().repairs()
        && cluster.mutation() == Mutation.NONE && cluster.programs().isUpgraded()
        && cluster.living().size() == cluster.nodes().size() && !cluster.has(SimFeature.SERVICE_CHECK);
  }

  /** Whether the setting and the number of stores let one store lead all regions. */
  private static boolean mayGather(SimCluster cluster, ClusterState record) {
    long stores = record.stores().values().stream().filter(StoreRecord::keepsData).count();
    return cluster.profile().placement().gathersLeaders() && stores <= record.replicas();
  }

  /** Leaders are not to be gathered, and the node votes in a region whose leader leads more than balancing tolerates beside a store without leaders. */
  public static boolean isOwedLeaders(SimCluster cluster, SimNode node) {
    // The node itself may have no replica of the placement group.
    ClusterState record = cluster.living().stream().filter(SimNode::leadsPlacement)
        .map(leader -> leader.store().replicas().oracle().oracle().cluster()).findFirst().orElse(null);
    if (record == null) return true;
    StoreRecord own = record.stores().get(node.id());
    if (own == null) return !cluster.programs().isRefused(node);
    if (record.versions().cluster() >= Feature.GATHERED_LEADERS.since() && mayGather(cluster, record))
      return false;
    if (own.draining() || !own.keepsData()) return false;
    // The regions of one slot move only together.
    return node.store().replicas().all().stream()
        .filter(replica -> SlotSpan.of(replica.executor().region().range()).mainSlot().isEmpty()).map(SimReplica::group)
        .filter(group -> group.leaderStore() != 0 && group.membership().voters().contains(group.peer()))
        .filter(group -> !cluster.usage().isHeldByPause(record, group.leaderStore()))
        .anyMatch(group -> SimUsage.led(cluster.node(group.leaderStore()).store()) >= 2);
  }

  /** Throws {@code SimViolation}. */
  public void run() {
    cluster.nodes().forEach(SimNode::endLingeringFaults);
    cluster.usage().fix(0);
    for (int i = 0; i < ROUNDS_TO_REPORT; i++) passRound();
    await("the record lacks a store, or has another number of replicas", () -> placement()
        .map(PlacementQueries::record).filter(record -> record.replicas() == ReplicaCount.REPLICAS
            && cluster.nodes().stream().allMatch(node -> record.stores().containsKey(node.id())
                || cluster.programs().isRefused(node)))
        .isPresent());
    await("the layout is not the one that the setting and the stores call for", () -> placement()
        .filter(overview -> overview.layout().plan().isGathered() == mayGather(cluster, overview.record()))
        // The load from before this trial may still count.
        .filter(overview -> !overview.layout().plan().isGathered() || overview.layout().cause().isEmpty())
        .isPresent());
    if (!placement().orElseThrow().layout().plan().isGathered()) return;
    // ReplicaCount has checked that rules win.
    if (cluster.rule().filter(rule -> rule.leader() != null).isPresent()) {
      expectRest();
      return;
    }
    expectGathered();
    cluster.usage().fix(MIDDLING_PERMILLE);
    expectRest();
    if (cluster.ledger().all().size() < 2 || areAllHeldByPause()) return;
    cluster.usage().fix(StoreUsage.FULL);
    await("the leaders do not spread under overload", () -> isSpread() || areAllHeldByPause());
    if (!isSpread()) return;
    cluster.trace().note(0, "has spread the leaders of an overloaded store", 0, 0);
    expectRest();
    cluster.usage().fix(0);
    expectGathered();
  }

  private void expectGathered() {
    await("the leaders do not gather without load", () -> cluster.living().stream()
        .anyMatch(node -> node.leadsPlacement()
            && SimUsage.led(node.store()) == cluster.usage().gatherable(node.store())));
    cluster.trace().note(0, "has gathered all leaders and placement", 0, 0);
  }

  /** Drained stores lead all regions and keep them, so no load can reach the store on which leaders gather. */
  private boolean areAllHeldByPause() {
    return placement()
        .filter(overview -> cluster.usage().heldByPause(overview.record(), 0) == cluster.ledger().all().size())
        .isPresent();
  }

  /**
   * A merge may leave a single region, and placement may still spread the leaders until it hears of that. The regions of one slot stay together, so the
   * numbers need not be even.
   */
  private boolean isSpread() {
    return placement().filter(overview -> overview.regionCount() < 2 || overview.layout().label().equals("spread"))
        .isPresent();
  }

  /** Moves may still be under way at first, but then no leader moves for a while. One placement leader keeps the layout throughout. */
  private void expectRest() {
    long endNanos = now() + ROUNDS_TO_CHANGE * ROUND_NANOS;
    Map<Long, Long> last = leaders();
    Optional<Boolean> gathered = isGathered();
    for (int still = 0; still < ROUNDS_TO_STAY;) {
      check(now() < endNanos, "leaders move back and forth under a steady load");
      passRound();
      Map<Long, Long> next = leaders();
      Optional<Boolean> gatheredNext = isGathered();
      // A merge into a drained store's region takes its load away from the other stores.
      check(gathered.isEmpty() || gatheredNext.isEmpty() || gathered.equals(gatheredNext)
          || gatheredNext.get() && areAllHeldByPause(),
          "the layout changes under a steady load");
      still = next.equals(last) ? still + 1 : 0;
      last = next;
      gathered = gatheredNext;
    }
  }

  /** Empty while there is no placement leader that has heard of all regions. */
  private Optional<Boolean> isGathered() {
    return placement().map(overview -> overview.layout().plan().isGathered());
  }

  /** The leading stores by region; 0 stands for the placement group. */
  private Map<Long, Long> leaders() {
    Map<Long, Long> stores = new TreeMap<>();
    for (SimReplica replica : cluster.replicas())
      if (replica.group().leads()) stores.put(replica.region(), replica.store().id());
    for (SimNode node : cluster.living()) if (node.leadsPlacement()) stores.put(0L, node.id());
    return stores;
  }

  private Optional<PlacementQueries> placement() {
    return cluster.living().stream().filter(SimNode::leadsPlacement)
        .flatMap(node -> node.store().placement().overview().stream()).filter(overview -> !overview.collecting())
        .findFirst();
  }

  private void await(String failure, BooleanSupplier reached) {
    long endNanos = now() + ROUNDS_TO_CHANGE * ROUND_NANOS;
    while (!reached.getAsBoolean()) {
      check(now() < endNanos, "%s", failure);
      passRound();
    }
  }

  private void passRound() {
    for (long endNanos = now() + ROUND_NANOS; now() < endNanos;) step.run();
  }

  private long now() { return cluster.time().nowNanos(); }
}
