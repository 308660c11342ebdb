package io.vertikv.placement.driver;

import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.ReplicaHold;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.scheduler.ClusterView;
import io.vertikv.placement.scheduler.RegionNeeds;
import io.vertikv.placement.topology.RegionBag;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.RegionTable;
import io.vertikv.placement.topology.StoreEntry;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.stream.Stream;

/**
 * Finds the regions that a change of the record or of a store affects, and hands them out in bounded steps. A store affects the
 * regions with a replica there, a rule, a hold or a pin affects its range, and some settings and the labels of stores affect all
 * regions.
 */
final class AffectedRegions {
  /** With more ranges than this waiting, all regions are visited instead. */
  private static final int RANGES_MAX = 1024;
  private static final Range ALL_KEYS = new Range(Bytes.EMPTY, Bytes.EMPTY);

  /** @param end inclusive, because the neighbour of a range may be able to merge; empty: the end of the key space */
  private record Range(Bytes start, Bytes end) {}

  private record StoreStanding(RegionNeeds.StoreFacts facts, long answeredCallMillis) {}

  private final RollCalls rollCalls;
  private final SequencedSet<Range> ranges = new LinkedHashSet<>();
  private final SequencedSet<Long> stores = new LinkedHashSet<>();
  /** The remaining regions of the store whose turn it is. */
  private final Deque<Long> ofStore = new ArrayDeque<>();
  /** The range whose turn it is, and the start of its last visited region; both null between two ranges. */
  private Range range;
  private Bytes visited;
  private ClusterState record;
  private RegionNeeds.ClusterFacts clusterFacts;
  private Map<Long, StoreStanding> standings = Map.of();

  AffectedRegions(ClusterView view, RollCalls rollCalls) {
    this.rollCalls = rollCalls;
    record = view.record();
    clusterFacts = RegionNeeds.ClusterFacts.of(view);
  }

  /** Notes what has changed since the last call. Visits the stores, and no region. */
  void compare(ClusterView view) {
    if (!view.record().equals(record)) compareRecord(view);
    Map<Long, StoreStanding> now = new HashMap<>();
    for (StoreEntry store : view.stores()) {
      StoreStanding standing = new StoreStanding(RegionNeeds.StoreFacts.of(store, view),
          rollCalls.answeredCallMillis(store.id()));
      StoreStanding before = standings.get(store.id());
      now.put(store.id(), standing);
      if (standing.equals(before)) continue;
      if (store.peers() > 0) stores.add(store.id());
      if (before == null || before.facts.lostLongAgo() != standing.facts.lostLongAgo()
          || before.facts.lost() != standing.facts.lost())
        addRulesLedBy(store);
    }
    standings = now;
  }

  /** A rule makes other demands while all stores for its leader are lost. */
  private void addRulesLedBy(StoreEntry store) {
    for (PlacementRule rule : record.rules().rules())
      if (rule.leader() != null && rule.leader().allows(store.labels())) add(new Range(rule.start(), rule.end()));
  }

  private void compareRecord(ClusterView view) {
    ClusterState next = view.record();
    RegionNeeds.ClusterFacts facts = RegionNeeds.ClusterFacts.of(view);
    if (!facts.equals(clusterFacts)) add(ALL_KEYS);
    for (PlacementRule rule : differing(record.rules().rules(), next.rules().rules()))
      add(new Range(rule.start(), rule.end()));
    for (ReplicaHold.Range held : differing(record.hold().ranges(), next.hold().ranges()))
      add(new Range(held.start(), held.end()));
    if (!next.pins().equals(record.pins()))
      for (Bytes key : record.pins().keys()) if (!next.pins().contains(key)) add(new Range(key, key));
    record = next;
    clusterFacts = facts;
  }

  private static <T> List<T> differing(Collection<T> before, Collection<T> after) {
    return Stream
        .concat(before.stream().filter(each -> !after.contains(each)),
            after.stream().filter(each -> !before.contains(each)))
        .toList();
  }

  private void add(Range more) {
    if (more.equals(ALL_KEYS) || ranges.size() == RANGES_MAX) {
      ranges.clear();
      ranges.add(ALL_KEYS);
    } else if (!ranges.contains(ALL_KEYS)) {
      ranges.add(more);
    }
  }

  /** Whether some regions have not been visited since a rule or a setting changed. */
  boolean hasRanges() {
    return range != null || !ranges.isEmpty();
  }

  /** At most so many regions. Those of stores come first, because a failure is more urgent than a setting. */
  List<RegionEntry> next(int max, ClusterView view) {
    List<RegionEntry> found = new ArrayList<>();
    while (found.size() < max && (!ofStore.isEmpty() || !stores.isEmpty() || hasRanges())) {
      RegionEntry region = ofStore.isEmpty() && stores.isEmpty() ? nextInRange(view.regions()) : nextOfStore(view);
      if (region != null) found.add(region);
    }
    return found;
  }

  private RegionEntry nextOfStore(ClusterView view) {
    if (!ofStore.isEmpty()) return view.regions().get(ofStore.removeFirst());
    StoreEntry store = view.store(stores.removeFirst());
    if (store == null) return null;
    // The ids are copied, because a bag changes its order when a region leaves it.
    for (RegionBag bag : List.of(store.leaders(), store.followers()))
      for (int i = 0; i < bag.size(); i++) ofStore.add(bag.at(i).id());
    return null;
  }

  private RegionEntry nextInRange(RegionTable regions) {
    if (range == null) range = ranges.removeFirst();
    RegionEntry region = visited == null ? firstOf(range, regions) : regions.startingAfter(visited);
    if (region == null || range.end.length() > 0 && region.region().start().compareTo(range.end) > 0) {
      range = null;
      visited = null;
      return null;
    }
    visited = region.region().start();
    return region;
  }

  /** The left neighbour of the range, if it has one. */
  private static RegionEntry firstOf(Range range, RegionTable regions) {
    RegionEntry first = regions.at(range.start);
    if (first == null) return regions.startingAfter(range.start);
    return Objects.requireNonNullElse(regions.before(first), first);
  }
}
