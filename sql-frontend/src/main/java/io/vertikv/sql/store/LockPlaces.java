package io.vertikv.sql.store;

import io.vertikv.client.lock.LockChannel;
import io.vertikv.client.lock.LockClaim;
import io.vertikv.client.lock.LockOwner;
import io.vertikv.client.lock.Locks;
import io.vertikv.client.lock.RowLocks;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Asks for the locks of one session where they lie: weak locks on tables in the process, those on rows in the rows' regions, and all others
 * in the first region. Only for the connection's thread, which it blocks.
 */
final class LockPlaces {
  private final Waits waits;
  private final RandomGenerator random;
  private final SchemaLease lease;
  private final BooleanSupplier hasSessionLocks;
  private final LocalTableLocks local;
  private final RowLocks rows;
  private final LockChannel central;
  private final List<Locks> all;
  private volatile boolean waiting;

  /** @param hasSessionLocks whether the session holds advisory locks beyond its transaction */
  LockPlaces(ProcessTransactions shared, SessionLink link, Waits waits, RandomGenerator random,
      BooleanSupplier hasSessionLocks) {
    this.waits = waits;
    this.random = random;
    this.hasSessionLocks = hasSessionLocks;
    lease = shared.lease();
    long session = random.nextLong();
    local = new LocalTableLocks(lease, link, session);
    rows = new RowLocks(link, shared.lockRegions(), session);
    central = new LockChannel(link, LockOwner.id(session, 0));
    all = List.of(central, rows, local);
  }

  /** Weak locks on tables. False, and nothing is taken, if the process has no lease and gets none. */
  boolean takeInProcess(List<LockClaim> claims) {
    if (local.take(claims, false).result() == LockOwner.Result.GRANTED) return true;
    waits.await(lease.acquire(local, random.nextLong()));
    return local.take(claims, false).result() == LockOwner.Result.GRANTED;
  }

  /**
   * False, and nothing is taken, if it would have to wait and may not.
   *
   * @param claims either all have a key, or none
   * @param timeoutMillis 0: none
   */
  boolean take(List<LockClaim> claims, boolean mayWait, long timeoutMillis) {
    Locks place = claims.getFirst().key() == null ? central : rows;
    waiting = mayWait;
    try {
      return await(place, place.take(claims, mayWait), claims, timeoutMillis);
    } finally {
      waiting = false;
    }
  }

  /** Any thread. */
  boolean isWaiting() { return waiting; }

  private boolean await(Locks place, Future<LockOwner.Result> result, List<LockClaim> claims, long timeoutMillis) {
    try {
      if (timeoutMillis > 0) waits.awaitFor(result, timeoutMillis);
      if (timeoutMillis > 0 && !result.isComplete())
        throw SqlState.LOCK_NOT_AVAILABLE.error("canceling statement due to lock timeout");
      return switch (waits.await(result)) {
        case GRANTED, WANTED -> true;
        case TAKEN -> false;
        case DEADLOCK -> throw SqlState.DEADLOCK_DETECTED.error("deadlock detected");
        case FULL -> throw SqlState.OUT_OF_MEMORY.error("the cluster has no room for more locks");
        case LOST -> throw place == central && hasSessionLocks.getAsBoolean()
            ? SqlState.CONNECTION_FAILURE
                .error("terminating connection because the session has lost its advisory locks")
            : SqlState.SERIALIZATION_FAILURE.error("could not serialize access: the transaction has lost its locks");
      };
    } catch (SqlError failure) {
      waits.awaitToTheEnd(place.release(claims));
      throw failure;
    }
  }

  /** @throws SqlError if another session may have had one of the locks since it was granted */
  void confirm() {
    giveUpAfter(0);
    for (Locks place : all) if (!place.isCertain()) await(place, place.confirm(), List.of(), 0);
  }

  void release(List<LockClaim> claims) {
    Future<Void> ofRows = rows.release(claims);
    Future<Void> ofTables = local.release(claims);
    waits.awaitToTheEnd(central.release(claims));
    waits.awaitToTheEnd(ofRows);
    waits.awaitToTheEnd(ofTables);
  }

  /** The transaction holds no lock any more. */
  void forgetLoss() {
    rows.forgetLoss();
    local.forgetLoss();
    if (!hasSessionLocks.getAsBoolean()) central.forgetLoss();
  }

  /** See {@link LockChannel#giveUpAfter}. */
  void giveUpAfter(long millis) {
    central.giveUpAfter(millis);
    rows.giveUpAfter(millis);
  }

  void close() {
    central.close();
    rows.close();
    waits.awaitToTheEnd(local.close());
  }
}
