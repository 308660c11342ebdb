package io.vertikv.sql.type;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NumberFormsTest {
  /** Java writes the first three as 1.0E23, 4.9E-324 and 9.9E-324. */
  @ParameterizedTest
  @ValueSource(strings = {"9.999999999999999e+22", "5e-324", "1e-323", "1.5e-323", "1e+24", "1.2345678901234568e+18",
      "1.7976931348623157e+308", "2.225073858507201e-308"})
  void aDoubleHasItsShortestTextAndLittleGarbage(String text) {
    double value = Double.parseDouble(text);
    assertEquals(text, NumberForms.write(value, false));
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long before = threads.getCurrentThreadAllocatedBytes();
    assertEquals(text, NumberForms.write(value, false));
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;
    assertTrue(allocated < 1024L * text.length(), allocated + " bytes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1e-45", "3e-45", "1e-44", "1.1e-44", "3.4028235e+38", "1.6777216e+07"})
  void aFloatHasItsShortestText(String text) { assertEquals(text, NumberForms.write(Float.parseFloat(text), true)); }
}
