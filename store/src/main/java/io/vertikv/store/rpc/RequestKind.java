package io.vertikv.store.rpc;

/** What a request between stores is about: the first byte of its payload, so that it finds whom it is for. */
public enum RequestKind {
  SNAPSHOT(1), OPERATIONS(2), TIMESTAMPS(3), IDS(4), ADMIN(5), DEPARTURE(6), ROOM(7), PLACEMENT(8),
  /** Where regions are. */
  ROUTES(9),
  /** That a store shall hold a replica. */
  CREATE_PEER(10),
  /** Up to which version of the cluster a store is ready, and which one is in force. */
  CLUSTER_VERSION(11),
  /** What a store wants to hear of, and messages that were published. */
  PUBSUB(12),
  /** What all stores tell of keys. */
  KEYSPACE_EVENTS(13),
  /** Scripts that were loaded, and flushes of them. */
  SCRIPTS(14),
  /** Keys that were changed, for clients who cache them. */
  TRACKING(15),
  /** Subscriptions to keys that clients cache, and changes of keys, for the store that matches the two. */
  KEY_DIRECTORY(47),
  /** Whether all that a store has acknowledged is on its disk. */
  SYNCED(16),
  /** Who the users are. */
  USERS(17),
  /** The history that the snapshots of a node need. */
  HISTORY(18),
  /** A round of measuring the stored size and evicting keys. */
  EVICTION(24),
  /** Whether a region is merged into its left neighbour, or shall be. */
  MERGE(25),
  /** The stored directives of CONFIG. */
  CONFIG(26),
  /** The checksum of a replica, or that it differs from the others. */
  CHECK(23),
  /** A request that the receiver shall forward to a third store. */
  RELAY(19),
  /** A request of a third store, which the sender has forwarded. */
  RELAYED(20),
  /** Which regions a store leads. */
  LEADERS(21),
  /** The generation of a store's data folder. */
  GENERATION(31),
  /** How long the sender's clients stay paused, during which no store expires or evicts keys. */
  CLIENT_PAUSE(33),
  /** The sums of the counters of the regions that a store leads. */
  COUNTERS(40),
  /** The oldest lock of TiKV's transactions in the regions that a store leads. */
  OLDEST_LOCKS(64),
  /** Operations for many regions that a store leads. */
  OPERATION_BATCH(41),
  /** Keys of many regions that a store leads, read without the regions' queues. */
  QUIET_READ(54),
  /** What the receiver lacks of the regions that the sender leads. */
  CATCH_UP(55),
  /** The record of retention leases, after a change. */
  LEASES(56),
  /** The changes of the regions that a store leads, up to a resolved timestamp. */
  FEED(58),
  /** The next commit of any region that a store leads. */
  FEED_WATCH(59),
  /** The record of the cluster's jobs. */
  JOBS(61),
  /** A unit of a job's work, or how far it is. */
  JOB_WORK(62),
  /** A leader's request that a follower load its region's rows, because the follower is about to be given the leadership. */
  PRELOAD(70),
  /** That a session of SQL shall cancel its statement, or end. */
  SQL_SIGNALS(85),
  /** A query of an index, for the regions that a store leads. */
  SEARCH(86),
  /** That a catalog of indexes has changed, or which indexes of the sender are behind. */
  INDEX_NOTICES(87),
  /** A store's clocks, progress and links. */
  PROBE(27);

  private final int code;

  RequestKind(int code) { this.code = code; }

  public int code() { return code; }

  /**
   * Whether it may go through a third store. Probes measure direct links, a snapshot is useless without Raft messages, and an
   * envelope would make a second hop.
   */
  public boolean isRelayable() { return this != PROBE && this != SNAPSHOT && this != RELAY && this != RELAYED; }

  /** Null: none that this version knows. */
  public static RequestKind of(byte[] payload) {
    if (payload.length == 0) return null;
    for (RequestKind kind : values()) if (kind.code == payload[0]) return kind;
    return null;
  }
}
