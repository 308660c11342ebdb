package io.vertikv.txn.region.cache;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Direction;
import io.vertikv.txn.mvcc.Versioned;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The rows with unapplied writes in order, for scans. Sorting costs as much as the write itself, and few writes are scanned while they are
 * pending. So a written row is only noted with its batch, and sorted in when a scan comes. A key may have an object in several batches; the
 * later one counts. Belongs to the region's loop.
 *
 * <p>The objects of a committed batch can be <em>released</em>, since the garbage collector would copy them for as long as they wait for the
 * engine. A scan then makes them again from the batch's entry.
 */
public final class PendingIndex {
  /** So many rows are sorted in a few milliseconds. */
  public static final int SORTED_AT_ONCE = 4096;

  /** Sorted rows that have become clean are dropped when all have doubled since, from this size on. */
  private static final long CLEAN_BYTES_AT_LEAST = 1 << 20;

  /** So many released rows are made again in about 15 ms. */
  private static final int RELEASED_ENOUGH = 128 << 10;

  /** Shows the rows that an entry puts or deletes. */
  @FunctionalInterface
  public interface EntryReader {
    void read(Bytes payload, BiConsumer<byte[], Versioned> each);
  }

  private record Unsorted(Batch batch, List<KeyState> rows) {}

  private record Released(Batch batch, int rows) {}

  private final NavigableMap<byte[], KeyState> sorted = new TreeMap<>(Arrays::compareUnsigned);
  private final Runnable settle;
  private final EntryReader entries;
  /** Older than all batches that are in {@link #ended}, and younger than all rows that are sorted. */
  private final ArrayDeque<Released> released = new ArrayDeque<>();
  private final ArrayDeque<Unsorted> ended = new ArrayDeque<>();
  private List<KeyState> open = new ArrayList<>();
  private int releasedRows;
  /** In {@link #ended} and {@link #open}. */
  private int unsorted;
  /** The sequence of the youngest batch of which rows were sorted. Made again, an older batch's row could replace such a row. */
  private long sortedUpTo;
  private long sortedBytes;
  private long cleanAtBytes = CLEAN_BYTES_AT_LEAST;

  /** @param settle brings the values of all pending rows up to date; it is run before any is shown */
  public PendingIndex(Runnable settle, EntryReader entries) {
    this.settle = settle;
    this.entries = entries;
  }

  /** The open batch has written the row for the first time. */
  public void add(KeyState state) {
    open.add(state);
    unsorted++;
  }

  /** The open batch has ended, and is to be proposed. */
  public void endBatch(Batch batch) {
    if (open.isEmpty()) return;
    ended.add(new Unsorted(batch, open));
    open = new ArrayList<>(Math.min(open.size(), SORTED_AT_ONCE));
  }

  /** The open batch has changed nothing. */
  public void dropOpen() {
    unsorted -= open.size();
    open.clear();
  }

  /**
   * Releases the objects of the oldest batches, as far as those are committed and their entries have just these rows.
   *
   * @param each gets the batches that were released
   */
  public void releaseCommitted(Consumer<Batch> each) {
    for (Unsorted first = ended.peek(); first != null && isReleasable(first.batch); first = ended.peek()) {
      ended.remove();
      released.add(new Released(first.batch, first.rows.size()));
      unsorted -= first.rows.size();
      releasedRows += first.rows.size();
      first.batch.states.clear();
      each.accept(first.batch);
    }
  }

  private boolean isReleasable(Batch batch) {
    return batch.committed && !batch.applied && batch.sequence > sortedUpTo && !batch.bypassesTable();
  }

  /** True if the next scan would keep the loop for long unless the engine takes the released rows. */
  public boolean hasManyReleased() {
    return releasedRows > RELEASED_ENOUGH;
  }

  private void restore() {
    while (!released.isEmpty()) {
      Released last = released.removeLast();
      if (last.batch.applied) continue;
      List<KeyState> rows = new ArrayList<>(last.rows);
      entries.read(last.batch.payload, (key, newest) -> rows.add(restored(last.batch, key, newest)));
      ended.addFirst(new Unsorted(last.batch, rows));
      unsorted += rows.size();
    }
    releasedRows = 0;
  }

  /** The object is in no table, so it needs no hash. A deleted row gets its batch's version, since the engine will keep none for it either. */
  private static KeyState restored(Batch batch, byte[] key, Versioned newest) {
    KeyState state = new KeyState(key, 0);
    state.knowledge = KeyState.Knowledge.NEWEST;
    state.value = newest.value();
    state.batch = batch;
    state.asOf = newest.commitTs();
    return state;
  }

