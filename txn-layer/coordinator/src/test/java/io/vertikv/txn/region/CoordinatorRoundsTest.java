package io.vertikv.txn.region;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.role.OperationTrait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How many steps operations over two regions take. Keys from "m" on lie in the second. */
class CoordinatorRoundsTest {
  @TempDir
  Path folder;
  private DividedRegion regions;

  @BeforeEach
  void split() throws IOException {
    regions = new DividedRegion(folder);
    regions.splitKnown("m");
    run(new SetAll("0", "a", "n"));
    assertEquals(2, sent("ReadUnits"), "no region has prepared anything yet");
  }

  private static class OnKeys extends TestOperation {
    private final List<String> keys;

    OnKeys(Mode mode, List<String> keys, Function<Tx, Object> body) {
      super(mode, null, body);
      this.keys = keys;
    }

    @Override
    public void keys(Consumer<byte[]> each) { keys.forEach(key -> each.accept(bytes(key))); }
  }

  /** As MSET: counter 0 is the number of keys, and counter 1 that of the values that are not plain and were replaced. */
  private static final class SetAll extends OnKeys {
    SetAll(String value, String... keys) {
      super(Mode.WRITE, List.of(keys), tx -> {
        for (String key : keys) {
          String before = text(tx.get(bytes(key)));
          if (before == null) tx.count(0, 1);
          else if (before.startsWith("!")) tx.count(1, 1);
          tx.put(bytes(key), bytes(value));
        }
        return "OK";
      });
    }

    @Override
    public boolean is(OperationTrait trait) { return trait == OperationTrait.ONLY_OVERWRITES; }
  }

  private static TestOperation getAll(String... keys) {
    return new OnKeys(Mode.READ, List.of(keys),
        tx -> Stream.of(keys).map(key -> text(tx.get(bytes(key)))).toList().toString());
  }

  private void start(TestOperation operation) {
    regions.coordinator.run(operation, failure -> {
      if (failure == null) operation.completed();
      else operation.failed(failure);
    });
  }

  private void await(TestOperation operation) {
    regions.replicas.loop.until(operation::isDone);
    assertNull(operation.failure);
  }

  /** Returns the last result when the regions have ended all transactions. */
  private Object run(TestOperation... operations) {
    regions.steps.clear();
    Stream.of(operations).forEach(this::start);
    Stream.of(operations).forEach(this::await);
    counter(0);
    return operations[operations.length - 1].result;
  }

  private Object at(String key, TestOperation operation) {
    regions.submitTo(bytes(key), operation);
    await(operation);
    return operation.result;
  }

  /** Waits for prepared transactions, as every reader of a counter does. */
  private long counter(int counter) {
    return Stream.of("a", "n")
        .mapToLong(key -> (long) at(key, new TestOperation(Mode.READ, null, tx -> tx.region().counter(counter)))).sum();
  }

  private int sent(String step) { return Collections.frequency(regions.steps, step); }

  @Test
  void anOverwriteReadsNothingAndTheRegionsCountItsNewKeys() {
    run(new SetAll("1", "a", "b", "n", "o", "p"));

    assertEquals(0, sent("ReadUnits"));
    assertEquals(2, sent("Prewrite"));
    assertEquals(5, counter(0));
    assertEquals("[1, 1, 1]", run(getAll("a", "n", "p")));
  }

  @Test
  void aValueThatIsNotPlainIsReadAfterAllAndSoAreTheNextOnes() {
    at("n", put("n", "!"));

    run(new SetAll("1", "b", "n"));

    assertEquals(4, sent("Prewrite"));
    assertEquals(3, counter(0));
    assertEquals(1, counter(1));
    run(new SetAll("2", "c", "o"));
    assertEquals(2, sent("ReadUnits"));
  }

  @Test
  void aClientThatRepeatsItsOverwriteDoesNotConflictWithItself() {
    for (int i = 0; i < 5; i++) {
      TestOperation again = new SetAll("v" + i, "a", "n");
      start(again);
      await(again);
    }

    assertEquals(0, regions.counters.conflicts.sum());
    assertEquals("[v4, v4]", run(getAll("a", "n")));
  }

  @Test
  void concurrentTransactionsShareTheirSteps() {
    run(IntStream.range(0, 20).mapToObj(i -> new SetAll("v" + i, "a" + i, "n" + i)).toArray(TestOperation[]::new));

    assertEquals(2, sent("Prewrite"));
    assertEquals(3, sent("Decision"));
    assertEquals(21, regions.counters.committed.sum());
    assertEquals(42, counter(0));
    assertEquals("[v0, v7, v19]", run(getAll("a0", "n7", "n19")));
  }

