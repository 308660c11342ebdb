package io.vertikv.tools.backup;

import io.vertikv.server.copy.ClusterLink;
import io.vertikv.server.copy.Refusal;
import io.vertikv.server.copy.RespLink;
import io.vertikv.tools.ctl.Table;
import io.vertikv.tools.load.ClusterOptions;
import io.vertikv.tools.load.Report;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code vertikv backup}. */
@Command(name = "backup", sortOptions = false, header = "Back up a running cluster; list, check and prune backups.", synopsisSubcommandLabel = "COMMAND", subcommands = RestoreCommand.class)
public final class BackupCommand implements Callable<Integer> {
  private static final int THREADS_MAX = 64;
  private static final int HOURS_MAX = 31 * 24;
  /** A younger set without a manifest may still be written. */
  private static final Duration ABANDONED = Duration.ofDays(1);

  /** How data is read. */
  static final class Reading {
    @Option(names = "--threads", paramLabel = "N", defaultValue = "4", description = "Regions that are read at once, by default ${DEFAULT-VALUE}.")
    private int threads;

    @Option(names = "--mib-per-second", paramLabel = "N", defaultValue = "64", description = "At most, before packing; 0: no limit. By default ${DEFAULT-VALUE}.")
    private double rate;

    @Option(names = "--keep-changes", paramLabel = "HOURS", defaultValue = "48", description = "For a new chain: so long the cluster keeps its changes for the next increment. By default ${DEFAULT-VALUE}.")
    private int hours;

    BackupWriter writer(RespLink.Opener cluster, BackupStorage storage, Report report) {
      if (threads < 1 || threads > THREADS_MAX)
        throw new IllegalArgumentException("--threads must be from 1 to " + THREADS_MAX);
      if (!(rate >= 0)) throw new IllegalArgumentException("--mib-per-second must not be negative");
      if (hours < 1 || hours > HOURS_MAX)
        throw new IllegalArgumentException("--keep-changes must be from 1 to " + HOURS_MAX);
      return new BackupWriter(cluster, storage, threads, new ReadThrottle(rate * (1 << 20)), report);
    }
  }

  @Spec
  private CommandLine.Model.CommandSpec spec;

  @Option(names = {"-h", "--help"}, usageHelp = true, scope = CommandLine.ScopeType.INHERIT, description = "Show this help.")
  private boolean help;

  @Override
  public Integer call() { throw new CommandLine.ParameterException(spec.commandLine(), "A command is needed."); }

  @Command(name = "create", sortOptions = false, description = "Write all data of one moment, or what has changed since the last backup.")
  int create(@Mixin StorageOptions where,
      @Option(names = "--incremental", description = "Only the changes. Where the cluster has not kept them: a full backup, from which on it does.") boolean incremental,
      @Mixin Reading reading, @Mixin ClusterOptions options) {
    return Report.of(spec.commandLine(), report -> {
      RespLink.Opener cluster = options.connect();
      try (BackupStorage storage = where.open(); ClusterLink link = new ClusterLink(cluster)) {
        BackupWriter writer = reading.writer(cluster, storage, report);
        Optional<BackupWriter.ChainEnd> end = writer.livingChain(link);
        if (incremental) goOn(writer, link, end, reading, report, true);
        else writer.full(link, end.map(BackupWriter.ChainEnd::chain).orElseGet(BackupSet::newChain));
      }
    });
  }

  @Command(name = "archive", sortOptions = false, description = "Write the changes again and again, until it is stopped. Then any moment can be restored.")
  int archive(@Mixin StorageOptions where,
      @Option(names = "--interval", paramLabel = "SECONDS", defaultValue = "10", description = "So much a disaster may cost, by default ${DEFAULT-VALUE}.") int seconds,
      @Mixin Reading reading, @Mixin ClusterOptions options) {
    return Report.of(spec.commandLine(), report -> {
      if (seconds < 1) throw new IllegalArgumentException("--interval must be at least 1");
      RespLink.Opener cluster = options.connect();
      try (BackupStorage storage = where.open(); ClusterLink link = new ClusterLink(cluster)) {
        BackupWriter writer = reading.writer(cluster, storage, report);
        for (BackupWriter.ChainEnd end = goOn(writer, link, writer.livingChain(link), reading, report, true);;) {
          ClusterLink.pause(TimeUnit.SECONDS.toMillis(seconds));
          end = goOn(writer, link, Optional.of(end), reading, report, false);
        }
      }
    });
  }

