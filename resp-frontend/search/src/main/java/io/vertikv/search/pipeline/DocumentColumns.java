package io.vertikv.search.pipeline;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.query.Clause;
import java.util.BitSet;
import java.util.List;

/** All properties that a pipeline takes from its documents. */
record DocumentColumns(IndexSpec index, Clause query, int dialect, List<DocumentColumn> all) {
  /** Those among the slots that need no read of the key's rows. */
  List<DocumentColumn> inIndex(BitSet slots) {
    return all.stream().filter(column -> !column.readsRows() && slots.get(column.slot())).toList();
  }

  /** Reads the others among the slots. */
  ColumnLoader loader(BitSet slots, QueryScope scope) {
    return new ColumnLoader(new DocumentColumns(index, query, dialect,
        all.stream().filter(column -> column.readsRows() && slots.get(column.slot())).toList()), scope);
  }
}
