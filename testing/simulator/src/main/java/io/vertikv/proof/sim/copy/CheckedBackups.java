package io.vertikv.proof.sim.copy;

import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.transfer.backup.BackupChain;
import io.vertikv.transfer.backup.BackupHistories;
import io.vertikv.transfer.backup.BackupHistory;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.BackupWriter;
import io.vertikv.transfer.backup.CopyPace;
import io.vertikv.transfer.backup.HistoryChoice;
import io.vertikv.transfer.backup.Restore;
import io.vertikv.transfer.backup.RestorePlan;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyJob;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/**
 * Backs up one site into one storage, beside the faults. After each backup that reports success, the storage's latest moment is
 * restored into a new node, and must be a state of the primary from the time of the backup. An increment may become a full backup
 * only if the primary has lost commits, and a backup may fail only with one of the {@link LossFailures}.
 * Some backups and restores are jobs of their cluster.
 */
final class CheckedBackups {
  private static final Duration KEPT = Duration.ofDays(2);
  private static final int THREADS_MAX = 3;
  private static final int BACKUPS_PER_FULL_ONE = 6;
  private static final int BACKUPS_PER_JOB = 3;
  private static final int RESTORES_PER_JOB = 5;
  private static final int KILL_AFTER_MILLIS_MAX = 150;
  private static final int NO_HISTORY = -1;

  /** A backup that has begun, and is not yet checked. */
  private record Begun(CopyJob job, boolean isClusterJob, boolean asksForFull, int history, long at,
      AtomicLong fullOnesBefore) {}

  private final CopyWorld world;
  private final Histories histories;
  private final CopiedBank bank;
  private final Site source;
  private final RandomGenerator random;
  private final MemoryBackups storage;
  private final String folder;
  private final StringWriter said = new StringWriter();
  private final Report report = new Report(new PrintWriter(said), new PrintWriter(said));
  private SimProcess process;
  /** Null: the next backup is a new process. Otherwise it is the next round of this one, as in {@code backup archive}. */
  private BackupChain chain;
  /** Null: none is. */
  private Begun begun;
  /** The history in which an increment has last begun and succeeded. */
  private int chainHistory = NO_HISTORY;
  private int restores;

  CheckedBackups(CopyWorld world, Histories histories, CopiedBank bank, Site source) {
    this.world = world;
    this.histories = histories;
    this.bank = bank;
    this.source = source;
    random = world.random.of("backups of " + source.name());
    storage = new MemoryBackups(world, random);
    folder = world.mount(_ -> storage);
  }

  /** Does not wait. Does nothing before the last backup is {@linkplain #check checked}. */
  void begin() {
    if (begun != null) return;
    boolean full = random.nextInt(BACKUPS_PER_FULL_ONE) == 0;
    boolean asJob = random.nextInt(BACKUPS_PER_JOB) == 0;
    if (chain == null || full || asJob || random.nextBoolean()) startProcess();
    world.note(full ? "a full backup begins" : "an incremental backup begins", 0);
    said.getBuffer().setLength(0);
    AtomicLong fullOnesBefore = new AtomicLong();
    SimJobs jobs = new SimJobs(world, process, source);
    CopyJob.Body local = full ? chain::full : chain::increment;
    begun = new Begun(new CopyJob(process, "backup", () -> runAfterJobs(jobs, () -> {
      fullOnesBefore.set(fullOnes());
      if (asJob) jobs.backUp(folder, !full, report);
      else local.run();
    })), asJob, full, histories.present(), histories.now(), fullOnesBefore);
    // The next round of an archive would not know what the job has written.
    if (asJob) chain = null;
  }

  /** A job outlasts its killed client, and comes back with older folders, also just after the wait for it has ended. */
  private void runAfterJobs(SimJobs jobs, CopyJob.Body backup) throws IOException {
    while (true) {
      int putBacks = source.putBacks();
      jobs.awaitNone();
      try {
        backup.run();
        return;
      } catch (Refusal refusal) {
        if (!refusal.is(ErrorKind.JOB_ACTIVE) || source.putBacks() == putBacks) throw refusal;
      }
    }
  }

  private void startProcess() {
    if (process != null) process.kill();
    process = new SimProcess(world, random.nextLong());
    RespLink.Opener cluster = process.to(source).allowingOom();
    BackupWriter writer = new BackupWriter(cluster, storage, 1 + random.nextInt(THREADS_MAX), CopyPace.UNLIMITED,
        report);
    chain = new BackupChain(writer, storage, new ClusterLink(cluster), KEPT, report);
  }

  /** Kills the process of the backups, whatever it is doing. */
  void kill() {
    if (begun != null) world.note("a backup is killed", 0);
    if (process != null) process.kill();
    begun = null;
    chain = null;
  }

