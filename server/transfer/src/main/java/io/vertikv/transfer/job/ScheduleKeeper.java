package io.vertikv.transfer.job;

import io.vertikv.resp.shared.PasswordCipher;
import io.vertikv.transfer.backup.BackupHandover;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyJob;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.standby.PrimaryAccess;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does what the schedule asks of the cluster: submits the jobs that are due, drops unused leases, and follows changes of the cluster's
 * role. Any node may do each of these chores, since the board's transaction lets only the first one through. The node that has
 * coordinated the last job begins at once, and the others only if it does not. A chore has a thread while it lasts. Only for the home loop.
 */
final class ScheduleKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduleKeeper.class);
  /** Between two jobs, so that an operator who waits for the end of one can submit the next. */
  private static final int GAP_TICKS = 2;
  private static final int STAND_IN_TICKS_MIN = 4;
  private static final int RETRY_TICKS = 5;

  private final JobNode node;
  private final JobHost host;
  private final JobRecords records;
  private final PrimaryAccess roles;
  private final MarkAges ages;
  private final Function<JobOrder, Job> newJob;
  /** Null: there was no chore yet. */
  private CopyRuntime.Task thread;
  private int idleTicks;
  private int waitedTicks;
  private int standInTicks;
  private volatile boolean failed;
  /** The secrets that are known to be sealed for this node's cluster secrets; empty: none since the start. */
  private volatile String renewed = "";

  ScheduleKeeper(JobNode node, JobHost host, JobRecords records, PrimaryAccess roles, MarkAges ages,
      Function<JobOrder, Job> newJob) {
    this.node = node;
    this.host = host;
    this.records = records;
    this.roles = roles;
    this.ages = ages;
    this.newJob = newJob;
  }

  void stop() { if (thread != null) thread.interrupt(); }

  /** Once a second. */
  void tick() {
    JobBoard board = records.current();
    BackupSchedule schedule = board.schedule();
    idleTicks = board.active().isPresent() ? 0 : Math.min(idleTicks + 1, GAP_TICKS);
    if ((schedule.plan() == null && schedule.released().isEmpty()) || (thread != null && thread.isAlive())) return;
    PrimaryAccess.RoleView role = roles.known();
    CopyJob.Body chore = choreFor(board, role);
    if (chore == null) {
      waitedTicks = 0;
      return;
    }
    if (waitedTicks == 0)
      standInTicks = STAND_IN_TICKS_MIN + node.runtime().random().nextInt(1 + records.others().size());
    long first = board.jobs().isEmpty() ? role.owner() : board.jobs().getFirst().claim().store();
    if (waitedTicks++ < (first == node.store() ? 0 : standInTicks) + (failed ? RETRY_TICKS : 0)) return;
    waitedTicks = 0;
    thread = node.runtime().start("backup schedule", () -> run(chore));
  }

  /** Null: there is none. */
  private CopyJob.Body choreFor(JobBoard board, PrimaryAccess.RoleView role) {
    BackupSchedule schedule = board.schedule();
    if (role.follows() && schedule.run() != null) return this::suspend;
    CopyJob.Body next = idleTicks < GAP_TICKS ? null : betweenJobs(schedule, role);
    if (next != null || schedule.sealed().isEmpty() || schedule.sealed().equals(renewed)) return next;
    return () -> reseal(schedule.sealed());
  }

  private CopyJob.Body betweenJobs(BackupSchedule schedule, PrimaryAccess.RoleView role) {
    if (!schedule.released().isEmpty()) return () -> dropLeases(schedule.released());
    if (!role.isPrimary()) return null;
    if (schedule.run() == null) return this::takeOver;
    ScheduleStep due = schedule.run().due(schedule.plan().terms(), ages::ageMillis).orElse(null);
    return due == null ? null : () -> submit(schedule, due);
  }

  private void run(CopyJob.Body chore) {
    try {
      chore.run();
      failed = false;
    } catch (IOException | RejectedExecutionException failure) {
      if (!failed && !Thread.currentThread().isInterrupted())
        LOG.warn("the backup schedule is held up: {}", failure.getMessage());
      failed = true;
    }
  }

  private void submit(BackupSchedule seen, ScheduleStep step) throws IOException {
    if (!roles.read().isPrimary()) return;
    Job job = newJob.apply(seen.plan().order(step));
    records.change(board -> ScheduleChanges.submitDue(board, seen, job));
  }

  private void suspend() throws IOException {
    PrimaryAccess.RoleView role = roles.read();
    SchedulePlan plan = records.current().schedule().plan();
    if (!role.follows() || plan == null) return;
    Job last = newJob.apply(plan.order(ScheduleStep.INCREMENTAL));
    records.change(board -> {
      BackupSchedule schedule = board.schedule();
      // The last backup must have the present plan, so a changed one is left to the next chore.
      if (schedule.run() == null || !plan.equals(schedule.plan())) return board;
      return role.switched() && !schedule.lease().isEmpty()
          ? ScheduleChanges.handOver(board, last)
          : ScheduleChanges.stop(board, schedule.suspended());
    });
    if (records.current().schedule().run() != null) return;
    LOG.info("this cluster is a standby, and leaves the backup schedule to its primary");
  }

  private void takeOver() throws IOException {
    PrimaryAccess.RoleView role = roles.read();
    if (!role.isPrimary()) return;
    long wallMillis = host.loop().wallMillis();
    String lease = role.switched() ? BackupHandover.chainLease(role.switchover()) : "";
    records
        .change(board -> board.active().isPresent() || board.schedule().plan() == null || board.schedule().run() != null
            ? board
            : board.withSchedule(board.schedule().takenOver(wallMillis).holding(lease)));
    LOG.info("this cluster is the primary, and takes over the backup schedule");
  }

  private void dropLeases(List<String> names) throws IOException {
    try (ClusterLink link = new ClusterLink(node.cluster())) {
      for (String name : names) link.call("RETENTION", "DROP", name);
    }
    records.change(board -> board.withSchedule(board.schedule().withoutReleased(names)));
  }

  /** The schedule outlasts a change of the cluster secret. See {@link PasswordCipher#renewed}. */
  private void reseal(String sealed) throws IOException {
    String next = node.cipher().renewed(sealed, renewed.isEmpty());
    if (!next.equals(sealed))
      records.change(board -> board.withSchedule(board.schedule().resealed(now -> now.equals(sealed) ? next : now)));
    renewed = next;
  }
}
