package io.vertikv.sql.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.client.tuple.Tuple;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.store.DetailedField;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.EnumValue;
import io.vertikv.sql.type.PaddedText;
import io.vertikv.sql.type.PgInterval;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.TextForm;
import io.vertx.core.buffer.Buffer;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Between values and the tuple fields that are stored. Fields sort as their values do. docs/internals/formats.md lists them. */
public final class StoredFields {
  private static final long NANOS_PER_MICRO = 1_000;
  private static final long MICROS_PER_SECOND = 1_000_000;
  /** Stands for the last 30 of PostgreSQL's years, whose microseconds since 1970 do not fit. No row has it. */
  private static final long TOO_LATE = Long.MAX_VALUE - 1;

  private StoredFields() {}

  public static void requireStorable(ColumnType type) {
    switch (type.element()) {
      case BOOL, BYTEA, INT2, INT4, INT8, FLOAT4, FLOAT8, NUMERIC, TEXT, VARCHAR, BPCHAR, CHAR, NAME -> {}
      case JSON, JSONB, DATE, TIME, TIMESTAMP, TIMESTAMPTZ, INTERVAL, UUID, OID, ENUM -> {}
      default -> throw SqlError.unsupported("a column of type " + type.sqlName());
    }
  }

  public static void requireIndexable(ColumnType type) {
    if (type.is(PgType.JSON))
      throw SqlState.UNDEFINED_OBJECT.error("data type json has no default operator class for access method \"btree\"");
    if (type.array() || type.is(PgType.JSONB))
      throw SqlError.unsupported("an index on a column of type " + type.sqlName());
  }

  public static Object field(StatementScope scope, TableDefinition table, ColumnType type, Object value) {
    return field(type, value, scope.writesFirstRows(table));
  }

  /** @param firstFormat programs that know only the first format of the catalog must be able to read it */
  static Object field(ColumnType type, Object value, boolean firstFormat) {
    if (value == null || value instanceof Long) return value;
    if (value instanceof List<?> items)
      return DetailedField.pack(items.stream().map(item -> field(type.item(), item, false)).toArray()).getBytes();
    if (type.is(PgType.JSONB)) return TextForm.write(type, value, ZoneOffset.UTC);
    Object key = key(value);
    if (key instanceof Long time) {
      if (time == TOO_LATE) throw SqlError.unsupported("storing a timestamp after the year 294246");
      if (firstFormat && (time == Long.MAX_VALUE || time == Long.MIN_VALUE))
        throw SqlError.unsupported("storing an infinite date while the catalog has format 1");
    }
    Object detail = firstFormat ? null : detail(type, value, key);
    return detail == null ? key : new DetailedField(key, detail);
  }

  /** Null if the key and the type say all. */
  private static Object detail(ColumnType type, Object value, Object key) {
    return switch (value) {
      case BigDecimal number when type.modifier() < 0
          && number.scale() > Math.max(0, number.stripTrailingZeros().scale()) ->
        Long.valueOf(number.scale());
      case Double number when !number.equals(key) -> number;
      case PaddedText padded when type.modifier() < 0 && !padded.text().equals(key) ->
        Long.valueOf(padded.text().length() - ((String) key).length());
      case PgInterval span -> Tuple.of(span.months(), span.days(), span.micros()).toByteArray();
      default -> null;
    };
  }

  static List<Object> keys(List<Object> values) {
    List<Object> keys = new ArrayList<>(values.size());
    for (Object value : values) keys.add(key(value));
    return keys;
  }

  /** The field in a key, which is the same for equal values. */
  static Object key(Object value) {
    return switch (value) {
      case null -> null;
      case Long _, byte[] _ -> value;
      case String text -> whole(text);
      case EnumValue label -> label.rank();
      case PaddedText padded -> whole(padded.trimmed());
      case Boolean truth -> Long.valueOf(truth ? 1 : 0);
      // The addition makes a negative zero positive.
      case Double number -> Double.valueOf(number + 0.0);
      case BigDecimal number -> decimal(number);
      case UUID id -> ByteBuffer.allocate(2 * Long.BYTES).putLong(id.getMostSignificantBits())
          .putLong(id.getLeastSignificantBits()).array();
      case LocalDate date -> Long.valueOf(date.equals(LocalDate.MAX)
          ? Long.MAX_VALUE
          : date.equals(LocalDate.MIN) ? Long.MIN_VALUE : date.toEpochDay());
      case LocalTime time -> Long.valueOf(time.toNanoOfDay() / NANOS_PER_MICRO);
      case LocalDateTime time -> Long.valueOf(micros(time, ZoneOffset.UTC));
      case OffsetDateTime time -> Long.valueOf(micros(time.toLocalDateTime(), time.getOffset()));
      case PgInterval span -> Tuple.of(span.wholeDays(), span.microsOfDay()).toByteArray();
      default -> throw new IllegalArgumentException("no key holds a " + value.getClass());
    };
  }