  private long fullOnes() throws IOException {
    return BackupSet.allIn(storage).stream().filter(set -> set.full() && set.isComplete()).count();
  }

  /** Waits for the backup that has begun, if one has, and checks it. */
  void check() throws IOException {
    Begun backup = begun;
    begun = null;
    if (backup == null || !succeeds(backup)) return;
    boolean isFull = fullOnes() > backup.fullOnesBefore.get();
    SimViolation.check(backup.asksForFull || !isFull || chainHistory != histories.present(),
        "an incremental backup has become a full one, though no commit was lost: %s", said);
    if (isFull && !backup.asksForFull && chainHistory != NO_HISTORY)
      world.note("a backup is a full one after a loss", 0);
    if (!backup.asksForFull) chainHistory = backup.history;
    List<BackupSet> all = BackupSet.allIn(storage);
    histories.require("the restored backup", restore(), backup.history, backup.at);
    world.note(
        RestorePlan.to(Long.MAX_VALUE, all).changes().isEmpty()
            ? "a full backup is restored"
            : "a chain of backups is restored",
        all.size());
  }

  private boolean succeeds(Begun backup) {
    try {
      backup.job.await();
      world.trace.remark(said.toString().strip());
      return true;
    } catch (IOException failure) {
      if (backup.history == histories.present())
        throw new SimViolation("a backup has failed, though no commit was lost: " + failure.getMessage(), failure);
      if (!LossFailures.explain(failure, backup.isClusterJob))
        throw new SimViolation("a backup has failed in a way that no loss explains: " + failure.getMessage(), failure);
      world.note("a backup fails during a loss", 0);
      chain = null;
      return false;
    }
  }

  /** In a run with crashes, one node is killed at some point of the job. */
  private void restoreByJob(SimProcess tool, Site target, boolean replaces) throws IOException {
    SimJobs jobs = new SimJobs(world, tool, target);
    String id = jobs.submitRestore(folder, replaces, newestHistory());
    if (world.swarm.has(SimFeature.CRASHES)) {
      world.pass(random.nextInt(KILL_AFTER_MILLIS_MAX));
      target.kill(1 + random.nextInt(target.size()));
    }
    jobs.follow(id, report);
    world.note("a job has restored a backup", target.size());
  }

  private void restoreInto(SimProcess tool, Site target, boolean asJob, boolean replaces,
      ClusterLink.Attempt<BackupMoment> moment) throws IOException {
    if (asJob) restoreByJob(tool, target, replaces);
    else new Restore(moment.run(), report, replaces, false).run(tool.to(target).allowingOom());
  }

  private void restoreBesideClient(SimProcess tool, Site target, boolean asJob, boolean replaces,
      ClusterLink.Attempt<BackupMoment> moment) throws IOException {
    RestoreRival rival = new RestoreRival(world, world.random.of("rival at " + target.name()), tool, target);
    try {
      restoreInto(tool, target, asJob, replaces, moment);
    } catch (IOException failure) {
      rival.checkAfter(failure);
      restoreInto(tool, target, asJob, true, moment);
      return;
    }
    rival.checkAfterSuccess(replaces);
  }

  BackupStorage storage() { return storage; }

  /** Where the nodes find the storage. */
  String folder() { return folder; }

  BankState restore(BackupMoment moment) { return restore(false, () -> moment); }

  private BankState restore() {
    return restore(random.nextInt(RESTORES_PER_JOB) == 0,
        () -> new BackupMoment(storage, null, Long.MAX_VALUE, new HistoryChoice(newestHistory(), null), report));
  }

  /** What the operator names after a loss. Empty: the storage has one history. */
  private String newestHistory() throws IOException {
    List<BackupHistory> all = BackupHistories.in(storage).restorable();
    if (all.size() < 2) return "";
    SimViolation.check(histories.present() > 0, "the backups have forked, though no commit was lost: %s", all);
    return Collections.max(all, Comparator.comparingLong(BackupHistory::lastTs)).label();
  }

  /** @param moment a job restores the latest one instead */
  private BankState restore(boolean asJob, ClusterLink.Attempt<BackupMoment> moment) {
    Site target = new Site(world, source.name() + "-restored-" + ++restores, !asJob || source.size() == 1, Set.of());
    SimProcess tool = new SimProcess(world, random.nextLong());
    try {
      restoreBesideClient(tool, target, asJob, random.nextBoolean(), moment);
    } catch (IOException failure) {
      throw new SimViolation("a backup that has reported success cannot be restored: " + failure.getMessage(), failure);
    }
    SimViolation.check(report.losses() == 0, "a backup or its restore has left something out: %s", said);
    BankState restored = bank.read(target);
    tool.kill();
    target.stop(false);
    return restored;
  }
}
