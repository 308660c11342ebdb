package io.vertikv.transfer.backup;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.copy.TimelinePosition;
import io.vertikv.txn.lease.RetentionLease;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The snapshot that a full backup reads, with its lease. If the lease also keeps the changes, the snapshot outlasts
 * range deletions, SWAPDB and changes of functions; otherwise they end it with TOOOLD. Any thread may scan.
 */
public final class BackupSnapshot implements Closeable {
  /** Each try fails only if the first region loses history between two requests. */
  private static final int BEGIN_TRIES = 200;

  private final String name;
  private final CopyLeases leases;
  private final LeaseKeeper lease;
  private CopyState.WholeMoment moment;
  private String timeline;
  /** For SNAPSHOT SCAN-KEPT; null: the lease does not keep the changes. */
  private List<Long> databases;
  private volatile boolean partial;

  private BackupSnapshot(RespLink.Opener cluster, CopyLeases leases, RetentionLease.Kind... kinds) throws IOException {
    this.leases = leases;
    name = LeaseKeeper.newName("backup-snapshot", cluster.runtime());
    lease = leases.hold(cluster, name, LeaseKeeper.SHORT, kinds);
    try (ClusterLink link = new ClusterLink(cluster)) {
      moment = CopyState.wholeMoment(link);
    } catch (IOException failure) {
      leases.release(lease);
      throw failure;
    }
  }

  public static BackupSnapshot withChanges(RespLink.Opener cluster, ClusterLink link) throws IOException {
    return open(cluster, link, CopyLeases.OF_PROCESS, true);
  }

  static BackupSnapshot open(RespLink.Opener cluster, ClusterLink link, CopyLeases leases, boolean keepsChanges)
      throws IOException {
    RetentionLease.Kind[] kinds = keepsChanges
        ? new RetentionLease.Kind[]{RetentionLease.Kind.SNAPSHOT, RetentionLease.Kind.CHANGES}
        : new RetentionLease.Kind[]{RetentionLease.Kind.SNAPSHOT};
    BackupSnapshot snapshot = new BackupSnapshot(cluster, leases, kinds);
    try {
      if (keepsChanges) snapshot.begin(link);
      snapshot.timeline = TimelinePosition.now(link).timeline();
      return snapshot;
    } catch (IOException failure) {
      snapshot.close();
      throw failure;
    }
  }

  private void begin(ClusterLink link) throws IOException {
    for (int tries = 1; databases == null; tries++) {
      try {
        databases = databasesAt(link, ts());
      } catch (Refusal refusal) {
        if (!refusal.is(ErrorKind.TOO_OLD) || tries == BEGIN_TRIES) throw refusal;
        moment = CopyState.wholeMoment(link);
      }
    }
  }

  /** For SNAPSHOT SCAN-KEPT. */
  static List<Long> databasesAt(ClusterLink link, long ts) throws IOException {
    List<Long> order = new ArrayList<>();
    for (RespReply stored : ReplyParts.items(link.call("SNAPSHOT", "DATABASES", ts)))
      order.add(ReplyParts.integer(stored));
    return order;
  }

  public long ts() { return moment.ts(); }

  SnapshotPoint point() { return new SnapshotPoint(name, moment, timeline, databases); }

  /** Where the changes go on. */
  public TimelinePosition position() { return point().position(); }

  /** @param first of SNAPSHOT CURSORS */
  public void scan(ClusterLink link, String first, PastReader.Sink each) throws IOException {
    if (point().scan(link, first, each)) partial = true;
  }

  /** A page may have lacked a deleted range, so the backup needs a {@link SnapshotCatchUp}. */
  public boolean isPartial() {
    return partial;
  }

  @Override
  public void close() { leases.release(lease); }
}
