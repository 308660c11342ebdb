package io.vertikv.txn.region.execute;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.region.batch.KeyState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The keys with unapplied writes in order, for scans. Sorting costs as much as the write itself and few writes are ever
 * scanned while pending: most are applied a moment later. So a written row is only noted; when a scan comes, what is still
 * pending of the noted ones is sorted in. Rows that have become clean are dropped whenever the list has doubled, in rows or in
 * bytes: members of sets are keys here, and may be long.
 */
final class PendingIndex {
  /** So many rows are sorted in a few milliseconds. */
  static final int SORTED_AT_ONCE = 4096;
  private static final int CLEAN_AT_LEAST = 4096;
  private static final long CLEAN_BYTES_AT_LEAST = 4 << 20;

  private final NavigableMap<byte[], KeyState> sorted = new TreeMap<>(Arrays::compareUnsigned);
  private final ArrayList<KeyState> late = new ArrayList<>();
  private final Fill lateFill = new Fill();
  private final Fill sortedFill = new Fill();

  /** How much a list holds, and when it is to be cleaned. */
  private static final class Fill {
    private int rows;
    private long keyBytes;
    private int cleanAt = CLEAN_AT_LEAST;
    private long cleanBytesAt = CLEAN_BYTES_AT_LEAST;

    /** True: it has doubled. */
    boolean add(KeyState state) {
      rows++;
      keyBytes += state.key.length;
      return rows >= cleanAt || keyBytes >= cleanBytesAt;
    }

    void restart(Collection<KeyState> left) {
      rows = 0;
      keyBytes = 0;
      left.forEach(this::add);
      cleanAt = Math.max(CLEAN_AT_LEAST, 2 * rows);
      cleanBytesAt = Math.max(CLEAN_BYTES_AT_LEAST, 2 * keyBytes);
    }
  }

  /** A row that was clean has been written, and has its batch. */
  void add(KeyState state) {
    if (state.indexed) return;
    state.indexed = true;
    late.add(state);
    if (!lateFill.add(state)) return;
    late.removeIf(PendingIndex::dropIfClean);
    lateFill.restart(late);
  }

  /** The pending rows of a range, in order. */
  List<KeyState> in(KeyRange range) {
    sortLate(range);
    NavigableMap<byte[], KeyState> part = sorted.tailMap(range.start(), true);
    if (!range.unbounded()) {
      if (Arrays.compareUnsigned(range.start(), range.end()) >= 0) return List.of();
      part = part.headMap(range.end(), false);
    }
    List<KeyState> found = new ArrayList<>();
    for (Iterator<KeyState> rows = part.values().iterator(); rows.hasNext();) {
      KeyState state = rows.next();
      if (dropIfClean(state)) rows.remove();
      else found.add(state);
    }
    return found;
  }

  /** True when {@link #in} would keep the loop for long. */
  boolean hasManyUnsorted(KeyRange range) {
    if (late.size() <= SORTED_AT_ONCE) return false;
    int count = 0;
    for (KeyState state : late)
      if (state.batch != null && range.contains(state.key) && ++count > SORTED_AT_ONCE) return true;
    return false;
  }

  /** All pending rows, in no order. */
  void forEach(Consumer<KeyState> each) {
    sorted.values().removeIf(PendingIndex::dropIfClean);
    sorted.values().forEach(each);
    for (KeyState state : late) if (state.batch != null) each.accept(state);
  }

  /** Those of the range, and some of the others, so that many scans do not all go through a long list. */
  private void sortLate(KeyRange range) {
    if (late.isEmpty()) return;
    boolean doubled = false;
    int seen = 0;
    int kept = 0;
    for (int i = 0; i < late.size(); i++) {
      KeyState state = late.get(i);
      if (dropIfClean(state)) continue;
      if (++seen > SORTED_AT_ONCE && !range.contains(state.key)) {
        late.set(kept++, state);
        continue;
      }
      sorted.put(state.key, state);
      doubled |= sortedFill.add(state);
    }
    late.subList(kept, late.size()).clear();
    lateFill.restart(late);
    if (!doubled) return;
    sorted.values().removeIf(PendingIndex::dropIfClean);
    sortedFill.restart(sorted.values());
  }

  private static boolean dropIfClean(KeyState state) {
    if (state.batch != null) return false;
    state.indexed = false;
    return true;
  }

  void clear() {
    late.clear();
    sorted.clear();
    lateFill.restart(late);
    sortedFill.restart(late);
  }
}
