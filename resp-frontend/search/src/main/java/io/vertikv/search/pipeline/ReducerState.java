package io.vertikv.search.pipeline;

import io.vertikv.search.expression.RowValue;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.List;

/** What a reducer knows of one group. The order of rows and of merges does not change its result. It charges the budget for what it keeps. */
interface ReducerState {
  /** An estimate for a state that holds no values, and for each entry of a tree. */
  int HEAP_BYTES = 96;

  void add(PipelineRow row);

  void write(ByteWriter out);

  /** Adds what {@link #write} has written for other rows. */
  void merge(ByteReader in);

  RowValue result();

  /** The items of a list, or the one value, or none for a missing property. */
  static List<RowValue> itemsOf(RowValue value) {
    if (value == null) return List.of();
    return value.plain() instanceof RowValue.Items(List<RowValue> items) ? items : List.of(value.plain());
  }
}
