package io.vertikv.txn.region.execute;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.apply.WrittenVersions;
import io.vertikv.txn.region.cache.KeyTable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Fills the {@link KeyTable} of a follower that is about to be given the leadership, or is the preferred successor, so that it does not begin with an empty cache.
 *
 * <p>{@link RegionPreload} reads the rows, and each applied entry overwrites those that it changes. So the table is exact when the replica
 * begins to serve, because it has applied all earlier entries by then (R4). Nothing reads the table before that. An entry that changes
 * rows without naming them empties the table. Belongs to the region's loop.
 */
final class FollowerCache {
  /** A follower that is not the leader by then gives the memory back. */
  static final long KEPT_MILLIS = 15_000;

  private final Loop loop;
  private final KeyTable table;
  private final RegionPreload preload;
  private final List<Runnable> waiting = new ArrayList<>();
  /** Null unless the table follows the applied entries. */
  private Loop.Cancellable expiry;
  private boolean loaded;
  /** The earliest time at which {@link #keep} acts again. */
  private long keepAgainNanos;

  FollowerCache(Loop loop, KeyTable table, RegionPreload preload) {
    this.loop = loop;
    this.table = table;
    this.preload = preload;
    keepAgainNanos = loop.nanoTime();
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

  /** As {@link #load}, for a region that is being written. It acts seldom, since some entries empty the table. */
  void keep() {
    long nowNanos = loop.nanoTime();
    if (nowNanos - keepAgainNanos < 0) return;
    keepAgainNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(KEPT_MILLIS / 2);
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

  /** The engine has these entries. Call it before anything else learns of them. */
  void applied(List<LogEntry> entries) {
    for (int i = 0; expiry != null && i < entries.size(); i++) {
      if (WrittenVersions.read(entries.get(i), table::replace)) table.evict();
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
