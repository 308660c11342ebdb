package io.vertikv.transfer.job;

import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.backup.BackupContents;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.CopyLeases;
import io.vertikv.transfer.backup.CopyPace;
import io.vertikv.transfer.backup.HistoryChoice;
import io.vertikv.transfer.backup.MomentFiles;
import io.vertikv.transfer.backup.Restore;
import io.vertikv.transfer.backup.RestoreWork;
import io.vertikv.transfer.copy.Applier;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.RespLink;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A restore as a job: {@link Restore} decides the steps, the nodes read and load the files, and the coordinator repeats the changes. */
final class RestoreProgram implements JobProgram, RestoreWork {
  private static final String REPLAYED = "REPLAYED";
  /** A coordinator that looks at the cluster again behind the fence is about to take the fence. */
  private static final String FENCING = "FENCING";

  private final JobTerm term;
  private final JobOrder.RestoreTo goal;
  private final CopyPace pace;
  private BackupMoment moment;
  private BackupMoment.Pin pin;
  private MomentFiles files;

  RestoreProgram(JobTerm term, JobOrder.RestoreTo goal) {
    this.term = term;
    this.goal = goal;
    pace = term.newPace();
  }

  @Override
  public void run() throws IOException {
    pin = term.journal().last(JournalEntry.Pinned.class).map(JournalEntry.Pinned::moment).orElse(null);
    if (pin == null) {
      moment = new BackupMoment(term.storage(), goal.backup().isEmpty() ? null : goal.backup(), goal.ts(),
          new HistoryChoice(goal.history(), term::cluster), term.report());
      pin = moment.pin();
      term.journal().append(new JournalEntry.Pinned(pin));
    } else {
      moment = BackupMoment.of(pin, term.storage(), term.report());
    }
    files = moment.files();
    // The restore creates a new lease. Meanwhile the write fence stops expiry and eviction.
    term.leases().keepOnly(Set.of());
    if (hasLoadedWithoutMilestone()) done(RestoreStep.CLEARED);
    new Restore(moment, this, term.report(), goal.replaces(), goal.keepsSettings()).run(term.cluster());
  }

  /**
   * A coordinator of 1.1.0 records CLEARED only with --replace. The keys that it has loaded must not count as a client's, nor those of
   * another unfinished restore as this job's. That coordinator begins to load as soon as it has the fence.
   */
  private boolean hasLoadedWithoutMilestone() throws IOException {
    if (goal.replaces() || !hasDone(RestoreStep.CHECKED) || hasDone(RestoreStep.CLEARED)) return false;
    if (hasDone(RestoreStep.WRITTEN)) return true;
    if (milestone(FENCING).isPresent() && !hasLoadedUnits()) return false;
    try (ClusterLink link = new ClusterLink(CopyState.restoring(term.cluster()))) {
      return RestoreFence.isHeldByJob(link) && CopyState.isRestoreUnfinished(link);
    }
  }

  private boolean hasLoadedUnits() { return !term.journal().results(UnitTask.FileUse.LOAD.name()).isEmpty(); }

  @Override
  public CopyLeases leases() { return term.leases(); }

  @Override
  public String user(ClusterLink link) { return term.job().order().user(); }

  private Optional<JournalEntry.Milestone> milestone(String name) {
    return term.journal().milestones(name).stream().findFirst();
  }

  @Override
  public boolean hasDone(RestoreStep step) { return milestone(step.name()).isPresent(); }

  @Override
  public void done(RestoreStep step) throws IOException {
    term.journal().append(new JournalEntry.Milestone(step.name(), 0));
  }

  private List<UnitResult> spread(UnitTask.FileUse use, String activity, int count) throws IOException {
    UnitTask task = new UnitTask.ReadFiles(use, pin);
    return new UnitDispatcher(term,
        new JobPhase(use.name(), activity, task, task, new WorkDivision.ByFiles(files, count)))
        .run();
  }

  @Override
  public BackupContents contents() throws IOException {
    List<UnitResult> results = spread(UnitTask.FileUse.CHECK, "checking the files", files.count());
    return files.sumOfChecks(results.stream().map(UnitResult::needs).toList(), pace);
  }

