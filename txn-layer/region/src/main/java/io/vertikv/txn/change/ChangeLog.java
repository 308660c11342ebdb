package io.vertikv.txn.change;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.OrderedBytes;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.ChangePosition;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.mvcc.HistoryKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Where a region's changes lie: in HISTORY, before all versions of its first key. So the log travels with the region's snapshots, and stays with the
 * parent in a split, which keeps that key. No log is ever divided or moved: a change is in the log of the region that had its key then, and whoever
 * reads all logs finds each change once. After a merge a region has several ({@code InheritedLogs}).
 *
 * <pre>
 * esc(first key) | 0 u64 | commit_ts u64 | index u64                                 the first record of a write
 * esc(first key) | 0 u64 | commit_ts u64 | index u64 | commit_ts u64 | number u64    each further one
 * </pre>
 *
 * The timestamp is repeated because programs below cluster version 13 read it from the last 16 bytes.
 */
public final class ChangeLog {
  private ChangeLog() {}

  /**
   * @param start  the key at which the log lies
   * @param number of the record among those of the write, from 0
   */
  public static byte[] key(byte[] start, long ts, long index, long number) {
    ByteWriter key = prefix(start, ts).u64(index);
    return (number == 0 ? key : key.u64(ts).u64(number)).toByteArray();
  }

  private static ByteWriter prefix(byte[] start, long ts) {
    return new ByteWriter().raw(HistoryKeys.of(start, 0)).u64(ts);
  }

  /** All of the log at this key. */
  public static KeyRange at(byte[] start) {
    return new KeyRange(HistoryKeys.of(start, 0), HistoryKeys.of(start, 1));
  }

  /** The records of one write. */
  public static KeyRange ofWrite(byte[] start, long ts, long index) {
    return new KeyRange(key(start, ts, index, 0), key(start, ts, index + 1, 0));
  }

  /** Changes behind one timestamp, up to and with another. */
  public static KeyRange between(byte[] start, long afterTs, long untilTs) {
    return new KeyRange(key(start, afterTs + 1, 0, 0), key(start, untilTs + 1, 0, 0));
  }

  /**
   * Oldest first, and those of one timestamp in the order of the logs. The cursor's key is the timestamp, u64, and the
   * record's {@link ChangePosition}. Blocks.
   *
   * @param from logs before it are left out, and so are the records before it of the first timestamp
   */
  public static Cursor read(EngineReader engine, List<byte[]> starts, ChangePosition from, long afterTs, long untilTs) {
    Changes changes = new Changes();
    try {
      for (byte[] start : starts) {
        int order = Arrays.compareUnsigned(start, from.log());
        if (order < 0) continue;
        ByteWriter first = prefix(start, afterTs + 1);
        if (order == 0) first.raw(from.rest());
        KeyRange records = new KeyRange(first.toByteArray(), prefix(start, untilTs + 1).toByteArray());
        changes.add(start, engine.cursor(Family.HISTORY, records, ReadTier.DISK));
      }
    } catch (RuntimeException unread) {
      changes.close();
      throw unread;
    }
    return changes;
  }

  private static final class Changes implements Cursor {
    private record Head(long ts, int log) {}

    private final List<byte[]> starts = new ArrayList<>();
    private final List<EngineCursor> logs = new ArrayList<>();
    private final PriorityQueue<Head> heads = new PriorityQueue<>(
        Comparator.comparingLong(Head::ts).thenComparingInt(Head::log));
    private Head oldest;

    void add(byte[] start, EngineCursor log) {
      starts.add(start);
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
    public byte[] key() {
      byte[] start = starts.get(oldest.log);
      byte[] key = logs.get(oldest.log).key();
      int restAt = OrderedBytes.endOf(key, 0) + 2 * Long.BYTES;
      return new ChangePosition(start, Arrays.copyOfRange(key, restAt, key.length))
          .writeTo(new ByteWriter().u64(oldest.ts)).toByteArray();
    }

    @Override
    public byte[] value() { return logs.get(oldest.log).value(); }

    @Override
    public void close() { logs.forEach(EngineCursor::close); }
  }
}
