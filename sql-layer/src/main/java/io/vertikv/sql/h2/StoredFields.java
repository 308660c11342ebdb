package io.vertikv.sql.h2;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.util.Set;
import org.h2.table.Column;
import org.h2.util.DateTimeUtils;
import org.h2.util.StringUtils;
import org.h2.value.TypeInfo;
import org.h2.value.Value;
import org.h2.value.ValueBigint;
import org.h2.value.ValueBoolean;
import org.h2.value.ValueChar;
import org.h2.value.ValueDate;
import org.h2.value.ValueDecfloat;
import org.h2.value.ValueDouble;
import org.h2.value.ValueInteger;
import org.h2.value.ValueJson;
import org.h2.value.ValueNull;
import org.h2.value.ValueNumeric;
import org.h2.value.ValueReal;
import org.h2.value.ValueSmallint;
import org.h2.value.ValueTime;
import org.h2.value.ValueTimestamp;
import org.h2.value.ValueTimestampTimeZone;
import org.h2.value.ValueUuid;
import org.h2.value.ValueVarbinary;
import org.h2.value.ValueVarchar;

/** Between H2's values and the tuple fields that are stored. Fields sort as their values do. docs/sql.md lists them. */
final class StoredFields {
  static final int MICRO_DIGITS = 6;
  private static final long NANOS_PER_MICRO = 1_000;
  private static final long MICROS_PER_SECOND = 1_000_000;
  private static final long MICROS_PER_DAY = 86_400 * MICROS_PER_SECOND;
  private static final Set<Integer> TIMES = Set.of(Value.TIME, Value.TIMESTAMP, Value.TIMESTAMP_TZ);
  private static final Set<Integer> OTHERS = Set.of(Value.BOOLEAN, Value.SMALLINT, Value.INTEGER, Value.BIGINT,
      Value.REAL,
      Value.DOUBLE, Value.NUMERIC, Value.DECFLOAT, Value.CHAR, Value.VARCHAR, Value.JSON, Value.VARBINARY, Value.UUID,
      Value.DATE);

  private StoredFields() {}

  static void requireStorable(Column column) {
    TypeInfo type = column.getType();
    if (OTHERS.contains(type.getValueType()) || TIMES.contains(type.getValueType()) && type.getScale() <= MICRO_DIGITS)
      return;
    throw SqlError.unsupported("a column of type " + type.getTraceSQL());
  }

  static Object field(Value value) {
    try {
      return switch (value) {
        case ValueNull _ -> null;
        case ValueBoolean truth -> truth.getBoolean() ? 1L : 0L;
        case ValueSmallint _, ValueInteger _, ValueBigint _ -> Long.valueOf(value.getLong());
        case ValueReal _, ValueDouble _ -> Double.valueOf(value.getDouble());
        case ValueNumeric _, ValueDecfloat _ -> decimal(value.getBigDecimal());
        case ValueChar _ -> text(StringUtils.trim(value.getString(), false, true, ' '));
        case ValueVarbinary _, ValueUuid _ -> value.getBytes();
        case ValueDate date -> Long.valueOf(DateTimeUtils.absoluteDayFromDateValue(date.getDateValue()));
        case ValueTime time -> Long.valueOf(time.getNanos() / NANOS_PER_MICRO);
        case ValueTimestamp time -> Long.valueOf(micros(time.getDateValue(), time.getTimeNanos(), 0));
        case ValueTimestampTimeZone time ->
          Long.valueOf(micros(time.getDateValue(), time.getTimeNanos(), time.getTimeZoneOffsetSeconds()));
        default -> text(value.getString());
      };
    } catch (ArithmeticException overflow) {
      throw new SqlError(SqlState.DATETIME_FIELD_OVERFLOW, "timestamp out of range", overflow);
    }
  }

