package io.vertikv.tools.backup;

import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.tools.load.ClusterOptions;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.job.JobClient;
import io.vertikv.transfer.job.JobOptions;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options that make a backup or a restore a job of the cluster. */
final class OnNodesOptions {
  @Option(names = "--on-nodes",
      description = "Let all nodes do the work, as a job that outlasts this command and any node. "
          + "STORAGE is an absolute folder that the nodes share, or on S3. Limits then apply to each node.")
  private boolean onNodes;

  @Option(names = "--detach", description = "With --on-nodes: print the job's id and return; see backup jobs.")
  private boolean detaches;

  @Option(names = "--cpu-percent", paramLabel = "N",
      description = "With --on-nodes: the share of each node's processors. "
          + "By default " + JobOptions.BACKUP_CPU_PERCENT + " for a backup, and 100 for a restore.")
  private Integer cpuPercent;

  @Option(names = "--send-credentials",
      description = "With --on-nodes: give the job this command's credentials for S3. Otherwise each node uses its own.")
  private boolean sendsCredentials;

  /** @throws IllegalArgumentException an option needs --on-nodes */
  boolean isWanted() {
    if (!onNodes && (detaches || cpuPercent != null || sendsCredentials))
      throw new IllegalArgumentException("--detach, --cpu-percent and --send-credentials need --on-nodes");
    return onNodes;
  }

  /** Submits the job, and follows it unless the command detaches. @param ofKind the options of this kind of job */
  void run(ClusterJobs.JobKind kind, StorageOptions where, Map<String, String> ofKind, ClusterOptions cluster,
      Report report)
      throws IOException {
    Map<String, String> options = where.forJob(sendsCredentials);
    options.putAll(ofKind);
    if (cpuPercent != null && (cpuPercent < 1 || cpuPercent > 100))
      throw new IllegalArgumentException("--cpu-percent must be from 1 to 100");
    if (cpuPercent != null) options.put("cpu-percent", cpuPercent.toString());
    try (ClusterLink link = new ClusterLink(cluster.connect())) {
      JobClient jobs = new JobClient(link);
      report.ifStopped("The job may have begun; see backup jobs list.");
      String id = jobs.submit(kind, where.location(), options);
      report.say("job " + id);
      if (detaches) showWarnings(jobs, id, report);
      else BackupJobsCommand.follow(jobs, id, report);
    }
  }

  /** The job has begun, so the command must not fail any more. */
  private static void showWarnings(JobClient jobs, String id, Report report) {
    try {
      jobs.showWarnings(id, report);
    } catch (IOException unread) {
      report.warn("the job's warnings are not known; see backup jobs follow: " + unread.getMessage());
    }
  }
}
