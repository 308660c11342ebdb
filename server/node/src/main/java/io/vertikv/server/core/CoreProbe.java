package io.vertikv.server.core;

import io.vertikv.placement.host.RegionReplica;
import io.vertikv.placement.report.StoreUsage;
import io.vertikv.placement.tso.PlacementGroup;
import io.vertikv.placement.tso.PlacementReplica;
import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.health.ProbedStatus;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.coordinate.ReadTimestamps;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.JointRegion;
import io.vertikv.txn.region.LeaderLogs;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.apply.RegionMachine;
import io.vertikv.txn.region.execute.EngineBarrier;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.merge.MergeHost;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.replica.ReplicaGuard;
import io.vertikv.txn.route.CrossRegionExecutor;
import io.vertikv.txn.route.LocalReplica;
import io.vertikv.txn.route.RegionLeader;
import io.vertikv.txn.route.wire.OperationReader;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The places where the simulator observes a {@link NodeCore} or plants a bug in it. Each method is called when a part is built, and returns
 * the part or a wrapper of it, so {@link #NONE} costs a running server nothing.
 */
public interface CoreProbe {

  CoreProbe NONE = new CoreProbe() {};

  /** Work that a simulation can leave out. */
  enum Duty {
    RECOVER_SPLITS, CHECK_LIVENESS, NOTIFY_REMOVED_PEERS, CREATE_PEERS, REMOVE_MERGED_REPLICAS,
    UPGRADE, HOLD_HISTORY, HOUSEKEEPING, KEEP_HISTORY_IN_DOUBT, SCAN_FOR_GARBAGE,
    COUNT_GENERATIONS, AWAIT_GENERATIONS, PROBE_STORES, MOVE_PLACEMENT_LEADER,
    STREAM_ROUTES,
    EVACUATE, RESIGN, SCORE_SLOWNESS
  }

  default boolean performs(Duty duty) { return true; }

  /** If present, the node runs without placement and takes a loop's timestamps from here. */
  default Optional<Function<Loop, TimestampSource>> timestampsWithoutPlacement() {
    return Optional.empty();
  }

  default RequestDispatcher.RequestHandler handler(RequestKind kind, RequestDispatcher.RequestHandler handler) {
    return handler;
  }

  /** What the store tells the others of its progress. */
  default Supplier<ProbedStatus.Pace> reportedPace(Supplier<ProbedStatus.Pace> pace) {
    return pace;
  }

  // ---- regions

  default Transport raftTransport(Transport transport) { return transport; }

  default ReplicaGuard.Breakdown breakdown(ReplicaGuard.Breakdown quarantine) { return quarantine; }

  default RaftGroup.Identity identity(RaftGroup.Identity identity) { return identity; }

  default RegionMachine machine(RegionExecutor executor) { return executor; }

  default MergeHost mergeHost(MergeHost host) { return host; }

  /** Called before the replica's group starts. */
  default void starting(RegionHost.Hosted replica) {}

  default void silenced(long region) {}

  /** The replica is closed for good, or in order to move. */
  default void closed(long region) {}

  // ---- placement

  default List<LogEntry> placementEntries(List<LogEntry> entries, RaftGroup group) { return entries; }

  default PlacementReplica placementReplica(PlacementReplica replica) { return replica; }

  default TimestampSource timestamps(TimestampSource source, PlacementGroup oracle) { return source; }

  default TimestampSource relayedTimestamps(TimestampSource source) { return source; }

  default RegionReplica placedRegion(RegionReplica region) { return region; }

  default Supplier<StoreUsage> reportedUsage(Supplier<StoreUsage> usage) { return usage; }

  // ---- front end

  default CommandSpec command(CommandSpec command) { return command; }

  default LocalReplica localReplica(RegionHost.Hosted hosted, LocalReplica replica,
      RegionLeader leader) {
    return replica;
  }

  default Transport routerTransport(Transport transport) { return transport; }

  default CrossRegionExecutor coordinator(CrossRegionExecutor coordinator) { return coordinator; }

  /** Called for each part of a commit. The results for one replica must be equal. */
  default JointRegion jointRegion(RegionHost.Hosted hosted) {
    return hosted.joint();
  }

  default ReadTimestamps.Rounds historyRounds(ReadTimestamps.Rounds rounds) { return rounds; }

  default OperationReader reader(OperationReader reader) { return reader; }

  default EngineBarrier.Prepared preparedTransactions(EngineBarrier.Prepared prepared) { return prepared; }

  default LeaderLogs leaderLogs(LeaderLogs logs) { return logs; }

  default CommittedChanges changes(CommittedChanges changes) { return changes; }

  default RegionGateway housekeeping(RegionGateway gateway) { return gateway; }
}
