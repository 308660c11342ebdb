package io.vertikv.txn.mvcc;

import io.vertikv.store.bytes.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The ranges of stored keys whose regions keep history, beside the key spaces of a {@link HistoryScope}. Immutable. */
public final class HistoryRanges {
  public static final HistoryRanges NONE = new HistoryRanges(List.of());

  /** In the order of their keys, and without overlaps. */
  private final List<KeyRange> ranges;

  private HistoryRanges(List<KeyRange> ranges) { this.ranges = ranges; }

  /** The union of these ranges. */
  public static HistoryRanges of(Collection<KeyRange> some) {
    List<KeyRange> sorted = some.stream().filter(range -> !range.isEmpty())
        .sorted(Comparator.comparing(KeyRange::start, Arrays::compareUnsigned)).toList();
    List<KeyRange> joined = new ArrayList<>();
    for (KeyRange range : sorted) {
      if (joined.isEmpty() || !joined.getLast().contains(range.start())) joined.add(range);
      else if (!joined.getLast().contains(range)) joined.add(new KeyRange(joined.removeLast().start(), range.end()));
    }
    return joined.isEmpty() ? NONE : new HistoryRanges(List.copyOf(joined));
  }

  public List<KeyRange> all() { return ranges; }

  public boolean isEmpty() { return ranges.isEmpty(); }

  public HistoryRanges or(HistoryRanges other) {
    if (other.isEmpty()) return this;
    return isEmpty() ? other : of(Stream.concat(ranges.stream(), other.ranges.stream()).toList());
  }

  /** A binary search, because leaders ask for each batch of writes. */
  public boolean overlaps(KeyRange region) {
    int low = 0;
    int high = ranges.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      KeyRange range = ranges.get(middle);
      if (range.unbounded() || Arrays.compareUnsigned(range.end(), region.start()) > 0) high = middle;
      else low = middle + 1;
    }
    return low < ranges.size() && ranges.get(low).overlaps(region);
  }

  @Override
  public boolean equals(Object other) { return other instanceof HistoryRanges theirs && ranges.equals(theirs.ranges); }

  @Override
  public int hashCode() { return ranges.hashCode(); }

  @Override
  public String toString() { return ranges.toString(); }
}
