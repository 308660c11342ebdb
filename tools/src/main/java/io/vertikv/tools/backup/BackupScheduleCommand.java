package io.vertikv.tools.backup;

import io.vertikv.tools.ctl.JobsText;
import io.vertikv.tools.load.ClusterOptions;
import io.vertikv.tools.load.Reports;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.job.JobClient;
import io.vertikv.transfer.job.JobOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code vertikv backup schedule}. */
@Command(name = "schedule", sortOptions = false,
    description = "Let the cluster take and prune backups by itself, after all nodes have tried the storage. STORAGE is an absolute "
        + "folder that the nodes share, or on S3. Limits apply to each node. The command replaces the present schedule.")
final class BackupScheduleCommand implements Callable<Integer> {
  /** Reads a time. The unit is required, because a mistaken one would delete backups early. */
  static final class IntervalConverter implements CommandLine.ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      if (!text.matches("\\d{1,9}[smhd]"))
        throw new CommandLine.TypeConversionException("give a number and s, m, h or d, as in 15m");
      return Duration.parse((text.endsWith("d") ? "P" : "PT") + text);
    }
  }

  @Spec
  private CommandLine.Model.CommandSpec spec;
  @Mixin
  private StorageOptions where;
  @Option(names = "--full-every", required = true, paramLabel = "TIME", converter = IntervalConverter.class,
      description = "From the start of one full backup to the next, such as 1d or 12h. The first begins at once.")
  private Duration full;
  @Option(names = "--incremental-every", paramLabel = "TIME", converter = IntervalConverter.class,
      description = "The same for incremental backups, such as 15m or 30s. By default there are none.")
  private Duration incremental;
  @Option(names = "--keep", required = true, paramLabel = "N",
      description = "Number of intact full backups of this cluster to keep.")
  private int keep;
  @Option(names = "--force",
      description = "Accept another storage, a shorter retention, the end of incremental backups, "
          + "a storage that another cluster's schedule uses, or data folders that were copied here.")
  private boolean force;
  @Option(names = "--cpu-percent", paramLabel = "N", defaultValue = "" + JobOptions.BACKUP_CPU_PERCENT,
      description = "The share of each node's processors, by default ${DEFAULT-VALUE}.")
  private int cpuPercent;
  @Option(names = "--send-credentials",
      description = "Give the schedule this command's credentials for S3. Otherwise each node uses its own.")
  private boolean sendsCredentials;
  @Mixin
  private BackupCommand.Reading reading;
  @Mixin
  private ClusterOptions cluster;

  @Override
  public Integer call() {
    return Reports.run(spec.commandLine(), report -> {
      Map<String, String> options = options();
      try (ClusterLink link = new ClusterLink(cluster.connect())) {
        JobClient jobs = new JobClient(link);
        report.ifStopped("The schedule may still come into force; see backup status.");
        jobs.schedule(where.location(), options, report);
        report.say("the schedule is set");
        JobsText.print(jobs.status(), spec.commandLine().getOut());
      }
    });
  }

  private Map<String, String> options() throws IOException {
    if (keep < 1) throw new IllegalArgumentException("--keep must be at least 1");
    Map<String, String> options = where.forJob(sendsCredentials);
    options.putAll(reading.forJob(false));
    options.remove("incremental");
    options.putAll(Map.of("full-every", Long.toString(full.toSeconds()), "keep", Integer.toString(keep), "cpu-percent",
        Integer.toString(cpuPercent), "force", force ? "yes" : "no"));
    if (incremental != null) options.put("incremental-every", Long.toString(incremental.toSeconds()));
    return options;
  }
}
