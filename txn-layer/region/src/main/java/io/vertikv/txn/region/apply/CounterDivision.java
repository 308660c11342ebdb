package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.region.Region;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.mvcc.CommitRecord;
import io.vertikv.txn.split.KeyCounting;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the counters of a split's children at the leader, while writes go on. The split's entry then carries them, so the other replicas
 * read nothing, and the sum over all regions never changes.
 *
 * <p>Two parts add up to the result. A worker counts the children's rows in a snapshot of the engine; it reads a value only if its row may
 * have a reminder. The apply thread follows the writes to those rows, from before the snapshot until the leader has stopped its intake,
 * and notes what each entry changes. The notes of entries that the snapshot includes are left out. A flush behind the snapshot
 * voids what was counted and noted for its databases.
 */
public final class CounterDivision {
  /** A seek behind a unit costs about as much as so many steps. */
  private static final int STEPS_MAX = 8;
  /** Of the filter of the rows with reminders. A collision costs the read of one value. */
  private static final int FILTER_BITS = 1 << 22;
  /** Until the snapshot is taken, each entry that the engine lacks has notes of its own. */
  private static final int NOTES_MAX = 1 << 17;
  /** Stands for all entries behind the snapshot, and for the snapshot's index until that is known. */
  private static final long LATER = Long.MAX_VALUE;

  private record Note(long index, int child, int counter) {}

  private final KeyCounting counting;
  private final Region region;
  private final List<KeyRange> children = new ArrayList<>();
  private final NavigableMap<byte[], Integer> childByStart = new TreeMap<>(Arrays::compareUnsigned);
  /** The counted part of all children. */
  private final KeyRange range;
  /** By child. Of the worker, until {@link #countSnapshot} has returned. */
  private final List<SortedMap<Integer, Long>> counters = new ArrayList<>();
  /** Of the apply thread. */
  private final Map<Note, Long> notes = new HashMap<>();
  /** The index of the last entry that has deleted each range. Of the apply thread. */
  private final Map<KeyRange, Long> deletions = new HashMap<>();
  /** The notes up to this index are dropped. Of the apply thread. */
  private long droppedIndex;
  /** The snapshot includes the entries up to this index, whenever it is taken. */
  private volatile long includedIndex;
  private volatile boolean countBegun;
  private volatile long snapshotIndex = LATER;
  /** Null while the division holds. */
  private volatile String failure;

  /** @param starts the children's first keys, in order */
  public CounterDivision(KeyCounting counting, Region region, List<byte[]> starts) {
    this.counting = counting;
    this.region = region;
    for (int i = 0; i < starts.size(); i++) {
      byte[] end = i + 1 < starts.size() ? starts.get(i + 1) : region.range().end();
      children.add(counting.range().intersect(new KeyRange(starts.get(i), end)));
      childByStart.put(starts.get(i), i);
      counters.add(new TreeMap<>());
    }
    range = counting.range().intersect(new KeyRange(starts.getFirst(), region.range().end()));
  }

  /** False: no counted row can lie in a child. */
  public boolean isNeeded() { return !range.isEmpty(); }

  /** Why there will be no result; null: there may be one. Any thread. */
  public String failure() { return failure; }

  /** Stops the work. Any thread. */
  public void fail(String reason) { failure = reason; }

  /** The engine has the entries up to this index. So a count may wait for its worker through any number of writes. Any thread. */
  public void engineHas(long index) {
    if (!countBegun) includedIndex = index;
  }

  /** On a worker, once the engine has all entries that the apply thread did not follow. Blocks. */
  public void countSnapshot(Engine engine) {
    countBegun = true;
    try (EngineSnapshot snapshot = engine.snapshot()) {
      snapshotIndex = AppliedState.read(snapshot, region.id(), ReadTier.DISK).index;
      BitSet reminded = remindedRows(snapshot);
      for (int child = 0; child < children.size(); child++)
        if (!children.get(child).isEmpty()) count(snapshot, children.get(child), reminded, counters.get(child));
    }
  }

