package io.vertikv.store.version;

/**
 * Kinds of log entries, records and messages that older programs do not know, with the cluster version that brings them. Whoever
 * writes or sends one asks {@link ClusterVersion#supports} first. Whoever reads one need not ask.
 *
 * <p>A release with new kinds has one new number, one more than the newest here. None is ever changed or reused.
 * {@link Release} has the number of each release.
 */
public enum Feature {
  /** A CLIENT PAUSE at one node stops expiry and eviction on all nodes. */
  SHARED_PAUSES(22),

  /** The cluster's role records the full sync of REPLICAOF, and the follower's commands carry a caller of their own. */
  FULL_SYNC_MARK(22),

  /** The cluster's role records an unfinished restore, and the restore's commands carry a caller of their own. */
  RESTORE_MARK(22),
  /** The placement group records the branches of the history, and a position in the change feed names its timeline. */
  TIMELINES(22),

  /** A MULTI block that is sent to another node may contain PUBLISH and SPUBLISH. */
  PUBLISHING_BLOCKS(22),

  /** The outcome of a script may carry the statistics of its calls, its denials and its log lines. */
  REPORTED_SCRIPTS(22),

  /** A leader reserves a key for a blocked client whose command spans regions, and reports in a read which keys have blocked clients. */
  RESERVED_TURNS(22),

  /** The coordinator of a batch reports its changes to clients that cache keys, and a forwarded operation may name its client. */
  CHANGES_FROM_COORDINATORS(22),

  /** A leader returns the outline of a long response to TiKV's clients, and reads its pages. */
  PAGED_TIKV_RESPONSES(22),

  /** Stores read the placement leader's log of changed regions, and routes carry their leader's term. */
  STREAMED_ROUTES(23),

  /** A region is reported to placement only when it has changed or has load. */
  REPORTS_ON_CHANGE(23),

  /** A store sums up the counters of its regions for DBSIZE and INFO. */
  STORE_COUNTERS(23),

  /** A store runs operations at many of its regions for one request. */
  OPERATION_BATCHES(23),

  /** A share of a flush names the range that it may delete, so several regions may be asked at a time. */
  PARALLEL_FLUSH(23),

  /** A sender of operations begins a new attempt whenever it has all answers, so a leader may forget the order of an idle stream. */
  IDLE_ATTEMPTS_END(23),

  /** The answer to a read over several regions says for how long the region has had no write. */
  QUIET_READS(23),

  /** Stores subscribe to the keys that their clients cache, and an invalidation goes only to the subscribers. */
  KEY_DIRECTORIES(23),

  /** A demand for history may name ranges, and goes only to the stores that have replicas of its keys. */
  HISTORY_OF_RANGES(23),

  /** A round of eviction does not visit the idle regions, and a store answers with their sum. */
  IDLE_REGION_SUMS(23),

  /** Stores promise each other support, on which the leases of their regions rest. */
  STORE_LEASES(23),

  /** A probe names the round trips that its sender has, and the answer leaves them out if they still hold. */
  SHORT_PROBE_ANSWERS(23),

  /** A leader tells its followers up to where all peers have the log, and tells a store that is behind what it lacks. */
  LOG_RETENTION(24),

  /**
   * A split's entry carries the counters of its children, and DEBUG RECOUNT corrects those of earlier splits. A region that has counts but no
   * place for keys may postpone its share of a flush.
   */
  DIVIDED_COUNTERS(24),

