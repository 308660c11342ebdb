package io.vertikv.sql.type;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertx.core.buffer.Buffer;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class BinaryFormTest {
  private static final ColumnType NUMERIC = PgType.NUMERIC.single();

  private static Object read(int weight, int scale, int... groups) {
    Buffer bytes = Buffer.buffer().appendUnsignedShort(groups.length).appendShort((short) weight).appendShort((short) 0)
        .appendUnsignedShort(scale);
    for (int group : groups) bytes.appendUnsignedShort(group);
    return BinaryForm.read(NUMERIC, bytes.getBytes());
  }

  @Test
  void aNumericIsReadAsItWasWritten() {
    for (String text : List.of("0", "0.000", "-1", "10000", "100000000.00001", "-0.000000012",
        "12345678901234567890123.456789")) {
      Buffer bytes = Buffer.buffer();
      BinaryForm.write(NUMERIC, new BigDecimal(text), bytes);
      assertEquals(new BigDecimal(text), BinaryForm.read(NUMERIC, bytes.getBytes()));
    }
  }

  @Test
  void digitsBeyondTheScaleAreCutOffButChecked() {
    assertEquals(new BigDecimal("1.23"), read(0, 2, 1, 2399, 9999));
    assertEquals(new BigDecimal("0.00"), read(-3, 2, 9999));
    assertEquals(SqlState.INVALID_BINARY_REPRESENTATION,
        assertThrows(SqlError.class, () -> read(0, 0, 1, 10_000)).state());
  }

  /** Reading group by group allocates 9 GB here. */
  @Test
  void theLongestNumericIsReadWithoutQuadraticWork() {
    int[] groups = new int[0xFFFF];
    Arrays.fill(groups, 9999);
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long before = threads.getCurrentThreadAllocatedBytes();
    Object number = read(Short.MAX_VALUE, 0, groups);
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;
    assertTrue(allocated < 128 << 20, allocated + " bytes");
    assertEquals(new BigDecimal(BigInteger.TEN.pow(NumberRanges.WHOLE_DIGITS_MAX).subtract(BigInteger.ONE)), number);
  }
}
