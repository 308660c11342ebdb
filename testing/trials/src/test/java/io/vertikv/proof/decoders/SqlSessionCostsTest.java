package io.vertikv.proof.decoders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Here because a {@link ScratchSession} runs on the caller's thread, whose allocations can be counted, and has a small account. */
class SqlSessionCostsTest {
  @Test
  void theDigitsOfALiteralWithAnExponentCountAsMemory() {
    ScratchSession session = new ScratchSession(new ScratchStorage());
    session.run("select 1 where false and 1 in (1e131071)");
    assertEquals(SqlState.OUT_OF_MEMORY, assertThrows(SqlError.class,
        () -> session.run("select 1 where false and 1 in (1" + ", 1e131071".repeat(20) + ")")).state());
  }

  private static long allocatedBytes(String constraint, int times) {
    ScratchSession session = new ScratchSession(new ScratchStorage());
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long before = threads.getCurrentThreadAllocatedBytes();
    session.run("create table t (a int primary key" + (" " + constraint).repeat(times) + ")");
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  @ParameterizedTest
  @ValueSource(strings = {"references t", "check (a > 0)"})
  void theWorkOfADefinitionIsAtMostQuadraticInItsConstraints(String constraint) {
    assertTrue(allocatedBytes(constraint, 2) > 0, "the classes are loaded first");
    long few = allocatedBytes(constraint, 100);
    long many = allocatedBytes(constraint, 400);
    assertTrue(many < 20 * few, few + " and " + many + " bytes");
  }
}
