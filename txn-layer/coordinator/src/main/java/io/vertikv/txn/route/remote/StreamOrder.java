package io.vertikv.txn.route.remote;

import io.vertikv.txn.region.Lane;
import io.vertikv.txn.route.RedirectedOperations;

/**
 * What a leader remembers of one stream of another store in one region, so that its operations are run in the order of their
 * submission or not at all: once one of an attempt was refused, or is missing, all later ones of that attempt are refused. The sender
 * then sends them again in a new attempt, and what an older one still brings is refused too.
 */
final class StreamOrder {
  /** The lanes of one stream, which all its regions on a loop share. */
  static final class Lanes {
    /** Lanes of a stream are told apart by that many: those that share one keep their order without need. */
    private static final int COUNT = 256;

    private final Lane[] byNumber = new Lane[COUNT];
    /** For {@link StreamOrders}: the number of orders that use these lanes. */
    int users;
  }

  private final Lanes lanes;
  private final RedirectedOperations sentBack = new RedirectedOperations();
  private ForgottenRequests forgotten = new ForgottenRequests();
  private long attempt = -1;
  private long expected;
  private boolean refused;
  /** Admitted operations without an answer. */
  int underWay;
  /** When the last operation arrived or was answered. */
  long usedNanos;

  StreamOrder(Lanes lanes) { this.lanes = lanes; }

  /** True when the operation may run: asked once for each that arrives. */
  boolean admits(long ofAttempt, long position, long lane) {
    if (ofAttempt < attempt) return false;
    if (ofAttempt > attempt) {
      attempt = ofAttempt;
      expected = 0;
      refused = false;
      // Whoever sends it has heard every answer of the attempt before, or asks again in the old order. What still waits here of that attempt keeps its own.
      forgotten = new ForgottenRequests();
    }
    refused |= position != expected || forgotten.isFull(lane(lane));
    if (!refused) expected++;
    return !refused;
  }

  /** One of the attempt did not run. */
  void refuse(long ofAttempt) { refused |= ofAttempt == attempt; }

  /** The lanes whose queued operations must not run in this attempt. */
  RedirectedOperations sentBack() {
    return sentBack;
  }

  /** Of the latest attempt. */
  ForgottenRequests forgotten() { return forgotten; }

  Lanes lanes() { return lanes; }

  /** Null for number 0: an operation in no lane. */
  Lane lane(long number) {
    if (number == 0) return null;
    int at = (int) (number & Lanes.COUNT - 1);
    if (lanes.byNumber[at] == null) lanes.byNumber[at] = new Lane();
    return lanes.byNumber[at];
  }
}
