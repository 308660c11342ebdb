package io.vertikv.server.metrics;

import io.vertikv.store.engine.EngineStats;
import io.vertikv.store.group.GroupSnapshots;
import io.vertikv.store.health.StoreConditions;
import io.vertikv.store.loop.Durations;
import io.vertikv.store.raftlog.writer.LogWriter;
import io.vertikv.store.rpc.RpcCounters;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.coordinate.TransactionCounters;
import io.vertikv.txn.history.HistoryDemands;
import io.vertikv.txn.region.execute.ColdReads;
import io.vertikv.txn.region.execute.RegionStats;
import io.vertikv.txn.region.merge.MergeCounters;
import java.util.List;
import java.util.Optional;

/**
 * What a store has to tell metrics at one moment; what lies on its loop, as of a second ago.
 *
 * @param backgroundShare of its configured rates that background work may use
 */
public record StoreReadings(OfLoop loop, RegionMeters region, EngineStats engine, LogWriter.Counters log,
    long logQueueBytes,
    long logLiveBytes, RetentionReadings retention, double backgroundShare, Durations syncs, long garbageForgotten,
    MergeCounters merges, RpcCounters wire,
    TransactionCounters transactions, long safePointLagMillis, HistoryDemands.Readings history,
    ClusterVersion version, long id, OfDisk disk,
    Optional<PlacementReadings> placement, StoreConditions conditions, HealthReadings health) {

  /**
   * The file system of the data folder.
   *
   * @param usedBytes by the engine's tables and the Raft log
   * @param full      commands that add data are refused
   * @param engineFilesMax how many files the engine may keep open
   */
  public record OfDisk(long capacityBytes, long usedBytes, long freeBytes, long freeBytesMin, boolean full,
      int slowScore, int engineFilesMax, ColdReads.Readings coldReads) {}

  /**
   * What only the loops of the regions may look at; figures of several are added up.
   *
   * @param applyLag   entries that are committed and not yet applied
   * @param timestamps given out so far
   * @param snapshots  being sent or received, or waiting for that
   * @param regions    of which this store has a replica
   * @param leaderless regions among them of which no leader is known
   * @param broken     replicas that are out of service
   * @param busyShares of each loop, from 0 to 1
   */
  public record OfLoop(RegionStats region, long applyLag, long timestamps, long snapshots, int regions,
      int leaderless, int broken, List<OfGroup> groups, List<Double> busyShares) {}

  /**
   * The replica of a group, or those of the groups of all regions: highest terms, added indexes.
   *
   * @param leads     how many of them lead
   * @param answering other peers that answer, if this one leads
   * @param lag       committed entries that the slowest of them has yet to get, if this one leads
   */
  public record OfGroup(String name, int leads, long term, long commitIndex, long appliedIndex, long answering,
      long lag,
      GroupSnapshots.Tally snapshots) {
    /** Of the replicas of two loops together. */
    public OfGroup plus(OfGroup more) {
      return new OfGroup(name, leads + more.leads, Math.max(term, more.term), commitIndex + more.commitIndex,
          appliedIndex + more.appliedIndex, Math.max(answering, more.answering), Math.max(lag, more.lag),
          snapshots.plus(more.snapshots));
    }
  }
}