  private static String text(String text) {
    if (text.codePoints().noneMatch(point -> point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE))
      return text;
    throw SqlState.CHARACTER_NOT_IN_REPERTOIRE.error("a string has half of a surrogate pair");
  }

  private static long micros(long dateValue, long nanos, int offsetSeconds) {
    return Math.addExact(Math.multiplyExact(DateTimeUtils.absoluteDayFromDateValue(dateValue), MICROS_PER_DAY),
        nanos / NANOS_PER_MICRO - offsetSeconds * MICROS_PER_SECOND);
  }

  static Value value(Object field, TypeInfo type) {
    if (field == null) return ValueNull.INSTANCE;
    return switch (type.getValueType()) {
      case Value.BOOLEAN -> ValueBoolean.get((Long) field != 0);
      case Value.SMALLINT -> ValueSmallint.get(((Long) field).shortValue());
      case Value.INTEGER -> ValueInteger.get(((Long) field).intValue());
      case Value.BIGINT -> ValueBigint.get((Long) field);
      case Value.REAL -> ValueReal.get(((Double) field).floatValue());
      case Value.DOUBLE -> ValueDouble.get((Double) field);
      case Value.NUMERIC ->
        ValueNumeric.get(decimal((byte[]) field).setScale(type.getScale(), RoundingMode.UNNECESSARY));
      case Value.DECFLOAT -> ValueDecfloat.get(decimal((byte[]) field));
      case Value.CHAR -> ValueChar.get((String) field);
      case Value.JSON -> ValueJson.getInternal(((String) field).getBytes(UTF_8));
      case Value.VARBINARY -> ValueVarbinary.getNoCopy((byte[]) field);
      case Value.UUID -> ValueUuid.get((byte[]) field);
      case Value.DATE -> ValueDate.fromDateValue(DateTimeUtils.dateValueFromAbsoluteDay((Long) field));
      case Value.TIME -> ValueTime.fromNanos((Long) field * NANOS_PER_MICRO);
      case Value.TIMESTAMP -> ValueTimestamp.fromDateValueAndNanos(dateValue((Long) field), nanos((Long) field));
      case Value.TIMESTAMP_TZ ->
        ValueTimestampTimeZone.fromDateValueAndNanos(dateValue((Long) field), nanos((Long) field), 0);
      default -> ValueVarchar.get((String) field);
    };
  }

  private static long dateValue(long micros) {
    return DateTimeUtils.dateValueFromAbsoluteDay(Math.floorDiv(micros, MICROS_PER_DAY));
  }

  private static long nanos(long micros) { return Math.floorMod(micros, MICROS_PER_DAY) * NANOS_PER_MICRO; }

  /** The sign plus 1; then the exponent with its top bit flipped, the digits in ASCII and a zero, all inverted if it is negative. */
  private static byte[] decimal(BigDecimal number) {
    BigDecimal shortest = number.stripTrailingZeros();
    byte[] digits = shortest.unscaledValue().abs().toString().getBytes(UTF_8);
    byte[] bytes = ByteBuffer.allocate(2 + Integer.BYTES + digits.length).put((byte) (number.signum() + 1))
        .putInt(digits.length - shortest.scale() ^ Integer.MIN_VALUE).put(digits).array();
    return invertedIfNegative(bytes);
  }

  private static BigDecimal decimal(byte[] field) {
    byte[] bytes = invertedIfNegative(field.clone());
    int exponent = ByteBuffer.wrap(bytes).getInt(1) ^ Integer.MIN_VALUE;
    String digits = new String(bytes, 1 + Integer.BYTES, bytes.length - 2 - Integer.BYTES, UTF_8);
    return new BigDecimal(new BigInteger(bytes[0] == 0 ? "-" + digits : digits), digits.length() - exponent);
  }

  private static byte[] invertedIfNegative(byte[] bytes) {
    if (bytes[0] == 0) for (int i = 1; i < bytes.length; i++) bytes[i] = (byte) ~bytes[i];
    return bytes;
  }
}