  @Override
  public boolean findVersions() throws IOException {
    return spread(UnitTask.FileUse.FIND_VERSIONS, "reading the files", files.count()).stream()
        .anyMatch(UnitResult::found);
  }

  /** A node that does not see the target must fail the job before clients are shut out. */
  @Override
  public RespLink.Opener beginWrites(RespLink.Opener cluster, ClusterLink link, LeaseKeeper lease) throws IOException {
    if (!hasLoadedUnits()) {
      JobCrew crew = new JobCrew(term, new UnitTask.ReadFiles(UnitTask.FileUse.LOAD, pin), new JobCrew.Listener() {});
      while (!crew.isGreeted()) crew.step();
    }
    term.log().doing(goal.replaces() ? "shutting out clients, and deleting the old data" : "shutting out clients");
    if (!goal.replaces() && milestone(FENCING).isEmpty()) term.journal().append(new JournalEntry.Milestone(FENCING, 0));
    RestoreFence.take(term.cluster(), term.token());
    return RestoreFence.writer(term.cluster(), term.token());
  }

  /** {@link #cleanUp} does that, also after the loss of this coordinator. */
  @Override
  public boolean cancelWrites(ClusterLink link) {
    return true;
  }

  @Override
  public void write(RespLink.Opener writer) throws IOException {
    List<UnitResult> loaded = spread(UnitTask.FileUse.LOAD, "loading the snapshot", files.snapshotCount());
    term.report().say("loaded " + UnitDispatcher.shares(loaded));
    try (Applier applier = new Applier(writer, checkpointName(), term.report()::lost)) {
      // The journal must know before the checkpoint is removed, or the next coordinator would begin again.
      if (milestone(REPLAYED).isEmpty()) term.journal().append(new JournalEntry.Milestone(REPLAYED, replay(applier)));
      applier.finish();
    }
  }

  private String checkpointName() { return "restore-" + term.job().id(); }

  /**
   * The checkpoint counts the commands that are done, each of which is a transaction of its own. No client sees the data meanwhile.
   * Returns the number of all commands.
   */
  private long replay(Applier applier) throws IOException {
    long done = applier.checkpoint().isEmpty() ? 0 : Long.parseLong(applier.checkpoint());
    long[] read = {0};
    term.log().doing("repeating the changes");
    moment.readChanges(commit -> {
      for (WriteCommand command : commit.commands()) {
        if (++read[0] <= done) continue;
        applier.add(List.of(command), Long.toString(read[0]));
        pace.pass(command.bytes());
      }
      term.report().progress(() -> "repeating the changes, up to " + BackupSet.time(commit.ts()));
    });
    applier.flush();
    return read[0];
  }

  @Override
  public void endWrites(ClusterLink link) throws IOException {
    term.log().doing("letting clients in");
    RestoreFence.release(term.cluster(), term.token());
    CopyState.endRestore(link);
  }

  @Override
  public String written() {
    long keys = term.journal().results(UnitTask.FileUse.LOAD.name()).stream().mapToLong(UnitResult::keys).sum();
    return BackupMoment.progress(keys, milestone(REPLAYED).orElseThrow().count());
  }

  @Override
  public void cleanUp() throws IOException {
    boolean isLoading = RestoreFence.release(term.cluster(), term.token());
    term.leases().keepOnly(Set.of());
    if (!hasDone(RestoreStep.CHECKED) || term.job().state() == Job.JobState.SUCCEEDED) return;
    if (isLoading)
      term.report().warn("clients get LOADING until you restore again, with --replace, "
          + "or accept the partial data with vertikv backup accept-restore");
    try (Applier applier = new Applier(CopyState.restoring(term.cluster()), checkpointName(), term.report()::lost)) {
      applier.finish();
    } catch (Refusal refusal) {
      if (refusal.isPassing()) throw refusal;
      term.report().warn("the checkpoint " + checkpointName() + " of REPLAY stays: " + refusal.getMessage());
    }
  }
}
