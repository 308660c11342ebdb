package io.vertikv.search.pipeline;

import io.vertikv.redis.type.Key;
import io.vertikv.search.expression.RowValue;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.util.BitSet;
import java.util.List;

/** A document or a group on its way through the steps. Each property has a slot. */
public final class PipelineRow {
  private static final int OVERHEAD_BYTES = 128;

  private final RowValue[] values;
  private final Key key;
  private final Bytes origin;
  private Bytes place;
  private boolean hasFields = true;

  PipelineRow(int width, Bytes place) { this(width, null, place); }

  /** @param key null unless the row is at the store that has its document */
  PipelineRow(int width, Key key, Bytes place) {
    this.values = new RowValue[width];
    this.key = key;
    this.origin = place;
    this.place = place;
  }

  Key key() { return key; }

  /** Decides ties, and differs between all rows of a step. It is made from a document's key, or is the rank that a step gave the row. */
  public Bytes place() {
    return place;
  }

  /** The first place of the row, by which its store knows it. */
  Bytes origin() { return origin; }

  boolean hasFields() { return hasFields; }

  /** Marks the row as one that has only what decides whether it is on the page. */
  PipelineRow withoutFields() {
    hasFields = false;
    return this;
  }

  PipelineRow copy() {
    PipelineRow copy = new PipelineRow(values.length, key, place);
    System.arraycopy(values, 0, copy.values, 0, values.length);
    return copy;
  }

  /** Null: the row lacks the property. */
  public RowValue get(int slot) { return values[slot]; }

  public void set(int slot, RowValue value) { values[slot] = value; }

  /** For a slot that holds a number. */
  public double numberAt(int slot) { return values[slot].number().orElseThrow(); }

  /** Turns the scores in a slot into shares of the highest, for the scorer BM25STD.NORM. */
  public static void divideByHighest(List<PipelineRow> rows, int slot) {
    double highest = rows.stream().mapToDouble(row -> row.numberAt(slot)).max().orElse(0);
    if (highest > 0) rows.forEach(row -> row.set(slot, RowValue.of(row.numberAt(slot) / highest)));
  }

  /** Gives the rows places in their present order. */
  static void number(List<PipelineRow> rows, long first) {
    for (int i = 0; i < rows.size(); i++)
      rows.get(i).place = new ByteWriter(Integer.BYTES).u32((int) (first + i)).toBytes();
  }

  static long heapBytes(int width) { return OVERHEAD_BYTES + (long) Long.BYTES * width; }

  long heapBytes() {
    long bytes = heapBytes(values.length) + place.length() + (key == null ? 0 : key.name().length);
    for (RowValue value : values) if (value != null) bytes += value.heapBytes();
    return bytes;
  }

  /** Writes the place, and the values of these slots. */
  void write(BitSet slots, ByteWriter out) {
    out.sized(place.array());
    slots.stream().forEach(slot -> RowValueCodec.write(values[slot], out));
  }

  static PipelineRow read(int width, BitSet slots, ByteReader in) {
    PipelineRow row = new PipelineRow(width, Bytes.of(in.sized()));
    slots.stream().forEach(slot -> row.values[slot] = RowValueCodec.read(in));
    return row;
  }
}
