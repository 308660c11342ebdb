package io.vertikv.txn.change;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.mvcc.HistoryKeys;
import java.util.Arrays;

/**
 * Where a region's changes lie: in HISTORY, before all versions of its first key. So the log travels with the region's snapshots, and stays with the
 * parent in a split, which keeps that key. No log is ever divided: a change is in the log of the region that had its key then, and whoever reads all
 * regions finds each change once.
 *
 * <pre>
 * esc(first key) | 0 u64 | commit_ts u64 | index u64     what {@link ChangeFormat} has made of the write
 * </pre>
 */
public final class ChangeLog {
  private ChangeLog() {}

  public static byte[] key(KeyRange region, long ts, long index) {
    return new ByteWriter().raw(HistoryKeys.of(region.start(), 0)).u64(ts).u64(index).toByteArray();
  }

  /** Changes behind one timestamp, up to and with another. */
  public static KeyRange between(KeyRange region, long afterTs, long untilTs) {
    return new KeyRange(key(region, afterTs + 1, 0), key(region, untilTs + 1, 0));
  }

  /** Oldest first; the cursor's key is the timestamp, u64. Blocks. */
  public static Cursor read(EngineReader engine, KeyRange region, long afterTs, long untilTs) {
    EngineCursor records = engine.cursor(Family.HISTORY, between(region, afterTs, untilTs), ReadTier.DISK);
    return new Cursor() {
      @Override
      public boolean next() { return records.next(); }

      @Override
      public byte[] key() {
        byte[] key = records.key();
        return Arrays.copyOfRange(key, key.length - 2 * Long.BYTES, key.length - Long.BYTES);
      }

      @Override
      public byte[] value() { return records.value(); }

      @Override
      public void close() { records.close(); }
    };
  }
}
