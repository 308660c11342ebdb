package io.vertikv.sql.type;

import io.vertx.core.buffer.Buffer;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** The order and the size of values of any {@link PgType}. */
public final class SqlValues {
  private static final int OBJECT_BYTES = 16;
  /** A BigDecimal keeps so many in a long. */
  private static final int COMPACT_DIGITS = 18;
  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
  private static final int REFERENCE_BYTES = 4;
  /** G1 gives whole regions, of at least this size, to an array that fills half of one. */
  private static final long REGION_BYTES = 1 << 20;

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
    for (int i = 0; i < common; i++)
      if (one.charAt(i) != other.charAt(i)) return one.codePointAt(i) - other.codePointAt(i);
    return one.length() - other.length();
  }

  private static long[] halves(UUID id) {
    return new long[]{id.getMostSignificantBits(), id.getLeastSignificantBits()};
  }

  public static int compareRows(Object[] one, Object[] other) { return Arrays.compare(one, other, SqlValues::compare); }

  /** The same for values that compare as equal. */
  public static int hash(Object value) {
    return switch (value) {
      case null -> 0;
      case Number number -> Double.hashCode(number.doubleValue() + 0.0);
      case byte[] bytes -> Arrays.hashCode(bytes);
      case PaddedText text -> text.trimmed().hashCode();
      case EnumValue label -> label.rank().hashCode();
      case OffsetDateTime time -> time.toInstant().hashCode();
      case PgInterval interval -> Objects.hash(interval.wholeDays(), interval.microsOfDay());
      case List<?> items -> Arrays.hashCode(items.stream().mapToInt(SqlValues::hash).toArray());
      case RecordValue row -> hash(row.values());
      default -> value.hashCode();
    };
  }

  /** An estimate of the heap that a value or a row takes. */
  public static long bytes(Object value) {
    if (value == null || value instanceof Boolean) return 0;
    if (value instanceof Long || value instanceof Double) return OBJECT_BYTES;
    if (value instanceof String text)
      return 2 * OBJECT_BYTES + arrayBytes(isLatin1(text) ? text.length() : 2L * text.length());
    if (value instanceof Object[] row) return OBJECT_BYTES + sum(Arrays.asList(row));
    return OBJECT_BYTES + switch (value) {
      case BigDecimal number ->
        OBJECT_BYTES + Long.BYTES + (number.precision() <= COMPACT_DIGITS ? 0 : 3 * OBJECT_BYTES + number.precision());
      case OffsetDateTime _, LocalDateTime _ -> 3 * OBJECT_BYTES;
      case byte[] bytes -> arrayBytes(bytes.length);
      case Buffer bytes -> 4 * OBJECT_BYTES + arrayBytes(bytes.length());
      case PaddedText text -> bytes(text.text());
      case Jsonb json -> bytes(json.toString());
      case List<?> items -> OBJECT_BYTES + sum(items);
      case RecordValue row -> bytes(row.values());
      case Sized other -> other.heapBytes();
      default -> OBJECT_BYTES;
    };
  }

  /** Java stores any other string with two bytes for each character. */
  private static boolean isLatin1(String text) {
    for (int i = 0; i < text.length(); i++) if (text.charAt(i) > 0xFF) return false;
    return true;
  }

  private static long arrayBytes(long length) {
    long bytes = OBJECT_BYTES + length;
    return bytes < REGION_BYTES / 2 ? bytes : Math.ceilDiv(bytes, REGION_BYTES) * REGION_BYTES;
  }

  private static long sum(List<?> values) {
    long sum = 0;
    // A list may have one long value many times.
    for (Iterator<?> each = values.iterator(); each.hasNext() && sum < HEAP_BYTES;)
      sum += REFERENCE_BYTES + bytes(each.next());
    return sum;
  }
}
