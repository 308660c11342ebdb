package io.vertikv.transfer.job;

import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.HistoryHeartbeat;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyJob;
import io.vertikv.transfer.copy.CopyRuntime;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the {@link HistoryHeartbeat} while the cluster runs a schedule. Every store does so, and no job delays it. Before the first
 * heartbeat, a store dates its folder if that is a copy. Only for the home loop, apart from its thread.
 */
final class HeartbeatSender {
  private static final Logger LOG = LoggerFactory.getLogger(HeartbeatSender.class);

  private final JobNode node;
  private final JobRecords records;
  /** Null: there was no work yet. Only one thread runs at a time. */
  private CopyRuntime.Task thread;
  /** Empty: there was no look yet. */
  private OptionalLong lookedNanos = OptionalLong.empty();
  /** The last heartbeat of this cluster that this process has seen. With one, it need not wait for an original. Null: none. */
  private volatile HistoryHeartbeat seen;
  /** Since the last heartbeat. */
  private volatile boolean hasAskedForBackup;
  private volatile boolean failed;
  /** Since the last look. */
  private boolean hasStoreConnected;

  HeartbeatSender(JobNode node, JobRecords records) {
    this.node = node;
    this.records = records;
  }

  void stop() { if (thread != null) thread.interrupt(); }

  /**
   * That store may have moved, and caused a failover of placement. It then counts as a copy until the storage has a later heartbeat,
   * which must be written before the other stores move too.
   */
  void storeConnected() { hasStoreConnected = seen != null; }

  /** Once a second. */
  void tick() {
    if (thread != null && thread.isAlive()) return;
    BackupSchedule schedule = records.current().schedule();
    if (node.folder().isUndated()) start(this::dateFolder);
    else if (schedule.run() != null && schedule.run().hasBackup() && isDue(schedule.plan().terms())) {
      lookedNanos = OptionalLong.of(node.runtime().nanoTime());
      HistoryHeartbeat expected = hasStoreConnected ? null : seen;
      hasStoreConnected = false;
      start(() -> renew(schedule.plan(), expected));
    }
  }

  private boolean isDue(ScheduleTerms terms) {
    return lookedNanos.isEmpty() || hasStoreConnected
        || node.runtime().nanoTime() - lookedNanos.getAsLong() >= TimeUnit.SECONDS.toNanos(terms.heartbeatSeconds());
  }

  private void start(CopyJob.Body work) {
    thread = node.runtime().start("backup heartbeat", () -> {
      try {
        work.run();
        failed = false;
      } catch (IOException | RejectedExecutionException failure) {
        if (!failed && !Thread.currentThread().isInterrupted())
          LOG.warn("the heartbeat of the backups is held up: {}", JobFailure.of(failure).cause());
        failed = true;
      }
    });
  }

  private void dateFolder() throws IOException {
    try (ClusterLink link = new ClusterLink(node.cluster())) {
      node.folder().date(link);
    }
  }

  /** @param expected no heartbeat is written if another store has replaced this one; null: one is written in any case */
  private void renew(SchedulePlan plan, HistoryHeartbeat expected) throws IOException {
    try (ClusterLink link = new ClusterLink(node.cluster());
        BackupStorage storage = node.open(plan.order(ScheduleStep.FULL))) {
      if (seen == null) HistoryHeartbeat.await(link, storage, () -> {});
      seen = HistoryHeartbeat.renew(link, storage, plan.terms().heartbeatSeconds(), expected);
    } catch (HistoryHeartbeat.OriginalRuns refused) {
      LOG.debug("no heartbeat is written: {}", refused.getMessage());
    }
    if (seen == null && !hasAskedForBackup) records.change(HeartbeatSender::withBackupDue);
    hasAskedForBackup = seen == null;
  }

  /** The next backup may be a day away. One at once begins the cluster's own history, or tells the operator why it takes none. */
  private static JobBoard withBackupDue(JobBoard board) {
    ScheduleRun run = board.schedule().run();
    return run == null ? board : board.withSchedule(board.schedule().withRun(run.withDue(ScheduleStep.FULL)));
  }
}
