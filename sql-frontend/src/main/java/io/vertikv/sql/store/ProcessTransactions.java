package io.vertikv.sql.store;

import io.vertikv.client.FailureCode;
import io.vertikv.client.VertikvException;
import io.vertikv.client.lock.LockRegions;
import io.vertikv.sql.memory.SqlMemory;
import io.vertikv.sql.storage.Storage;
import io.vertx.core.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the transactions of one process share. Any thread. */
public final class ProcessTransactions {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessTransactions.class);
  private static final long VERSION_AGE_NANOS_MAX = 1_000_000_000;

  private final boolean readCommitted;
  private final LongSupplier nanos;
  private final SqlMemory memory;
  private final SchemaLease lease;
  private final RecentWrites recentWrites;
  private final LockRegions lockRegions = new LockRegions();
  private final AtomicInteger version = new AtomicInteger();
  private volatile long askedNanos;

  /** @param memory for the writes that all transactions keep until their commits @param nanos a monotonic clock */
  public ProcessTransactions(boolean readCommitted, SqlMemory memory, LongSupplier nanos) {
    this.readCommitted = readCommitted;
    this.nanos = nanos;
    this.memory = memory;
    lease = new SchemaLease(nanos);
    recentWrites = new RecentWrites(nanos);
  }

  boolean readCommitted() { return readCommitted; }

  SchemaLease lease() { return lease; }

  RecentWrites recentWrites() { return recentWrites; }

  LockRegions lockRegions() { return lockRegions; }

  LongSupplier nanos() { return nanos; }

  /** A version before {@link SqlVersions#NAMED_LOCKS} may be given as 19, and one after {@link SqlVersions#NEWEST_NEEDED} as that version. */
  int clusterVersion(Storage raw, Waits waits) {
    int known = version.get();
    if (known >= SqlVersions.NEWEST_NEEDED || (known > 0 && nanos.getAsLong() - askedNanos < VERSION_AGE_NANOS_MAX))
      return known;
    return askClusterVersion(raw, waits);
  }

  /** While the answer is no, the cluster is asked again each second, and no statement waits for that. */
  boolean expectationsExist(Storage raw) {
    if (version.get() >= SqlVersions.EXPECTATIONS) return true;
    if (nanos.getAsLong() - askedNanos >= VERSION_AGE_NANOS_MAX) {
      askedNanos = nanos.getAsLong();
      raw.clusterVersion().onComplete(told -> version.accumulateAndGet(told, Math::max),
          failure -> LOG.debug("the cluster's version is not known: {}", failure.getMessage()));
    }
    return false;
  }

  int askClusterVersion(Storage raw, Waits waits) {
    // An older node answers with a syntax error.
    int told = waits.await(raw.clusterVersion()
        .recover(failure -> failure instanceof VertikvException refusal && refusal.code() == FailureCode.ERROR
            ? Future.succeededFuture(SqlVersions.NAMED_LOCKS - 1)
            : Future.failedFuture(failure)));
    askedNanos = nanos.getAsLong();
    return version.accumulateAndGet(told, Math::max);
  }

  SqlMemory memory() { return memory; }
}
