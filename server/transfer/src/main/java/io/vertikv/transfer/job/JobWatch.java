package io.vertikv.transfer.job;

import io.vertikv.transfer.copy.CopyRuntime;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one {@link JobCoordinator} running in the cluster while there is an active job: every node watches the coordinator's pulse, and
 * claims the job when that stops. Without an active job there is no thread. Any thread.
 */
final class JobWatch {
  private static final Logger LOG = LoggerFactory.getLogger(JobWatch.class);
  private static final long LOOK_MILLIS = 200;
  private static final long PULSE_NANOS = TimeUnit.SECONDS.toNanos(1);
  /** From here on the stored board is read. While that fails, the coordinator cannot write it either, and its silence does not count. */
  private static final int SILENT_LOOKS_BEFORE_READING = 15;
  private static final int LOOKS_PER_READING = 5;
  private static final int SILENT_LOOKS_MAX = 30;
  /** Each node waits up to so many looks more, so that the nodes do not all claim at once. */
  private static final int STAGGER_LOOKS = 8;

  private final JobNode node;
  private final JobHost host;
  private final JobRecords records;
  private final WorkLink workers;
  private final CopyRuntime.Signal news;
  /** Null: there is no active job. */
  private CopyRuntime.Task thread;
  private boolean serves;

  // Only the watch's thread uses the fields below.
  private JobCoordinator coordinator;
  private long pulsedNanos;
  private Job.Claim seen;
  private int silentLooks;
  private int staggerLooks;

  JobWatch(JobNode node, JobHost host, JobRecords records, WorkLink workers) {
    this.node = node;
    this.host = host;
    this.records = records;
    this.workers = workers;
    news = node.runtime().newSignal();
  }

  synchronized void start() {
    serves = !node.gateway();
    boardChanged();
  }

  synchronized void stop() {
    serves = false;
    if (thread != null) thread.interrupt();
  }

  synchronized void boardChanged() {
    if (thread != null) news.raise();
    else if (serves && records.current().active().isPresent()) thread = node.runtime().start("job watch", this::run);
  }

  /** Null: there is none, and the thread must end. */
  private synchronized Job activeJob() {
    Job job = serves ? records.current().active().orElse(null) : null;
    if (job == null) {
      if (coordinator != null) coordinator.stop();
      thread = null;
    }
    return job;
  }

  private void run() {
    for (Job job = activeJob(); job != null; job = activeJob()) {
      try {
        lookAndWait(job);
      } catch (InterruptedIOException stopping) {
        LOG.debug("the watch of job {} ends", job.id(), stopping);
      }
    }
  }

  private void lookAndWait(Job job) throws InterruptedIOException {
    try {
      look(job);
    } catch (IOException | RejectedExecutionException failure) {
      LOG.debug("the record of job {} cannot be used", job.id(), failure);
      silentLooks = 0;
    }
    news.await(LOOK_MILLIS);
  }

  private void look(Job job) throws IOException {
    if (coordinator != null && !coordinator.fits(job)) coordinator.stop();
    // A stopped term may still be writing a file, which the next one has to see.
    boolean isBusy = coordinator != null && !coordinator.hasEnded();
    if (job.claim().store() != node.store()) {
      if (isSilent(job.claim()) && !isBusy) claim(job);
    } else if (!isBusy) {
      claim(job);
    } else if (node.runtime().nanoTime() - pulsedNanos >= PULSE_NANOS) {
      pulsedNanos = node.runtime().nanoTime();
      coordinator.pulse();
    }
  }

  private boolean isSilent(Job.Claim claim) throws IOException {
    if (!claim.equals(seen)) {
      seen = claim;
      silentLooks = 0;
      staggerLooks = node.runtime().random().nextInt(STAGGER_LOOKS);
    }
    if (++silentLooks >= SILENT_LOOKS_BEFORE_READING && silentLooks % LOOKS_PER_READING == 0) records.refresh();
    return silentLooks > staggerLooks + (claim.store() == Job.Claim.NOBODY ? 0 : SILENT_LOOKS_MAX);
  }

  /** Does nothing if the claim has changed since the job was looked at. */
  private void claim(Job job) throws IOException {
    long token = node.runtime().random().nextLong(1, Long.MAX_VALUE);
    records.change(board -> board.withActive(now -> now.id().equals(job.id()) && now.claim().equals(job.claim()),
        now -> now.claimedBy(node.store(), token)));
    Job claimed = records.current().claimedWith(token).orElse(null);
    if (claimed == null) return;
    if (job.claim().store() != node.store()) LOG.info("this node takes over the coordination of job {}", job.id());
    pulsedNanos = node.runtime().nanoTime();
    coordinator = new JobCoordinator(node, host, records, workers, claimed, news::raise);
  }
}
