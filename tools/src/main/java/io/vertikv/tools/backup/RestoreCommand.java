package io.vertikv.tools.backup;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.tools.load.ClusterOptions;
import io.vertikv.tools.load.Reports;
import io.vertikv.transfer.backup.BackupContents;
import io.vertikv.transfer.backup.BackupManifest;
import io.vertikv.transfer.backup.BackupOrigins;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.PartFile;
import io.vertikv.transfer.backup.RestoreCheck;
import io.vertikv.transfer.backup.RestorePlan;
import io.vertikv.transfer.backup.RestoredSettings;
import io.vertikv.transfer.backup.RestoredUsers;
import io.vertikv.transfer.copy.BulkLoader;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.Replayer;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.load.Report;
import io.vertikv.txn.lease.RetentionLease;
import java.io.IOException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code vertikv restore}, also {@code vertikv backup restore}. */
@Command(name = "restore", sortOptions = false, header = "Restore backups into a running, empty cluster of any size.")
public final class RestoreCommand implements Callable<Integer> {
  private static final int CONNECTIONS = 4;

  @Spec
  private CommandLine.Model.CommandSpec spec;

  @Mixin
  private StorageOptions where;

  @Option(names = "--at", paramLabel = "MOMENT",
      description = "A time such as 2027-01-31T03:00:00Z, or a timestamp. By default the latest time available.")
  private String moment;

  @Option(names = "--backup", paramLabel = "ID",
      description = "Restore this full backup without later changes, instead of --at.")
  private String id;

  @Option(names = "--replace",
      description = "Check that the cluster would take the backup, and then remove all its keys and functions first.")
  private boolean replaces;

  @Option(names = "--keep-settings", description = "Print the backup's settings instead of applying them.")
  private boolean keepsSettings;

  @Mixin
  private ClusterOptions options;

  private long keys;
  private long commands;

  @Override
  public Integer call() {
    return Reports.run(spec.commandLine(), report -> {
      if (moment != null && id != null) throw new IllegalArgumentException("--at and --backup exclude each other");
      long wanted = moment == null ? Long.MAX_VALUE : timestamp(moment);
      try (BackupStorage storage = where.open(report)) {
        List<BackupSet> all = BackupSet.atLeastOneIn(storage);
        RestorePlan plan = plan(all, wanted);
        if (id == null) warnOfAlternatives(storage, all, plan, wanted, report);
        restore(storage, plan, Math.min(wanted, plan.untilTs()), options.connect().allowingOom(), report);
      }
    });
  }

  /** A time stands for the start of its millisecond. One without a zone is refused: at 3 a.m. nobody knows which was meant. */
  static long timestamp(String text) {
    String said = text.strip().toUpperCase(Locale.ROOT);
    if (said.matches("[0-8]?\\d{16,18}")) return Long.parseLong(said);
    try {
      String iso = said.replaceFirst("(?<=^\\d{4}-\\d\\d-\\d\\d) +", "T").replaceFirst(" *(UTC|GMT)$", "Z")
          .replace(" ", "").replace(',', '.')
          .replaceFirst("([-+]\\d\\d)(\\d\\d)$", "$1:$2");
      return Timestamps.of(Math.max(0, OffsetDateTime.parse(iso).toInstant().toEpochMilli()), 0);
    } catch (DateTimeParseException unknown) {
      throw new IllegalArgumentException(
          "--at " + text + ": must be a time with its zone, such as 2027-01-31T03:00:00Z, or a timestamp", unknown);
    }
  }

  private RestorePlan plan(List<BackupSet> all, long ts) throws IOException {
    if (id == null) return RestorePlan.to(ts, all);
    return new RestorePlan(RestorePlan.fullOnes(all).stream().filter(set -> set.id().equals(id)).findFirst()
        .orElseThrow(() -> new IOException("there is no complete full backup " + id)), List.of());
  }

  private static void warnOfAlternatives(BackupStorage storage, List<BackupSet> all, RestorePlan plan, long wanted,
      Report report) throws IOException {
    if (BackupOrigins.byCluster(storage, all).size() > 1)
      report
          .warn(storage + " has backups of several clusters; this restores " + plan.full().id() + ". See backup list");
    if (wanted != Long.MAX_VALUE) return;
    for (BackupSet set : all)
      if (!set.isComplete() && set.fromTs() >= plan.untilTs())
        report.warn(set.id() + " is later, but has no manifest and is not restored");
  }

