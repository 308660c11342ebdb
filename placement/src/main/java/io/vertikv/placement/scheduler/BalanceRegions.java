package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.OperatorKind;
import io.vertikv.placement.operator.Proposal;
import io.vertikv.placement.operator.Reason;
import io.vertikv.placement.rule.Demand;
import io.vertikv.placement.scheduler.SlotReplicaMoves.Follower;
import io.vertikv.placement.topology.RegionBag;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.StoreEntry;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes {@link RegionScore} even: size where there is room, free space where there is not. From the stores with the highest score,
 * downwards, a region picked by chance, one that the store follows rather than leads, goes to the store with the lowest score that
 * may have it.
 *
 * <p>The gap between the two stores, counting what is under way, must exceed the tolerance, and a move may turn it the other way
 * round only if less than half of it is left. So every move makes the cluster more even by a measure that cannot fall for
 * ever (the sum of the squares of the scores), and it comes to rest. Replicas are never brought closer together by it.
 *
 * <p>A store's replicas of one slot move to the same store, so that one store can lead the whole slot.
 */
public final class BalanceRegions implements Scheduler {
  private static final int STORES_TRIED = 5;
  private static final int REGIONS_TRIED = 10;
  /** Of the gap before, when a move turns it the other way round. */
  private static final double OVERTURNED_GAP_MAX = 0.5;

  private record Scored(StoreEntry store, double score) {}

  private final SlotReplicaMoves followers = new SlotReplicaMoves();

  @Override
  public SchedulerName name() { return SchedulerName.BALANCE_REGIONS; }

  @Override
  public Proposal propose(ClusterView view, SchedulerCounts tally) {
    if (view.operators().full(OperatorKind.REGION, view.config())) return tally.none(name(), Reason.OPERATOR_LIMIT);
    Proposal following = follow(view);
    if (following != null) return following;
    List<Scored> stores = new ArrayList<>();
    long sum = 0;
    for (StoreEntry store : view.stores()) {
      if (!view.state(store).takesMore() || store.report() == null) continue;
      stores.add(new Scored(store, view.regionScore(store, followers.weight(store))));
      sum += view.weight(store);
    }
    if (stores.size() < 2) return tally.none(name(), Reason.NO_TARGET);
    stores.sort((a, b) -> Double.compare(a.score(), b.score()));
    long tolerance = sum / stores.size() * view.get(PlacementSetting.REGION_TOLERANCE_PERMILLE) / 1000;
    Balance balance = new Balance(view, tally, followers, stores, tolerance);
    Reason reason = Reason.BALANCED;
    for (int i = 0; i < Math.min(STORES_TRIED, stores.size() - 1); i++) {
      Scored from = stores.get(stores.size() - 1 - i);
      if (!balance.apart(from, stores.getFirst())) break;
      reason = Reason.NO_REGION;
      Proposal proposal = balance.giveAway(from);
      if (proposal != null) return proposal;
    }
    return tally.none(name(), reason);
  }

  /** The next replica that follows its slot; null: all wait for a limit. A replica that can no longer follow stays where it is. */
  private Proposal follow(ClusterView view) {
    for (Follower next : followers.next()) {
      RegionEntry region = view.regions().get(next.region());
      StoreEntry from = view.store(next.fromStore());
      StoreEntry to = view.store(next.toStore());
      boolean may = region != null && from != null && to != null && view.againstReplica(to, region.bytes()) == null
          && mayFollow(region, from, to, view);
      if (may && (view.refusesReplica(to, region.bytes()) != null
          || !view.operators().mayGive(from, view.config(), view.now())))
        continue;
      followers.remove(next);
      if (may) {
        return new Proposal(region.id(), OperatorKind.REGION,
            new OperatorGoal.ReplaceReplica(from.id(), to.id(), false),
            "other regions of its slot move from store " + from.id() + " to store " + to.id());
      }
    }
    return null;
  }

  private static boolean mayFollow(RegionEntry region, StoreEntry from, StoreEntry to, ClusterView view) {
    if (region.peers().onStore(from.id()) == null || region.peers().onStore(to.id()) != null) return false;
    if (view.busy(region) || !region.health().good() || view.lacksReplicas(region) || !cools(region, from, to, view))
      return false;
    Demand demand = demandOf(region, from, view);
    if (demand == null || !demand.allows(to.labels())) return false;
    Targets targets = new Targets(view, new SchedulerCounts(), SchedulerName.BALANCE_REGIONS);
    List<String> levels = demand.locationLabels();
    return targets.isolation(to, region, from.id(), levels) >= targets.isolation(from, region, from.id(), levels);
  }

