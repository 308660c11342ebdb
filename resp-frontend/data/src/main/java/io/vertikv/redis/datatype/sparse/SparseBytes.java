package io.vertikv.redis.datatype.sparse;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.LongStream;

/** The bytes of a filter or a sketch, for one command: numbered rows, of which those with only zeros are absent. Changes are stored by {@link #flush}. */
public final class SparseBytes {
  /** Small, because an item rewrites a row for each of its bits. */
  public static final int ROW_BYTES = 256;

  /** A step is an access to one byte. The limit is some seconds of work, during which the region's other writers wait. */
  private static final long STEPS_MAX = 1L << 28;
  private static final int STEPS_PER_ROW = 32;
  private static final CommandError TOO_MUCH_WORK = new CommandError(
      "ERR the command exceeds the work limit of a filter or sketch: send fewer items at once");
  private static final int PREFETCHED_ROWS_MAX = 4096;
  private static final byte[] ZEROS = new byte[ROW_BYTES];
  private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private record Change(byte[] stored, byte[] current) {}

  private final Tx tx;
  private final Key key;
  private final long generation;
  private final boolean isNew;
  private final Map<Long, Change> changes = new LinkedHashMap<>();
  private long lastNumber = -1;
  private byte[] lastRow;
  private long steps;

  public SparseBytes(Tx tx, Key key, long generation, boolean isNew) {
    this.tx = tx;
    this.key = key;
    this.generation = generation;
    this.isNew = isNew;
  }

  /**
   * The items, whose rows are announced in batches as the iteration reaches them. In a transaction over several regions, each row would
   * otherwise cost a round trip. Elsewhere the offsets are never computed.
   */
  public <T> Iterable<T> prefetching(List<T> items, int rowsPerItem, Function<T, LongStream> offsets) {
    // A new value has another generation in each run of its command.
    if (isNew) return items;
    int batch = Math.max(1, PREFETCHED_ROWS_MAX / rowsPerItem);
    return new AbstractList<>() {
      @Override
      public T get(int index) {
        if (index % batch == 0) {
          tx.prefetch(() -> items.subList(index, Math.min(size(), index + batch)).stream().flatMapToLong(offsets)
              .limit(PREFETCHED_ROWS_MAX).mapToObj(at -> rowKey(at / ROW_BYTES)).iterator());
        }
        return items.get(index);
      }

      @Override
      public int size() { return items.size(); }
    };
  }

  public int get(long offset) { return row(offset / ROW_BYTES)[(int) (offset % ROW_BYTES)] & 0xFF; }

  public void set(long offset, int value) {
    writableRow(offset / ROW_BYTES)[(int) (offset % ROW_BYTES)] = (byte) value;
  }

  /** An unsigned little-endian number of 32 bits, at a multiple of four. */
  public long getU32(long offset) {
    return Integer.toUnsignedLong((int) INT.get(row(offset / ROW_BYTES), (int) (offset % ROW_BYTES)));
  }

  /** Stores the low 32 bits. */
  public void setU32(long offset, long value) {
    INT.set(writableRow(offset / ROW_BYTES), (int) (offset % ROW_BYTES), (int) value);
  }

  /** Counts other work of the command, such as hashing, towards the same limit. */
  public void spend(long moreSteps) {
    tx.execution().spend((steps + moreSteps) / STEPS_PER_ROW - steps / STEPS_PER_ROW);
    steps += moreSteps;
    if (steps > STEPS_MAX) throw TOO_MUCH_WORK;
  }

  /** Replaces all bytes, of which there were so many. Only the rows that differ are written. */
  public void replace(long oldLength, byte[] bytes) {
    Map<Long, byte[]> old = new LinkedHashMap<>();
    if (oldLength > 0) {
      scan(0, oldLength, (offset, row) -> {
        tx.execution().keep(ROW_BYTES);
        old.put(offset / ROW_BYTES, row);
      });
    }
    tx.execution().spend(bytes.length / ROW_BYTES);
    for (int from = 0; from < bytes.length; from += ROW_BYTES) {
      long number = from / ROW_BYTES;
      byte[] stored = Objects.requireNonNullElse(old.remove(number), ZEROS);
      store(number, stored, Arrays.copyOfRange(bytes, from, from + ROW_BYTES));
    }
    for (long number : old.keySet()) tx.delete(rowKey(number));
    lastNumber = -1;
  }

  public byte[] read(long offset, int length) {
    tx.execution().keep(length);
    byte[] bytes = new byte[length];
    long end = offset + length;
    scan(offset, end, (start, row) -> {
      long from = Math.max(start, offset);
      int count = (int) (Math.min(start + ROW_BYTES, end) - from);
      System.arraycopy(row, (int) (from - start), bytes, (int) (from - offset), count);
    });
    return bytes;
  }

  public void write(long offset, Slice bytes) {
    tx.execution().spend(bytes.length() / ROW_BYTES);
    for (int done = 0; done < bytes.length();) {
      int from = (int) ((offset + done) % ROW_BYTES);
      int count = Math.min(ROW_BYTES - from, bytes.length() - done);
      System.arraycopy(bytes.array(), bytes.offset() + done, writableRow((offset + done) / ROW_BYTES), from, count);
      done += count;
    }
  }

  /** Visits the offset and bytes of each stored row that overlaps the range. */
  public void scan(long from, long to, BiConsumer<Long, byte[]> visitor) {
    flush();
    KeyRange range = new KeyRange(rowKey(from / ROW_BYTES), rowKey(Math.ceilDiv(to, ROW_BYTES)));
    try (Cursor rows = tx.scan(range, Direction.FORWARD)) {
      while (rows.next()) visitor.accept(RedisKeys.numberOf(key, rows.key()) * ROW_BYTES, rows.value());
    }
  }

  public void flush() {
    changes.forEach((number, change) -> store(number, change.stored(), change.current()));
    changes.clear();
  }

  private void store(long number, byte[] stored, byte[] current) {
    if (Arrays.equals(current, stored)) return;
    if (Arrays.equals(current, ZEROS)) tx.delete(rowKey(number));
    else tx.put(rowKey(number), current);
  }

  private byte[] row(long number) {
    if (++steps > STEPS_MAX) throw TOO_MUCH_WORK;
    if (steps % STEPS_PER_ROW == 0) tx.execution().spend(1);
    if (number != lastNumber) {
      steps += STEPS_PER_ROW;
      Change change = changes.get(number);
      lastRow = change != null ? change.current() : Objects.requireNonNullElse(tx.get(rowKey(number)), ZEROS);
      lastNumber = number;
    }
    return lastRow;
  }

  private byte[] writableRow(long number) {
    byte[] row = row(number);
    if (!changes.containsKey(number)) {
      tx.execution().keep(2 * ROW_BYTES);
      lastRow = row.clone();
      changes.put(number, new Change(row, lastRow));
    }
    return lastRow;
  }

  private byte[] rowKey(long number) { return RedisKeys.numbered(key, generation, number); }
}
