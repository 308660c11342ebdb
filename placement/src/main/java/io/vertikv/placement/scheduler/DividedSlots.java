package io.vertikv.placement.scheduler;

import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.RegionSlots;
import io.vertikv.placement.topology.RegionTable;
import io.vertikv.store.bytes.Bytes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * The slots whose regions may be led by several stores, found from the log of changed regions. A slot stays here until one store leads all
 * of it, because room for its leaders may come without a change of the slot. A fixed number of slots is tried in each turn.
 */
final class DividedSlots {
  private static final int CHANGES_PER_TURN = 10_000;
  private static final int SLOTS_PER_TURN = 64;

  /** By slot, the start of one of its regions; the slot that was tried longest ago comes first. */
  private final SequencedMap<Integer, Bytes> keyBySlot = new LinkedHashMap<>();
  private long position;
  private long turnMillis = Long.MIN_VALUE;
  private int triesLeft;

  /** The regions of the next divided slot; none: no further slot is tried in this turn. */
  List<RegionEntry> next(ClusterView view) {
    if (view.now() != turnMillis) beginTurn(view);
    while (triesLeft > 0) {
      triesLeft--;
      Map.Entry<Integer, Bytes> first = keyBySlot.pollFirstEntry();
      RegionEntry region = regionOf(first.getKey(), first.getValue(), view.regions());
      if (region == null) continue;
      List<RegionEntry> slot = view.regions().ofSameSlot(region);
      if (slot.stream().allMatch(each -> each.leader().store() == region.leader().store())) continue;
      keyBySlot.putLast(first.getKey(), region.region().start());
      return slot;
    }
    return List.of();
  }

  /** After a merge the key's region may count for no slot or another one, while its neighbour is still in this slot. Null: none is. */
  private static RegionEntry regionOf(int slot, Bytes key, RegionTable regions) {
    RegionEntry region = regions.at(key);
    if (region == null || regions.slotOf(region) == slot) return region;
    return Stream.of(regions.before(region), regions.after(region))
        .filter(next -> next != null && regions.slotOf(next) == slot)
        .findFirst().orElse(null);
  }

  private void beginTurn(ClusterView view) {
    turnMillis = view.now();
    RegionTable regions = view.regions();
    int changes = 0;
    for (RegionEntry changed : regions.routeLog().after(position)) {
      if (changes++ == CHANGES_PER_TURN) break;
      position = changed.logPosition();
      int slot = regions.slotOf(changed);
      if (slot != RegionSlots.NO_SLOT) keyBySlot.put(slot, changed.region().start());
    }
    triesLeft = Math.min(SLOTS_PER_TURN, keyBySlot.size());
  }
}
