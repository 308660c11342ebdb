package io.vertikv.tools.backup;

import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.tools.ctl.JobsText;
import io.vertikv.tools.load.ClusterOptions;
import io.vertikv.tools.load.Reports;
import io.vertikv.tools.load.SizeOptions;
import io.vertikv.transfer.backup.BackupChain;
import io.vertikv.transfer.backup.BackupCheck;
import io.vertikv.transfer.backup.BackupPrune;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.BackupWriter;
import io.vertikv.transfer.backup.CopyPace;
import io.vertikv.transfer.backup.OtherRestores;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.job.JobClient;
import io.vertikv.transfer.job.JobOrder;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code vertikv backup}. */
@Command(name = "backup", sortOptions = false, header = "Back up a running cluster; list, check and prune backups.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {RestoreCommand.class, BackupJobsCommand.class, BackupScheduleCommand.class})
public final class BackupCommand implements Callable<Integer> {
  private static final int THREADS_MAX = 64;
  private static final int HOURS_MAX = 31 * 24;

  /** How data is read. */
  static final class Reading {
    @Option(names = "--threads", paramLabel = "N", defaultValue = "4",
        description = "Number of regions to read in parallel, by default ${DEFAULT-VALUE}.")
    private int threads;

    @Option(names = "--mib-per-second", paramLabel = "N", defaultValue = "64",
        converter = SizeOptions.InMebibytes.class,
        description = "Rate limit, before compression; 0: no limit. By default ${DEFAULT-VALUE}.")
    private double rate;

    private long bytesPerSecond() { return (long) Math.ceil(rate * (1 << 20)); }

    @Option(names = "--keep-changes", paramLabel = "HOURS", defaultValue = "48",
        description = "For a new chain: how long the cluster keeps changes for the "
            + "next incremental backup. By default ${DEFAULT-VALUE}.")
    private int hours;

    private void check() {
      if (threads < 1 || threads > THREADS_MAX)
        throw new IllegalArgumentException("--threads must be from 1 to " + THREADS_MAX);
      if (!(rate >= 0)) throw new IllegalArgumentException("--mib-per-second must not be negative");
      if (hours < 1 || hours > HOURS_MAX)
        throw new IllegalArgumentException("--keep-changes must be from 1 to " + HOURS_MAX);
    }

    /** Returns the values as options of JOB BACKUP. */
    Map<String, String> forJob(boolean incremental) {
      check();
      return Map.of("threads", Integer.toString(threads), "bytes-per-second",
          Long.toString(bytesPerSecond()), "keep-changes", Integer.toString(hours), "incremental",
          incremental ? "yes" : "no");
    }

    BackupChain chain(RespLink.Opener cluster, ClusterLink link, BackupStorage storage, Report report)
        throws IOException {
      check();
      report.ifStopped("A backup that is not reported above may be incomplete; see backup list. "
          + "An incomplete one is never restored, and prune deletes it after a day.");
      BackupWriter writer = new BackupWriter(cluster, storage, threads,
          CopyPace.atRate(bytesPerSecond(), cluster.runtime()), report);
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
      description = "Write a snapshot of all data, or the changes since the last backup.")
  int create(@Mixin StorageOptions where,
      @Option(names = "--incremental",
          description = "Write only the changes. If the cluster has not kept them, "
              + "write a full backup and keep the changes from then on.") boolean incremental,
      @Mixin Reading reading, @Mixin OnNodesOptions job, @Mixin ClusterOptions options) {
    return Reports.run(spec.commandLine(), report -> {
      if (job.isWanted()) {
        job.run(ClusterJobs.JobKind.BACKUP, where, reading.forJob(incremental), options, report);
        return;
      }
      RespLink.Opener cluster = options.connect().allowingOom();
      try (BackupStorage storage = where.open(report); ClusterLink link = new ClusterLink(cluster)) {
        BackupChain chain = reading.chain(cluster, link, storage, report);
        if (incremental) chain.increment();
        else chain.full();
      }
    });
  }

  @Command(name = "archive", sortOptions = false,
      description = "Write the changes continuously until stopped, for a restore to any point in time.")
  int archive(@Mixin StorageOptions where,
      @Option(names = "--interval", paramLabel = "SECONDS", defaultValue = "10",
          description = "Time between rounds, and so the most that a disaster can lose. By default ${DEFAULT-VALUE}.") int seconds,
      @Mixin Reading reading, @Mixin ClusterOptions options) {
    return Reports.run(spec.commandLine(), report -> {
      if (seconds < 1) throw new IllegalArgumentException("--interval must be at least 1");
      RespLink.Opener cluster = options.connect().allowingOom();
      try (BackupStorage storage = where.open(report); ClusterLink link = new ClusterLink(cluster)) {
        reading.chain(cluster, link, storage, report).archive(Duration.ofSeconds(seconds));
      }
    });
  }

  @Command(name = "unschedule", sortOptions = false,
      description = "End the schedule, cancel its present job and release its retention lease. The backups stay.")
  int unschedule(@Mixin ClusterOptions options) {
    return Reports.run(spec.commandLine(), report -> {
      try (ClusterLink link = new ClusterLink(options.connect())) {
        report.ifStopped("The schedule may have ended; see backup status.");
        new JobClient(link).unschedule();
        report.say(CopyState.isStandby(link)
            ? "this standby takes its primary's schedule again; end that one at the primary"
            : "the schedule has ended, and its backups stay");
      }
    });
  }

  @Command(name = "status", sortOptions = false,
      description = "Show the schedule, the last good backup, the present job and the last failure.")
  int status(@Mixin ClusterOptions options) {
    return Reports.run(spec.commandLine(), _ -> {
      try (ClusterLink link = new ClusterLink(options.connect())) {
        JobsText.print(new JobClient(link).status(), spec.commandLine().getOut());
      }
    });
  }

  @Command(name = "accept-restore", sortOptions = false,
      description = "Let clients and backups use the partial data that a failed restore has left.")
  int acceptRestore(@Mixin ClusterOptions options) {
    return Reports.run(spec.commandLine(), report -> {
      try (ClusterLink link = new ClusterLink(CopyState.restoring(options.connect().allowingOom()))) {
        if (new JobClient(link).active().filter(job -> job.getString("kind").equals(JobOrder.RESTORE)).isPresent())
          throw new IOException("a restore job has not ended. Nothing was done; see backup jobs");
        new OtherRestores(link, report).requireNone("");
        report.say(CopyState.endRestore(link) ? "the data is accepted as it is" : "no restore is unfinished");
      }
    });
  }

  @Command(name = "list", description = "List the full backups, and the latest time that each can be restored to.")
  int list(@Mixin StorageOptions where) {
    return Reports.run(spec.commandLine(), report -> {
      try (BackupStorage storage = where.open(report)) {
        new BackupList(storage, report).print(spec.commandLine().getOut());
      }
    });
  }

  @Command(name = "verify",
      description = "Read all complete backups, and check their checksums, their values and that no changes are missing between them.")
  int verify(@Mixin StorageOptions where) {
    return Reports.run(spec.commandLine(), report -> {
      try (BackupStorage storage = where.open(report)) {
        report.ifStopped("Not all backups were checked.");
        BackupCheck.run(storage, report);
      }
    });
  }

  @Command(name = "prune",
      description = "Verify the newest full backups and their changes. Then delete "
          + "older backups, and incomplete ones over a day old.")
  int prune(@Mixin StorageOptions where,
      @Option(names = "--keep", required = true, paramLabel = "N",
          description = "Number of intact full backups to keep of each cluster or history.") int keep) {
    return Reports.run(spec.commandLine(), report -> {
      if (keep < 1) throw new IllegalArgumentException("--keep must be at least 1");
      try (BackupStorage storage = where.open(report)) {
        BackupPrune.run(storage, keep, report);
      }
    });
  }
}
