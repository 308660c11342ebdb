package io.vertikv.proof.sim.node;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.TableExport;
import io.vertikv.store.engine.TableFolder;
import java.util.Arrays;
import java.util.List;

/**
 * A row of one engine whose value has changed on the disk. Only the consistency check sees the change, as if all other
 * readers found the row in a cache; so the other checks of a run still apply. It ends when the row is replaced or
 * deleted.
 */
public final class ChangedRow {
  private final MemoryEngine engine;
  private byte[] key;
  private byte[] original;

  ChangedRow(MemoryEngine engine) { this.engine = engine; }

  /** Changes the first row of the range; false: it has none. */
  public boolean changeIn(KeyRange range) {
    try (EngineCursor rows = engine.cursor(Family.WRITE, range, ReadTier.DISK)) {
      if (!rows.next()) return false;
      key = rows.key();
      original = rows.value();
      return true;
    }
  }

  public boolean isPresent() { return original != null; }

  boolean wasIn(KeyRange range) { return key != null && range.contains(key); }

  void afterWrite() {
    if (isPresent() && !Arrays.equals(original, engine.get(Family.WRITE, key, ReadTier.DISK))) original = null;
  }

  /** @param scanned what scans read; the snapshot itself, unless the run has a mutation. @param closed runs when it is closed */
  EngineSnapshot seenIn(EngineSnapshot snapshot, EngineReader scanned, Runnable closed) {
    return new Snapshot(snapshot, scanned, isPresent() ? Bytes.of(key) : null, closed);
  }

  private record Snapshot(EngineSnapshot whole, EngineReader scanned, Bytes changed,
      Runnable closed) implements EngineSnapshot {
    @Override
    public EngineCursor scan(FamilyRange place) {
      return new Rows(scanned.cursor(place.family(), place.range(), ReadTier.DISK), changed);
    }

    @Override
    public byte[] get(Family family, byte[] key, ReadTier tier) { return whole.get(family, key, tier); }

    @Override
    public EngineCursor cursor(Family family, KeyRange range, ReadTier tier) {
      return whole.cursor(family, range, tier);
    }

    @Override
    public TableExport export(List<FamilyRange> ranges, TableFolder into, long tableBytesMax) {
      return whole.export(ranges, into, tableBytesMax);
    }

    @Override
    public void close() {
      whole.close();
      closed.run();
    }
  }

  private record Rows(EngineCursor whole, Bytes changed) implements EngineCursor {
    @Override
    public byte[] value() {
      byte[] value = whole.value();
      if (Bytes.of(whole.key()).equals(changed)) value[value.length - 1] ^= 1;
      return value;
    }

    @Override
    public boolean seek(byte[] key) { return whole.seek(key); }

    @Override
    public boolean seekBack(byte[] key) { return whole.seekBack(key); }

    @Override
    public boolean next() { return whole.next(); }

    @Override
    public boolean previous() { return whole.previous(); }

    @Override
    public byte[] key() { return whole.key(); }

    @Override
    public void close() { whole.close(); }
  }
}
