package io.vertikv.sql.type;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IntervalTextTest {
  /** COPY reads a value for every few bytes. */
  @ParameterizedTest
  @CsvSource({"1, 00:00:01", "1d, 1 day", "1c, 100 years", "2 MIL, 2000 years", "1us, 00:00:00.000001",
      "-1:2, -01:02:00"})
  void aShortIntervalIsReadWithLittleGarbage(String text, String written) {
    assertEquals(written, IntervalText.write(IntervalText.read(text)));
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long before = threads.getCurrentThreadAllocatedBytes();
    PgInterval again = IntervalText.read(text);
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;
    assertEquals(written, IntervalText.write(again));
    assertTrue(allocated < 900L * (text.length() + 1), allocated + " bytes");
  }
}
