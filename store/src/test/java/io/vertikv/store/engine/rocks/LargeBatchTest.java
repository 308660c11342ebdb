package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.HealthListener;
import io.vertikv.store.engine.ReadTier;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;
import org.rocksdb.TickerType;
import org.rocksdb.WriteOptions;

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

  /** A durable write takes the Java API, as all writes do where the C API is missing. */
  @Test
  void theJavaApiTakesABatchOfSomeMegabytesWithoutACopy(@TempDir Path folder) {
    EngineBatch sorted = rows(3).sorted();
    assertSame(sorted.buffer(), sorted.serialized());
    try (RocksEngine engine = RocksEngine.open(folder, RocksConfig.defaults(RocksConfig.MEMORY_BYTES_MIN),
        HealthListener.DEAF)) {
      engine.writeDurably(sorted);
      for (int row = 1; row <= 3; row++)
        assertArrayEquals(value(row), engine.get(Family.WRITE, new byte[]{(byte) row}, ReadTier.DISK));
    }
  }

  @Test
  void aHugeBatchIsSortedOnlyWhereTheHeapHasRoomAndKeepsItsBufferOnlyWhileItIsUsed() {
    EngineBatch batch = new EngineBatch();
    for (int row = 20_000; row > 0; row--)
      batch.put(Family.WRITE, new ByteWriter().u32(row / 2).finish(), new byte[900]);
    assertTrue(batch.isHuge());
    assertSame(batch, batch.sorted(new EngineBatch(), batch.sizeBytes() - 1));
    assertEquals(10_001, batch.sorted(new EngineBatch(), batch.sizeBytes()).count());

    byte[] buffer = batch.buffer();
    batch.clear();
    assertSame(buffer, batch.buffer());
    batch.put(Family.WRITE, new byte[1], new byte[1]).clear();
    assertTrue(batch.buffer().length < 1 << 20);
  }

  /** What an earlier batch has left in the buffer is not written. */
  @Test
  void sortedBatchesOfSimilarSizeShareOneBuffer(@TempDir Path folder) {
    EngineBatch sorted = new EngineBatch();
    try (RocksEngine engine = RocksEngine.open(folder, RocksConfig.defaults(RocksConfig.MEMORY_BYTES_MIN),
        HealthListener.DEAF)) {
      byte[] buffer = rows(4).sorted(sorted, 0).buffer();
      assertSame(buffer, rows(3).sorted(sorted, 0).buffer());
      engine.write(sorted);
      assertArrayEquals(value(3), engine.get(Family.WRITE, new byte[]{3}, ReadTier.DISK));
      assertNull(engine.get(Family.WRITE, new byte[]{4}, ReadTier.DISK));
    }
  }

  /** Fails if the C API no longer reaches the database or the options of a write. */
  @Test
  void aDirectWriteBypassesTheLogAndReportsAFailure(@TempDir Path folder) throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, RocksConfig.defaults(RocksConfig.MEMORY_BYTES_MIN), true);
        WriteOptions refused = new WriteOptions().setDisableWAL(true).setSync(true)) {
      assertFalse(DirectWrite.wrote(bare.parts.db, refused, rows(1)));
      assertNull(bare.parts.db.get(bare.parts.handle(Family.WRITE), new byte[]{1}));
      assertTrue(DirectWrite.wrote(bare.parts.db, bare.options.write(), rows(1)));
      assertArrayEquals(value(1), bare.parts.db.get(bare.parts.handle(Family.WRITE), new byte[]{1}));
      assertEquals(0, bare.options.statistics().getTickerCount(TickerType.WAL_FILE_BYTES));
    }
  }

  private static EngineBatch rows(int count) {
    EngineBatch batch = new EngineBatch();
    for (int row = count; row > 0; row--) batch.put(Family.WRITE, new byte[]{(byte) row}, value(row));
    return batch;
  }

  private static byte[] value(int row) { return Arrays.copyOf(new byte[]{(byte) row}, 1 << 20); }

  @Test
  void aBufferWithoutRoomForThePaddingOrWithFarTooMuchIsCopied() {
    for (int unused : List.of(5, 3_200_000)) {
      EngineBatch batch = new EngineBatch();
      batch.expect(3_500_000);
      int overhead = 7;
      batch.put(Family.META, new byte[1], new byte[batch.buffer().length - batch.sizeBytes() - overhead - unused]);
      assertEquals(batch.sizeBytes(), batch.serialized().length);
    }
  }

  @Test
  void aLargeBatchThatRocksDbRefusesIsNotTakenForWritten(@TempDir Path other) {
    try (RocksEngine refusing = RocksEngine.open(other, RocksConfig.defaults(64 << 20))) {
      EngineBatch batch = new EngineBatch();
      int firstTag = batch.sizeBytes();
      batch.put(Family.WRITE, new byte[1], new byte[DirectWrite.BYTES_MIN]).buffer()[firstTag] = 0x7E;
      assertThrows(EngineFailure.class, () -> refusing.write(batch));
    }
  }
}
