package io.vertikv.txn.region;

import io.vertikv.store.bytes.KeyRange;
import java.util.List;

/**
 * The change logs of a region that this store leads, as the change feed sees them without an operation. Valid for one reign, and until
 * the region takes over another one. For the replica's loop, except where a method says otherwise.
 */
public interface LeaderLogs {
  KeyRange range();

  /** The {@link RangeDigest} of the range. */
  long digest();

  /** Whether no other replica can have led the region between the start of this reign and this reading of the clock (R9). */
  boolean hasLease(long nowNanos);

  /** An idle leader that has lost its lease gets a new one only after this call. */
  void renewLease();

  /** False while a split, a merge or a transfer is being decided. The other methods may then disagree about the range. */
  boolean isSteady();

  /**
   * Makes later writes get greater timestamps, and hurries earlier ones into the engine (R5). Call it again until it returns the
   * timestamp or a greater one. The result holds only if {@link #hasLease} has been true since the timestamp was issued, at least once.
   *
   * @param ts was issued before this call
   * @return the resolved timestamp: the engine has every change of these logs up to it, and no further one can appear. 0: none is known.
   */
  long resolve(long ts);

  /** No change in the logs is later. Read it before {@link #floorTs}, because dropping the changes resets it. */
  long lastChangeTs();

  /** The logs lack changes up to this timestamp. */
  long floorTs();

  /** After this timestamp the logs have all changes of the keys in {@link #range}, and none of other keys. */
  long rangeSinceTs();

  /** The keys at which the logs lie, in order. */
  List<byte[]> starts();

  /** Any thread: true if the engine has kept the changes of that range after the timestamp, at all times from the reign's start to this call. */
  boolean hasKept(KeyRange range, long afterTs);

  /** The reign is over, or the region has grown. Call it before the replica's data can be erased. */
  void end();

  boolean hasEnded();
}
