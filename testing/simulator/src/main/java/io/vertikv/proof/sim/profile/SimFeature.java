package io.vertikv.proof.sim.profile;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a run may have or lack: a part of the cluster, a workload or a kind of fault. Each has its own draw ({@link Swarm}).
 * A constant names the percentage of runs that have it, among those that have its prerequisites.
 */
public enum SimFeature {
  /** Stores have a RESP front end. Without one, a run is cheap and all of its steps go to Raft and the regions. */
  FRONT_END(Kind.CLUSTER, 70),
  REGIONS(Kind.CLUSTER, 70),
  /** One store has all regions, and commits over several of them with one append. It lacks {@link #NEED_OTHERS}. */
  SINGLE_NODE(Kind.CLUSTER, 15, REGIONS, FRONT_END),
  MERGES(Kind.CLUSTER, 70, REGIONS),
  REPLICA_MOVES(Kind.CLUSTER, 66, REGIONS),
  PLACEMENT(Kind.CLUSTER, 50, REGIONS),
  /** A single node is restarted as the founder of a cluster, and the other stores join it. It lacks {@link #NEED_FOUNDERS}. */
  GROWTH(Kind.CLUSTER, 12, PLACEMENT, FRONT_END),
  UPGRADE(Kind.CLUSTER, 45, PLACEMENT),
  GATEWAY(Kind.CLUSTER, 40, PLACEMENT, FRONT_END),
  PLACEMENT_RULE(Kind.CLUSTER, 35, PLACEMENT),
  /** An operator raises and lowers the number of replicas. */
  REPLICA_LOWERING(Kind.CLUSTER, 50, PLACEMENT),
  /** The replicas of each region are compared a few times a second. */
  CONSISTENCY_CHECKS(Kind.CLUSTER, 40, FRONT_END),
  /** Snapshots travel in files and are ingested in steps, as on a server, instead of in one request. */
  SNAPSHOT_FILES(Kind.CLUSTER, 12),
  RETENTION(Kind.CLUSTER, 50),
  /** A front end answers short reads itself, as a server does. Without this feature, every read takes a region's queue. */
  DIRECT_READS(Kind.CLUSTER, 50, FRONT_END),
  /** The run ends with lasting faults, during which clients must be served: each of the next five, and one of its {@link #SICKNESSES}. */
  SERVICE_CHECK(Kind.CLUSTER, 30, PLACEMENT, FRONT_END),
  /** Requests for timestamps get no answer. */
  SILENT_ORACLE(Kind.CLUSTER, 10, SERVICE_CHECK),
  /** All nodes are equally slow. */
  OVERLOAD(Kind.CLUSTER, 15, SERVICE_CHECK),
  /** One event loop of a node does not run. */
  BLOCKED_LOOP(Kind.CLUSTER, 20, SERVICE_CHECK),
  /** One node's requests for timestamps get no answer. */
  LOST_TIMESTAMPS(Kind.CLUSTER, 20, SERVICE_CHECK),
  /** One node's wall clock is wrong by an hour. */
  WRONG_CLOCK(Kind.CLUSTER, 20, SERVICE_CHECK),
  /** The sickness makes a store slow. If that costs the store its leaders, the run goes on until it gets some back. */
  RECOVERY(Kind.CLUSTER, 10, SERVICE_CHECK),

