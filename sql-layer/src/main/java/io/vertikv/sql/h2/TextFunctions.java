package io.vertikv.sql.h2;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.text.Tokens;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.h2.util.ParserUtil;
import org.h2.value.DataType;
import org.h2.value.Value;

/**
 * SQL functions on strings. H2 calls each public method under its name with underscores. Most replace one of H2's, whose result
 * could fill the heap in one call.
 */
public final class TextFunctions {
  private TextFunctions() {}

  private static void allow(long length) { StatementScope.current().allow(length); }

  /** Stands around the right operand of {@code ||}. */
  public static String textOperand(Value operand) {
    if (operand.getValueType() == Value.ARRAY || DataType.isBinaryStringType(operand.getValueType()))
      throw SqlError.unsupported("|| with a bytea or an array on its right, other than a constant or a parameter,");
    String text = operand.getValueType() == Value.BOOLEAN
        ? Boolean.toString(operand.getBoolean())
        : operand.getString();
    if (text != null) StatementScope.current().allowOperand(text.length());
    return text;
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
    return text == null || fill == null ? null : padding(length - text.length(), fill) + cut(text, length);
  }

  public static String rpad(String text, int length) { return rpad(text, length, " "); }

  public static String rpad(String text, int length, String fill) {
    return text == null || fill == null ? null : cut(text, length) + padding(length - text.length(), fill);
  }

  private static String cut(String text, int length) { return text.substring(0, Math.clamp(length, 0, text.length())); }

  private static String padding(int length, String fill) {
    return fill.isEmpty() ? "" : cut(repeat(fill, Math.ceilDiv(length, fill.length())), length);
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
    return text == null || part == null ? null : text.indexOf(part) + 1;
  }

  public static String md5(String text) throws NoSuchAlgorithmException {
    return text == null
        ? null
        : HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(text.getBytes(UTF_8)));
  }
}
