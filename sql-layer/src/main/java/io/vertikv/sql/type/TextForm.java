package io.vertikv.sql.type;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.regex.Pattern;

/** Values as PostgreSQL writes and reads them as text. */
public final class TextForm {
  /** As in the engine. It keeps a short text such as 1e999999999 from becoming a long number. */
  static final int NUMERIC_DIGITS_MAX = 100_000;
  private static final int PLAIN_EXPONENT_MIN = -4;
  private static final int FLOAT4_DIGITS = 6;
  private static final int FLOAT8_DIGITS = 15;
  private static final Pattern PLAIN_ELEMENT = Pattern.compile("(?i)(?!null$)[^\\s{},\"\\\\]+");
  private static final Pattern FLOAT = Pattern.compile("[-+]?(\\d+\\.?\\d*+|\\.\\d+)([eE][-+]?\\d+)?");

  private TextForm() {}

  /** @throws SqlError if the bytes are not UTF-8, or contain a zero */
  public static String utf8(byte[] bytes) {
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
    if (!type.array()) return write(type.element(), value, zone);
    StringJoiner elements = new StringJoiner(",", "{", "}");
    for (Object element : (List<?>) value)
      elements.add(element == null ? "NULL" : quoteElement(write(type.element(), element, zone)));
    return elements.toString();
  }

  private static String quoteElement(String text) {
    return PLAIN_ELEMENT.matcher(text).matches() ? text : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  private static String write(PgType type, Object value, ZoneId zone) {
    return switch (type) {
      case BOOL -> (Boolean) value ? "t" : "f";
      case BYTEA -> "\\x" + HexFormat.of().formatHex((byte[]) value);
      case FLOAT4 -> floating(Float.toString(((Double) value).floatValue()), FLOAT4_DIGITS);
      case FLOAT8 -> floating(value.toString(), FLOAT8_DIGITS);
      case NUMERIC -> bounded((BigDecimal) value).toPlainString();
      case DATE, TIME, TIMESTAMP, TIMESTAMPTZ -> TimeText.write(value, zone);
      default -> value.toString();
    };
  }

  private static String floating(String shortest, int plainDigits) {
    if (!Character.isDigit(shortest.charAt(shortest.length() - 1))) return shortest;
    BigDecimal number = new BigDecimal(shortest).stripTrailingZeros();
    int exponent = number.precision() - number.scale() - 1;
    if (exponent >= PLAIN_EXPONENT_MIN && exponent < plainDigits) return number.toPlainString();
    return number.movePointLeft(exponent).toPlainString() + String.format(Locale.ROOT, "e%+03d", exponent);
  }

  static BigDecimal bounded(BigDecimal number) {
    if (Math.abs((long) number.scale()) <= NUMERIC_DIGITS_MAX) return number;
    throw SqlState.NUMERIC_VALUE_OUT_OF_RANGE.error("value overflows numeric format");
  }

  /** @param zone of a timestamp that names none */
  public static Object read(ColumnType type, String text, ZoneId zone) {
    if (!type.array()) return read(type.element(), text, zone);
    return elements(text).stream().map(each -> each == null ? null : read(type.element(), each, zone)).toList();
  }

  private static Object read(PgType type, String text, ZoneId zone) {
    try {
      return switch (type) {
        case TEXT, VARCHAR, BPCHAR, NAME, JSON, JSONB -> text;
        case BOOL -> truth(text.strip().toLowerCase(Locale.ROOT));
        case BYTEA -> bytes(text);
        case INT2, INT4, INT8 -> integer(type, text.strip());
        case FLOAT4, FLOAT8 -> floating(text.strip());
        case NUMERIC -> bounded(new BigDecimal(digits(text.strip())));
        case DATE, TIME, TIMESTAMP, TIMESTAMPTZ -> TimeText.read(type, text.strip(), zone);
        case UUID -> uuid(text.strip());
      default -> throw SqlError.unsupported("SKELETON");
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
      case "t", "true", "y", "yes", "on", "1" -> true;
      case "f", "false", "n", "no", "off", "0" -> false;
      default -> throw new IllegalArgumentException();
    };
  }

  /** Reading a number takes quadratic time. */
  private static String digits(String text) {
    if (text.length() <= NUMERIC_DIGITS_MAX) return text;
    throw SqlState.NUMERIC_VALUE_OUT_OF_RANGE.error("a number has more than " + NUMERIC_DIGITS_MAX + " digits");
  }

  private static Long integer(PgType type, String text) {
    BigInteger number = new BigInteger(digits(text));
    if (number.bitLength() < type.length() * Byte.SIZE) return number.longValue();
    throw SqlState.NUMERIC_VALUE_OUT_OF_RANGE
        .error("value \"" + text + "\" is out of range for type " + type.sqlName());
  }

  private static Double floating(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "nan" -> Double.NaN;
      case "infinity", "+infinity", "inf" -> Double.POSITIVE_INFINITY;
      case "-infinity", "-inf" -> Double.NEGATIVE_INFINITY;
      default -> {
        if (!FLOAT.matcher(digits(text)).matches()) throw new IllegalArgumentException();
        yield Double.valueOf(text);
      }
    };
  }

  private static UUID uuid(String text) {
    ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(text.replaceAll("[-{}]", "")));
    if (bytes.remaining() != PgType.UUID.length()) throw new IllegalArgumentException();
    return new UUID(bytes.getLong(), bytes.getLong());
  }

  /** The hex format, or the older one with octal escapes. */
  private static byte[] bytes(String text) {
    if (text.startsWith("\\x")) return HexFormat.of().parseHex(text, 2, text.length());
    String raw = new String(text.getBytes(UTF_8), ISO_8859_1);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (int i = 0; i < raw.length(); i++) {
      if (raw.charAt(i) != '\\') bytes.write(raw.charAt(i));
      else if (raw.startsWith("\\", i + 1)) bytes.write(raw.charAt(++i));
      else if (i + 3 >= raw.length()) throw new IllegalArgumentException();
      else {
        bytes.write(Integer.parseUnsignedInt(raw, i + 1, i + 4, 8));
        i += 3;
      }
    }
    return bytes.toByteArray();
  }

  /** The texts in an array of one dimension; null for NULL. */
  public static List<String> elements(String literal) {
    String text = literal.strip();
    if (!text.startsWith("{") || !text.endsWith("}")) throw malformedArray(literal);
    List<String> elements = new ArrayList<>();
    if (text.substring(1, text.length() - 1).isBlank()) return elements;
    StringBuilder element = new StringBuilder();
    boolean quoted = false;
    boolean inQuotes = false;
    for (int i = 1; i < text.length(); i++) {
      char next = text.charAt(i);
      if (next == '\\' && i + 2 < text.length()) element.append(text.charAt(++i));
      else if (next == '"') {
        inQuotes = !inQuotes;
        quoted = true;
      } else if (inQuotes) element.append(next);
      else if (next == '{') throw SqlError.unsupported("an array of several dimensions");
      else if (next == ',' || i == text.length() - 1) {
        String whole = quoted ? element.toString() : element.toString().strip();
        elements.add(!quoted && whole.equalsIgnoreCase("null") ? null : whole);
        element.setLength(0);
        quoted = false;
      } else if (next != ' ' || !quoted && !element.isEmpty()) element.append(next);
    }
    if (inQuotes) throw malformedArray(literal);
    return elements;
  }

  private static SqlError malformedArray(String text) {
    return SqlState.INVALID_TEXT_REPRESENTATION.error("malformed array literal: \"" + text + "\"");
  }
}
