package io.vertikv.transfer.job;

import io.vertikv.store.bytes.Digest;
import io.vertikv.transfer.backup.BackupPrune;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.DamagedBackup;
import io.vertikv.transfer.backup.HistoryHeartbeat;
import io.vertikv.transfer.backup.MomentFiles;
import io.vertikv.transfer.backup.OwnBackups;
import io.vertikv.transfer.copy.ClusterLink;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * {@link BackupPrune} as a job, for the backups of this cluster's history only. All nodes share the reading. A set that an earlier prune has found intact
 * is checked only for its manifest and the presence of its files. The newest full backup is always read, so nothing is deleted before
 * one backup has just proved intact.
 */
final class ScheduledPrune implements JobProgram {
  private final JobTerm term;
  private final JobHost host;
  private final JobRecords records;
  private final ScheduleTerms terms;
  /** Sets that end later are read. */
  private long trustedTs;
  private long readTs;

  ScheduledPrune(JobTerm term, JobHost host, JobRecords records, ScheduleTerms terms) {
    this.term = term;
    this.host = host;
    this.records = records;
    this.terms = terms;
  }

  @Override
  public void run() throws IOException {
    ScheduleRun run = records.current().schedule().run();
    long verifiedTs = run == null ? 0 : run.pruning().verifiedTs();
    int damaged;
    try (ClusterLink link = new ClusterLink(term.cluster());
        Closeable _ = ScheduledBackup.renewChainLease(term, records)) {
      HistoryHeartbeat.await(link, term.storage(), term.report());
      OwnBackups own = OwnBackups.of(link, term.storage());
      if (own.fullOfOthers() > 0)
        term.report().warn("full backups of another cluster or history, which are never pruned: " + own.fullOfOthers());
      trustedTs = own.full().isEmpty() ? 0 : Math.min(verifiedTs, own.full().getLast().untilTs() - 1);
      // A snapshot of the volumes passes for a restart while its original is down, whose last backup must not go at once.
      int keep = terms.keep() == 1 && own.endsInNewBranch(term.storage()) ? 2 : terms.keep();
      damaged = BackupPrune.runOn(own, term.storage(), keep, this::verify, BackupSet.time(link.now()), term.report());
      String rival = activeRival(own, link, terms).orElse(null);
      if (rival != null)
        throw new IOException("another cluster with this one's id writes the history " + rival + " to "
            + term.job().order().target().location()
            + ", so one is a copy of the other. Each prunes only its own backups, "
            + "and a restore needs --history. Run backup unschedule at the copy, and delete its backups");
    }
    ScheduleRun.Pruning outcome = new ScheduleRun.Pruning(damaged == 0 ? readTs : trustedTs, damaged,
        ScheduleRun.tookMillis(term.job(), host.loop().wallMillis(), terms));
    records.change(board -> board.withScheduleOfClaim(term.token(),
        schedule -> schedule.run() == null ? schedule : schedule.withRun(schedule.run().pruned(outcome))));
    BackupPrune.requireNoFaults(damaged);
  }

  /** The history of a copy of this cluster, or of its original, that still gains backups. */
  static Optional<String> activeRival(OwnBackups own, ClusterLink link, ScheduleTerms terms) throws IOException {
    return own.rivalSince(BackupSet.time(link.now()).minusSeconds(2 * terms.fullSeconds()));
  }

  private void verify(List<BackupSet> sets) throws IOException {
    SortedMap<String, MomentFiles> unread = new TreeMap<>();
    for (BackupSet set : sets) {
      MomentFiles files = MomentFiles.ofSet(set, term.storage(), term.report());
      if (set.untilTs() > trustedTs && files.count() > 0) unread.put(set.id(), files);
      readTs = Math.max(readTs, set.untilTs());
    }
    if (unread.isEmpty()) return;
    // A later coordinator takes over the results only if it reads the same sets.
    String name = "verify-" + Digest.SHA_256.hex(String.join(",", unread.keySet()).getBytes(StandardCharsets.UTF_8));
    JobPhase phase = new JobPhase(name, "verifying the backups", new UnitTask.Rest(), new UnitTask.VerifyFiles(),
        new SetFileRanges(unread));
    for (UnitResult result : new UnitDispatcher(term, phase).run())
      if (result.found()) throw new DamagedBackup(new String(result.needs().array(), StandardCharsets.UTF_8));
    term.log().doing("pruning");
  }

  @Override
  public void cleanUp() {}
}
