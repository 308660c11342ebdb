package io.vertikv.txn.region.lock;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.DividedRegion;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.role.OperationTrait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Operations that go through all keys of two regions, with three replicas each, while others write. A unit is a single key here. */
class WholeKeySpaceTest {
  @TempDir
  Path folder;
  private DividedRegion regions;
  private TestReplicas replicas;

  @BeforeEach
  void elect() throws IOException {
    regions = new DividedRegion(folder);
    replicas = regions.replicas;
    regions.leader.run(put("a", "0"), put("c", "0"));
  }

  @Test
  void anExclusiveOperationFindsNoUnitHeld() {
    TestOperation sweep = new TestOperation(Mode.EXCLUSIVE, null, tx -> LeaderDuties.of(tx).isHeld(bytes("a")));
    regions.leader.run(sweep);
    assertEquals(false, sweep.result);
  }

  private static Set<String> keys(Tx tx) {
    Set<String> keys = new TreeSet<>();
    try (Cursor cursor = tx.scan(KeyRange.ALL, Direction.FORWARD)) {
      while (cursor.next()) assertTrue(keys.add(text(cursor.key())), "shown twice");
    }
    return keys;
  }

  private static final class Whole extends TestOperation {
    Whole(Mode mode, Function<Tx, Object> body) { super(mode, null, body); }

    @Override
    public boolean is(OperationTrait trait) { return trait == OperationTrait.MAY_CLOSE_REGIONS; }
  }

  private static TestOperation list() { return new Whole(Mode.READ, WholeKeySpaceTest::keys); }

  private static TestOperation putAndList(String key) {
    return new Whole(Mode.WRITE, tx -> {
      tx.put(bytes(key), bytes("1"));
      tx.count(0, 1);
      return keys(tx);
    });
  }

  private TestOperation begin(TestOperation operation) {
    regions.coordinator.run(operation, failure -> {
      if (failure == null) operation.completed();
      else operation.failed(failure);
    });
    return operation;
  }

  private Object run(TestOperation operation) {
    begin(operation);
    replicas.loop.until(operation::isDone);
    assertNull(operation.failure);
    return operation.result;
  }

  @Test
  void allKeysOfAllRegionsAreSeenAndItsOwn() {
    regions.splitKnown("b");
    assertEquals(Set.of("a", "c"), run(list()));
    assertEquals(Set.of("a", "c", "d"), run(putAndList("d")));
    assertEquals(Set.of("a", "c", "d"), run(list()));
    assertEquals(1L, run(new Whole(Mode.READ, tx -> tx.region().counter(0))));
  }

  @Test
  void regionsOfWhichNobodyHasHeardAndEmptyOnesAreGoneThroughToo() {
    regions.split("d");
    assertEquals(Set.of("a", "b", "c"), run(putAndList("b")));
    assertEquals(Set.of("a", "b", "c", "e"), run(putAndList("e")));
  }

  @Test
  void whatIsNotThereStaysSoUntilAllIsDone() {
    regions.splitKnown("b");
    Map<String, TestOperation> all = new HashMap<>();
    SplittableRandom random = new SplittableRandom(3);
    for (int i = 0; i < 60; i++) {
      String key = (random.nextBoolean() ? "a" : "c") + i;
      if (random.nextInt(3) == 0) {
        TestOperation write = put(key, "1");
        regions.submitTo(bytes(key), write);
      } else {
        all.put(key, begin(random.nextInt(4) == 0 ? list() : putAndList(key)));
      }
      replicas.loop.elapse(random.nextInt(4));
    }
    replicas.loop.until(() -> all.values().stream().allMatch(TestOperation::isDone));
    List<Set<String>> seen = new ArrayList<>();
    all.forEach((key, operation) -> {
      assertNull(operation.failure);
      @SuppressWarnings("unchecked")
      Set<String> keys = (Set<String>) operation.result;
      seen.add(keys);
    });
    seen.sort(Comparator.comparingInt(Set::size));
    for (int i = 1; i < seen.size(); i++) {
      assertTrue(seen.get(i).containsAll(seen.get(i - 1)), seen.get(i - 1) + " and " + seen.get(i));
    }
  }

  private static TestOperation clearAndPut(String... keys) {
    return new Whole(Mode.EXCLUSIVE, tx -> {
      tx.put(bytes("c"), bytes("gone at once"));
      tx.region().deleteRange(new KeyRange(bytes("a"), bytes("z")));
      tx.region().resetCounter(0);
      assertNull(tx.get(bytes("c")));
      assertEquals(Set.of(), keys(tx));
      int failed = tx.execution().savepoint();
      tx.put(bytes("b"), bytes("taken back"));
      tx.region().deleteRange(new KeyRange(bytes("a"), bytes("z")));
      tx.execution().rollbackTo(failed);
      for (String key : keys) tx.put(bytes(key), bytes("1"));
      tx.count(0, keys.length);
      return keys(tx);
    });
  }

  private static TestOperation listAndCount() {
    return new Whole(Mode.READ, tx -> Map.of(tx.region().counter(0), keys(tx)));
  }

