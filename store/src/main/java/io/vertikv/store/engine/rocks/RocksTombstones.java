package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Finds where deletions of one family are worth a compaction. RocksDB compacts when more is written; after a great deletion and little else, the disk stays
 * taken and scans step over the dead for ever. A range is chosen when the deleting has ebbed and a good part of its entries are tombstones, so the work
 * is in proportion to what was deleted.
 *
 * <p>A run of tombstones in which a reader gave up is compacted without waiting for either, within a budget of bytes. RocksDB could turn such a run into a
 * range deletion as it reads (min_tombstones_for_range_conversion), but a fault there deletes live data. One thread at a time, a worker, except {@link #met}.
 */
final class RocksTombstones {
  private static final int COUNT_MIN = 10_000;
  private static final long BYTES_MIN = 16 << 20;
  /** Of the entries of all tables that would be rewritten, one in so many is a tombstone at least. */
  private static final int SHARE = 8;
  /** The deleting has ebbed when so many looks in a row have seen a hundredth more at most. */
  static final int CALM_LOOKS = 3;
  private static final int CALM_PART = 100;

  /** What compactions for readers may rewrite for each look, on average. One is charged at least a few looks, for its flush. */
  private static final long BYTES_PER_LOOK = 8 << 20;
  private static final int OBSTACLE_LOOKS_MIN = 5;

  /** @param ahead what a cursor had yet to read when it gave up */
  record Obstacle(KeyRange ahead, boolean forward) {}

  private final AtomicReference<Obstacle> obstacle = new AtomicReference<>();
  private final RocksDB db;
  private final ColumnFamilyHandle family;
  private final TableCatalog catalog;
  private TableList tables = TableList.EMPTY;
  private boolean searched;
  private long inMemory;
  private long seen;
  private int calm;
  /** Until the next compaction for readers. */
  private long restLooks;

  RocksTombstones(RocksDB db, ColumnFamilyHandle family, TableCatalog catalog) {
    this.catalog = catalog;
    this.db = db;
    this.family = family;
  }

  /** A look, about once a second. True: the deleting has ebbed. */
  boolean isCalm() throws RocksDBException {
    TableList now = catalog.recent();
    if (now != tables) searched = false;
    tables = now;
    inMemory = db.getLongProperty(family, "rocksdb.num-deletes-active-mem-table");
    long all = inMemory + tables.sums().deletions();
    calm = all - seen > all / CALM_PART ? 0 : Math.min(calm + 1, CALM_LOOKS);
    seen = all;
    return calm == CALM_LOOKS;
  }

  /** Any thread. One is enough: readers report the others again. */
  void met(Obstacle next) {
    obstacle.compareAndSet(null, next);
  }

  /** Once after each look: the run of tombstones that a reader has met, if budget and disk allow its compaction. */
  Optional<KeyRange> inTheWay(long freeBytes) throws RocksDBException {
    if (--restLooks > 0) return Optional.empty();
    Obstacle met = obstacle.getAndSet(null);
    if (met == null || met.ahead.isEmpty()) return Optional.empty();
    Optional<KeyRange> run = runOf(met);
    long bytes = run.map(found -> LiveTable.size(rewrittenWith(found))).orElse(0L);
    restLooks = Math.max(OBSTACLE_LOOKS_MIN, bytes / BYTES_PER_LOOK);
    return 2 * bytes > freeBytes ? Optional.empty() : run;
  }

  /**
   * Whether to compact a range that was deleted as a whole, which counts as one tombstone however much it covers: the range still takes
   * much space and is still empty, and the disk has room for its compaction.
   */
  boolean isWorthClearing(KeyRange range, RocksSizes sizes, LongSupplier freeBytes) throws RocksDBException {
    long deadBytes = sizes.bytes(range);
    return deadBytes >= BYTES_MIN && 2 * (LiveTable.size(rewrittenWith(range)) - deadBytes) <= freeBytes.getAsLong()
        && runOf(new Obstacle(range, true)).equals(Optional.of(range));
  }

  /** Up to the first live entry behind the run. Empty: there is damage, which must break only the replica that reads it. */
  private Optional<KeyRange> runOf(Obstacle met) throws RocksDBException {
    try (ReadOptions options = new ReadOptions().setFillCache(false);
        BoundedIterator bounded = BoundedIterator.fresh(db, family, options, met.ahead)) {
      RocksIterator live = bounded.iterator();
      if (met.forward) live.seekToFirst();
      else live.seekToLast();
      live.status();
      if (!live.isValid()) return Optional.of(met.ahead);
      return Optional
          .of(met.forward ? new KeyRange(met.ahead.start(), live.key()) : new KeyRange(live.key(), met.ahead.end()));
    } catch (RocksDBException unread) {
      if (RocksFailures.kind(unread.getStatus()) != EngineFailure.Kind.CORRUPTION) throw unread;
      return Optional.empty();
    }
  }

  /** Roughly: the tables that the range meets, and level 0 with the level below, since its tables span all keys. */
  private List<LiveTable> rewrittenWith(KeyRange range) {
    TableList known = catalog.known();
    int base = known.baseLevel();
    List<LiveTable> rewritten = new ArrayList<>();
    for (int level = 0; level <= LiveTable.LAST_LEVEL; level++)
      rewritten.addAll(level <= base ? known.level(level) : known.meeting(range, level));
    return rewritten;
  }

  /** As of the last look: the memtable holds many. */
  boolean wantsFlush() { return areMany(inMemory, tables.sums()); }

  /** As of the last look: a range to be compacted, for which the disk has room. None twice while the tables stay the same. */
  Optional<KeyRange> range(long freeBytes) {
    if (searched) return Optional.empty();
    searched = true;
    for (LiveTable table : tables.all()) {
      // At the last level only snapshots keep them, and RocksDB sees to that itself.
      if (table.level() == LiveTable.LAST_LEVEL || SHARE * table.numDeletions() < table.numEntries()) continue;
      TableList.Sums met = TableList.sums(tables.meeting(table.range()));
      if (SHARE * met.deletions() >= met.entries() && areMany(met.deletions(), met)
          && 2 * met.tableBytes() <= freeBytes)
        return Optional.of(table.range());
    }
    return Optional.empty();
  }

  /** By their number, or by what so many values of these tables take on average. */
  private static boolean areMany(long deletions, TableList.Sums among) {
    long valueBytes = among.dataBytes() / Math.max(1, among.entries() - among.deletions());
    return deletions >= COUNT_MIN || deletions * valueBytes >= BYTES_MIN;
  }
}
