package io.vertikv.transfer.job;

import io.vertikv.transfer.load.Report;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects a coordinator's progress and lines for the next pulse. Any thread. */
final class JobLog implements Report.Lines {
  private static final Logger LOG = LoggerFactory.getLogger(JobLog.class);

  private final String job;
  private JobProgress progress;

  JobLog(Job job) {
    this.job = job.id();
    progress = job.progress();
  }

  synchronized JobProgress now() { return progress; }

  synchronized void doing(String activity) { progress = progress.doing(activity); }

  synchronized void doing(String activity, int percent, long bytes, long secondsLeft) {
    progress = progress.doing(activity, percent, bytes, secondsLeft);
  }

  @Override
  public void say(String line) {
    LOG.info("job {}: {}", job, line);
    add(false, line);
  }

  /** The line about a user who stays as it is has the hashes of that user's passwords, which JOB LIST and the log must not show. */
  @Override
  public void warn(String line) {
    String shown = line.replaceAll(" [#$]\\p{XDigit}{64}\\S*", "");
    LOG.warn("job {}: {}", job, shown);
    add(true, shown);
  }

  private synchronized void add(boolean warning, String line) { progress = progress.withLine(warning, line); }

  @Override
  public void progress(long seconds, String line) { doing(line); }
}
