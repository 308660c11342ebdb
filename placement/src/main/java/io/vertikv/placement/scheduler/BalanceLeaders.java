package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.operator.OperatorKind;
import io.vertikv.placement.operator.Proposal;
import io.vertikv.placement.operator.Reason;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.scheduler.SlotLeaderMoves.Move;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.StoreEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Makes the number of leaders even. From the stores with the most, downwards, a leader goes to a follower with fewer; if none of
 * a few picked by chance can, the stores with the fewest, upwards, take one over.
 *
 * <p>A transfer happens only between stores that differ by two or more, counting what is under way, so each makes the cluster more
 * even and none is ever taken back. Of a region that is not cold it happens only when the load gets more even by it: there is
 * no war with {@link HotRegions}.
 *
 * <p>The leaders of one slot's regions move together. When balancing has no move, the leaders of divided slots are gathered; see
 * {@link SlotLeaderMoves}. While the {@link LeaderLayout} has one store lead all regions, {@link GatherLeaders} decides instead.
 */
public final class BalanceLeaders implements Scheduler {
  private static final int STORES_TRIED = 5;
  private static final int REGIONS_TRIED = 10;

  private final DividedSlots divided = new DividedSlots();
  private final DecidedTransfers decided = new DecidedTransfers(OperatorKind.LEADER);

  @Override
  public SchedulerName name() { return SchedulerName.BALANCE_LEADERS; }

  @Override
  public Proposal propose(ClusterView view, SchedulerCounts tally) {
    if (view.operators().full(OperatorKind.LEADER, view.config())) return tally.none(name(), Reason.OPERATOR_LIMIT);
    if (view.layout().plan().isGathered()) {
      decided.clear();
      return GatherLeaders.propose(view, tally);
    }
    Proposal next = decided.next(view);
    if (next != null) return next;
    List<StoreEntry> stores = new ArrayList<>();
    long sum = 0;
    for (StoreEntry store : view.stores()) {
      if (!view.wantsLeaders(store)) continue;
      stores.add(store);
      sum += view.leaders(store);
    }
    if (stores.size() < 2) return tally.none(name(), Reason.NO_TARGET);
    stores.sort(Comparator.comparingLong(view::leaders));
    long least = gapMin(sum / stores.size(), view);
    SlotLeaderMoves slots = new SlotLeaderMoves(view, stores);
    boolean balanced = view.leaders(stores.getLast()) - view.leaders(stores.getFirst()) < least;
    Move move = balanced ? null : new Balance(view, tally, slots, least).move(stores);
    if (move != null) return decided.begin(move, balanceReason(move, view));
    for (List<RegionEntry> slot = divided.next(view); !slot.isEmpty(); slot = divided.next(view)) {
      move = slots.gathering(slot);
      if (move != null) return decided.begin(move, "store " + move.to().id() + " is to lead the regions of one slot");
    }
    return tally.none(name(), balanced ? Reason.BALANCED : Reason.NO_REGION);
  }

  private static String balanceReason(Move move, ClusterView view) {
    StoreEntry from = view.store(move.regions().getFirst().leader().store());
    return "store " + from.id() + " leads " + view.leaders(from) + " regions, store " + move.to().id() + " leads "
        + view.leaders(move.to());
  }

  /** The least difference in leaders between two stores for which one is moved. */
  static long gapMin(long meanLeaders, ClusterView view) {
    return Math.max(2, meanLeaders * view.get(PlacementSetting.LEADER_TOLERANCE_PERMILLE) / 1000);
  }

  /** @param least the difference below which nothing happens */
  private record Balance(ClusterView view, SchedulerCounts tally, SlotLeaderMoves slots, long least) {
    /** @param stores by ascending number of leaders */
    Move move(List<StoreEntry> stores) {
      for (int i = 0; i < Math.min(STORES_TRIED, stores.size()); i++) {
        Move move = giveAway(stores.get(stores.size() - 1 - i));
        if (move == null) move = takeOver(stores.get(i));
        if (move != null) return move;
      }
      return null;
    }

    private Move giveAway(StoreEntry from) {
      for (int i = 0; i < REGIONS_TRIED; i++) {
        RegionEntry region = from.leaders().pick(view.random());
        if (region == null) return null;
        if (!free(region)) continue;
        StoreEntry best = null;
        for (RegionPeer peer : region.peers().list()) {
          StoreEntry to = view.store(peer.store());
          if (!may(region, peer, from, to)) continue;
          if (best == null || view.leaders(to) < view.leaders(best)) best = to;
        }
        Move move = best == null ? null : move(region, from, best);
        if (move != null) return move;
      }
      return null;
    }

    private Move takeOver(StoreEntry to) {
      for (int i = 0; i < REGIONS_TRIED; i++) {
        RegionEntry region = to.followers().pick(view.random());
        if (region == null) return null;
        StoreEntry from = view.store(region.leader().store());
        Move move = free(region) && may(region, region.peers().onStore(to.id()), from, to)
            ? move(region, from, to)
            : null;
        if (move != null) return move;
      }
      return null;
    }

    private boolean free(RegionEntry region) {
      if (view.busy(region)) tally.count(SchedulerName.BALANCE_LEADERS, Reason.REGION_BUSY);
      else if (!region.health().good()) tally.count(SchedulerName.BALANCE_LEADERS, Reason.REGION_UNHEALTHY);
      else return true;
      return false;
    }

    private boolean may(RegionEntry region, RegionPeer peer, StoreEntry from, StoreEntry to) {
      if (peer.role() != PeerRole.VOTER || view.leaders(from) - view.leaders(to) < least) return false;
      boolean cools = HotRegions.allowsTransfer(region.load(), from, to, view);
      return cools && view.hasRoomForLeader(to) && view.mayLead(region, to);
    }

    private Move move(RegionEntry region, StoreEntry from, StoreEntry to) {
      List<RegionEntry> regions = slots.forBalance(region, from, to);
      return regions.isEmpty() ? null : new Move(regions, to);
    }
  }
}
