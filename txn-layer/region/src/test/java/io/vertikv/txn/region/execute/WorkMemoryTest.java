package io.vertikv.txn.region.execute;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestStore;
import io.vertikv.txn.region.execute.tx.WorkBudget;
import io.vertikv.txn.region.execute.tx.WorkMemory;
import io.vertikv.txn.region.role.OperationTrait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An operation that holds too much is ended while it grows, on the loop and on a worker. */
class WorkMemoryTest {
  private static final int MIB = 1 << 20;

  @TempDir
  Path folder;

  private static RegionFailure run(TestStore store, Mode mode, Consumer<Tx> body) throws InterruptedException {
    TestOperation operation = ofClient(mode, body);
    store.run(operation);
    return operation.failure;
  }

  private static TestOperation ofClient(Mode mode, Consumer<Tx> body) {
    return new TestOperation(mode, null, tx -> {
      body.accept(tx);
      return "OK";
    }) {
      @Override
      public boolean is(OperationTrait trait) { return trait == OperationTrait.OF_CLIENT; }
    };
  }

  @ParameterizedTest
  @EnumSource(names = {"WRITE", "EXCLUSIVE"})
  void whatNeverEndsIsRefusedAndLeavesNothing(Mode mode) throws IOException, InterruptedException {
    try (TestStore store = new TestStore(folder, new MemoryEngine((family, key) -> true),
        RegionConfig.defaults().withWork(4 * MIB), Runnable::run)) {
      assertInstanceOf(RegionFailure.TooLarge.class, run(store, mode, tx -> {
        for (int i = 0;; i++) tx.put(bytes("k" + i), new byte[100]);
      }));
      assertInstanceOf(RegionFailure.TooLarge.class, run(store, mode, tx -> {
        tx.put(bytes("k0"), bytes("1"));
        while (true) tx.execution().keep(100);
      }));
      assertInstanceOf(RegionFailure.TooLarge.class, run(store, mode, tx -> {
        for (long due = Long.MAX_VALUE;; due--) tx.remind(bytes("k0"), due, due - 1);
      }));
      assertNull(run(store, mode, tx -> {
        assertNull(tx.get(bytes("k0")));
        for (int command = 0; command < 10; command++) {
          tx.execution().keep(2 * MIB);
          tx.execution().dropKept();
        }
      }));
    }
  }

  @Test
  void ofOperationsThatFillTheMemoryTogetherOneGoesOn() {
    WorkBudget budget = new WorkBudget(4 * MIB);
    WorkMemory first = new WorkMemory(budget);
    WorkMemory second = new WorkMemory(budget);
    first.run(ofClient(Mode.READ, _ -> {
      first.keep(MIB);
      second.run(ofClient(Mode.READ, _ -> {
        second.keep(MIB);
        assertInstanceOf(RegionFailure.Busy.class,
            assertThrows(WorkMemory.Lacking.class, () -> first.keep(MIB)).failure());
        second.keep(MIB);
        assertEquals(4 * MIB, budget.usedBytes());
      }), null);
    }), null);
    assertEquals(0, budget.usedBytes());
  }
}
