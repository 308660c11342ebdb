package io.vertikv.txn.region.execute;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.apply.WrittenVersions;
import io.vertikv.txn.region.cache.KeyTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Fills the {@link KeyTable} of a follower that is about to be given the leadership, or is the preferred successor, so that it does not
 * begin with an empty cache.
 *
 * <p>{@link RegionPreload} reads the rows, and each applied entry overwrites those that it changes. So the table is exact when the replica
 * begins to serve, because it has applied all earlier entries by then (R4). Nothing reads the table before that. An entry that changes
 * rows without naming them empties the table. Belongs to the region's loop.
 */
final class FollowerCache {
  /** A follower that is not the leader by then gives the memory back. */
  static final long KEPT_MILLIS = 15_000;
  /** A successor reads a region at most once in this time, since some entries empty the table. */
  static final long RELOAD_MILLIS = 60_000;
  private static final long WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(KEPT_MILLIS / 2);

  private final Loop loop;
  private final KeyTable table;
  private final RegionPreload preload;
  private final List<Runnable> waiting = new ArrayList<>();
  /** Null unless the table follows the applied entries. */
  private Loop.Cancellable expiry;
  private boolean loaded;
  /** Of {@link #keep}: the entries in a window of time, that window's end, and the earliest time of the next load. */
  private int windowEntries;
  private long windowEndNanos;
  private long reloadNanos;

  FollowerCache(Loop loop, KeyTable table, RegionPreload preload) {
    this.loop = loop;
    this.table = table;
    this.preload = preload;
    windowEndNanos = loop.nanoTime();
    reloadNanos = windowEndNanos;
  }

  /** Only while the replica does not serve. @param done runs once, when no further rows will be loaded */
  void load(Runnable done) {
    boolean begins = expiry == null;
    if (!begins) expiry.cancel();
    expiry = loop.schedule(KEPT_MILLIS, this::discard);
    waiting.add(done);
    if (begins) begin();
    else if (loaded) release();
  }

  /**
   * The preferred successor has applied so many entries. It loads a region that is written often, and keeps the rows while writes go on.
   * An occasional write is not worth reading the region. Only while the replica does not serve.
   */
  void keep(int entries) {
    long nowNanos = loop.nanoTime();
    if (nowNanos - windowEndNanos >= 0) {
      windowEndNanos = nowNanos + WINDOW_NANOS;
      windowEntries = 0;
      if (expiry != null) load(() -> {});
    }
    windowEntries += entries;
    if (expiry != null || !preload.isWorth(windowEntries) || nowNanos - reloadNanos < 0) return;
    reloadNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(RELOAD_MILLIS);
    load(() -> {});
  }

  private void begin() {
    long clears = table.clears();
    loaded = false;
    preload.start(() -> {
      if (table.clears() != clears) return;
      loaded = true;
      release();
    });
  }

  /**
   * The engine has these entries. Call it before anything else learns of them.
   *
   * @param derived by index, the writes that were applied in place of some entries
   */
  void applied(List<LogEntry> entries, Map<Long, Bytes> derived) {
    for (int i = 0; expiry != null && i < entries.size(); i++) {
      Bytes write = derived.isEmpty() ? null : derived.get(entries.get(i).index());
      boolean named = write == null
          ? WrittenVersions.read(entries.get(i), table::replace)
          : WrittenVersions.read(write, table::replace);
      if (named) table.evict();
      else discard();
    }
  }

  /** Empties the table, if it holds a follower's rows. */
  void discard() {
    if (expiry == null) return;
    table.clear();
    end();
  }

  /** The table was cleared, or belongs to a serving leader from here on. */
  void end() {
    if (expiry == null) return;
    expiry.cancel();
    expiry = null;
    release();
  }

  private void release() {
    List<Runnable> released = List.copyOf(waiting);
    waiting.clear();
    released.forEach(Runnable::run);
  }
}
