package io.vertikv.txn.region;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.vertikv.placement.ids.IdOutcome;
import io.vertikv.placement.ids.RequestKey;
import io.vertikv.proof.doubles.engine.MemoryEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The placement group of a store with {@code sync = never}. */
class SyncedIdGrantTest {
  @TempDir
  Path folder;

  @Test
  void anIdIsSyncedBeforeItIsIssuedAndAWriteIsNot() throws IOException, InterruptedException {
    try (TestStore store = new TestStore(folder, new MemoryEngine(), RegionConfig.defaults(), Runnable::run)) {
      long syncs = store.writer.counters().syncs();
      store.run(TestOperation.put("key", "value"));
      assertEquals(syncs, store.writer.counters().syncs());

      List<IdOutcome> outcomes = new ArrayList<>();
      store.oracle.ids().allocate(new RequestKey(1, 1), outcomes::add);
      store.loop.until(() -> !outcomes.isEmpty());
      assertInstanceOf(IdOutcome.Allocated.class, outcomes.getFirst());
      assertEquals(syncs + 1, store.writer.counters().syncs());
    }
  }
}
