package io.vertikv.transfer.backup;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.TimelinePosition;
import io.vertikv.txn.lease.RetentionLease;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The moment at which a switchover has made a cluster the primary. A standby with a schedule takes two leases before it, so that
 * its first full backup is of exactly that moment, and the backups of both clusters leave no gap. All methods block.
 *
 * @param switchover the id of the switchover, from which the names of the leases follow
 */
public record BackupHandover(long switchover, TimelinePosition position) {
  /** The schedule's first job begins within seconds, unless the storage is down. */
  private static final Duration SNAPSHOT_LASTS = Duration.ofMinutes(15);
  private static final String PRIMARY = "PRIMARY";

  private static JsonObject role(CopyState state) {
    return state.role().isEmpty() ? new JsonObject() : new JsonObject(state.role());
  }

  static boolean isStandby(CopyState state) { return !role(state).getString("phase", PRIMARY).equals(PRIMARY); }

  /** Empty: the cluster is no primary, or has become one in another way. */
  static Optional<BackupHandover> in(CopyState state) {
    JsonObject role = role(state);
    long switchover = role.getLong("switchover", 0L);
    if (switchover == 0 || isStandby(state)) return Optional.empty();
    return Optional.of(new BackupHandover(switchover, new TimelinePosition(role.getLong("handover", 0L),
        role.getString("handoverTimeline", TimelinePosition.UNKNOWN))));
  }

  /** At the standby, before it asks its primary to yield. It may be repeated. @param kept how long the chain's lease lasts */
  public static void prepare(ClusterLink standby, long switchover, Duration kept) throws IOException {
    if (!LeaseKeeper.renew(standby, chainLease(switchover), 0))
      LeaseKeeper.create(standby, chainLease(switchover), kept, RetentionLease.Kind.CHANGES);
    if (!LeaseKeeper.renew(standby, snapshotLease(switchover), 0))
      LeaseKeeper.create(standby, snapshotLease(switchover), SNAPSHOT_LASTS, RetentionLease.Kind.SNAPSHOT,
          RetentionLease.Kind.CHANGES);
  }

  /** Drops the leases of {@link #prepare}. */
  public static void abandon(ClusterLink cluster, long switchover) throws IOException {
    cluster.call("RETENTION", "DROP", snapshotLease(switchover));
    cluster.call("RETENTION", "DROP", chainLease(switchover));
  }

  public static String chainLease(long switchover) { return BackupSet.lease(chain(switchover)); }

  private static String chain(long switchover) { return HexFormat.of().toHexDigits((int) switchover); }

  private static String snapshotLease(long switchover) { return "backup-handover-" + chain(switchover); }

  long ts() { return position.ts(); }

  String chain() { return chain(switchover); }

  String snapshotLease() { return snapshotLease(switchover); }

  /** Empty: the cluster has not kept this moment, or a backup has stored it already. */
  Optional<SnapshotPoint> snapshot(ClusterLink link, CopyState state) throws IOException {
    for (String lease : List.of(snapshotLease(), chainLease(switchover)))
      if (LeaseKeeper.find(link, lease).orElse(Long.MAX_VALUE) > ts()) return Optional.empty();
    try {
      return Optional.of(new SnapshotPoint(snapshotLease(), new CopyState.WholeMoment(ts(), state), position.timeline(),
          BackupSnapshot.databasesAt(link, ts())));
    } catch (Refusal refusal) {
      if (!refusal.is(ErrorKind.TOO_OLD)) throw refusal;
      abandon(link, switchover);
      return Optional.empty();
    }
  }
}