  private void restore(BackupStorage storage, RestorePlan plan, long ts, RespLink.Opener cluster, Report report)
      throws IOException {
    BackupManifest full = BackupManifest.of(plan.full(), storage);
    List<BackupManifest> changes = new ArrayList<>();
    for (BackupSet set : plan.changes()) changes.add(BackupManifest.of(set, storage));
    BackupManifest last = changes.isEmpty() ? full : changes.getLast();
    try (ClusterLink link = new ClusterLink(cluster)) {
      RestoreCheck.requireNotFollowing(link);
      if (!replaces && !isEmpty(cluster, link))
        throw new IOException("the cluster has keys. Nothing was done; see --replace");
      Optional<WriteCommand> functions = Optional.empty();
      if (replaces) {
        BackupContents contents = new BackupContents(storage, report);
        contents.read(plan.full(), full, _ -> true);
        for (int i = 0; i < changes.size(); i++)
          contents.read(plan.changes().get(i), changes.get(i), commitTs -> commitTs > full.untilTs() && commitTs <= ts);
        refuse(RestoreCheck.obstacles(cluster, link, contents, full.bytes(), new RestoredUsers(link, last.users()),
            new RestoredSettings(link, last.settings(), keepsSettings)), report);
        functions = contents.functions();
      }
      // The lease stops expiry and eviction, on whose absence the changes rely. Its creation shows that all regions take writes.
      try (LeaseKeeper lease = LeaseKeeper.create(cluster, LeaseKeeper.newName("restore"), LeaseKeeper.SHORT,
          RetentionLease.Kind.EXPIRED)) {
        if (functions.isPresent()) tryFunctions(link, functions.get(), report);
        try {
          if (replaces) clear(link);
          load(storage, full, cluster, report);
          replay(storage, full, changes, ts, cluster, report);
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

  private static void refuse(List<String> obstacles, Report report) throws IOException {
    obstacles.forEach(report::warn);
    if (!obstacles.isEmpty())
      throw new IOException("the cluster would not take all of the backup. Nothing was deleted. "
          + "A restore without --replace, into an empty cluster, loads what it can");
  }

  /** Only loading them shows whether the cluster takes the libraries. If it does not, its own stay. */
  private static void tryFunctions(ClusterLink link, WriteCommand restore, Report report) throws IOException {
    try {
      link.call(restore);
    } catch (Refusal refusal) {
      if (refusal.isPassing()) throw refusal;
      refuse(List.of("the functions: " + refusal.getMessage()), report);
    }
  }

  private static boolean isEmpty(RespLink.Opener cluster, ClusterLink link) throws IOException {
    for (RespReply from = RespReply.bulk(""); !(from instanceof RespReply.Nil);) {
      List<RespReply> page = ReplyParts.items(link.call("RAW.SCAN", ReplyParts.bytes(from), "", "COUNT", 1));
      if (!ReplyParts.items(page.getLast()).isEmpty()) return false;
      from = page.getFirst();
    }
    return ClusterOptions.isEmpty(cluster);
  }

  private static void clear(ClusterLink link) throws IOException {
    link.call("FLUSHALL");
    link.call("FUNCTION", "FLUSH");
    link.deleteRawKeys(new byte[0], new byte[0]);
  }

  private String progress() { return Report.count(keys) + " keys, then " + Report.count(commands) + " commands"; }

  private void load(BackupStorage storage, BackupManifest full, RespLink.Opener cluster, Report report)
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

  private void replay(BackupStorage storage, BackupManifest full, List<BackupManifest> changes, long untilTs,
      RespLink.Opener cluster, Report report) throws IOException {
    try (Replayer replayer = new Replayer(cluster, LeaseKeeper.newName("restore"), report::lost)) {
      full.readCatchUp(storage, commit -> repeat(commit, replayer, report));
      long reachedTs = full.untilTs();
      for (BackupManifest set : changes) {
        // Sets may overlap.
        long replayedTs = reachedTs;
        set.read(storage, commit -> {
          if (commit.ts() > replayedTs && commit.ts() <= untilTs) repeat(commit, replayer, report);
        });
        reachedTs = set.untilTs();
      }
      replayer.finish();
    }
  }

  /** A large commit is stored in several pages, so its timestamp alone is no checkpoint. */
  private void repeat(PastReader.Commit commit, Replayer replayer, Report report) throws IOException {
    replayer.add(commit.commands(), commit.ts() + "+" + commands);
    commands += commit.commands().size();
    report.progress(this::progress);
  }
}
