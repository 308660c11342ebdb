package io.vertikv.store.os;

import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class SystemErrorTest {
  /** That of the locale hy_AM.ARMSCII-8. */
  @Test
  void anEncodingThatJavaLacksIsNoFailure() {
    String before = System.setProperty("native.encoding", "ARMSCII-8");
    try {
      assertFalse(SystemError.NO_SPACE.isIn("Broken pipe"));
    } finally {
      System.setProperty("native.encoding", before);
    }
  }

  @Test
  void anExceptionWithoutAMessageNamesNoError() {
    assertFalse(SystemError.NO_SPACE.isIn(null));
  }
}
