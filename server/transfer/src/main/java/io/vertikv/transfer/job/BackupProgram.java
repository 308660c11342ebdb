package io.vertikv.transfer.job;

import io.vertikv.transfer.backup.BackupChain;
import io.vertikv.transfer.backup.BackupHistories;
import io.vertikv.transfer.backup.BackupManifest;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.BackupWork;
import io.vertikv.transfer.backup.BackupWriter;
import io.vertikv.transfer.backup.CopyLeases;
import io.vertikv.transfer.backup.CopyPace;
import io.vertikv.transfer.backup.SnapshotPoint;
import io.vertikv.transfer.backup.StorageOutage;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.TimelinePosition;
import io.vertikv.txn.route.cache.RouteCache;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A backup as a job: {@link BackupChain} decides what to write, and the nodes move the data. */
final class BackupProgram implements JobProgram, BackupWork {
  private static final Logger LOG = LoggerFactory.getLogger(BackupProgram.class);
  /** Milestones, each followed by the id of a set. */
  private static final String MANIFEST_BEGUN = "manifest begun ";
  private static final String MANIFEST_FAILED = "manifest failed ";
  private static final String LEFT_TO_PRUNE = "; prune deletes an incomplete backup after a day";

  private final JobTerm term;
  private final JobOrder.BackUp goal;
  private final RouteCache routes;
  private final CopyPace pace;

  BackupProgram(JobTerm term, JobOrder.BackUp goal, RouteCache routes) {
    this.term = term;
    this.goal = goal;
    this.routes = routes;
    pace = term.newPace();
  }

  @Override
  public void run() throws IOException {
    Optional<JournalEntry.FullSet> begun = term.journal().last(JournalEntry.FullSet.class);
    term.leases().keepOnly(begun.map(BackupProgram::leasesOf).orElse(Set.of()));
    BackupWriter writer = new BackupWriter(term.cluster(), term.storage(), this, term.report());
    try (ClusterLink link = new ClusterLink(term.cluster())) {
      if (begun.isPresent() && writer.resume(link, begun.get().id(), begun.get().snapshot())) return;
      term.leases().keepOnly(Set.of());
      BackupChain chain = new BackupChain(writer, term.storage(), link, Duration.ofHours(goal.keepHours()),
          term.report());
      if (goal.incremental()) chain.increment();
      else if (term.job().order().isFollowedByIncrements()) chain.fullBeforeIncrements();
      else chain.full();
    }
  }

  /** Stores the last changes of the chain, and never a full backup. */
  void closeChain() throws IOException {
    BackupWriter writer = new BackupWriter(term.cluster(), term.storage(), this, term.report());
    try (ClusterLink link = new ClusterLink(term.cluster())) {
      new BackupChain(writer, term.storage(), link, Duration.ofHours(goal.keepHours()), term.report()).finish();
    }
  }

  private static String chainLease(JournalEntry.FullSet set) { return BackupSet.lease(BackupSet.chainOf(set.id())); }

  private static Set<String> leasesOf(JournalEntry.FullSet set) {
    return Set.of(set.snapshot().lease(), chainLease(set));
  }

  @Override
  public CopyLeases leases() { return term.leases(); }

  @Override
  public CopyPace pace() { return pace; }

  @Override
  public Scanned scan(ClusterLink link, String id, SnapshotPoint snapshot) throws IOException {
    JournalEntry.FullSet set = new JournalEntry.FullSet(id, snapshot);
    if (!term.journal().all(JournalEntry.FullSet.class).contains(set)) term.journal().append(set);
    term.leases().keepOnly(leasesOf(set));
    List<UnitResult> results = spread(id, "writing the snapshot", new UnitTask.StoreKeys(id, snapshot),
        new WorkDivision.ByRegions(routes));
    return new Scanned(partsOf(results), results.stream().anyMatch(UnitResult::found),
        UnitAttempt.series(term.token(), term.nextAttempt()));
  }

  @Override
  public FullEnd decideEnd(String id, ClusterLink.Attempt<FullEnd> find) throws IOException {
    JournalEntry.FullSetEnd decided = term.journal().last(JournalEntry.FullSetEnd.class)
        .filter(end -> end.id().equals(id)).orElse(null);
    if (decided == null) {
      decided = new JournalEntry.FullSetEnd(id, find.run());
      term.journal().append(decided);
    }
    return decided.end();
  }

  /**
   * The manifest may arrive after the job has ended: from a coordinator that stalls here, or by a request that has timed out. So the journal
   * tells the cleanup to keep the set's files, unless the storage has refused the manifest.
   */
  @Override
  public void writeManifest(BackupManifest manifest) throws IOException {
    term.journal().append(new JournalEntry.Milestone(MANIFEST_BEGUN + manifest.id(), 0));
    try {
      manifest.writeTo(term.storage());
    } catch (IOException failure) {
      if (!Thread.currentThread().isInterrupted() && !StorageOutage.mayStillHappen(failure))
        term.journal().append(new JournalEntry.Milestone(MANIFEST_FAILED + manifest.id(), 0));
      throw failure;
    }
  }

