package io.vertikv.proof.sim.mutation;

import static io.vertikv.proof.sim.profile.SimFeature.AIMED_FAULTS;
import static io.vertikv.proof.sim.profile.SimFeature.BANK;
import static io.vertikv.proof.sim.profile.SimFeature.BIT_FLIPS;
import static io.vertikv.proof.sim.profile.SimFeature.BLACKOUTS;
import static io.vertikv.proof.sim.profile.SimFeature.CHANGE_FEED;
import static io.vertikv.proof.sim.profile.SimFeature.CLIENT_CACHES;
import static io.vertikv.proof.sim.profile.SimFeature.CLOCK_JUMPS;
import static io.vertikv.proof.sim.profile.SimFeature.CLOCK_STEPS;
import static io.vertikv.proof.sim.profile.SimFeature.COUNTERS;
import static io.vertikv.proof.sim.profile.SimFeature.CRASHES;
import static io.vertikv.proof.sim.profile.SimFeature.DEMOTIONS;
import static io.vertikv.proof.sim.profile.SimFeature.DRAINS;
import static io.vertikv.proof.sim.profile.SimFeature.DUPLICATES;
import static io.vertikv.proof.sim.profile.SimFeature.EVICTION;
import static io.vertikv.proof.sim.profile.SimFeature.EXPIRY;
import static io.vertikv.proof.sim.profile.SimFeature.FRONT_END;
import static io.vertikv.proof.sim.profile.SimFeature.KEYSPACE_EVENTS;
import static io.vertikv.proof.sim.profile.SimFeature.LARGE_VALUES;
import static io.vertikv.proof.sim.profile.SimFeature.LEADER_TRANSFERS;
import static io.vertikv.proof.sim.profile.SimFeature.LIBRARIES;
import static io.vertikv.proof.sim.profile.SimFeature.MESSAGE_LOSS;
import static io.vertikv.proof.sim.profile.SimFeature.ORACLE_OUTAGES;
import static io.vertikv.proof.sim.profile.SimFeature.OVERWRITES;
import static io.vertikv.proof.sim.profile.SimFeature.PARTITIONS;
import static io.vertikv.proof.sim.profile.SimFeature.PAUSES;
import static io.vertikv.proof.sim.profile.SimFeature.PIPELINES;
import static io.vertikv.proof.sim.profile.SimFeature.PLACEMENT;
import static io.vertikv.proof.sim.profile.SimFeature.POWER_CUTS;
import static io.vertikv.proof.sim.profile.SimFeature.PREDICATES;
import static io.vertikv.proof.sim.profile.SimFeature.QUEUES;
import static io.vertikv.proof.sim.profile.SimFeature.REGIONS;
import static io.vertikv.proof.sim.profile.SimFeature.REORDERING;
import static io.vertikv.proof.sim.profile.SimFeature.REPLICA_LOWERING;
import static io.vertikv.proof.sim.profile.SimFeature.REPLICA_MOVES;
import static io.vertikv.proof.sim.profile.SimFeature.SLOW_DISKS;
import static io.vertikv.proof.sim.profile.SimFeature.STORED_CONFIG;
import static io.vertikv.proof.sim.profile.SimFeature.STREAMS;
import static io.vertikv.proof.sim.profile.SimFeature.SYNC_FAILURES;
import static io.vertikv.proof.sim.profile.SimFeature.UPGRADE;
import static io.vertikv.proof.sim.profile.SimFeature.USERS;
import static io.vertikv.proof.sim.profile.SimFeature.WATCHES;

import io.vertikv.placement.host.RegionReplica;
import io.vertikv.placement.timeline.Timelines;
import io.vertikv.placement.tso.PlacementReplica;
import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.proof.sim.profile.Focus;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.raft.RaftConfig;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.resp.evict.EvictionPolicy;
import io.vertikv.resp.evict.SizeLimit;
import io.vertikv.resp.node.FrontPorts;
import io.vertikv.sql.session.SqlAdmission;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.health.ProbedStatus;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.TimeTrust;
import io.vertikv.store.loop.WallClock;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.device.LogDevice;
import io.vertikv.store.raftlog.writer.LogSink;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.action.CheckRanges;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.coordinate.ReadTimestamps;
import io.vertikv.txn.mvcc.HistoryHold;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.Freshness;
import io.vertikv.txn.region.LeaderLogs;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.merge.MergeHost;
import io.vertikv.txn.route.RouteConfig;
import io.vertikv.txn.route.wire.OperationReader;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Named ways to break the code, each put in at a port, for the test of the tests: a simulator that does not notice proves
 * nothing. Production code has no switch for any of them. Each names the features that it needs to show; all its runs have them.
 */
