package io.vertikv.store.bytes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class RegexLimitsTest {
  @Test
  void anExpressionThatIsTooLongIsNotParsed() {
    assertEquals(4_000, RegexLimits.size("a{0}".repeat(1_000)));
  }
}
