package io.vertikv.placement.scheduler;

import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.RegionSlots;
import io.vertikv.placement.topology.StoreEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides, at one moment, which leaders of a slot's regions move together. A cluster client sends all commands of a slot to one node,
 * which forwards those for the regions that it does not lead.
 *
 * <p>A slot that one store can lead is gathered there, whatever the numbers of leaders, and then moves only as a whole. The exception is a
 * slot with more load than one store's share. Such a slot may be divided when its store is overloaded, and is gathered when its load would
 * fit one store easily; see {@link OverloadedStores}. Between those limits it stays as it is. For a slot that only one store can lead, all load of that store counts.
 *
 * <p>Other slots are gathered in part. A slot's <em>core</em> is the largest number of its regions that one store leads.
 * The <em>cost</em> of a transfer is how many more leaders its target has afterwards than its source had before.
 * Gathering pays up to a tenth of the mean number of leaders for each
 * region that a core gains. Balancing takes a region from a core only if that saves more. So every move lowers one sum, half the squares
 * of the stores' leaders less that price for all cores, and the moves come to rest. Gathering also stays within half of the excess load
 * that {@link HotRegions} tolerates.
 */
final class SlotLeaderMoves {
  private static final int PRICE_PART = 10;
  /** A slot is divided only if its load exceeds the load up to which it is gathered by this part. */
  private static final int MARGIN_PART = 4;
  /** Regions of slots that one decision may visit. Large slots can keep the stores uneven for good, and each round would visit them all. */
  private static final int VISITS_MAX = 1_024;

  /** Regions whose leaders go to one store. */
  record Move(List<RegionEntry> regions, StoreEntry to) {}

  private final ClusterView view;
  private final long price;
  private final long loadMax;
  /** Up to this load a store takes a part of a slot. With {@link #loadMax} itself, the next report could make it give that part away. */
  private final long gatheredLoadMax;
  private int visitsLeft = VISITS_MAX;

  /** @param stores those that want leaders; at least one */
  SlotLeaderMoves(ClusterView view, List<StoreEntry> stores) {
    this.view = view;
    long leaders = 0;
    long load = 0;
    for (StoreEntry store : stores) {
      leaders += view.leaders(store);
      load += view.leaderLoad(store);
    }
    price = leaders / stores.size() / PRICE_PART;
    loadMax = HotRegions.bearable(load / stores.size(), view);
    gatheredLoadMax = (load / stores.size() + loadMax) / 2;
  }

  /** The regions that must move if balancing moves this region's leader; none: the region stays. */
  List<RegionEntry> forBalance(RegionEntry region, StoreEntry from, StoreEntry to) {
    List<RegionEntry> slot = slotOfMovable(region);
    if (slot.size() <= 1) return slot;
    Map<Long, Integer> led = ledByStore(slot);
    if (led.size() > 1 && awaitsGathering(slot)) return List.of();
    if (led.get(from.id()) == 1 || led.get(from.id()) < core(led)) return List.of(region);
    List<RegionEntry> together = slot.stream().filter(each -> each.leader().store() == from.id()).toList();
    long gap = view.leaders(from) - view.leaders(to);
    boolean cools = HotRegions.allowsTransfer(load(together), from, to, view);
    if (together.size() < gap && cools && together.stream().allMatch(each -> !view.busy(each) && canLead(to, each)))
      return together;
    return gap - 1 > price && (led.size() > 1 || mayBeDivided(slot, from)) ? List.of(region) : List.of();
  }

  /** The regions that must move if this region's leader moves because of its load; none: the region stays. */
  List<RegionEntry> forLoad(RegionEntry region, StoreEntry from) {
    List<RegionEntry> slot = slotOfMovable(region);
    if (slot.size() <= 1) return slot;
    if (ledByStore(slot).size() > 1) return awaitsGathering(slot) ? List.of() : List.of(region);
    if (mayBeDivided(slot, from)) return List.of(region);
    return slot.stream().anyMatch(view::busy) ? List.of() : slot;
  }

  /** The stores that can take the leaders of all these regions. One unhealthy replica elsewhere does not matter, as after a failover. */
  List<StoreEntry> storesFor(List<RegionEntry> regions) {
    return regions.getFirst().peers().list().stream().map(peer -> view.store(peer.store()))
        .filter(store -> view.hasRoomForLeader(store) && regions.stream().allMatch(each -> hasFitVoter(store, each)))
        .toList();
  }

  /** The regions of the region's slot that schedulers may move; none: this region stays. */
  private List<RegionEntry> slotOfMovable(RegionEntry region) {
    if (view.regions().slotOf(region) == RegionSlots.NO_SLOT) return List.of(region);
    if (visitsLeft <= 0) return List.of();
    List<RegionEntry> slot = view.regions().ofSameSlot(region);
    visitsLeft -= slot.size();
    if (slot.size() == 1) return slot;
    return view.layout().isTransferred(region) ? List.of() : withoutTransferred(slot);
  }

  /** A region that an operator has moved stays where it is, and draws no other region after it. */
  private List<RegionEntry> withoutTransferred(List<RegionEntry> slot) {
    return slot.stream().filter(region -> !view.layout().isTransferred(region)).toList();
  }

  /** Whether one store is about to lead this divided slot, which may also be on its way from one store to another. */
  private boolean awaitsGathering(List<RegionEntry> slot) {
    return (fitsOneStore(slot) || slot.stream().anyMatch(view::busy)) && !storesFor(slot).isEmpty();
  }

