package io.vertikv.sql.h2;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.text.Tokens;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.TextForm;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PrimitiveIterator;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;
import org.h2.util.ParserUtil;
import org.h2.value.DataType;
import org.h2.value.Value;
import org.h2.value.ValueNull;

/**
 * SQL functions on strings. H2 calls each public method under its name with underscores. Most replace one of H2's, whose result
 * differs from PostgreSQL's or could fill the heap in one call.
 */
public final class TextFunctions {
  private TextFunctions() {}

  private static void allow(long length) { StatementScope.current().allow(length); }

  /** Stands around the right operand of {@code ||}. */
  public static String textOperand(Value operand) {
    if (operand.getValueType() == Value.ARRAY || DataType.isBinaryStringType(operand.getValueType()))
      throw SqlError.unsupported("|| with a bytea or an array on its right, other than a constant or a parameter,");
    String text = asText(operand);
    if (text != null) StatementScope.current().allowOperand(text.length());
    return text;
  }

  /** Stands around the arguments of H2's functions that build JSON. */
  public static Value joined(Value... arguments) {
    Value argument = only(arguments);
    StatementScope.current().allowOperand(H2Values.length(argument));
    return argument;
  }

  /** Stands around the argument of H2's aggregates that build a string. */
  public static Value aggregated(Value... arguments) {
    Value argument = only(arguments);
    StatementScope.current().allowAggregated(H2Values.length(argument) + 1);
    return argument;
  }

  /** H2 prints the arguments of a call that fails, but not variable ones, so those are used for what may be huge. */
  private static Value only(Value[] arguments) {
    if (arguments.length != 1) throw SqlState.UNDEFINED_FUNCTION.error("the function takes one argument");
    return arguments[0];
  }

  /** A cast to text. */
  public static String asText(Value... arguments) {
    Value value = only(arguments);
    if (value == ValueNull.INSTANCE) return null;
    if (DataType.isCharacterStringType(value.getValueType())) return value.getString();
    if (value.getValueType() == Value.BOOLEAN) return Boolean.toString(value.getBoolean());
    allow(H2Values.length(value));
    ColumnType type = H2Values.typeOf(value.getType());
    Object plain = H2Values.toJava(value, type, null);
    return TextForm.write(type, plain, plain instanceof OffsetDateTime time ? time.getOffset() : ZoneOffset.UTC);
  }

  /** @param arguments the array, the separator, and optionally the text for nulls */
  public static String arrayToString(Value... arguments) {
    if (arguments.length != 2 && arguments.length != 3)
      throw SqlState.UNDEFINED_FUNCTION.error("array_to_string takes two or three arguments");
    Value array = arguments[0];
    String forNull = arguments.length == 2 ? null : asText(arguments[2]);
    if (array == ValueNull.INSTANCE) return null;
    allow(H2Values.length(array));
    return concatWs(asText(arguments[1]), Arrays.stream(array.convertToAnyArray(null).getList())
        .map(each -> each == ValueNull.INSTANCE ? forNull : asText(each)).toArray(String[]::new));
  }

  public static String upper(String text) { return mapped(text, Character::toUpperCase); }

  public static String lower(String text) { return mapped(text, Character::toLowerCase); }

  public static String translate(String text, String old, String fresh) {
    if (old == null || fresh == null) return null;
    Map<Integer, Integer> changes = new HashMap<>();
    PrimitiveIterator.OfInt replacements = fresh.codePoints().iterator();
    old.codePoints().forEach(point -> changes.putIfAbsent(point, replacements.hasNext() ? replacements.nextInt() : -1));
    return mapped(text, point -> changes.getOrDefault(point, point));
  }

  /** @param change gives a negative number to drop a character */
  private static String mapped(String text, IntUnaryOperator change) {
    if (text == null) return null;
    allow(text.length());
    StringBuilder result = new StringBuilder(text.length());
    text.codePoints().map(change).filter(point -> point >= 0).forEach(result::appendCodePoint);
    return result.toString();
  }

