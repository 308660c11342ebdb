package io.vertikv.transfer.backup;

import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.TimelinePosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The sets that stem from one sequence of commits. A cluster's first history has the cluster's id as its name. A copy of the
 * cluster's folders has the same id, whether it runs beside the original or replaces it. So a cluster that finds a set or a
 * {@link HistoryHeartbeat} which is not on its own timeline, or whose folders were copied since the last of them ({@link FolderOrigin}),
 * begins a <em>fork</em>: a history named {@code ID-fork-CHAIN}.
 *
 * @param name    empty: no manifest names it
 * @param sets    oldest first
 * @param origins of its chains
 */
public record BackupHistory(String name, List<BackupSet> sets, List<SetOrigin> origins) {
  static final String FORK = "-fork-";
  /** A cluster checks at each backup, so older sets have passed an earlier check. */
  private static final int CHECKED_ENDS_MAX = 8;

  /** The name for people, and for {@code restore --history}. */
  public String label() {
    return name.isEmpty() ? "unnamed" : name;
  }

  boolean isOf(String cluster) { return name.equals(cluster) || name.startsWith(cluster + FORK); }

  /** In the order of their ends. */
  List<BackupSet> complete() {
    return sets.stream().filter(BackupSet::isComplete).sorted(Comparator.comparingLong(BackupSet::untilTs)).toList();
  }

  /** The end of the first complete set; 0: there is none. */
  long firstTs() {
    return sets.stream().filter(BackupSet::isComplete).mapToLong(BackupSet::untilTs).min().orElse(0);
  }

  /** The end of the last complete set; 0: there is none. */
  public long lastTs() {
    return sets.stream().mapToLong(BackupSet::untilTs).max().orElse(0);
  }

  SetOrigin.Fork fork() {
    return origins.stream().map(SetOrigin::fork).filter(fork -> !fork.equals(SetOrigin.Fork.NONE)).findFirst()
        .orElse(SetOrigin.Fork.NONE);
  }

  /** The last switchover to this history up to the timestamp; 0: there was none. */
  long tookOverTs(long untilTs) {
    return origins.stream().mapToLong(SetOrigin::tookOverTs).filter(ts -> ts <= untilTs).max().orElse(0);
  }

  /** Whether the other history has gained a set since this one began. A lost history gains none. */
  boolean isOverlappedBy(BackupHistory other) {
    return other.lastTs() > Math.max(firstTs(), fork().foundTs());
  }

  /** Whether this is the history of the cluster as it runs. Blocks. */
  boolean continuesIn(ClusterLink link, BackupStorage storage) throws IOException {
    List<TimelinePosition> ends = new ArrayList<>();
    for (BackupSet set : looseEnds()) ends.add(set.endIn(storage));
    if (ends.isEmpty()) return true;
    // An older heartbeat says nothing more, and its branch may be forgotten.
    HistoryHeartbeat.of(name, storage).map(HistoryHeartbeat::position).filter(last -> last.ts() > lastTs())
        .ifPresent(ends::addFirst);
    Set<String> checked = new HashSet<>();
    for (TimelinePosition end : ends)
      // A position vouches for the earlier ones with its id.
      if ((checked.add(end.timeline()) || end.timeline().equals(TimelinePosition.UNKNOWN)) && !end.isInHistory(link))
        return false;
    return !FolderOrigin.isCopiedSince(ends.getFirst(), link);
  }

  /**
   * Names the last start of the cluster, or change of its placement leader, before one of its sets. The later sets may be of a copy that
   * nothing has told from a restart. Empty: there was none. Blocks.
   */
  public Optional<String> lastRestart(long untilTs, BackupStorage storage) throws IOException {
    List<BackupSet> complete = new ArrayList<>(complete().stream().filter(set -> set.untilTs() <= untilTs).toList());
    String lastBranch = null;
    int earlier = 0;
    for (int same = complete.size(); earlier < same;) {
      int probed = lastBranch == null ? same - 1 : (earlier + same) >>> 1;
      try {
        String branch = BackupManifest.of(complete.get(probed), storage).source().timeline();
        if (lastBranch == null) lastBranch = branch;
        if (branch.equals(lastBranch)) same = probed;
        else earlier = probed + 1;
      } catch (DamagedBackup unknown) {
        // The branch of a damaged manifest is not known, and other code reports the damage.
        complete.remove(probed);
        same--;
      }
    }
    if (earlier == 0) return Optional.empty();
    long ts = complete.get(earlier - 1).untilTs();
    return Optional.of("the cluster of " + label() + " was restarted or had a failover after " + BackupSet.time(ts)
        + ". If a snapshot of its volumes was started instead, --at " + ts + " restores the original's last backup");
  }

  /**
   * The recent sets that no other set continues, newest first. A copy that has written at the same time as the original has left one
   * of them.
   */
  private List<BackupSet> looseEnds() {
    List<BackupSet> complete = complete();
    if (complete.isEmpty()) return complete;
    Set<Long> continued = complete.stream().filter(set -> !set.full()).map(BackupSet::fromTs)
        .collect(Collectors.toSet());
    List<BackupSet> full = RestorePlan.fullOnes(complete);
    long sinceTs = full.size() < 2 ? 0 : full.get(full.size() - 2).untilTs();
    return complete.reversed().stream().filter(set -> set.untilTs() >= sinceTs && !continued.contains(set.untilTs()))
        .limit(CHECKED_ENDS_MAX).toList();
  }

  /** The end of the last set that is on the cluster's timeline, or else the moment before the first set. Blocks. */
  long sharedTs(ClusterLink link, BackupStorage storage) throws IOException {
    List<BackupSet> complete = complete();
    int shared = 0;
    for (int foreign = complete.size(); shared < foreign;) {
      int middle = (shared + foreign) >>> 1;
      if (complete.get(middle).endIn(storage).isInHistory(link)) shared = middle + 1;
      else foreign = middle;
    }
    long ts = shared == 0 ? firstTs() - 1 : complete.get(shared - 1).untilTs();
    // The sets of two writers alternate, so the search may have passed a foreign one.
    for (BackupSet set : looseEnds())
      if (set.fromTs() <= ts && !set.endIn(storage).isInHistory(link))
        ts = set.full() ? set.fromTs() - 1 : set.fromTs();
    return ts;
  }

  @Override
  public String toString() {
    return label() + " (" + BackupSet.time(firstTs()) + " to " + BackupSet.time(lastTs()) + ")";
  }
}