  /** Requests that bypass the front end, and are duplicated and reordered. Every run without a front end has them. */
  DIRECT_REQUESTS(Kind.WORKLOAD, 25),
  REGISTERS(Kind.HISTORY, 60, FRONT_END),
  COUNTERS(Kind.HISTORY, 60, FRONT_END),
  LISTS(Kind.HISTORY, 60, FRONT_END),
  BANK(Kind.HISTORY, 60, FRONT_END),
  TRANSACTIONS(Kind.HISTORY, 60, FRONT_END),
  WATCHES(Kind.HISTORY, 50, FRONT_END),
  OVERWRITES(Kind.WORKLOAD, 25, FRONT_END),
  PREDICATES(Kind.WORKLOAD, 25, FRONT_END),
  FLUSHES(Kind.WORKLOAD, 25, FRONT_END),
  LIBRARIES(Kind.WORKLOAD, 25, FRONT_END),
  PIPELINES(Kind.WORKLOAD, 25, FRONT_END),
  QUEUES(Kind.WORKLOAD, 25, FRONT_END),
  JOBS(Kind.WORKLOAD, 25, FRONT_END),
  KEYSPACE_EVENTS(Kind.WORKLOAD, 25, FRONT_END),
  BROADCASTS(Kind.WORKLOAD, 25, FRONT_END),
  CLIENT_CACHES(Kind.WORKLOAD, 25, FRONT_END),
  STREAMS(Kind.WORKLOAD, 25, FRONT_END),
  USERS(Kind.WORKLOAD, 25, FRONT_END),
  STORED_CONFIG(Kind.WORKLOAD, 25, FRONT_END),
  INFO(Kind.WORKLOAD, 25, FRONT_END),
  FILTERS(Kind.WORKLOAD, 25, FRONT_END),
  SKETCHES(Kind.WORKLOAD, 25, FRONT_END),
  JSON(Kind.WORKLOAD, 25, FRONT_END),
  /** Indexes and their queries. Some runs also damage the indexes' files, or fail their disks. */
  SEARCH(Kind.WORKLOAD, 30, FRONT_END),
  VECTOR_SETS(Kind.WORKLOAD, 25, FRONT_END),
  /** Time series with rules whose destinations are in other slots. */
  SERIES_RULES(Kind.WORKLOAD, 25, FRONT_END),
  CHANGE_FEED(Kind.WORKLOAD, 30, FRONT_END),
  SNAPSHOTS(Kind.WORKLOAD, 25, FRONT_END),
  RANGES(Kind.WORKLOAD, 25, FRONT_END),
  NAMED_LOCKS(Kind.WORKLOAD, 25, FRONT_END),
  LARGE_VALUES(Kind.WORKLOAD, 20, FRONT_END),
  LARGE_REMOVALS(Kind.WORKLOAD, 20, FRONT_END),
  HOT_COLLECTIONS(Kind.WORKLOAD, 20, FRONT_END),
  FIELD_COUNTERS(Kind.WORKLOAD, 25, FRONT_END),
  LONG_REPLIES(Kind.WORKLOAD, 20, FRONT_END),
  GENERATED_COMMANDS(Kind.WORKLOAD, 35, FRONT_END),
  EXPIRY(Kind.WORKLOAD, 25, FRONT_END),
  EVICTION(Kind.WORKLOAD, 25, FRONT_END),
  /** Clients of TiKV's protocol, and the collectors of their garbage. */
  TIKV(Kind.WORKLOAD, 20, FRONT_END),
  /** Clients of etcd's keys, leases and watches. */
  ETCD(Kind.WORKLOAD, 20, FRONT_END),
  /** The run ends with SQL's transactions and changes of the schema, which have rare faults of their own. */
  SQL(Kind.WORKLOAD, 2, FRONT_END, REGIONS),
  /** The fence of a standby. It would stop all other workloads, so it runs alone, and only when it is asked for. */
  WRITE_FENCE(Kind.WORKLOAD, 0, FRONT_END),
  /** Large requests, one at a time, which must be answered at once. It runs without faults and other clients, and only when it is asked for. */
  IDLE_CLUSTER(Kind.WORKLOAD, 0, FRONT_END, REGIONS),