public enum Mutation {
  /** The code as it ships. */
  NONE,
  /** A replica's checksum is taken of its newest state, and not of the one at the index of the check. */
  CHECKSUM_AT_WRONG_INDEX(SimFeature.CONSISTENCY_CHECKS),
  /** A store ignores that its replica differs from the majority. */
  ODD_REPLICA_KEPT(SimFeature.CHANGED_ROWS),
  /** Term and vote never reach the disk. */
  HARD_STATE_NOT_WRITTEN(CRASHES),
  /** The term reaches the disk, the vote does not. */
  VOTE_NOT_WRITTEN(Focus.ELECTIONS),
  /** Votes and acceptances leave before the log is synced. */
  ACKNOWLEDGES_BEFORE_SYNC(POWER_CUTS, BLACKOUTS),
  /** What a leader has overruled stays behind the entries that replaced it. */
  OVERRULED_TAIL_KEPT(Focus.ELECTIONS, PARTITIONS),
  /** The disk says that it has synced, and has not. */
  SYNC_DOES_NOTHING(POWER_CUTS, BLACKOUTS) {
    @Override
    public LogDevice device(LogDevice device) { return new SabotagedDevice(device, SabotagedDevice.Sync.SKIPPED); }
  },
  /** A failed sync is taken for a successful one. */
  SYNC_ERROR_IGNORED(SYNC_FAILURES, POWER_CUTS) {
    @Override
    public LogDevice device(LogDevice device) {
      return new SabotagedDevice(device, SabotagedDevice.Sync.ERRORS_IGNORED);
    }
  },
  /** A leader commits entries of older terms by counting replicas (paper, figure 8). */
  OLD_TERMS_COMMITTED_BY_COUNTING(Focus.SHORT_TERMS) {
    @Override
    public Transport transport(Transport transport, long self, MutatedReplica.Finder cluster) {
      return new EagerCommits(transport, self, cluster);
    }
  },
  /** Clients hear yes as soon as the leader has run their write. */
  ANSWERS_BEFORE_COMMIT(CRASHES, PARTITIONS),
  /** A read that saw what is not committed yet does not wait for it (R2). */
  READS_SKIP_THE_GATE(CRASHES, PARTITIONS, SLOW_DISKS),
  /** A leader answers reads without lease or read index (R9). */
  READS_WITHOUT_ASKING(Focus.ISOLATED_LEADERS, PAUSES),
  /** The lease is looked at now and then, and so before a read rather than after it (R9). */
  LEASE_CHECKED_BEFORE_READING(Focus.ISOLATED_LEADERS),
  /** A follower answers reads without asking the leader how far it must be. */
  FOLLOWER_READS_WITHOUT_ASKING {
    @Override
    public Freshness freshness() { return Freshness.STALE; }
  },
  /** What was pending when leadership was lost is still read (R3). */
  PENDING_LAYER_KEPT(PARTITIONS),
  /** A request that is sent again is done again. */
  REQUEST_IDS_IGNORED(DUPLICATES, MESSAGE_LOSS),
  /** A restart, or a snapshot, forgets which requests were done. */
  REQUESTS_FORGOTTEN(CRASHES, MESSAGE_LOSS),
  /** A new leader serves before the opening entry of its term is applied (R4). */
  SERVES_BEFORE_OPENING_ENTRY(Focus.ELECTIONS),
  /** Leases without a margin, on clocks that differ. */
  LEASE_WITHOUT_DRIFT_MARGIN(Focus.ISOLATED_LEADERS, AIMED_FAULTS) {
    @Override
    public RaftConfig raft(RaftConfig c) {
      return new RaftConfig(c.electionTimeoutMillis(), c.heartbeatMillis(), 0, c.appendBytesMax(), c.inflightMax(),
          c.inflightBytesMax(), c.uncommittedEntriesMax(), c.uncommittedBytesMax(), c.waitingReadsMax(),
          c.promotionLagMax());
    }

    @Override
    public double clockError(double within) { return 0.4; }
  },
  /** Clocks that differ by more than the margin of the leases allows for: no defect of the code, and it must show. */
  CLOCKS_BEYOND_THE_BOUND(Focus.ISOLATED_LEADERS, AIMED_FAULTS) {
    @Override
    public double clockError(double within) { return 0.4; }
  },
  /** The applied index is not in the same write as the data. */
  APPLIED_INDEX_WRITTEN_LATER(CRASHES),
  /** Of the rows of one key that gather for the engine, the first is written instead of the newest. */
  WRITE_BEHIND_LOSES_NEWEST_ROW,
  /** A start keeps the table files of entries that the engine has lost. */
  TABLES_OF_LOST_BATCHES_KEPT(CRASHES, SimFeature.CHANGE_FEED),
  /** The log is cut below what is applied rather than what is flushed. */
  LOG_CUT_BEFORE_FLUSH(CRASHES),
  /** The log is reset to a snapshot that a crash can still take away. */
  LOG_RESET_BEFORE_SNAPSHOT_IS_DURABLE(Focus.CRASHED_SPLITS),
  /** Who sleeps is not told that the store of its leader is gone. */
  SLEEPERS_LEFT_ALONE(Focus.SLEEP),
  /** A restart believes in the founders of the group. */
  MEMBERSHIP_FORGOTTEN(CRASHES, DEMOTIONS),
  /** A router sends again what has no name and may have been done. */
  ROUTER_RETRIES_WITHOUT_NAMES(COUNTERS, MESSAGE_LOSS) {
    @Override
    public RouteConfig route(RouteConfig config) { return config.withRequestIds(false); }

    @Override
    public Transport requests(Transport transport) { return FrontSabotage.forgettingThatItSent(transport); }
  },
  /** The answers of a store are matched to its questions by their order, although some overtake others. */
  STALE_ANSWER_TAKEN(REORDERING, FRONT_END) {
    @Override
    public Transport requests(Transport transport) { return FrontSabotage.answeringInOrder(transport); }
  },
  /** What a client has watched does not travel with its block. */
  WATCHES_LEFT_BEHIND(WATCHES) {
    @Override
    public OperationReader reader(OperationReader reader) { return FrontSabotage.withoutWatches(reader); }
  },
  /** A session that may read replicas is answered without asking the leader how far this one must be. */
  REPLICA_SESSIONS_READ_STALE(FRONT_END) {
    @Override
    public Freshness freshness() { return Freshness.STALE; }
  },
  /** The region does again what a router has sent again. */
  ROUTED_IDS_IGNORED(COUNTERS, MESSAGE_LOSS),
  /** Sessions hear yes as soon as the leader has run their write. */
  SESSIONS_ANSWER_BEFORE_COMMIT(CRASHES, PARTITIONS, FRONT_END),
  /** Of clients at other nodes that wait for an element, the last one gets the first. */
  YOUNGEST_SERVED_FIRST(QUEUES) {
    @Override
    public OperationReader reader(OperationReader reader) { return FrontSabotage.makingTheYoungestTheOldest(reader); }
  },
  /** A node runs libraries of functions for a while after they were replaced. */
  LIBRARIES_KEPT(LIBRARIES),
  /** A script is run again, and what its first run wrote stays. */
  SCRIPT_RUN_TWICE(PIPELINES, REGIONS),
  /** A large value is renamed as it was committed, without what the same script has added. */
  OWN_WRITES_NOT_STAGED(REGIONS, LARGE_VALUES),
  /** What happens to keys is told as soon as it has been run. */
  EVENTS_BEFORE_COMMIT(KEYSPACE_EVENTS, CRASHES, PARTITIONS),
  /** A region lets a transaction of another node go on while the messages of earlier writes are still on their way. */
  DELIVERY_NOT_AWAITED(Focus.STEADY_NODES, SimFeature.BROADCASTS, KEYSPACE_EVENTS, REGIONS),
  /** Who takes over a region does not say that its last leader may have left out something. */
  CACHES_NOT_WARNED_OF_NEW_LEADERS(Focus.DEPOSED_LEADERS, CLIENT_CACHES) {
    @Override
    public CommittedChanges changes(CommittedChanges changes) { return FrontSabotage.withoutDoubts(changes); }
  },
  /** A key directory confirms the changes that other stores report, and forwards none. */
  CHANGES_NOT_FORWARDED_TO_READERS(Focus.STEADY_NODES, CLIENT_CACHES) {
    @Override
    public RequestDispatcher.RequestHandler directoryHandler(RequestDispatcher.RequestHandler handler) {
      return FrontSabotage.withoutReports(handler);
    }
  },
  /** A key directory does not tell a subscriber of the writes that have overtaken its subscription. */
  OVERTAKEN_SUBSCRIPTIONS_TRUSTED(Focus.LATE_MESSAGES, CLIENT_CACHES, AIMED_FAULTS) {
    @Override
    public RequestDispatcher.RequestHandler directoryHandler(RequestDispatcher.RequestHandler handler) {
      return FrontSabotage.withoutEarlierChanges(handler);
    }
  },
  /** A snapshot does not carry which requests were done. */
  SNAPSHOT_WITHOUT_REQUESTS(PARTITIONS),
  /** A log is used as far as it can be read. */
  DAMAGE_IGNORED(BIT_FLIPS),
  /** No store tells another one which generation of its folder it has seen. */
  GENERATIONS_FORGOTTEN(SimFeature.OLDER_COPIES),
  /** A store exchanges Raft messages from its start, before the others have confirmed the generation of its folder. */
  VOTES_BEFORE_GENERATION_IS_CONFIRMED(SimFeature.OLDER_COPIES),
  /** A restart forgets the region's clock, and a new leader goes by its own. */
  REGION_CLOCK_FORGOTTEN(CRASHES, CLOCK_JUMPS),
  /** A node follows every step of its machine's clock. */
  OWN_CLOCK_FOLLOWED(CLOCK_STEPS, EXPIRY) {
    @Override
    public WallClock clock(WallClock clock, LongSupplier machine, LongSupplier nanoTime) {
      return new SabotagedClock(machine, clock::trust);
    }
  },
  /** A region's time stays ahead when the cluster's time has returned. */
  TIME_NEVER_FALLS(CLOCK_STEPS, EXPIRY) {
    @Override
    public WallClock clock(WallClock clock, LongSupplier machine, LongSupplier nanoTime) {
      return new SabotagedClock(clock::millis,
          () -> clock.trust() == TimeTrust.CONFIRMED ? TimeTrust.UNCONFIRMED : clock.trust());
    }
  },
  /** A node goes on from the time that its machine had at the start, without comparing it. */
  CLOCK_TRUSTED_AT_START(CLOCK_STEPS, EXPIRY, CRASHES) {
    @Override
    public WallClock clock(WallClock clock, LongSupplier machine, LongSupplier nanoTime) {
      long offsetMillis = machine.getAsLong() - nanoTime.getAsLong() / 1_000_000;
      return new SabotagedClock(() -> offsetMillis + nanoTime.getAsLong() / 1_000_000, () -> TimeTrust.UNCONFIRMED);
    }
  },
  /** A region that splits off knows nothing of the requests that were done in the one it was part of. */
  SPLIT_WITHOUT_REQUESTS(REGIONS),
  /** A split that a crash took out of the engine is left to whatever the parent is sent next. */
  SPLIT_FORGOTTEN(Focus.CRASHED_SPLITS, AIMED_FAULTS, PARTITIONS, LEADER_TRANSFERS),
  /** A region is merged though one of its replicas has not logged the freeze. */
  MERGE_WITHOUT_ALL_REPLICAS(Focus.CONSTANT_MERGES, PARTITIONS),
  /** Regions merge although their replicas are on different stores. */
  MERGE_ACROSS_STORES(Focus.CONSTANT_MERGES, REPLICA_MOVES),
  /** A frozen region thaws when the left one does not answer. */
  THAW_WITHOUT_ANSWER(Focus.CONSTANT_MERGES, AIMED_FAULTS, LEADER_TRANSFERS),
  /** A store applies a merge without waiting for its right replica, or closing it. */
  MERGED_REPLICA_LEFT_OPEN(Focus.CONSTANT_MERGES),
  /** The merged region does not know the requests that the right one has carried out. */
  MERGE_WITHOUT_REQUESTS(Focus.CONSTANT_MERGES) {
    @Override
    public void beforeMerge(long right, EngineBatch out) {
      out.deleteRange(Family.META, RegionKeys.requests(right));
      out.delete(Family.META, RegionKeys.floors(right));
    }
  },
  /** The merged region has the timestamp, clock, floors and counters of the left one alone. */
  MERGE_WITHOUT_APPLIED_STATE(Focus.CONSTANT_MERGES) {
    @Override
    public void beforeMerge(long right, EngineBatch out) { out.delete(Family.META, RegionKeys.appliedState(right)); }
  },
  /** The log of a merged region is deleted while a crash can still undo the merge. */
  MERGED_LOG_DELETED_BEFORE_FLUSH(Focus.CONSTANT_MERGES, CRASHES) {
    @Override
    public boolean skipsFlushAfter(EngineBatch batch) { return Sabotage.hasOnlyStonesOfMerges(batch); }
  },
  /** A replica that has missed the merge of its region never asks. */
  MERGED_REPLICAS_KEPT(Focus.CONSTANT_MERGES, AIMED_FAULTS, PARTITIONS),
  /** A snapshot from after a merge is installed beside the replicas that it covers. */
  SNAPSHOT_OVER_OPEN_REPLICAS(Focus.CONSTANT_MERGES, PARTITIONS),
  /** Nobody tells a replica that it was removed. */
  DEPARTED_NEVER_TOLD(REGIONS, REPLICA_MOVES, PARTITIONS),
  /** A leader does not see to it that its new peers come into being. */
  NEW_PEERS_NEVER_MADE(REGIONS, REPLICA_MOVES),
  /** A coordinator takes a conflict for consent. */
  CONFLICTS_IGNORED(REGIONS, BANK),
  /** What a transaction over several regions has prepared can be read and written by all (R6). */
  UNITS_NOT_HELD(REGIONS, BANK),
  /** Who locks does not wait for those who have locked before. */
  LOCKS_NOT_AWAITED(REGIONS, BANK),
  /** The leader grants a named lock that another owner holds. */
  NAMED_LOCKS_IGNORED(REGIONS, SimFeature.NAMED_LOCKS),
  /** A commit of SQL that has taken no locks passes the locks that other sessions hold on its rows. */
  ROW_LOCKS_PASSED(SimFeature.SQL),
  /** A statement of SQL whose transaction holds locks waits for admission, like new work. */
  LOCK_HOLDERS_WAIT(SimFeature.SQL, SimFeature.TIGHT_ADMISSION) {
    @Override
    public SqlAdmission sqlAdmission(SqlAdmission admission) {
      return (user, awaitsLock) -> new ForgetfulEntrance(admission.connect(user, awaitsLock));
    }
  },
  /** A region finds each unit as the commit's condition assumes it. */
  CONDITIONS_BELIEVED(SimFeature.SQL),
  /** Who has gone through all keys does not mind whether others have written since. */
  CLOSURES_IGNORED(REGIONS, PREDICATES),
  /** A read over several regions takes one round, however new its versions are. */
  READ_MARKS_IGNORED(REGIONS, OVERWRITES),
  /** A store reports its regions as quiet, however recent their writes are. Seeds with placement notice this mutation sooner; the reason is not known. */
  BUSY_REGIONS_READ_AS_QUIET(Focus.LATE_MESSAGES, REGIONS, OVERWRITES, SimFeature.AIMED_FAULTS, SimFeature.PLACEMENT),
  /** A follower that has loaded its rows for a transfer does not update them with the entries that it applies. */
  PRELOADED_ROWS_NOT_UPDATED(SimFeature.LEADER_TRANSFERS),
  /** The members of a pipeline keep no order when they change their batch. */
  BATCH_ORDER_IGNORED(REGIONS, SimFeature.JOBS) {
    @Override
    public RegionOperation member(RegionOperation operation) {
      return new BatchSabotage(operation, BatchSabotage.Fault.NO_ORDER);
    }
  },
  /** A key that a script computes counts as absent for good. */
  GUESSES_NOT_CHECKED(REGIONS, SimFeature.JOBS) {
    @Override
    public RegionOperation member(RegionOperation operation) {
      return new BatchSabotage(operation, BatchSabotage.Fault.GUESS_BELIEVED);
    }
  },
  /** A prewrite does not compare the versions of rows that its batch has copied from a leader on the same store. */
  COPIED_ROWS_NOT_CHECKED(SimFeature.SINGLE_NODE, SimFeature.JOBS),
  /** A store counts its busy regions as covered, and does not list them, so that DBSIZE misses their keys. */
  SKIPPED_REGIONS_NOT_LISTED(REGIONS, PIPELINES),
  /** A key wakes no client that waits on several regions. */
  WAKE_UP_LOST(REGIONS, QUEUES),
  /** A leader wakes a client that waits on several regions, and lets other clients take the element first. */
  TURNS_NOT_RESERVED(REGIONS, QUEUES),
  /** The entries of a single node's transaction are appended one by one. */
  JOINT_APPENDS_DIVIDED(SimFeature.SINGLE_NODE, BANK, POWER_CUTS, AIMED_FAULTS),
  /** A region confirms its part of a joint commit as soon as its own entry is committed. */
  PARTS_CONFIRMED_ALONE(Focus.BROKEN_JOINT_COMMITS, BANK),
  /** A joint commit counts as committed when its parts are proposed. */
  JOINT_COMMIT_ANSWERED_EARLY(Focus.BROKEN_JOINT_COMMITS, BANK),
  /** A part whose next entry is of a later term is applied like a confirmed one. */
  PARTS_IN_DOUBT_CONFIRMED(Focus.BROKEN_JOINT_COMMITS, BANK),
  /** The primary's region forgets a joint commit while another region may still come to be in doubt. */
  PRIMARY_PARTS_FORGOTTEN_EARLY(Focus.BROKEN_JOINT_COMMITS, BANK),
  /** The other regions forget a joint commit while the primary's region may still come to be in doubt. */
  OTHER_PARTS_FORGOTTEN_EARLY(Focus.BROKEN_JOINT_COMMITS, BANK),
  /** A check or a change of peers may be proposed behind an undecided part, and so confirms that part. */
  OTHER_ENTRIES_FOLLOW_PARTS(Focus.BROKEN_JOINT_COMMITS, BANK, SimFeature.CONSISTENCY_CHECKS),
  /** After a lost answer, a region tells a node that the later commands of its pipeline were not run. */
  HANDOVER_INQUIRIES_IGNORED(Focus.STEADY_NODES, REGIONS, SimFeature.JOBS, AIMED_FAULTS),
  /** A prewrite commits a handed-over command although the region has told its node that it was not run. */
  HANDOVERS_NOT_FENCED(Focus.STEADY_NODES, REGIONS, SimFeature.JOBS, AIMED_FAULTS),
  /** A unit that a batch has taken from its predecessor counts as unchanged. */
  PREDECESSORS_BELIEVED(REGIONS, SimFeature.JOBS),
  /** Any write may share the entry of a row whose version was given out, as only a prewrite may. */
  FIXED_VERSIONS_OVERWRITTEN(REGIONS, SimFeature.JOBS, SimFeature.CHANGE_FEED),
  /** A prewrite joins an entry with fixed versions although that entry has written one of its units. */
  PREWRITES_JOIN_WRITES_OF_THEIR_UNITS(Focus.STEADY_NODES, REGIONS, SimFeature.JOBS, SimFeature.RETENTION),
  /** A new leader does not know what transactions over several regions hold (R4). */
  HOLDS_FORGOTTEN(REGIONS, BANK, LEADER_TRANSFERS),
  /** A transaction of which nothing is heard is rolled back where it is found, and nobody else is asked. */
  SILENT_TRANSACTIONS_ROLLED_BACK(REGIONS, BANK),
  /** A prewrite, or a commit in one region, does not check the ranges that were read. */
  RANGES_NOT_CHECKED(Focus.RANGE_TRANSACTIONS),
  /** A transaction that has only read does not check its ranges. */
  READERS_RANGES_NOT_CHECKED(Focus.RANGE_TRANSACTIONS),
  /** A command outside a transaction writes into a range, and the leader does not note it. */
  PLAIN_WRITES_NOT_WATCHED(Focus.RANGE_TRANSACTIONS),
  /** A commit in one region writes into a range, and the leader does not note it. */
  COMMITS_AT_ONCE_NOT_WATCHED(Focus.RANGE_TRANSACTIONS),
  /** A leader confirms a range that was read before an election, a split or a merge. */
  OTHER_ERAS_CONFIRMED(Focus.RANGE_TRANSACTIONS),
  /** A leader confirms a range of which a part has left in a split. */
  SPLIT_RANGES_CONFIRMED(Focus.RANGE_TRANSACTIONS),
  /** A range that is read again at the commit seems to be as it was. */
  SECOND_READS_FIND_NO_CHANGE(Focus.RANGE_TRANSACTIONS),
  /** Other clients may write in the ranges of a prepared transaction. */
  RANGES_NOT_HELD(Focus.RANGE_TRANSACTIONS),
  /** A new leader does not know the ranges of prepared transactions. */
  HELD_RANGES_FORGOTTEN(Focus.RANGE_TRANSACTIONS, AIMED_FAULTS, LEADER_TRANSFERS, REORDERING) {
    @Override
    public byte[] row(byte[] key, byte[] stored) { return RangeSabotage.withoutRanges(key, stored); }
  },
  /** A scan of a snapshot does not wait for all prepared transactions. */
  SNAPSHOT_SCANS_DO_NOT_WAIT(Focus.RANGE_TRANSACTIONS),
  /** A commit sees whether a key exists, but not whether it was overwritten since the read or the snapshot. */
  OVERWRITES_OVERLOOKED(Focus.RANGE_TRANSACTIONS),
  /** Snapshot isolation overlooks a key that was created and deleted since the snapshot. */
  RECENT_DELETES_FORGOTTEN(Focus.RANGE_TRANSACTIONS),
  /** A locking read is a plain one, so snapshot isolation does not check its keys. */
  LOCKING_READS_DO_NOT_LOCK(Focus.RANGE_TRANSACTIONS) {
    @Override
    public OpenTransaction transaction(OpenTransaction transaction) {
      return RangeSabotage.without(transaction, "lockFirst", null);
    }
  },
  /** A rollback to a savepoint undoes nothing. */
  SAVEPOINTS_KEEP_WRITES(Focus.RANGE_TRANSACTIONS) {
    @Override
    public OpenTransaction transaction(OpenTransaction transaction) {
      return RangeSabotage.without(transaction, "savepoint", (OpenTransaction.Savepoint) () -> {});
    }
  },
  /** Under a volatile policy, keys without a TTL are evicted too. */
  EVICTS_KEYS_WITHOUT_TTL(EVICTION) {
    @Override
    public SizeLimit limit(SizeLimit limit) {
      return limit.policy().mayEvict(true) ? new SizeLimit(limit.bytes(), EvictionPolicy.ALLKEYS_RANDOM) : limit;
    }
  },
  /** A lower number of replicas deletes copies at once. */
  REPLICAS_NOT_HELD(REPLICA_LOWERING) {
    @Override
    public long removalDelayMillis(long millis) { return 0; }
  },
  /** A new leader of the placement group does not know up to where others may have given out timestamps. */
  ORACLE_WINDOW_IGNORED(PLACEMENT, ORACLE_OUTAGES, CLOCK_JUMPS) {
    @Override
    public List<LogEntry> oracleEntries(List<LogEntry> entries, boolean leads) {
      return leads ? entries : PlacementSabotage.withoutLimits(entries);
    }
  },
  /** Timestamps are given out without a look at the lease. */
  ORACLE_LEASE_UNCHECKED(Focus.LONG_PAUSES, PLACEMENT) {
    @Override
    public PlacementReplica oracle(PlacementReplica replica) { return new PlacementSabotage.Leased(replica); }
  },
  /** A loop keeps a timestamp that the timestamp loop has fetched for it, and uses it for a later need. */
  RELAYED_TIMESTAMP_KEPT(PLACEMENT) {
    @Override
    public TimestampSource relay(TimestampSource source) { return new PlacementSabotage.Prefetching(source); }
  },
  /** The placement leader ignores the zone in which a rule wants the leaders. */
  PLACEMENT_LEADER_STAYS(SimFeature.PLACEMENT_RULE),
  /** Placement takes a replica away before the one votes that is to take its place. */
  REPLICA_REMOVED_FIRST(PLACEMENT, DRAINS) {
    @Override
    public RegionReplica region(RegionReplica region) { return new PlacementSabotage.Hasty(region); }
  },
  /** Placement takes every store for one that runs the newer program. */
  EARLIER_PROGRAMS_OVERLOOKED(UPGRADE),
  /** What is new is written without asking for the cluster's version. */
  CLUSTER_VERSION_NOT_ASKED(UPGRADE),
  /** What a consumer is given does not become pending: it is lost with a lost answer. */
  DELIVERIES_NOT_PENDING(STREAMS),
  /** A write of a single row is missing in the log of changes. */
  SMALL_CHANGES_NOT_LOGGED(CHANGE_FEED) {
    @Override
    public ChangeFormat format(ChangeFormat format) {
      return (write, records) -> {
        if (write.rows().size() != 1) format.describe(write, records);
      };
    }
  },
  /** CF.DEL takes its region to have no lease on changes, and writes no journal. */
  FILTER_EDITS_NOT_JOURNALED(CHANGE_FEED, SimFeature.FILTERS),
  /** A store that starts a replica takes its empty copy of the lease record for recent, and so collects what leases need. */
  STALE_LEASE_RECORD_TRUSTED(CHANGE_FEED, SimFeature.PLACEMENT, CRASHES),
  /** A leader reports a timestamp as resolved without waiting for the writes that are under way. */
  TIMESTAMP_RESOLVED_EARLY(CHANGE_FEED) {
    @Override
    public LeaderLogs leaderLogs(LeaderLogs logs) { return Sabotage.resolvingAtOnce(logs); }
  },
  /** The change feed takes a position of any history. */
  TIMELINE_IGNORED(SimFeature.FOLDERS_PUT_BACK) {
    @Override
    public FrontPorts ports(FrontPorts ports) { return ports.withTimelines(Timelines.NONE); }
  },
  /** A standby's window commits, with its position, without the commands that it has delegated for one key. */
  WINDOW_COMMITS_WITHOUT_SHARE(SimFeature.SECOND_COPY, REGIONS) {
    @Override
    public RegionOperation member(RegionOperation operation) {
      return new BatchSabotage(operation, BatchSabotage.Fault.SHARE_LEFT_OUT);
    }
  },
  /** The worker of a backup job reports a range as done, and has stored none of its keys. */
  JOB_SKIPS_A_RANGE(SimFeature.SECOND_COPY),
  /** The first snapshot takes its timestamp before the stores keep history. */
  HISTORY_NOT_AWAITED(Focus.SNAPSHOTS) {
    @Override
    public ReadTimestamps.Rounds historyRounds(ReadTimestamps.Rounds rounds) {
      return HistorySabotage.withoutWaiting(rounds);
    }
  },
  /** A store keeps replaced versions for other nodes, and collects them at once. */
  OLDEST_SNAPSHOT_IGNORED(Focus.SNAPSHOTS) {
    @Override
    public RequestDispatcher.RequestHandler historyHandler(RequestDispatcher.RequestHandler handler) {
      return HistorySabotage.changing(handler,
          demand -> HistoryHold.ofSnapshots(demand.scope(), demand.ranges(), Long.MAX_VALUE));
    }
  },
  /** A store keeps no history for the ranges that a demand names. */
  RANGES_OF_DEMANDS_IGNORED(Focus.STEADY_NODES, SimFeature.LONG_REPLIES) {
    @Override
    public RequestDispatcher.RequestHandler historyHandler(RequestDispatcher.RequestHandler handler) {
      return HistorySabotage.changing(handler, demand -> HistoryHold.ofSnapshots(demand.scope(), demand.fromTs()));
    }
  },
  /** A store that has restarted keeps no history until it hears of a demand. */
  DEMANDS_LOST_IN_RESTART(Focus.SNAPSHOTS, CRASHES, LEADER_TRANSFERS),
  /** Each region commits its part of a transaction at a timestamp of its own. */
  COMMIT_TIMESTAMP_IGNORED(Focus.SNAPSHOTS),
  /** A prewrite takes the timestamp that was requested at its transaction's read, although the region was read since. */
  EARLY_TIMESTAMPS_OUTLIVE_READS(Focus.STEADY_NODES, REGIONS, SimFeature.PLACEMENT, SimFeature.JOBS, OVERWRITES,
      SimFeature.COUNTERS),
  /** A client's write takes a timestamp that was requested for a prewrite. */
  EARLY_TIMESTAMPS_SERVE_WRITES(Focus.STEADY_NODES, REGIONS, SimFeature.PLACEMENT, SimFeature.JOBS, OVERWRITES,
      SimFeature.COUNTERS),
  /** A prewrite takes the timestamp that was requested at the read of another transaction. */
  EARLY_TIMESTAMPS_SERVE_ANY_PREWRITE(Focus.STEADY_NODES, REGIONS, SimFeature.PLACEMENT, SimFeature.JOBS, OVERWRITES),
  /** While a region keeps an early timestamp, a commit's entry may get a timestamp below that of its transaction. */
  EARLY_TIMESTAMPS_UNDERCUT_COMMITS(Focus.STEADY_NODES, REGIONS, SimFeature.PLACEMENT, SimFeature.JOBS, OVERWRITES,
      SimFeature.COUNTERS),
  /** An entry gets more than its region's early timestamp plus one, and does not wait for the oracle. */
  EARLY_TIMESTAMPS_PASS_THE_ORACLE(Focus.STEADY_NODES, REGIONS, SimFeature.PLACEMENT, SimFeature.JOBS, OVERWRITES) {
    @Override
    public TimestampSource regionTimestamps(TimestampSource source) { return new RaisedEarlyTimestamps(source); }
  },
  /** Replaced versions stay for ever if a replica has forgotten them, or has got them by a split, a merge or a move. */
  FORGOTTEN_VERSIONS_KEPT(Focus.SNAPSHOTS),
  /** A node's copy of the users is written once, and never again. */
  COPY_OF_USERS_KEPT(USERS, CRASHES),
  /** A node neither hears of stored directives nor reads them unasked. */
  STORED_CONFIG_NOT_SHARED(STORED_CONFIG),
  /** The placement leader ignores its round trips to the regions' leaders. */
  DISTANT_PLACEMENT_LEADER_STAYS(SimFeature.SERVICE_CHECK, SimFeature.LONG_DELAYS),
  /** No store relays requests. */
  NO_RELAY(SimFeature.SERVICE_CHECK, SimFeature.CUT_LINKS) {
    @Override
    public RequestDispatcher.RequestHandler relayHandler(RequestDispatcher.RequestHandler handler) {
      return RelaySabotage.refusing();
    }
  },
  /** A relay reports a request that it has forwarded, and whose answer is lost, as not sent. Request ids would hide that. */
  RELAY_DENIES_SENDING(SimFeature.CUT_LINKS, MESSAGE_LOSS, COUNTERS) {
    @Override
    public RouteConfig route(RouteConfig config) { return config.withRequestIds(false); }

    @Override
    public RequestDispatcher.RequestHandler relayHandler(RequestDispatcher.RequestHandler handler) {
      return RelaySabotage.denyingThatItSent(handler);
    }
  },
  /** A store whose disk hangs neither hands over its leaders nor resigns. */
  STALLED_STORE_KEEPS_LEADERS(SimFeature.SERVICE_CHECK, SimFeature.HANGING_DISKS),
  /** It tries to hand them over, and goes on leading if that fails. */
  STALLED_LEADER_NEVER_RESIGNS(SimFeature.SERVICE_CHECK, SimFeature.HANGING_DISKS),
  /** A store whose disk hangs runs on beyond {@code disk.stall-max}. */
  STALLED_DISK_NEVER_EXITS(SimFeature.SERVICE_CHECK, SimFeature.HANGING_DISKS),
  /** A store with a blocked event loop keeps the leaders of its other loops. */
  BLOCKED_STORE_KEEPS_LEADERS(SimFeature.BLOCKED_LOOP),
  /** A store that alone gets no timestamps keeps its leaders. */
  STORE_WITHOUT_TIMESTAMPS_KEEPS_LEADERS(SimFeature.LOST_TIMESTAMPS),
  /** The slow score stays at 1. */
  SLOWNESS_NOT_SCORED(SimFeature.SERVICE_CHECK, SimFeature.STARVED_NODES),
  /** A store is slow by its own figures, whatever those of the others are. */
  SLOW_WITHOUT_A_QUICK_MAJORITY(SimFeature.OVERLOAD) {
    @Override
    public ProbedStatus.Pace reported(ProbedStatus.Pace pace) { return new ProbedStatus.Pace(0, 0, 1, 0, false); }
  },
  /** The answer to an overdue request for timestamps is not used. */
  LATE_TIMESTAMPS_DROPPED(SimFeature.LATE_TIMESTAMPS, SimFeature.SERVICE_CHECK) {
    @Override
    public Transport links(Transport transport, Loop loop) {
      return new TimestampSabotage(transport, loop, TimestampSabotage.LateAnswer.DROPPED);
    }
  },
  /** It also serves the needs that arose after its request had left. */
  LATE_TIMESTAMPS_SERVE_LATER_NEEDS(SimFeature.LATE_TIMESTAMPS) {
    @Override
    public Transport links(Transport transport, Loop loop) {
      return new TimestampSabotage(transport, loop, TimestampSabotage.LateAnswer.TAKEN_FOR_THE_NEWEST);
    }
  },
  /** Reads wait as writes do while a batch waits for its timestamp. */
  READS_WAIT_FOR_TIMESTAMPS(SimFeature.SILENT_ORACLE),
  /** A batch that gets no timestamp has no deadline. */
  BATCHES_WAIT_FOR_EVER(SimFeature.SILENT_ORACLE) {
    @Override
    public RegionConfig region(RegionConfig config) { return Sabotage.withoutDeadlines(config); }
  },
  /** A snapshot or a transaction over several regions that gets no timestamp has no deadline. */
  COORDINATORS_WAIT_FOR_EVER(SimFeature.SILENT_ORACLE) {
    @Override
    public RouteConfig route(RouteConfig config) { return Sabotage.withoutDeadlines(config); }
  },
  /** Gets do not see the locks of TiKV's transactions. */
  TIKV_READS_IGNORE_LOCKS(SimFeature.TIKV),
  /** An optimistic prewrite overlooks newer commits. */
  TIKV_CONFLICTS_IGNORED(SimFeature.TIKV),
  /** A rollback leaves no mark, so a late prewrite succeeds. */
  TIKV_ROLLBACK_MARKS_LOST(SimFeature.TIKV),
  /** A reader is told that a transaction will commit after it, and the lock does not record that. */
  TIKV_PUSHES_LOST(SimFeature.TIKV),
  /** An async or one-phase commit may get a timestamp at which the region has served a read. */
  TIKV_COMMITS_IGNORE_READS(SimFeature.TIKV),
  /** A region serves timestamps whose versions may be collected. */
  TIKV_SAFE_POINT_FORGOTTEN(SimFeature.TIKV),
  /** A service safe point is acknowledged and not stored. */
  TIKV_SERVICE_SAFE_POINTS_LOST(SimFeature.TIKV),
  /** The collector finds no locks to resolve. */
  TIKV_COLLECTOR_MISSES_LOCKS(SimFeature.TIKV),
  /** The resolved timestamp is a fresh one, whatever locks there are. */
  TIKV_RESOLVED_TOO_EARLY(SimFeature.TIKV),
  /** A compare-and-swap of unknown outcome gets a region error. */
  TIKV_UNKNOWN_AS_REGION_ERROR(Focus.DEPOSED_LEADERS, SimFeature.TIKV),
  /** A renewal of a lease is acknowledged and not stored. */
  ETCD_RENEWALS_LOST(SimFeature.ETCD),
  /** A lease expires, and its keys stay. */
  ETCD_EXPIRY_KEEPS_KEYS(SimFeature.ETCD),
  /** Watches find some revisions empty. */
  ETCD_WATCHES_SKIP_REVISIONS(SimFeature.ETCD),
  /** A Txn finds no lease. */
  ETCD_PUTS_MISS_LEASES(SimFeature.ETCD),
  /** LeaseRevoke finds no lease. */
  ETCD_REVOKES_MISS_LEASES(SimFeature.ETCD),
  /** LeaseGrant is refused as on a full disk. */
  ETCD_DISK_SEEMS_FULL(SimFeature.ETCD),
  /** Every Txn succeeds. */
  ETCD_COMPARISONS_IGNORED(SimFeature.ETCD),
  /** Range gives the newest key when it is asked for the oldest. */
  ETCD_NEWEST_CANDIDATE_WINS(SimFeature.ETCD),
  /** Some lists of changed keys do not reach the engine. */
  SEARCH_LISTS_LOST(SimFeature.SEARCH) {
    @Override
    public EngineBatch written(EngineBatch batch) { return SearchSabotage.withoutSomeLists(batch); }
  },
  /** The indexes are not told that a snapshot has replaced a range. */
  SEARCH_SNAPSHOTS_NOT_LISTED(SimFeature.SEARCH, REGIONS, REPLICA_MOVES, PARTITIONS) {
    @Override
    public EngineBatch writtenDurably(EngineBatch batch) { return SearchSabotage.withoutLists(batch); }
  },
  /** A query does not wait for prepared transactions, whose clients may have their replies. */
  SEARCH_PASSES_PREPARED_TRANSACTIONS(SimFeature.SEARCH, REGIONS),
  /** A store says that its answer also covers the regions between those that it leads. */
  SEARCH_GAPS_CLAIMED(SimFeature.SEARCH, REGIONS, LEADER_TRANSFERS) {
    @Override
    public RequestDispatcher.RequestHandler searchHandler(RequestDispatcher.RequestHandler handler) {
      return SearchSabotage.claimingGaps(handler);
    }
  },
  /** Some lists of changed keys for the index of labels do not reach the engine. The other indexes get all of theirs. */
  LABEL_LISTS_LOST(SimFeature.SEARCH) {
    @Override
    public EngineBatch written(EngineBatch batch) { return SearchSabotage.withoutSomeListsOfLabels(batch); }
  },
  /** TS.ADD changes its series, and not the destinations of its rules, if one of them lies in another region. */
  DISTANT_DESTINATIONS_NOT_WRITTEN(SimFeature.SERIES_RULES, REGIONS),
  /** A commit under SQL's lease on the schema has no deadline. */
  SQL_COMMITS_OUTLAST_LEASES(SimFeature.SQL) {
    @Override
    public OpenTransaction transaction(OpenTransaction transaction) {
      return RangeSabotage.without(transaction, "commitBefore", null);
    }
  },
  /** MSET does not look at the write fence. */
  FENCE_NOT_CHECKED(SimFeature.WRITE_FENCE, SimFeature.REGIONS),
  /** A thread that sleeps until a timer, as the apply thread does while it gathers entries, is not woken earlier. */
  SLEEPING_THREAD_NOT_WOKEN(Focus.IDLE),
  /** While clients queue, the share of background work falls to next to nothing. */
  BACKGROUND_WITHOUT_FLOOR,
  /** No heartbeat leaves a store while its clients wait for admission. */
  HEARTBEATS_BEHIND_CLIENTS,
  /** A restart forgets up to where requests were forgotten. */
  FLOORS_FORGOTTEN(Focus.FORGETTING);

