package io.vertikv.txn.coordinate;

/**
 * Decides, from one coordinator's recent conflicts, whether its batches use {@link TriedLocks}, and how many writers it has in flight. On the
 * coordinator's loop.
 *
 * <p>The chance that two batches share a key grows with the product of their sizes. With tried locks such a key costs only its members, but the batch
 * needs one more round, so the locks end when most batches find no busy unit.
 *
 * <p>Even so, beyond some size more members in flight commit fewer. The limit is half of a batch that has lost, or that most members have had to leave. It
 * grows by an eighth with each batch that commits.
 */
final class ConflictWindow {
  /** A conflict of a batch with fewer members wastes little. */
  static final int COSTLY_MEMBERS_MIN = 8;
  private static final int GROWTH_DIVISOR = 8;
  /** A limit that has grown beyond this ends. */
  private static final int LIMIT_MAX = 1_024;
  private static final int UNLIMITED = Integer.MAX_VALUE;
  /** After a loss, so many batches try their locks although they find no busy unit. */
  private static final int BATCHES_WITH_LOCKS = 8;

  private int limit = UNLIMITED;
  private int inFlight;
  /** So many further batches try their locks. */
  private int lockingBatches;

  boolean expectsConflicts() { return lockingBatches > 0; }

  void expectConflicts() { lockingBatches = BATCHES_WITH_LOCKS; }

  boolean isLimited() { return limit != UNLIMITED; }

  /** How many more members may start; 0 or less: none. */
  int room() {
    return limit - inFlight;
  }

  void started(int members) { inFlight += members; }

  /** The members have their outcome, or are late. */
  void passed(int members) {
    inFlight -= members;
  }

  void lost(int members) {
    if (members < COSTLY_MEMBERS_MIN) return;
    limit = Math.min(limit, members / 2);
    expectConflicts();
  }

  /** A batch has tried its locks, and so many of its members have left because of busy units. */
  void triedLocks(int members, int left) {
    boolean savedLoss = left > 0 && members >= COSTLY_MEMBERS_MIN;
    lockingBatches = Math.clamp(lockingBatches + (savedLoss ? 1 : -1), 0, BATCHES_WITH_LOCKS);
    if (2 * left > members) lost(members);
  }

  void committed() {
    if (!isLimited()) return;
    limit += Math.max(1, limit / GROWTH_DIVISOR);
    if (limit > LIMIT_MAX) limit = UNLIMITED;
  }
}