  /**
   * Another kind of run: a primary with a standby, backups and a consumer. Of the other features it has only those that need it, and
   * {@link #AT_COPY_SITES}. A seed that draws it plays its usual run afterwards. It is not drawn if other features are asked for.
   */
  SECOND_COPY(Kind.CLUSTER, 3, FRONT_END),
  /** The standby becomes the primary. */
  SWITCHOVERS(Kind.CLUSTER, 30, SECOND_COPY),
  /** All nodes of a cluster start from older copies of their folders. */
  FOLDERS_PUT_BACK(Kind.FAULT, 65, SECOND_COPY),
  /** The primary is one node with {@code sync = never}, and loses power. */
  UNSYNCED_WRITES(Kind.FAULT, 20, SECOND_COPY),
  /** The primary loses two of its three nodes, and {@code unsafe-recover} runs on the third, which lags. */
  LOST_MAJORITY(Kind.FAULT, 20, SECOND_COPY),

  CRASHES(Kind.FAULT, 55),
  POWER_CUTS(Kind.FAULT, 80, CRASHES),
  /** All stores crash at once. */
  BLACKOUTS(Kind.FAULT, 50, CRASHES),
  BIT_FLIPS(Kind.FAULT, 85, CRASHES),
  /** A store starts from an older copy of its folder. */
  OLDER_COPIES(Kind.FAULT, 30),
  /** Constant crashes and elections, in a network that reorders and duplicates. */
  STORMS(Kind.FAULT, 20, CRASHES),
  /** A store stays down for long, and the stores compact their logs as a server does, within small bounds. */
  LONG_ABSENCES(Kind.FAULT, 50, CRASHES),
  PARTITIONS(Kind.FAULT, 50),
  PAUSES(Kind.FAULT, 50),
  MESSAGE_LOSS(Kind.FAULT, 50),
  REORDERING(Kind.FAULT, 50),
  DUPLICATES(Kind.FAULT, 50, REORDERING),
  SLOW_NETWORK(Kind.FAULT, 15),
  LEADER_TRANSFERS(Kind.FAULT, 50),
  /** A store takes a living leader for dead. */
  FALSE_SUSPICIONS(Kind.FAULT, 50),
  /** Voters become learners and voters again. */
  DEMOTIONS(Kind.FAULT, 50),
  LOOP_MOVES(Kind.FAULT, 50),
  /** The source of timestamps is away, or the placement group gets another leader. */
  ORACLE_OUTAGES(Kind.FAULT, 50),
  SLOW_DISKS(Kind.FAULT, 50),
  /** Engines ask for a lower write rate at times, as when their compactions are behind. */
  PACED_WRITES(Kind.FAULT, 5),
  /** Work takes time on a few cores, the disk has a bandwidth, and clients share the loops with the regions. */
  FINITE_HARDWARE(Kind.FAULT, 15),
  /** A few commands, calls or statements fill a window of admission, so that connections wait for their turns. */
  TIGHT_ADMISSION(Kind.FAULT, 20, FRONT_END),
  /** All batches try their locks, as large ones do under a crowd. */
  TRIED_LOCKS(Kind.FAULT, 30, FRONT_END, REGIONS),
  /** Requests pile up between the turns of a loop, so that they share batches. */
  BUSY_LOOPS(Kind.FAULT, 35),
  COLD_READS(Kind.FAULT, 50),
  SYNC_FAILURES(Kind.FAULT, 50),
  WRITE_FAILURES(Kind.FAULT, 50),
  FULL_LOGS(Kind.FAULT, 50),
  FULL_DISKS(Kind.FAULT, 50, FRONT_END),
  /** All clocks jump, each in its own way, and are never corrected. */
  CLOCK_JUMPS(Kind.FAULT, 50),
  /** One clock, or all together, are wrong by minutes or hours for a while. */
  CLOCK_STEPS(Kind.FAULT, 50),
  BROKEN_CONNECTIONS(Kind.FAULT, 50, FRONT_END),
  SLOW_SCRIPTS(Kind.FAULT, 70, FRONT_END, REGIONS),
  /** After all other faults, a row changes at one replica. */
  CHANGED_ROWS(Kind.FAULT, 70, CONSISTENCY_CHECKS, PLACEMENT),
  GRACEFUL_STOPS(Kind.FAULT, 70, PLACEMENT),
  /** An operator drains and removes stores. */
  DRAINS(Kind.FAULT, 50, PLACEMENT),
  HANGING_DISKS(Kind.FAULT, 20),
  /** One node's log stays slow for long, whereas {@link #SLOW_DISKS} come and go within a few rounds. */
  DEGRADED_DISKS(Kind.FAULT, 20),
  /** The link between two nodes, in one direction or both. */
  CUT_LINKS(Kind.FAULT, 20),
  /** All links of one node have round trips of a third of the election timeout or more. */
  LONG_DELAYS(Kind.FAULT, 20),
  /** A node's threads get a tenth of their time. */
  STARVED_NODES(Kind.FAULT, 20),
  /** A node is stopped and continued in turns, as by a hypervisor. In between it runs for long enough to see nothing wrong. */
  STOPPED_NODES(Kind.FAULT, 10),
  /** A node's answers with timestamps come when their requests are overdue. That limit does not run faster here, so long delays miss it. */
  LATE_TIMESTAMPS(Kind.FAULT, 30, PLACEMENT),
  LOST_STORE(Kind.FAULT, 33, PLACEMENT),
  /** One store leads all regions and commits jointly, and the run's other faults strike single regions of those commits. */
  JOINT_COMMITS(Kind.CLUSTER, 60, REGIONS, FRONT_END, LEADER_TRANSFERS),
  /** The run's other faults also strike between the steps of splits, merges, commits and subscriptions. */
  AIMED_FAULTS(Kind.FAULT, 50);

