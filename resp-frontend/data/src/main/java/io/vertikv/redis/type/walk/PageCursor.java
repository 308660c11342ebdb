package io.vertikv.redis.type.walk;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.util.Arrays;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/**
 * The rows of one call of SCAN, HSCAN, SSCAN or ZSCAN. Like Redis over empty buckets, it ends early instead of stepping over any number of deleted rows.
 *
 * <p>The engine can give up after many tombstones, but cannot say where. So the cursor narrows its window of positions until the engine gets through,
 * and widens it behind that. The page ends in the next wide window that fails. A single obstacle, such as the parts of a deleted collection,
 * is passed within one call. A page cannot end within a position, so one position is read whatever it holds.
 */
public final class PageCursor implements Cursor {
  private static final int FANOUT = 8;
  /** What a failed attempt costs, in the rows of {@link io.vertikv.txn.Execution#spend}. */
  private static final int FAILURE_ROWS = 1024;

  /**
   * Rows in the order of their positions.
   *
   * @param positions all are below it; a power of two
   * @param startOf   the least key of a position
   * @param end       behind all rows
   */
  public record Layout(long positions, LongFunction<byte[]> startOf, ToLongFunction<byte[]> positionOf, byte[] end) {}

  private final Tx tx;
  private final Layout layout;
  /** Where the window begins. */
  private long position;
  private long width;
  private long failedWidth = Long.MAX_VALUE;
  /** Null: the window has not been opened. */
  private Cursor rows;
  /** The last row of this window, or where it goes on; null: it is read from its start. */
  private byte[] passed;
  /** The page ends with the present position. */
  private boolean ending;
  private boolean ended;
  /** Deleted rows in the windows that are closed. */
  private long deleted;

  public PageCursor(Tx tx, Layout layout, long from) {
    this.tx = tx;
    this.layout = layout;
    position = from;
    width = layout.positions;
  }

  @Override
  public boolean next() {
    while (!ended) {
      boolean bounded = width > 1;
      try {
        if (rows == null) rows = bounded ? tx.region().scanBounded(window()) : tx.scan(window(), Direction.FORWARD);
        if (rows.next()) {
          passed = rows.key();
          return true;
        }
        advance();
      } catch (NotInMemory slow) {
        if (slow != NotInMemory.TOMBSTONES || !bounded) throw slow;
        narrow();
      }
    }
    return false;
  }

  private long windowEnd() { return (position / width + 1) * width; }

  private KeyRange window() {
    return new KeyRange(passed == null ? layout.startOf.apply(position) : Arrays.copyOf(passed, passed.length + 1),
        windowEnd() == layout.positions ? layout.end : layout.startOf.apply(windowEnd()));
  }

  private void advance() {
    close();
    passed = null;
    position = windowEnd();
    ended = ending || position == layout.positions;
    while (width * FANOUT < layout.positions && position % (width * FANOUT) == 0) width *= FANOUT;
  }

  private void narrow() {
    close();
    tx.execution().spend(FAILURE_ROWS);
    if (width >= failedWidth) {
      end();
      return;
    }
    if (passed != null) position = layout.positionOf.applyAsLong(passed);
    failedWidth = width;
    // All narrower windows are powers of the fanout, so each lies within the next wider one.
    long narrower = 1;
    while (narrower * FANOUT < width) narrower *= FANOUT;
    width = narrower;
  }

  /** Ends the page after the rows of the position that it has reached. */
  public void end() {
    close();
    ended = passed == null;
    ending = true;
    if (passed != null) position = layout.positionOf.applyAsLong(passed);
    width = 1;
  }

  /** True if it has met many deleted rows. */
  public boolean wasSlow() { return failedWidth != Long.MAX_VALUE; }

  /** Goes on behind this key, which has the position of the current row. */
  public void skipPast(byte[] key) {
    close();
    passed = key;
  }

  /** Once {@link #next} has said false: the position where the next page begins, or 0 if nothing is left. */
  public long nextPosition() {
    return position == layout.positions ? 0 : position;
  }

  @Override
  public byte[] key() { return passed; }

  @Override
  public byte[] value() { return rows.value(); }

  @Override
  public boolean isValueUnread() { return rows.isValueUnread(); }

  @Override
  public long deletedPassed() { return deleted + (rows == null ? 0 : rows.deletedPassed()); }

  @Override
  public void close() {
    deleted = deletedPassed();
    if (rows != null) rows.close();
    rows = null;
  }
}
