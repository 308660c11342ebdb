package io.vertikv.search.pipeline;

import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.type.Slice;
import io.vertikv.search.document.KeyContents;
import io.vertikv.search.document.LoadedValue;
import io.vertikv.search.expression.RowValue;
import io.vertikv.search.index.QueryScope;
import io.vertikv.store.bytes.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Fills columns of one row at a time from its key's rows. */
final class ColumnLoader {
  /** Reading a key's rows takes about so many microseconds. */
  private static final int STEPS_PER_LOAD = 8;

  private final IndexSpec index;
  private final int dialect;
  private final List<DocumentColumn> columns;
  private final QueryScope scope;
  private long copiedBytes;

  ColumnLoader(IndexSpec index, int dialect, List<DocumentColumn> columns, QueryScope scope) {
    this.index = index;
    this.dialect = dialect;
    this.columns = columns;
    this.scope = scope;
  }

  /** The values stay charged to the budget until {@link #release}. */
  void load(PipelineRow row) {
    if (columns.isEmpty()) return;
    scope.budget().spend((long) STEPS_PER_LOAD + columns.size());
    KeyContents contents = new KeyContents(index, scope.rows(), row.key(), dialect);
    for (DocumentColumn column : columns)
      row.set(column.slot(),
          column.source() == DocumentColumn.Source.ALL ? allOf(contents) : valueOf(contents.get(column.path())));
    scope.rows().execution().dropKept();
  }

  void release() {
    scope.budget().release(copiedBytes);
    copiedBytes = 0;
  }

  private RowValue allOf(KeyContents contents) {
    List<RowValue> namesAndValues = new ArrayList<>();
    contents.each((name, loaded) -> {
      Bytes copiedName = copy(name);
      RowValue value = valueOf(loaded);
      namesAndValues.add(new RowValue.Text(copiedName));
      namesAndValues.add(isNumeric(copiedName) && value.number().isPresent() ? RowValue.of(value.number().getAsDouble()) : value);
    });
    return new RowValue.Items(namesAndValues);
  }

  private boolean isNumeric(Bytes hashField) {
    return index.keyType() == IndexSpec.KeyType.HASH
        && index.field(new String(hashField.array(), StandardCharsets.UTF_8)) instanceof IndexField field
        && field.type() == IndexField.Type.NUMERIC;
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
