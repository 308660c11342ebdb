package io.vertikv.tools.sim;

import io.vertikv.placement.host.RegionReplica;
import io.vertikv.placement.tso.OracleReplica;
import io.vertikv.raft.RaftConfig;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.resp.command.Command;
import io.vertikv.store.raftlog.LogDevice;
import io.vertikv.store.raftlog.LogSink;
import io.vertikv.store.raftlog.RaftLog;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.Freshness;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.route.OperationReader;
import io.vertikv.txn.route.RouteConfig;
import java.util.List;
import java.util.Locale;

/**
 * Named ways to break the code, each put in at a port, for the test of the tests: a simulator that does not notice proves
 * nothing. Production code has no switch for any of them.
 */
public enum Mutation {
  /** The code as it ships. */
  NONE {
    @Override
    Weather.Entrance entrance() { return Weather.Entrance.ANY; }
  },
  /** Term and vote never reach the disk. */
  HARD_STATE_NOT_WRITTEN {
    @Override
    LogSink sink(LogSink sink, RaftLog log) { return Sabotage.withoutHardState(sink); }
  },
  /** The term reaches the disk, the vote does not. */
  VOTE_NOT_WRITTEN {
    @Override
    LogSink sink(LogSink sink, RaftLog log) { return Sabotage.withoutVote(sink); }

    @Override
    Weather.Need needs() { return Weather.Need.ELECTIONS; }
  },
  /** Votes and acceptances leave before the log is synced. */
  ACKNOWLEDGES_BEFORE_SYNC {
    @Override
    LogSink sink(LogSink sink, RaftLog log) { return Sabotage.acknowledgingAtOnce(sink); }
  },
  /** What a leader has overruled stays behind the entries that replaced it. */
  OVERRULED_TAIL_KEPT {
    @Override
    LogSink sink(LogSink sink, RaftLog log) { return Sabotage.keepingTails(sink, log); }
  },
  /** The disk says that it has synced, and has not. */
  SYNC_DOES_NOTHING {
    @Override
    LogDevice device(LogDevice device) { return new SabotagedDevice(device, SabotagedDevice.Sync.SKIPPED); }
  },
  /** A failed sync is taken for a successful one. */
  SYNC_ERROR_IGNORED {
    @Override
    LogDevice device(LogDevice device) { return new SabotagedDevice(device, SabotagedDevice.Sync.ERRORS_IGNORED); }
  },
  /** A leader commits entries of older terms by counting replicas (paper, figure 8). */
  OLD_TERMS_COMMITTED_BY_COUNTING {
    @Override
    Transport transport(Transport transport, long self, SimCluster cluster) {
      return new EagerCommits(transport, self, cluster);
    }
  },
  /** Clients hear yes as soon as the leader has run their write. */
  ANSWERS_BEFORE_COMMIT {
    @Override
    RegionOperation operation(RegionOperation operation, SimReplica replica) {
      return HastyOperation.of(operation, replica, HastyOperation.Haste.WRITES_WITHOUT_GATE);
    }
  },
  /** A read that saw what is not committed yet does not wait for it (R2). */
  READS_SKIP_THE_GATE {
    @Override
    RegionOperation operation(RegionOperation operation, SimReplica replica) {
      return HastyOperation.of(operation, replica, HastyOperation.Haste.READS_WITHOUT_GATE);
    }
  },
  /** A leader answers reads without lease or read index (R9). */
  READS_WITHOUT_ASKING {
    @Override
    RegionOperation operation(RegionOperation operation, SimReplica replica) {
      return HastyOperation.of(operation, replica, HastyOperation.Haste.READS_WITHOUT_PROOF);
    }

    @Override
    Weather.Need needs() { return Weather.Need.PARTITIONS; }
  },
  /** The lease is looked at now and then, and so before a read rather than after it (R9). */
  LEASE_CHECKED_BEFORE_READING {
    @Override
    RegionOperation operation(RegionOperation operation, SimReplica replica) {
      return HastyOperation.of(operation, replica, HastyOperation.Haste.READS_PROVEN_BEFORE);
    }

    @Override
    Weather.Need needs() { return Weather.Need.PARTITIONS; }
  },
  /** A follower answers reads without asking the leader how far it must be. */
  FOLLOWER_READS_WITHOUT_ASKING {
    @Override
    Freshness freshness() { return Freshness.STALE; }
  },
  /** What was pending when leadership was lost is still read (R3). */
  PENDING_LAYER_KEPT {
    @Override
    boolean hidesLostLeadership() { return true; }
  },
  /** A request that is sent again is done again. */
  REQUEST_IDS_IGNORED {
    @Override
    RegionOperation operation(RegionOperation operation, SimReplica replica) {
      return HastyOperation.of(operation, replica, HastyOperation.Haste.WITHOUT_ID);
    }
  },
  /** A restart, or a snapshot, forgets which requests were done. */
  REQUESTS_FORGOTTEN {
    @Override
    boolean hidesRequests() { return true; }
  },
  /** A new leader serves before the opening entry of its term is applied (R4). */
  SERVES_BEFORE_OPENING_ENTRY {
    @Override
    boolean servesBeforeItsOpeningEntry() { return true; }

    @Override
    Weather.Need needs() { return Weather.Need.ELECTIONS; }
  },
  /** Leases without a margin, on clocks that differ. */
  LEASE_WITHOUT_DRIFT_MARGIN {
    @Override
    RaftConfig raft(RaftConfig c) {
      return new RaftConfig(c.electionTimeoutMillis(), c.heartbeatMillis(), 0, c.appendBytesMax(), c.inflightMax(),
          c.inflightBytesMax(), c.uncommittedEntriesMax(), c.uncommittedBytesMax(), c.waitingReadsMax(),
          c.promotionLagMax());
    }

    @Override
    double clockError(double within) { return 0.4; }

    @Override
    Weather.Need needs() { return Weather.Need.PARTITIONS; }
  },
  /** Clocks that differ by more than the margin of the leases allows for: no defect of the code, and it must show. */
  CLOCKS_BEYOND_THE_BOUND {
    @Override
    double clockError(double within) { return 0.4; }

    @Override
    Weather.Need needs() { return Weather.Need.PARTITIONS; }
  },
  /** The applied index is not in the same write as the data. */
  APPLIED_INDEX_WRITTEN_LATER {
    @Override
    boolean writesAppliedIndexLater() { return true; }
  },
  /** The log is cut below what is applied rather than what is flushed. */
  LOG_CUT_BEFORE_FLUSH {
    @Override
    boolean cutsBeforeFlush() { return true; }
  },
  /** The log is reset to a snapshot that a crash can still take away. */
  LOG_RESET_BEFORE_SNAPSHOT_IS_DURABLE {
    @Override
    boolean resetsLogBeforeFlush() { return true; }
  },
  /** Who sleeps is not told that the store of its leader is gone. */
  SLEEPERS_LEFT_ALONE {
    @Override
    boolean leavesSleepersAlone() { return true; }

    @Override
    Weather.Need needs() { return Weather.Need.SLEEP; }
  },
  /** A restart believes in the founders of the group. */
  MEMBERSHIP_FORGOTTEN {
    @Override
    boolean forgetsMembership() { return true; }
  },
  /** A router sends again what has no name and may have been done. */
  ROUTER_RETRIES_WITHOUT_NAMES {
    @Override
    Weather.Entrance entrance() { return Weather.Entrance.FRONT; }

    @Override
    RouteConfig route(RouteConfig config) { return config.withRequestIds(false); }

    @Override
    Transport requests(Transport transport) { return FrontSabotage.forgettingThatItSent(transport); }
  },
  /** The answers of a store are matched to its questions by their order, although some overtake others. */
  STALE_ANSWER_TAKEN {
    @Override
    Weather.Entrance entrance() { return Weather.Entrance.FRONT; }

    @Override
    Transport requests(Transport transport) { return FrontSabotage.answeringInOrder(transport); }
  },
  /** What a client has watched does not travel with its block. */
  WATCHES_LEFT_BEHIND {
    @Override
    Weather.Entrance entrance() { return Weather.Entrance.FRONT; }

    @Override
    OperationReader reader(OperationReader reader) { return FrontSabotage.withoutWatches(reader); }
  },
  /** A session that may read replicas is answered without asking the leader how far this one must be. */
  REPLICA_SESSIONS_READ_STALE {
    @Override
    Weather.Entrance entrance() { return Weather.Entrance.FRONT; }

    @Override
    Freshness freshness() { return Freshness.STALE; }
  },
  /** The region does again what a router has sent again. */
  ROUTED_IDS_IGNORED {
    @Override
    Weather.Entrance entrance() { return Weather.Entrance.FRONT; }

    @Override
    RegionOperation operation(RegionOperation operation, SimReplica replica) {
      return HastyOperation.of(operation, replica, HastyOperation.Haste.WITHOUT_ID);
    }
  },
  /** Sessions hear yes as soon as the leader has run their write. */
  SESSIONS_ANSWER_BEFORE_COMMIT {
    @Override
    Weather.Entrance entrance() { return Weather.Entrance.FRONT; }

    @Override
    RegionOperation operation(RegionOperation operation, SimReplica replica) {
      return HastyOperation.of(operation, replica, HastyOperation.Haste.WRITES_WITHOUT_GATE);
    }
  },
  /** Of clients at other nodes that wait for an element, the last one gets the first. */
  YOUNGEST_SERVED_FIRST {
    @Override
    Weather.Need needs() { return Weather.Need.QUEUES; }

    @Override
    Weather.Entrance entrance() { return Weather.Entrance.FRONT; }

    @Override
    OperationReader reader(OperationReader reader) { return FrontSabotage.makingTheYoungestTheOldest(reader); }
  },
  /** A node runs libraries of functions for a while after they were replaced. */
  LIBRARIES_KEPT {
    @Override
    Weather.Need needs() { return Weather.Need.LIBRARIES; }

    @Override
    Weather.Entrance entrance() { return Weather.Entrance.FRONT; }

    @Override
    Command command(Command command) { return FrontSabotage.answeringAsBefore(command); }
  },
  /** A script is run again, and what its first run wrote stays. */
  SCRIPT_RUN_TWICE {
    @Override
    Weather.Entrance entrance() { return Weather.Entrance.ANY; }

    @Override
    Command command(Command command) { return FrontSabotage.runningTwice(command); }
  },
  /** What happens to keys is told as soon as it has been run. */
  EVENTS_BEFORE_COMMIT {
    @Override
    Weather.Need needs() { return Weather.Need.EVENTS; }

    @Override
    Weather.Entrance entrance() { return Weather.Entrance.FRONT; }

    @Override
    RegionOperation operation(RegionOperation operation, SimReplica replica) {
      return HastyOperation.of(operation, replica, HastyOperation.Haste.EVENTS_AT_ONCE);
    }
  },
  /** Who takes over a region does not say that its last leader may have left out something. */
  CACHES_NOT_WARNED_OF_NEW_LEADERS {
    @Override
    Weather.Need needs() { return Weather.Need.CACHES; }

    @Override
    Weather.Entrance entrance() { return Weather.Entrance.FRONT; }

    @Override
    CommittedChanges changes(CommittedChanges changes) { return FrontSabotage.withoutDoubts(changes); }
  },
  /** A snapshot does not carry which requests were done. */
  SNAPSHOT_WITHOUT_REQUESTS {
    @Override
    boolean snapshotsLackRequests() { return true; }
  },
  /** A log is used as far as it can be read. */
  DAMAGE_IGNORED {
    @Override
    boolean ignoresDamage() { return true; }
  },
  /** A restart forgets the region's clock, and a new leader goes by its own. */
  REGION_CLOCK_FORGOTTEN {
    @Override
    boolean hidesClock() { return true; }
  },
  /** A region that splits off knows nothing of the requests that were done in the one it was part of. */
  SPLIT_WITHOUT_REQUESTS {
    @Override
    boolean splitsForgetRequests() { return true; }

    @Override
    Weather.Need needs() { return Weather.Need.REGIONS; }
  },
  /** A split that a crash took out of the engine is left to whatever the parent is sent next. */
  SPLIT_FORGOTTEN {
    @Override
    boolean forgetsSplits() { return true; }

    @Override
    Weather.Need needs() { return Weather.Need.REGIONS; }
  },
  /** Nobody tells a replica that it was removed. */
  DEPARTED_NEVER_TOLD {
    @Override
    boolean tellsNobodyThatHeLeft() { return true; }

    @Override
    Weather.Need needs() { return Weather.Need.REGIONS; }
  },
  /** A leader does not see to it that its new peers come into being. */
  NEW_PEERS_NEVER_MADE {
    @Override
    boolean makesNoPeers() { return true; }

    @Override
    Weather.Need needs() { return Weather.Need.REGIONS; }
  },
  /** A coordinator takes a conflict for consent. */
  CONFLICTS_IGNORED {
    @Override
    RegionOperation operation(RegionOperation operation, SimReplica replica) {
      return StepSabotage.of(operation, StepSabotage.Fault.ALWAYS_PREPARED);
    }

    @Override
    Weather.Need needs() { return Weather.Need.REGIONS; }

    @Override
    Weather.Entrance entrance() { return Weather.Entrance.FRONT; }
  },
  /** What a transaction over several regions has prepared can be read and written by all (R6). */
  UNITS_NOT_HELD {
    @Override
    RegionOperation operation(RegionOperation operation, SimReplica replica) {
      return StepSabotage.of(operation, StepSabotage.Fault.NOTHING_HELD);
    }

    @Override
    Weather.Need needs() { return Weather.Need.REGIONS; }

    @Override
    Weather.Entrance entrance() { return Weather.Entrance.FRONT; }
  },
  /** Who locks does not wait for those who have locked before. */
  LOCKS_NOT_AWAITED {
    @Override
    RegionOperation operation(RegionOperation operation, SimReplica replica) {
      return StepSabotage.of(operation, StepSabotage.Fault.NOT_AWAITED);
    }

    @Override
    Weather.Need needs() { return Weather.Need.REGIONS; }

    @Override
    Weather.Entrance entrance() { return Weather.Entrance.FRONT; }
  },
  /** Who has gone through all keys does not mind whether others have written since. */
  CLOSURES_IGNORED {
    @Override
    RegionOperation operation(RegionOperation operation, SimReplica replica) {
      return StepSabotage.of(StepSabotage.of(operation, StepSabotage.Fault.NEVER_CLOSED),
          StepSabotage.Fault.CLOSURE_BELIEVED);
    }

    @Override
    Weather.Need needs() { return Weather.Need.PREDICATES; }

    @Override
    Weather.Entrance entrance() { return Weather.Entrance.FRONT; }
  },
  /** A new leader does not know what transactions over several regions hold (R4). */
  HOLDS_FORGOTTEN {
    @Override
    boolean hidesTransactions() { return true; }

    @Override
    Weather.Need needs() { return Weather.Need.REGIONS; }

    @Override
    Weather.Entrance entrance() { return Weather.Entrance.FRONT; }
  },
  /** A transaction of which nothing is heard is rolled back where it is found, and nobody else is asked. */
  SILENT_TRANSACTIONS_ROLLED_BACK {
    @Override
    boolean rollsBackAlone() { return true; }

    @Override
    Weather.Need needs() { return Weather.Need.REGIONS; }

    @Override
    Weather.Entrance entrance() { return Weather.Entrance.FRONT; }
  },
  /** A new leader of the placement group does not know up to where others may have given out timestamps. */
  ORACLE_WINDOW_IGNORED {
    @Override
    List<LogEntry> oracleEntries(List<LogEntry> entries, boolean leads) {
      return leads ? entries : PlacementSabotage.withoutLimits(entries);
    }

    @Override
    Weather.Need needs() { return Weather.Need.PLACEMENT; }
  },
  /** Timestamps are given out without a look at the lease. */
  ORACLE_LEASE_UNCHECKED {
    @Override
    OracleReplica oracle(OracleReplica replica) { return new PlacementSabotage.Leased(replica); }

    @Override
    Weather.Need needs() { return Weather.Need.PLACEMENT; }
  },
  /** Placement takes a replica away before the one votes that is to take its place. */
  REPLICA_REMOVED_FIRST {
    @Override
    RegionReplica region(RegionReplica region) { return new PlacementSabotage.Hasty(region); }

    @Override
    Weather.Need needs() { return Weather.Need.PLACEMENT; }
  },
  /** Placement takes every store for one that runs the newer program. */
  EARLIER_PROGRAMS_OVERLOOKED {
    @Override
    boolean overlooksEarlierPrograms() { return true; }

    @Override
    Weather.Need needs() { return Weather.Need.UPGRADES; }
  },
  /** What is new is written without asking for the cluster's version. */
  CLUSTER_VERSION_NOT_ASKED {
    @Override
    boolean asksNoVersion() { return true; }

    @Override
    Weather.Need needs() { return Weather.Need.UPGRADES; }
  },
  /** A restart forgets up to where requests were forgotten. */
  FLOORS_FORGOTTEN {
    @Override
    boolean hidesFloors() { return true; }

    @Override
    Weather.Need needs() { return Weather.Need.FORGETTING; }
  };