  private final Focus focus;
  @SuppressWarnings("ImmutableEnumChecker") // Set.of
  private final Set<SimFeature> needs;

  Mutation(SimFeature... needs) { this(Focus.NONE, needs); }

  Mutation(Focus focus, SimFeature... needs) {
    this.focus = focus;
    this.needs = Set.of(needs);
  }

  /** As the command line has it. */
  public String option() { return name().toLowerCase(Locale.ROOT).replace('_', '-'); }

  public LogSink sink(LogSink sink, SegmentedLog log) {
    return switch (this) {
      case HARD_STATE_NOT_WRITTEN -> Sabotage.withoutHardState(sink);
      case VOTE_NOT_WRITTEN -> Sabotage.withoutVote(sink);
      case ACKNOWLEDGES_BEFORE_SYNC -> Sabotage.acknowledgingAtOnce(sink);
      case OVERRULED_TAIL_KEPT -> Sabotage.keepingTails(sink, log);
      case JOINT_APPENDS_DIVIDED -> Sabotage.withoutJoining(sink);
      default -> sink;
    };
  }

  public LogDevice device(LogDevice device) { return device; }

  public MergeHost merges(MergeHost host) {
    return switch (this) {
      case MERGE_WITHOUT_ALL_REPLICAS -> new MergeSabotage(host, MergeSabotage.Fault.ALWAYS_COMMITS);
      case MERGE_ACROSS_STORES -> new MergeSabotage(host, MergeSabotage.Fault.CLAIMS_FOUNDERS);
      case THAW_WITHOUT_ANSWER -> new MergeSabotage(host, MergeSabotage.Fault.THAWS_UNASKED);
      case MERGED_REPLICA_LEFT_OPEN -> new MergeSabotage(host, MergeSabotage.Fault.RIGHT_LEFT_OPEN);
      default -> host;
    };
  }

