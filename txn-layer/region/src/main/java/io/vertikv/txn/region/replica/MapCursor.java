package io.vertikv.txn.region.replica;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.engine.EngineCursor;
import java.util.Map;
import java.util.NavigableMap;

/** A cursor over rows that were copied from the engine. */
final class MapCursor implements EngineCursor {
  private final NavigableMap<Bytes, byte[]> rows;
  private boolean moved;
  /** Null before the first move, and after one that found nothing. */
  private Map.Entry<Bytes, byte[]> row;

  MapCursor(NavigableMap<Bytes, byte[]> rows) { this.rows = rows; }

  @Override
  public boolean seek(byte[] key) { return moveTo(rows.ceilingEntry(Bytes.of(key))); }

  @Override
  public boolean seekBack(byte[] key) { return moveTo(rows.floorEntry(Bytes.of(key))); }

  @Override
  public boolean next() {
    if (!moved) return moveTo(rows.firstEntry());
    return row != null && moveTo(rows.higherEntry(row.getKey()));
  }

  @Override
  public boolean previous() { return row != null && moveTo(rows.lowerEntry(row.getKey())); }

  private boolean moveTo(Map.Entry<Bytes, byte[]> found) {
    moved = true;
    row = found;
    return found != null;
  }

  @Override
  public byte[] key() { return row.getKey().array().clone(); }

  @Override
  public byte[] value() { return row.getValue().clone(); }

  @Override
  public void close() { row = null; }
}
