package io.vertikv.store.bytes;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What to check before RE2/J compiles a client's regular expression, beginning with its size. For any thread. */
public final class RegexLimits {
  /** Characters, with repetitions written out. RE2/J has no limit of its own. */
  public static final int SIZE_MAX = 2_000;
  public static final int COMPILED_BYTES_PER_CHAR = 256;
  private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[a-zA-Z]*i");
  /** RE2/J 1.8 loops forever when it folds the case of U+1C80 to U+1C88. These are the ways to name one of them. */
  private static final Pattern NOT_FOLDABLE = Pattern.compile(
      "[\\u1C80-\\u1C88]|\\\\x\\{|[\\x00-\\u1C7F]-\\\\?[^\\x00-\\u1C7F]");
  /** Unicode classes and ranges beyond ASCII, for which the compiler may visit each character. */
  private static final Pattern LARGE_CLASS = Pattern.compile("\\\\[pP]|-\\\\?[^\\x00-\\x7F]");
  private static final int STEPS_PER_LARGE_CLASS = 50_000;

  private RegexLimits() {}

  /**
   * How many bytes {@link RegexTokens#compile} may copy. RE2/J copies a literal, as an array of ints, for each character that it appends
   * to it, and the rest of the pattern for each bracket. A pattern with alternatives is compiled twice.
   */
  public static long copiedBytes(String regex) {
    return (long) Integer.BYTES * regex.length() * regex.length();
  }

  public static boolean ignoresCase(String regex) { return IGNORES_CASE.matcher(regex).find(); }

  /** True if the compiler might never return. */
  public static boolean cannotFold(String regex) {
    return ignoresCase(regex) && NOT_FOLDABLE.matcher(regex).find();
  }

  public static long stepsForClasses(String regex) {
    return STEPS_PER_LARGE_CLASS * LARGE_CLASS.matcher(regex).results().count();
  }

  /** Counted until it exceeds the limit. Each further copy of a single character or class counts as one. */
  public static long size(String regex) {
    if (regex.length() > SIZE_MAX) return regex.length();
    Deque<Long> groupStarts = new ArrayDeque<>();
    long size = 0;
    // The size of what a repetition in this place would copy.
    long operand = 0;
    for (Matcher token = RegexTokens.of(regex); size <= SIZE_MAX && token.find();) {
      String text = token.group();
      String count = token.group("count");
      long added = count == null ? text.length() : 1 + (operand * Math.max(0, Integer.parseInt(count) - 1));
      if (text.equals("(")) groupStarts.push(size);
      size += added;
      if (count != null || token.group("modifier") != null) operand += added;
      else operand = text.equals(")") && !groupStarts.isEmpty() ? size - groupStarts.pop() : 1;
    }
    return size;
  }
}
