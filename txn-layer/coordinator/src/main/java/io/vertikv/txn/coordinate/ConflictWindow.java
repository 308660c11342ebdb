package io.vertikv.txn.coordinate;

/**
 * Limits the writers that one coordinator has in flight while its batches lose conflicts. On the coordinator's loop.
 *
 * <p>The chance that two batches share a key grows with the product of their sizes, so beyond some size more members in flight commit fewer. The limit is half
 * of a batch that has lost, and grows by an eighth with each batch that commits. So about one batch in seven loses, with any number of keys and coordinators.
 */
final class ConflictWindow {
  /** A conflict of a batch with fewer members wastes little. */
  static final int COSTLY_MEMBERS_MIN = 8;
  private static final int GROWTH_DIVISOR = 8;
  /** A limit that has grown beyond this ends. */
  private static final int LIMIT_MAX = 1_024;
  private static final int UNLIMITED = Integer.MAX_VALUE;

  private int limit = UNLIMITED;
  private int inFlight;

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
    if (members >= COSTLY_MEMBERS_MIN) limit = Math.min(limit, members / 2);
  }

  void committed() {
    if (!isLimited()) return;
    limit += Math.max(1, limit / GROWTH_DIVISOR);
    if (limit > LIMIT_MAX) limit = UNLIMITED;
  }
}
