package io.vertikv.tools.backup;

import io.vertikv.server.copy.ClusterLink;
import io.vertikv.server.copy.RespLink;
import io.vertikv.tools.ctl.Table;
import io.vertikv.tools.load.ClusterOptions;
import io.vertikv.tools.load.Report;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code vertikv backup}. */
@Command(name = "backup", sortOptions = false, header = "Back up a running cluster; list, check and prune backups.",
    synopsisSubcommandLabel = "COMMAND", subcommands = RestoreCommand.class)
public final class BackupCommand implements Callable<Integer> {
  private static final int THREADS_MAX = 64;
  private static final int HOURS_MAX = 31 * 24;

  /** How data is read. */
  static final class Reading {
    @Option(names = "--threads", paramLabel = "N", defaultValue = "4",
        description = "Regions that are read at once, by default ${DEFAULT-VALUE}.")
    private int threads;

    @Option(names = "--mib-per-second", paramLabel = "N", defaultValue = "64",
        description = "At most, before packing; 0: no limit. By default ${DEFAULT-VALUE}.")
    private double rate;

    @Option(names = "--keep-changes", paramLabel = "HOURS", defaultValue = "48",
        description = "For a new chain: so long the cluster keeps its changes for the next increment. By default ${DEFAULT-VALUE}.")
    private int hours;

    BackupChain chain(RespLink.Opener cluster, ClusterLink link, BackupStorage storage, Report report) {
      if (threads < 1 || threads > THREADS_MAX)
        throw new IllegalArgumentException("--threads must be from 1 to " + THREADS_MAX);
      if (!(rate >= 0)) throw new IllegalArgumentException("--mib-per-second must not be negative");
      if (hours < 1 || hours > HOURS_MAX)
        throw new IllegalArgumentException("--keep-changes must be from 1 to " + HOURS_MAX);
      BackupWriter writer = new BackupWriter(cluster, storage, threads, new ReadThrottle(rate * (1 << 20)), report);
      return new BackupChain(writer, storage, link, Duration.ofHours(hours), report);
    }
  }

  @Spec
  private CommandLine.Model.CommandSpec spec;

  @Option(names = {"-h", "--help"}, usageHelp = true, scope = CommandLine.ScopeType.INHERIT,
      description = "Show this help.")
  private boolean help;

  @Override
  public Integer call() { throw new CommandLine.ParameterException(spec.commandLine(), "A command is needed."); }

  @Command(name = "create", sortOptions = false,
      description = "Write all data of one moment, or what has changed since the last backup.")
  int create(@Mixin StorageOptions where,
      @Option(names = "--incremental",
          description = "Only the changes. Where the cluster has not kept them: a full backup, from which on it does.") boolean incremental,
      @Mixin Reading reading, @Mixin ClusterOptions options) {
    return Report.of(spec.commandLine(), report -> {
      RespLink.Opener cluster = options.connect();
      try (BackupStorage storage = where.open(report); ClusterLink link = new ClusterLink(cluster)) {
        BackupChain chain = reading.chain(cluster, link, storage, report);
        if (incremental) chain.increment();
        else chain.full();
      }
    });
  }

  @Command(name = "archive", sortOptions = false,
      description = "Write the changes again and again, until it is stopped. Then any moment can be restored.")
  int archive(@Mixin StorageOptions where,
      @Option(names = "--interval", paramLabel = "SECONDS", defaultValue = "10",
          description = "So much a disaster may cost, by default ${DEFAULT-VALUE}.") int seconds,
      @Mixin Reading reading, @Mixin ClusterOptions options) {
    return Report.of(spec.commandLine(), report -> {
      if (seconds < 1) throw new IllegalArgumentException("--interval must be at least 1");
      RespLink.Opener cluster = options.connect();
      try (BackupStorage storage = where.open(report); ClusterLink link = new ClusterLink(cluster)) {
        reading.chain(cluster, link, storage, report).archive(Duration.ofSeconds(seconds));
      }
    });
  }

  @Command(name = "list", description = "Print the full backups, and until when each can be carried on.")
  int list(@Mixin StorageOptions where) {
    return Report.of(spec.commandLine(), report -> {
      try (BackupStorage storage = where.open(report)) {
        list(storage, report);
      }
    });
  }

  private static void list(BackupStorage storage, Report report) throws IOException {
    List<BackupSet> all = BackupSet.atLeastOneIn(storage);
    Table table = new Table("backup", "as of", "size", "any moment until", "sets of changes", "their size", "cluster");
    for (BackupSet set : all) {
      if (!set.isComplete()) table.row(set.id(), BackupSet.time(set.fromTs()), Table.size(set.bytes()), "incomplete");
      if (!set.isComplete() || !set.full()) continue;
      RestorePlan plan = RestorePlan.from(set, all, Long.MAX_VALUE);
      try {
        table.row(set.id(), BackupSet.time(set.fromTs()), Table.size(set.bytes()), BackupSet.time(plan.untilTs()),
            plan.changes().size(), Table.size(plan.changes().stream().mapToLong(BackupSet::bytes).sum()),
            BackupManifest.of(set, storage).cluster());
        plan.gap(all, Long.MAX_VALUE).ifPresent(gap -> report.warn("after " + set.id() + ", " + gap));
      } catch (DamagedBackup damage) {
        table.row(set.id(), BackupSet.time(set.fromTs()), Table.size(set.bytes()), "damaged");
        report.warn(damage.getMessage());
      }
    }
    table.print(report.out());
    report.out().flush();
  }

  @Command(name = "verify",
      description = "Read all complete backups, and check their checksums, their values and that no changes are missing between them.")
  int verify(@Mixin StorageOptions where) {
    return Report.of(spec.commandLine(), report -> {
      try (BackupStorage storage = where.open(report)) {
        BackupCheck.run(storage, report);
      }
    });
  }

  @Command(name = "prune",
      description = "Verify the newest full backups and the changes after them; then delete older ones, and what was broken off a day ago.")
  int prune(@Mixin StorageOptions where,
      @Option(names = "--keep", required = true, paramLabel = "N",
          description = "How many intact full backups stay, of each cluster.") int keep) {
    return Report.of(spec.commandLine(), report -> {
      if (keep < 1) throw new IllegalArgumentException("--keep must be at least 1");
      try (BackupStorage storage = where.open(report)) {
        BackupPrune.run(storage, keep, report);
      }
    });
  }
}