  /** The share of a search's seeds in which a feature should act. */
  public static final int ACTING_PERCENT_MIN = 10;

  /** The faults that leave a node half alive. A run that looks for one thing has only those that it names. */
  public static final List<SimFeature> SICKNESSES = List.of(HANGING_DISKS, DEGRADED_DISKS, CUT_LINKS, LONG_DELAYS,
      STARVED_NODES, STOPPED_NODES, LATE_TIMESTAMPS);

  /** The sicknesses for which a store counts as slow. A run with {@link #RECOVERY} ends with one of them. */
  public static final List<SimFeature> SLOWING = List.of(DEGRADED_DISKS, STARVED_NODES, STOPPED_NODES);

  /** What acts only between nodes, or is corrected only by them: a single node follows its clock, and has no copy of its data. */
  public static final List<SimFeature> NEED_OTHERS = List.of(REPLICA_MOVES, PLACEMENT, CONSISTENCY_CHECKS, BIT_FLIPS,
      OLDER_COPIES, LONG_ABSENCES, PARTITIONS, LEADER_TRANSFERS, FALSE_SUSPICIONS, DEMOTIONS, CUT_LINKS, LONG_DELAYS,
      CLOCK_STEPS, SNAPSHOT_FILES, JOINT_COMMITS);

  /** A run that looks for one thing, or is asked for any feature, has these only if they are named. */
  static final List<SimFeature> OF_FREE_RUNS = List.of(SECOND_COPY, SNAPSHOT_FILES, PACED_WRITES, FINITE_HARDWARE,
      TIGHT_ADMISSION, TRIED_LOCKS, FIELD_COUNTERS, BUSY_LOOPS, AIMED_FAULTS);

  /** What relies on three copies, or three clocks, from the first moment. */
  public static final List<SimFeature> NEED_FOUNDERS = List.of(UPGRADE, GATEWAY, REPLICA_LOWERING, BIT_FLIPS,
      OLDER_COPIES, CLOCK_STEPS, DRAINS, LOST_STORE);

  /** {@link #REPLICA_LOWERING} cannot act beside these, so a free run that draws it lacks them. */
  static final List<SimFeature> PREVENT_LOWERING = List.of(UPGRADE, PLACEMENT_RULE);

