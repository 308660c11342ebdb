package io.vertikv.transfer.backup;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.transfer.backup.RestoreWork.RestoreStep;
import io.vertikv.transfer.copy.ClusterIndexes;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.load.Report;
import io.vertikv.txn.lease.RetentionLease;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Restores one full backup, and the changes after it, into a running cluster. Blocks; for one thread and one run. */
public final class Restore {
  private static final String LEASE = "restore";
  private static final String WRITTEN_MEANWHILE = ", which were written after this restore had found it empty";

  private final BackupMoment moment;
  private final RestoreWork work;
  private final Report report;
  private final boolean replaces;
  private final boolean keepsSettings;
  /** The cluster's libraries of functions when it was found empty; null: this process has not checked that. */
  private Bytes checkedLibraries;
  /** Null: this process has not read all files. */
  private BackupContents contents;

  /**
   * @param replaces      the cluster's data is removed, once it is known that the cluster would take the backup
   * @param keepsSettings the backup's settings are printed instead of applied
   */
  public Restore(BackupMoment moment, Report report, boolean replaces, boolean keepsSettings) {
    this(moment, new LocalRestoreWork(moment, report), report, replaces, keepsSettings);
  }

  public Restore(BackupMoment moment, RestoreWork work, Report report, boolean replaces, boolean keepsSettings) {
    this.moment = moment;
    this.work = work;
    this.report = report;
    this.replaces = replaces;
    this.keepsSettings = keepsSettings;
  }

  /** True for the name of the lease that a restore holds while it runs. */
  public static boolean isLease(String name) {
    return name.startsWith(LEASE + "-");
  }

  public void run(RespLink.Opener target) throws IOException {
    RespLink.Opener cluster = CopyState.restoring(target);
    try (ClusterLink link = new ClusterLink(cluster)) {
      RestoreCheck.requireNotFollowing(link);
      RestoredKeySpaces spaces = new RestoredKeySpaces(link, report);
      OtherRestores others = new OtherRestores(link, report);
      if (!work.hasDone(RestoreStep.CHECKED)) {
        RisingVersion.await(link);
        others.requireNone("");
        check(cluster, link, spaces);
      }
      // The lease stops expiry and eviction, on whose absence the changes rely. Its creation shows that all regions have leaders.
      String name = LeaseKeeper.newName(LEASE, cluster.runtime());
      LeaseKeeper lease = work.leases().hold(cluster, name, LeaseKeeper.SHORT, RetentionLease.Kind.EXPIRED);
      try {
        // Of two restores that begin together, at least one sees the other's lease here.
        if (!work.hasDone(RestoreStep.CLEARED)) others.requireNone(name);
        if (!work.hasDone(RestoreStep.CHECKED)) {
          if (Timestamps.millis(lease.ts()) <= Timestamps.millis(moment.ts()) && work.findVersions())
            spaces.awaitOracle(moment.ts());
          work.done(RestoreStep.CHECKED);
        }
        restore(cluster, link, spaces, lease);
      } finally {
        work.leases().release(lease);
      }
    }
    report.say("restored as of " + moment + ": " + work.written() + ", after " + report.seconds() + " s");
  }

  /** Changes nothing. */
  private void check(RespLink.Opener cluster, ClusterLink link, RestoredKeySpaces spaces) throws IOException {
    Optional<OrderedKeySpace> hidden = spaces.hiddenVersions();
    if (hidden.isPresent() && work.findVersions())
      throw new IOException("the backup has " + hidden.get().title() + ", so the user needs permission for "
          + hidden.get().command("SCAN") + ". Nothing was done");
    if (!replaces) {
      checkedLibraries = libraries(link);
      requireEmpty(link, spaces, "");
      // The reading refuses a file that was changed after its encryption.
      if (moment.isEncrypted()) work.findVersions();
      return;
    }
    List<OrderedKeySpace> cleared = spaces.toClear();
    contents = work.contents();
    refuse(
        RestoreCheck.obstacles(cluster, link, cleared, contents, moment.full().bytes(), users(link), settings(link)));
  }

  private static void requireEmpty(ClusterLink link, RestoredKeySpaces spaces, String detail) throws IOException {
    if (!spaces.areEmpty() || link.hasRedisKeys())
      throw new IOException("the cluster has keys" + detail + ". Nothing was done; see --replace");
    if (ClusterIndexes.exist(link))
      throw new IOException("the cluster has search indexes" + detail + ". Nothing was done; see --replace");
  }

  /** A cluster with functions counts as empty, because programs load theirs when they connect. */
  private void requireSameFunctions(ClusterLink link) throws IOException {
    Bytes present = libraries(link);
    if (checkedLibraries != null && !present.equals(checkedLibraries))
      throw new IOException("the cluster has functions" + WRITTEN_MEANWHILE + ". Nothing was done");
    if (present.length() > 0) report.warn("the cluster has functions. If the backup has any, those replace them");
  }

  /** The dump of the functions. Empty: there are none, or the user may not read them. */
  private static Bytes libraries(ClusterLink link) throws IOException {
    try {
      if (ReplyParts.items(link.call("FUNCTION", "LIST")).isEmpty()) return Bytes.EMPTY;
      return Bytes.of(ReplyParts.bytes(link.call("FUNCTION", "DUMP")));
    } catch (Refusal refusal) {
      if (refusal.is(ErrorKind.NO_PERMISSION)) return Bytes.EMPTY;
      throw refusal;
    }
  }

