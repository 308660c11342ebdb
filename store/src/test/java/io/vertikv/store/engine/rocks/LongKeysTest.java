package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.ReclaimOutcome;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tables that begin and end with keys of a megabyte, as those of a set with such members do. */
class LongKeysTest {
  private static final int KEY_BYTES = 1 << 20;
  private static final int TABLES = 6;

  @TempDir
  private Path folder;

  /** They differ only in their last byte, so their tables have equal bounds once those are shortened. */
  private static byte[] key(int number) {
    byte[] key = new byte[KEY_BYTES];
    key[KEY_BYTES - 1] = (byte) number;
    return key;
  }

  private RocksEngine withATableForEachKey() {
    RocksEngine engine = RocksEngine.open(folder, RocksConfig.defaults(256 << 20));
    for (int i = 0; i < TABLES; i++) {
      engine.write(new EngineBatch().put(Family.WRITE, key(i), new byte[1]));
      engine.flush();
    }
    return engine;
  }

  @Test
  void aLookAtTheTablesDoesNotCopyTheirKeysIntoTheHeap() {
    try (RocksEngine engine = withATableForEachKey()) {
      ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
      engine.approximateKeys(Family.TTL, KeyRange.ALL);
      long before = threads.getCurrentThreadAllocatedBytes();
      engine.compactDeleted();
      assertTrue(engine.approximateKeys(Family.WRITE, KeyRange.ALL) > 0);
      long allocated = threads.getCurrentThreadAllocatedBytes() - before;
      assertTrue(allocated < TABLES * KEY_BYTES, allocated + " bytes");
    }
  }

  @Test
  @Tag("slow")
  void reclaimingDropsNoLiveKeyAndRevivesNoDeletedOne() {
    try (RocksEngine engine = withATableForEachKey()) {
      for (int deleted : List.of(0, 3, 5)) {
        engine.write(new EngineBatch().delete(Family.WRITE, key(deleted)));
        for (int steps = 0; engine.giveBack() != ReclaimOutcome.NOTHING; steps++) assertTrue(steps < 100);
      }
      List<Integer> left = new ArrayList<>();
      try (EngineCursor cursor = engine.cursor(Family.WRITE, KeyRange.ALL, ReadTier.DISK)) {
        while (cursor.next()) left.add((int) cursor.key()[KEY_BYTES - 1]);
      }
      assertEquals(List.of(1, 2, 4), left);
    }
  }
}
