package io.vertikv.txn.region.execute;

import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.role.OperationTrait;

/**
 * One region's part in the {@link Rounds} of its loop. The region's turn waits for a round only while the inbox has nothing but writes of
 * clients. A read is not delayed, and neither is a step of a transaction, whose coordinator has formed a batch already.
 */
final class RoundMember {
  /** 2^64 divided by the golden ratio, which spreads numbers that rise in equal steps. */
  private static final long SPREAD = 0x9E3779B97F4A7C15L;
  private static final int BIT_INDEX_SHIFT = 58;

  private final Rounds rounds;
  private final Runnable scheduleTurn;
  /** False: the region has no other voter, so its log's writer gathers enough by itself. */
  private boolean replicated;
  // These four describe what was submitted since the last turn.
  private int writes;
  private int writesCounted;
  private long clientBits;
  private boolean hasOtherWork;
  private boolean joined;
  /** Of the region's writes in flight; 0: there are none. */
  private long era;

  RoundMember(Rounds rounds, Runnable scheduleTurn) {
    this.rounds = rounds;
    this.scheduleTurn = scheduleTurn;
  }

  void submitted(RegionOperation operation) {
    if (!replicated) return;
    if (operation.mode() != RegionOperation.Mode.WRITE || !operation.is(OperationTrait.OF_CLIENT)) {
      hasOtherWork = true;
      return;
    }
    writes++;
    if (Long.bitCount(clientBits) < RoundOrder.CLIENTS_MIN) clientBits |= bitOf(operation.context().origin());
  }

  private static long bitOf(Origin origin) {
    return origin == null ? 1 : 1L << ((origin.store() * SPREAD + origin.client()) * SPREAD >>> BIT_INDEX_SHIFT);
  }

  /** True: the next round will schedule the region's turn, perhaps within this call. */
  boolean waitsForRound() {
    if (hasOtherWork || writes == 0 || !rounds.delays()) return false;
    if (!joined) rounds.join(this::roundBegins);
    joined = true;
    int further = writes - writesCounted;
    writesCounted = writes;
    rounds.addWaiting(further);
    return true;
  }

  private void roundBegins() {
    joined = false;
    if (writes > 0) scheduleTurn.run();
  }

  /** Call it after each turn of the region. */
  void ran(boolean hasOtherVoters, boolean awaitsCommit) {
    if (awaitsCommit && writes > 0) era = rounds.order().proposed(era, writes, clientBits);
    replicated = hasOtherVoters;
    writes = 0;
    writesCounted = 0;
    clientBits = 0;
    hasOtherWork = false;
  }

  /** All writes of the region are committed. @param tookNanos from the run of its last batch until that was committed */
  void committed(long tookNanos) {
    if (era != 0) rounds.took(tookNanos);
    settled();
  }

  /** The region has no write in flight any more. */
  void settled() {
    if (era != 0) rounds.settled(era);
    era = 0;
  }
}