  private static String whole(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i)) && Character.isBmpCodePoint(text.codePointAt(i++)))
        throw SqlState.CHARACTER_NOT_IN_REPERTOIRE.error("a string has half of a surrogate pair");
    }
    return text;
  }

  private static long micros(LocalDateTime time, ZoneOffset offset) {
    if (time.equals(LocalDateTime.MAX)) return Long.MAX_VALUE;
    if (time.equals(LocalDateTime.MIN)) return Long.MIN_VALUE;
    long seconds = time.toEpochSecond(offset);
    return seconds >= TOO_LATE / MICROS_PER_SECOND
        ? TOO_LATE
        : seconds * MICROS_PER_SECOND + time.get(ChronoField.MICRO_OF_SECOND);
  }

  public static Object value(ColumnType type, Object field) {
    if (field == null) return null;
    if (type.array())
      return DetailedField.unpack(Buffer.buffer((byte[]) field)).stream().map(item -> value(type.item(), item))
          .toList();
    if (field instanceof DetailedField detailed) return detailed(type, detailed);
    return switch (type.element()) {
      case BOOL -> Boolean.valueOf((Long) field != 0);
      case NUMERIC -> {
        BigDecimal number = decimal((byte[]) field);
        int scale = type.modifier() < 0 ? number.scale() : (short) (type.modifier() - ColumnType.MODIFIER_OFFSET);
        yield number.setScale(Math.max(0, scale), RoundingMode.UNNECESSARY);
      }
      case BPCHAR -> {
        String text = (String) field;
        yield new PaddedText(text + " "
            .repeat(Math.max(0, type.modifier() - ColumnType.MODIFIER_OFFSET - text.codePointCount(0, text.length()))));
      }
      case JSONB -> TextForm.read(type, (String) field, ZoneOffset.UTC);
      case ENUM -> type.enumType().ranked((String) field);
      case UUID ->
        new UUID(ByteBuffer.wrap((byte[]) field).getLong(), ByteBuffer.wrap((byte[]) field).getLong(Long.BYTES));
      case DATE, TIME, TIMESTAMP, TIMESTAMPTZ -> time(type.element(), (Long) field);
      default -> field;
    };
  }

  private static Object detailed(ColumnType type, DetailedField field) {
    return switch (type.element()) {
      case NUMERIC ->
        decimal((byte[]) field.key()).setScale(((Long) field.detail()).intValue(), RoundingMode.UNNECESSARY);
      case BPCHAR -> new PaddedText(field.key() + " ".repeat(((Long) field.detail()).intValue()));
      case INTERVAL -> {
        Tuple parts = Tuple.unpack(Buffer.buffer((byte[]) field.detail()));
        yield new PgInterval((int) parts.getLong(0), (int) parts.getLong(1), parts.getLong(2));
      }
      default -> field.detail();
    };
  }

  private static Object time(PgType type, long field) {
    if (field == Long.MAX_VALUE)
      return type == PgType.DATE ? LocalDate.MAX : type == PgType.TIMESTAMP ? LocalDateTime.MAX : OffsetDateTime.MAX;
    if (field == Long.MIN_VALUE)
      return type == PgType.DATE ? LocalDate.MIN : type == PgType.TIMESTAMP ? LocalDateTime.MIN : OffsetDateTime.MIN;
    if (type == PgType.DATE) return LocalDate.ofEpochDay(field);
    if (type == PgType.TIME) return LocalTime.ofNanoOfDay(field * NANOS_PER_MICRO);
    LocalDateTime time = LocalDateTime.ofEpochSecond(Math.floorDiv(field, MICROS_PER_SECOND),
        (int) (Math.floorMod(field, MICROS_PER_SECOND) * NANOS_PER_MICRO), ZoneOffset.UTC);
    return type == PgType.TIMESTAMP ? time : time.atOffset(ZoneOffset.UTC);
  }

  /** The sign plus 1; then the exponent with its top bit flipped, the digits in ASCII and a zero, all inverted if it is negative. */
  private static byte[] decimal(BigDecimal number) {
    BigDecimal shortest = number.stripTrailingZeros();
    byte[] digits = shortest.unscaledValue().abs().toString().getBytes(UTF_8);
    byte[] bytes = ByteBuffer.allocate(2 + Integer.BYTES + digits.length).put((byte) (number.signum() + 1))
        .putInt((digits.length - shortest.scale()) ^ Integer.MIN_VALUE).put(digits).array();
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
