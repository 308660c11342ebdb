package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.OperatorKind;
import io.vertikv.placement.operator.Proposal;
import io.vertikv.placement.operator.Reason;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.StoreEntry;
import java.util.Comparator;
import java.util.Map;
import java.util.function.Predicate;

/** Takes every leader away from some stores: those that an operator drains, or the one that is slow. */
public final class EvictLeaders implements Scheduler {
  private static final int REGIONS_TRIED = 16;
  private final SchedulerName name;
  private final Predicate<StoreEntry> evicted;
  private final String why;

  private EvictLeaders(SchedulerName name, Predicate<StoreEntry> evicted, String why) {
    this.name = name;
    this.evicted = evicted;
    this.why = why;
  }

  /** Of stores that are being drained. */
  public static EvictLeaders ofDraining() {
    return new EvictLeaders(SchedulerName.EVICT_LEADERS, StoreEntry::draining, " is being drained");
  }

  static EvictLeaders ofSlow(Predicate<StoreEntry> slow) {
    return new EvictLeaders(SchedulerName.EVICT_SLOW_STORE, slow, " is slow");
  }

  @Override
  public SchedulerName name() { return name; }

  @Override
  public Proposal propose(ClusterView view, SchedulerCounts tally) {
    Reason reason = Reason.NOTHING_TO_DO;
    for (StoreEntry store : view.stores()) {
      if (!evicted.test(store) || view.leaders(store) == 0) continue;
      if (view.operators().full(OperatorKind.EVICT, view.config())) return tally.none(name, Reason.OPERATOR_LIMIT);
      reason = Reason.NO_REGION;
      Proposal proposal = evict(store, view, tally);
      if (proposal != null) return proposal;
    }
    return tally.none(name, reason);
  }

  private Proposal evict(StoreEntry from, ClusterView view, SchedulerCounts tally) {
    int size = from.leaders().size();
    int begin = size == 0 ? 0 : view.random().nextInt(size);
    // Regions that are already leaving are no tries, or they would end the round early. The limits on operators bound their number.
    for (int i = 0, tried = 0; i < size && tried < REGIONS_TRIED; i++) {
      RegionEntry region = from.leaders().at((begin + i) % size);
      if (view.busy(region)) {
        tally.count(name, Reason.REGION_BUSY);
        continue;
      }
      tried++;
      StoreEntry to = successor(region, view);
      if (to != null) {
        return new Proposal(region.id(), OperatorKind.EVICT, new OperatorGoal.MoveLeader(to.id()),
            "store " + from.id() + why);
      }
      tally.count(name, Reason.NO_TARGET);
    }
    return null;
  }

  /**
   * A healthy voter on the heir of gathered leaders, or else where few regions are led; or null. One to which evictions have failed comes
   * last: it may lag by too much for a hand-over and by too little to be reported, and each try stops the region's writes.
   */
  private static StoreEntry successor(RegionEntry region, ClusterView view) {
    long heir = view.layout().plan().heirOf(region.leader().store());
    Map<Long, Integer> failures = view.operators().failedEvictions(region.id());
    Comparator<StoreEntry> order = Comparator
        .<StoreEntry>comparingInt(store -> failures.getOrDefault(store.id(), 0))
        .thenComparing(store -> store.id() != heir).thenComparingLong(view::leaders);
    StoreEntry best = null;
    for (RegionPeer peer : region.peers().list()) {
      StoreEntry store = view.store(peer.store());
      boolean can = peer.role() == PeerRole.VOTER && peer.id() != region.leader().id()
          && region.health().good(peer.id());
      if (!can || !view.acceptsLeaders(store) || !view.mayLead(region, store)) continue;
      if (best == null || order.compare(store, best) < 0) best = store;
    }
    return best;
  }
}
