package io.vertikv.transfer.job;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The cluster's backup schedule. It is a part of the {@link JobBoard}, so one transaction both submits or ends a job and notes that here.
 * Immutable.
 *
 * <pre>
 * version u8 = 1 | revision varint | has plan u8 | [{@link SchedulePlan}] | has run u8 | [{@link ScheduleRun}] |
 * copy problem sized | lease sized | count varint | released sized*
 * </pre>
 *
 * @param revision    rises when an operator sets or ends the schedule. A standby has that of its primary
 * @param plan        null: there is no schedule
 * @param run         null: this cluster does not run the plan, because it is a standby or has only just become the primary
 * @param copyProblem why the plan is not that of the primary; empty: there is no such problem
 * @param lease       of the chain that the incremental backups extend; empty: none
 * @param released    leases that are still to be dropped
 */
record BackupSchedule(long revision, SchedulePlan plan, ScheduleRun run, String copyProblem, String lease,
    List<String> released) {
  static final BackupSchedule NONE = new BackupSchedule(0, null, null, "", "", List.of());

  private static final int VERSION = 1;
  /** Further leases are left to lapse. */
  private static final int RELEASED_MAX = 8;

  /** The clock's reading makes a later change win over one that another cluster has made since their common revision. */
  private long nextRevision(long wallMillis) { return Math.max(revision + 1, wallMillis); }

  /** With the same storage, the run goes on. */
  BackupSchedule set(SchedulePlan next, long wallMillis) {
    boolean goesOn = run != null && next.hasStorageOf(plan);
    ScheduleRun nextRun = goesOn ? run.under(next.terms()) : ScheduleRun.beginningWith(ScheduleStep.FULL, wallMillis);
    BackupSchedule changed = new BackupSchedule(nextRevision(wallMillis), next, nextRun, "", lease, released);
    return goesOn && next.terms().hasIncrements() ? changed : changed.withLease("");
  }

  BackupSchedule ended(long wallMillis) { return copyOf(nextRevision(wallMillis), null); }

  /** Takes another cluster's plan, and does not run it. @param next null: none */
  BackupSchedule copyOf(long itsRevision, SchedulePlan next) {
    return new BackupSchedule(itsRevision, next, null, "", lease, released).withLease("");
  }

  /** For a cluster that has become a standby. */
  BackupSchedule suspended() { return withRun(null).withLease(""); }

  /** For a cluster that has become the primary. */
  BackupSchedule takenOver(long wallMillis) { return withRun(ScheduleRun.beginningWith(ScheduleStep.TAKE_OVER, wallMillis)); }

  /** @param order of the job, with its secrets. @param ended the job, which has just ended */
  BackupSchedule after(JobOrder order, Job ended) {
    if (!(order.goal() instanceof JobOrder.Scheduled goal)) return this;
    if (!goal.step().setsPlan())
      return run == null ? this : withRun(run.after(goal.step(), ended, plan.terms()).under(plan.terms()));
    if (ended.state() != Job.JobState.SUCCEEDED) return this;
    BackupSchedule next = set(SchedulePlan.of(order), ended.endedMillis());
    return next.withRun(next.run.checked());
  }

  /** Notes the lease that a scheduled backup has left. The schedule may have ended or changed while that backup ran. */
  BackupSchedule holding(String name) {
    BackupSchedule next = withLease(name);
    return run != null && plan.terms().hasIncrements() ? next : next.withLease("");
  }

  private BackupSchedule withLease(String name) {
    Stream<String> unused = Stream.concat(Stream.of(lease), released.stream()).filter(old -> !old.isEmpty() && !old.equals(name));
    return new BackupSchedule(revision, plan, run, copyProblem, name, unused.distinct().limit(RELEASED_MAX).toList());
  }

  BackupSchedule withoutReleased(List<String> dropped) {
    return new BackupSchedule(revision, plan, run, copyProblem, lease,
        released.stream().filter(name -> !dropped.contains(name)).toList());
  }

  BackupSchedule withRun(ScheduleRun next) { return new BackupSchedule(revision, plan, next, copyProblem, lease, released); }

  BackupSchedule withCopyProblem(String problem) {
    return new BackupSchedule(revision, plan, run, JobProgress.shortened(problem), lease, released);
  }

  /** The plan's secrets; empty: there are none. */
  String sealed() { return plan == null ? "" : plan.target().sealed(); }

  BackupSchedule resealed(UnaryOperator<String> change) {
    if (sealed().isEmpty()) return this;
    return new BackupSchedule(revision, plan.withSealed(change.apply(sealed())), run, copyProblem, lease, released);
  }

  void writeTo(ByteWriter out) {
    out.u8(VERSION).varint(revision).u8(plan == null ? 0 : 1);
    if (plan != null) plan.writeTo(out);
    out.u8(run == null ? 0 : 1);
    if (run != null) run.writeTo(out);
    out.text(copyProblem).text(lease).varint(released.size());
    released.forEach(out::text);
  }

  static BackupSchedule readFrom(ByteReader in) {
    in.expectVersion(VERSION, "a backup schedule");
    return new BackupSchedule(in.varint(), in.u8() == 0 ? null : SchedulePlan.readFrom(in),
        in.u8() == 0 ? null : ScheduleRun.readFrom(in), in.text(), in.text(), in.list(in.count(), ByteReader::text));
  }
}
