package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Drops, unread, the tables that lie inside of ranges that were deleted as a whole. Clients may have written there since, so only a table
 * that is older than the deletion is dropped. One thread at a time, except {@link #add}.
 */
final class VacatedRanges {
  /** A flush of all keys deletes one range in each region. */
  private static final int WAITING_MAX = 1 << 15;
  /** How many looks a range waits for the snapshots that can still read it. */
  private static final int LOOKS_MAX = 120;

  /**
   * @param newestTable a table with this number or a lower one is older than the deletion
   * @param sequence a snapshot with this sequence number or a higher one sees the deletion
   */
  record Vacated(KeyRange range, long newestTable, long sequence, int looks) {
    private boolean isFollowedBy(Vacated next) { return !range.unbounded() && Arrays.equals(range.end(), next.range.start()); }

    private Vacated with(Vacated next) {
      return new Vacated(new KeyRange(range.start(), next.range.end()), Math.min(newestTable, next.newestTable),
          Math.max(sequence, next.sequence), Math.max(looks, next.looks));
    }

    private boolean covers(LiveTable table) { return table.number() <= newestTable && range.contains(table.range()); }
  }

  private final RocksDB db;
  private final ColumnFamilyHandle family;
  private final TableCatalog catalog;
  private final Queue<Vacated> waiting = new ArrayBlockingQueue<>(WAITING_MAX);

  VacatedRanges(RocksDB db, ColumnFamilyHandle family, TableCatalog catalog) {
    this.db = db;
    this.family = family;
    this.catalog = catalog;
  }

  /**
   * After the deletion was written. Any thread.
   *
   * @param newestTable {@link TableCatalog#newestTable} from before that write
   */
  void add(KeyRange range, long newestTable) { putBack(new Vacated(range, newestTable, db.getLatestSequenceNumber(), 0)); }

  private void putBack(Vacated vacated) {
    // What does not fit is left to normal compactions.
    var _ = waiting.offer(vacated);
  }

  /** Takes the ranges that have waited, with neighbours joined, and drops their tables. Nobody may ingest tables meanwhile. */
  List<KeyRange> dropTables(RocksCall flush) throws RocksDBException {
    List<Vacated> taken = takeJoined();
    if (taken.isEmpty()) return List.of();
    TableList tables = catalog.recent();
    long oldestSnapshot = oldestSnapshot();
    List<KeyRange> done = new ArrayList<>();
    List<Vacated> due = new ArrayList<>();
    for (Vacated each : taken) {
      boolean hasTables = tables.meeting(each.range).stream().anyMatch(table -> table.level() > 0 && each.covers(table));
      boolean unread = oldestSnapshot >= each.sequence;
      if (hasTables && !unread && each.looks < LOOKS_MAX) {
        putBack(new Vacated(each.range, each.newestTable, each.sequence, each.looks + 1));
        continue;
      }
      if (hasTables && unread) due.add(each);
      done.add(each.range);
    }
    if (!due.isEmpty()) drop(due, flush);
    return done;
  }

  private List<Vacated> takeJoined() {
    List<Vacated> all = new ArrayList<>();
    for (int left = waiting.size(); left > 0; left--) all.add(waiting.remove());
    all.sort((one, other) -> Arrays.compareUnsigned(one.range.start(), other.range.start()));
    List<Vacated> joined = new ArrayList<>();
    for (Vacated next : all)
      joined.add(!joined.isEmpty() && joined.getLast().isFollowedBy(next) ? joined.removeLast().with(next) : next);
    return joined;
  }

  /** A snapshot that is taken later sees every deletion that waits. */
  private long oldestSnapshot() throws RocksDBException {
    if (db.getLongProperty("rocksdb.num-snapshots") == 0) return Long.MAX_VALUE;
    return db.getLongProperty("rocksdb.oldest-snapshot-sequence");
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
        for (LiveTable table : tables.meeting(each.range)) {
          if (table.level() == 0 || !each.covers(table) || surroundsNewer(table, each, tables)) continue;
          bounds.add(table.smallestKey());
          bounds.add(table.largestKey());
        }
      }
      if (!bounds.isEmpty()) db.deleteFilesInRanges(family, bounds, true);
    } finally {
      db.continueBackgroundWork();
    }
  }

  /** RocksDB leaves the tables of level 0 alone. */
  private static boolean surroundsNewer(LiveTable table, Vacated vacated, TableList tables) {
    KeyRange bounds = table.range();
    return tables.meeting(bounds).stream()
        .anyMatch(other -> other.level() > 0 && !vacated.covers(other) && bounds.contains(other.range()));
  }
}
