package io.vertikv.txn;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.lease.RetentionLeases;
import java.util.Optional;

/** A view of a past state, in which keys can only be read. It runs on a worker, and its reads block. */
public abstract class ReadOnlyTx extends BufferedTx {
  @Override
  protected final void writes(byte[] key, byte[] value) { throw onlyKeys(); }

  @Override
  public final long uniqueId() { throw onlyKeys(); }

  @Override
  public final Cursor due(long fromMillis, byte[] fromKey, long untilMillis) { throw onlyKeys(); }

  @Override
  public final long counter(int counter) { throw onlyKeys(); }

  @Override
  public final void resetCounter(int counter) { throw onlyKeys(); }

  @Override
  public final void deleteRange(KeyRange deleted) { throw onlyKeys(); }

  /** It only reads, so no operation waits for it. */
  @Override
  public final void rejectWaiters(String reason) {}

  @Override
  public final void seesExpiry() {}

  @Override
  public final boolean isCancelled() { return false; }

  /** No record may be written. */
  @Override
  public final boolean supports(Feature feature) { return false; }

  /** Reads block here, so there are no misses. */
  @Override
  public final void prefetch(Iterable<byte[]> keys) {}

  @Override
  public final Optional<LeaderDuties> leader() { return Optional.empty(); }

  @Override
  public final RetentionLeases leases() { return RetentionLeases.NONE; }

  @Override
  public final boolean settingsMayBeStale() { return false; }

  @Override
  public final Cursor scanBounded(KeyRange range) { return scan(range, Direction.FORWARD); }

  @Override
  public final boolean hasTime() { return true; }

  /** It is on a worker already. */
  @Override
  public final void takeTime() {}

  protected static IllegalStateException onlyKeys() {
    return new IllegalStateException("a historical transaction can only read keys");
  }
}
