package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.operator.OperatorGoal;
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
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Spreads load. Two kinds of it: what leaders do (reads and writes of the regions that a store leads), and what replicas write
 * (every peer's disk). From the store with the most, if it is above the mean by more than the tolerance, one of its hottest regions
 * goes to where the greater of the two stores' loads becomes the least: by a transfer of leadership if a replica is there
 * already, else by a move. If nothing makes it less, nothing happens: one region that is too hot for any store has to be split.
 * The leaders of one slot move together, unless {@link SlotLeaderMoves} lets the slot be divided.
 *
 * <p>Loads are estimates, and a move that gains only their error would soon be taken back. So the target must stay cooler than the
 * source was, by the tolerance, and there must have been such a move for {@link #LASTING_MILLIS}.
 */
public final class HotRegions implements Scheduler {
  /** Two further reports of each busy region come in this time. When all loads change, the store that reports first seems to differ. */
  static final long LASTING_MILLIS = 25_000;
  private static final int CANDIDATES = 16;

  private final DecidedTransfers decided = new DecidedTransfers(OperatorKind.HOT);
  private final Imbalance ofLeaders = new Imbalance();
  private final Imbalance ofReplicas = new Imbalance();

  @Override
  public SchedulerName name() { return SchedulerName.HOT_REGIONS; }

  @Override
  public Proposal propose(ClusterView view, SchedulerCounts tally) {
    if (view.operators().full(OperatorKind.HOT, view.config())) return tally.none(name(), Reason.OPERATOR_LIMIT);
    if (view.layout().plan().isGathered()) {
      decided.clear();
      ofLeaders.end();
      ofReplicas.end();
      return tally.none(name(), Reason.NOTHING_TO_DO);
    }
    Proposal leader = decided.next(view);
    if (leader == null) leader = new Pass(view, tally, decided, ofLeaders, true).propose();
    return leader != null ? leader : new Pass(view, tally, decided, ofReplicas, false).propose();
  }

  /** The load up to which nothing is moved off a store. */
  static long bearable(long meanLoad, ClusterView view) {
    return meanLoad + meanLoad * view.get(PlacementSetting.HOT_TOLERANCE_PERMILLE) / 1000;
  }

  /** Whether other schedulers may ignore this load. A load just below the hot ones would be moved back after its next report. */
  static boolean isCold(long load, ClusterView view) {
    return 2 * load < view.get(PlacementSetting.HOT_LOAD_MIN);
  }

  /**
   * Whether another scheduler may transfer leaders with this load. Unless they are cold, the stores' loads must become more even by a
   * margin, or the error of the estimates would allow transfers that this scheduler takes back. The margin is at most half of the load, so
   * equally loaded regions can still be divided evenly.
   */
  static boolean allowsTransfer(long load, StoreEntry from, StoreEntry to, ClusterView view) {
    long targetLoad = view.leaderLoad(to) + load;
    return isCold(load, view) || Math.min(targetLoad + load / 2, bearable(targetLoad, view)) <= view.leaderLoad(from);
  }

  /** Since when a move would have helped, in every round. */
  private static final class Imbalance {
    private OptionalLong sinceMillis = OptionalLong.empty();

    /** Notes that a move would help now. */
    boolean hasLasted(long now) {
      if (sinceMillis.isEmpty()) sinceMillis = OptionalLong.of(now);
      return now - sinceMillis.getAsLong() >= LASTING_MILLIS;
    }

    void end() { sinceMillis = OptionalLong.empty(); }
  }

  /**
   * @param transfer false: a replica moves
   * @param peak the load of the hotter of the two stores afterwards
   */
  private record Relief(Move move, boolean transfer, long peak) {}

  /** @param leaders the load of leaders; else that of replicas */
  private record Pass(ClusterView view, SchedulerCounts tally, DecidedTransfers decided, Imbalance imbalance,
      boolean leaders) {
    private long loadOf(StoreEntry store) { return leaders ? view.leaderLoad(store) : view.peerWriteLoad(store); }

    private long loadOf(RegionEntry region) { return leaders ? region.load() : region.writeLoad(); }

    private long loadOf(List<RegionEntry> regions) { return regions.stream().mapToLong(this::loadOf).sum(); }

    Proposal propose() {
      StoreEntry hottest = null;
      StoreEntry coolest = null;
      long sum = 0;
      int count = 0;
      for (StoreEntry store : view.stores()) {
        if (!view.wantsLeaders(store)) continue;
        sum += loadOf(store);
        count++;
        if (hottest == null || loadOf(store) > loadOf(hottest)) hottest = store;
        if (coolest == null || loadOf(store) < loadOf(coolest)) coolest = store;
      }
      if (count < 2) return rest(Reason.NO_TARGET);
      if (loadOf(hottest) <= bearable(sum / count, view)) return rest(Reason.BALANCED);
      return cool(hottest, coolest);
    }

    /** No move would help. */
    private Proposal rest(Reason reason) {
      imbalance.end();
      return tally.none(SchedulerName.HOT_REGIONS, reason);
    }

    private Proposal cool(StoreEntry from, StoreEntry coolest) {
      SlotLeaderMoves slots = new SlotLeaderMoves(view, view.stores().stream().filter(view::wantsLeaders).toList());
      List<List<RegionEntry>> hot = hottestOf(from, slots);
      if (hot.isEmpty()) return rest(Reason.NO_REGION);
      // The imbalance goes on while limits keep a store from taking a region, or each move would have to wait anew.
      if (hot.stream().noneMatch(regions -> helps(loadOf(regions), from, coolest))) return rest(Reason.NO_GAIN);
      if (!imbalance.hasLasted(view.now())) return tally.none(SchedulerName.HOT_REGIONS, Reason.NO_GAIN);
      Relief best = null;
      for (List<RegionEntry> regions : hot) {
        Relief relief = regions.size() == 1
            ? ofRegion(regions.getFirst(), from, coolest)
            : ofSlot(regions, from, slots);
        if (relief == null || !helps(loadOf(regions), from, relief.move.to())) continue;
        if (best == null || relief.peak < best.peak) best = relief;
      }
      return best != null ? proposal(best, from) : tally.none(SchedulerName.HOT_REGIONS, Reason.NO_GAIN);
    }

    /** Null: no store can take the region. */
    private Relief ofRegion(RegionEntry region, StoreEntry from, StoreEntry coolest) {
      StoreEntry to = leaders ? follower(region) : null;
      boolean transfer = to != null && helps(loadOf(region), from, to);
      if (!transfer) to = mayHave(region, coolest, from) ? coolest : null;
      return to == null ? null : new Relief(new Move(List.of(region), to), transfer, peak(loadOf(region), from, to));
    }

    /** Only a transfer, because the replicas of a slot cannot move at the same moment. Null: no store can take the slot. */
    private Relief ofSlot(List<RegionEntry> slot, StoreEntry from, SlotLeaderMoves slots) {
      return slots.storesFor(slot).stream().filter(to -> to.id() != from.id())
          .min(Comparator.comparingLong(view::leaderLoad))
          .map(to -> new Relief(new Move(slot, to), true, peak(SlotLeaderMoves.load(slot), from, to))).orElse(null);
    }

    private boolean helps(long moved, StoreEntry from, StoreEntry to) {
      return bearable(loadOf(to) + moved, view) < loadOf(from);
    }

    /** The load of the hotter of the two afterwards. */
    private long peak(long moved, StoreEntry from, StoreEntry to) {
      return Math.max(loadOf(from) - moved, loadOf(to) + moved);
    }

    /** The hottest regions, each with those that must move with it. A slot counts once, so that it does not hide the other regions. */
    private List<List<RegionEntry>> hottestOf(StoreEntry store, SlotLeaderMoves slots) {
      ToLongFunction<RegionEntry> load = this::loadOf;
      PriorityQueue<RegionEntry> hot = new PriorityQueue<>(
          Comparator.comparingLong(load).reversed().thenComparingLong(RegionEntry::id));
      for (RegionEntry region : store.loaded()) {
        if (leaders != (region.leader().store() == store.id())) continue;
        if (loadOf(region) < view.get(PlacementSetting.HOT_LOAD_MIN) || view.busy(region)) continue;
        if (region.loadKnown() && region.health().good()) hot.add(region);
      }
      List<List<RegionEntry>> found = new ArrayList<>();
      Set<RegionEntry> covered = new HashSet<>();
      while (!hot.isEmpty() && found.size() < CANDIDATES) {
        RegionEntry region = hot.remove();
        if (covered.contains(region)) continue;
        List<RegionEntry> together = leaders ? slots.forLoad(region, store) : List.of(region);
        covered.addAll(together);
        if (!together.isEmpty()) found.add(together);
      }
      return found;
    }

    private StoreEntry follower(RegionEntry region) {
      StoreEntry best = null;
      for (RegionPeer peer : region.peers().list()) {
        StoreEntry store = view.store(peer.store());
        boolean can = peer.role() == PeerRole.VOTER && peer.id() != region.leader().id();
        if (!can || !view.hasRoomForLeader(store) || !view.mayLead(region, store)) continue;
        if (best == null || loadOf(store) < loadOf(best)) best = store;
      }
      return best;
    }

    private boolean mayHave(RegionEntry region, StoreEntry to, StoreEntry from) {
      if (view.lacksReplicas(region)) return false;
      if (region.peers().onStore(to.id()) != null || view.refusesReplica(to, region.bytes()) != null) return false;
      if (view.hasRules() && !view.demands(region).stream().allMatch(demand -> demand.allows(to.labels())))
        return false;
      Targets targets = new Targets(view, tally, SchedulerName.HOT_REGIONS);
      List<String> levels = view.demands(region).getFirst().locationLabels();
      return targets.isolation(to, region, from.id(), levels) >= targets.isolation(from, region, from.id(), levels);
    }

    private Proposal proposal(Relief relief, StoreEntry from) {
      StoreEntry to = relief.move.to();
      List<RegionEntry> regions = relief.move.regions();
      String reason = "store " + from.id() + (leaders ? " serves " : " writes ") + kib(loadOf(from)) + ", store "
          + to.id() + " " + kib(loadOf(to)) + (regions.size() == 1 ? ", the region " : ", the region's slot ")
          + kib(loadOf(regions));
      if (relief.transfer) return decided.begin(relief.move, reason);
      return new Proposal(regions.getFirst().id(), OperatorKind.HOT,
          new OperatorGoal.ReplaceReplica(from.id(), to.id(), leaders), reason);
    }

    private static String kib(long load) { return (load >> 10) + " KiB/s"; }
  }
}
