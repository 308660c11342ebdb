package io.vertikv.sql.store;

import io.vertikv.client.FailureCode;
import io.vertikv.client.VertikvException;
import io.vertikv.client.lock.LockRegions;
import io.vertikv.sql.memory.SqlMemory;
import io.vertikv.sql.storage.Storage;
import io.vertx.core.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** What the transactions of one process share. Any thread. */
public final class ProcessTransactions {
  /** The cluster version that has named locks. */
  static final int LOCKS_VERSION = 20;
  /** The cluster version that has leases on the schema. */
  static final int LEASES_VERSION = 28;
  /** The newest cluster version on which anything in SQL depends. */
  private static final int NEWEST_VERSION = LEASES_VERSION;
  private static final long VERSION_AGE_NANOS_MAX = 1_000_000_000;

  private final boolean readCommitted;
  private final LongSupplier nanos;
  private final SqlMemory memory;
  private final SchemaLease lease;
  private final LockRegions lockRegions = new LockRegions();
  private final AtomicInteger version = new AtomicInteger();
  private volatile long askedNanos;

  /** @param memory for the writes that all transactions keep until their commits @param nanos a monotonic clock */
  public ProcessTransactions(boolean readCommitted, SqlMemory memory, LongSupplier nanos) {
    this.readCommitted = readCommitted;
    this.nanos = nanos;
    this.memory = memory;
    lease = new SchemaLease(nanos);
  }

  boolean readCommitted() { return readCommitted; }

  SchemaLease lease() { return lease; }

  LockRegions lockRegions() { return lockRegions; }

  LongSupplier nanos() { return nanos; }

  /** A version before {@link #LOCKS_VERSION} may be given as 19, and one after {@link #NEWEST_VERSION} as that version. */
  int clusterVersion(Storage raw, Waits waits) {
    int known = version.get();
    if (known >= NEWEST_VERSION || (known > 0 && nanos.getAsLong() - askedNanos < VERSION_AGE_NANOS_MAX)) return known;
    return askClusterVersion(raw, waits);
  }

  int askClusterVersion(Storage raw, Waits waits) {
    // An older node answers with a syntax error.
    int told = waits.await(raw.clusterVersion()
        .recover(failure -> failure instanceof VertikvException refusal && refusal.code() == FailureCode.ERROR
            ? Future.succeededFuture(LOCKS_VERSION - 1)
            : Future.failedFuture(failure)));
    askedNanos = nanos.getAsLong();
    return version.accumulateAndGet(told, Math::max);
  }

  SqlMemory memory() { return memory; }
}