  private boolean fitsOneStore(List<RegionEntry> slot) {
    if (loadOnceGathered(slot) <= loadMax) return true;
    Set<Long> concerned = new TreeSet<>(ledByStore(slot).keySet());
    onlyCommonStore(slot).ifPresent(concerned::add);
    return view.layout().overloads().fitOneStore(concerned.stream().map(view::store).toList(), view);
  }

  private boolean mayBeDivided(List<RegionEntry> slot, StoreEntry leading) {
    return loadOnceGathered(slot) > loadMax + loadMax / MARGIN_PART
        && view.layout().overloads().needsRelief(leading, view);
  }

  /** The slot's load, and that of all else which its store leads if no other store has all its regions. Such a slot cannot make room by moving. */
  private long loadOnceGathered(List<RegionEntry> slot) {
    OptionalLong common = onlyCommonStore(slot);
    if (common.isEmpty()) return load(slot);
    long only = common.getAsLong();
    return view.leaderLoad(view.store(only))
        + load(slot.stream().filter(region -> region.leader().store() != only).toList());
  }

  private static OptionalLong onlyCommonStore(List<RegionEntry> slot) {
    long[] common = slot.getFirst().peers().list().stream().mapToLong(RegionPeer::store)
        .filter(store -> slot.stream().allMatch(region -> region.peers().onStore(store) != null)).toArray();
    return common.length == 1 ? OptionalLong.of(common[0]) : OptionalLong.empty();
  }

  /** The move that makes the slot's core the largest; of equals, the shortest. Null: no move enlarges the core. */
  Move gathering(List<RegionEntry> regionsOfSlot) {
    List<RegionEntry> slot = withoutTransferred(regionsOfSlot);
    Map<Long, Integer> led = ledByStore(slot);
    if (led.size() <= 1 || slot.stream().anyMatch(view::busy)) return null;
    List<StoreEntry> able = fitsOneStore(slot) ? storesFor(slot) : List.of();
    if (able.isEmpty()) return partialGathering(slot, led);
    StoreEntry to = Collections.max(able, Comparator.comparingInt((StoreEntry store) -> led.getOrDefault(store.id(), 0))
        .thenComparingLong(store -> -view.leaders(store)));
    return new Move(slot.stream().filter(region -> region.leader().store() != to.id()).toList(), to);
  }

  private Move partialGathering(List<RegionEntry> slot, Map<Long, Integer> led) {
    Map<Long, List<RegionEntry>> followed = new TreeMap<>();
    for (RegionEntry region : slot) {
      for (RegionPeer peer : region.peers().list()) {
        if (peer.store() != region.leader().store())
          followed.computeIfAbsent(peer.store(), _ -> new ArrayList<>()).add(region);
      }
    }
    List<Move> moves = new ArrayList<>();
    int core = core(led);
    followed.forEach((store, regions) -> {
      int lacking = core - led.getOrDefault(store, 0);
      if (regions.size() > lacking) takeOver(view.store(store), regions, lacking).ifPresent(moves::add);
    });
    return moves.stream()
        .max(Comparator.comparingInt((Move move) -> led.getOrDefault(move.to.id(), 0) + move.regions.size())
            .thenComparingInt(move -> -move.regions.size()).thenComparingLong(move -> -view.leaders(move.to)))
        .orElse(null);
  }

  /**
   * As many of the regions as the store can take at the price. Empty: the core would gain nothing, or too little for the cost.
   *
   * @param lacking so many regions the store must take only to draw level with the core
   */
  private Optional<Move> takeOver(StoreEntry to, List<RegionEntry> regions, int lacking) {
    if (!view.hasRoomForLeader(to)) return Optional.empty();
    List<RegionEntry> taken = new ArrayList<>();
    Map<Long, Integer> given = new HashMap<>();
    long load = 0;
    long costs = 0;
    for (RegionEntry region : regions) {
      StoreEntry from = view.store(region.leader().store());
      long cost = view.leaders(to) + taken.size() + 1 - (view.leaders(from) - given.getOrDefault(from.id(), 0));
      boolean bearable = HotRegions.isCold(load + region.load(), view)
          || view.leaderLoad(to) + load + region.load() <= gatheredLoadMax;
      if (cost > price || !bearable || !canLead(to, region)) continue;
      taken.add(region);
      given.merge(from.id(), 1, Integer::sum);
      load += region.load();
      costs += cost;
    }
    int gain = taken.size() - lacking;
    return gain > 0 && costs <= gain * price ? Optional.of(new Move(taken, to)) : Optional.empty();
  }

  private boolean canLead(StoreEntry store, RegionEntry region) {
    return region.health().good() && hasFitVoter(store, region);
  }

  private boolean hasFitVoter(StoreEntry store, RegionEntry region) {
    RegionPeer peer = region.peers().onStore(store.id());
    return peer != null && peer.role() == PeerRole.VOTER && region.health().good(peer.id())
        && view.mayLead(region, store);
  }

  static long load(List<RegionEntry> regions) { return regions.stream().mapToLong(RegionEntry::load).sum(); }

  private static Map<Long, Integer> ledByStore(List<RegionEntry> slot) {
    Map<Long, Integer> led = new HashMap<>();
    for (RegionEntry region : slot) led.merge(region.leader().store(), 1, Integer::sum);
    return led;
  }

  private static int core(Map<Long, Integer> led) { return led.values().stream().max(Integer::compare).orElse(0); }
}
