package io.vertikv.server.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.Test;

class DiskWatchTest {
  private static final long MIB = 1 << 20;

  @Test
  void itSaysWhatIsMissingAndFromWhereOnDataIsTakenAgain() {
    DiskWatch watch = new DiskWatch(256 * MIB, () -> false);
    watch.seen(256 * MIB);
    assertNull(watch.lacking());
    watch.seen(255 * MIB);
    assertEquals("255 MiB are free, less than disk.free-min, which is 256 MiB.", watch.lacking());
    watch.seen(260 * MIB);
    assertEquals("260 MiB are free, writes resume when 288 MiB are free.", watch.lacking());
    watch.seen(288 * MIB);
    assertNull(watch.lacking());
  }
}
