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
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;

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
    Map<String, String> options = where.forJob();
    options.putAll(ofKind);
    if (cpuPercent != null && (cpuPercent < 1 || cpuPercent > 100))
      throw new IllegalArgumentException("--cpu-percent must be from 1 to 100");
    if (cpuPercent != null) options.put("cpu-percent", cpuPercent.toString());
    if (sendsCredentials && !where.isS3())
      throw new IllegalArgumentException("--send-credentials needs s3://BUCKET/PREFIX");
    if (sendsCredentials) addCredentials(options);
    try (ClusterLink link = new ClusterLink(cluster.connect())) {
      JobClient jobs = new JobClient(link);
      report.ifStopped("The job may have begun; see backup jobs list.");
      String id = jobs.submit(kind, where.location(), options);
      report.say("job " + id);
      if (!detaches) BackupJobsCommand.follow(jobs, id, report);
    }
  }

  static void addCredentials(Map<String, String> options) throws IOException {
    try (DefaultCredentialsProvider sources = DefaultCredentialsProvider.builder().build()) {
      AwsCredentials found = sources.resolveCredentials();
      options.put("s3-access-key-id", found.accessKeyId());
      options.put("s3-secret-access-key", found.secretAccessKey());
      if (found instanceof AwsSessionCredentials temporary) options.put("s3-session-token", temporary.sessionToken());
    } catch (SdkException missing) {
      throw new IOException("--send-credentials: " + missing.getMessage(), missing);
    }
  }
}
