package io.vertikv.sql.type;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Values as PostgreSQL writes and reads them as text. */
public final class TextForm {
  private static final Pattern UUID_DIGITS = Pattern.compile("\\p{XDigit}{4}(?:-?\\p{XDigit}{4}){7}");
  private static final int VECTOR_LENGTH_MAX = 10_000;

  private TextForm() {}

  /** @throws SqlError if the bytes are not UTF-8, or contain a zero */
  public static String utf8(byte[] bytes) {
    int plain = 0;
    while (plain < bytes.length && bytes[plain] > 0) plain++;
    if (plain == bytes.length) return new String(bytes, UTF_8);
    try {
      String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      if (text.indexOf(0) < 0) return text;
      throw SqlState.CHARACTER_NOT_IN_REPERTOIRE.error("invalid byte sequence for encoding \"UTF8\": 0x00");
    } catch (CharacterCodingException malformed) {
      throw new SqlError(SqlState.CHARACTER_NOT_IN_REPERTOIRE, "invalid byte sequence for encoding \"UTF8\"",
          malformed);
    }
  }

  /** @param value not null */
  public static String write(ColumnType type, Object value, ZoneId zone) {
    return write(type, value, new TextStyle(zone, false));
  }

  public static String write(ColumnType type, Object value, TextStyle style) {
    return type.array()
        ? ListText.writeArray(type.item(), (List<?>) value, style)
        : write(type.element(), value, style);
  }

  private static String write(PgType type, Object value, TextStyle style) {
    return switch (type) {
      case BOOL -> (Boolean) value ? "t" : "f";
      case BYTEA -> "\\x" + HexFormat.of().formatHex((byte[]) value);
      case FLOAT4, FLOAT8 -> NumberForms.write((Double) value, type == PgType.FLOAT4);
      case NUMERIC -> ((BigDecimal) value).toPlainString();
      case INT2VECTOR, OIDVECTOR -> ((List<?>) value).stream().map(String::valueOf).collect(Collectors.joining(" "));
      case DATE, TIME, TIMESTAMP, TIMESTAMPTZ -> TimeText.write(value, style.zone());
      case INTERVAL ->
        style.isoIntervals() ? IntervalText.writeIso((PgInterval) value) : IntervalText.write((PgInterval) value);
      case RECORD -> ListText.writeRecord((RecordValue) value, style);
      default -> value.toString();
    };
  }

  /** @param zone of a timestamp that names none */
  public static Object read(ColumnType type, String text, ZoneId zone) {
    if (type.is(PgType.ENUM)) return type.enumType().read(text);
    if (!type.array()) return read(type.element(), text, zone);
    ColumnType item = type.item();
    return ListText
        .collect(ListText.items(text).stream().map(each -> each == null ? null : read(item, each, zone)));
  }

  /** A number of a statement's text. Its scale may be negative, until {@link NumberRanges#numeric} makes a value of it. */
  public static BigDecimal literal(String number) {
    return NumberForms.decimal(number);
  }

  private static Object read(PgType type, String text, ZoneId zone) {
    try {
      return switch (type) {
        case TEXT, VARCHAR, UNKNOWN -> text;
        case JSON -> JsonSpan.validated(text);
        case JSONB -> Jsonb.parse(text);
        case BPCHAR -> new PaddedText(text);
        case NAME -> ByteText.name(text);
        case CHAR -> ByteText.firstByte(text);
        case VOID -> "";
        case BOOL -> truth(trimmed(text).toLowerCase(Locale.ROOT));
        case BYTEA -> text.startsWith("\\x") ? ByteText.hex(text.substring(2)) : ByteText.escaped(text);
        case INT2, INT4, INT8, OID -> NumberForms.integer(type, trimmed(text));
        case FLOAT4, FLOAT8 -> NumberForms.floating(type, trimmed(text));
        case NUMERIC -> NumberForms.numeric(trimmed(text));
        case INT2VECTOR, OIDVECTOR -> vector(type.single().item().element(), trimmed(text));
        case DATE, TIME, TIMESTAMP, TIMESTAMPTZ -> TimeInput.read(type, text, zone);
        case INTERVAL -> IntervalText.read(text);
        case UUID -> uuid(text);
        default -> throw SqlError.unsupported("input of the type " + type.sqlName());
      };
    } catch (IllegalArgumentException malformed) {
      throw new SqlError(SqlState.INVALID_TEXT_REPRESENTATION, invalid(type, text), malformed);
    }
  }

  static String invalid(PgType type, String text) {
    return "invalid input syntax for type " + type.sqlName() + ": \"" + text + "\"";
  }

  private static Boolean truth(String text) {
    return switch (text) {
      case "t", "tr", "tru", "true", "y", "ye", "yes", "on", "1" -> true;
      case "f", "fa", "fal", "fals", "false", "n", "no", "of", "off", "0" -> false;
      default -> throw new IllegalArgumentException();
    };
  }

  /** Without the white space of ASCII at its ends. */
  static String trimmed(String text) {
    int start = 0;
    int end = text.length();
    while (start < end && isSpace(text.charAt(start))) start++;
    while (start < end && isSpace(text.charAt(end - 1))) end--;
    return text.substring(start, end);
  }

  private static boolean isSpace(char each) { return each == ' ' || (each >= '\t' && each <= '\r'); }

  private static List<Long> vector(PgType item, String text) {
    if (text.length() > VECTOR_LENGTH_MAX)
      throw SqlError.unsupported("a vector of more than " + VECTOR_LENGTH_MAX + " characters");
    return text.isEmpty()
        ? List.of()
        : Arrays.stream(text.split("\\s+", -1)).map(each -> NumberForms.integer(item, each)).toList();
  }

  private static UUID uuid(String text) {
    String digits = text.startsWith("{") && text.endsWith("}") ? text.substring(1, text.length() - 1) : text;
    if (!UUID_DIGITS.matcher(digits).matches()) throw new IllegalArgumentException();
    ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(digits.replace("-", "")));
    return new UUID(bytes.getLong(), bytes.getLong());
  }
}
