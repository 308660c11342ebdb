package io.vertikv.sql.type;

import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** The order and the size of values of any {@link PgType}. */
public final class SqlValues {
  private static final int OBJECT_BYTES = 48;

  private SqlValues() {}

  /** Of two values of one type. Null equals null, and is greater than all others. */
  @SuppressWarnings("unchecked")
  public static int compare(Object one, Object other) {
    if (one == null || other == null) return Boolean.compare(one == null, other == null);
    if (one instanceof Long number) return number.compareTo((Long) other);
    return switch (one) {
      case String text -> byCodePoints(text, (String) other);
      // The addition makes a negative zero positive.
      case Double number -> Double.compare(number + 0.0, (Double) other + 0.0);
      case byte[] bytes -> Arrays.compareUnsigned(bytes, (byte[]) other);
      case OffsetDateTime time -> OffsetDateTime.timeLineOrder().compare(time, (OffsetDateTime) other);
      case UUID id -> Arrays.compareUnsigned(halves(id), halves((UUID) other));
      case List<?> items -> compareRows(items.toArray(), ((List<?>) other).toArray());
      case RecordValue row -> compare(row.values(), ((RecordValue) other).values());
      default -> ((Comparable<Object>) one).compareTo(other);
    };
  }

  private static int byCodePoints(String one, String other) {
    int common = Math.min(one.length(), other.length());
    for (int i = 0; i < common; i++) if (one.charAt(i) != other.charAt(i)) return one.codePointAt(i) - other.codePointAt(i);
    return one.length() - other.length();
  }

  private static long[] halves(UUID id) { return new long[]{id.getMostSignificantBits(), id.getLeastSignificantBits()}; }

  public static int compareRows(Object[] one, Object[] other) { return Arrays.compare(one, other, SqlValues::compare); }

  /** The same for values that compare as equal. */
  public static int hash(Object value) {
    return switch (value) {
      case null -> 0;
      case Number number -> Double.hashCode(number.doubleValue() + 0.0);
      case byte[] bytes -> Arrays.hashCode(bytes);
      case PaddedText text -> text.trimmed().hashCode();
      case OffsetDateTime time -> time.toInstant().hashCode();
      case PgInterval interval -> Objects.hash(interval.wholeDays(), interval.microsOfDay());
      // Equal numbers differ only in trailing zeros.
      case Jsonb json -> json.toString().replaceAll("[0.]", "").hashCode();
      case List<?> items -> Arrays.hashCode(items.stream().mapToInt(SqlValues::hash).toArray());
      case RecordValue row -> hash(row.values());
      default -> value.hashCode();
    };
  }

  /** An estimate of the heap that a value or a row takes. */
  public static long bytes(Object value) {
    return OBJECT_BYTES + switch (value) {
      case String text -> text.length();
      case byte[] bytes -> bytes.length;
      case PaddedText text -> text.text().length();
      case Jsonb json -> json.toString().length();
      case BigDecimal number -> number.precision();
      case Object[] row -> sum(Arrays.asList(row));
      case List<?> items -> sum(items);
      case RecordValue row -> sum(row.values());
      case null, default -> 0;
    };
  }

  private static long sum(List<?> values) {
    long sum = 0;
    for (Object value : values) sum += bytes(value);
    return sum;
  }
}
