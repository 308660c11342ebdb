package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.HealthListener;
import io.vertikv.store.engine.ReadTier;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LargeBatchTest {
  private static final int ROWS = 20;

  @Test
  void aLargeBatchIsWrittenFromItsOwnBuffer(@TempDir Path folder) {
    EngineBatch batch = new EngineBatch();
    batch.expect((ROWS + 1) << 20);
    for (int row = ROWS; row > 0; row--) batch.put(Family.WRITE, new byte[]{(byte) row}, value(row));
    batch.delete(Family.WRITE, new byte[]{1});
    assertSame(batch.serialized(), batch.sorted().serialized());
    try (RocksEngine engine = RocksEngine.open(folder, RocksConfig.defaults(RocksConfig.MEMORY_BYTES_MIN),
        HealthListener.DEAF)) {
      engine.write(batch);
      assertNull(engine.get(Family.WRITE, new byte[]{1}, ReadTier.DISK));
      for (int row = 2; row <= ROWS; row++)
        assertArrayEquals(value(row), engine.get(Family.WRITE, new byte[]{(byte) row}, ReadTier.DISK));
    }
  }

  /** What an earlier batch has left in the buffer lies in the padding. */
  @Test
  void sortedBatchesOfSimilarSizeShareOneBuffer(@TempDir Path folder) {
    EngineBatch sorted = new EngineBatch();
    try (RocksEngine engine = RocksEngine.open(folder, RocksConfig.defaults(RocksConfig.MEMORY_BYTES_MIN),
        HealthListener.DEAF)) {
      byte[] buffer = rows(4).sorted(sorted).buffer();
      assertSame(buffer, rows(3).sorted(sorted).buffer());
      engine.write(sorted);
      assertArrayEquals(value(3), engine.get(Family.WRITE, new byte[]{3}, ReadTier.DISK));
      assertNull(engine.get(Family.WRITE, new byte[]{4}, ReadTier.DISK));
    }
  }

  private static EngineBatch rows(int count) {
    EngineBatch batch = new EngineBatch();
    for (int row = count; row > 0; row--) batch.put(Family.WRITE, new byte[]{(byte) row}, value(row));
    return batch;
  }

  private static byte[] value(int row) { return Arrays.copyOf(new byte[]{(byte) row}, 1 << 20); }
}
