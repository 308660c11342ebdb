package io.vertikv.txn.region.replica;

import io.vertikv.store.engine.Engine;
import io.vertikv.store.group.FullDiskRetry;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.member.Tombstone;
import io.vertikv.store.group.member.Tombstones;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.raftlog.LogOperation;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.writer.LogAdmission;
import io.vertikv.store.region.RegionRecord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Destroys replicas of regions that this store was removed from, while it runs on with the others.
 *
 * <pre>
 *   tombstone, durable ─► silence ─► nothing under way ─► keys, records and descriptor, one write ─► log ─► gone
 *         1                 2               3                          4                              5
 * </pre>
 *
 * <p><b>Crashes.</b> Before 1 nothing has happened, and the store is told again. From 1 to 4 the next start finds a replica
 * whose peer is dead, and destroys it by its own descriptor ({@link #resume}); after 4 there is no descriptor, so
 * that whatever lies in its range by then is another's and stays. A log that is left over goes then too. One for the store; it works
 * on the loop of the replica.
 */
public final class ReplicaDestroyer {
  /** What a store does besides; on the replica's loop. */
  public interface Listener {
    /** It takes no messages from now on. */
    void silenced(RaftGroup group);

    /** Nothing of it is in use any more. */
    void still(RaftGroup group);

    /** It is closed for good. */
    void gone(RegionHost.Hosted replica);
  }

  private static final Logger LOG = LoggerFactory.getLogger(ReplicaDestroyer.class);
  private static final long RETRY_MILLIS = 20;

  private final RegionHost.Shared shared;
  private final RegionHost host;
  private final Tombstones tombstones;
  private final Listener listener;
  /** Replicas whose tombstone is being written or that are being destroyed. */
  private final Set<RaftGroup> underWay = ConcurrentHashMap.newKeySet();

  public ReplicaDestroyer(RegionHost host, Tombstones tombstones, Listener listener) {
    this.shared = host.shared;
    this.host = host;
    this.tombstones = tombstones;
    this.listener = listener;
  }

  /**
   * Goes on with what a crash broke off, before anything is opened and before the log's writer starts. Blocks.
   *
   * @param quarantined the regions that are left to the quarantine, which first removes their damaged tables
   */
  public static void resume(Engine engine, SegmentedLog log, Tombstones tombstones, long store,
      LongPredicate quarantined) {
    Map<Long, RegionRecord> found = RegionHost.found(engine);
    found.forEach((region, record) -> {
      if (!tombstones.of(region)) return;
      long peer = RegionHost.peer(engine, region, store);
      boolean dead = tombstones.has(region, peer) || peer == 0;
      if (!dead || quarantined.test(region)) return;
      LOG.warn("peer {} of region {} was removed from this store: what is left of it is deleted", peer, region);
      ReplicaData.erase(engine, region, record.range());
    });
    for (long group : log.recovery().groups()) {
      boolean over = tombstones.of(group) && RegionRecord.read(engine, group).isEmpty();
      if (!over) continue;
      log.write(List.of(new LogOperation.Remove(group)));
      log.sync();
    }
  }

  /** On the replica's loop. @param noted runs once it is certain that the peer never takes part again */
  public void bury(RegionHost.Hosted replica, Runnable noted) {
    RaftGroup group = replica.group();
    if (tombstones.has(group.id(), group.peer())) {
      noted.run();
      if (underWay.add(group)) silence(replica);
      return;
    }
    // Asked again before the stone is there: the first one answers.
    if (!underWay.add(group)) return;
    LOG.warn("this store was removed from region {}: its replica, peer {}, is being deleted", group.id(), group.peer());
    tombstones.put(new Tombstone(group.id(), group.peer()), shared.workers(), replica.loop(), () -> {
      noted.run();
      silence(replica);
    });
  }

  /** A peer that is not here was removed; if it comes into being meanwhile, it is buried. Called on the given loop. */
  public void exclude(long region, long peer, Loop loop, Runnable noted) {
    if (tombstones.has(region, peer)) {
      noted.run();
      return;
    }
    tombstones.put(new Tombstone(region, peer), shared.workers(), loop, () -> {
      noted.run();
      RegionHost.Hosted here = host.region(region);
      if (here == null || here.group().peer() != peer) return;
      here.loop().execute(() -> {
        // One that is retired is being destroyed, or will be: it is broken.
        if (!here.group().isRetired()) bury(here, () -> {});
      });
    });
  }

  public boolean isIdle() { return underWay.isEmpty(); }

  boolean isDestroying(RaftGroup group) { return underWay.contains(group); }

  private void silence(RegionHost.Hosted replica) {
    RaftGroup group = replica.group();
    takeOutOfService(replica, () -> destroy(replica.id(), false, replica.loop(), () -> {
      underWay.remove(group);
      release(replica);
      LOG.info("peer {} of region {} is deleted here", group.peer(), replica.id());
    }));
  }

  /**
   * Steps 2 and 3, which a quarantine and a move take too. On the replica's loop.
   *
   * @param quiet runs there once nothing of the replica is in use; {@link #release} must follow
   */
  void takeOutOfService(RegionHost.Hosted replica, Runnable quiet) {
    RaftGroup group = replica.group();
    listener.silenced(group);
    replica.executor().end();
    group.retire(() -> replica.executor().suspend(() -> {
      listener.still(group);
      quiet.run();
    }));
  }

  /** The store forgets a replica that is out of service. On the replica's loop. */
  void release(RegionHost.Hosted replica) {
    host.remove(replica.id());
    listener.gone(replica);
  }

  /** What a replica has that nobody uses any more, and whose peer has its tombstone. */
  void destroy(long region, boolean damaged, Loop loop, Runnable gone) {
    FullDiskRetry.run(shared.longWorkers(), loop, () -> {
      RegionRecord.read(shared.engine(), region).ifPresent(record -> {
        if (damaged) ReplicaData.dropTables(shared.engine(), region, record.range());
        ReplicaData.erase(shared.engine(), region, record.range());
      });
      return () -> removeLog(region, loop, gone);
    });
  }

  void removeLog(long region, Loop loop, Runnable gone) {
    LogAdmission admission = shared.writer().append(new LogOperation.Remove(region), loop, removed -> gone.run());
    if (admission != LogAdmission.ACCEPTED) loop.schedule(RETRY_MILLIS, () -> removeLog(region, loop, gone));
  }
}
