package io.vertikv.transfer.backup;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.BulkLoader;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.Replayer;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.load.Report;
import io.vertikv.txn.lease.RetentionLease;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Restores one full backup, and the changes after it, into a running cluster. Blocks; for one thread and one run. */
public final class Restore {
  private static final int CONNECTIONS = 4;

  private final BackupStorage storage;
  private final Report report;
  private final boolean replaces;
  private final boolean keepsSettings;
  private long keys;
  private long commands;

  /**
   * @param replaces      the cluster's data is removed, once it is known that the cluster would take the backup
   * @param keepsSettings the backup's settings are printed instead of applied
   */
  public Restore(BackupStorage storage, Report report, boolean replaces, boolean keepsSettings) {
    this.storage = storage;
    this.report = report;
    this.replaces = replaces;
    this.keepsSettings = keepsSettings;
  }

  /**
   * @param id      of a full backup, to restore it without later changes; null: the one that leads to {@code wantedTs}
   * @param cluster is asked once a backup is found
   */
  public void run(String id, long wantedTs, ClusterLink.Attempt<RespLink.Opener> cluster) throws IOException {
    List<BackupSet> all = BackupSet.atLeastOneIn(storage);
    RestorePlan plan = plan(all, id, wantedTs);
    if (id == null) warnOfAlternatives(all, plan, wantedTs);
    restore(plan, Math.min(wantedTs, plan.untilTs()), cluster.run());
  }

  private static RestorePlan plan(List<BackupSet> all, String id, long ts) throws IOException {
    if (id == null) return RestorePlan.to(ts, all);
    return new RestorePlan(RestorePlan.fullOnes(all).stream().filter(set -> set.id().equals(id)).findFirst()
        .orElseThrow(() -> new IOException("there is no complete full backup " + id)), List.of());
  }

  private void warnOfAlternatives(List<BackupSet> all, RestorePlan plan, long wanted) throws IOException {
    if (BackupOrigins.byCluster(storage, all).size() > 1)
      report
          .warn(storage + " has backups of several clusters; this restores " + plan.full().id() + ". See backup list");
    if (wanted != Long.MAX_VALUE) return;
    for (BackupSet set : all)
      if (!set.isComplete() && set.fromTs() >= plan.untilTs())
        report.warn(set.id() + " is later, but has no manifest and is not restored");
  }

  private void restore(RestorePlan plan, long ts, RespLink.Opener cluster)
      throws IOException {
    BackupManifest full = BackupManifest.of(plan.full(), storage);
    List<BackupManifest> changes = new ArrayList<>();
    for (BackupSet set : plan.changes()) changes.add(BackupManifest.of(set, storage));
    BackupManifest last = changes.isEmpty() ? full : changes.getLast();
    try (ClusterLink link = new ClusterLink(cluster)) {
      RestoreCheck.requireNotFollowing(link);
      RestoredKeySpaces spaces = new RestoredKeySpaces(link, report);
      Optional<OrderedKeySpace> hidden = spaces.hiddenVersions();
      if (hidden.isPresent() && hasVersions(full, changes))
        throw new IOException("the backup has " + hidden.get().title() + ", so the user needs permission for "
            + hidden.get().command("SCAN") + ". Nothing was done");
      if (!replaces && (!spaces.areEmpty() || link.hasRedisKeys()))
        throw new IOException("the cluster has keys. Nothing was done; see --replace");
      Optional<WriteCommand> functions = Optional.empty();
      List<OrderedKeySpace> cleared = replaces ? spaces.toClear() : List.of();
      if (replaces) {
        BackupContents contents = new BackupContents(storage, report);
        contents.read(plan.full(), full, _ -> true);
        for (int i = 0; i < changes.size(); i++)
          contents.read(plan.changes().get(i), changes.get(i), commitTs -> commitTs > full.untilTs() && commitTs <= ts);
        refuse(RestoreCheck.obstacles(cluster, link, cleared, contents, full.bytes(),
            new RestoredUsers(link, last.users()),
            new RestoredSettings(link, last.settings(), keepsSettings)));
        functions = contents.functions();
      }
      // The lease stops expiry and eviction, on whose absence the changes rely. Its creation shows that all regions take writes.
      try (LeaseKeeper lease = LeaseKeeper.create(cluster, LeaseKeeper.newName("restore"), LeaseKeeper.SHORT,
          RetentionLease.Kind.EXPIRED)) {
        if (Timestamps.millis(lease.ts()) <= Timestamps.millis(ts) && hasVersions(full, changes))
          spaces.awaitOracle(ts);
        if (functions.isPresent()) tryFunctions(link, functions.get());
        try {
          if (replaces) clear(link, cleared);
          load(full, cluster);
          replay(full, changes, ts, cluster);
          lease.check();
          new RestoredUsers(link, last.users()).apply(report);
          new RestoredSettings(link, last.settings(), keepsSettings).apply(report);
        } catch (IOException failure) {
          throw new IOException(
              failure.getMessage() + ". The cluster has only a part of the data: restore again, with --replace",
              failure);
        }
      }
    }
    report.say("restored as of " + BackupSet.time(ts) + ", timestamp " + ts + ": " + progress() + ", after "
        + report.seconds() + " s");
  }

