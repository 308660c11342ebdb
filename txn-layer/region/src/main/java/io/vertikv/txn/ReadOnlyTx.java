package io.vertikv.txn;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.Feature;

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

  /** No record may be written. */
  @Override
  public boolean supports(Feature feature) { return false; }

  protected static IllegalStateException onlyKeys() {
    return new IllegalStateException("a historical transaction can only read keys");
  }
}
