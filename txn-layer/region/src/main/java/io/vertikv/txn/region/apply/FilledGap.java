package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.SortedRun;

/**
 * The rows of a table entry ({@link RegionWrite}) on their way into the engine's batch, where they become a {@link SortedRun}. They fill a range
 * without rows, so they replace nothing that the history would have to keep. Of the apply thread.
 *
 * <p>The entry passes the region's {@code ApplyGate}, so the batch has no other entry of the region. A reader that sees the table before the
 * rest of the batch therefore sees the state after all earlier entries, and rows that are committed. A read at an earlier timestamp
 * skips those rows by their timestamp. If that reader is a snapshot for another replica, the entry is the next one that the replica applies,
 * and is applied without a look at the range.
 */
final class FilledGap {
  private final KeyRange range;
  private int fromSizeBytes;
  private int toSizeBytes;
  private int count;
  /** The head of the rows' records. It has the entry's timestamp, which no other entry that writes these keys has. */
  private Bytes stamp;

  FilledGap(KeyRange range) { this.range = range; }

  void put(Span key, ByteWriter head, Span value, EngineBatch out) {
    if (count++ == 0) {
      fromSizeBytes = out.sizeBytes();
      stamp = Bytes.of(head.toByteArray());
    }
    toSizeBytes = out.put(Family.WRITE, key, head, value).sizeBytes();
  }

  void offerAsTable(EngineBatch out) {
    out.offerRun(new SortedRun(Family.WRITE, fromSizeBytes, toSizeBytes, count, range, stamp));
  }
}
