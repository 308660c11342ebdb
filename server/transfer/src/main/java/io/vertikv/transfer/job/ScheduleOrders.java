package io.vertikv.transfer.job;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.standby.PrimaryAccess;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Carries out JOB SCHEDULE, JOB UNSCHEDULE and JOB EXPORT-SCHEDULE. Any thread; nothing here blocks. */
final class ScheduleOrders {
  private static final CommandError STANDBY = new CommandError(
      "ERR this cluster is a standby, which takes the schedule from its primary; set it there");

  private final JobNode node;
  private final JobHost host;
  private final JobRecords records;
  private final PrimaryAccess roles;
  private final BiFunction<String, JobOrder, Job> newJob;

  ScheduleOrders(JobNode node, JobHost host, JobRecords records, PrimaryAccess roles,
      BiFunction<String, JobOrder, Job> newJob) {
    this.node = node;
    this.host = host;
    this.records = records;
    this.roles = roles;
    this.newJob = newJob;
  }

  /** Replies with the id of the job that checks the target, or with OK if the plan is in force without one. */
  void set(ScheduleRequest request, Consumer<RespReply> done) {
    if (!roles.known().isPrimary()) throw STANDBY;
    String id = request.id().isEmpty() ? JobService.newId(node.runtime()) : request.id();
    Consumer<CommandError> told = JobService.replying(done,
        () -> records.current().jobs().stream().anyMatch(job -> job.id().equals(id))
            ? RespReply.bulk(id)
            : RespReply.OK);
    node.cipher().prepare(() -> {
      SchedulePlan plan = request.plan()
          .withSealed(request.secrets().equals(TargetSecrets.NONE) ? "" : request.secrets().seal(node.cipher()));
      Job check = newJob.apply(id, plan.order(request.forced() ? ScheduleStep.FORCED_SET : ScheduleStep.SET));
      records.change(board -> request.forced() && mayBeRefusedAsCopy(board.schedule().run())
          ? ScheduleChanges.setAfterCheck(board, check)
          : ScheduleChanges.set(board, check, this::opensAlike), told);
    });
  }

  /** Only the check overrides that refusal, which the present job may still be waiting for. @param run null: there is none */
  private boolean mayBeRefusedAsCopy(ScheduleRun run) {
    return run != null && node.folder().isCopiedAfter(run.goodMark());
  }

  private boolean opensAlike(JobTarget one, JobTarget other) {
    return one.withSealed("").equals(other.withSealed("")) && opened(one).equals(opened(other));
  }

  private Optional<String> opened(JobTarget target) {
    return target.sealed().isEmpty() ? Optional.of("") : node.cipher().decrypt(target.sealed());
  }

  /** A standby only forgets its copy, and then takes the primary's plan again. */
  void end(Consumer<RespReply> done) {
    boolean follows = roles.known().follows();
    long wallMillis = host.loop().wallMillis();
    records.change(board -> {
      BackupSchedule schedule = board.schedule();
      if (follows) return ScheduleChanges.end(board, schedule.copyOf(0, null));
      // The revision of a cluster that lacks its former primary's plan must pass that plan's, so that both end it.
      boolean isEnded = schedule.plan() == null && schedule.copyProblem().isEmpty();
      return ScheduleChanges.end(board, isEnded ? schedule : schedule.ended(wallMillis));
    }, JobService.replying(done, () -> RespReply.OK));
  }

  void export(Consumer<RespReply> done) {
    node.cipher().prepare(() -> records.shared().refresh(host.loop(),
        JobService.replying(done,
            () -> RespReply.bulk(ScheduleExport.of(records.current().schedule(), node.cipher()).encode()))));
  }
}
