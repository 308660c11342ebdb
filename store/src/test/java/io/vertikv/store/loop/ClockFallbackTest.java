package io.vertikv.store.loop;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process chooses its clock once, so the check has its own. */
@Tag("slow")
class ClockFallbackTest {
  @Test
  void anotherSystemThanLinuxGetsJavasClock(@TempDir Path folder) throws IOException, InterruptedException {
    ChildProcess.run(ChildProcess.java(folder, List.of("-Dos.name=FreeBSD"), OnAnotherSystem.class), folder);
  }

  static final class OnAnotherSystem {
    private OnAnotherSystem() {}

    public static void main(String[] arguments) {
      // The times cannot tell the clocks apart, because they are equal until the machine is suspended.
      assertFalse(SystemClock.exists());
      long beforeNanos = System.nanoTime();
      long nanos = SystemClock.nanos();
      assertTrue(beforeNanos <= nanos && nanos <= System.nanoTime());
    }
  }
}
