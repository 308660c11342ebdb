package io.vertikv.search.pipeline;

import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.Slice;
import io.vertikv.search.document.KeyContents;
import io.vertikv.search.document.LoadedValue;
import io.vertikv.search.expression.RowValue;
import io.vertikv.search.index.QueryScope;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;

/** Fills columns of one row at a time from its key's rows. */
final class ColumnLoader {
  /** Reading a key's rows takes about so many microseconds. */
  private static final int STEPS_PER_LOAD = 8;

  private final DocumentColumns columns;
  private final QueryScope scope;
  /** Null until it is needed. */
  private MatchedTerms terms;
  private long copiedBytes;

  ColumnLoader(DocumentColumns columns, QueryScope scope) {
    this.columns = columns;
    this.scope = scope;
  }

  /** The values stay charged to the budget until {@link #release}. */
  void load(PipelineRow row) {
    if (columns.all().isEmpty()) return;
    scope.budget().spend((long) STEPS_PER_LOAD + columns.all().size());
    KeyContents contents = new KeyContents(columns.index(), scope.rows(), row.key(), columns.dialect());
    for (DocumentColumn column : columns.all())
      row.set(column.slot(), switch (column.source()) {
        case FIELD -> valueOf(contents.get(column.path()));
        case ALL -> allOf(contents);
        case TERMS -> termsOf(row.key());
        case KEY, NUMBER, SORT_TEXT -> throw new IllegalStateException("in the index: " + column);
      });
    scope.rows().execution().dropKept();
  }

  void release() {
    scope.budget().release(copiedBytes);
    copiedBytes = 0;
  }

  private RowValue allOf(KeyContents contents) {
    List<RowValue> namesAndValues = new ArrayList<>();
    contents.each((name, loaded) -> namesAndValues.addAll(List.of(new RowValue.Text(copy(name)), valueOf(loaded))));
    return new RowValue.Items(namesAndValues);
  }

  private RowValue termsOf(Key key) {
    if (terms == null) terms = new MatchedTerms(columns.index(), columns.query(), scope);
    return new RowValue.Items(
        terms.in(key).stream().<RowValue>map(term -> new RowValue.Text(copy(Slice.of(term.array())))).toList());
  }

  private RowValue valueOf(LoadedValue loaded) {
    if (loaded == null) return null;
    RowValue first = loaded.number() == null ? RowValue.NULL : RowValue.of(loaded.number().doubleValue());
    if (loaded.text() != null) first = new RowValue.Text(copy(loaded.text()));
    return loaded.all() == null ? first : new RowValue.Matches(first, copy(loaded.all()));
  }

  /** A slice would keep the whole document in the heap. */
  private Bytes copy(Slice text) {
    long bytes = (long) RowValue.OVERHEAD_BYTES + text.length();
    scope.budget().keep(bytes);
    copiedBytes += bytes;
    return Bytes.of(text.toByteArray());
  }
}
