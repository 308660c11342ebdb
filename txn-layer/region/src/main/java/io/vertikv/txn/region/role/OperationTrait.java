package io.vertikv.txn.region.role;

/** The ways in which an operation differs from a short one on the keys that it names. */
public enum OperationTrait {
  // The region asks for these.
  /** A client waits for it: it may be refused as busy while another operation takes too long. */
  OF_CLIENT,
  /** The operation is a transaction's read of its units, or tries or releases their locks. Like a client's read, it runs while a batch waits to be proposed. */
  PASSES_WAITING_BATCH,
  /** The operation takes the locks that are free. It does not pass an earlier operation that has waited for a lock, or that one could starve. */
  TRIES_LOCKS,
  /** It only looks for work. It may see a stale state, and neither wakes a sleeping group nor keeps it awake. */
  NEEDS_NO_PROOF,
  /** Of the keys that it names it needs only the versions, see {@link io.vertikv.txn.LeaderDuties#evictedVersion}. */
  NEEDS_NO_VALUES,
  /** It runs a user's program, which may take any time. Off the loop it gets threads of its own, and no timeout. */
  MAY_RUN_LONG,

  // The router asks for these.
  /** It may need keys that it does not name, in any region: nothing else of its lane is under way at the same time. */
  MAY_NEED_OTHER_KEYS,
  /** It reads or deletes a range of keys, of which it names only one end. */
  COVERS_RANGE,
  /** The waiting operation changes no data, though it runs as a write. A region need not remember its request, and so cannot forget it. */
  MAY_BE_REPEATED,
  /** The operation is one region's part of a command or a round of eviction, which limits its parts. The limit on operations does not refuse it. */
  PART_OF_FAN_OUT,

  // These concern a run over several regions.
  /**
   * It may see regions as a whole, all at one moment; other writes there wait until it has ended. An exclusive operation
   * without this trait is refused if its keys lie in several regions.
   */
  MAY_CLOSE_REGIONS,
  /** Its work is limited, but may be too much for an event loop. The coordinator then continues it on a worker. */
  MAY_COMPUTE_MUCH,
  /** It replaces all its keys, and neither the new values nor its outcome depend on the old ones, which need no read. */
  ONLY_OVERWRITES,
  /** The operation {@linkplain io.vertikv.txn.Execution#delegate delegates} most of its work, so its keys are not read in advance. */
  DELEGATES,
  /** The operation's client {@linkplain io.vertikv.txn.LeaderDuties#takeTurn has a turn}, so the transaction waits for no turn and no other batch. */
  HAS_TURN
}
