package io.vertikv.server.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class ThreadPrioritiesTest {
  private static ExecutorService thread(String name) {
    return Executors.newSingleThreadExecutor(Thread.ofPlatform().name(name).factory());
  }

  private static int niceOf(ExecutorService thread) throws Exception {
    return thread.submit(() -> ThreadPriorities.Task.read(Path.of("/proc/thread-self")).nice()).get();
  }

  @Test
  void onlyTheNamedThreadsAreLoweredAndOnlyOnce() throws Exception {
    assertTrue(ThreadPriorities.canBeLowered());
    try (ExecutorService named = thread("low (a) b, with a long name"); ExecutorService other = thread("not low")) {
      int before = niceOf(named);
      assertEquals(before, niceOf(other));
      for (int call = 0; call < 2; call++) {
        ThreadPriorities.lower(List.of("absent", "low (a)"));
        assertEquals(Math.min(19, before + ThreadPriorities.NICENESS), niceOf(named));
        assertEquals(before, niceOf(other));
      }
    }
  }
}
