package io.vertikv.tools.backup;

import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.tools.ctl.Table;
import io.vertikv.tools.load.ClusterOptions;
import io.vertikv.tools.load.Reports;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.job.JobClient;
import io.vertikv.transfer.job.JobOrder;
import io.vertikv.transfer.load.Report;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code vertikv backup jobs}. */
@Command(name = "jobs", sortOptions = false, synopsisSubcommandLabel = "COMMAND",
    description = "List, follow, pause, resume and cancel the backups and restores that were started with --on-nodes.")
final class BackupJobsCommand implements Callable<Integer> {
  /** Names one job of a cluster. */
  static final class NamedJob {
    @Parameters(index = "0", paramLabel = "ID", description = "The job's id.")
    private String id;

    @Mixin
    private ClusterOptions cluster;
  }

  @Spec
  private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() { throw new CommandLine.ParameterException(spec.commandLine(), "A command is needed."); }

  @Command(name = "list", sortOptions = false, description = "List the present job and the last ones.")
  int list(@Mixin ClusterOptions cluster) {
    return Reports.run(spec.commandLine(), _ -> {
      Table table = new Table("job", "kind", "state", "submitted", "storage", "progress or result");
      try (ClusterLink link = new ClusterLink(cluster.connect())) {
        for (JsonObject job : new JobClient(link).list())
          table.row(job.getString("id"), job.getString("kind"), job.getString("state"),
              Instant.ofEpochMilli(job.getLong("submittedMillis")), job.getString("target"), summary(job));
      }
      table.print(spec.commandLine().getOut());
      spec.commandLine().getOut().flush();
    });
  }

  private static String summary(JsonObject job) {
    if (job.getBoolean("active")) return JobClient.progress(job);
    JsonArray lines = job.getJsonArray("lines");
    if (!job.getString("cause").isEmpty() || lines.isEmpty()) return job.getString("cause");
    long losses = job.getLong("losses");
    return lines.getJsonObject(lines.size() - 1).getString("text")
        + (losses == 0 ? "" : "; left out in all: " + losses);
  }

  @Command(name = "follow", sortOptions = false,
      description = "Print a job's progress until it ends, and exit as the command that started it would.")
  int follow(@Mixin NamedJob job) {
    return Reports.run(spec.commandLine(), report -> {
      try (ClusterLink link = new ClusterLink(job.cluster.connect())) {
        follow(new JobClient(link), job.id, report);
      }
    });
  }

  static void follow(JobClient jobs, String id, Report report) throws IOException {
    report.ifStopped("Job " + id + " goes on; see backup jobs.");
    jobs.follow(id, report);
  }

  @Command(name = "pause", sortOptions = false,
      description = "Stop a job's work. Its leases stay, and keep using disk space.")
  int pause(@Mixin NamedJob job) {
    return control(ClusterJobs.Control.PAUSE, job, "is paused");
  }

  @Command(name = "resume", sortOptions = false, description = "Let a paused job go on.")
  int resume(@Mixin NamedJob job) {
    return control(ClusterJobs.Control.RESUME, job, "goes on");
  }

  @Command(name = "cancel", sortOptions = false,
      description = "End a job. It then removes its leases and the files of an unfinished backup.")
  int cancel(@Mixin NamedJob job) {
    return control(ClusterJobs.Control.CANCEL, job, "is cancelled");
  }

  private int control(ClusterJobs.Control control, NamedJob job, String outcome) {
    return Reports.run(spec.commandLine(), report -> {
      try (ClusterLink link = new ClusterLink(job.cluster.connect())) {
        report.ifStopped("The order may have reached the cluster; see backup jobs list.");
        JobClient jobs = new JobClient(link);
        boolean restores = jobs.job(job.id).getString("kind").equals(JobOrder.RESTORE);
        jobs.control(control, job.id);
        report.say("job " + job.id + " " + outcome);
        if (restores && control != ClusterJobs.Control.RESUME)
          report.warn(
              "if the restore has begun to load, clients get LOADING until " + (control == ClusterJobs.Control.PAUSE
                  ? "it is resumed and has finished"
                  : "you restore again, with --replace, or run backup accept-restore"));
      }
    });
  }
}