  private void refuse(List<String> obstacles) throws IOException {
    obstacles.forEach(report::warn);
    if (!obstacles.isEmpty())
      throw new IOException("the cluster would not take all of the backup. Nothing was deleted. "
          + "A restore without --replace, into an empty cluster, loads what it can");
  }

  /** Only loading them shows whether the cluster takes the libraries. If it does not, its own stay. */
  private void tryFunctions(ClusterLink link, WriteCommand restore) throws IOException {
    try {
      link.call(restore);
    } catch (Refusal refusal) {
      if (refusal.isPassing()) throw refusal;
      refuse(List.of("the functions: " + refusal.getMessage()));
    }
  }

  private boolean hasVersions(BackupManifest full, List<BackupManifest> changes) throws IOException {
    boolean[] found = {false};
    PastReader.Sink search = commit -> found[0] |= commit.commands().stream()
        .anyMatch(each -> KeySpaces.ofCommand(each.name()) instanceof OrderedKeySpace space && space.keepsVersions());
    full.read(storage, search);
    full.readCatchUp(storage, search);
    for (BackupManifest set : changes) if (!found[0]) set.read(storage, search);
    return found[0];
  }

  /** Deletes all Redis keys, the functions, and these key spaces. */
  public static void clear(ClusterLink link, List<OrderedKeySpace> spaces) throws IOException {
    link.call("FLUSHALL");
    link.call("FUNCTION", "FLUSH");
    for (OrderedKeySpace space : spaces) link.deleteRange(space, new byte[0], new byte[0]);
  }

  private String progress() { return Report.count(keys) + " keys, then " + Report.count(commands) + " commands"; }

  private void load(BackupManifest full, RespLink.Opener cluster)
      throws IOException {
    try (BulkLoader loader = new BulkLoader(cluster, CONNECTIONS, BulkLoader.largeBufferBytes(), report::lost)) {
      full.read(storage, page -> {
        for (WriteCommand command : page.commands()) {
          loader.add(command);
          if (PartFile.isKey(command)) keys++;
        }
        report.progress(this::progress);
      });
      loader.finish();
    }
  }

  private void replay(BackupManifest full, List<BackupManifest> changes, long untilTs,
      RespLink.Opener cluster) throws IOException {
    try (Replayer replayer = new Replayer(cluster, LeaseKeeper.newName("restore"), report::lost)) {
      full.readCatchUp(storage, commit -> repeat(commit, replayer));
      long reachedTs = full.untilTs();
      for (BackupManifest set : changes) {
        // Sets may overlap.
        long replayedTs = reachedTs;
        set.read(storage, commit -> {
          if (commit.ts() > replayedTs && commit.ts() <= untilTs) repeat(commit, replayer);
        });
        reachedTs = set.untilTs();
      }
      replayer.finish();
    }
  }

  /** A large commit is stored in several pages, so its timestamp alone is no checkpoint. */
  private void repeat(PastReader.Commit commit, Replayer replayer) throws IOException {
    replayer.add(commit.commands(), commit.ts() + "+" + commands);
    commands += commit.commands().size();
    report.progress(this::progress);
  }
}