  /** Adds what a store writes between closing the right replica and applying the merge. */
  public void beforeMerge(long right, EngineBatch out) {}

  public boolean skipsFlushAfter(EngineBatch batch) { return false; }

  /** As the engine gets it. */
  public EngineBatch written(EngineBatch batch) { return batch; }

  public EngineBatch writtenDurably(EngineBatch batch) { return batch; }

  public Transport transport(Transport transport, long self, MutatedReplica.Finder cluster) { return transport; }

  public RaftConfig raft(RaftConfig config) { return config; }

  public double clockError(double within) { return within; }

  public WallClock clock(WallClock clock, LongSupplier machine, LongSupplier nanoTime) { return clock; }

  /** Of a node in a run with a second copy. */
  public FrontPorts ports(FrontPorts ports) { return ports; }

  public Focus focus() { return focus; }

  public Set<SimFeature> needs() { return needs; }

  /** True: the mutation shows only under a crowd that never ends, which no seed has. */
  public boolean needsCrowd() {
    return this == BACKGROUND_WITHOUT_FLOOR || this == HEARTBEATS_BEHIND_CLIENTS;
  }

  /** A store's way for Raft's messages. */
  public Transport besideClients(Transport transport, BooleanSupplier clientsWait) {
    return this == HEARTBEATS_BEHIND_CLIENTS ? new HeartbeatsBehindClients(transport, clientsWait) : transport;
  }

