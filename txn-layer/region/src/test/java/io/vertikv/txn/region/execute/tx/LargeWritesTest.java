package io.vertikv.txn.region.execute.tx;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.rocks.RocksConfig;
import io.vertikv.store.engine.rocks.RocksEngine;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.PackedRows;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.RegionLogEntry;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.Rows;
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
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLoadBecomesATableEntryOnlyOnceAllNodesCanApplyOne(boolean isUpgraded) throws IOException {
    ClusterVersion newest = ClusterVersion.newest();
    TestReplicas replicas = new TestReplicas(folder, RegionConfig.defaults(),
        isUpgraded ? newest : ClusterVersion.atFloor(newest.node()));
    TestReplica leader = replicas.leader();
    long before = leader.group.commitIndex();
    leader.run(new TestOperation(Mode.EXCLUSIVE, null, tx -> {
      try (Cursor rows = tx.region().scanBounded(KeyRange.prefix(bytes("a")))) {
        assertFalse(rows.next());
      }
      tx.put(bytes("a"), new byte[LeaderDuties.of(tx).gapBytesMin()]);
      return "OK";
    }));
    replicas.loop.elapse(10);
    assertEquals(List.of(new RegionLogEntry.Write(isUpgraded)),
        leader.logged(TestReplicas.REGION, before).stream().map(RegionLogEntry::of).toList());
  }

  @Test
  void aRowThatIsUndoneBeforeItHasJoinedTheBatchTakesNoOtherRowOutOfIt() throws IOException {
    TestReplicas replicas = TestReplicas.single(folder);
    TestReplica leader = replicas.leader();
    leader.run(put("a", "1"), new TestOperation(Mode.WRITE, null, tx -> {
      RegionTx own = (RegionTx) tx;
      int savepoint = tx.execution().savepoint();
      own.undo().remember(own.rows().row(bytes("b")), bytes("2"));
      tx.execution().rollbackTo(savepoint);
      return "OK";
    }));
    replicas.loop.elapse(10);
    assertEquals(1, Rows.count(leader.engine, Family.WRITE, KeyRange.ALL));
  }
}