  /** Whether the move leaves the write load no less even, or the region is cold. */
  private static boolean cools(RegionEntry region, StoreEntry from, StoreEntry to, ClusterView view) {
    return region.writeLoad() < view.get(PlacementSetting.HOT_LOAD_MIN)
        || view.peerWriteLoad(to) + region.writeLoad() <= view.peerWriteLoad(from);
  }

  /** The demand that the replica meets; null: none, it is extra. */
  static Demand demandOf(RegionEntry region, StoreEntry from, ClusterView view) {
    if (!view.hasRules()) return view.demands(region).getFirst();
    RegionFit fit = new RegionFit(view, region);
    return fit.demandOf(region.peers().list().indexOf(region.peers().onStore(from.id())));
  }

  /** @param stores by ascending score */
  private record Balance(ClusterView view, SchedulerCounts tally, SlotReplicaMoves followers, List<Scored> stores,
      long tolerance) {
    boolean apart(Scored from, Scored to) { return score(from.store(), -tolerance) > to.score(); }

    Proposal giveAway(Scored from) {
      if (!view.operators().mayGive(from.store(), view.config(), view.now())) return count(Reason.REMOVE_RATE);
      if (followers.isGiving(from.store())) return count(Reason.ADD_RATE);
      for (int i = 0; i < REGIONS_TRIED; i++) {
        RegionBag followed = from.store().followers();
        boolean follower = followed.size() > 0 && (i < REGIONS_TRIED / 2 || from.store().leaders().size() == 0);
        RegionEntry region = (follower ? followed : from.store().leaders()).pick(view.random());
        if (region == null) return null;
        Proposal proposal = view.busy(region)
            ? count(Reason.REGION_BUSY)
            : !region.health().good() ? count(Reason.REGION_UNHEALTHY) : move(region, from);
        if (proposal != null) return proposal;
      }
      return null;
    }

    private Proposal move(RegionEntry region, Scored from) {
      Targets targets = new Targets(view, tally, SchedulerName.BALANCE_REGIONS);
      Demand demand = demandOf(region, from.store(), view);
      if (demand == null || view.lacksReplicas(region)) return count(Reason.REGION_UNHEALTHY);
      long isolation = targets.isolation(from.store(), region, from.store().id(), demand.locationLabels());
      for (Scored to : stores) {
        if (!apart(from, to)) return count(Reason.NO_TARGET);
        if (region.peers().onStore(to.store().id()) != null || !demand.allows(to.store().labels())) continue;
        if (targets.isolation(to.store(), region, from.store().id(), demand.locationLabels()) < isolation) {
          count(Reason.LESS_ISOLATED);
          continue;
        }
        Reason no = view.refusesReplica(to.store(), region.bytes());
        if (no == null && !(cools(region, from.store(), to.store(), view) && evensOut(view.weight(region), from, to)))
          no = Reason.NO_GAIN;
        if (no == null) return moveWithSlot(region, from, to);
        count(no);
      }
      return null;
    }

    /** The slot's other replicas on the same store move too, unless together they are too large for the gap. */
    private Proposal moveWithSlot(RegionEntry region, Scored from, Scored to) {
      List<RegionEntry> others = view.regions().ofSameSlot(region).stream()
          .filter(other -> other.id() != region.id() && mayFollow(other, from.store(), to.store(), view)).toList();
      long weight = view.weight(region) + others.stream().mapToLong(view::weight).sum();
      if (evensOut(weight, from, to)) followers.add(others, from.store(), to.store(), view);
      return proposal(region, from, to);
    }

    private boolean evensOut(long weight, Scored from, Scored to) {
      double before = from.score() - to.score();
      double after = score(from.store(), -weight) - score(to.store(), weight);
      return after >= 0 || -after < before * OVERTURNED_GAP_MAX;
    }

    private double score(StoreEntry store, long more) {
      return view.regionScore(store, more + followers.weight(store));
    }

    private Proposal proposal(RegionEntry region, Scored from, Scored to) {
      return new Proposal(region.id(), OperatorKind.REGION,
          new OperatorGoal.ReplaceReplica(from.store().id(), to.store().id(), false), "store " + from.store().id()
              + " has a score of " + Math.round(from.score()) + ", store " + to.store().id() + " "
              + Math.round(to.score()));
    }

    private Proposal count(Reason reason) { return tally.none(SchedulerName.BALANCE_REGIONS, reason); }
  }
}
