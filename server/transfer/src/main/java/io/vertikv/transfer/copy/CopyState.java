package io.vertikv.transfer.copy;

import io.vertikv.redis.command.Errors;
import io.vertikv.redis.replay.ReplayCommand;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertikv.txn.fence.RestoreMark;
import io.vertikv.txn.fence.WriteFence;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Whether a cluster's data is whole, so that it may be copied. It is not during a standby's copy, the full sync of REPLICAOF, a
 * restore, and a commit that a standby applies in parts. All methods block.
 *
 * @param role    the record of the {@link WriteFence}, which changes at the start and at the end of each of these; for a restore, only
 *                with {@link Feature#RESTORE_MARK}
 * @param restore the checkpoint {@link #RESTORE}
 */
public record CopyState(String role, String restore) {
  /** The field of the role with the timestamp at which the last full sync has ended. */
  public static final String SYNCED_AT = "syncedAt";
  private static final String RESTORE = ReplayCommand.RESTORE_STATE;
  private static final String UNFINISHED = "unfinished";
  private static final String FINISHED = "finished";
  private static final Pattern FINISHED_AT = Pattern.compile(FINISHED + " ([0-8]?\\d{1,18})");
  private static final CopyState NEVER_A_COPY = new CopyState("", "");
  private static final long LOOK_MILLIS = 50;
  /** Half a minute, mainly for a commit that is applied in parts. */
  private static final int LOOKS_MAX = 600;

  /** A timestamp at which the data is whole. */
  public record WholeMoment(long ts, CopyState state) {
    /** Whether the data may have been incomplete in between. The role of a standby of version 1.0.0 keeps no trace of that. */
    public boolean mayHaveGapSince(WholeMoment earlier) {
      return !state.role.isEmpty() || !state.restore.equals(earlier.state.restore);
    }
  }

  /** The settings that hold the cluster's role. */
  public static SharedSettings settings(ClusterLink cluster) throws IOException {
    return settingsIn(cluster.call("STANDBY", "GET"));
  }

  private static SharedSettings settingsIn(RespReply ofGet) throws IOException {
    List<RespReply> reply = ReplyParts.items(ofGet);
    return new SharedSettings(ReplyParts.integer(reply.getFirst()), Bytes.of(ReplyParts.bytes(reply.getLast())));
  }

  /**
   * A fresh timestamp at which the data is whole: the state is the same before and after it.
   *
   * @throws Refusal the data is incomplete, with the cause
   */
  public static WholeMoment wholeMoment(ClusterLink cluster) throws IOException {
    for (int looks = 0; looks < LOOKS_MAX; looks++) {
      CopyState before = read(cluster);
      if (!before.isWithinCommit()) {
        long ts = cluster.now();
        if (read(cluster).equals(before)) return new WholeMoment(ts, before);
      }
      cluster.runtime().pause(LOOK_MILLIS);
    }
    throw new Refusal(ErrorKind.INCOMPLETE_COPY,
        "this standby has applied only a part of a large commit, or of its primary's restore or full copy; see vertikv ctl standby status");
  }

  /** @throws Refusal a copy or a restore is incomplete */
  public static void requireComplete(ClusterLink cluster) throws IOException {
    read(cluster);
  }

  /**
   * The timestamp at which the last restore or full sync has ended; 0: there was none.
   *
   * @throws Refusal a copy or a restore is incomplete
   */
  public static long loadedAt(ClusterLink cluster) throws IOException {
    CopyState state = read(cluster);
    Matcher restored = FINISHED_AT.matcher(state.restore);
    return Math.max(restored.matches() ? Long.parseLong(restored.group(1)) : 0,
        state.role.isEmpty() ? 0 : new JsonObject(state.role).getLong(SYNCED_AT, 0L));
  }

  private static CopyState read(ClusterLink cluster) throws IOException {
    // One round trip, because a standby asks after each batch of commits.
    List<RespReply> replies = cluster.pipeline(List.of(WriteCommand.of(WriteCommand.NO_DATABASE, "STANDBY", "GET"),
        WriteCommand.of(WriteCommand.NO_DATABASE, "STANDBY", "CHECKPOINT", RESTORE)));
    SharedSettings settings = SharedSettings.NONE;
    try {
      settings = settingsIn(Refusal.unless(replies.getFirst()));
    } catch (Refusal refusal) {
      // A cluster without the command is no standby.
      if (refusal.isUnknownCommand()) return NEVER_A_COPY;
      if (!refusal.is(ErrorKind.NO_PERMISSION)) throw refusal;
      if (isStandby(cluster))
        throw new Refusal(ErrorKind.NO_PERMISSION,
            "at a standby, the user needs +standby|get to see whether the data is whole");
    }
    if (IncompleteCopy.of(settings) instanceof IncompleteCopy copy) throw new Refusal(Errors.loading(copy).text());
    String restore = checkpointIn(replies.getLast(), cluster, RESTORE);
    if (restore.equals(UNFINISHED)) throw new Refusal(Errors.loading(IncompleteCopy.OF_BACKUP).text());
    return new CopyState(roleIn(settings), restore);
  }

  /** The record of the {@link WriteFence}. */
  public static String roleIn(SharedSettings settings) {
    return new String(WriteFence.of(settings).record().array(), StandardCharsets.UTF_8);
  }

  /** Needs only the permission for INFO. */
  public static boolean isStandby(ClusterLink cluster) throws IOException {
    return ReplyParts.text(cluster.call("INFO", "replication")).contains("vertikv_standby_lag_ms:");
  }

  /** A checkpoint, by whichever of two commands the user may run. Empty also in a cluster from before standbys. */
  static String checkpoint(ClusterLink cluster, String name) throws IOException {
    WriteCommand read = WriteCommand.of(WriteCommand.NO_DATABASE, "STANDBY", "CHECKPOINT", name);
    return checkpointIn(cluster.pipeline(List.of(read)).getFirst(), cluster, name);
  }

  /** @param reply of STANDBY CHECKPOINT */
  private static String checkpointIn(RespReply reply, ClusterLink cluster, String name) throws IOException {
    try {
      return reply.is(ErrorKind.NO_PERMISSION) ? cluster.checkpoint(name) : ReplyParts.text(Refusal.unless(reply));
    } catch (Refusal refusal) {
      if (refusal.isUnknownCommand()) return "";
      if (!refusal.is(ErrorKind.NO_PERMISSION) && !refusal.is(ErrorKind.READ_ONLY)) throw refusal;
      throw new Refusal(ErrorKind.NO_PERMISSION, "the user needs +standby|checkpoint to see whether the data is whole");
    }
  }

  private boolean isWithinCommit() { return !role.isEmpty() && new JsonObject(role).getBoolean("partial", false); }

  /** The connections of a restore: they are served while it is unfinished, if the cluster's version and the user's rights allow that. */
  public static RespLink.Opener restoring(RespLink.Opener cluster) {
    return cluster.beginningWith(Refusal::isPassing, "STANDBY", "WRITER", "RESTORE");
  }

  /** The connections of a restore that write while the {@link WriteFence} has this token. */
  public static RespLink.Opener restoringAs(RespLink.Opener cluster, long token) {
    return cluster.beginningWith(_ -> true, "STANDBY", "WRITER", "RESTORE").beginningWith(_ -> true, "STANDBY",
        "WRITER", token);
  }

  /** Connections for the restore's data, which a late try must not overwrite. */
  public static RespLink.Opener restoringUnder(RespLink.Opener cluster, WriterToken token) {
    return cluster.beginningWith(_ -> true, "STANDBY", "WRITER", "RESTORE").under(token);
  }

  /**
   * Makes the cluster answer its clients with LOADING until {@link #endRestore}, without a token.
   *
   * @param cluster of {@link #restoring}
   * @return why the cluster's version or the user's rights do not allow that; empty: it is done
   */
  public static Optional<String> refuseClients(ClusterLink cluster) throws IOException {
    try {
      cluster.call("STANDBY", "WRITER", "RESTORE");
    } catch (Refusal refusal) {
      if (refusal.isPassing()) throw refusal;
      return Optional.of(refusal.is(ErrorKind.NO_PERMISSION)
          ? refusal.getMessage()
          : "the cluster version is below " + Feature.RESTORE_MARK.since());
    }
    try {
      changeRole(cluster, RestoreMark::addedTo);
      return Optional.empty();
    } catch (Refusal refusal) {
      if (!refusal.is(ErrorKind.NO_PERMISSION)) throw refusal;
      return Optional.of(refusal.getMessage());
    }
  }

  private static void changeRole(ClusterLink cluster, UnaryOperator<String> change) throws IOException {
    String role = roleIn(settings(cluster));
    String next = change.apply(role);
    if (!next.equals(role)) cluster.call("STANDBY", "SET", role, WriteFence.CLIENTS, next);
  }

  /** Must precede the restore's first change of data. */
  public static void beginRestore(ClusterLink cluster) throws IOException {
    cluster.call("REPLAY", RESTORE, cluster.checkpoint(RESTORE), UNFINISHED);
    IncompleteSpans.begin(cluster);
  }

  /**
   * Also for a copy that replaces whatever a restore has left, and for an operator who accepts that. The timestamp tells this restore
   * from the one before.
   *
   * @param cluster of {@link #restoring}, or of a standby's worker
   * @return false: no restore was unfinished
   */
  public static boolean endRestore(ClusterLink cluster) throws IOException {
    boolean unfinished = recordEndOfRestore(cluster);
    return admitClients(cluster) || unfinished;
  }

  /** The part of {@link #endRestore} that needs the fence's token. False: no restore was unfinished. */
  public static boolean recordEndOfRestore(ClusterLink cluster) throws IOException {
    if (!isRestoreUnfinished(cluster)) return false;
    IncompleteSpans.end(cluster);
    cluster.call("REPLAY", RESTORE, UNFINISHED, FINISHED + " " + cluster.now());
    return true;
  }

  /** True from {@link #beginRestore} to {@link #endRestore}. */
  public static boolean isRestoreUnfinished(ClusterLink cluster) throws IOException {
    return cluster.checkpoint(RESTORE).equals(UNFINISHED);
  }

  /** Undoes {@link #refuseClients}. False: the clients were not refused. */
  public static boolean admitClients(ClusterLink cluster) throws IOException {
    if (!refusesClients(cluster)) return false;
    changeRole(cluster, RestoreMark::removedFrom);
    awaitServing(cluster);
    return true;
  }

  /** A node refuses commands such as PING until its replicas have applied the mark's removal, which is a moment after the reply. */
  public static void awaitServing(ClusterLink cluster) throws IOException {
    for (int looks = 0; looks < LOOKS_MAX && isLoading(cluster); looks++) cluster.runtime().pause(LOOK_MILLIS);
  }

  private static boolean isLoading(ClusterLink cluster) throws IOException {
    return ReplyParts.text(cluster.call("INFO", "persistence")).contains("\nloading:1");
  }

  private static boolean refusesClients(ClusterLink cluster) throws IOException {
    try {
      return RestoreMark.isIn(roleIn(settings(cluster)));
    } catch (Refusal refusal) {
      if (refusal.isUnknownCommand()) return false;
      if (!refusal.is(ErrorKind.NO_PERMISSION)) throw refusal;
    }
    // A user who may not read the role has not marked it. If another user has, this fails with LOADING.
    cluster.now();
    return false;
  }
}
