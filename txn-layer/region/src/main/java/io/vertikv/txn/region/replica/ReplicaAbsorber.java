package io.vertikv.txn.region.replica;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.member.Tombstone;
import io.vertikv.store.group.member.Tombstones;
import io.vertikv.store.loop.Backoff;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.merge.MergeEntry;
import io.vertikv.txn.region.merge.MergeHost;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes replicas whose keys pass to a left neighbour on this store, by a merge entry or by a snapshot from after one.
 *
 * <pre>
 *   it applies what is committed ─► closed ─► the left replica's write ─► flush ─► its log is removed
 *                                     └────── that write does not happen ─► opened again
 * </pre>
 *
 * <p><b>Crashes.</b> Nothing is written for closing. The left replica's write removes the records of the right one, whose log stays until that is
 * flushed; so a restart finds both replicas or the merged one. A snapshot is installed in steps, and the start completes them before it opens
 * anything: it then finds two replicas that overlap, and removes the older ({@link #removeCovered}).
 */
public final class ReplicaAbsorber {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaAbsorber.class);
  private static final long PAUSE_MILLIS_MAX = 64;
  /** A snapshot waits so long for the replicas that it covers. */
  private static final long ROOM_NANOS_MAX = 2_000_000_000L;

  private final RegionHost host;
  private final RegionHost.Shared shared;
  private final ReplicaDestroyer destroyer;
  private final ReplicaFactory replicaFactory;
  private final Tombstones tombstones;
  private final LongPredicate quarantined;
  /** Replicas that are closed, and neither removed nor open again. */
  private final AtomicInteger closed = new AtomicInteger();

  public ReplicaAbsorber(RegionHost host, ReplicaDestroyer destroyer, ReplicaFactory replicaFactory,
      Tombstones tombstones, LongPredicate quarantined) {
    this.host = host;
    this.shared = host.shared;
    this.destroyer = destroyer;
    this.replicaFactory = replicaFactory;
    this.tombstones = tombstones;
    this.quarantined = quarantined;
  }

  /** Any thread. */
  public boolean isIdle() { return closed.get() == 0; }

  // ---- by the log

  /** See {@link MergeHost#closeRight}. On the loop of the left replica. */
  public void closeRight(RegionHost.Hosted left, MergeEntry.TakeOver entry, Consumer<Runnable> then) {
    closeRight(left, entry, then, new Backoff(1, PAUSE_MILLIS_MAX));
  }

  /** After a restart the right replica may be anywhere before its freeze, or even before the split that makes it. */
  private void closeRight(RegionHost.Hosted left, MergeEntry.TakeOver entry, Consumer<Runnable> then,
      Backoff backoff) {
    if (left.group().isRetired()) return;
    Runnable again = () -> left.loop()
        .execute(() -> left.loop().schedule(backoff.nextMillis(), () -> closeRight(left, entry, then, backoff)));
    RegionHost.Hosted right = host.region(entry.right());
    if (right == null) {
      if (quarantined.test(entry.right()) || shared.log().group(entry.right()).lastIndex() == 0) lacks(left, entry);
      else again.run();
      return;
    }
    RegionRoute own = left.executor().route();
    right.loop().execute(() -> right.guard().run(() -> {
      if (!isOpen(right)) {
        again.run();
      } else if (!right.group().reportCommitted(entry.freeze())) {
        lacks(left, entry);
      } else if (right.group().appliedIndex() < entry.freeze().index()) {
        again.run();
      } else {
        right.executor().merges().absorbedBy(joined(own, right.region()));
        close(right,
            () -> left.loop().execute(() -> left.guard().run(() -> then.accept(() -> release(right.id(), left)))));
      }
    }));
  }

  /** Only a disk that has lost acknowledged entries, or a broken right replica, leads here. Placement replaces the left one. */
  private static void lacks(RegionHost.Hosted left, MergeEntry.TakeOver entry) {
    left.guard().broke(new IllegalStateException(
        "this store does not have region " + entry.right() + " up to " + entry.freeze() + ", and cannot merge it"));
  }

  private static RegionRoute joined(RegionRoute left, Region right) {
    RegionRecord both = MergeEntry.TakeOver.joined(new RegionRecord(left.range(), left.epoch()),
        new RegionRecord(right.range(), right.epoch()));
    return new RegionRoute(left.region(), both.range(), both.epoch(), left.leaderStore(), left.stores());
  }

  // ---- by a snapshot

  /**
   * Closes the replicas that a snapshot covers, and keeps new ones out of its range. On the loop of the left replica.
   *
   * @param made receives a task that must be run once the snapshot is installed, or will not be; null: there is no room now
   */
  void makeRoom(RegionHost.Hosted left, RegionRecord wanted, Consumer<Runnable> made) {
    if (host.claims.claim(left.id(), wanted.range())) new Room(left, wanted, made).look();
    else made.accept(null);
  }

  /** Closes one covered replica after the other, from left to right, and looks again each time: one may still apply a split. */
  private final class Room {
    private final RegionHost.Hosted left;
    private final RegionRecord wanted;
    private final Consumer<Runnable> made;
    private final long sinceNanos;
    private final Set<Long> taken = new TreeSet<>();

    Room(RegionHost.Hosted left, RegionRecord wanted, Consumer<Runnable> made) {
      this.left = left;
      this.wanted = wanted;
      this.made = made;
      sinceNanos = left.loop().nanoTime();
    }

    void look() {
      shared.workers().execute(() -> {
        Map<Long, RegionRecord> found = new TreeMap<>(RegionHost.found(shared.engine()));
        left.loop().execute(() -> next(found));
      });
    }

    /** The engine lacks the record of a replica that is taking a snapshot, and the index a replica that is being opened. */
    private void next(Map<Long, RegionRecord> found) {
      for (RegionHost.Hosted each : host.overlapping(wanted.range()))
        found.putIfAbsent(each.id(), new RegionRecord(each.region().range(), each.region().epoch()));
      found.remove(left.id());
      found.keySet().removeAll(taken);
      found.values().removeIf(record -> !record.range().overlaps(wanted.range()));
      boolean outdated = found.values().stream()
          .anyMatch(record -> record.epoch().version() >= wanted.epoch().version());
      if (found.isEmpty()) {
        made.accept(this::end);
      } else if (outdated || left.loop().nanoTime() - sinceNanos > ROOM_NANOS_MAX) {
        end();
        made.accept(null);
      } else {
        take(host.region(Collections.min(found.keySet(),
            Comparator.comparing(id -> found.get(id).range().start(), Arrays::compareUnsigned))));
      }
    }

    private void take(RegionHost.Hosted covered) {
      Runnable again = () -> left.loop().execute(() -> left.loop().schedule(PAUSE_MILLIS_MAX, this::look));
      if (covered == null) {
        again.run();
        return;
      }
      covered.loop().execute(() -> covered.guard().run(() -> {
        if (!isOpen(covered) || !hasCaughtUp(covered)) {
          again.run();
          return;
        }
        close(covered, () -> left.loop().execute(() -> {
          taken.add(covered.id());
          look();
        }));
      }));
    }

    private void end() {
      taken.forEach(region -> release(region, left));
      host.claims.release(left.id());
    }
  }

  /** Removes each replica that overlaps one of a later version, which has taken it over. Nobody may use either of them. Blocks. */
  public static void removeCovered(Engine engine) {
    List<Map.Entry<Long, RegionRecord>> all = new ArrayList<>(RegionHost.found(engine).entrySet());
    all.sort(Comparator.comparing(each -> each.getValue().range().start(), Arrays::compareUnsigned));
    RegionRecord left = null;
    for (Map.Entry<Long, RegionRecord> each : all) {
      if (left != null && isCovered(each.getValue(), left)) remove(engine, each.getKey(), each.getValue(), left);
      else left = each.getValue();
    }
  }

  /** The same for those that one region covers. */
  static void removeCovered(Engine engine, RegionRecord left) {
    RegionHost.found(engine).forEach((region, record) -> {
      if (isCovered(record, left)) remove(engine, region, record, left);
    });
  }

  private static boolean isCovered(RegionRecord right, RegionRecord left) {
    return left.range().contains(right.range().start()) && left.epoch().version() > right.epoch().version();
  }

  /** The merged region may have been split since; the keys beyond its end are nobody's here. */
  private static void remove(Engine engine, long region, RegionRecord record, RegionRecord left) {
    EngineBatch batch = new EngineBatch();
    Tombstone.ofMerged(region).put(batch);
    engine.write(batch);
    for (KeyRange beyond : record.range().without(List.of(left.range()))) ReplicaData.eraseKeys(engine, beyond);
    ReplicaData.eraseRecords(engine, region);
  }

  // ---- closing and what follows

  /** On its loop: nobody else is closing it. */
  boolean isOpen(RegionHost.Hosted replica) {
    RaftGroup group = replica.group();
    return !group.isRetired() && !group.restoring() && !destroyer.isDestroying(group);
  }

  /** A committed split must be applied first: its child may have a log here already ({@code SplitRecovery}). */
  static boolean hasCaughtUp(RegionHost.Hosted replica) {
    return replica.group().appliedIndex() >= replica.group().applicableIndex();
  }

  private void close(RegionHost.Hosted replica, Runnable then) {
    closed.incrementAndGet();
    destroyer.takeOutOfService(replica, () -> {
      destroyer.release(replica);
      then.run();
    });
  }

  /** The engine says whether the left replica has taken the closed one over. */
  private void release(long region, RegionHost.Hosted left) {
    shared.workers().execute(() -> RegionRecord.read(shared.engine(), region)
        .ifPresentOrElse(record -> reopen(region, record), () -> forget(region, left)));
  }

  private void forget(long region, RegionHost.Hosted left) {
    LOG.info("region {} is merged into region {} here", region, left.id());
    tombstones.put(Tombstone.ofMerged(region), shared.workers(), left.loop(),
        () -> destroyer.removeLog(region, left.loop(), () -> {
          closed.decrementAndGet();
          LOG.info("the log of merged region {} is deleted here", region);
        }));
  }

  private void reopen(long region, RegionRecord record) {
    boolean whole = shared.breakdown().admits(region, () -> {
      RegionHost.Hosted replica = host.build(region, record, replicaFactory::assign, replicaFactory);
      replica.loop().execute(() -> {
        host.add(replica);
        replicaFactory.opened(replica);
        closed.decrementAndGet();
      });
    });
    if (!whole) closed.decrementAndGet();
  }
}
