package io.vertikv.sql.h2;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.util.Arrays;
import java.util.PrimitiveIterator;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.IntStream;

/** LIKE and regular expressions, which end when their statement is stopped. H2 calls each public method under its name with underscores. */
public final class MatchFunctions {
  /** In a parsed pattern, beside code points. */
  private static final int ANY = -1;
  private static final int ONE = -2;

  /** Java's matcher has no other way to be stopped. */
  private record Stoppable(String text, StatementScope scope) implements CharSequence {
    @Override
    public int length() { return text.length(); }

    @Override
    public char charAt(int index) {
      scope.check();
      return text.charAt(index);
    }

    @Override
    public CharSequence subSequence(int start, int end) { return text.substring(start, end); }

    @Override
    public String toString() { return text; }
  }

  private MatchFunctions() {}

  public static Boolean likeMatches(String text, String pattern, String escape) {
    return text == null || pattern == null || escape == null
        ? null
        : matches(text, parse(pattern, escape), IntUnaryOperator.identity());
  }

  public static Boolean ilikeMatches(String text, String pattern, String escape) {
    return text == null || pattern == null || escape == null
        ? null
        : matches(text, parse(pattern, escape), Character::toLowerCase);
  }

  /** A pattern for all strings that begin as those of the given one do. */
  public static String likePrefix(String pattern, String escape) {
    if (pattern == null || escape == null) return null;
    StringBuilder prefix = new StringBuilder();
    Arrays.stream(parse(pattern, escape)).takeWhile(part -> part >= 0)
        .forEach(part -> prefix.append(part == '%' || part == '_' || part == '\\' ? "\\" : "").appendCodePoint(part));
    return prefix + "%";
  }

  private static int[] parse(String pattern, String escape) {
    if (escape.codePoints().count() > 1) throw SqlState.INVALID_ESCAPE_SEQUENCE.error("invalid escape string");
    IntStream.Builder parts = IntStream.builder();
    for (PrimitiveIterator.OfInt points = pattern.codePoints().iterator(); points.hasNext();) {
      int point = points.nextInt();
      if (escape.isEmpty() || point != escape.codePointAt(0))
        parts.add(point == '%' ? ANY : point == '_' ? ONE : point);
      else if (points.hasNext()) parts.add(points.nextInt());
      else throw SqlState.INVALID_ESCAPE_SEQUENCE.error("LIKE pattern must not end with escape character");
    }
    return parts.build().toArray();
  }

  /** After a mismatch it is enough to let the last wildcard take one more character. */
  private static boolean matches(String text, int[] pattern, IntUnaryOperator fold) {
    StatementScope scope = StatementScope.current();
    int part = 0;
    int afterWildcard = -1;
    int takenUpTo = 0;
    for (int at = 0; at < text.length();) {
      int point = text.codePointAt(at);
      if (part < pattern.length && pattern[part] == ANY) {
        afterWildcard = ++part;
        takenUpTo = at;
      } else if (part < pattern.length
          && (pattern[part] == ONE || fold.applyAsInt(pattern[part]) == fold.applyAsInt(point))) {
        part++;
        at += Character.charCount(point);
      } else if (afterWildcard < 0) return false;
      else {
        scope.check();
        part = afterWildcard;
        takenUpTo = text.offsetByCodePoints(takenUpTo, 1);
        at = takenUpTo;
      }
    }
    return Arrays.stream(pattern, part, pattern.length).allMatch(left -> left == ANY);
  }

  public static Boolean regexpLike(String text, String pattern) { return regexpLike(text, pattern, ""); }

  public static Boolean regexpLike(String text, String pattern, String flags) {
    return text == null || pattern == null || flags == null ? null : matcher(text, pattern, flags).find();
  }

  public static String regexpReplace(String text, String pattern, String fresh) {
    return regexpReplace(text, pattern, fresh, "");
  }

  public static String regexpReplace(String text, String pattern, String fresh, String flags) {
    if (text == null || pattern == null || fresh == null || flags == null) return null;
    Matcher match = matcher(text, pattern, flags);
    String replacement = fresh.replace("$", "\\$").replace("\\&", "$0").replaceAll("\\\\(\\d)", "\\$$1");
    long groups = replacement.chars().filter(next -> next == '$').count();
    StringBuilder result = new StringBuilder();
    try {
      for (boolean more = true; more && match.find(); more = flags.contains("g")) {
        StatementScope.current().allow(result.length() + replacement.length() + groups * match.group().length());
        match.appendReplacement(result, replacement);
      }
    } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
      throw invalid(malformed);
    }
    return match.appendTail(result).toString();
  }

  private static Matcher matcher(String text, String pattern, String flags) {
    if (flags.chars().anyMatch(flag -> flag != 'g' && flag != 'i'))
      throw SqlError.unsupported("a flag other than g and i");
    int options = Pattern.DOTALL | (flags.contains("i") ? Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE : 0);
    StatementScope scope = StatementScope.current();
    try {
      if (scope.lastPattern == null || scope.lastPattern.flags() != options
          || !scope.lastPattern.pattern().equals(pattern))
        scope.lastPattern = Pattern.compile(pattern, options);
    } catch (PatternSyntaxException malformed) {
      throw invalid(malformed);
    }
    return scope.lastPattern.matcher(new Stoppable(text, scope));
  }

  private static SqlError invalid(RuntimeException malformed) {
    return new SqlError(SqlState.INVALID_REGULAR_EXPRESSION, "invalid regular expression: " + malformed.getMessage(),
        malformed);
  }
}
