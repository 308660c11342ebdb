package io.vertikv.txn.region.execute.tx;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.rocks.RocksConfig;
import io.vertikv.store.engine.rocks.RocksEngine;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.PackedRows;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.TestStore;
import io.vertikv.txn.region.role.OperationTrait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits of the shortcuts for large writes and for long scans. */
class LargeWritesTest {
  @TempDir
  Path folder;

  @ParameterizedTest
  @CsvSource({"false, false", "true, true"})
  void aLoadThatIsSmallOrMeetsALockMakesNoTableFile(boolean isLarge, boolean isLocked) throws IOException {
    TestReplica leader = TestReplicas.single(folder).leader();
    if (isLocked) leader.run(new TestOperation(Mode.WRITE, null, tx -> {
      new Lock(Lock.Intent.TAKE, new TransactionId(tx.nowMillis(), 1), List.of(bytes("z"))).run(tx);
      return "OK";
    }));
    TestOperation load = new TestOperation(Mode.WRITE, null, tx -> {
      byte[] value = new byte[isLarge ? LeaderDuties.of(tx).gapBytesMin() : 1];
      return ((RegionTx) tx).putAsTableFile(new PackedRows().add(List.of(new OverlayCursor.Entry(bytes("a"), value))));
    });
    leader.run(load);
    assertEquals(false, load.result);
  }

  @Test
  void aWorkerDoesNotWalkThroughManyDeletedRemindersForTheOverdueKeys() throws Exception {
    try (RocksEngine engine = RocksEngine.open(folder.resolve("engine"), RocksConfig.defaults(256 << 20));
        TestStore store = new TestStore(folder.resolve("log"), engine, RegionConfig.defaults(), Runnable::run)) {
      EngineBatch swept = new EngineBatch();
      for (int i = 0; i < 10_000; i++)
        swept.delete(Family.TTL, RegionKeys.reminder(new byte[0], Tx.DUE_MILLIS_MIN + i, bytes("k")));
      engine.write(swept);
      TestOperation read = new TestOperation(Mode.READ, null, tx -> {
        tx.execution().takeTime();
        return tx.region().overdue(tx.nowMillis(), 10);
      }) {
        @Override
        public boolean is(OperationTrait trait) { return trait == OperationTrait.OF_CLIENT; }
      };
      store.run(read);
      assertEquals(2, read.runs, "it has left the loop");
      assertEquals(Optional.empty(), read.result);
    }
  }
}
