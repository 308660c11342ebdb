package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.HealthListener;
import io.vertikv.store.engine.ReclaimOutcome;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

/** RocksDB cannot be made to fail on request, so the failure is thrown where the engine's compactions ask for the free space. */
class CompactionFailureTest {
  private RocksDBException failure;
  private RocksEngine engine;

  @BeforeEach
  void open(@TempDir Path folder) {
    engine = RocksEngine.open(folder, RocksConfig.defaults(64 << 20), HealthListener.DEAF, () -> {
      if (failure != null) CompactionFailureTest.<RuntimeException>throwUnchecked(failure);
      return Long.MAX_VALUE;
    });
  }

  @AfterEach
  void close() { engine.close(); }

  @SuppressWarnings("unchecked")
  private static <E extends Exception> void throwUnchecked(Exception thrown) throws E { throw (E) thrown; }

  @Test
  void aFullDiskOnlyDelaysACompaction() {
    failure = FaultyRocks.NO_SPACE;

    assertDoesNotThrow(engine::compactDeleted);
    assertEquals(ReclaimOutcome.NO_ROOM, engine.giveBack());

    failure = null;
    assertEquals(ReclaimOutcome.NOTHING, engine.giveBack());
  }

  @Test
  void aFailingDiskIsThrown() {
    failure = FaultyRocks.IO;

    assertEquals(EngineFailure.Kind.IO, assertThrows(EngineFailure.class, engine::compactDeleted).kind());
    assertEquals(EngineFailure.Kind.IO, assertThrows(EngineFailure.class, engine::giveBack).kind());
  }
}
