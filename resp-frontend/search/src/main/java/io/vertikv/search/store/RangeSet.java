package io.vertikv.search.store;

import io.vertikv.store.bytes.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** A set of keys, as bounded ranges. Not thread-safe. */
public final class RangeSet {
  /** The end of each range by its start. No two ranges overlap or touch. */
  private final TreeMap<byte[], byte[]> ends = new TreeMap<>(Arrays::compareUnsigned);

  public RangeSet(Collection<KeyRange> ranges) { ranges.forEach(this::add); }

  public void add(KeyRange range) {
    if (range.isEmpty()) return;
    remove(range);
    Map.Entry<byte[], byte[]> before = ends.lowerEntry(range.start());
    byte[] after = ends.remove(range.end());
    ends.put(before != null && Arrays.equals(before.getValue(), range.start()) ? before.getKey() : range.start(),
        after == null ? range.end() : after);
  }

  public void remove(KeyRange range) {
    for (KeyRange part : within(range)) {
      Map.Entry<byte[], byte[]> whole = ends.floorEntry(part.start());
      ends.remove(whole.getKey());
      if (!Arrays.equals(whole.getKey(), part.start())) ends.put(whole.getKey(), part.start());
      if (!Arrays.equals(whole.getValue(), part.end())) ends.put(part.end(), whole.getValue());
    }
  }

  /** The parts of the set that lie in the range, in order. @param range may be unbounded */
  public List<KeyRange> within(KeyRange range) {
    List<KeyRange> parts = new ArrayList<>();
    byte[] from = Objects.requireNonNullElse(ends.floorKey(range.start()), range.start());
    for (Map.Entry<byte[], byte[]> each : ends.tailMap(from).entrySet()) {
      KeyRange part = new KeyRange(each.getKey(), each.getValue()).intersect(range);
      if (!part.isEmpty()) parts.add(part);
      else if (Arrays.compareUnsigned(each.getKey(), range.start()) > 0) break;
    }
    return parts;
  }

  public boolean overlapsAny(List<KeyRange> ranges) {
    return !isEmpty() && ranges.stream().anyMatch(range -> !within(range).isEmpty());
  }

  public boolean contains(KeyRange range) { return within(range).equals(List.of(range)); }

  public boolean isEmpty() { return ends.isEmpty(); }

  public List<KeyRange> ranges() { return within(KeyRange.ALL); }
}
