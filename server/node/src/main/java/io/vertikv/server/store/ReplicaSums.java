package io.vertikv.server.store;

import io.vertikv.raft.RaftStatus;
import io.vertikv.server.metrics.StoreReadings;
import io.vertikv.store.group.GroupSnapshots;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.txn.region.execute.RegionStats;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** The figures of all replicas of one loop, which are kept up to date from the replicas that change. Used only on that loop. */
final class ReplicaSums {
  private enum Figure {
    ROWS, ROW_BYTES, EVICTIONS, UNAPPLIED_BYTES, INBOX, STALLS, LEADS, COMMITTED, APPLIED, HELD_BACK, SNAPSHOTS_SENT,
    SNAPSHOTS_FAILED,
    SNAPSHOTS_INSTALLED, FORGOTTEN
  }

  private static final int FIGURES = Figure.values().length;

  private final GroupSnapshots snapshots;
  /** By region: the figures that the sums contain. */
  private final Map<Long, long[]> counted = new HashMap<>();
  private final long[] sums = new long[FIGURES];
  private final RegionLags lags = new RegionLags();
  private long term;
  private long answering;

  ReplicaSums(GroupSnapshots snapshots) { this.snapshots = snapshots; }

  void update(Collection<RegionHost.Hosted> replicas) {
    boolean first = true;
    for (RegionHost.Hosted replica : replicas) {
      count(replica);
      RaftGroup group = replica.group();
      term = Math.max(term, group.term());
      lags.measure(replica.id(), () -> group.leads() ? lag(group.status()) : 0);
      // One idle leader stands for the others.
      if (!group.leads() || !first && !group.wantsTicks()) continue;
      answering = Math.max(first ? 0 : answering, answering(group.status()));
      first = false;
    }
  }

  private void count(RegionHost.Hosted replica) {
    long[] own = counted.computeIfAbsent(replica.id(), _ -> new long[FIGURES]);
    RegionStats stats = replica.executor().runner().stats();
    set(own, Figure.ROWS, stats.rows());
    set(own, Figure.ROW_BYTES, stats.rowBytes());
    set(own, Figure.EVICTIONS, stats.evictions());
    set(own, Figure.UNAPPLIED_BYTES, stats.unappliedBytes());
    set(own, Figure.INBOX, stats.inbox());
    set(own, Figure.STALLS, stats.stalls());
    set(own, Figure.LEADS, replica.group().leads() ? 1 : 0);
    set(own, Figure.COMMITTED, replica.group().commitIndex());
    set(own, Figure.APPLIED, replica.group().appliedIndex());
    set(own, Figure.HELD_BACK, replica.group().heldBackEntries());
    GroupSnapshots.Tally tally = snapshots.tally(replica.id());
    set(own, Figure.SNAPSHOTS_SENT, tally.sent());
    set(own, Figure.SNAPSHOTS_FAILED, tally.failed());
    set(own, Figure.SNAPSHOTS_INSTALLED, tally.installed());
    set(own, Figure.FORGOTTEN, replica.executor().applied().garbage().forgotten());
  }

  private void set(long[] own, Figure figure, long value) {
    int at = figure.ordinal();
    sums[at] += value - own[at];
    own[at] = value;
  }

  void remove(long region) {
    lags.remove(region);
    long[] own = counted.remove(region);
    if (own != null) for (Figure figure : Figure.values()) set(own, figure, 0);
    if (counted.isEmpty()) term = 0;
  }

  private long sum(Figure figure) { return sums[figure.ordinal()]; }

  RegionStats stats() {
    return new RegionStats(sum(Figure.ROWS), sum(Figure.ROW_BYTES), sum(Figure.EVICTIONS), sum(Figure.UNAPPLIED_BYTES),
        sum(Figure.INBOX), sum(Figure.STALLS));
  }

  /** Indexes are added up. The answering followers are the most among the leaders of the last update. The lag is the worst of all. */
  StoreReadings.OfGroup groups() {
    int leads = (int) sum(Figure.LEADS);
    return new StoreReadings.OfGroup("data", leads, term, sum(Figure.COMMITTED), sum(Figure.APPLIED),
        leads == 0 ? 0 : answering, lags.worst(), new GroupSnapshots.Tally(sum(Figure.SNAPSHOTS_SENT),
            sum(Figure.SNAPSHOTS_FAILED), sum(Figure.SNAPSHOTS_INSTALLED)));
  }

  /** @param waitIsExtended the entries that the apply thread has are gathering on purpose, and are no lag */
  long applyLag(boolean waitIsExtended) {
    return waitIsExtended ? sum(Figure.HELD_BACK) : sum(Figure.COMMITTED) - sum(Figure.APPLIED);
  }

  /** The replaced versions that are left to a scan. */
  long forgottenVersions() { return sum(Figure.FORGOTTEN); }

  static long answering(RaftStatus status) {
    return status.peers().stream().filter(RaftStatus.PeerStatus::active).count();
  }

  /** Only a leader knows any peers. */
  static long lag(RaftStatus status) {
    return status.peers().stream().mapToLong(peer -> Math.max(0, status.commitIndex() - peer.matched())).max()
        .orElse(0);
  }
}
