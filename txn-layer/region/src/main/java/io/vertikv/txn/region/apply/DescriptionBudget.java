package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.change.CommittedWrite;
import java.io.Serial;
import java.util.function.BooleanSupplier;

/** Counts the bytes that the description of an entry reads and emits, and ends the description at a limit. */
final class DescriptionBudget {
  /** A step to a row costs about as much as so many bytes. */
  private static final int ROW_BYTES = 64;

  /** Unwinds the description. Callers ask {@link #isExhausted}, so a format may wrap it. */
  private static final class Exhausted extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1;

    Exhausted() { super("the description has used its budget", null, false, false); }
  }

  private final BooleanSupplier isCancelled;
  private long leftBytes;

  private DescriptionBudget(long bytes, BooleanSupplier isCancelled) {
    this.leftBytes = bytes;
    this.isCancelled = isCancelled;
  }

  static DescriptionBudget of(long bytes) { return new DescriptionBudget(bytes, () -> false); }

  static DescriptionBudget until(BooleanSupplier isCancelled) {
    return new DescriptionBudget(Long.MAX_VALUE, isCancelled);
  }

  boolean isExhausted() { return leftBytes < 0; }

  /** Throws once the budget {@link #isExhausted}. */
  void spend(long bytes) {
    leftBytes = isCancelled.getAsBoolean() ? -1 : leftBytes - bytes;
    if (isExhausted()) throw new Exhausted();
  }

  /** Returns a view whose reads are counted. */
  CommittedWrite.Rows counting(CommittedWrite.Rows rows) {
    return new CommittedWrite.Rows() {
      @Override
      public byte[] get(byte[] key) {
        byte[] value = rows.get(key);
        spend(ROW_BYTES + (value == null ? 0L : value.length));
        return value;
      }

      @Override
      public Cursor scan(KeyRange range, Direction direction) { return new CountedCursor(rows.scan(range, direction)); }
    };
  }

  private final class CountedCursor implements Cursor {
    private final Cursor rows;
    private boolean isValueCounted;

    CountedCursor(Cursor rows) { this.rows = rows; }

    @Override
    public boolean next() {
      spend(ROW_BYTES);
      isValueCounted = false;
      return rows.next();
    }

    @Override
    public byte[] key() { return rows.key(); }

    @Override
    public byte[] value() {
      byte[] value = rows.value();
      if (!isValueCounted) spend(value.length);
      isValueCounted = true;
      return value;
    }

    @Override
    public void close() { rows.close(); }
  }
}
