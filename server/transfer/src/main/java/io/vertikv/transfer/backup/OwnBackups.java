package io.vertikv.transfer.backup;

import java.io.IOException;
import java.util.List;
import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.transfer.copy.ClusterLink;
import java.time.Instant;
import java.util.Optional;

/**
 * The sets of one history, oldest first. It has only chains that name the history, since a schedule deletes without an operator. Blocks.
 *
 * @param history its name; empty: the cluster continues none
 * @param rival   a history of a copy of the cluster that has gained a set since this one began, the most recent; null: there is none
 */
public record OwnBackups(String history, List<BackupSet> sets, int fullOfOthers, BackupHistory rival) {
  /** @param history its name */
  public static OwnBackups of(String history, BackupStorage storage) throws IOException {
    BackupHistories histories = BackupHistories.in(storage);
    return of(history, histories.named(history).sets(), histories, null);
  }

  /** Of the history that a running cluster continues. */
  public static OwnBackups of(ClusterLink link, BackupStorage storage) throws IOException {
    String cluster = BackupMarks.clusterId(link);
    BackupHistories histories = BackupHistories.in(storage);
    BackupHistory own = histories.ownOf(link, cluster).orElse(null);
    if (own == null) return of("", List.of(), histories, null);
    return of(own.name(), own.sets(), histories, histories.of(cluster).stream()
        .filter(other -> !other.name().equals(own.name()) && own.isOverlappedBy(other)).findFirst().orElse(null));
  }

  private static OwnBackups of(String history, List<BackupSet> sets, BackupHistories all, BackupHistory rival) {
    return new OwnBackups(history, sets, RestorePlan.fullOnes(all.sets()).size() - RestorePlan.fullOnes(sets).size(),
        rival);
  }

  /** The complete full backups. */
  public List<BackupSet> full() { return RestorePlan.fullOnes(sets); }

  /** The name of a rival that has gained a set since that time. */
  public Optional<String> rivalSince(Instant time) {
    return Optional.ofNullable(rival).filter(other -> BackupSet.time(other.lastTs()).isAfter(time))
        .map(BackupHistory::name);
  }

  /** Whether the cluster has restarted, or its placement leader has changed, between the last two full backups. */
  public boolean endsInNewBranch(BackupStorage storage) throws IOException {
    List<BackupSet> full = full();
    return full.size() > 1
        && !full.getLast().endIn(storage).timeline().equals(full.get(full.size() - 2).endIn(storage).timeline());
  }
}
