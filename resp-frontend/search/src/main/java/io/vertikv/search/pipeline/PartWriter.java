package io.vertikv.search.pipeline;

import io.vertikv.search.index.QueryBudget;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.BitSet;
import java.util.List;

/** Writes a store's part, and charges the budget as the part grows. */
final class PartWriter {
  private static final int VERSION = 1;
  /** A buffer that doubles, and its copy at the end. */
  private static final int HEAP_BYTES_PER_BYTE = 3;

  private final ByteWriter out = new ByteWriter().u8(VERSION);
  private final QueryBudget budget;
  private int chargedLength;

  PartWriter(QueryBudget budget) { this.budget = budget; }

  static ByteReader open(byte[] part) {
    ByteReader in = new ByteReader(part);
    in.expectVersion(VERSION, "part of an aggregation");
    return in;
  }

  ByteWriter out() { return out; }

  /** Call it after each row or group. That one is charged itself, so the part is never far ahead of the budget. */
  void charge() {
    budget.spend(1);
    budget.keep((long) HEAP_BYTES_PER_BYTE * (out.length() - chargedLength));
    chargedLength = out.length();
  }

  /** Writes these slots of the rows. Each row first gets the columns that it still lacks, and is dropped once it is written. */
  void writeRows(BestRows best, BitSet slots, ColumnLoader missing) {
    List<PipelineRow> rows = best.sorted();
    out.varint(rows.size());
    for (int i = 0; i < rows.size(); i++) {
      PipelineRow row = rows.set(i, null);
      long rowBytes = row.heapBytes();
      missing.load(row);
      row.write(slots, out);
      charge();
      missing.release();
      budget.release(rowBytes);
    }
  }

  static void readRows(ByteReader in, int width, BitSet slots, BestRows best) {
    for (int left = in.count(); left > 0; left--) best.add(PipelineRow.read(width, slots, in));
  }
}
