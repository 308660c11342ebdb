package io.vertikv.txn.region.execute;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.execute.tx.RegionTx;
import io.vertikv.txn.region.wait.ParkedOperation;

/** Operations that wait for what transactions have prepared or locked in a region: when they may go on, and when they are refused. */
final class LockWaiters {
  /** After so long a silence a transaction's coordinator is gone, or cut off: others get what it had locked. */
  private static final long SILENCE_NANOS_MAX = 3_000_000_000L;
  /**
   * Whoever holds something may himself wait for a leader, or for one who has died and is silent. So others wait for him so many times as long as
   * anybody does for a leader.
   */
  private static final int PATIENCE = 2;

  private final Loop loop;
  private final RegionTx tx;
  private final ParkedOperations parking;

  LockWaiters(Loop loop, RegionTx tx, ParkedOperations parking) {
    this.loop = loop;
    this.tx = tx;
    this.parking = parking;
  }

  /**
   * Refuses those that have waited too long: they do not learn how the transaction ends.
   *
   * @param leaderWaitNanos so long a leader is waited for
   */
  void refuse(long leaderWaitNanos) {
    if (tx.locks().isIdle() && !tx.locks().hasSqlRows()) return;
    long nowNanos = loop.nanoTime();
    long lateSinceNanos = nowNanos - PATIENCE * leaderWaitNanos;
    tx.locks().endIdleWatch(nowNanos);
    tx.locks().tickNames(nowNanos).forEach(parking::wake);
    tx.locks().unlockSilentSince(nowNanos - SILENCE_NANOS_MAX).forEach(parking::wake);
    tx.locks().takeWaitersOfBusy()
        .forEach((waiter, error) -> parking.refuse(waiter.operation, new RegionFailure.Busy(error)));
    for (ParkedOperation late : tx.locks().waitingSince(lateSinceNanos, true)) {
      parking.refuse(late.operation, new RegionFailure.LockTimeout());
    }
    for (ParkedOperation late : tx.locks().waitingSince(lateSinceNanos, false)) {
      parking.refuse(late.operation,
          new RegionFailure.Busy("a transaction over several regions holds the data and does not end"));
    }
  }

  /** Locks hang on rows, and those are about to be forgotten. Whoever has them takes them again with the next heartbeat. */
  void forgetLocks() {
    tx.locks().unlockAll().forEach(parking::wake);
  }

  /** For what runs alone by its nature. */
  void reopen() {
    tx.locks().reopen().forEach(parking::wake);
  }

  /** Of an operation that writes where nobody looks at locks. False: nothing that it names is locked, nor the region closed. */
  boolean awaitsLock(ParkedOperation parked) {
    if (tx.locks().isIdle()) return false;
    if (tx.locks().awaitOpen(parked, loop.nanoTime())) return true;
    boolean[] awaits = new boolean[1];
    parked.operation.keys(key -> {
      if (!awaits[0] && tx.rows().mayHave(key))
        awaits[0] = tx.locks().awaitUnlocked(parked, tx.rows().row(key), loop.nanoTime());
    });
    return awaits[0];
  }
}
