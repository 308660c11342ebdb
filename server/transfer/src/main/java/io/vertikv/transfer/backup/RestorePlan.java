package io.vertikv.transfer.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A full backup, and the sets of changes that follow it without a gap: any moment from its own to {@link #untilTs} can be restored. Sets may overlap.
 */
public record RestorePlan(BackupSet full, List<BackupSet> changes) {
  /** @param all oldest first */
  public static RestorePlan from(BackupSet full, List<BackupSet> all, long untilTs) {
    List<BackupSet> changes = new ArrayList<>();
    long reached = full.untilTs();
    for (BackupSet set : all) {
      boolean follows = !set.full() && set.chain().equals(full.chain()) && set.fromTs() <= reached
          && set.untilTs() > reached;
      if (!follows || reached >= untilTs) continue;
      changes.add(set);
      reached = set.untilTs();
    }
    return new RestorePlan(full, ancestors(full, changes, all));
  }

  /**
   * The way to the last of these sets through the sets that each writer has continued. Overlapping ones may be of a copy of the
   * cluster that has not found its fork yet.
   */
  private static List<BackupSet> ancestors(BackupSet full, List<BackupSet> covering, List<BackupSet> all) {
    if (covering.size() < 2) return covering;
    TreeMap<Long, BackupSet> byEnd = new TreeMap<>();
    for (BackupSet set : covering) byEnd.put(set.untilTs(), set);
    Map<Long, BackupSet> exact = new HashMap<>(byEnd);
    for (BackupSet set : all)
      if (!set.full() && set.chain().equals(full.chain()) && set.fromTs() < set.untilTs())
        exact.putIfAbsent(set.untilTs(), set);
    List<BackupSet> way = new ArrayList<>(List.of(covering.getLast()));
    for (long ts = way.getLast().fromTs(); ts > full.untilTs(); ts = way.getLast().fromTs())
      way.add(exact.getOrDefault(ts, byEnd.ceilingEntry(ts).getValue()));
    return List.copyOf(way.reversed());
  }

  static List<BackupSet> fullOnes(List<BackupSet> all) {
    return all.stream().filter(set -> set.full() && set.isComplete()).toList();
  }

  /**
   * The shortest way to a moment. Long.MAX_VALUE: the latest there is.
   *
   * @throws IOException there is none
   */
  public static RestorePlan to(long ts, List<BackupSet> all) throws IOException {
    RestorePlan plan = furthest(ts, all).orElseThrow(() -> new IOException(
        "there is no complete full backup" + (ts == Long.MAX_VALUE ? "" : " from before " + BackupSet.time(ts))));
    if (plan.untilTs() >= ts) return plan;
    if (ts != Long.MAX_VALUE)
      throw new IOException(
          BackupSet.time(ts) + " is not in the backups; the last moment before it is " + BackupSet.time(plan.untilTs())
              + ", timestamp " + plan.untilTs());
    Optional<BackupSet> beyond = all.stream().filter(set -> set.untilTs() > plan.untilTs()).findFirst();
    if (beyond.isPresent())
      throw new IOException(plan.gapBefore(beyond.get()) + ", so later ones cannot be restored. Nothing was done; --at "
          + plan.untilTs() + " restores the last moment before the gap");
    return plan;
  }

  /** The last moment up to the timestamp that can be restored; 0: there is none. */
  static long nearestTs(long ts, List<BackupSet> all) {
    return furthest(ts, all).map(plan -> Math.min(ts, plan.untilTs())).orElse(0L);
  }

  static boolean reaches(long ts, List<BackupSet> all) { return nearestTs(ts, all) == ts; }

  /** Of those that come closest to the moment, the one with the newest full backup. */
  private static Optional<RestorePlan> furthest(long ts, List<BackupSet> all) {
    RestorePlan best = null;
    for (BackupSet full : fullOnes(all).reversed()) {
      if (full.untilTs() > ts) continue;
      RestorePlan plan = from(full, all, ts);
      if (best == null || best.untilTs() < Math.min(ts, plan.untilTs())) best = plan;
    }
    return Optional.ofNullable(best);
  }

  /** Names the first gap in this chain that begins before the timestamp; empty: there is none. */
  public Optional<String> gap(List<BackupSet> all, long beforeTs) {
    return all.stream().filter(set -> !set.full() && set.chain().equals(full.chain()) && set.untilTs() > untilTs())
        .filter(set -> untilTs() < beforeTs && set.fromTs() < beforeTs).findFirst().map(this::gapBefore);
  }

  private String gapBefore(BackupSet next) {
    return next.chain().equals(full.chain())
        ? "the changes from " + BackupSet.time(untilTs()) + " to " + BackupSet.time(next.fromTs()) + " are missing"
        : "the full backup or the changes before " + next.id() + " are missing";
  }

  BackupSet last() { return changes.isEmpty() ? full : changes.getLast(); }

  public long untilTs() { return last().untilTs(); }
}
