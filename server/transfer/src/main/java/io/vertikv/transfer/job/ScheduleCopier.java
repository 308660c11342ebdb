package io.vertikv.transfer.job;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Backoff;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.standby.PrimaryAccess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a standby's plan equal to its primary's, on a thread of the node that follows the primary. It asks for the revision every few
 * seconds, and for the plan and its secrets only when that has changed.
 *
 * <p>A change may come just before a switchover. So the new primary looks once more at the old one, and after a switchover the higher
 * revision wins, so that the old primary does not give up its plan meanwhile. Only for the home loop, apart from its thread.
 */
final class ScheduleCopier {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduleCopier.class);
  private static final long LOOK_MILLIS = 2_000;
  /** A refusal, and each new login, is a line in the primary's audit log, so the pauses grow after failures. */
  private static final long RETRY_MILLIS_MAX = 30_000;
  private static final Duration LAST_LOOK_PATIENCE = Duration.ofSeconds(30);
  private static final String PRIMARY_IS_BEHIND = "the primary lacks the last change of the schedule that was made here. "
      + "Set the schedule at the primary, or run backup unschedule here to take the primary's";

  private final JobNode node;
  private final JobRecords records;
  private final PrimaryAccess roles;
  private final CopyRuntime.Signal roleChanged;
  /** Null: this node has not followed a primary yet. */
  private CopyRuntime.Task thread;

  ScheduleCopier(JobNode node, JobRecords records, PrimaryAccess roles) {
    this.node = node;
    this.records = records;
    this.roles = roles;
    roleChanged = node.runtime().newSignal();
  }

  void stop() { if (thread != null) thread.interrupt(); }

  /** Once a second. */
  void tick() {
    boolean runs = thread != null && thread.isAlive();
    boolean isWanted = isWanted();
    if (runs && !isWanted) roleChanged.raise();
    if (!runs && isWanted) thread = node.runtime().start("schedule copier", this::run);
  }

  private boolean isWanted() {
    PrimaryAccess.RoleView role = roles.known();
    return role.follows() && role.owner() == node.store();
  }

  private void run() {
    try (ClusterLink primary = new ClusterLink(roles.peer(), Duration.ZERO);
        ClusterLink former = new ClusterLink(roles.peer(), LAST_LOOK_PATIENCE)) {
      copyWhileWanted(primary);
      PrimaryAccess.RoleView role = roles.known();
      if (role.isPrimary() && role.switched()) tryCopy(former);
    } catch (IOException stopped) {
      LOG.debug("the copier of the backup schedule has ended: {}", stopped.toString());
    }
  }

  private void copyWhileWanted(ClusterLink primary) throws IOException {
    for (Backoff pause = new Backoff(LOOK_MILLIS, RETRY_MILLIS_MAX); isWanted(); roleChanged
        .await(pause.nextMillis())) {
      if (tryCopy(primary)) pause.reset();
      // The next connection may reach another node, or have a login that the operator has corrected.
      else
        primary.close();
    }
  }

  /** False: the copy has failed. The standby's status shows a primary that is not reached, and an older primary has no schedule. */
  private boolean tryCopy(ClusterLink other) {
    try {
      return copy(other);
    } catch (IOException | RejectedExecutionException failure) {
      LOG.debug("the backup schedule of the other cluster was not read: {}", failure.toString());
      return false;
    }
  }

  private boolean copy(ClusterLink other) throws IOException {
    JsonObject status = new JsonObject(ReplyParts.text(other.call("JOB", "STATUS")));
    long itsRevision = status.getLong("revision");
    if (isUpToDate(itsRevision)) return true;
    PrimaryAccess.RoleView role = roles.read();
    records.refresh();
    BackupSchedule own = records.current().schedule();
    if (role.isPrimary() && (!role.switched() || itsRevision <= own.revision())) return true;
    if (itsRevision == own.revision()) change(own, board -> board.withSchedule(board.schedule().withCopyProblem("")));
    else if (role.switched() && itsRevision < own.revision()) note(own, PRIMARY_IS_BEHIND);
    else if (status.getValue("schedule") == null) adopt(own, new ScheduleExport(itsRevision, null, ""));
    else return fetch(other, own);
    return true;
  }

  private boolean isUpToDate(long itsRevision) {
    BackupSchedule own = records.current().schedule();
    return itsRevision == own.revision() && own.copyProblem().isEmpty();
  }

  private boolean fetch(ClusterLink other, BackupSchedule own) throws IOException {
    try {
      adopt(own, ScheduleExport.decode(ReplyParts.bytes(other.call("JOB", "EXPORT-SCHEDULE"))));
      return true;
    } catch (Refusal | MalformedBytes failure) {
      if (failure instanceof Refusal refusal && refusal.isPassing()) throw refusal;
      note(own, "the primary's backup schedule was not copied to this cluster: " + failure.getMessage());
      return false;
    }
  }

  private void adopt(BackupSchedule own, ScheduleExport export) throws IOException {
    SchedulePlan plan = export.sealedWith(node.cipher());
    change(own, board -> ScheduleChanges.stop(board, board.schedule().copyOf(export.revision(), plan)));
    LOG.info("the other cluster's backup schedule is copied: {}",
        plan == null ? "it has none" : plan.target().location());
    if (!export.secrets().isEmpty() && !node.cipher().protects())
      LOG.warn("the backup schedule: {}", JobService.UNPROTECTED);
  }

  private void note(BackupSchedule own, String problem) throws IOException {
    if (own.withCopyProblem(problem).equals(own)) return;
    LOG.warn("{}", problem);
    change(own, board -> board.withSchedule(board.schedule().withCopyProblem(problem)));
  }

  /** Leaves a schedule alone that has got another revision meanwhile. */
  private void change(BackupSchedule seen, UnaryOperator<JobBoard> change) throws IOException {
    records.change(board -> board.schedule().revision() == seen.revision() ? change.apply(board) : board);
  }
}
