package io.vertikv.sql.store;

import io.vertikv.client.RawRange;
import io.vertikv.client.tuple.Tuple;
import io.vertikv.sql.error.SqlState;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * How the rows of a table, or the entries of one of its indexes, lie in keys. A row is an array of tuple fields, see {@link TableLayout}.
 *
 * <pre>
 * rows:   ("sql", id, column, ...)  or  ("sql", id, row id)     -> the fields of the row
 * index:  ("sql", id, column, ..., [the key of the row])        -> the key of the row
 * </pre>
 *
 * An entry's key includes that of its row unless the columns alone must be unique.
 *
 * @param parts empty for rows that have no primary key
 */
public record IndexLayout(long id, Kind kind, List<Part> parts) {
  private static final int KEY_BYTES_MAX = 8_000;
  private static final int FIRST_AFTER_SURROGATES = 0xE000;

  /** The names are stored. */
  public enum Kind {
    ROWS,
    /** A primary key that came too late to order the rows. */
    PRIMARY,
    UNIQUE,
    /** Nulls are equal to each other in it. */
    UNIQUE_WITH_NULLS,
    PLAIN
  }

  public record Part(int field, boolean descending, boolean nullsLast) {
    /** A tuple field that sorts as this part wants. No column is stored as a boolean, so true is after all values. */
    Object inKey(Object value) {
      if (value == null) return nullsLast ? true : null;
      Object ascending = value instanceof String text ? inUtf16Order(text) : value;
      if (!descending) return ascending;
      // With the added zero, no packed field is a prefix of another.
      byte[] bytes = Tuple.of(ascending).pack().appendByte((byte) 0).getBytes();
      for (int i = 0; i < bytes.length; i++) bytes[i] = (byte) ~bytes[i];
      return bytes;
    }
  }

  /** The engine compares UTF-16 and tuples compare code points. They differ in where U+E000 to U+FFFF come. */
  private static String inUtf16Order(String text) {
    if (text.chars().allMatch(unit -> unit < Character.MIN_SURROGATE)) return text;
    StringBuilder ordered = new StringBuilder();
    text.codePoints().forEach(point -> {
      boolean late = point >= FIRST_AFTER_SURROGATES && Character.isBmpCodePoint(point);
      if (late || point == Character.MAX_CODE_POINT) ordered.appendCodePoint(Character.MAX_CODE_POINT);
      ordered.appendCodePoint(point == Character.MAX_CODE_POINT ? 1 : point);
    });
    return ordered.toString();
  }

  public IndexLayout withId(long other) { return new IndexLayout(other, kind, parts); }

  public boolean hasShapeOf(IndexLayout other) { return kind == other.kind && parts.equals(other.parts); }

  /** The values of the row's indexed columns. */
  public List<Object> valuesOf(Object[] row) {
    if (parts.isEmpty()) return List.of(DetailedField.keyOf(row[TableLayout.ROW_ID]));
    List<Object> values = new ArrayList<>(parts.size());
    for (Part part : parts) values.add(DetailedField.keyOf(row[part.field]));
    return values;
  }

  boolean keepsValues(RowChange change) {
    return Arrays.deepEquals(valuesOf(change.before()).toArray(), valuesOf(change.after()).toArray());
  }

  /** A copy without the other fields, which may be large. */
  Object[] withOnlyIndexed(Object[] row) {
    Object[] copy = new Object[row.length];
    for (Part part : parts) copy[part.field] = row[part.field];
    return copy;
  }

  /** Whether at most one row has these values of the first columns. */
  public boolean identifies(List<Object> values) {
    if (kind == Kind.PLAIN || values.size() != Math.max(1, parts.size())) return false;
    for (Object value : values) if (value == null) return kind == Kind.UNIQUE_WITH_NULLS;
    return true;
  }

  boolean refuses(List<Object> values) { return (kind == Kind.ROWS || kind == Kind.PRIMARY) && !identifies(values); }

  /** What the keys of all rows with these values of the first columns begin with. */
  public Buffer prefix(List<Object> values) {
    return SqlKeys.entry(id, inKey(values));
  }

  private List<Object> inKey(List<Object> values) {
    List<Object> fields = new ArrayList<>(values);
    for (int i = 0; i < Math.min(fields.size(), parts.size()); i++) fields.set(i, parts.get(i).inKey(fields.get(i)));
    return fields;
  }

  /** @param rowKey of the row in its table; not used for the rows themselves */
  Buffer key(Object[] row, Buffer rowKey) {
    List<Object> values = valuesOf(row);
    List<Object> fields = inKey(values);
    if (refuses(values)) throw SqlState.NOT_NULL_VIOLATION.error("a column of the primary key contains null values");
    if (!identifies(values)) fields.add(rowKey);
    Buffer key = SqlKeys.entry(id, fields);
    if (key.length() <= KEY_BYTES_MAX) return key;
    throw SqlState.PROGRAM_LIMIT_EXCEEDED.error("index row size " + key.length() + " exceeds maximum " + KEY_BYTES_MAX);
  }

  /** Both bounds are values of the first columns, and are included. */
  public RawRange range(List<Object> first, List<Object> last) {
    return new RawRange(prefix(first), SqlKeys.behind(prefix(last)));
  }

  /** Where the first column is not null. */
  public RawRange rangeOfValues() {
    Buffer nulls = prefix(Collections.singletonList(null));
    RawRange all = SqlKeys.entries(id);
    return parts.getFirst().nullsLast ? new RawRange(all.from(), nulls) : new RawRange(SqlKeys.behind(nulls), all.to());
  }
}