  private boolean mayGetManifest(BackupSet set) {
    return !set.isComplete() && milestones(MANIFEST_BEGUN + set.id()) > milestones(MANIFEST_FAILED + set.id());
  }

  private int milestones(String name) { return term.journal().milestones(name).size(); }

  @Override
  public StoredChanges storeChanges(ClusterLink link, String id, TimelinePosition after, long untilTs)
      throws IOException {
    JournalEntry.ChangeSet set = term.journal().last(JournalEntry.ChangeSet.class)
        .filter(begun -> begun.fromTs() == after.ts() && BackupSet.chainOf(begun.id()).equals(BackupSet.chainOf(id)))
        .orElse(null);
    if (set == null) {
      set = new JournalEntry.ChangeSet(id, after.ts(), TimelinePosition.now(link).at(untilTs));
      term.journal().append(set);
    }
    // The workers read in the timeline of the end. With both checks, all their commits are of one history, which has the start.
    after.check(link);
    List<UnitResult> results = spread(set.id(), "writing the changes",
        new UnitTask.StoreCommits(set.id(), set.end().timeline()),
        new WorkDivision.ByTime(set.fromTs(), set.end().ts()));
    set.end().check(link);
    return new StoredChanges(set.id(), set.end(), partsOf(results));
  }

  private List<UnitResult> spread(String set, String activity, UnitTask task, WorkDivision division)
      throws IOException {
    String content = UnitAttempt.series(term.token(), term.nextAttempt());
    UnitTask.FindProbe probe = new UnitTask.FindProbe(set + "/probe-" + content, content);
    term.storage().put(probe.file(), content.getBytes(StandardCharsets.UTF_8));
    List<UnitResult> results = new UnitDispatcher(term, new JobPhase(set, activity, probe, task, division)).run();
    term.report().say("read " + UnitDispatcher.shares(results));
    return results;
  }

  private static List<BackupManifest.Part> partsOf(List<UnitResult> results) {
    return results.stream().flatMap(result -> result.parts().stream()).toList();
  }

  @Override
  public void cleanUp() throws IOException {
    Optional<JournalEntry.FullSet> full = term.journal().last(JournalEntry.FullSet.class);
    // Until the storage says otherwise, a cancelled or failed job may have finished its backup.
    term.leases().keepOnly(full.map(set -> Set.of(chainLease(set))).orElse(Set.of()));
    Set<String> complete = deleteUnfinishedFiles();
    if (term.job().state() != Job.JobState.SUCCEEDED && full.filter(set -> complete.contains(set.id())).isEmpty())
      term.leases().keepOnly(Set.of());
  }

  /** Deletes all files of the job's sets that no manifest names. Returns the ids of the complete sets, as far as they are known. */
  private Set<String> deleteUnfinishedFiles() throws IOException {
    Map<String, String> timelines = new HashMap<>();
    term.journal().all(JournalEntry.FullSet.class)
        .forEach(set -> timelines.put(set.id(), set.snapshot().timeline()));
    term.journal().all(JournalEntry.ChangeSet.class).forEach(set -> timelines.put(set.id(), set.end().timeline()));
    if (timelines.isEmpty()) return Set.of();
    Set<String> complete = new HashSet<>();
    try {
      List<BackupSet> sets = BackupSet.allIn(term.storage()).stream()
          .filter(set -> timelines.containsKey(set.id())).toList();
      sets.stream().filter(BackupSet::isComplete).forEach(set -> complete.add(set.id()));
      for (BackupSet set : sets) {
        if (mayGetManifest(set))
          term.report()
              .warn("the files of " + set.id() + " stay, because their manifest may still arrive" + LEFT_TO_PRUNE);
        else if (set.isComplete() || isOwn(set, timelines.get(set.id()))) deleteUnnamedFiles(set);
        else
          term.report()
              .warn("the files of " + set.id() + " stay, because another cluster may write them" + LEFT_TO_PRUNE);
      }
    } catch (IOException failure) {
      if (Thread.currentThread().isInterrupted()) throw failure;
      LOG.debug("the files of job {} were not deleted", term.job().id(), failure);
      term.report()
          .warn("files of unfinished work may be left" + LEFT_TO_PRUNE + ": " + JobFailure.of(failure).cause());
    }
    return complete;
  }

  private boolean isOwn(BackupSet set, String timeline) throws IOException {
    try (ClusterLink link = new ClusterLink(term.cluster())) {
      return BackupHistories.in(term.storage()).isWrittenBy(link, set.id(), timeline);
    }
  }

  private void deleteUnnamedFiles(BackupSet set) throws IOException {
    Set<String> named = new HashSet<>();
    if (set.isComplete()) {
      named.add(BackupSet.manifestName(set.id(), set.untilTs()));
      BackupManifest.of(set, term.storage()).files().forEach(part -> named.add(set.id() + "/" + part.name()));
    }
    for (String file : set.files()) if (!named.contains(file)) term.storage().delete(file);
  }
}
