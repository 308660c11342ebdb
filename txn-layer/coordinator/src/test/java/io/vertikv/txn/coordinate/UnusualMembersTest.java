package io.vertikv.txn.coordinate;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.DividedRegion;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.role.OperationTrait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Operations that name very many keys, or use others than they name. Keys from "m" on lie in the second region. */
class UnusualMembersTest {
  /** So many keys get a batch of their own. */
  private static final int MANY = 257;

  @TempDir
  Path folder;
  private DividedRegion regions;
  private VirtualRegionLoop loop;

  @BeforeEach
  void split() throws IOException {
    regions = new DividedRegion(TestReplicas.single(folder));
    loop = regions.replicas.loop;
    regions.leader.run(put("a", "0"), put("z", "0"));
    regions.splitKnown("m");
  }

  /** The operation names the keys b0, b1 and so on. */
  private TestOperation start(int keys, Set<OperationTrait> traits, Function<Tx, Object> body) {
    TestOperation operation = new TestOperation(Mode.WRITE, null, body) {
      @Override
      public void keys(Consumer<byte[]> each) { for (int i = 0; i < keys; i++) each.accept(bytes("b" + i)); }

      @Override
      public boolean is(OperationTrait trait) { return traits.contains(trait); }
    };
    regions.coordinator.run(operation, failure -> {
      if (failure == null) operation.completed();
      else operation.failed(failure);
    });
    return operation;
  }

  private Object result(TestOperation operation) {
    loop.until(operation::isDone);
    assertNull(operation.failure);
    return operation.result;
  }

  private Object at(String key, TestOperation operation) {
    regions.submitTo(bytes(key), operation);
    return result(operation);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, MANY})
  void aBlindWriteThatMeetsAnotherKeyReadsAllItsKeysAfterAll(int keys) {
    // Only a region that has just prepared a transaction gets a blind one.
    result(start(1, Set.of(), tx -> {
      for (String key : List.of("b0", "y")) tx.put(bytes(key), bytes("old"));
      return "OK";
    }));
    loop.elapse(50);
    assertEquals("old+", result(start(keys, Set.of(OperationTrait.ONLY_OVERWRITES), tx -> {
      TestOperation.append("z", "+").run(tx);
      TestOperation.append("b0", "+").run(tx);
      return text(tx.get(bytes("b0")));
    })));
    assertEquals("0+", at("z", TestOperation.get("z")));
  }

  @Test
  void aMemberWithABatchOfItsOwnHoldsNothingWhileItWaitsForProvisionalChanges() {
    List<Runnable> waiting = new ArrayList<>();
    TestOperation call = start(MANY, Set.of(), tx -> {
      TestOperation.append("b0", "+").run(tx);
      if (waiting.isEmpty()) tx.execution().awaitProvisional(waiting::add);
      return "OK";
    });
    loop.elapse(100);
    assertEquals("other", at("b0", TestOperation.append("b0", "other")));
    assertFalse(call.isDone());
    waiting.getFirst().run();
    loop.elapse(100);
    assertEquals("OK", call.result);
    assertEquals("other+", at("b0", TestOperation.get("b0")));
  }

  @Test
  void anOperationThatMayNotCloseRegionsCannotScanThem() {
    TestOperation scan = start(1, Set.of(), tx -> tx.scan(KeyRange.ALL, Direction.FORWARD));
    loop.until(scan::isDone);
    assertEquals(new RegionFailure.SeveralRegions(), scan.failure);
  }

  @Test
  void aTaskOfAnOperationThatTouchesNoKeyNeedsNoPrewrite() {
    List<String> ran = new ArrayList<>();
    result(start(1, Set.of(), tx -> {
      tx.execution().afterCommit(() -> ran.add("task"));
      return "OK";
    }));
    assertEquals(List.of("task"), ran);
    assertFalse(regions.steps.contains("Prewrite"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, MANY})
  void aWriterDoesNotHoldAConstantKeyThatIsItsOnlyOneInARegion(int keys) {
    result(start(keys, Set.of(), tx -> {
      assertNull(tx.get(bytes(SingleKeys.CONSTANT)));
      TestOperation.append("b0", "+").run(tx);
      return "OK";
    }));

    assertEquals("+", at("b0", TestOperation.get("b0")));
  }

  @Test
  void writersOfALockedKeyAllGetTheirTurnAndKeepNoOtherMemberWaiting() {
    OpenTransaction holder = regions.coordinator.begin();
    holder.lockFirst();
    TestOperation locking = new TestOperation(Mode.WRITE, null, tx -> text(tx.get(bytes("b0"))));
    holder.submit(locking);
    holder.flush();
    result(locking);
    regions.coordinator.contention().lost(List.of(Bytes.utf8("b0")));
    List<TestOperation> writers = IntStream.range(0, 4).mapToObj(_ -> start(1, Set.of(), tx -> {
      TestOperation.append("b0", "+").run(tx);
      return "OK";
    })).toList();
    TestOperation free = start(0, Set.of(), tx -> text(tx.get(bytes("z"))));

    assertEquals("0", result(free));
    assertTrue(writers.stream().noneMatch(TestOperation::isDone));
    holder.rollBack();
    writers.forEach(this::result);
    assertEquals("++++", at("b0", TestOperation.get("b0")));
  }

  /** A shared batch gives its members eight further readings. */
  @Test
  void aChainOfKeysIsFollowedToItsEndAroundTheLimitOfReadings() {
    for (int length = 6; length <= 10; length++) {
      String chain = "c" + length + "/";
      for (int i = 0; i < length; i++) at(chain, put(chain + i, chain + (i + 1)));
      assertEquals(chain + length, result(start(0, Set.of(), tx -> {
        byte[] key = bytes(chain + 0);
        for (byte[] next = tx.get(key); next != null; next = tx.get(key)) key = next;
        return text(key);
      })));
    }
  }

  @Test
  void aMemberWhoseMissNeedsNoReadingRunsAgainBeforeTheCommit() {
    int[] runs = {0};
    result(start(1, Set.of(), tx -> {
      if (runs[0]++ == 0) throw NotInMemory.INSTANCE;
      TestOperation.append("b0", "+").run(tx);
      return "OK";
    }));

    assertEquals("+", at("b0", TestOperation.get("b0")));
  }
}
