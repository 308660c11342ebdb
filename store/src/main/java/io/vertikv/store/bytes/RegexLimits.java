package io.vertikv.store.bytes;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What to check before RE2/J compiles a client's regular expression, beginning with its size. For any thread. */
public final class RegexLimits {
  /** Characters, with repetitions written out. RE2/J has no limit of its own. */
  public static final int SIZE_MAX = 2_000;
  public static final int COMPILED_BYTES_PER_CHAR = 256;
  private static final Pattern REPETITION = Pattern.compile("(\\)|\\\\E)?\\{(?:\\d+,)?(\\d{1,4}),?}");
  private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[a-zA-Z]*i");
  /** RE2/J 1.8 loops forever when it folds the case of U+1C80 to U+1C88. These are the ways to name one of them. */
  private static final Pattern NOT_FOLDABLE = Pattern.compile(
      "[\\u1C80-\\u1C88]|\\\\x\\{|[\\x00-\\u1C7F]-\\\\?[^\\x00-\\u1C7F]");
  /** Unicode classes and ranges beyond ASCII, for which the compiler may visit each character. */
  private static final Pattern LARGE_CLASS = Pattern.compile("\\\\[pP]|-\\\\?[^\\x00-\\x7F]");
  private static final int STEPS_PER_LARGE_CLASS = 50_000;

  private RegexLimits() {}

  public static boolean ignoresCase(String regex) { return IGNORES_CASE.matcher(regex).find(); }

  /** True if the compiler might never return. */
  public static boolean cannotFold(String regex) {
    return ignoresCase(regex) && NOT_FOLDABLE.matcher(regex).find();
  }

  public static long stepsForClasses(String regex) {
    return STEPS_PER_LARGE_CLASS * LARGE_CLASS.matcher(regex).results().count();
  }

  /** An upper bound, counted until it exceeds the limit: a repeated group counts from the pattern's start. */
  public static long size(String regex) {
    if (regex.length() > SIZE_MAX) return regex.length();
    long size = 0;
    int counted = 0;
    for (Matcher found = REPETITION.matcher(regex); size <= SIZE_MAX && found.find();) {
      int count = Math.max(1, Integer.parseInt(found.group(2)));
      size += found.start() - counted;
      size = found.group(1) == null ? size + count : (size + 1) * count;
      counted = found.end();
    }
    return size + regex.length() - counted;
  }
}