  @Test
  void allRegionsAreClearedBeforeItWrites() {
    regions.leader.run(new TestOperation(Mode.WRITE, null, tx -> {
      tx.count(0, 5);
      return "OK";
    }));
    regions.splitKnown("b");
    assertEquals(Set.of("a", "d"), run(clearAndPut("a", "d")));
    assertEquals(Map.of(2L, Set.of("a", "d")), run(listAndCount()));
    assertEquals(Set.of(), run(clearAndPut()));
    assertEquals(Map.of(0L, Set.of()), run(listAndCount()));
    assertEquals(Set.of("c"), run(putAndList("c")));
  }

  @Test
  void aRangeWithoutAnEndIsRefusedBeforeAnyRegionIsCleared() {
    regions.splitKnown("b");
    assertInstanceOf(RegionFailure.Defect.class, refusal(new Whole(Mode.EXCLUSIVE, tx -> {
      tx.region().deleteRange(KeyRange.ALL);
      return "OK";
    })));
    assertEquals(Set.of("a", "c"), run(list()));
  }

  /** Each leaves two keys, one in each region, that are named after it. */
  @Test
  void nobodySeesHalfOfWhatWasCleared() {
    regions.splitKnown("b");
    run(clearAndPut("a", "c"));
    List<TestOperation> lists = new ArrayList<>();
    List<TestOperation> all = new ArrayList<>();
    SplittableRandom random = new SplittableRandom(5);
    for (int i = 0; i < 40; i++) {
      TestOperation next = random.nextBoolean() ? clearAndPut("a" + i, "c" + i) : listAndCount();
      if (next.mode() == Mode.READ) lists.add(next);
      all.add(begin(next));
      replicas.loop.elapse(random.nextInt(4));
    }
    replicas.loop.until(() -> all.stream().allMatch(TestOperation::isDone));
    for (TestOperation each : all) assertNull(each.failure);
    for (TestOperation list : lists) {
      @SuppressWarnings("unchecked")
      Set<String> keys = ((Map<Long, Set<String>>) list.result).get(2L);
      assertEquals(2, keys.size());
      assertEquals(1, keys.stream().map(key -> key.substring(1)).distinct().count(), () -> "seen together: " + keys);
    }
  }

  /** Whoever adds up the regions' counters may begin as soon as the transaction is told to be done. */
  @Test
  void whatATransactionHasCountedIsMissingNowhereOnceItIsDone() {
    regions.splitKnown("b");
    TestOperation readsAWritesC = new TestOperation(Mode.WRITE, null, tx -> {
      byte[] read = tx.get(bytes("a"));
      tx.delete(bytes("c"));
      tx.count(0, 1);
      return read;
    });
    TestOperation left = new TestOperation(Mode.READ, null, tx -> tx.region().counter(0));
    TestOperation right = new TestOperation(Mode.READ, null, tx -> tx.region().counter(0));
    regions.coordinator.run(readsAWritesC, failure -> {
      assertNull(failure);
      regions.submitTo(bytes("a"), left);
      regions.submitTo(bytes("c"), right);
    });
    replicas.loop.until(() -> left.isDone() && right.isDone());
    assertEquals(1L, (Long) left.result + (Long) right.result);
  }

  /** Two regions add 6 ms. The second region is closed by the attempt's last scan. */
  @ParameterizedTest
  @CsvSource({"5, 1", "6, 0"})
  void eachRegionThatALostAttemptHasClosedExtendsTheDeadline(long lateMillis, long furtherAttempts) {
    regions.splitKnown("b");
    long lostAtNanos = replicas.loop.nanoTime() + DividedRegion.PATIENCE_NANOS + MILLISECONDS.toNanos(lateMillis);
    TestOperation copiesC = begin(new Whole(Mode.WRITE, tx -> {
      tx.put(bytes("d"), tx.get(bytes("c")));
      return keys(tx);
    }));
    regions.delay("RegionScan");
    TestOperation change = put("c", "1");
    regions.submitTo(bytes("c"), change);
    replicas.loop.until(change::isDone);
    regions.deliverDelayed();
    regions.delay("Prewrite");
    long batches = regions.counters.batches.sum();
    long prewriteAndRollbackMillis = 4;
    replicas.loop.elapse(NANOSECONDS.toMillis(lostAtNanos - replicas.loop.nanoTime()) - prewriteAndRollbackMillis);
    regions.deliverDelayed();
    replicas.loop.until(copiesC::isDone);
    assertEquals(1, regions.counters.rolledBack.sum());
    assertEquals(furtherAttempts, regions.counters.batches.sum() - batches);
  }

  private RegionFailure refusal(TestOperation operation) {
    begin(operation);
    replicas.loop.until(operation::isDone);
    return operation.failure;
  }

  @Test
  void whoLooksBackwardsOrMayNotStopOthersIsRefused() {
    regions.splitKnown("b");
    assertInstanceOf(RegionFailure.SeveralRegions.class,
        refusal(new Whole(Mode.READ, tx -> tx.scan(KeyRange.ALL, Direction.BACKWARD))));
    assertInstanceOf(RegionFailure.SeveralRegions.class,
        refusal(new TestOperation(Mode.READ, null, WholeKeySpaceTest::keys)));
    assertInstanceOf(RegionFailure.SeveralRegions.class,
        refusal(new TestOperation(Mode.READ, null, tx -> tx.region().counter(0))));
  }
}
