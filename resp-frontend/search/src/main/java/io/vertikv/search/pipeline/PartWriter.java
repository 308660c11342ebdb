package io.vertikv.search.pipeline;

import io.vertikv.search.index.QueryBudget;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.BitSet;
import java.util.List;

/** Writes a store's part, and charges the budget as the part grows. */
final class PartWriter {
  /** What a part has. Its first byte is the position here, counted from 1. */
  enum Form {
    /** Groups, or the rows from the first one on. */
    ALL,
    /** The same rows, with only what decides their order. */
    ORDER,
    /** The rows behind the offset. */
    PAGE
  }

  /** A buffer that doubles, and its copy at the end. */
  private static final int HEAP_BYTES_PER_BYTE = 3;

  private final ByteWriter out;
  private final QueryBudget budget;
  private int chargedLength;

  PartWriter(Form form, QueryBudget budget) {
    this.budget = budget;
    out = new ByteWriter().u8(form.ordinal() + 1);
  }

  static Form formOf(byte[] part) {
    int code = new ByteReader(part).u8();
    if (code < 1 || code > Form.values().length)
      throw new MalformedBytes("a part of an aggregation of unknown form " + code);
    return Form.values()[code - 1];
  }

  /** Behind the form. */
  static ByteReader open(byte[] part) {
    formOf(part);
    return new ByteReader(part, 1, part.length - 1);
  }

  ByteWriter out() { return out; }

  /** Call it after each row or group. That one is charged itself, so the part is never far ahead of the budget. */
  void charge() {
    budget.spend(1);
    budget.keep((long) HEAP_BYTES_PER_BYTE * (out.length() - chargedLength));
    chargedLength = out.length();
  }

  /** Writes these slots of the rows. Each row first gets the columns that it still lacks, and is dropped once it is written. */
  void writeRows(List<PipelineRow> rows, BitSet slots, ColumnLoader missing) {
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
