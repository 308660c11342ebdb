package io.vertikv.resp.tracking;

import io.vertikv.redis.keyspace.KeySpace;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.type.DatabaseNumbers;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.ordered.SqlRange;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.Origin;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Client-side caching on this node: takes what its regions have changed to all of its loops that have clients who cache, and to other stores that do. While
 * there are none, regions are not listened to. Any thread.
 */
public final class Tracking {
  private static final List<KeyRange> ANNOUNCED_RANGES = KeySpaces.ORDERED.stream().filter(KeySpace::isTracked)
      .flatMap(space -> space.units().all().without(List.of(SqlRange.STORED)).stream()).toList();

  private final TrackingFigures figures;
  private final List<TrackingLoop> loops = new CopyOnWriteArrayList<>();
  private CommittedChanges regions = new CommittedChanges();
  private BooleanSupplier known = () -> true;
  /** Null: this store is alone. */
  private volatile ClusterTracking cluster;

  /** @param bytesMax what all tracked keys may take in memory */
  public Tracking(LongSupplier bytesMax) {
    figures = new TrackingFigures(bytesMax);
  }

  public TrackingFigures figures() { return figures; }

  /** Before the first client comes: the regions of this node, as far as it leads them. */
  public void follow(CommittedChanges changes) {
    regions = changes;
  }

  /** Before the first client comes: from now on other stores are told, and asked. @param known see {@link #isKnown} */
  void spread(ClusterTracking over, BooleanSupplier known) {
    cluster = over;
    this.known = known;
  }

  /** False: this node has yet to learn which other stores must report their changes. */
  public boolean isKnown() {
    return known.getAsBoolean();
  }

  /** False for SQL's raw keys: they contain the values of indexed columns, and BCAST would show them to any user. */
  public static boolean announces(Bytes key) {
    return !SqlRange.contains(key.array());
  }

  void add(TrackingLoop loop) { loops.add(loop); }

  void join() {
    figures.clients(1);
    listen();
  }

  /**
   * Runs the task on the loop once the other stores report to this one, also the keys with these prefixes. On a single node it runs at
   * once.
   */
  void announce(Loop loop, Collection<Bytes> prefixes, Runnable then) {
    if (cluster == null) {
      then.run();
      return;
    }
    // The prefixes count from here on, though their client comes only with the task.
    prefixes.forEach(prefix -> figures.prefix(prefix, 1));
    cluster.announce(loop, () -> {
      then.run();
      prefixes.forEach(prefix -> figures.prefix(prefix, -1));
    });
  }

  /** Null on a single node. */
  ClusterTracking cluster() { return cluster; }

  /** Makes the loops give up the memory that the directory has taken since their last reads. */
  void shrink() {
    if (figures.isFull()) loops.forEach(TrackingLoop::shrinkLater);
  }

  /** True if the range may hold keys that BCAST clients hear of. */
  static boolean announcesKeysOf(KeyRange range) {
    return RedisKeys.chosenDatabases().overlaps(range) || ANNOUNCED_RANGES.stream().anyMatch(range::overlaps);
  }

  void leave() {
    figures.clients(-1);
    listen();
  }

  /** True if a client of any node tracks keys, or has done so in the last seconds. */
  public boolean isInUse() {
    return figures.clients() > 0 || cluster != null && cluster.isAsked();
  }

  /** Regions are to be listened to, or not. */
  synchronized void listen() {
    regions.listen(isInUse() ? new ChangeListener() : null);
  }

  /** To the clients of this node. */
  void tellHere(Invalidation change) {
    for (TrackingLoop each : loops) each.tell(change);
  }

  private void tell(Invalidation change) {
    tellHere(change);
    if (cluster != null) cluster.tell(change);
  }

  private final class ChangeListener implements CommittedChanges.Listener {
    @Override
    public void changed(Origin origin, List<byte[]> keys, List<KeyRange> ranges) {
      if (keys.isEmpty() && origin != null && origin.store() != 0 && cluster != null)
        cluster.reliesOn(origin.store());
      // As in Redis, each flush of a block or script is one null.
      long flushes = ranges.isEmpty() ? 0 : ranges.stream().filter(RedisKeys.databases()::overlaps).count();
      for (long i = 0; i < flushes; i++) tell(ChangedKeys.all(origin));
      if (flushes > 0) return;
      Set<Bytes> names = new LinkedHashSet<>();
      for (byte[] each : keys) {
        KeySpace space = KeySpaces.of(each);
        byte[] name = space.isTracked() ? space.nameOf(each) : null;
        if (name != null && !space.isOfSql(name)) names.add(Bytes.of(name));
      }
      if (!names.isEmpty()) tell(new ChangedKeys(origin, List.copyOf(names)));
      if (!ranges.isEmpty() && ranges.stream().anyMatch(each -> ANNOUNCED_RANGES.stream().anyMatch(each::overlaps)))
        tell(ChangedKeys.PERHAPS);
    }

    /** SWAPDB. Redis tells nobody. */
    @Override
    public void renamed() { tell(ChangedKeys.PERHAPS); }

    /** A single node misses nothing: a region that moves to another loop has told all its changes before. */
    @Override
    public void unsure(KeyRange range, SharedSettings settings) {
      if (cluster != null)
        tell(new UncertainRange(range, !DatabaseNumbers.noSwapBetween(SharedSettings.NONE, settings)));
    }
  }
}
