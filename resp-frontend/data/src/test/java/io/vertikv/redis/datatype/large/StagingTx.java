package io.vertikv.redis.datatype.large;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.BufferedTx;
import io.vertikv.txn.MapTx;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.StagedWrite;
import java.util.Iterator;
import java.util.List;

/** Makes the rows of a stage at once. */
final class StagingTx extends MapTx implements StagedWrite.Rows {
  static final long STAGED_GENERATION = -2;

  @Override
  public List<OverlayCursor.Entry> writtenIn(KeyRange range) { return List.of(); }

  @Override
  public StagedWrite.Done stage(StagedWrite write) {
    StagedWrite.Builder builder = write.begin(STAGED_GENERATION, write.sources().stream().map(this::get).toList(),
        this);
    byte[] result = null;
    while (result == null) result = builder.advance();
    return new StagedWrite.Done(write, STAGED_GENERATION, result);
  }

  @Override
  public StagedWrite.Input open(KeyRange range) {
    Iterator<OverlayCursor.Entry> rows = BufferedTx.part(data(), range).entrySet().stream()
        .map(row -> new OverlayCursor.Entry(row.getKey(), row.getValue())).toList().iterator();
    return () -> rows.hasNext() ? rows.next() : null;
  }

  @Override
  public void remind(byte[] key, long dueMillis) { remind(key, 0, dueMillis); }
}
