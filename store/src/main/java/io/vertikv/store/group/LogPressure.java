package io.vertikv.store.group;

import io.vertikv.store.group.LogRetention.Retained;
import io.vertikv.store.raftlog.LogUsage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * Chooses the logs to cut when a store keeps too much for peers that are behind: first those that are largest beside the snapshot that they save,
 * and only as many as needed.
 *
 * <p>A cut frees no segment by itself, since the groups' entries are interleaved. The log rewrites its oldest segments once less than half of
 * it is live, so the cuts go a little below that. The closer the files come to their bound in spite of that, the more is cut.
 */
final class LogPressure {
  private static final double LIVE_SHARE = 0.4;
  /** A follower's log saves a snapshot only if the leader changes. */
  private static final int FOLLOWER_WEIGHT = 4;

  private record Candidate<R>(R replica, Retained retained) {}

  private final long excessBytes;
  private final long excessEntries;
  private final long sparedBytes;

  LogPressure(LogUsage usage, LogBounds bounds) {
    long from = bounds.pressureBytes();
    double headroom = (double) Math.max(0, bounds.fileBytes() - usage.fileBytes())
        / Math.max(1, bounds.fileBytes() - from);
    excessBytes = usage.fileBytes() <= from ? 0 : usage.liveBytes() - (long) (from * LIVE_SHARE * headroom);
    excessEntries = usage.liveEntries() - bounds.entries();
    sparedBytes = bounds.sparedBytes();
  }

  boolean isPresent() { return excessBytes > 0 || excessEntries > 0; }

  <R> List<R> toCut(List<R> replicas, Function<R, Retained> retainedBy) {
    List<Candidate<R>> costliestFirst = replicas.stream().map(each -> new Candidate<>(each, retainedBy.apply(each)))
        .filter(each -> each.retained.bytes() > 0).sorted(Comparator.comparingDouble(each -> -cost(each.retained)))
        .toList();
    long allBytes = costliestFirst.stream().mapToLong(each -> each.retained.bytes()).sum();
    List<R> chosen = new ArrayList<>();
    long bytes = 0;
    long entries = 0;
    for (Candidate<R> each : costliestFirst) {
      if ((bytes >= excessBytes && entries >= excessEntries) || allBytes - bytes <= sparedBytes) break;
      chosen.add(each.replica);
      bytes += each.retained.bytes();
      entries += each.retained.entries();
    }
    return chosen;
  }

  private double cost(Retained log) {
    double size = excessBytes > 0 ? log.bytes() : log.entries();
    return size * (log.leads() ? 1 : FOLLOWER_WEIGHT) / Math.max(1, log.snapshotBytes());
  }
}
