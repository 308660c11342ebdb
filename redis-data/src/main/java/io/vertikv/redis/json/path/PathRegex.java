package io.vertikv.redis.json.path;

import com.google.re2j.PatternSyntaxException;
import io.vertikv.redis.json.value.JsonValue;
import io.vertikv.redis.json.value.JsonWork;
import io.vertikv.redis.reply.CommandError;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One operator {@code =~}. RE2/J does not backtrack, so a match takes at most the pattern's size times the string's length. */
final class PathRegex {
  /** Characters, with repetitions written out. RE2/J has no limit of its own. */
  private static final int SIZE_MAX = 2_000;
  private static final int COMPILED_BYTES_PER_CHAR = 256;
  /** Few instructions are active at each character, unless the pattern is made to be slow. */
  private static final int INSTRUCTIONS_PER_STEP = 4;
  private static final Pattern REPETITION = Pattern.compile("(\\)|\\\\E)?\\{(?:\\d+,)?(\\d{1,4}),?}");
  private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[a-zA-Z]*i");
  /** RE2/J 1.8 loops forever when it folds the case of U+1C80 to U+1C88. These are the ways to name one of them. */
  private static final Pattern NOT_FOLDABLE = Pattern.compile(
      "[\\u1C80-\\u1C88]|\\\\x\\{|[\\x00-\\u1C7F]-\\\\?[^\\x00-\\u1C7F]");
  /** Unicode classes and ranges beyond ASCII, for which the compiler may visit each character. */
  private static final Pattern LARGE_CLASS = Pattern.compile("\\\\[pP]|-\\\\?[^\\x00-\\x7F]");
  private static final int STEPS_PER_LARGE_CLASS = 50_000;
  private static final CommandError CANNOT_FOLD = new CommandError(
      "ERR JSON regular expression with (?i) cannot have \\x{...} or include the characters U+1C80 to U+1C88");
  private static final CommandError TOO_LARGE = new CommandError(
      "ERR JSON regular expression exceeds the limit of " + SIZE_MAX + " characters, with repetitions written out");

  private final JsonWork work;
  /** Patterns may come from the document. Empty: not valid. */
  private final Map<String, Optional<com.google.re2j.Pattern>> compiled = new HashMap<>();

  PathRegex(JsonWork work) { this.work = work; }

  /** As in Redis, a pattern that is not valid matches nothing. */
  boolean matches(JsonValue string, JsonValue regex) {
    if (!string.is(JsonValue.Kind.STRING) || !regex.is(JsonValue.Kind.STRING)) return false;
    Optional<com.google.re2j.Pattern> pattern = compiled.computeIfAbsent(content(regex), this::compile);
    if (pattern.isEmpty()) return false;
    work.step((long) string.text().length() * pattern.get().programSize() / INSTRUCTIONS_PER_STEP);
    return pattern.get().matcher(content(string)).find();
  }

  private static String content(JsonValue string) { return new String(string.content(), StandardCharsets.UTF_8); }

  private Optional<com.google.re2j.Pattern> compile(String regex) {
    work.keep(COMPILED_BYTES_PER_CHAR * size(regex));
    if (IGNORES_CASE.matcher(regex).find() && NOT_FOLDABLE.matcher(regex).find()) throw CANNOT_FOLD;
    work.step(STEPS_PER_LARGE_CLASS * LARGE_CLASS.matcher(regex).results().count());
    try {
      return Optional.of(com.google.re2j.Pattern.compile(regex));
    } catch (PatternSyntaxException _) {
      return Optional.empty();
    }
  }

  /** An upper bound: a repeated group counts as if it began where the pattern does. */
  private static long size(String regex) {
    if (regex.length() > SIZE_MAX) throw TOO_LARGE;
    long size = 0;
    int counted = 0;
    for (Matcher found = REPETITION.matcher(regex); size <= SIZE_MAX && found.find();) {
      int count = Math.max(1, Integer.parseInt(found.group(2)));
      size += found.start() - counted;
      size = found.group(1) == null ? size + count : (size + 1) * count;
      counted = found.end();
    }
    size += regex.length() - counted;
    if (size > SIZE_MAX) throw TOO_LARGE;
    return size;
  }
}
