package io.vertikv.sql.h2;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.TextForm;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.h2.api.ErrorCode;
import org.h2.engine.Constants;
import org.h2.engine.SessionLocal;
import org.h2.message.DbException;
import org.h2.table.Column;
import org.h2.util.JSR310Utils;
import org.h2.value.DataType;
import org.h2.value.TypeInfo;
import org.h2.value.Value;
import org.h2.value.ValueArray;
import org.h2.value.ValueCollectionBase;
import org.h2.value.ValueDecfloat;
import org.h2.value.ValueJson;
import org.h2.value.ValueNull;
import org.h2.value.ValueTimestampTimeZone;
import org.h2.value.ValueToObjectConverter;
import org.h2.value.ValueVarchar;

/** Between H2's values and types and those of {@link PgType}. */
final class H2Values {
  private H2Values() {}

  /** What PostgreSQL does not have is text. */
  static ColumnType typeOf(TypeInfo type) {
    if (type.getValueType() == Value.ARRAY)
      return new ColumnType(type.getExtTypeInfo() instanceof TypeInfo element ? elementOf(element) : PgType.TEXT, true);
    return elementOf(type).single();
  }

  private static PgType elementOf(TypeInfo type) {
    return switch (type.getValueType()) {
      case Value.BOOLEAN -> PgType.BOOL;
      case Value.BINARY, Value.VARBINARY -> PgType.BYTEA;
      case Value.TINYINT, Value.SMALLINT -> PgType.INT2;
      case Value.INTEGER -> PgType.INT4;
      case Value.BIGINT -> PgType.INT8;
      case Value.REAL -> PgType.FLOAT4;
      case Value.DOUBLE -> PgType.FLOAT8;
      case Value.NUMERIC, Value.DECFLOAT -> PgType.NUMERIC;
      case Value.CHAR -> PgType.BPCHAR;
      case Value.VARCHAR -> type.getPrecision() < Constants.MAX_STRING_LENGTH ? PgType.VARCHAR : PgType.TEXT;
      case Value.JSON -> PgType.JSON;
      case Value.DATE -> PgType.DATE;
      case Value.TIME -> PgType.TIME;
      case Value.TIMESTAMP -> PgType.TIMESTAMP;
      case Value.TIMESTAMP_TZ -> PgType.TIMESTAMPTZ;
      case Value.UUID -> PgType.UUID;
      default -> PgType.TEXT;
    };
  }

  /** A parameter with its type. Without the cast, H2 would compute with it as with a decimal. */
  static String parameter(int number, ColumnType type) {
    if (type == null) return "?" + number;
    String name = switch (type.element()) {
      case TEXT, VARCHAR, BPCHAR, NAME -> "varchar";
      case JSONB -> "json";
      case TIME -> "time(6)";
      case NUMERIC -> "decfloat(" + PgType.NUMERIC_DIGITS + ")";
      default -> type.element().sqlName();
    };
    return "cast(?" + number + " as " + name + (type.array() ? " array)" : ")");
  }

  static Object toJava(Value value, ColumnType type, SessionLocal session) {
    if (value == ValueNull.INSTANCE) return null;
    if (type.array())
      return Arrays.stream(((ValueArray) value).getList()).map(each -> toJava(each, type.element().single(), session))
          .toList();
    return switch (type.element()) {
      case BOOL -> value.getBoolean();
      case BYTEA -> value.getBytesNoCopy();
      case INT2, INT4, INT8 -> Long.valueOf(value.getLong());
      case FLOAT4, FLOAT8 -> Double.valueOf(value.getDouble());
      case NUMERIC -> value.getBigDecimal();
      case TEXT, VARCHAR, BPCHAR, NAME, JSON, JSONB -> value.getString();
      case DATE -> JSR310Utils.valueToLocalDate(value, session);
      case TIME -> JSR310Utils.valueToLocalTime(value, session);
      case TIMESTAMP -> JSR310Utils.valueToLocalDateTime(value, session);
      case TIMESTAMPTZ -> JSR310Utils.valueToOffsetDateTime(value, session);
      case UUID -> value.convertToUuid().getUuid();
    };
  }

  static Value toH2(Object value, ColumnType type, SessionLocal session) {
    if (value == null) return ValueNull.INSTANCE;
    if (type.array())
      return ValueArray.get(
          ((List<?>) value).stream().map(each -> toH2(each, type.element().single(), session)).toArray(Value[]::new),
          session);
    return switch (type.element()) {
      case JSON, JSONB -> ValueJson.fromJson((String) value);
      case BPCHAR -> ValueVarchar.get(((String) value).stripTrailing());
      case NUMERIC -> ValueDecfloat.get(PgType.exact((BigDecimal) value));
      default -> inZone(ValueToObjectConverter.objectToValue(session, value, Value.UNKNOWN));
    };
  }

  /** H2 takes the fields of a time in the value's own zone, and PostgreSQL in the session's. */
  static Value inZone(Value value) {
    if (!(value instanceof ValueTimestampTimeZone)) return value;
    return JSR310Utils.zonedDateTimeToValue(JSR310Utils.valueToInstant(value, null).atZone(zone()));
  }

  private static ZoneId zone() { return StatementScope.current().context.settings().zone(); }

  /** About that of its text. */
  static long length(Value value) {
    if (value instanceof ValueJson) return value.getBytesNoCopy().length;
    return value instanceof ValueCollectionBase many
        ? Arrays.stream(many.getList()).mapToLong(each -> length(each) + 1).sum()
        : value.getType().getDisplaySize();
  }

  /** Parses a string by PostgreSQL's rules. H2 would store the text itself as json or bytea, and apply a zone to a timestamp. */
  static Value forColumn(Value value, Column column, SessionLocal session) {
    if (value != null && column.getType().getValueType() == Value.NUMERIC) return fitted(value, column, session);
    if (value == null || !DataType.isCharacterStringType(value.getValueType())) return value;
    return switch (column.getType().getValueType()) {
      case Value.JSON, Value.VARBINARY, Value.BOOLEAN, Value.DECFLOAT, Value.DATE, Value.TIME, Value.TIMESTAMP,
          Value.TIMESTAMP_TZ -> {
        ColumnType type = typeOf(column.getType());
        yield toH2(TextForm.read(type, value.getString(), zone()), type, session);
      }
      default -> value;
    };
  }

  /** H2 has one error for a string and a number that are too long. */
  private static Value fitted(Value number, Column column, SessionLocal session) {
    try {
      return number.convertForAssignTo(column.getType(), session, column.getName());
    } catch (DbException failure) {
      if (failure.getErrorCode() != ErrorCode.VALUE_TOO_LONG_2) throw failure;
      throw new SqlError(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "numeric field overflow in column " + column.getName(),
          failure);
    }
  }
}
