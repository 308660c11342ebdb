package io.vertikv.txn.change;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.mvcc.HistoryKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Where a region's changes lie: in HISTORY, before all versions of its first key. So the log travels with the region's snapshots, and stays with the
 * parent in a split, which keeps that key. No log is ever divided or moved: a change is in the log of the region that had its key then, and whoever
 * reads all logs finds each change once. After a merge a region has several ({@code InheritedLogs}).
 *
 * <pre>
 * esc(first key) | 0 u64 | commit_ts u64 | index u64     what {@link ChangeFormat} has made of the write
 * </pre>
 */
public final class ChangeLog {
  private ChangeLog() {}

  /** @param start the key at which the log lies */
  public static byte[] key(byte[] start, long ts, long index) {
    return new ByteWriter().raw(HistoryKeys.of(start, 0)).u64(ts).u64(index).toByteArray();
  }

  /** All of the log at this key. */
  public static KeyRange at(byte[] start) {
    return new KeyRange(HistoryKeys.of(start, 0), HistoryKeys.of(start, 1));
  }

  /** Changes behind one timestamp, up to and with another. */
  public static KeyRange between(byte[] start, long afterTs, long untilTs) {
    return new KeyRange(key(start, afterTs + 1, 0), key(start, untilTs + 1, 0));
  }

  /** Oldest first, and those of one timestamp in the order of the logs; the cursor's key is the timestamp, u64. Blocks. */
  public static Cursor read(EngineReader engine, List<byte[]> starts, long afterTs, long untilTs) {
    Changes changes = new Changes();
    try {
      for (byte[] start : starts)
        changes.add(engine.cursor(Family.HISTORY, between(start, afterTs, untilTs), ReadTier.DISK));
    } catch (RuntimeException unread) {
      changes.close();
      throw unread;
    }
    return changes;
  }

  private static final class Changes implements Cursor {
    private record Head(long ts, int log) {}

    private final List<EngineCursor> logs = new ArrayList<>();
    private final PriorityQueue<Head> heads = new PriorityQueue<>(
        Comparator.comparingLong(Head::ts).thenComparingInt(Head::log));
    private Head oldest;

    void add(EngineCursor log) {
      logs.add(log);
      advance(logs.size() - 1);
    }

    private void advance(int log) {
      if (!logs.get(log).next()) return;
      byte[] key = logs.get(log).key();
      heads.add(new Head(new ByteReader(key, key.length - 2 * Long.BYTES, Long.BYTES).u64(), log));
    }

    @Override
    public boolean next() {
      if (oldest != null) advance(oldest.log);
      oldest = heads.poll();
      return oldest != null;
    }

    @Override
    public byte[] key() { return new ByteWriter(Long.BYTES).u64(oldest.ts).toByteArray(); }

    @Override
    public byte[] value() { return logs.get(oldest.log).value(); }

    @Override
    public void close() { logs.forEach(EngineCursor::close); }
  }
}