  @Test
  void theLastStepOfATransactionWaitsForTheNextPrewriteInItsRegion() {
    assertEquals(2, sent("Decision"));

    run(new SetAll("1", "b", "o"));

    assertEquals(List.of("Decision", "Prewrite", "Prewrite", "Decision", "Decision"), regions.steps);
    regions.replicas.loop.elapse(20);
    assertEquals(4, sent("Decision"));
  }

  @Test
  void theMembersOfABatchThatFailsCommitInSmallerOnes() {
    at("n", put("n", "!"));

    run(new SetAll("1", "b", "o"), new SetAll("2", "c", "n"), new SetAll("3", "d", "p"));

    assertEquals("[1, 1, 2, 2, 3, 3]", run(getAll("b", "o", "c", "n", "d", "p")));
    assertEquals(7, counter(0));
  }

  @Test
  void transactionsOnOneKeySeeEachOthersWrites() {
    TestOperation[] appends = IntStream.range(0, 4).mapToObj(i -> new OnKeys(Mode.WRITE, List.of("a", "n" + i), tx -> {
      tx.put(bytes("a"), bytes(text(tx.get(bytes("a"))) + "x"));
      tx.put(bytes("n" + i), bytes("1"));
      return "OK";
    })).toArray(TestOperation[]::new);

    run(appends);

    assertEquals("[0xxxx]", run(getAll("a")));
  }

  @Test
  void batchesThatMeetOtherWritersLoseNoIncrementAndDoNoneTwice() {
    SplittableRandom random = new SplittableRandom(7);
    Map<String, Integer> expected = new TreeMap<>();
    List<TestOperation> all = new ArrayList<>();
    for (int i = 0; i < 300; i++) {
      List<String> keys = List.of("b" + random.nextInt(400), "o" + random.nextInt(400));
      keys.forEach(key -> expected.merge(key, 1, Integer::sum));
      if (i % 8 == 0) {
        // Not through the coordinator, which therefore cannot keep them apart.
        for (String key : keys) {
          all.add(TestOperation.append(key, "x"));
          regions.submitTo(bytes(key), all.getLast());
        }
      } else {
        all.add(new OnKeys(Mode.WRITE, keys, tx -> {
          keys.forEach(key -> TestOperation.append(key, "x").run(tx));
          return "OK";
        }));
        start(all.getLast());
      }
      if (i % 20 == 19) {
        // Between the batch's read and its prewrite.
        regions.delay("Prewrite");
        expected.merge(keys.getFirst(), 1, Integer::sum);
        at(keys.getFirst(), TestOperation.append(keys.getFirst(), "x"));
        regions.deliverDelayed();
        await(all.getLast());
      }
    }
    all.forEach(this::await);

    assertTrue(regions.counters.conflicts.sum() > 0);
    assertTrue(sent("Prewrite") < 2 * regions.counters.committed.sum(), sent("Prewrite") + " prewrites");
    expected.forEach((key, count) -> assertEquals("x".repeat(count), at(key, TestOperation.get(key)), key));
  }

  @Test
  void theFirstReadOfQuietRegionsTakesOneRound() {
    regions.replicas.loop.elapse(20);
    regions.replicas.loop.elapse(200);

    assertEquals("[0, 0]", run(getAll("a", "n")));

    assertEquals(2, sent("ReadUnits"));
  }

  /** The second region has been quiet for a long time when it is read, but not since the first one was read. */
  @Test
  void aWriteBetweenTwoReadingsIsNotMissedHoweverLongAgoItWas() {
    regions.replicas.loop.elapse(200);
    regions.silence("n");
    TestOperation both = getAll("a", "n");
    start(both);
    regions.replicas.loop.elapse(1);
    at("a", put("a", "1"));
    at("n", put("n", "1"));
    regions.replicas.loop.elapse(50);

    regions.deliverDelayed();
    await(both);

    assertEquals("[1, 1]", both.result);
  }

  @Test
  void aReadTakesOneRoundUnlessAKeyIsNewAbsentOrMayHaveExpired() {
    at("o", put("o", "!"));
    run(getAll("a", "n", "o"));
    assertEquals(4, sent("ReadUnits"));

    assertEquals("[0, 0]", run(getAll("a", "n")));
    assertEquals(2, sent("ReadUnits"));

    run(getAll("a", "p"));
    assertEquals(4, sent("ReadUnits"));
    run(getAll("a", "o"));
    assertEquals(4, sent("ReadUnits"));
    at("n", put("n", "1"));
    assertEquals("[0, 1]", run(getAll("a", "n")));
    assertEquals(4, sent("ReadUnits"));
    run(getAll("a", "n"));
    assertEquals(2, sent("ReadUnits"));
  }
}