  public RouteConfig route(RouteConfig config) { return config; }

  public RegionConfig region(RegionConfig config) { return config; }

  /** What a store answers to probes. */
  public ProbedStatus.Pace reported(ProbedStatus.Pace pace) {
    return pace;
  }

  /** A loop's direct links to other stores. */
  public Transport links(Transport transport, Loop loop) {
    return transport;
  }

  /** A router's way to other stores. */
  public Transport requests(Transport transport) { return transport; }

  public OperationReader reader(OperationReader reader) { return reader; }

  public ReadTimestamps.Rounds historyRounds(ReadTimestamps.Rounds rounds) { return rounds; }

  public RequestDispatcher.RequestHandler historyHandler(RequestDispatcher.RequestHandler handler) { return handler; }

  public RequestDispatcher.RequestHandler relayHandler(RequestDispatcher.RequestHandler handler) { return handler; }

  public RequestDispatcher.RequestHandler directoryHandler(RequestDispatcher.RequestHandler handler) { return handler; }

  public RequestDispatcher.RequestHandler searchHandler(RequestDispatcher.RequestHandler handler) { return handler; }

  /** As a front end knows it. */
  public CommandSpec command(CommandSpec command) {
    return switch (this) {
      case LIBRARIES_KEPT -> FrontSabotage.answeringAsBefore(command);
      case FENCE_NOT_CHECKED -> command.name().equals("MSET") ? command.with(CommandSpec.Trait.CHECKS_WRITER) : command;
      case SCRIPT_RUN_TWICE -> FrontSabotage.runningTwice(command);
      case OWN_WRITES_NOT_STAGED -> FrontSabotage.forgettingOwnWrites(command);
      case FILTER_EDITS_NOT_JOURNALED -> TypeSabotage.overlookingLeases(command);
      case DISTANT_DESTINATIONS_NOT_WRITTEN -> TypeSabotage.droppingDistantWrites(command);
      case DELIVERIES_NOT_PENDING -> FrontSabotage.withoutPendingEntries(command);
      default -> command;
    };
  }

