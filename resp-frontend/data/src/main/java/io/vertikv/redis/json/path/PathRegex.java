package io.vertikv.redis.json.path;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.vertikv.redis.json.value.JsonValue;
import io.vertikv.redis.json.value.JsonWork;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.store.bytes.RegexLimits;
import io.vertikv.store.bytes.RegexTokens;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** One operator {@code =~}. RE2/J does not backtrack, so a match takes at most the pattern's size times the string's length. */
final class PathRegex {
  /** Few instructions are active at each character, unless the pattern is made to be slow. */
  private static final int INSTRUCTIONS_PER_STEP = 4;
  private static final CommandError CANNOT_FOLD = new CommandError(
      "ERR JSON regular expression with (?i) cannot have \\x{...} or include the characters U+1C80 to U+1C88");
  private static final CommandError TOO_LARGE = new CommandError(
      "ERR JSON regular expression exceeds the limit of " + RegexLimits.SIZE_MAX
          + " characters, with repetitions written out");

  private final JsonWork work;
  /** Patterns may come from the document. Empty: not valid. */
  private final Map<String, Optional<Pattern>> compiled = new HashMap<>();

  PathRegex(JsonWork work) { this.work = work; }

  /** As in Redis, a pattern that is not valid matches nothing. */
  boolean matches(JsonValue string, JsonValue regex) {
    if (!string.is(JsonValue.Kind.STRING) || !regex.is(JsonValue.Kind.STRING)) return false;
    Optional<Pattern> pattern = compiled.computeIfAbsent(content(regex), this::compile);
    if (pattern.isEmpty()) return false;
    work.step((long) string.text().length() * pattern.get().programSize() / INSTRUCTIONS_PER_STEP);
    return pattern.get().matcher(content(string)).find();
  }

  private static String content(JsonValue string) { return new String(string.content(), StandardCharsets.UTF_8); }

  private Optional<Pattern> compile(String regex) {
    long size = RegexLimits.size(regex);
    if (size > RegexLimits.SIZE_MAX) throw TOO_LARGE;
    work.keep(RegexLimits.COMPILED_BYTES_PER_CHAR * size);
    if (RegexLimits.cannotFold(regex)) throw CANNOT_FOLD;
    work.step(RegexLimits.stepsForClasses(regex));
    // The limit on memory already bounds the number of long patterns, so their copies need not count as steps.
    work.reportScan(RegexLimits.copiedBytes(regex));
    try {
      return Optional.of(RegexTokens.compile(regex, Pattern::compile));
    } catch (PatternSyntaxException _) {
      return Optional.empty();
    }
  }
}
