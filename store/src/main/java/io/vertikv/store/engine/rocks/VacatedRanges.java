package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineFailure;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Drops, unread, the tables that lie inside of ranges that were deleted as a whole. Clients may have written there since, so only a table
 * that is older than the deletion is dropped. A table spans several regions, and in a cluster the keys between them are on other stores:
 * so two ranges are joined if nothing lives between them. One thread at a time, except {@link #add}.
 */
final class VacatedRanges {
  /** A flush of all keys deletes one range in each region. */
  private static final int WAITING_MAX = 1 << 15;
  /** How many looks a range waits for running compactions, and for the snapshots that can still read it. */
  private static final int LOOKS_MAX = 120;

  /**
   * @param newestTable a table with this number or a lower one is older than the deletion
   * @param sequence a snapshot with this sequence number or a higher one sees nothing of such tables in the range
   * @param hasGaps parts of the range were found empty, and are not under the deletion
   */
  private record Vacated(KeyRange range, long newestTable, long sequence, boolean hasGaps, int looks) {
    Vacated with(Vacated next) {
      boolean inside = range.contains(next.range);
      return new Vacated(inside ? range : new KeyRange(range.start(), next.range.end()),
          Math.min(newestTable, next.newestTable), Math.max(sequence, next.sequence), hasGaps || next.hasGaps,
          Math.max(looks, next.looks));
    }

    Vacated withGap(long emptySince) { return new Vacated(range, newestTable, emptySince, true, looks); }

    Vacated later() { return new Vacated(range, newestTable, sequence, hasGaps, looks + 1); }

    /** RocksDB drops no table of level 0. */
    boolean covers(LiveTable table) {
      return table.level() > 0 && table.number() <= newestTable && range.contains(table.range());
    }
  }

  private final RocksDB db;
  private final ColumnFamilyHandle family;
  private final TableCatalog catalog;
  private final Queue<Vacated> waiting = new ArrayBlockingQueue<>(WAITING_MAX);
  private final Queue<KeyRange> dropped = new ArrayBlockingQueue<>(WAITING_MAX);

  VacatedRanges(RocksDB db, ColumnFamilyHandle family, TableCatalog catalog) {
    this.db = db;
    this.family = family;
    this.catalog = catalog;
  }

  /**
   * After the deletion was written. Any thread.
   *
   * @param range has an end
   * @param newestTable {@link TableCatalog#newestTable} from before that write
   */
  void add(KeyRange range, long newestTable) {
    offer(waiting, new Vacated(range, newestTable, db.getLatestSequenceNumber(), false, 0));
  }

  private static <T> void offer(Queue<T> queue, T range) {
    // What does not fit is left to normal compactions.
    var _ = queue.offer(range);
  }

  /** A range in which nothing more can be dropped, so that only a compaction frees the rest; null if there is none. */
  KeyRange nextDropped() {
    return dropped.poll();
  }

  boolean hasWaiting() { return !waiting.isEmpty(); }

  /** About once a second. No other thread may ingest or compact tables meanwhile. */
  void dropTables(RocksCall flush) throws RocksDBException {
    if (waiting.isEmpty()) return;
    List<Vacated> taken = takeJoined();
    TableList tables = catalog.recent();
    // A snapshot that is taken later sees every deletion that waits.
    long oldestSnapshot = RocksSnapshot.oldestSequence(db);
    // The drop would wait for a running compaction, and none would begin meanwhile.
    boolean quiet = db.getLongProperty("rocksdb.num-running-compactions") == 0;
    List<Vacated> due = new ArrayList<>();
    for (Vacated each : taken) {
      boolean hasTables = tables.meeting(each.range).stream().anyMatch(each::covers);
      boolean ready = quiet && oldestSnapshot >= each.sequence;
      if (hasTables && ready) due.add(each);
      if (hasTables && !ready && each.looks < LOOKS_MAX) offer(waiting, each.later());
      else offer(dropped, each.range);
    }
    if (!due.isEmpty()) drop(due, flush);
  }

  private List<Vacated> takeJoined() throws RocksDBException {
    List<Vacated> all = new ArrayList<>();
    for (int left = waiting.size(); left > 0; left--) all.add(waiting.remove());
    all.sort((one, other) -> Arrays.compareUnsigned(one.range.start(), other.range.start()));
    List<Vacated> joined = new ArrayList<>(List.of(all.getFirst()));
    for (Vacated next : all.subList(1, all.size())) {
      byte[] end = joined.getLast().range.end();
      if (Arrays.compareUnsigned(next.range.start(), end) <= 0) joined.add(joined.removeLast().with(next));
      else if (!isEmpty(new KeyRange(end, next.range.start()))) joined.add(next);
      else joined.add(joined.removeLast().with(next).withGap(db.getLatestSequenceNumber()));
    }
    return joined;
  }

  private boolean isEmpty(KeyRange gap) throws RocksDBException {
    try (
        ReadOptions options = new ReadOptions().setFillCache(false).setMaxSkippableInternalKeys(RocksReads.SKIPPED_MAX);
        BoundedIterator bounded = BoundedIterator.fresh(db, family, options, gap)) {
      RocksIterator live = bounded.iterator();
      live.seek(gap.start());
      live.status();
      return !live.isValid();
    } catch (RocksDBException unread) {
      // Too many deletions, or damage that a reader of these keys will report.
      if (RocksFailures.kind(unread.getStatus()) == EngineFailure.Kind.IO) throw unread;
      return false;
    }
  }

  private void drop(List<Vacated> due, RocksCall flush) throws RocksDBException {
    // A crash must not keep the drop and lose the deletion.
    flush.run();
    // RocksDB drops by keys and not by name, so no compaction may put a new table there between the listing and the drop.
    db.pauseBackgroundWork();
    try {
      TableList tables = new TableList(LiveTables.of(db, family), 0, 0, false);
      List<byte[]> bounds = new ArrayList<>();
      for (Vacated each : due) {
        for (LiveTable table : droppable(each, tables)) bounds.addAll(List.of(table.smallestKey(), table.largestKey()));
      }
      if (!bounds.isEmpty()) db.deleteFilesInRanges(family, bounds, true);
    } finally {
      db.continueBackgroundWork();
    }
  }

  private static Collection<LiveTable> droppable(Vacated vacated, TableList tables) {
    Map<Long, LiveTable> going = new HashMap<>();
    for (LiveTable table : tables.meeting(vacated.range)) if (vacated.covers(table)) going.put(table.number(), table);
    // RocksDB silently keeps a table that shares a key with its neighbour. In a gap, the deletions above that table must then stay too.
    if (vacated.hasGaps) going.values().removeIf(table -> tables.meeting(table.range(), table.level()).size() > 1);
    for (boolean changed = true; changed;) {
      changed = going.values().removeIf(table -> tables.meeting(table.range()).stream()
          .anyMatch(other -> !going.containsKey(other.number()) && keeps(other, table, vacated)));
    }
    return going.values();
  }

  /** A table that stays would be dropped with one around it. In a gap, its rows would return if the deletions above it were dropped. */
  private static boolean keeps(LiveTable staying, LiveTable table, Vacated vacated) {
    return staying.level() > 0 && table.range().contains(staying.range())
        || vacated.hasGaps && staying.level() > table.level();
  }
}
