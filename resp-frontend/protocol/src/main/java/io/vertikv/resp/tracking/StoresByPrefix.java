package io.vertikv.resp.tracking;

import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds the stores that listen to a prefix of a key, at a cost that does not grow with the other stores. */
final class StoresByPrefix {
  private final Map<Bytes, List<Long>> stores = new HashMap<>();
  private final SortedSet<Integer> lengths = new TreeSet<>();

  void add(Bytes prefix, long store) {
    stores.computeIfAbsent(prefix, _ -> new ArrayList<>()).add(store);
    lengths.add(prefix.length());
  }

  /** The stores with a prefix of any of these keys, in a new set. */
  SortedSet<Long> find(List<Bytes> names) {
    SortedSet<Long> found = new TreeSet<>();
    for (int length : lengths) {
      for (Bytes name : names) {
        if (length <= name.length())
          found.addAll(stores.getOrDefault(Bytes.of(Arrays.copyOf(name.array(), length)), List.of()));
      }
    }
    return found;
  }
}
