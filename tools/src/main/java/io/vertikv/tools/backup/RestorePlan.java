package io.vertikv.tools.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A full backup, and the sets of changes that follow it without a gap: any moment from its own to {@link #untilTs} can be restored. Sets may overlap.
 */
record RestorePlan(BackupSet full, List<BackupSet> changes) {
  /** @param all oldest first */
  static RestorePlan from(BackupSet full, List<BackupSet> all, long untilTs) {
    List<BackupSet> changes = new ArrayList<>();
    long reached = full.untilTs();
    for (BackupSet set : all) {
      boolean follows = !set.full() && set.chain().equals(full.chain()) && set.fromTs() <= reached
          && set.untilTs() > reached;
      if (!follows || reached >= untilTs) continue;
      changes.add(set);
      reached = set.untilTs();
    }
    return new RestorePlan(full, changes);
  }

  static List<BackupSet> fullOnes(List<BackupSet> all) {
    return all.stream().filter(set -> set.full() && set.isComplete()).toList();
  }

  /** The shortest way to a moment. Long.MAX_VALUE: the latest there is. @throws IOException there is none */
  static RestorePlan to(long ts, List<BackupSet> all) throws IOException {
    List<BackupSet> earlier = fullOnes(all).stream().filter(set -> set.untilTs() <= ts).toList();
    if (earlier.isEmpty())
      throw new IOException(
          "there is no complete full backup" + (ts == Long.MAX_VALUE ? "" : " from before " + BackupSet.time(ts)));
    RestorePlan plan = from(earlier.getLast(), all, ts);
    if (ts != Long.MAX_VALUE && plan.untilTs() < ts)
      throw new IOException(
          BackupSet.time(ts) + " is not in the backups; the last moment before it is " + BackupSet.time(plan.untilTs())
              + ", timestamp " + plan.untilTs());
    return plan;
  }

  BackupSet last() { return changes.isEmpty() ? full : changes.getLast(); }

  long untilTs() { return last().untilTs(); }
}