  private void restore(RespLink.Opener cluster, ClusterLink link, RestoredKeySpaces spaces, LeaseKeeper lease)
      throws IOException {
    if (work.hasDone(RestoreStep.WRITTEN)) {
      // A job that goes on after its last write may have ended the restore itself.
      admitClients(link, lease, false);
    } else {
      report.ifStopped("No key was changed, but clients may get LOADING until you run backup accept-restore.");
      RespLink.Opener writer = work.beginWrites(cluster, link, lease);
      try {
        write(writer, link, spaces);
        admitClients(link, lease, true);
      } catch (IOException failure) {
        throw cancel(link, failure);
      }
    }
    try {
      lease.confirm(link);
      users(link).apply(report);
      settings(link).apply(report);
    } catch (IOException failure) {
      throw new IOException(
          failure.getMessage() + ". The data is restored and clients are served, but not all users and settings are",
          failure);
    }
  }

  private void admitClients(ClusterLink link, LeaseKeeper lease, boolean mustBeUnfinished) throws IOException {
    try {
      lease.confirm(link);
      if (mustBeUnfinished && !CopyState.isRestoreUnfinished(link))
        throw new IOException("accept-restore has let clients in while the restore was loading");
      report.ifStopped("The data is restored, but the users and settings may not be: restore again, with --replace.");
      work.endWrites(link);
    } catch (IOException failure) {
      throw unfinished(failure);
    }
  }

  /** Returns the failure to report. The advice to restore again is wrong if another restore has replaced the data. */
  private IOException cancel(ClusterLink link, IOException failure) {
    try {
      if (work.cancelWrites(link)) return failure;
      return new IOException("this restore was silent for too long, so another restore or accept-restore has taken "
          + "over the cluster. The nodes have refused its writes since then", failure);
    } catch (IOException uncancelled) {
      report.warn("clients may get LOADING until the next restore or backup accept-restore: "
          + uncancelled.getMessage());
      return failure;
    }
  }

  private void write(RespLink.Opener writer, ClusterLink link, RestoredKeySpaces spaces) throws IOException {
    try (ClusterLink writing = new ClusterLink(writer)) {
      if (!work.hasDone(RestoreStep.CLEARED)) checkBehindFence(writing, link, spaces);
      report.ifStopped((replaces ? "The cluster's data was deleted, and it has" : "The cluster has")
          + " only a part of the backup, or none of it: restore again, with --replace.");
      CopyState.beginRestore(writing);
      try {
        if (!work.hasDone(RestoreStep.CLEARED)) {
          if (replaces) clear(writing, spaces.toClear());
          work.done(RestoreStep.CLEARED);
        }
        work.write(writer);
        work.done(RestoreStep.WRITTEN);
      } catch (IOException failure) {
        throw unfinished(failure);
      }
    }
  }

  /** Clients could write until now, so only from here on does it count whether the cluster is empty. */
  private void checkBehindFence(ClusterLink writing, ClusterLink link, RestoredKeySpaces spaces) throws IOException {
    if (replaces) {
      Optional<WriteCommand> functions = (contents == null ? work.contents() : contents).functions();
      if (functions.isPresent()) tryFunctions(writing, functions.get());
    } else {
      requireEmpty(link, spaces, WRITTEN_MEANWHILE);
      requireSameFunctions(link);
    }
  }

  private static IOException unfinished(IOException failure) {
    return new IOException(
        failure.getMessage() + ". The cluster has only a part of the data: restore again, with --replace", failure);
  }

  private RestoredUsers users(ClusterLink link) throws IOException {
    return new RestoredUsers(link, moment.last().users(), work.user(link));
  }

  private RestoredSettings settings(ClusterLink link) throws IOException {
    return new RestoredSettings(link, moment.last().settings(), keepsSettings);
  }

  private void refuse(List<String> obstacles) throws IOException {
    obstacles.forEach(report::warn);
    if (!obstacles.isEmpty())
      throw new IOException("the cluster would not take all of the backup. Nothing was deleted. "
          + "A restore without --replace, into an empty cluster, loads what it can");
  }

  /** Only loading them shows whether the cluster takes the libraries. If it does not, its own stay. */
  private void tryFunctions(ClusterLink link, WriteCommand restore) throws IOException {
    report.ifStopped("No key was deleted, but the cluster's functions may be those of the backup, "
        + "and clients may get LOADING until you run backup accept-restore.");
    try {
      link.call(restore);
    } catch (Refusal refusal) {
      if (refusal.isPassing()) throw refusal;
      refuse(List.of("the functions: " + refusal.getMessage()));
    }
  }

  /** Deletes all Redis keys, their indexes, the functions, and these key spaces. */
  public static void clear(ClusterLink link, List<OrderedKeySpace> spaces) throws IOException {
    link.call("FLUSHALL");
    link.call("FUNCTION", "FLUSH");
    for (OrderedKeySpace space : spaces) link.deleteRange(space, new byte[0], new byte[0]);
  }
}
