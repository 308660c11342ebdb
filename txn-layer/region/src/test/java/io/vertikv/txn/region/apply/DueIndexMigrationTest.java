package io.vertikv.txn.region.apply;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.region.FaultyEngine;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.TestReplicas;
import org.junit.jupiter.api.Test;

class DueIndexMigrationTest {
  private final FaultyEngine engine = new FaultyEngine(new MemoryEngine());

  @Test
  void remindersOfSeveralBatchesAreAllMoved() {
    int count = 20;
    EngineBatch old = new EngineBatch();
    for (int i = 0; i < count; i++)
      old.put(Family.TTL, new ByteWriter().u64(2).u64(100 + i).raw(bytes("k".repeat(64 << 10))).toByteArray(),
          new byte[0]);
    engine.write(old);
    DueIndexMigration.move(engine, TestReplicas.whole(2));
    assertFalse(DueIndexMigration.mayBeNeeded(engine));
    int moved = 0;
    try (EngineCursor reminders = engine.cursor(Family.TTL, RegionKeys.reminders(KeyRange.ALL), ReadTier.DISK)) {
      while (reminders.next()) moved++;
    }
    assertEquals(count, moved);
  }

  @Test
  void damageIsLeftToItsRegionButAFailedDiskEndsTheStart() {
    engine.failing.put(FaultyEngine.Call.CURSOR, EngineFailure.Kind.CORRUPTION);
    assertTrue(DueIndexMigration.mayBeNeeded(engine));
    engine.failing.put(FaultyEngine.Call.CURSOR, EngineFailure.Kind.IO);
    assertThrows(EngineFailure.class, () -> DueIndexMigration.mayBeNeeded(engine));
  }
}
