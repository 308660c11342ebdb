package io.vertikv.transfer.backup;

import io.vertikv.resp.node.RespConfig;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code backup verify}: reads everything, as a restore would. */
public final class BackupCheck {
  private static final int ATTEMPTS = 3;

  private BackupCheck() {}

  /** @throws IOException something cannot be restored; each such thing was named */
  public static void run(BackupStorage storage, Report report) throws IOException {
    for (int attempt = 1; !check(storage, report); attempt++)
      if (attempt == ATTEMPTS) throw new IOException("backups keep being deleted, so not all were checked");
  }

  /** False: a prune has deleted a set meanwhile. */
  private static boolean check(BackupStorage storage, Report report) throws IOException {
    List<BackupSet> all = BackupSet.atLeastOneIn(storage);
    if (RestorePlan.fullOnes(all).isEmpty()) throw new IOException(storage + " has no complete full backup");
    List<String> faults = new ArrayList<>();
    Map<String, Long> reached = new HashMap<>();
    Map<String, Long> wordBytesMax = new HashMap<>();
    List<String> withFull = RestorePlan.fullOnes(all).stream().map(BackupSet::chain).toList();
    for (BackupSet set : all) {
      if (!set.isComplete()) {
        report.warn(set.id() + " is incomplete: it is being written, or was interrupted");
        continue;
      }
      long before = reached.getOrDefault(set.chain(), Long.MAX_VALUE);
      if (!set.full() && !withFull.contains(set.chain()) && !reached.containsKey(set.chain()))
        faults.add("the full backup before " + set.id() + " is missing");
      if (!set.full() && set.fromTs() > before)
        faults
            .add("the changes from " + BackupSet.time(before) + " to " + BackupSet.time(set.fromTs()) + " are missing");
      reached.merge(set.chain(), set.untilTs(), Math::max);
      try {
        if (set.full()) wordBytesMax.put(set.chain(), BackupManifest.of(set, storage).source().wordBytesMax());
        tooLong(read(set, storage, report), wordBytesMax.getOrDefault(set.chain(), 0L))
            .ifPresent(fault -> faults.add(set.id() + ": " + fault));
      } catch (StorageOutage outage) {
        throw outage;
      } catch (IOException fault) {
        if (set.isGoneFrom(storage)) {
          report.warn(set.id() + " was deleted while the backups were checked, so the check begins again");
          return false;
        }
        faults.add(fault.getMessage());
      }
    }
    faults.forEach(report::warn);
    if (!faults.isEmpty()) throw new IOException("faults in " + storage + ": " + faults.size());
    List<BackupHistory> histories = new BackupHistories(storage, all).restorable();
    for (BackupHistory history : histories)
      report.say((histories.size() > 1 ? history.label() + ": " : "") + history.complete().size()
          + " sets are whole; the last moment is "
          + BackupSet.time(RestorePlan.to(Long.MAX_VALUE, history.sets()).untilTs()));
    return true;
  }

  /** @throws DamagedBackup a restore would fail on this complete set */
  public static BackupContents read(BackupSet set, BackupStorage storage, Report report) throws IOException {
    BackupContents contents = new BackupContents(storage, report);
    contents.read(set, BackupManifest.of(set, storage), _ -> true);
    return contents;
  }

  /** @param wordBytesMax of the cluster that was backed up; 0: not known */
  private static Optional<String> tooLong(BackupContents contents, long wordBytesMax) {
    BackupContents.Need longest = contents.wordBytes();
    if (longest.amount() > RespConfig.BULK_BYTES_HARD)
      return Optional.of(longest.by() + " has an argument of " + longest.amount() + " bytes, which no cluster takes");
    if (wordBytesMax == 0 || longest.amount() <= wordBytesMax) return Optional.empty();
    return Optional.of(longest.by() + " can only be restored with a limits.bulk-length of " + longest.amount()
        + " or more, and its cluster takes " + wordBytesMax);
  }
}