  private BitSet remindedRows(EngineSnapshot snapshot) {
    BitSet reminded = new BitSet();
    try (Cursor reminders = DueCursor.of(region, snapshot, 0, new byte[0], Long.MAX_VALUE, ReadTier.DISK)) {
      while (failure == null && reminders.next())
        if (range.contains(reminders.key())) reminded.set(bitOf(reminders.key()));
    }
    return reminded;
  }

  private static int bitOf(byte[] row) { return Arrays.hashCode(row) & (FILTER_BITS - 1); }

  private void count(EngineSnapshot snapshot, KeyRange child, BitSet reminded, Map<Integer, Long> sums) {
    KeyCounting.Counters adding = (counter, share) -> sums.merge(counter, share, Long::sum);
    // Not EngineSnapshot.scan, which reads every value.
    try (EngineCursor rows = snapshot.cursor(Family.WRITE, child, ReadTier.DISK)) {
      int steps = 0;
      for (boolean more = rows.next(); more && failure == null;) {
        byte[] row = rows.key();
        if (counting.isCounted(row)) {
          counting.count(row, reminded.get(bitOf(row)) ? CommitRecord.value(rows.value()) : null, adding);
          steps = 0;
        }
        more = ++steps % STEPS_MAX == 0 ? rows.seek(counting.endOfUnit(row)) : rows.next();
      }
    }
  }

  /** Whether {@link #replaced} must hear of a write of this row. On the apply thread. */
  boolean follows(byte[] row) {
    return failure == null && range.contains(row) && counting.isCounted(row);
  }

  /** An entry changes a row; a null value is an absent row. On the apply thread. */
  void replaced(long index, byte[] row, byte[] before, byte[] after) {
    dropIncludedNotes();
    long noted = index > snapshotIndex ? LATER : index;
    int child = childByStart.floorEntry(row).getValue();
    if (before != null)
      counting.count(row, before, (counter, share) -> notes.merge(new Note(noted, child, counter), -share, Long::sum));
    if (after != null)
      counting.count(row, after, (counter, share) -> notes.merge(new Note(noted, child, counter), share, Long::sum));
    if (notes.size() > NOTES_MAX) fail("the engine is too far behind the writes");
  }

  private void dropIncludedNotes() {
    long included = includedIndex;
    if (included == droppedIndex) return;
    droppedIndex = included;
    notes.keySet().removeIf(note -> note.index <= included);
  }

  /** An entry deletes a range, before it writes. The rows are not known, so only whole counters can follow. On the apply thread. */
  void deleted(long index, KeyRange deleted) {
    KeyRange gone = deleted.intersect(range);
    if (gone.isEmpty()) return;
    if (cutsCounter(gone.start(), range.start()) || cutsCounter(gone.end(), range.end())) {
      fail("a part of a database was flushed while its keys were counted");
      return;
    }
    notes.keySet().removeIf(note -> gone.overlaps(counting.rowsOf(note.counter)));
    deletions.put(gone, index);
  }

  private boolean cutsCounter(byte[] bound, byte[] outerBound) {
    return !Arrays.equals(bound, outerBound) && !counting.separatesCounters(bound);
  }

  /** The counters of each child, without those that are 0. Only after the count, and while the apply thread has no write of the region. */
  public List<SortedMap<Integer, Long>> result() {
    List<SortedMap<Integer, Long>> result = new ArrayList<>();
    for (SortedMap<Integer, Long> ofChild : counters) result.add(new TreeMap<>(ofChild));
    deletions.forEach((gone, index) -> {
      if (index <= snapshotIndex) return;
      for (SortedMap<Integer, Long> ofChild : result)
        ofChild.keySet().removeIf(counter -> gone.overlaps(counting.rowsOf(counter)));
    });
    notes.forEach((note, change) -> {
      if (note.index > snapshotIndex) result.get(note.child).merge(note.counter, change, Long::sum);
    });
    for (SortedMap<Integer, Long> ofChild : result) ofChild.values().removeIf(value -> value == 0);
    return result;
  }
}