  /** What regions tell of their writes. */
  public CommittedChanges changes(CommittedChanges changes) {
    return changes;
  }

  /** As the executor gets it. */
  public RegionOperation operation(RegionOperation operation, MutatedReplica replica) {
    return switch (this) {
      case ANSWERS_BEFORE_COMMIT, SESSIONS_ANSWER_BEFORE_COMMIT ->
        HastyOperation.of(operation, replica, HastyOperation.Haste.WRITES_WITHOUT_GATE);
      case READS_SKIP_THE_GATE -> HastyOperation.of(operation, replica, HastyOperation.Haste.READS_WITHOUT_GATE);
      case READS_WITHOUT_ASKING -> HastyOperation.of(operation, replica, HastyOperation.Haste.READS_WITHOUT_PROOF);
      case LEASE_CHECKED_BEFORE_READING ->
        HastyOperation.of(operation, replica, HastyOperation.Haste.READS_PROVEN_BEFORE);
      case REQUEST_IDS_IGNORED, ROUTED_IDS_IGNORED ->
        HastyOperation.of(operation, replica, HastyOperation.Haste.WITHOUT_ID);
      case EVENTS_BEFORE_COMMIT -> HastyOperation.of(operation, replica, HastyOperation.Haste.EVENTS_AT_ONCE);
      case DELIVERY_NOT_AWAITED -> HastyOperation.of(operation, replica, HastyOperation.Haste.DELIVERY_NOT_AWAITED);
      case CONFLICTS_IGNORED -> StepSabotage.of(operation, StepSabotage.Fault.ALWAYS_PREPARED);
      case UNITS_NOT_HELD -> StepSabotage.of(operation, StepSabotage.Fault.NOTHING_HELD);
      case LOCKS_NOT_AWAITED -> StepSabotage.of(operation, StepSabotage.Fault.NOT_AWAITED);
      case NAMED_LOCKS_IGNORED -> StepSabotage.of(operation, StepSabotage.Fault.NAMES_GRANTED);
      case ROW_LOCKS_PASSED -> StepSabotage.of(operation, StepSabotage.Fault.ROW_LOCKS_PASSED);
      case CONDITIONS_BELIEVED -> StepSabotage.of(operation, StepSabotage.Fault.CONDITIONS_BELIEVED);
      case CLOSURES_IGNORED -> StepSabotage.of(StepSabotage.of(operation, StepSabotage.Fault.NEVER_CLOSED),
          StepSabotage.Fault.CLOSURE_BELIEVED);
      case READ_MARKS_IGNORED -> StepSabotage.of(operation, StepSabotage.Fault.ALWAYS_STABLE);
      case WAKE_UP_LOST -> new BatchSabotage(operation, BatchSabotage.Fault.NEVER_WAKES);
      case TURNS_NOT_RESERVED -> new BatchSabotage(operation, BatchSabotage.Fault.RESERVES_NOTHING);
      case HANDOVER_INQUIRIES_IGNORED -> operation.toString().equals("Inquiry")
          ? HastyOperation.of(operation, replica, HastyOperation.Haste.WITHOUT_ID)
          : operation;
      case HANDOVERS_NOT_FENCED -> StepSabotage.of(operation, StepSabotage.Fault.REQUESTS_ALWAYS_NEW);
      case PREDECESSORS_BELIEVED -> StepSabotage.of(operation, StepSabotage.Fault.PREDECESSOR_BELIEVED);
      case FIXED_VERSIONS_OVERWRITTEN -> new ForwardingOperation(operation) {
        @Override
        public List<byte[]> unitsToPrepare() { return List.of(); }
      };
      case PREWRITES_JOIN_WRITES_OF_THEIR_UNITS -> new ForwardingOperation(operation) {
        @Override
        public List<byte[]> unitsToPrepare() { return operation.unitsToPrepare() == null ? null : List.of(); }
      };
      case RANGES_NOT_CHECKED -> RangeSabotage.without(operation, Prewrite.class, "isUnchanged", true);
      case READERS_RANGES_NOT_CHECKED -> RangeSabotage.without(operation, CheckRanges.class, "isUnchanged", true);
      case PLAIN_WRITES_NOT_WATCHED -> RangeSabotage.writingAsStep(operation);
      case COMMITS_AT_ONCE_NOT_WATCHED -> RangeSabotage.without(operation, Prewrite.class, "commitAtOnce", null);
      case OTHER_ERAS_CONFIRMED -> RangeSabotage.confirmingOtherEras(operation);
      case SPLIT_RANGES_CONFIRMED -> RangeSabotage.confirmingOtherRegions(operation);
      case SECOND_READS_FIND_NO_CHANGE -> RangeSabotage.repeatingRows(operation, replica);
      case RANGES_NOT_HELD -> RangeSabotage.without(operation, Prewrite.class, "holdRanges", null);
      case SNAPSHOT_SCANS_DO_NOT_WAIT -> RangeSabotage.namingFirstKey(operation);
      case OVERWRITES_OVERLOOKED -> RangeSabotage.withoutVersions(operation);
      case RECENT_DELETES_FORGOTTEN -> RangeSabotage.without(operation, Prewrite.class, "mayHaveDeleted", false);
      case EARLY_TIMESTAMPS_OUTLIVE_READS -> MisstatedNeed.withoutFreshness(operation, RegionOperation.Mode.READ);
      case EARLY_TIMESTAMPS_SERVE_WRITES -> MisstatedNeed.withoutFreshness(operation, RegionOperation.Mode.WRITE);
      case EARLY_TIMESTAMPS_SERVE_ANY_PREWRITE -> MisstatedNeed.withoutTransaction(operation);
      case EARLY_TIMESTAMPS_UNDERCUT_COMMITS -> MisstatedNeed.withoutCommitTs(operation);
      case COMMIT_TIMESTAMP_IGNORED -> StepSabotage.of(operation, StepSabotage.Fault.NOT_BACKDATED);
      case COPIED_ROWS_NOT_CHECKED -> RowCopySabotage.believingCopies(operation, replica.copiedVersions());
      case READS_WAIT_FOR_TIMESTAMPS -> Sabotage.readAsWrite(operation);
      default -> needs.contains(SimFeature.TIKV) || needs.contains(SimFeature.ETCD)
          ? TikvSabotage.operation(this, operation)
          : operation;
    };
  }

