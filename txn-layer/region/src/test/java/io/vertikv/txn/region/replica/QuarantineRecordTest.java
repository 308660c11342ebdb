package io.vertikv.txn.region.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QuarantineRecordTest {
  private final MemoryEngine engine = new MemoryEngine();

  @Test
  void theRecordIsPinnedAndComesBackUntilItIsLifted() {
    QuarantineRecord found = new QuarantineRecord(7, 21, 5, "1.0", "bad\n  at x");
    EngineBatch batch = new EngineBatch();
    found.put(batch);
    engine.write(batch);
    byte[] record = engine.get(Family.META, new ByteWriter().u8('q').u64(7).toByteArray(), ReadTier.DISK);
    assertEquals("01" + "0000000000000015" + "0000000000000005" + "03312e30" + "0a6261640a202061742078",
        HexFormat.of().formatHex(record));
    assertEquals(Optional.of(found), QuarantineRecord.read(engine, 7));
    assertEquals("bad", found.reason());
    EngineBatch lifted = new EngineBatch();
    QuarantineRecord.lift(7, lifted);
    engine.write(lifted);
    assertTrue(QuarantineRecord.all(engine).isEmpty());
  }

  @Test
  void theEvidenceSaysWhatWasThrownWhereAndWhy() {
    String evidence = QuarantineRecord
        .evidence(new IllegalStateException("outer", new IllegalArgumentException("inner")));
    assertTrue(evidence.startsWith("java.lang.IllegalStateException: outer\n"), evidence);
    assertTrue(evidence.contains("inner") && evidence.contains(getClass().getSimpleName()), evidence);
  }

  @Test
  void aRecordOfAnUnknownVersionIsRefused() {
    MemoryEngine engine = new MemoryEngine();
    engine.write(new EngineBatch().put(Family.META, QuarantineRecord.record(7).start(), new byte[]{2}));
    String message = assertThrows(MalformedBytes.class, () -> QuarantineRecord.all(engine)).getMessage();
    assertTrue(message.contains("version 2"), message);
  }
}
