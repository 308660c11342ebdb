package io.vertikv.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

/** What the compiler allocates for a part of a program does not grow with the parts around it. */
class CompilerAllocationTest {
  private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
  private static final int USES = 9_000;
  private final LuaSession session = new LuaSession();

  /** The statements are compiled, but do not run. The first compilation loads classes. */
  private long allocatedBytes(String statements) {
    String source = "local a local function never() " + statements + " end";
    assertEquals("", session.run(source));
    long before = THREADS.getCurrentThreadAllocatedBytes();
    session.run(source);
    return THREADS.getCurrentThreadAllocatedBytes() - before;
  }

  private void assertCostsAsMuch(String statements, String simplerStatements) {
    long bytes = allocatedBytes(statements);
    long simplerBytes = allocatedBytes(simplerStatements);
    assertTrue(bytes < simplerBytes * 3 / 2, bytes + " and " + simplerBytes);
  }

  @Test
  void anUpvalueCostsTheSameAtAnyDepth() {
    String uses = "return {" + "a,".repeat(USES) + "}";
    assertCostsAsMuch("return function() ".repeat(90) + uses + " end".repeat(90), uses);
  }

  @Test
  void anOperandCostsTheSameInAChainOfAnyLength() { assertCostsAsMuch(chains(180), chains(10)); }

  private static String chains(int operands) {
    return ("a = " + "a..".repeat(operands - 1) + "a ").repeat(USES / operands);
  }

  @Test
  void aLocalVariableHidesAnUpvalueThatWasUsedBefore() {
    assertEquals("1, 2, 1, 2", session.run("local a = 1 return (function() local b, c = a "
        + "do local a = 2 c = function() return a end end return b, c(), a, (function() local a = 2 return a end)() end)()"));
  }
}