  /** The newest version of a key, as a store reads it from its engine. */
  public byte[] row(byte[] key, byte[] stored) {
    return stored;
  }

  /** As a SQL server gets it. */
  public SqlAdmission sqlAdmission(SqlAdmission admission) { return admission; }

  /** As a session gets it. */
  public OpenTransaction transaction(OpenTransaction transaction) {
    return transaction;
  }

  public Freshness freshness() { return Freshness.LINEARIZABLE; }

  /** The timestamps of a loop other than the home loop. */
  public TimestampSource relay(TimestampSource source) {
    return source;
  }

  /** The timestamps as regions get them, after the check that each was given out. */
  public TimestampSource regionTimestamps(TimestampSource source) {
    return source;
  }

  /** What the oracle believes of its replica. */
  public PlacementReplica oracle(PlacementReplica replica) {
    return replica;
  }

  /** @param leads whether the replica that applies them does */
  public List<LogEntry> oracleEntries(List<LogEntry> entries, boolean leads) {
    return entries;
  }

  /** As placement sees it. */
  public RegionReplica region(RegionReplica region) {
    return region;
  }

  /** As a node's eviction knows it. */
  public SizeLimit limit(SizeLimit limit) { return limit; }

  /** As placement's record gets it. */
  public long removalDelayMillis(long millis) { return millis; }

  /** An operation over several regions, before its coordinator gets it. */
  public RegionOperation member(RegionOperation operation) {
    return operation;
  }

  /** As {@link #member(RegionOperation)}, at a store with these {@link MutatedReplica#copiedVersions}. */
  public RegionOperation member(RegionOperation operation, Map<Bytes, Long> copiedVersions) {
    return this == COPIED_ROWS_NOT_CHECKED
        ? RowCopySabotage.notingCopies(operation, copiedVersions)
        : member(operation);
  }

  /** As the change feed sees a leader. */
  public LeaderLogs leaderLogs(LeaderLogs logs) { return logs; }

  /** What the log of changes is told. */
  public ChangeFormat format(ChangeFormat format) { return format; }
}
