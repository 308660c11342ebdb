package io.vertikv.txn.region.execute.tx;

import io.vertikv.store.engine.NotInMemory;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.region.batch.KeyState;
import java.util.ArrayList;

/** Ends an operation's run on the loop when it has looked at too many rows, or needs one that is not in memory. For the region's loop. */
public final class RowMeter {
  /** So many rows a client's operation may look at while all others of the loop wait: some milliseconds. */
  private static final int ROWS_ON_LOOP_MAX = 4096;
  /** The same of single rows, for an operation that writes: on a worker it stops its region's other writes, which a bulk load should not. */
  private static final int ROWS_OF_WRITE_ON_LOOP_MAX = 4 * ROWS_ON_LOOP_MAX;
  /** A row of a scan counts once more for so many bytes: the block of a list holds a hundred elements. */
  private static final int BYTES_PER_ROW = 256;
  /** The same for a row that is read or written by its key: its bytes are only copied. */
  private static final int BYTES_PER_SINGLE_ROW = 1024;

  private final ArrayList<KeyState> missing = new ArrayList<>();
  /** Of all operations so far: rows of scans; single rows that were read, and {@link #spend}; rows that were written. */
  private long scanned;
  private long touched;
  private long written;
  /** Where the operation leaves the loop. */
  private long scannedMax;
  private long touchedMax;

  void beginOperation(boolean mayLeave) {
    scannedMax = mayLeave ? scanned + ROWS_ON_LOOP_MAX : Long.MAX_VALUE;
    touchedMax = Long.MAX_VALUE;
    missing.clear();
  }

  /**
   * The operation may leave the loop, and the rows that it reads by key count too: sorted sets, lists and streams are read in no other way. Rows that it
   * writes do not count, since the loop has to repeat those writes anyway.
   */
  void countGets(boolean writes) {
    touchedMax = touched + (writes ? ROWS_OF_WRITE_ON_LOOP_MAX : ROWS_ON_LOOP_MAX);
  }

  /** How many rows all operations so far have looked at or written. */
  public long rows() {
    return scanned + touched + written;
  }

  /** Rows that the operation needs and that are not in memory; empty after a scan that was not. */
  public ArrayList<KeyState> missing() {
    return missing;
  }

  boolean mayLeave() { return scannedMax != Long.MAX_VALUE; }

  void spend(long rows) {
    if (rows > touchedMax - touched) takeTime();
    touched += rows;
  }

  /** After {@link #spend} for the row. */
  void read(byte[] value) { touched += weight(value); }

  void wrote(byte[] value) { written += 1 + weight(value); }

  /** What is fetched here stays in the heap; on a worker it does not. */
  void beforeFetch() {
    if (scanned > scannedMax) takeTime();
  }

  void fetched(byte[] value) { scanned += weight(value); }

  private static int weight(byte[] value) { return value == null ? 0 : value.length / BYTES_PER_SINGLE_ROW; }

  void scanRow() { if (++scanned > scannedMax) takeTime(); }

  Cursor counted(Cursor cursor) {
    return new Cursor() {
      @Override
      public boolean next() {
        scanRow();
        return cursor.next();
      }

      @Override
      public byte[] key() { return cursor.key(); }

      @Override
      public byte[] value() {
        byte[] value = cursor.value();
        scanned += value.length / BYTES_PER_ROW;
        return value;
      }

      @Override
      public boolean isValueUnread() { return cursor.isValueUnread(); }

      @Override
      public long deletedPassed() { return cursor.deletedPassed(); }

      @Override
      public void close() { cursor.close(); }
    };
  }

  /** Nothing is missing, so loading would not help: it leaves the loop. */
  void takeTime() {
    missing.clear();
    throw NotInMemory.INSTANCE;
  }
}