  /** This and the following functions count characters, where H2's count UTF-16 units. */
  public static Integer length(Value value) {
    if (value == ValueNull.INSTANCE) return null;
    return value.getValueType() == Value.VARBINARY ? value.getBytesNoCopy().length : count(asText(value));
  }

  public static Integer charLength(Value value) { return length(value); }

  private static int count(String text) { return text.codePointCount(0, text.length()); }

  public static String substr(Value text, int from) { return substr(text, from, Integer.MAX_VALUE); }

  public static String substr(Value text, int from, int length) {
    if (text.getValueType() == Value.VARBINARY) throw SqlError.unsupported("a substring of a bytea");
    if (length < 0) throw SqlState.SUBSTRING_ERROR.error("negative substring length not allowed");
    return text == ValueNull.INSTANCE ? null : slice(asText(text), from - 1L, from - 1L + length);
  }

  public static String textLeft(String text, int length) {
    return text == null ? null : slice(text, 0, length < 0 ? count(text) + length : length);
  }

  public static String textRight(String text, int length) {
    return text == null ? null : slice(text, length < 0 ? -(long) length : count(text) - length, text.length());
  }

  private static String slice(String text, long from, long to) {
    allow(text.length());
    int count = count(text);
    return text.substring(text.offsetByCodePoints(0, Math.clamp(from, 0, count)),
        text.offsetByCodePoints(0, Math.clamp(to, 0, count)));
  }

  public static String concat(String... parts) { return concatWs("", parts); }

  public static String concatWs(String separator, String... parts) {
    if (separator == null) return null;
    List<String> present = Arrays.stream(parts).filter(Objects::nonNull).toList();
    allow(present.stream().mapToLong(part -> (long) part.length() + separator.length()).sum());
    return String.join(separator, present);
  }

  public static String repeat(String text, int times) {
    if (text == null) return null;
    allow((long) text.length() * times);
    return text.repeat(Math.max(0, times));
  }

  public static String lpad(String text, int length) { return lpad(text, length, " "); }

  public static String lpad(String text, int length, String fill) {
    return text == null || fill == null ? null : padding(length - count(text), fill) + slice(text, 0, length);
  }

  public static String rpad(String text, int length) { return rpad(text, length, " "); }

  public static String rpad(String text, int length, String fill) {
    return text == null || fill == null ? null : slice(text, 0, length) + padding(length - count(text), fill);
  }

  private static String padding(int length, String fill) {
    return fill.isEmpty() ? "" : slice(repeat(fill, Math.ceilDiv(length, count(fill))), 0, length);
  }

  public static String replace(String text, String old, String fresh) {
    if (text == null || old == null || fresh == null) return null;
    if (old.isEmpty()) return text;
    long length = text.length();
    for (int at = text.indexOf(old); at >= 0; at = text.indexOf(old, at + old.length()))
      length += fresh.length() - old.length();
    allow(length);
    return text.replace(old, fresh);
  }

  public static String quoteIdent(String name) {
    if (name == null) return null;
    allow(2L * name.length());
    return ParserUtil.isSimpleIdentifier(name, false, true) ? name : Tokens.quoted(name);
  }

  public static String splitPart(String text, String separator, int number) {
    if (text == null || separator == null) return null;
    if (number == 0) throw SqlState.INVALID_PARAMETER_VALUE.error("field position must not be zero");
    String[] parts = separator.isEmpty() ? new String[]{text} : text.split(Pattern.quote(separator), -1);
    int at = number > 0 ? number - 1 : parts.length + number;
    return at >= 0 && at < parts.length ? parts[at] : "";
  }

  public static Integer strpos(String text, String part) {
    if (text == null || part == null) return null;
    int at = text.indexOf(part);
    return at < 0 ? 0 : text.codePointCount(0, at) + 1;
  }

  public static String md5(String text) throws NoSuchAlgorithmException {
    return text == null
        ? null
        : HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(text.getBytes(UTF_8)));
  }
}
