package io.vertikv.transfer.job;

import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One term of a job's coordinator, on a thread of its own. It either runs the job until the outcome is final, or cleans up. The cleanup
 * takes a new claim, whose token stops all attempts. A term that ends early is followed by a new one too. Any thread.
 */
final class JobCoordinator {
  private static final Logger LOG = LoggerFactory.getLogger(JobCoordinator.class);
  private static final long RETRY_PAUSE_MILLIS = 500;
  /** A worker that waits for a storage without an end must not keep the job from ending. */
  private static final long WORKERS_STOP_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final JobNode node;
  private final JobHost host;
  private final JobRecords records;
  private final WorkLink workers;
  private final Job job;
  private final JobLog log;
  private final Report report;
  private final CopyRuntime.Task thread;
  private volatile boolean stopped;
  private volatile boolean ended;

  /** Starts the term. @param job as this node has claimed it. @param whenEnded runs on the term's thread */
  JobCoordinator(JobNode node, JobHost host, JobRecords records, WorkLink workers, Job job, Runnable whenEnded) {
    this.node = node;
    this.host = host;
    this.records = records;
    this.workers = workers;
    this.job = job;
    log = new JobLog(job);
    report = new Report(log, node.runtime()::nanoTime, Math.max(0, host.loop().wallMillis() - job.submittedMillis()));
    thread = node.runtime().start("job " + job.id(), () -> {
      try {
        run();
      } finally {
        ended = true;
        whenEnded.run();
      }
    });
  }

  /** False if the job needs another term, or none. */
  boolean fits(Job now) {
    return holds(now) && now.isDecided() == job.isDecided();
  }

  private boolean holds(Job now) { return now.claim().token() == job.claim().token(); }

  boolean hasEnded() { return ended; }

  void stop() {
    stopped = true;
    thread.interrupt();
  }

  /** Blocks. Shows the other nodes that this one coordinates, and how far the job is. */
  void pulse() throws IOException {
    update(UnaryOperator.identity());
  }

  /** The progress is read within the transaction, so that an older one never replaces a newer one. */
  private void update(UnaryOperator<Job> change) throws IOException {
    records.change(board -> board.withActive(this::holds,
        now -> change.apply(now.afterPulse(log.now().withLosses(report.losses())))));
  }

  private void run() {
    try (JobTerm term = new JobTerm(node, records, workers, job, log, report)) {
      if (job.isDecided()) cleanUp(term);
      else work(term);
    } catch (IOException | RuntimeException failure) {
      if (!stopped) prepareNextTerm(failure);
    }
  }

  private void prepareNextTerm(Exception failure) {
    LOG.warn("job {} goes on from its records: {}", job.id(), failure.toString());
    log.doing("trying again after: " + JobFailure.of(failure).cause());
    try {
      pulse();
      node.runtime().pause(RETRY_PAUSE_MILLIS);
    } catch (IOException unrecorded) {
      LOG.debug("the progress of job {} was not recorded", job.id(), unrecorded);
    }
  }

  private JobProgram programFor(JobTerm term) {
    return switch (job.order().goal()) {
      case JobOrder.BackUp goal -> new BackupProgram(term, goal, host.routes().get());
      case JobOrder.RestoreTo goal -> new RestoreProgram(term, goal);
      case JobOrder.Scheduled goal -> switch (goal.step()) {
        case SET, FORCED_SET, TAKE_OVER -> new TargetCheck(term, node, records, goal.step());
        case FULL, INCREMENTAL -> new ScheduledBackup(term, node, records, goal, host.routes().get());
        case PRUNE -> new ScheduledPrune(term, host, records, goal.terms());
      };
    };
  }

  private void work(JobTerm term) throws IOException {
    log.doing("preparing");
    try {
      programFor(term).run();
    } catch (IOException | RuntimeException | OutOfMemoryError thrown) {
      JobFailure failure = JobFailure.of(thrown);
      if (stopped || failure.kind() == JobFailure.CauseKind.PASSING) throw thrown;
      LOG.warn("job {} has failed", job.id(), thrown);
      update(now -> now.in(Job.JobState.FAILED, failure.cause()));
      return;
    }
    update(now -> now.in(Job.JobState.SUCCEEDED, ""));
  }

  private void cleanUp(JobTerm term) throws IOException {
    log.doing("cleaning up");
    JobCrew crew = new JobCrew(term, new UnitTask.Rest(), new JobCrew.Listener() {});
    long beganNanos = node.runtime().nanoTime();
    while (!crew.isGreeted() && node.runtime().nanoTime() - beganNanos < WORKERS_STOP_NANOS) crew.step();
    programFor(term).cleanUp();
    term.journal().erase();
    update(now -> now.endedAt(host.loop().wallMillis()));
    LOG.info("job {} has ended: {}", job.id(), job.state().label());
  }
}
