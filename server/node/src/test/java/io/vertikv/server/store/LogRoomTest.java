package io.vertikv.server.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.server.config.StorageConfig;
import io.vertikv.server.config.choice.SyncSetting;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class LogRoomTest {
  private static final long GIB = 1 << 30;

  private static long fileBytesMax(long setting, long disk, long free, long files) {
    StorageConfig storage = new StorageConfig(Path.of("data"), SyncSetting.ALWAYS, 1000, 64 << 20, GIB, setting, 0,
        GIB / 2, 0, 0);
    return new LogRoom(storage, GIB).bounds(disk, free, files, false).fileBytes();
  }

  @Test
  void theLogMayTakeATenthOfTheDiskUpToALimitOrWhatIsSet() {
    assertEquals(11 * GIB, fileBytesMax(0, 100 * GIB, 90 * GIB, 0));
    assertEquals(33 * GIB, fileBytesMax(0, 4000 * GIB, 2000 * GIB, 0));
    assertEquals(101 * GIB, fileBytesMax(100 * GIB, 4000 * GIB, 2000 * GIB, 0));
    assertEquals(129 * GIB, fileBytesMax(1000 * GIB, 4000 * GIB, 2000 * GIB, 0), "2,048 open files");
  }

  @Test
  void theLogGivesWayBeforeTheDiskCountsAsFull() {
    assertEquals(6 * GIB, fileBytesMax(0, 100 * GIB, 5 * GIB, 8 * GIB));
    assertEquals(0, fileBytesMax(0, 100 * GIB, GIB / 2, GIB / 4));
  }
}
