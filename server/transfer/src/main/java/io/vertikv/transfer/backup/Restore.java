package io.vertikv.transfer.backup;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.backup.RestoreWork.RestoreStep;
import io.vertikv.transfer.copy.ClusterIndexes;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.load.Report;
import io.vertikv.txn.lease.RetentionLease;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Restores one full backup, and the changes after it, into a running cluster. Blocks; for one thread and one run. */
public final class Restore {
  private static final String LEASE = "restore";

  private final BackupMoment moment;
  private final RestoreWork work;
  private final Report report;
  private final boolean replaces;
  private final boolean keepsSettings;
  /** The ordered key spaces that are emptied; null: not known yet. */
  private List<OrderedKeySpace> cleared;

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
      Optional<WriteCommand> functions = work.hasDone(RestoreStep.CHECKED)
          ? Optional.empty()
          : check(cluster, link, spaces);
      // The lease stops expiry and eviction, on whose absence the changes rely. Its creation shows that all regions have leaders.
      LeaseKeeper lease = work.leases().hold(cluster, LeaseKeeper.newName(LEASE, cluster.runtime()), LeaseKeeper.SHORT,
          RetentionLease.Kind.EXPIRED);
      try {
        if (!work.hasDone(RestoreStep.CHECKED)) {
          if (Timestamps.millis(lease.ts()) <= Timestamps.millis(moment.ts()) && work.findVersions())
            spaces.awaitOracle(moment.ts());
          if (functions.isPresent()) tryFunctions(link, functions.get());
          work.done(RestoreStep.CHECKED);
        }
        restore(cluster, link, spaces, lease);
      } finally {
        work.leases().release(lease);
      }
    }
    report.say("restored as of " + moment + ": " + work.written() + ", after " + report.seconds() + " s");
  }

  /** Changes nothing. Returns the command that restores the functions, if those are to be tried. */
  private Optional<WriteCommand> check(RespLink.Opener cluster, ClusterLink link, RestoredKeySpaces spaces)
      throws IOException {
    Optional<OrderedKeySpace> hidden = spaces.hiddenVersions();
    if (hidden.isPresent() && work.findVersions())
      throw new IOException("the backup has " + hidden.get().title() + ", so the user needs permission for "
          + hidden.get().command("SCAN") + ". Nothing was done");
    if (!replaces) {
      if (!spaces.areEmpty() || link.hasRedisKeys())
        throw new IOException("the cluster has keys. Nothing was done; see --replace");
      if (ClusterIndexes.exist(link))
        throw new IOException("the cluster has search indexes. Nothing was done; see --replace");
      // The reading refuses a file that was changed after its encryption.
      if (moment.isEncrypted()) work.findVersions();
      return Optional.empty();
    }
    cleared = spaces.toClear();
    BackupContents contents = work.contents();
    refuse(
        RestoreCheck.obstacles(cluster, link, cleared, contents, moment.full().bytes(), users(link), settings(link)));
    return contents.functions();
  }

  private void restore(RespLink.Opener cluster, ClusterLink link, RestoredKeySpaces spaces, LeaseKeeper lease)
      throws IOException {
    report.ifStopped((replaces ? "The cluster's data was deleted, and it has" : "The cluster has")
        + " only a part of the backup, or none of it: restore again, with --replace.");
    if (!work.hasDone(RestoreStep.WRITTEN)) write(work.beginWrites(cluster, link), spaces);
    try {
      lease.check();
      work.endWrites();
      report.ifStopped("The data is restored, but the users and settings may not be: restore again, with --replace.");
      CopyState.endRestore(link);
      users(link).apply(report);
      settings(link).apply(report);
    } catch (IOException failure) {
      throw unfinished(failure);
    }
  }

  private void write(RespLink.Opener writer, RestoredKeySpaces spaces) throws IOException {
    try (ClusterLink writing = new ClusterLink(writer)) {
      CopyState.beginRestore(writing);
      try {
        if (replaces && !work.hasDone(RestoreStep.CLEARED)) {
          clear(writing, cleared == null ? spaces.toClear() : cleared);
          work.done(RestoreStep.CLEARED);
        }
        work.write(writer);
        work.done(RestoreStep.WRITTEN);
      } catch (IOException failure) {
        throw unfinished(failure);
      }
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
    report.ifStopped("No key was deleted, but the cluster's functions may be those of the backup.");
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