  /** A region's report says that it holds one key, and so cannot be split. */
  ONE_KEY_REGIONS(24),
  /** Stores record which state of a region was compared, and a background comparison reads no table files. */
  CHECKS_OF_CHANGES(24),
  /** A store reports the oldest lock of TiKV's transactions in the regions that it leads, for the resolved timestamp. */
  OLDEST_LOCKS(25),
  /** The retention leases are one record of the placement group, and an entry says what it keeps for them. */
  LEASE_RECORD(25),
  /** A store answers for the changes of all regions that it leads, with one resolved timestamp. A consumer may take a share. */
  STORE_FEEDS(25),
  /** An entry says that its sorted rows fill a gap, so replicas ingest them as a table file. RESTORE-KEYS takes commands. */
  TABLE_ENTRIES(25),
  /** The nodes run backups and restores as jobs, which the cluster keeps in its records. A restore job holds the write fence. */
  JOBS(25),
  /** A prewrite may carry commands of a REPLAY, which the region's leader runs. */
  PARALLEL_REPLAY(25),
  /** A transaction over thousands of regions may close a region for a longer silence. */
  LASTING_CLOSURES(26),
  /** A leader asks the target of a planned transfer to load the region's rows first. */
  PRELOADED_TRANSFERS(27),
  /** A store passes the requests that cancel or end a session of SQL to the other stores. */
  SQL_SIGNALS(28),
  /** SQL servers hold leases on the schema, and lock rows in the rows' regions. */
  SQL_LEASES(28),
  /** Keys may hold vector sets. */
  VECTOR_SETS(29),
  /** A database may have a catalog of indexes, and stores answer queries for the regions that they lead. */
  SEARCH(29),
  /** Keys may hold time series, and stores answer queries for their labels. */
  TIME_SERIES(30),
  /** Keys may hold count-min sketches, Top-K lists and t-digests. */
  SKETCHES(30),
  /** A query of an index may take several rounds: for the counts of its words, and for the place of its page. */
  SEARCH_ROUNDS(31),
  /** A leader runs FT.CREATE and its relatives for other nodes, so they are part of their block's transaction. */
  INDEX_DEFINITIONS_IN_BLOCKS(31),
  /** A restore that is no job has a token for the write fence, and needs no permission for STANDBY or SQL to take the fence. */
  LOCAL_RESTORE_TOKENS(32),
  /** A cursor of a snapshot may have only the start of the name of a key, or of a stream's group. */
  SHORT_CURSORS(32),
  /** Stores report what they use, and placement may gather all leaders on one store, with settings for that. */
  GATHERED_LEADERS(32),
  /** A handover to another store's coordinator may have several operations, and its answer may name their failures. */
  PIPELINE_HANDOVERS(32),
  /** The prewrite of an open transaction may carry conditions on units that were not read, and on SQL's locks of their rows. */
  COMMIT_CONDITIONS(32),
  /** A store marks the rows of an aggregation as with or without their fields, and a further round loads the page. */
  MARKED_ROWS(32),
  /** An entry tells which rows it creates, so a replica that logs the changes need not look those rows up. */
  CREATED_ROWS(32),
  /** A transaction's read may announce its prewrite, so that the leader requests a timestamp for that prewrite at once. */
  ANNOUNCED_PREWRITES(32),
  /** A transaction whose regions one store leads may be logged as provisional entries, without records. */
  REPLICATED_JOINT_COMMITS(33),
  /** The entry that commits a transaction may refer to the large values in its record, instead of repeating them. */
  COPIED_VALUES(33),
  /** A store's answer to a round of eviction proves a lower bound for the size of its idle regions, which the round need not visit. */
  IDLE_REGION_PROOFS(34),
  /** The answer to a probe has the pressure of the store's engine, by which other stores pace their background work. */
  PROBED_PRESSURE(35),
  /** A transaction may lock those of its units that are free, and learn which others are not. */
  TRIED_LOCKS(36),
  /** The answer to a probe has the store's monotonic clock, on which the deadlines of commits under SQL's lease lie. */
  MONOTONIC_DEADLINES(37),
  /** A leader that names the stores with a region's commits also tells which of them are voters, and of how many. */
  VOTER_COPIES(38),
  /** The prewrite of a batch may have a deadline, which is the end of a TTL on which the batch rests. */
  BATCH_DEADLINES(39),
  /** A leader keeps versions of the absent keys that clients watch, and the steps of a transaction read and check them. */
  ABSENT_VERSIONS(39),
  /** No leader leaves the first region without a place for keys, so placement merges such a region away. */
  KEYS_IN_FIRST_REGION(39),
  /** A command, and the prewrites of its transaction, may carry the deadline of a connection's writes (WRITE-DEADLINE). */
  WRITE_DEADLINES(40);

  /** Of programs that know nothing of cluster versions. */
  public static final int OLDEST = 1;
  /**
   * The cluster version of release 1.0.0, from which a rolling upgrade starts. Everything up to it is written without asking. Data
   * of all earlier versions is still read.
   */
  public static final int FLOOR = 21;
  /** The newest that this program understands. */
  public static final int NEWEST = newest();

  private final int since;

  Feature(int since) { this.since = since; }

  /** The cluster version that brings it. */
  public int since() { return since; }

  private static int newest() {
    int newest = FLOOR;
    for (Feature feature : values()) newest = Math.max(newest, feature.since);
    return newest;
  }
}
