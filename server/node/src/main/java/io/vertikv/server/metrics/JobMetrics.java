package io.vertikv.server.metrics;

import static io.vertikv.server.metrics.MetricFamily.gauge;

import io.vertikv.transfer.job.Job;
import io.vertikv.transfer.job.JobProgress;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The metrics of the cluster's jobs and of its backup schedule. All nodes show the same figures. */
final class JobMetrics {
  private static final double MILLIS_PER_SECOND = 1e3;

  static final List<MetricFamily<?>> ALL = List.of(
      gauge("vertikv_job_active", "1 while a job of the cluster runs or is paused.",
          now -> now.jobs().running().isPresent() ? 1 : 0),
      gauge("vertikv_job_progress_percent", "How much of the job's present phase is done; -1: not known.",
          ofProgress(JobProgress::percent)),
      gauge("vertikv_job_remaining_seconds", "Estimated time left in that phase; -1: not known.",
          ofProgress(JobProgress::secondsLeft)),
      gauge("vertikv_job_last_failure_timestamp_seconds", "Unix time of the last failed job on record; 0: none.",
          now -> now.jobs().lastFailure().map(Job::endedMillis).orElse(0L) / MILLIS_PER_SECOND),
      gauge("vertikv_backup_scheduled", "1 if the cluster has a backup schedule, also as a standby.",
          now -> now.jobs().isScheduled() ? 1 : 0),
      gauge("vertikv_backup_schedule_age_seconds",
          "Age of the last good scheduled backup, or of the schedule if it has none.",
          now -> now.jobs().backupAgeMillis() / MILLIS_PER_SECOND),
      gauge("vertikv_backup_schedule_age_max_seconds",
          "The highest age that the schedule explains; 0: this cluster runs none.",
          now -> now.jobs().backupAgeMillisMax() / MILLIS_PER_SECOND),
      gauge("vertikv_backup_schedule_failures", "Failures in a row of one kind of scheduled job.",
          now -> now.jobs().failures()),
      gauge("vertikv_backup_schedule_damaged", "Full backups that the last scheduled prune found damaged.",
          now -> now.jobs().damaged()),
      gauge("vertikv_backup_schedule_copy_failed",
          "1 if this cluster's schedule is not that of its present or former primary.",
          now -> now.jobs().hasCopyProblem() ? 1 : 0));

  private JobMetrics() {}

  private static ToDoubleFunction<ServerReadings> ofProgress(ToDoubleFunction<JobProgress> figure) {
    return now -> now.jobs().running().map(job -> figure.applyAsDouble(job.progress()))
        .orElse((double) JobProgress.UNKNOWN);
  }
}
