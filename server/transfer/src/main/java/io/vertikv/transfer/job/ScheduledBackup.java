package io.vertikv.transfer.job;

import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.HistoryHeartbeat;
import io.vertikv.transfer.backup.OwnBackups;
import io.vertikv.transfer.backup.StorageOwner;
import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.txn.route.cache.RouteCache;
import java.io.Closeable;
import java.io.IOException;

/** A {@link BackupProgram} that writes only while this cluster owns the storage, and tells the schedule of its chain's lease. */
final class ScheduledBackup implements JobProgram {
  private final JobTerm term;
  private final JobNode node;
  private final JobRecords records;
  private final ScheduleTerms terms;
  private final boolean isIncremental;
  private final BackupProgram backup;

  ScheduledBackup(JobTerm term, JobNode node, JobRecords records, JobOrder.Scheduled goal, RouteCache routes) {
    this.term = term;
    this.node = node;
    this.records = records;
    terms = goal.terms();
    isIncremental = goal.step() == ScheduleStep.INCREMENTAL;
    backup = new BackupProgram(term, new JobOrder.BackUp(isIncremental, terms.keepHours()), routes);
  }

  @Override
  public void run() throws IOException {
    // The last job of a former primary, which has handed the storage over. See ScheduleChanges#handOver.
    if (isIncremental && records.current().schedule().run() == null) {
      backup.closeChain();
      return;
    }
    requireOwnership();
    try (Closeable _ = renewChainLease(term, records)) {
      backup.run();
    }
    try (ClusterLink link = new ClusterLink(term.cluster())) {
      OwnBackups own = OwnBackups.of(link, term.storage());
      if (!own.history().isEmpty()) sendHeartbeat(link, own.history());
      if (isIncremental && ScheduledPrune.activeRival(own, link, terms).isPresent()) pruneAtOnce();
    }
  }

  /** The backup may have begun a history. It is complete, so a failure here must not repeat it. */
  private void sendHeartbeat(ClusterLink link, String history) throws IOException {
    try {
      HistoryHeartbeat.write(link, term.storage(), history, terms.heartbeatSeconds());
    } catch (IOException failure) {
      if (Thread.currentThread().isInterrupted()) throw failure;
      term.report().warn("the heartbeat was not written: " + JobFailure.of(failure).cause());
    }
  }

  /** The prune reports a rival, and follows each full backup anyway. */
  private void pruneAtOnce() throws IOException {
    records.change(board -> board.withScheduleOfClaim(term.token(),
        schedule -> schedule.run() == null ? schedule : schedule.withRun(schedule.run().withDue(ScheduleStep.PRUNE))));
  }

  /** No incremental backup renews the lease while another job runs, which may take days. */
  static Closeable renewChainLease(JobTerm term, JobRecords records) {
    String lease = records.current().schedule().lease();
    if (lease.isEmpty()) return () -> {};
    return LeaseKeeper.keep(term.cluster(), lease, 0)::leave;
  }

  private void requireOwnership() throws IOException {
    JobTarget target = term.job().order().target();
    try (ClusterLink link = new ClusterLink(term.cluster()); BackupStorage plain = node.openPlain(target)) {
      HistoryHeartbeat.await(link, plain, term.report());
      String cluster = BackupMarks.clusterId(link);
      StorageOwner owner = StorageOwner.of(plain);
      if (owner.isOtherThan(cluster))
        throw new IOException(owner.cluster() + " has taken over the schedule of " + target.location()
            + ", so this cluster writes "
            + "nothing there. Make it a standby, end its schedule, or take the storage back with backup schedule --force");
      // A bucket's lifecycle rule may have deleted the file.
      owner.passTo(cluster, plain);
    }
  }

  @Override
  public void cleanUp() throws IOException {
    backup.cleanUp();
    // A plan without incremental backups may join the chain of another writer, whose lease must stay.
    if (!terms.hasIncrements()) return;
    String lease = term.journal().last(JournalEntry.FullSet.class).map(JournalEntry.FullSet::id)
        .or(() -> term.journal().last(JournalEntry.ChangeSet.class).map(JournalEntry.ChangeSet::id))
        .map(set -> BackupSet.lease(BackupSet.chainOf(set))).orElse("");
    if (lease.isEmpty() || lease.equals(records.current().schedule().lease())) return;
    try (ClusterLink link = new ClusterLink(term.cluster())) {
      if (!LeaseKeeper.all(link).containsKey(lease)) return;
    }
    records.change(board -> board.withScheduleOfClaim(term.token(), schedule -> schedule.holding(lease)));
  }
}