  /** What each cluster of a run with {@link #SECOND_COPY} may have. None of these faults loses a commit. */
  public static final List<SimFeature> AT_COPY_SITES = List.of(FRONT_END, REGIONS, MERGES, CRASHES, POWER_CUTS,
      BLACKOUTS,
      PARTITIONS, PAUSES, LEADER_TRANSFERS, FALSE_SUSPICIONS, LOOP_MOVES, COLD_READS, SERIES_RULES, SEARCH);

  /** A run that looks for a mutation draws only faults, and histories unless it names a workload. */
  public enum Kind {
    CLUSTER,
    /** A plain workload whose history is judged at the end. */
    HISTORY,
    WORKLOAD,
    FAULT
  }

  private final Kind kind;
  private final int percent;
  @SuppressWarnings("ImmutableEnumChecker") // List.of
  private final List<SimFeature> prerequisites;

  SimFeature(Kind kind, int percent, SimFeature... prerequisites) {
    this.kind = kind;
    this.percent = percent;
    this.prerequisites = List.of(prerequisites);
  }

  public Kind kind() { return kind; }

  /** False: it cannot act beside some other features, acts after them or is rare, so the report counts its seeds, but not its pairs. */
  public boolean combinesWithAll() {
    return this != WRITE_FENCE && this != SQL && this != IDLE_CLUSTER && this != SINGLE_NODE && this != GROWTH
        && this != REPLICA_LOWERING && this != AIMED_FAULTS && this != SNAPSHOT_FILES && this != PACED_WRITES
        && this != CHANGED_ROWS && this != SERVICE_CHECK && this != JOINT_COMMITS && this != TRIED_LOCKS
        && !isOfCopies() && !prerequisites.contains(SERVICE_CHECK);
  }

  public boolean isOfCopies() { return this == SECOND_COPY || prerequisites.contains(SECOND_COPY); }

  /** False: a run has the feature only when it is asked for. */
  public boolean isDrawn() { return percent > 0; }

  /**
   * Among the runs that have the prerequisites.
   *
   * @param isFree the run asks for no feature. Such runs are the search, in which features with many prerequisites must reach
   *        {@link #ACTING_PERCENT_MIN} too. Other runs keep their steps for what they have asked for
   */
  int percent(boolean isFree) {
    if (!isFree) return percent;
    return switch (this) {
      case JOINT_COMMITS, LOST_MAJORITY -> 95;
      case FRONT_END, REGIONS, CHANGED_ROWS, SWITCHOVERS -> 85;
      case PLACEMENT, RECOVERY -> 78;
      case UPGRADE, DRAINS, CRASHES, BLACKOUTS, LEADER_TRANSFERS, SILENT_ORACLE -> 62;
      case OVERLOAD, BLOCKED_LOOP, LOST_TIMESTAMPS, WRONG_CLOCK -> 58;
      case GATEWAY, SERVICE_CHECK, CONSISTENCY_CHECKS -> 52;
      case REPLICA_LOWERING, PLACEMENT_RULE, LOST_STORE, UNSYNCED_WRITES, BIT_FLIPS -> 45;
      case TRIED_LOCKS -> 37;
      case GROWTH, LIBRARIES, SQL, SECOND_COPY -> 33;
      case STORMS, LONG_REPLIES -> 26;
      case SINGLE_NODE, SNAPSHOT_FILES -> 19;
      case PACED_WRITES, STOPPED_NODES -> 15;
      default -> percent;
    };
  }

  List<SimFeature> prerequisites() { return prerequisites; }

  /** As on the command line. It also names the feature's generator, so another name gives other draws. */
  public String option() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** With commas, in the order of this enum. */
  public static String options(Set<SimFeature> features) {
    return features.stream().sorted().map(SimFeature::option).collect(Collectors.joining(","));
  }
}
