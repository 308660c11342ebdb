package io.vertikv.txn.region.execute;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.mvcc.CommitRecord;
import io.vertikv.txn.mvcc.Versioned;
import io.vertikv.txn.region.RegionBounds;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.region.cache.KeptRows;
import io.vertikv.txn.region.cache.KeyTable;
import io.vertikv.txn.region.cache.RowHandovers;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a whole region into its {@link KeyTable} once many rows were read from the engine one by one, as after a start or a failover, or for a {@link FollowerCache}. From then
 * on an absent key costs no more than a hit. It gives up when memory gets tight or a row is evicted, and does not try again before the table is cleared.
 *
 * <p>Writes go on meanwhile. A page may be out of date when it arrives, but only in keys that have a row by then, and those are skipped.
 * The same holds for the rows of a {@link RowHandovers handover}. Belongs to the region's loop; pages are read by workers, one at a time.
 */
final class RegionPreload {
  private static final int MISSES_MAX = 256;
  private static final int PAGE_BYTES_MAX = 256 << 10;

  private record Row(byte[] key, Versioned newest) {}

  /** @param rest null: it is the last one */
  private record Page(List<Row> rows, KeyRange rest) {}

  private final RegionExecutor.Parts parts;
  private final RegionBounds bounds;
  private final KeyTable table;
  private final Runnable installed;
  /** Both are smaller for a small cache. */
  private final int missesMax;
  private final int pageBytes;
  /** Of the table's present content. */
  private long clears;
  private long misses;
  /** Handovers that are on their way. */
  private int awaited;

  /** @param installed runs after each page */
  RegionPreload(RegionExecutor.Parts parts, RegionBounds bounds, KeyTable table, long cacheBytesMax,
      Runnable installed) {
    this.installed = installed;
    this.parts = parts;
    this.bounds = bounds;
    this.table = table;
    missesMax = Math.clamp(cacheBytesMax >> 16, 2, MISSES_MAX);
    pageBytes = Math.clamp(cacheBytesMax >> 6, 1, PAGE_BYTES_MAX);
  }

  /** While all batches are committed, before the table is cleared. See {@link RowHandovers#leave}. */
  void leaveRows(List<RegionRoute> successors, long commitTs) {
    parts.handovers().leave(KeptRows.of(table), successors, commitTs, parts.loop(), parts.workers());
  }

  /** Before the first operation on the keys, takes what their last leader on this store has left. See {@link RowHandovers#take}. */
  void takeRows(long commitTs) {
    long losses = table.losses();
    if (parts.handovers().take(bounds.route(), commitTs, parts.loop(),
        rows -> install(rows, commitTs != RowHandovers.MERGED, losses)))
      awaited++;
  }

  private void install(KeptRows rows, boolean whole, long losses) {
    if (table.losses() != losses || rows.addTo(table, whole)) awaited--;
    else parts.loop().executeAfterIo(() -> install(rows, whole, losses));
    installed.run();
  }

  /** A key was looked up in the engine. */
  void missed() {
    if (awaited > 0) return;
    if (clears != table.clears()) misses = 0;
    clears = table.clears();
    if (++misses == missesMax) start(() -> {});
  }

  /** Whether a leader that had to read the table's rows one by one would preload the region. */
  boolean hasManyRows() {
    return table.count() >= missesMax;
  }

  /** Whether so many entries within seconds justify a preload at a follower. An entry often has several writes. */
  boolean isWorth(int entries) {
    return entries >= Math.max(2, missesMax / 4);
  }

  /** Reads the region without waiting for misses. @param ended runs when it is read, or the preload has given up */
  void start(Runnable ended) {
    clears = table.clears();
    misses = missesMax;
    read(bounds.range(), table.losses(), ended);
  }

  private void read(KeyRange range, long losses, Runnable ended) {
    if (parts.cache().isTight()) {
      ended.run();
      return;
    }
    parts.commandWorkers().execute(() -> {
      try {
        Page page = page(range);
        parts.loop().execute(() -> {
          if (install(page, losses)) read(page.rest, losses, ended);
          else ended.run();
          installed.run();
        });
      } catch (NotInMemory _) {
        // The range holds more tombstones than a preload is worth.
        parts.loop().execute(ended);
      } catch (EngineFailure damage) {
        parts.loop().execute(() -> {
          // After a loss the range may have been replaced or deleted under the cursor, and is of no concern.
          if (table.losses() == losses) throw damage;
          ended.run();
        });
      }
    });
  }

  private Page page(KeyRange range) {
    List<Row> rows = new ArrayList<>();
    try (EngineCursor records = parts.engine().cursor(Family.WRITE, range, ReadTier.DISK_BOUNDED)) {
      for (long bytes = 0; records.next();) {
        if (bytes >= pageBytes) return new Page(rows, new KeyRange(records.key(), range.end()));
        Row row = new Row(records.key(), CommitRecord.decode(records.value()));
        rows.add(row);
        bytes += KeyState.sizeBytes(row.key, row.newest.value());
      }
    }
    return new Page(rows, null);
  }

  /** Returns whether the next page is to be read. */
  private boolean install(Page page, long losses) {
    for (Row row : page.rows) {
      if (table.losses() != losses) return false;
      table.offer(row.key, row.newest);
    }
    table.evict();
    if (table.losses() != losses) return false;
    if (page.rest == null) table.complete();
    return page.rest != null;
  }
}
