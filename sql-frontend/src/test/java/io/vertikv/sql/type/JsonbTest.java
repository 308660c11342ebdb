package io.vertikv.sql.type;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.lang.management.ManagementFactory;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The limits, which PostgreSQL does not share. The answers are in the recorded script json.txt. */
class JsonbTest {
  private static SqlState refusal(String text) { return assertThrows(SqlError.class, () -> Jsonb.parse(text)).state(); }

  @Test
  void theDepthIsLimited() {
    String deepest = "[".repeat(JsonSpan.DEPTH_MAX) + "]".repeat(JsonSpan.DEPTH_MAX);
    assertEquals(deepest, Jsonb.parse(deepest).toString());
    assertEquals(SqlState.STATEMENT_TOO_COMPLEX, refusal("[" + deepest + "]"));
  }

  @Test
  void aShortTextDoesNotBecomeAHugeValue() {
    assertEquals(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, refusal("1e999999999"));
    assertEquals(SqlState.PROGRAM_LIMIT_EXCEEDED, refusal("[" + "1e-10000,".repeat(2_000) + "0]"));
  }

  @Test
  void theKeysOfNestedObjectsCountTogether() {
    String half = IntStream.range(0, Jsonb.KEYS_MAX / 2).mapToObj(i -> "\"" + i + "\":null")
        .collect(Collectors.joining(","));
    assertEquals(SqlState.PROGRAM_LIMIT_EXCEEDED, refusal("{" + half + ",\"\":{" + half + "}}"));
  }

  @Test
  void equalValuesHaveEqualHashes() {
    Jsonb one = Jsonb.parse("{\"b\": 10.00, \"a\": [-0.0]}");
    Jsonb other = Jsonb.parse("{\"a\": [0], \"b\": 1e1}");
    assertEquals(0, one.compareTo(other));
    assertEquals(one.hashCode(), other.hashCode());
  }

  @Test
  void theZerosOfAnExponentAreWrittenWithoutArithmetic() {
    assertEquals("[-120, 0, 0.0120, 0.00]", Jsonb.parse("[-1.2E+2, -0e9, 1.20e-2, 0e-2]").toString());
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long before = threads.getCurrentThreadAllocatedBytes();
    Jsonb longest = Jsonb.parse("1e131071");
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;
    assertEquals("1" + "0".repeat(131_071), longest.toString());
    assertTrue(allocated < 1 << 20, allocated + " bytes");
    assertEquals(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, refusal("1e131072"));
  }
}
