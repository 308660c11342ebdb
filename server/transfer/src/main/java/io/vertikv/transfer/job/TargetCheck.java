package io.vertikv.transfer.job;

import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.HistoryHeartbeat;
import io.vertikv.transfer.backup.OwnBackups;
import io.vertikv.transfer.backup.StorageOwner;
import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.transfer.copy.ClusterLink;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The job before a schedule's first backup: all nodes read, write and delete a file, and then this cluster owns the storage. */
final class TargetCheck implements JobProgram {
  /** A node that is restarting gets so long to join the check. */
  private static final long LATE_STORES_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final String FORCE_ADVICE = ". Nothing was changed; --force accepts that";

  private final JobTerm term;
  private final JobNode node;
  private final JobRecords records;
  private final ScheduleStep step;
  private final SchedulePlan plan;

  TargetCheck(JobTerm term, JobNode node, JobRecords records, ScheduleStep step) {
    this.term = term;
    this.node = node;
    this.records = records;
    this.step = step;
    plan = SchedulePlan.of(term.job().order());
  }

  @Override
  public void run() throws IOException {
    term.log().doing("checking that all nodes can use the target");
    try (ClusterLink link = new ClusterLink(term.cluster()); BackupStorage plain = node.openPlain(plan.target())) {
      String cluster = BackupMarks.clusterId(link);
      boolean isForcedCopy = awaitHeartbeat(link, plain);
      // The listing also shows a wrong key, and a storage whose backups are encrypted or plain while the plan's are not.
      OwnBackups own = OwnBackups.of(link, term.storage());
      StorageOwner owner = StorageOwner.of(plain);
      if (step == ScheduleStep.SET) requireNoLoss(owner, cluster, own.full(), link.now());
      tryAtAllNodes();
      owner.passTo(cluster, plain);
      if (isForcedCopy) leaveOriginal(link);
    } catch (IOException failure) {
      if (step != ScheduleStep.TAKE_OVER) throw failure;
      throw new IOException(
          "this cluster has become the primary, but cannot use the schedule's target " + plan.target().location()
              + ", so it takes no backups: " + JobFailure.of(failure).cause(),
          failure);
    }
  }

  /** True: this cluster is a copy whose original runs, and the operator accepts that. */
  private boolean awaitHeartbeat(ClusterLink link, BackupStorage plain) throws IOException {
    try {
      HistoryHeartbeat.await(link, plain, term.report());
      return false;
    } catch (HistoryHeartbeat.OriginalRuns refused) {
      if (step != ScheduleStep.FORCED_SET) throw refused;
      return true;
    }
  }

  private void leaveOriginal(ClusterLink link) throws IOException {
    HistoryHeartbeat.leaveOriginal(link);
    term.report().warn("the original of this cluster's data folders still uses " + plan.target().location()
        + ", so this cluster begins a history of its own there. The original's backups stay");
  }

  private void requireNoLoss(StorageOwner owner, String cluster, List<BackupSet> full, long nowTs) throws IOException {
    String location = plan.target().location();
    if (owner.isOtherThan(cluster))
      throw new IOException(
          location + " belongs to the schedule of " + owner.cluster() + ", which would stop" + FORCE_ADVICE);
    // A plan that replaces another was compared with that one.
    SchedulePlan present = records.current().schedule().plan();
    if (full.isEmpty() || (present != null && present.hasStorageOf(plan))) return;
    ScheduleTerms terms = plan.terms();
    if (full.size() > terms.keep())
      throw new IOException(
          location + " has " + full.size() + " full backups of this cluster, and the schedule would delete all but "
              + terms.keep() + FORCE_ADVICE);
    Instant oldest = BackupSet.time(full.getFirst().untilTs());
    if (oldest.plusSeconds(terms.retentionSeconds() + terms.fullSeconds()).isBefore(BackupSet.time(nowTs)))
      throw new IOException(
          location + " has backups of this cluster since " + oldest + ", and the schedule would keep only those of "
              + "the last " + ScheduleTerms.span(terms.retentionSeconds()) + FORCE_ADVICE);
  }

  private void tryAtAllNodes() throws IOException {
    UnitTask.FindProbe probe = new UnitTask.FindProbe(StorageOwner.FOLDER + "/probe-" + term.job().id(),
        UnitAttempt.series(term.token(), term.nextAttempt()));
    BackupStorage storage = term.storage();
    storage.put(probe.file(), probe.content().getBytes(StandardCharsets.UTF_8));
    try (Closeable _ = () -> storage.delete(probe.file())) {
      JobCrew crew = new JobCrew(term, new UnitTask.TryTarget(probe), new JobCrew.Listener() {});
      long beganNanos = term.runtime().nanoTime();
      while (!crew.isGreeted()
          || (!crew.lost().isEmpty() && term.runtime().nanoTime() - beganNanos < LATE_STORES_NANOS))
        crew.step();
      for (long store : crew.lost()) term.report().lost("the check at store " + store + ", which did not answer");
      term.report().say(
          "nodes that can read, write and delete files in " + plan.target().location() + ": " + crew.working().size());
    }
  }

  @Override
  public void cleanUp() {}
}
