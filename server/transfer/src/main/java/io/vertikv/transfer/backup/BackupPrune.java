package io.vertikv.transfer.backup;

import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * {@code backup prune}. A full backup counts toward {@code --keep} only after it and the changes up to the next one have been read and found intact.
 * Only what is older than all that count is deleted, so a damaged backup neither displaces a good one nor is deleted in its place.
 */
public final class BackupPrune {
  /** A younger set without a manifest may still be written. */
  private static final Duration ABANDONED = Duration.ofDays(1);

  /** Reads the files of complete sets. */
  @FunctionalInterface
  public interface Verifier {
    /** Returns if all sets are intact. @throws DamagedBackup a restore would fail on one of them */
    void verify(List<BackupSet> sets) throws IOException;
  }

  private final BackupStorage storage;
  private final Verifier verifier;
  private final Instant now;
  private final int keep;
  private final Report report;
  private int stay;
  private int faults;

  private BackupPrune(BackupStorage storage, int keep, Verifier verifier, Instant now, Report report) {
    this.storage = storage;
    this.verifier = verifier;
    this.now = now;
    this.keep = keep;
    this.report = report;
  }

  /** @throws IOException also after pruning, if a backup that stays is damaged; each was named */
  public static void run(BackupStorage storage, int keep, Report report) throws IOException {
    Verifier readingAll = sets -> {
      for (BackupSet set : sets) BackupCheck.read(set, storage, report);
    };
    BackupHistories histories = new BackupHistories(storage, BackupSet.atLeastOneIn(storage));
    int count = histories.restorable().size();
    if (count > 1) report.warn(storage + " has backups of " + count + " clusters or histories; --keep applies to each");
    List<List<BackupSet>> sets = histories.all().stream().map(BackupHistory::sets).toList();
    requireNoFaults(new BackupPrune(storage, keep, readingAll, Instant.now(), report).run(sets));
  }

  /** Prunes only these backups. Returns the number for {@link #requireNoFaults}. */
  public static int runOn(OwnBackups own, BackupStorage storage, int keep, Verifier verifier, Instant now,
      Report report)
      throws IOException {
    return new BackupPrune(storage, keep, verifier, now, report).run(List.of(own.sets()));
  }

  /** Fails a prune that has found damage. @param faults how many full backups did not count */
  public static void requireNoFaults(int faults) throws IOException {
    if (faults > 0)
      throw new IOException("full backups that are damaged or have damaged changes, and did not count: " + faults);
  }

  private int run(List<List<BackupSet>> histories) throws IOException {
    List<BackupSet> gone = new ArrayList<>();
    for (List<BackupSet> sets : histories) gone.addAll(obsolete(sets));
    // Reading takes long. A set that has changed meanwhile is being written.
    gone.retainAll(new HashSet<>(BackupSet.allIn(storage)));
    report.ifStopped("Only some of " + gone.size()
        + " obsolete sets are deleted. The backups that are to stay are untouched, and the command can be repeated.");
    // Newest first, and the manifest sorts first: an interrupted prune leaves no gap, and no part that is taken for the whole.
    for (BackupSet set : gone.reversed()) for (String file : set.files()) storage.delete(file);
    report.say(gone.size() + " sets deleted, " + Report.size(gone.stream().mapToLong(BackupSet::bytes).sum()) + "; "
        + stay + " full backups stay");
    return faults;
  }

  /** @param sets of one history */
  private List<BackupSet> obsolete(List<BackupSet> sets) throws IOException {
    List<BackupSet> full = RestorePlan.fullOnes(sets);
    long horizonTs = horizon(full, sets);
    // An older full backup stays if its chain has changes after the horizon that no newer one leads to.
    List<BackupSet> kept = new ArrayList<>(full.stream().filter(set -> set.untilTs() >= horizonTs).toList());
    for (BackupSet set : full.reversed())
      if (kept.stream().noneMatch(other -> other.chain().equals(set.chain()))
          && RestorePlan.from(set, sets, Long.MAX_VALUE).untilTs() > horizonTs)
        kept.add(set);
    stay += kept.size();
    return sets.stream().filter(set -> !isNeeded(set, kept, horizonTs)).toList();
  }

  /** The timestamp of the oldest full backup that counts; 0: there are too few. */
  private long horizon(List<BackupSet> full, List<BackupSet> sets) throws IOException {
    int intact = 0;
    long nextTs = Long.MAX_VALUE;
    for (BackupSet set : full.reversed()) {
      try {
        verify(RestorePlan.from(set, sets, nextTs), sets, nextTs);
        if (++intact == keep) return set.untilTs();
      } catch (DamagedBackup damage) {
        if (set.isGoneFrom(storage)) {
          report.warn(set.id() + " was deleted meanwhile, so nothing more of its history is pruned");
          return 0;
        }
        faults++;
        report.warn(set.id() + " does not count: " + damage.getMessage());
      }
      nextTs = set.untilTs();
    }
    return 0;
  }

  private void verify(RestorePlan plan, List<BackupSet> sets, long untilTs) throws IOException {
    String gap = plan.gap(sets, untilTs).orElse(null);
    if (gap != null) throw new DamagedBackup(gap);
    verifier.verify(Stream.concat(Stream.of(plan.full()), plan.changes().stream()).toList());
  }

  private boolean isNeeded(BackupSet set, List<BackupSet> kept, long horizonTs) {
    if (!set.isComplete())
      return BackupSet.time(set.fromTs()).isAfter(now.minus(ABANDONED))
          || !set.full() && follows(set, Long.MAX_VALUE, kept);
    return set.full() ? kept.contains(set) : set.untilTs() > horizonTs || follows(set, set.untilTs(), kept);
  }

  private static boolean follows(BackupSet set, long untilTs, List<BackupSet> kept) {
    return kept.stream().anyMatch(full -> full.chain().equals(set.chain()) && full.untilTs() < untilTs);
  }
}