  /** Some batches are in the engine. @param all nothing is pending */
  public void applied(boolean all) {
    while (!released.isEmpty() && released.peek().batch.applied) releasedRows -= released.poll().rows;
    while (!ended.isEmpty() && ended.peek().batch.applied) unsorted -= ended.poll().rows.size();
    if (all) clear();
  }

  /** The pending rows of a range, in order. */
  public List<KeyState> in(KeyRange range) {
    sort(range);
    NavigableMap<byte[], KeyState> part = sorted.tailMap(range.start(), true);
    if (!range.unbounded()) {
      if (Arrays.compareUnsigned(range.start(), range.end()) >= 0) return List.of();
      part = part.headMap(range.end(), false);
    }
    List<KeyState> found = new ArrayList<>();
    for (Iterator<KeyState> rows = part.values().iterator(); rows.hasNext();) {
      KeyState state = rows.next();
      if (state.isPending()) found.add(state);
      else rows.remove();
    }
    return found;
  }

  /**
   * The pending row of the range that comes first in this direction, or null. Call {@link #sort} before, with a range
   * that contains this one.
   */
  public KeyState first(KeyRange range, Direction direction) {
    while (true) {
      Map.Entry<byte[], KeyState> row = direction == Direction.FORWARD
          ? sorted.ceilingEntry(range.start())
          : range.unbounded() ? sorted.lastEntry() : sorted.lowerEntry(range.end());
      if (row == null || !range.contains(row.getKey())) return null;
      if (row.getValue().isPending()) return row.getValue();
      sorted.remove(row.getKey());
    }
  }

  /** True when {@link #in} would keep the loop for long. */
  public boolean hasManyUnsorted(KeyRange range) {
    restore();
    if (unsorted <= SORTED_AT_ONCE) return false;
    int[] count = {0};
    forEachUnsorted(state -> count[0] += range.contains(state.key) ? 1 : 0);
    return count[0] > SORTED_AT_ONCE;
  }

  /** All pending rows, not by key. Of those with the same key the last one counts. */
  public void forEach(Consumer<KeyState> each) {
    settle.run();
    restore();
    sorted.values().removeIf(state -> !state.isPending());
    sorted.values().forEach(each);
    forEachUnsorted(each);
  }

  private void forEachUnsorted(Consumer<KeyState> each) {
    for (Unsorted batch : ended) for (KeyState state : batch.rows) if (state.isPending()) each.accept(state);
    for (KeyState state : open) if (state.isPending()) each.accept(state);
  }

  /** Sorts in the rows of the range, and the oldest of the others, so that many scans do not all go through a long list. */
  public void sort(KeyRange range) {
    settle.run();
    restore();
    if (unsorted == 0) return;
    int others = SORTED_AT_ONCE;
    for (Unsorted batch : ended) others = sort(batch.rows, range, others);
    ended.removeIf(batch -> batch.rows.isEmpty());
    sort(open, range, others);
    if (sortedBytes < cleanAtBytes) return;
    sorted.values().removeIf(state -> !state.isPending());
    sortedBytes = sorted.values().stream().mapToLong(KeyState::sizeBytes).sum();
    cleanAtBytes = Math.max(CLEAN_BYTES_AT_LEAST, 2 * sortedBytes);
  }

  /** Returns how many more rows outside the range are to be sorted. */
  private int sort(List<KeyState> rows, KeyRange range, int others) {
    int left = others;
    int kept = 0;
    for (int i = 0; i < rows.size(); i++) {
      KeyState state = rows.get(i);
      if (!state.isPending()) continue;
      if (--left < 0 && !range.contains(state.key)) {
        rows.set(kept++, state);
      } else {
        sorted.put(state.key, state);
        sortedBytes += state.sizeBytes();
        sortedUpTo = Math.max(sortedUpTo, state.batch.sequence);
      }
    }
    unsorted -= rows.size() - kept;
    rows.subList(kept, rows.size()).clear();
    return left;
  }

  public void clear() {
    released.clear();
    releasedRows = 0;
    ended.clear();
    open = new ArrayList<>();
    sorted.clear();
    unsorted = 0;
    sortedBytes = 0;
    cleanAtBytes = CLEAN_BYTES_AT_LEAST;
  }
}
