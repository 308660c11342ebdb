package io.vertikv.placement.topology;

import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Regions by id: an open table with linear probing, since a million map nodes and boxed keys would weigh more than what they lead
 * to. Ids come in strides (a region and its peers draw from one line), so they are spread by Fibonacci hashing.
 */
final class RegionsById {
  private static final int SLOTS_MIN = 16;
  private static final long GOLDEN = 0x9E3779B97F4A7C15L;
  private RegionEntry[] slots = new RegionEntry[SLOTS_MIN];
  private int size;

  int size() { return size; }

  /** Null when there is none. */
  RegionEntry get(long id) {
    for (int i = home(id);; i = next(i)) {
      RegionEntry found = slots[i];
      if (found == null || found.id() == id) return found;
    }
  }

  /** There must be none with this id, unless it is this one. */
  void put(RegionEntry entry) {
    if (2 * (size + 1) > slots.length) resize(2 * slots.length);
    if (insert(entry)) size++;
  }

  private boolean insert(RegionEntry entry) {
    for (int i = home(entry.id());; i = next(i)) {
      if (slots[i] == entry) return false;
      if (slots[i] == null) {
        slots[i] = entry;
        return true;
      }
    }
  }

  /** What was pushed away by the removed one comes closer to its home again, so that no hole cuts it off. */
  void remove(RegionEntry entry) {
    int hole = home(entry.id());
    while (slots[hole] != entry) {
      if (slots[hole] == null) return;
      hole = next(hole);
    }
    size--;
    for (int i = next(hole); slots[i] != null; i = next(i)) {
      int wanted = home(slots[i].id());
      boolean mayStay = hole <= i ? hole < wanted && wanted <= i : hole < wanted || wanted <= i;
      if (mayStay) continue;
      slots[hole] = slots[i];
      hole = i;
    }
    slots[hole] = null;
    if (slots.length > SLOTS_MIN && 8 * size < slots.length) resize(slots.length / 2);
  }

  /** In an order that depends only on the ids and on the calls so far. */
  Stream<RegionEntry> stream() {
    return Arrays.stream(slots).filter(Objects::nonNull);
  }

  private void resize(int length) {
    RegionEntry[] old = slots;
    slots = new RegionEntry[length];
    for (RegionEntry entry : old) if (entry != null) insert(entry);
  }

  private int home(long id) { return (int) (id * GOLDEN >>> 64 - Integer.numberOfTrailingZeros(slots.length)); }

  private int next(int slot) { return slot + 1 & slots.length - 1; }
}
