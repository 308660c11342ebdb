package io.vertikv.txn.region;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.ExpiryTime;
import io.vertikv.txn.SharedSettings;
import java.util.Set;

/** A replica's {@linkplain io.vertikv.txn.RegionAccess#counter counters}, read without an operation. For the replica's loop. */
public interface CountedReplica {
  /** @param nextDueMillis the first time at which a key may expire; {@link Long#MAX_VALUE}: never */
  record Settled(long[] counters, long nextDueMillis, SharedLease lease) {}

  /** Updates what the methods below return. False: nothing had changed, and the call has cost next to nothing. */
  boolean refresh();

  KeyRange range();

  /** The {@link RangeDigest} of the range. */
  long digest();

  SharedSettings settings();

  /**
   * The counters as an operation would read them at this moment. The array must not be changed.
   *
   * @return null: only an operation can tell. The replica has no lease, a write or a transaction is under way, or a key may have expired.
   */
  long[] exactCounters(ExpiryTime time, long nowNanos);

  /**
   * After {@link #refresh}: the counters, which are exact until the listener runs, provided that the lease holds and no key has expired.
   *
   * @return null: the counters may change without notice, and the listener is not kept
   */
  Settled watch(Runnable changed);

  /**
   * The counters as they were last applied here, without any proof. One of the live stores reports a region: its leader's, or else the
   * first that has a replica.
   *
   * @return null: another store reports the region
   */
  long[] lastKnownCounters(long ownStore, Set<Long> liveStores);
}
