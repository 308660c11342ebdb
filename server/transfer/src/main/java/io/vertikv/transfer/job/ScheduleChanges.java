package io.vertikv.transfer.job;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** The changes of a {@link JobBoard} that concern both its schedule and its jobs. Each runs within the board's transaction. */
final class ScheduleChanges {
  private ScheduleChanges() {}

  /**
   * Submits a step that a node has found due. If another node was first, or anything else has changed the schedule, nothing happens.
   *
   * @param seen from which the node has decided
   */
  static JobBoard submitDue(JobBoard board, BackupSchedule seen, Job job) {
    if (board.active().isPresent() || !board.schedule().equals(seen)) return board;
    ScheduleRun begun = seen.run().begun(ScheduleStep.of(job).orElseThrow(), job.submittedMillis());
    return withoutRepetitions(board).withSubmitted(job).withSchedule(seen.withRun(begun));
  }

  /** The history keeps the latest scheduled job of each step and outcome, so that frequent backups do not displace all other jobs. */
  private static JobBoard withoutRepetitions(JobBoard board) {
    Set<Map.Entry<ScheduleStep, Job.JobState>> seen = new HashSet<>();
    List<Job> kept = new ArrayList<>();
    for (Job job : board.jobs()) {
      ScheduleStep step = ScheduleStep.of(job).orElse(null);
      // An operator's command may still be following a check.
      if (step == null || step.setsPlan() || seen.add(Map.entry(step, job.state()))) kept.add(job);
    }
    return new JobBoard(board.number(), List.copyOf(kept), board.schedule());
  }

  /**
   * Submits the check of an operator's plan. While another job is active, a plan that needs no check is put in force at once.
   *
   * @param opensAlike whether two targets have the same settings and secrets
   * @throws CommandError backups would be lost and the check is not forced, or another job is in the way
   */
  static JobBoard set(JobBoard board, Job check, BiPredicate<JobTarget, JobTarget> opensAlike) {
    if (board.jobs().stream().anyMatch(job -> job.id().equals(check.id()))) return board;
    SchedulePlan next = SchedulePlan.of(check.order());
    SchedulePlan present = board.schedule().plan();
    if (present == null) return board.withSubmitted(check);
    Optional<String> loss = next.lossAfter(present);
    if (loss.isPresent() && ScheduleStep.of(check).orElseThrow() != ScheduleStep.FORCED_SET)
      throw new CommandError("ERR " + loss.get() + ". Nothing was changed; --force accepts that");
    Job active = board.active().orElse(null);
    if (active == null || isCheck(active) || board.schedule().run() == null
        || needsCheck(board.schedule().run(), check) || !opensAlike.test(present.target(), next.target()))
      return board.withSubmitted(check);
    // A prune that is under way would delete what the new plan keeps.
    JobBoard stopped = next.terms().keep() > present.terms().keep() ? cancel(board, ScheduleStep.PRUNE::equals) : board;
    return stopped.withSchedule(board.schedule().set(next, check.submittedMillis()));
  }

  /** As {@link #set}, but the plan always waits for its check. */
  static JobBoard setAfterCheck(JobBoard board, Job check) {
    return set(board, check, (_, _) -> false);
  }

  /** Only the check takes back the storage. */
  private static boolean needsCheck(ScheduleRun run, Job check) {
    return run.failing().isPresent() && ScheduleStep.of(check).orElseThrow() == ScheduleStep.FORCED_SET;
  }

  /**
   * Suspends the schedule of a primary that a switchover has made a standby. A last incremental backup stores the changes up to
   * the switchover; the chain's lease is dropped after that job.
   */
  static JobBoard handOver(JobBoard board, Job last) {
    if (board.active().isPresent()) return cancel(board, _ -> true);
    return withoutRepetitions(board).withSubmitted(last).withSchedule(board.schedule().suspended());
  }

  private static boolean isCheck(Job job) { return ScheduleStep.of(job).filter(ScheduleStep::setsPlan).isPresent(); }

  /** Replaces the schedule by one that does not run here, and cancels its job. */
  static JobBoard stop(JobBoard board, BackupSchedule next) {
    return cancel(board, _ -> true).withSchedule(next);
  }

  /** An operator's order. @throws CommandError the job that is ending would put a plan in force afterwards */
  static JobBoard end(JobBoard board, BackupSchedule next) {
    if (board.active().filter(job -> isCheck(job) && job.state() == Job.JobState.SUCCEEDED).isPresent())
      throw new CommandError(ErrorKind.TRY_AGAIN, "a schedule is just being set");
    return stop(board, next);
  }

  private static JobBoard cancel(JobBoard board, Predicate<ScheduleStep> steps) {
    return board.withActive(job -> ScheduleStep.of(job).filter(steps).isPresent(),
        job -> job.in(Job.JobState.CANCELLED, ""));
  }
}