  /** As the command line has it. */
  public String option() { return name().toLowerCase(Locale.ROOT).replace('_', '-'); }

  LogSink sink(LogSink sink, RaftLog log) { return sink; }

  LogDevice device(LogDevice device) { return device; }

  Transport transport(Transport transport, long self, SimCluster cluster) { return transport; }

  RaftConfig raft(RaftConfig config) { return config; }

  double clockError(double within) { return within; }

  Weather.Need needs() { return Weather.Need.NOTHING; }

  Weather.Entrance entrance() { return Weather.Entrance.REGION; }

  RouteConfig route(RouteConfig config) { return config; }

  /** A router's way to other stores. */
  Transport requests(Transport transport) { return transport; }

  OperationReader reader(OperationReader reader) { return reader; }

  /** As a front end knows it. */
  Command command(Command command) {
    return command;
  }

  /** What regions tell of their writes. */
  CommittedChanges changes(CommittedChanges changes) {
    return changes;
  }

  /** As the executor gets it. */
  RegionOperation operation(RegionOperation operation, SimReplica replica) {
    return operation;
  }

  Freshness freshness() { return Freshness.LINEARIZABLE; }

  /** What the oracle believes of its replica. */
  OracleReplica oracle(OracleReplica replica) {
    return replica;
  }

  /** @param leads whether the replica that applies them does */
  List<LogEntry> oracleEntries(List<LogEntry> entries, boolean leads) {
    return entries;
  }

  /** As placement sees it. */
  RegionReplica region(RegionReplica region) {
    return region;
  }

  boolean hidesLostLeadership() { return false; }

  boolean servesBeforeItsOpeningEntry() { return false; }

  boolean hidesRequests() { return false; }

  boolean writesAppliedIndexLater() { return false; }

  boolean resetsLogBeforeFlush() { return false; }

  boolean cutsBeforeFlush() { return false; }

  boolean leavesSleepersAlone() { return false; }

  boolean snapshotsLackRequests() { return false; }

  boolean forgetsMembership() { return false; }

  boolean hidesFloors() { return false; }

  boolean hidesClock() { return false; }

  boolean hidesTransactions() { return false; }

  boolean rollsBackAlone() { return false; }

  boolean splitsForgetRequests() { return false; }

  boolean forgetsSplits() { return false; }

  boolean tellsNobodyThatHeLeft() { return false; }

  boolean makesNoPeers() { return false; }

  boolean overlooksEarlierPrograms() { return false; }

  boolean asksNoVersion() { return false; }

  boolean ignoresDamage() { return false; }
}
