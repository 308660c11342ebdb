package io.vertikv.transfer.job;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/** What operators see of the jobs and the schedule, as one node knows them. It has no secrets. Any thread. */
public final class JobsStatus {
  private final JobBoard board;
  private final BackupSchedule schedule;
  /** Null: this cluster runs no schedule. */
  private final ScheduleRun run;
  private final LongUnaryOperator ageMillis;

  JobsStatus(JobBoard board, LongUnaryOperator ageMillis) {
    this.board = board;
    this.ageMillis = ageMillis;
    schedule = board.schedule();
    run = schedule.run();
  }

  public Optional<Job> running() { return board.active(); }

  public Optional<Job> lastFailure() {
    return board.jobs().stream().filter(job -> job.state() == Job.JobState.FAILED).findFirst();
  }

  /** True also at a standby that has its primary's schedule. */
  public boolean isScheduled() {
    return schedule.plan() != null;
  }

  public boolean hasCopyProblem() { return !schedule.copyProblem().isEmpty(); }

  /** Since the start of the last good scheduled backup, or else since this cluster began to run the schedule; 0: it runs none. */
  public long backupAgeMillis() {
    return run == null ? 0 : ageMillis.applyAsLong(run.goodMark());
  }

  /** The highest {@link #backupAgeMillis} that the schedule explains; 0: this cluster runs none. */
  public long backupAgeMillisMax() {
    return run == null ? 0 : run.ageMillisMax(schedule.plan().terms());
  }

  /** In a row, of the step that has most. */
  public int failures() {
    return failing().map(step -> run.turns().get(step).failures()).orElse(0);
  }

  private Optional<ScheduleStep> failing() { return run == null ? Optional.empty() : run.failing(); }

  /** The full backups that the last prune has found damaged. */
  public int damaged() {
    return run == null ? 0 : run.pruning().damaged();
  }

  /** When the last good backup that a job on record has taken began; 0: there is none. */
  private long lastBackupMillis() {
    return board.jobs().stream().filter(job -> job.state() == Job.JobState.SUCCEEDED && isBackup(job))
        .map(Job::submittedMillis).findFirst().orElse(0L);
  }

  private static boolean isBackup(Job job) {
    return job.order().goal() instanceof JobOrder.BackUp
        || ScheduleStep.of(job).filter(step -> step == ScheduleStep.FULL || step == ScheduleStep.INCREMENTAL)
            .isPresent();
  }

  /** The reply to JOB STATUS. Standbys read "revision", and whether "schedule" is null. */
  public JsonObject toJson() {
    return scheduleJson().put("revision", schedule.revision()).put("lastBackupAt", lastBackupMillis())
        .put("running", running().map(JobsStatus::brief).orElse(null))
        .put("lastFailure", lastFailure().map(JobsStatus::brief).orElse(null));
  }

  /** All jobs on record, the newest first. */
  public JsonArray historyJson() {
    return new JsonArray(board.jobs().stream().map(JobsStatus::brief).toList());
  }

  /** The part of {@link #toJson} that is about the schedule. Of two nodes' answers, that with the higher "number" is newer. */
  public JsonObject scheduleJson() {
    return JsonObject.of("number", board.number(), "schedule", isScheduled() ? planJson() : null, "copyProblem",
        schedule.copyProblem());
  }

  private JsonObject planJson() {
    ScheduleTerms terms = schedule.plan().terms();
    JsonObject json = JsonObject.of("target", schedule.plan().target().location(), "fullSeconds", terms.fullSeconds(),
        "incrementalSeconds", terms.incrementalSeconds(), "keep", terms.keep(), "runsHere", run != null)
        .put("keepHours", terms.keepHours());
    if (run == null) return json;
    JsonArray next = new JsonArray();
    for (ScheduleStep step : run.turns().keySet())
      run.millisUntil(step, terms, ageMillis)
          .ifPresent(millis -> next.add(JsonObject.of("kind", step.label(), "inMillis", millis)));
    return json.put("next", next).put("hasBackup", run.hasBackup()).put("ageMillis", backupAgeMillis())
        .put("ageMillisMax", backupAgeMillisMax()).put("damaged", damaged()).put("failures", failures())
        .put("failing", failing().map(ScheduleStep::label).orElse(""))
        .put("cause", failing().map(step -> run.turns().get(step).cause()).orElse(""));
  }

  /** A job's lines may name keys, and are only for JOB LIST. */
  private static JsonObject brief(Job job) {
    JsonObject json = job.toJson();
    json.remove("lines");
    return json;
  }
}
