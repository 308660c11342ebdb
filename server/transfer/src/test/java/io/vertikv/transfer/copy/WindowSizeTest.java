package io.vertikv.transfer.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WindowSizeTest {
  private static int afterCommits(WindowSize size, long millis) {
    for (int i = 0; i < 20; i++) size.committed(TimeUnit.MILLISECONDS.toNanos(millis));
    return size.commands();
  }

  private static int afterFailures(WindowSize size) {
    for (int i = 0; i < 20; i++) size.failed(size.commands());
    return size.commands();
  }

  @Test
  void onlyFailuresReduceAWindowToOneCommit() {
    WindowSize size = WindowSize.ofStandby(() -> 1);
    assertEquals(4_096, afterCommits(size, 1));
    assertEquals(512, afterCommits(size, 1_000));
    assertEquals(1, afterFailures(size));
    assertEquals(512, afterCommits(size, 1_000));
    assertEquals(1, afterFailures(size));
    assertEquals(4_096, afterCommits(size, 1));
  }

  @Test
  void windowsGrowWithTheRegionsUpToALimit() {
    assertEquals(16_000, afterCommits(WindowSize.ofStandby(() -> 1_000), 1_000));
    assertEquals(32_768, afterCommits(WindowSize.ofStandby(() -> 1_000), 1));
    assertEquals(16_384, afterCommits(WindowSize.ofStandby(() -> 500_000), 1_000));
  }

  @Test
  void aToolStaysWithinWhatARestoreHasChecked() {
    assertEquals(Applier.BATCH_COMMANDS_MAX, afterCommits(WindowSize.ofTool(), 1));
    assertEquals(16, afterCommits(WindowSize.ofTool(), 1_000));
  }
}
