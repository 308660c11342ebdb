package io.vertikv.txn.region.execute;

import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.TimestampNeed;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.region.batch.Batch;
import java.util.concurrent.TimeUnit;

/**
 * The timestamp that a leader requests when a transaction reads, so that the transaction's prewrite need not wait for a remote oracle. For the
 * region's loop. docs/internals/protocol.md has the full argument.
 *
 * <ul>
 * <li>The timestamp is dropped when anything else reads or writes the region. A reader could otherwise see the old value of a key after a
 * snapshot has begun which shows the new value. Direct reads would go unnoticed, so they are closed while the timestamp {@link #isKept}.
 * <li>Only the prewrite of the transaction that has read takes the timestamp. Another transaction may have begun after the request.
 * <li>Steps that end earlier transactions would keep the prewrite waiting. Their batches take the least timestamps that they can.
 * <li>No batch gets more than the timestamp plus one, which is at most the oracle's next. A later snapshot would miss a greater one.
 * </ul>
 */
final class EarlyTimestamp {
  /** The pause after a request that was of no use. It limits what a busy region spends on such requests, and on closed direct reads. */
  static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long NO_BATCH = Long.MAX_VALUE;

  private final Loop loop;
  private final TimestampSource timestamps;
  private final Runnable flush;
  /** Null: no timestamp is kept or awaited. */
  private Request request;
  private long pausedUntilNanos;

  /** @param flush lets the region run again */
  EarlyTimestamp(Loop loop, TimestampSource timestamps, Runnable flush) {
    this.loop = loop;
    this.timestamps = timestamps;
    this.flush = flush;
    pausedUntilNanos = loop.nanoTime();
  }

  /** True from the request until the prewrite is proposed, or the timestamp is dropped. */
  boolean isKept() {
    return request != null;
  }

  /** Call it before each run of an operation. A client's operation may be left out unless a timestamp {@link #isKept}. */
  void beforeRun(TimestampNeed need, Batch open) {
    switch (need) {
      case TimestampNeed.Fresh() -> drop();
      case TimestampNeed.BeforePrewrite(TransactionId reader) -> requestFor(reader, open);
      case TimestampNeed.AfterRead(TransactionId writer) -> {
        if (isKeptFor(writer)) request.prewriteBatch = Math.min(request.prewriteBatch, open.sequence);
        else drop();
      }
      case TimestampNeed.Above(long ts) -> {
        if (request != null) request.aboveTs = Math.max(request.aboveTs, ts);
      }
    }
  }

  private boolean isKeptFor(TransactionId transaction) {
    return request != null && request.transaction.equals(transaction);
  }

  /** A further read of the same transaction needs a new timestamp too, because some of its commands may be answered without a prewrite. */
  private void requestFor(TransactionId reader, Batch open) {
    if (isKeptFor(reader)) request = null;
    else drop();
    if (loop.nanoTime() - pausedUntilNanos < 0) return;
    if (timestamps.next() != 0) {
      // The oracle is on this store.
      pause();
      return;
    }
    request = new Request(reader, open);
    timestamps.whenAvailable(request);
    timestamps.hurry();
  }

  /** Call it when the region is read without an operation, when it grows, and when a reign begins. */
  void drop() {
    if (request == null) return;
    request = null;
    pause();
  }

  private void pause() { pausedUntilNanos = loop.nanoTime() + PAUSE_NANOS; }

  /**
   * Returns the timestamp of a batch that has ended; 0: the batch needs one from the oracle.
   *
   * @param maxTs the greatest timestamp at which the region was written or read
   */
  long timestampOf(Batch batch, long maxTs) {
    if (request == null || request.ts == 0 || batch.sequence < request.firstBatch) return 0;
    long aboveTs = Math.max(maxTs, request.aboveTs);
    if (aboveTs > request.ts) return 0;
    boolean onlyEndsTransactions = batch.sequence < request.prewriteBatch
        && (batch.sequence > request.firstBatch || request.firstBatchWasEmpty);
    return onlyEndsTransactions ? aboveTs + 1 : Math.max(aboveTs + 1, request.ts);
  }

  void proposed(Batch batch) {
    if (request != null && batch.sequence >= request.prewriteBatch) request = null;
  }

  /** One request for a timestamp, and what has run since. The task takes the oracle's answer. */
  private final class Request implements Runnable {
    final TransactionId transaction;
    /** The sequence of the batch that was open at the request. Earlier batches have requested their own timestamps. */
    final long firstBatch;
    final boolean firstBatchWasEmpty;
    long prewriteBatch = NO_BATCH;
    /** The greatest timestamp of the transactions that have ended since the request. */
    long aboveTs;
    /** 0: the oracle has not answered. */
    long ts;

    Request(TransactionId transaction, Batch open) {
      this.transaction = transaction;
      firstBatch = open.sequence;
      firstBatchWasEmpty = open.states.isEmpty() && open.isEmpty();
    }

    @Override
    public void run() {
      if (request != this) return;
      ts = timestamps.next();
      if (ts == 0) request = null;
      flush.run();
    }
  }
}
