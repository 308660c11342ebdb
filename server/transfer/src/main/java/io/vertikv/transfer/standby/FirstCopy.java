package io.vertikv.transfer.standby;

import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.backup.BackupSnapshot;
import io.vertikv.transfer.backup.Restore;
import io.vertikv.transfer.backup.SnapshotCatchUp;
import io.vertikv.transfer.copy.Applier;
import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.transfer.copy.BulkLoader;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.IncompleteSpans;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.copy.TimelinePosition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;

/** Replaces a standby's data by a snapshot of its primary. For one thread and one run; blocks. */
final class FirstCopy {
  private static final int CONNECTIONS = 4;

  private final StandbyNode node;
  private final RespLink.Opener cluster;
  private final PeerCluster peer;
  private final LongConsumer progress;
  private final AtomicReference<String> refused = new AtomicReference<>();
  private long bytes;

  /** @param cluster carries the writer's token @param progress hears how many bytes are read */
  FirstCopy(StandbyNode node, RespLink.Opener cluster, PeerCluster peer, LongConsumer progress) {
    this.node = node;
    this.cluster = cluster;
    this.peer = peer;
    this.progress = progress;
  }

  /** Afterwards the {@link FeedPosition} is stored, and the primary keeps the changes from there. */
  void run() throws IOException {
    try (ClusterLink own = new ClusterLink(cluster); ClusterLink primary = new ClusterLink(peer)) {
      String id = BackupMarks.clusterId(own);
      FeedLeases.ensure(primary, id);
      try (BackupSnapshot snapshot = BackupSnapshot.withChanges(peer, primary)) {
        clear(own);
        load(snapshot, primary);
        TimelinePosition end = snapshot.isPartial() ? catchUp(snapshot.position(), primary) : snapshot.position();
        requireAll();
        // The link connects again by itself, so the later pages may be from older folders that were put back meanwhile.
        end.check(primary);
        own.call("STANDBY", "SETUSERS", ReplyParts.bytes(primary.call("STANDBY", "USERS")));
        primary.call("RETENTION", "RENEW", FeedLeases.name(id), end.ts());
        FeedPosition.at(end).store(own, node);
      }
    }
  }

  private void clear(ClusterLink own) throws IOException {
    FeedPosition.withoutId(0).store(own, node);
    // This cluster's standbys, replicas, backups and consumers must not repeat the copy. They keep their data, and begin anew.
    for (String lease : LeaseKeeper.all(own).keySet())
      own.call("RETENTION", "DROP", lease.getBytes(StandardCharsets.ISO_8859_1));
    CopyState.endRestore(own);
    IncompleteSpans.end(own);
    Restore.clear(own, KeySpaces.ORDERED);
  }

  private void load(BackupSnapshot snapshot, ClusterLink primary) throws IOException {
    try (BulkLoader loader = new BulkLoader(cluster, CONNECTIONS, BulkLoader.SMALL_BUFFER_BYTES, refused::set)) {
      snapshot.scan(primary, PastReader.ALL, page -> {
        for (WriteCommand command : page.commands()) {
          loader.add(command);
          bytes += command.bytes();
        }
        progress.accept(bytes);
        requireAll();
      });
      loader.finish();
    }
  }

  /** A range was deleted before it was read. Returns the position from which the copy is exact. */
  private TimelinePosition catchUp(TimelinePosition snapshot, ClusterLink primary) throws IOException {
    long snapshotTs = snapshot.ts();
    SnapshotCatchUp catchUp = new SnapshotCatchUp(snapshotTs);
    TimelinePosition surveyed = PastReader.changes(primary, snapshot, primary.now(), catchUp::survey);
    // The deletion may be the flush with which a restore or a full sync at the primary has begun.
    CopyState.requireComplete(primary);
    try (Applier applier = new Applier(cluster, FeedPosition.NAME + "-copy", refused::set)) {
      AtomicLong pages = new AtomicLong();
      PastReader.changes(primary, surveyed.at(snapshotTs), catchUp.untilTs(),
          commit -> applier.add(catchUp.needed(commit).commands(), snapshotTs + "+" + pages.incrementAndGet()));
      applier.finish();
    }
    return surveyed.at(catchUp.untilTs());
  }

  private void requireAll() throws IOException {
    if (refused.get() != null) throw new IOException("the copy cannot store " + refused.get());
  }
}
