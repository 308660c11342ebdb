package io.vertikv.search.pipeline;

import io.vertikv.search.index.QueryBudget;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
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
    PAGE,
    /** The rows from the first one on, each behind a byte that says whether the row has its fields. */
    MARKED,
    /** The rows behind the offset, marked in the same way. */
    MARKED_PAGE;

    boolean hasMarks() { return this == MARKED || this == MARKED_PAGE; }

    boolean startsAtPage() { return this == PAGE || this == MARKED_PAGE; }
  }

  /** A buffer that doubles, and its copy at the end. */
  private static final int HEAP_BYTES_PER_BYTE = 3;

  private final Form form;
  private final ByteWriter out;
  private final QueryBudget budget;
  private int chargedLength;
  private boolean hasRoomForFields = true;

  PartWriter(Form form, QueryBudget budget) {
    this.form = form;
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

  /**
   * Drops each row once it is written.
   *
   * @param missing gives a row the fields that it still lacks
   * @param loaded  no row for {@link Form#ORDER}, and all rows for the other forms without marks
   */
  void writeRows(List<PipelineRow> rows, SentSlots slots, ColumnLoader missing, LoadedRows loaded) {
    out.varint(rows.size());
    for (int i = 0; i < rows.size(); i++) {
      PipelineRow row = rows.set(i, null);
      long rowBytes = row.heapBytes();
      boolean hasFields = hasRoomForFields && loaded.wanted().test(row) && load(row, missing, loaded);
      if (form.hasMarks()) out.u8(hasFields ? 1 : 0);
      row.write(hasFields ? slots.all() : slots.deciding(), out);
      charge();
      missing.release();
      budget.release(rowBytes);
    }
  }

  /** False: the fields are too large for the part. */
  private boolean load(PipelineRow row, ColumnLoader missing, LoadedRows loaded) {
    missing.load(row);
    hasRoomForFields = out.length() + row.heapBytes() <= loaded.partBytesMax();
    return hasRoomForFields;
  }

  static void readRows(ByteReader in, Form form, int width, SentSlots slots, BestRows best) {
    for (int left = in.count(); left > 0; left--) {
      boolean hasFields = form.hasMarks() ? in.u8() != 0 : form != Form.ORDER;
      best.add(hasFields
          ? PipelineRow.read(width, slots.all(), in)
          : PipelineRow.read(width, slots.deciding(), in).withoutFields());
    }
  }
}
