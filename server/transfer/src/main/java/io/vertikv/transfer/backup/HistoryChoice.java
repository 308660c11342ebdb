package io.vertikv.transfer.backup;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Decides from which history of a storage a restore takes its moment. Where several histories had a state at that time, it takes
 * that of the cluster that is restored, or refuses. Only a switchover ends a history: a cluster that takes no backups may still run,
 * and a drill or a copy then looks like its replacement. Blocks; for one thread.
 *
 * @param name   the operator's choice; empty: there is none
 * @param target the cluster that is restored; null: not known
 */
public record HistoryChoice(String name, ClusterLink.Attempt<RespLink.Opener> target) {
  public static final HistoryChoice NONE = new HistoryChoice("", null);

  /** Who has written a backup, as the target sees it. */
  private enum Writer { TARGET, COPY, UNKNOWN }

  /** @param ts Long.MAX_VALUE: the latest moment. @throws IOException the operator has to choose */
  RestorePlan plan(BackupStorage storage, List<BackupSet> sets, long ts, Report report) throws IOException {
    BackupHistory history = choose(storage, new BackupHistories(storage, sets), ts, report);
    RestorePlan plan = RestorePlan.to(ts, history.sets());
    Writer writer = name.isEmpty() ? writerOf(history, plan, storage) : Writer.UNKNOWN;
    if (writer == Writer.COPY)
      throw new IOException(
          plan.last().id() + " is not on this cluster's timeline: a copy of the cluster has written it, "
              + "or the cluster has gone back to an earlier state. Nothing was done; --history " + history.label()
              + " restores it nevertheless");
    if (writer == Writer.UNKNOWN) history.lastRestart(plan.untilTs(), storage).ifPresent(report::say);
    return plan;
  }

  /** A copy extends its original's history until the original finds that at its next backup. */
  private Writer writerOf(BackupHistory history, RestorePlan plan, BackupStorage storage) throws IOException {
    if (target == null || history.name().isEmpty()) return Writer.UNKNOWN;
    try (ClusterLink link = new ClusterLink(target.run())) {
      if (!history.isOf(link.checkpointIfAllowed(BackupMarks.CLUSTER))) return Writer.UNKNOWN;
      return plan.last().endIn(storage).isInHistory(link) ? Writer.TARGET : Writer.COPY;
    } catch (Refusal refusal) {
      if (!refusal.is(ErrorKind.NO_PERMISSION)) throw refusal;
      return Writer.UNKNOWN;
    }
  }

  private BackupHistory choose(BackupStorage storage, BackupHistories histories, long ts, Report report)
      throws IOException {
    List<BackupHistory> all = histories.restorable();
    if (!name.isEmpty())
      return all.stream().filter(history -> history.label().equals(name)).findFirst()
          .orElseThrow(() -> new IOException(storage + " has no history " + name + ", only " + listed(all)));
    if (all.size() < 2) return all.isEmpty() ? histories.all().getFirst() : all.getFirst();
    Candidates candidates = new Candidates(storage, all, ownName(histories));
    List<BackupHistory> found = ts == Long.MAX_VALUE ? candidates.latest() : candidates.at(ts);
    if (found.size() > 1)
      throw new IOException(storage + " has several histories "
          + (ts == Long.MAX_VALUE ? "that may be the latest" : "at " + BackupSet.time(ts))
          + ". Nothing was done; choose one with --history: " + listed(found)
          + (candidates.own == null ? "" : ". The history of this cluster is " + candidates.own));
    report.warn(storage + " has backups of several clusters or histories; this restores " + found.getFirst().label()
        + ". See backup list, and --history");
    return found.getFirst();
  }

  private static String listed(List<BackupHistory> histories) {
    return histories.stream().map(BackupHistory::toString).collect(Collectors.joining(", "));
  }

  /** Null: the target has no history here, or its user may not ask. */
  private String ownName(BackupHistories histories) throws IOException {
    if (target == null) return null;
    try (ClusterLink link = new ClusterLink(target.run())) {
      String cluster = link.checkpointIfAllowed(BackupMarks.CLUSTER);
      if (cluster.isEmpty()) return null;
      try {
        return histories.ownOf(link, cluster).map(BackupHistory::name).orElse(null);
      } catch (Refusal refusal) {
        if (!refusal.is(ErrorKind.NO_PERMISSION)) throw refusal;
        List<BackupHistory> related = histories.of(cluster);
        return related.size() == 1 ? related.getFirst().name() : null;
      }
    }
  }

  /** Finds the histories that the operator may mean: at least one. @param own the name of the target's; null: none */
  private record Candidates(BackupStorage storage, List<BackupHistory> all, String own) {
    private boolean isOwn(BackupHistory history) { return history.name().equals(own); }

    List<BackupHistory> latest() throws IOException {
      BackupHistory last = Collections.max(all, Comparator.comparingLong(BackupHistory::lastTs));
      // The last backup of a former primary is a copy of its successor.
      if (hasHandedOver(last, Long.MAX_VALUE) || isOwn(last)) return List.of(last);
      List<BackupHistory> found = new ArrayList<>();
      for (BackupHistory history : all) if (!hasHandedOver(history, Long.MAX_VALUE)) found.add(history);
      return found;
    }

    List<BackupHistory> at(long ts) throws IOException {
      List<BackupHistory> found = new ArrayList<>();
      for (BackupHistory history : all) if (hadBegun(history, ts) && !hasHandedOver(history, ts)) found.add(history);
      for (BackupHistory history : found)
        if (isOwn(history) && RestorePlan.reaches(ts, history.sets())) return List.of(history);
      if (!found.isEmpty()) return found;
      // A former primary may have the moment. Otherwise the plan names the nearest one that this history has.
      return List.of(Collections.max(all,
          Comparator.comparingLong((BackupHistory history) -> RestorePlan.nearestTs(ts, history.sets()))));
    }

    private static boolean hadBegun(BackupHistory history, long ts) {
      return history.firstTs() <= ts
          || (!history.fork().equals(SetOrigin.Fork.NONE) && history.fork().sharedTs() < ts);
    }

    /** Whether a switchover had passed the primary's role to another history, and this one had not acted as a primary since. */
    private boolean hasHandedOver(BackupHistory history, long ts) throws IOException {
      long handedTs = all.stream().mapToLong(other -> other.tookOverTs(ts)).max().orElse(0);
      if (handedTs == history.tookOverTs(ts)) return false;
      List<BackupSet> begun = history.complete().stream().filter(set -> set.fromTs() <= ts).toList();
      if (begun.isEmpty()) return false;
      BackupSet last = begun.getLast();
      return last.untilTs() <= handedTs || BackupManifest.sourceOf(last, storage).origin().standby();
    }
  }
}
