package io.vertikv.redis.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import com.sun.management.ThreadMXBean;
import io.vertikv.store.bytes.RegexLimits;
import io.vertikv.store.bytes.RegexTokens;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Here because the module of {@link RegexLimits} does not have RE2/J. */
class RegexSizeTest {
  private static final List<String> PARTS = List.of("a", "b{30}", "{30}", "{0,30}", "{30,}", "{030}", "(", "(?:", ")",
      "){30}", "(c{30}", "(?s)", "[", "[^", "]", "[:alpha:]", "!-", "\\", "\\Q", "\\E", "\\x41", "\\d", "-", "|", "*",
      "?");

  @ParameterizedTest
  @ValueSource(strings = {"^([0-9a-f]){8}-([0-9a-f]){4}-([0-9a-f]){4}-([0-9a-f]){4}-([0-9a-f]){12}$",
      "^(\\w|-){1,64}@(\\w+\\.){1,8}[a-z]{2,63}$", "[a-z0-9]{1000}", "a{900}\\){900}"})
  void consecutiveRepetitionsAddUp(String regex) { assertTrue(RegexLimits.size(regex) <= RegexLimits.SIZE_MAX); }

  @ParameterizedTest
  @ValueSource(strings = {"(a{99}(b)){99}", "(a{99}[(]){99}", "(a{99}[](]){99}", "(a{99}\\(){99}", "(a{99}\\Q(\\E){99}",
      "(a{99}[[:alpha:](]){99}", "[!-[:alpha:](a{99}){99}]", "a{99}(?i){99}", "(a{99})*\\Q\\E{99}"})
  void nestedRepetitionsMultiply(String regex) {
    assertTrue(Pattern.compile(regex).programSize() > RegexLimits.SIZE_MAX);
    assertTrue(RegexLimits.size(regex) > RegexLimits.SIZE_MAX);
  }

  @Test
  void theSizeBoundsTheCompiledProgram() {
    int patterns = Integer.getInteger("patterns", 20_000);
    int invalid = 0;
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < patterns; i++) {
      String regex = random.ints(random.nextInt(1, 9), 0, PARTS.size()).mapToObj(PARTS::get)
          .collect(Collectors.joining());
      long size = RegexLimits.size(regex);
      if (size > RegexLimits.SIZE_MAX) continue;
      try {
        assertTrue(RegexTokens.compile(regex, Pattern::compile).programSize() <= 3 * (size + 1), regex);
      } catch (PatternSyntaxException _) {
        assertThrows(PatternSyntaxException.class, () -> Pattern.compile(regex), regex);
        invalid++;
      }
    }
    assertTrue(invalid < 0.9 * patterns, invalid + " are not valid");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "[a]", "(a)", "\u4e00"})
  void theCompilersCopiesAreReportedAsWork(String part) {
    JsonStore store = new JsonStore();
    store.run("JSON.SET", "k", "$", "[\"b\"]");
    String path = "$[?(@ =~ 'b|" + part.repeat(1_900 / part.length()) + "')]";
    assertEquals("[\"b\"]", store.text("JSON.GET", "k", path));
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long before = threads.getCurrentThreadAllocatedBytes();
    store.run("JSON.GET", "k", path);
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;
    // A row stands for a pass over 1 KiB.
    assertTrue(allocated < 2048 * store.tx.work().rows, allocated + " bytes, " + store.tx.work().rows + " rows");
  }
}