  /** @param tells also where nothing has changed */
  private static BackupWriter.ChainEnd goOn(BackupWriter writer, ClusterLink link, Optional<BackupWriter.ChainEnd> end,
      Reading reading, Report report,
      boolean tells) throws IOException {
    if (end.isPresent()) {
      try {
        BackupManifest written = writer.changes(link, end.get());
        if (tells || written.count() > 0)
          report.say("changes " + written.id() + ": " + Report.count(written.count()) + " commands until "
              + BackupSet.time(written.untilTs()) + ", "
              + Table.size(written.bytes()));
        return new BackupWriter.ChainEnd(end.get().chain(), written.untilTs());
      } catch (Refusal refusal) {
        if (!refusal.is("TOOOLD")) throw refusal;
        link.call("RETENTION", "DROP", BackupSet.lease(end.get().chain()));
      }
    }
    report.say("the cluster has not kept the changes since any backup here, so this is a full one");
    return writer.beginChain(link, Duration.ofHours(reading.hours));
  }

  @Command(name = "list", description = "Print the full backups, and until when each can be carried on.")
  int list(@Mixin StorageOptions where) {
    return Report.of(spec.commandLine(), report -> {
      try (BackupStorage storage = where.open()) {
        List<BackupSet> all = BackupSet.allIn(storage);
        Table table = new Table("backup", "as of", "size", "any moment until", "sets of changes", "their size");
        for (BackupSet set : all) {
          if (!set.isComplete())
            table.row(set.id(), BackupSet.time(set.fromTs()), Table.size(set.bytes()), "incomplete");
          if (!set.isComplete() || !set.full()) continue;
          RestorePlan plan = RestorePlan.from(set, all, Long.MAX_VALUE);
          table.row(set.id(), BackupSet.time(set.fromTs()), Table.size(set.bytes()), BackupSet.time(plan.untilTs()),
              plan.changes().size(),
              Table.size(plan.changes().stream().mapToLong(BackupSet::bytes).sum()));
        }
        table.print(report.out());
        report.out().flush();
      }
    });
  }

  @Command(name = "verify", description = "Read all complete backups, and check their checksums, their values and that no changes are missing between them.")
  int verify(@Mixin StorageOptions where) {
    return Report.of(spec.commandLine(), report -> {
      try (BackupStorage storage = where.open()) {
        BackupCheck.run(storage, report);
      }
    });
  }

  @Command(name = "prune", description = "Delete all but the newest full backups and the changes behind them, and what was broken off a day ago.")
  int prune(@Mixin StorageOptions where,
      @Option(names = "--keep", required = true, paramLabel = "N", description = "How many full backups stay.") int keep) {
    return Report.of(spec.commandLine(), report -> {
      if (keep < 1) throw new IllegalArgumentException("--keep must be at least 1");
      try (BackupStorage storage = where.open()) {
        List<BackupSet> all = BackupSet.allIn(storage);
        List<BackupSet> kept = RestorePlan.fullOnes(all).reversed().stream().limit(keep).toList();
        List<BackupSet> gone = all.stream().filter(set -> !isNeeded(set, kept)).toList();
        // The manifest sorts first: what is left of a set is never taken for all of it.
        for (BackupSet set : gone) for (String file : set.files()) storage.delete(file);
        report.say(gone.size() + " sets deleted, " + Table.size(gone.stream().mapToLong(BackupSet::bytes).sum()) + "; "
            + kept.size() + " full backups stay");
      }
    });
  }

  private static boolean isNeeded(BackupSet set, List<BackupSet> kept) {
    if (!set.isComplete())
      return BackupSet.time(set.fromTs()).isAfter(Instant.now().minus(ABANDONED))
          || !set.full() && follows(set, Long.MAX_VALUE, kept);
    return set.full() ? kept.contains(set) : follows(set, set.untilTs(), kept);
  }

  private static boolean follows(BackupSet set, long untilTs, List<BackupSet> kept) {
    return kept.stream().anyMatch(full -> full.chain().equals(set.chain()) && full.untilTs() < untilTs);
  }
}
