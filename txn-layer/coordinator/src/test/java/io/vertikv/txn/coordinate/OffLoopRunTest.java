package io.vertikv.txn.coordinate;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.DividedRegion;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.execute.tx.WorkBudget;
import io.vertikv.txn.region.role.OperationTrait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Slow scripts over two regions, in virtual time. Keys before "m" lie in the first. */
class OffLoopRunTest {
  private static final int MIB = 1 << 20;

  @TempDir
  Path folder;
  private DividedRegion regions;
  private VirtualRegionLoop loop;
  private LockstepWorkers workers;
  private final WorkBudget work = new WorkBudget(4 * MIB);

  @BeforeEach
  void split() throws IOException {
    regions = new DividedRegion(folder);
    loop = regions.replicas.loop;
    workers = new LockstepWorkers(loop);
    regions.coordinator.runLongOperationsOn(workers, work);
    regions.leader.run(put("a", "0"), put("z", "0"));
    regions.splitKnown("m");
  }

  private static final class Script extends TestOperation {
    private final List<String> declared;

    Script(Mode mode, Function<Tx, Object> body, String... declared) {
      super(mode, null, body);
      this.declared = List.of(declared);
    }

    @Override
    public void keys(Consumer<byte[]> each) { declared.forEach(key -> each.accept(bytes(key))); }

    @Override
    public boolean is(OperationTrait trait) {
      return trait == OperationTrait.MAY_RUN_LONG || trait == OperationTrait.OF_CLIENT
          || trait == OperationTrait.MAY_CLOSE_REGIONS;
    }
  }

  private Script start(Mode mode, Function<Tx, Object> body, String... declared) {
    Script script = new Script(mode, body, declared);
    regions.coordinator.run(script, failure -> {
      if (failure == null) script.completed();
      else script.failed(failure);
    });
    return script;
  }

  private Object result(TestOperation operation) {
    loop.until(operation::isDone);
    assertNull(operation.failure);
    return operation.result;
  }

  private TestOperation submit(String key, TestOperation operation) {
    regions.submitTo(bytes(key), operation);
    return operation;
  }

  private Object value(String key) { return result(submit(key, TestOperation.get(key))); }

  private void compute(Tx tx, long millis) {
    if (!tx.execution().hasTime()) tx.execution().takeTime();
    workers.compute(millis);
  }

  private static int increment(Tx tx, String key) {
    int next = Integer.parseInt(text(tx.get(bytes(key)))) + 1;
    tx.put(bytes(key), bytes(String.valueOf(next)));
    return next;
  }

  @Test
  void aChainOfUndeclaredKeysCostsLinearWork() {
    int length = 300;
    Function<Integer, String> link = i -> (i % 2 == 0 ? "b" : "y") + i;
    IntStream.range(0, length).mapToObj(i -> submit(link.apply(i), put(link.apply(i), link.apply(i + 1)))).toList()
        .forEach(this::result);
    int[] reads = {0};
    Script script = start(Mode.WRITE, tx -> {
      int count = 0;
      for (byte[] key = bytes("b0"); key != null; key = tx.get(key), reads[0]++) count++;
      return count;
    });
    assertEquals(length + 1, result(script));
    assertTrue(reads[0] < 2 * length, reads[0] + " reads");
  }

  @Test
  void itOutlastsEveryLeaseAndRunsOnceWhileOthersWriteItsKeys() {
    List<Long> clocks = new ArrayList<>();
    Script script = start(Mode.WRITE, tx -> {
      compute(tx, 1);
      clocks.add(tx.nowMillis());
      increment(tx, "a");
      compute(tx, 30_000);
      increment(tx, "z");
      compute(tx, 61_000);
      clocks.add(tx.nowMillis());
      return "OK";
    }, "a");
    int written = 0;
    while (!script.isDone()) {
      TestOperation other = submit("z", TestOperation.increment("z", null));
      loop.until(other::isDone);
      if (other.failure == null) written++;
      loop.elapse(1_000);
    }
    assertEquals("OK", result(script));
    assertEquals(2, script.runs, "once on the loop and once off it");
    assertEquals(clocks.getFirst(), clocks.getLast());
    assertEquals(List.of("1", String.valueOf(written + 1)), List.of(value("a"), value("z")));
  }

  @Test
  void aReadOnlyOneKeepsNoWriterWaitingUntilItHasLost() {
    Script script = start(Mode.READ, tx -> {
      String seen = text(tx.get(bytes("a"))) + text(tx.get(bytes("z")));
      compute(tx, 6_000);
      return seen;
    }, "a", "z");
    loop.elapse(1_000);
    result(submit("z", put("z", "1")));
    assertFalse(script.isDone());
    loop.elapse(6_000);
    TestOperation later = submit("z", put("z", "2"));
    assertEquals("01", result(script));
    result(later);
  }

  @Test
  void twoThatLockInOppositeOrdersBothSucceed() {
    List<Script> both = List.of("az", "za").stream().map(order -> start(Mode.WRITE, tx -> {
      compute(tx, 1);
      increment(tx, order.substring(0, 1));
      compute(tx, 6_000);
      return increment(tx, order.substring(1));
    })).toList();
    both.forEach(this::result);
    assertEquals(1, regions.counters.deadlocks.sum());
    assertEquals(List.of("2", "2"), List.of(value("a"), value("z")));
  }

  @Test
  void aQueueThatMovesTimesNoScriptOut() {
    List<Script> queue = IntStream.range(0, 50).mapToObj(i -> start(Mode.WRITE, tx -> {
      compute(tx, 500);
      increment(tx, "a");
      return increment(tx, "z");
    }, "a", "z")).toList();
    queue.forEach(this::result);
    assertEquals("50", value("z"));
  }

  @Test
  void waitersAreRefusedOnceItSaysThatItIsBusyAndOtherKeysStayWritable() {
    Script script = start(Mode.WRITE, tx -> {
      compute(tx, 1);
      tx.execution().rejectWaiters("BUSY with a script");
      compute(tx, 5_000);
      return increment(tx, "z");
    }, "a", "z");
    loop.elapse(100);
    TestOperation waiter = submit("z", put("z", "9"));
    result(submit("y", put("y", "1")));
    loop.until(waiter::isDone);
    assertEquals(new RegionFailure.Busy("BUSY with a script"), waiter.failure);
    assertEquals(1, result(script));
  }

  @Test
  void itMayReadMoreThanItMayHoldButNotWriteMore() {
    String large = "x".repeat(MIB);
    String[] keys = IntStream.range(0, 36).mapToObj(i -> "b" + i).toArray(String[]::new);
    for (String key : keys) result(submit(key, put(key, large)));
    Script reader = start(Mode.WRITE, tx -> {
      long bytes = tx.get(bytes("z")).length;
      for (String key : keys) bytes += tx.get(bytes(key)).length;
      return bytes + tx.get(bytes("b0")).length;
    }, keys);
    assertEquals(37L * MIB + 1, result(reader));
    Script writer = start(Mode.WRITE, tx -> {
      compute(tx, 1);
      increment(tx, "a");
      for (int i = 0;; i++) tx.put(bytes("y" + i), bytes(large));
    });
    loop.until(writer::isDone);
    assertInstanceOf(RegionFailure.TooLarge.class, writer.failure);
    assertEquals(0, work.usedBytes());
    assertEquals("1", result(submit("a", TestOperation.increment("a", null))));
  }

  @Test
  void aTransactionWhoseRecordsWouldExceedTheirLimitIsRefused() {
    byte[] large = new byte[(int) work.writeBytesMax() / 2 + 1];
    TestOperation writer = start(Mode.WRITE, tx -> {
      for (String key : List.of("a", "z")) tx.put(bytes(key), large);
      return "OK";
    });
    loop.until(writer::isDone);
    assertInstanceOf(RegionFailure.TooLarge.class, writer.failure);
    assertEquals("1", result(submit("a", TestOperation.increment("a", null))));
  }

  @Test
  void aScanReadsItsKeysAheadAndKeepsItsRegionsClosedForAsLongAsItRuns() {
    int count = 3_000;
    for (String prefix : List.of("b", "y")) {
      result(submit(prefix, new TestOperation(Mode.WRITE, null, tx -> {
        for (int i = 0; i < count / 2; i++) tx.put(bytes(prefix + (10_000 + i)), bytes("1"));
        return "OK";
      })));
    }
    Script script = start(Mode.WRITE, tx -> {
      int sum = 0;
      try (Cursor all = tx.scan(KeyRange.ALL, Direction.FORWARD)) {
        while (all.next()) sum += Integer.parseInt(text(tx.get(all.key())));
      }
      compute(tx, 8_000);
      tx.put(bytes("a"), bytes("summed"));
      return sum;
    });
    loop.elapse(4_000);
    TestOperation added = submit("c", put("c", "1"));
    assertEquals(count, result(script));
    result(added);
    assertTrue(workers.waits() < count / 20, workers.waits() + " round trips");
  }

  @Test
  void inAnOpenTransactionItLeavesTheLoopAndSeesEarlierWrites() {
    OpenTransaction transaction = regions.coordinator.begin();
    Script script = new Script(Mode.WRITE, tx -> {
      int sum = increment(tx, "a");
      compute(tx, 1_000);
      return sum + increment(tx, "z");
    });
    transaction.submit(put("a", "5"));
    transaction.submit(script);
    transaction.flush();
    assertEquals(7, result(script));
    List<RegionFailure> ended = new ArrayList<>();
    transaction.commit(ended::add);
    loop.until(() -> !ended.isEmpty());
    assertNull(ended.getFirst());
    assertEquals(List.of("6", "1"), List.of(value("a"), value("z")));
  }

  @Test
  void aDefectOrAnImpossibleScanOnTheWorkerFailsTheScriptAndReleasesItsLocks() {
    Script broken = start(Mode.WRITE, tx -> {
      compute(tx, 1);
      increment(tx, "a");
      throw new IllegalStateException("a defect");
    });
    Script backwards = start(Mode.WRITE, tx -> {
      compute(tx, 1);
      increment(tx, "z");
      return tx.scan(KeyRange.ALL, Direction.BACKWARD);
    });
    loop.until(() -> broken.isDone() && backwards.isDone());
    assertEquals(new RegionFailure.Defect("a defect"), broken.failure);
    assertEquals(new RegionFailure.SeveralRegions(), backwards.failure);
    for (String key : List.of("a", "z")) assertEquals("1", result(submit(key, TestOperation.increment(key, null))));
  }

  @Test
  void aScriptWhoseReadMeetsASplitBeginsAgain() {
    List<RegionFailure> faults = new ArrayList<>(List.of(new RegionFailure.SeveralRegions()));
    regions.faults = (step, _) -> step.equals("ReadUnits") && !faults.isEmpty() ? faults.removeFirst() : null;
    Script script = start(Mode.WRITE, tx -> {
      compute(tx, 1);
      return increment(tx, "a") + increment(tx, "z");
    });
    assertEquals(2, result(script));
    assertEquals(List.of(), faults);
  }

  @Test
  void aScriptOfAnOpenTransactionFailsWithTheLockThatItDoesNotGet() {
    regions.faults = (step, key) -> step.equals("Lock") && key.equals("z") ? new RegionFailure.LockTimeout() : null;
    OpenTransaction transaction = regions.coordinator.begin();
    transaction.lockFirst();
    Script script = new Script(Mode.WRITE, tx -> {
      compute(tx, 1);
      return increment(tx, "a") + increment(tx, "z");
    });
    transaction.submit(script);
    transaction.flush();
    loop.until(script::isDone);
    assertEquals(new RegionFailure.LockTimeout(), script.failure);
    assertEquals("1", result(submit("a", TestOperation.increment("a", null))));
  }

  /** As a script does whose call is protected. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aScriptThatGoesOnAfterAFailedReadFailsWithItAndCommitsNothing(boolean scansBackwards) {
    regions.faults = (step, key) -> step.equals("Lock") && key.equals("z") ? new RegionFailure.LockTimeout() : null;
    Script script = start(Mode.WRITE, tx -> {
      compute(tx, 1);
      increment(tx, "a");
      assertThrows(NotInMemory.class, () -> increment(tx, "z"));
      assertThrows(NotInMemory.class, () -> tx.get(bytes("b")));
      return scansBackwards ? tx.scan(KeyRange.ALL, Direction.BACKWARD) : "OK";
    });
    loop.until(script::isDone);
    assertEquals(new RegionFailure.LockTimeout(), script.failure);
    assertEquals("0", value("a"));
  }

  @Test
  void aScriptFailsWithoutEffectWhenItsNodeStops() {
    regions.coordinator.runLongOperationsOn(new BlockingWorkers() {
      @Override
      public void execute(Runnable task) { loop.execute(task); }

      @Override
      public boolean await(Consumer<Runnable> request) { return false; }
    }, work);
    Script script = start(Mode.WRITE, tx -> {
      tx.execution().takeTime();
      return increment(tx, "a");
    }, "a", "z");
    loop.until(script::isDone);
    assertEquals(new RegionFailure.Unavailable("the node is stopping"), script.failure);
    assertEquals("0", value("a"));
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "100, 0"})
  void aWorkerReadsKeysOneByOneIfTheyAreTooLargeTogetherAndFailsIfOneIsAlone(int refusals, String left) {
    List<RegionFailure> faults = new ArrayList<>();
    regions.faults = (step, _) -> step.equals("ReadUnits") && !faults.isEmpty() ? faults.removeFirst() : null;
    Script script = start(Mode.WRITE, tx -> {
      if (!tx.execution().hasTime()) faults.addAll(Collections.nCopies(refusals, new RegionFailure.TooLarge(2, 1)));
      compute(tx, 1);
      return increment(tx, "a") + increment(tx, "z");
    }, "a", "z");
    loop.until(script::isDone);
    assertEquals(refusals == 1 ? null : new RegionFailure.TooLarge(2, 1), script.failure);
    assertEquals(List.of(left, left), List.of(value("a"), value("z")));
  }

  @Test
  void theSizeOfAnOpenTransactionIsNotReadWhileAWorkerChangesIt() {
    OpenTransaction transaction = regions.coordinator.begin();
    Script script = new Script(Mode.WRITE, tx -> {
      compute(tx, 1);
      tx.put(bytes("a"), new byte[10_000]);
      compute(tx, 1_000);
      return "OK";
    }, "a");
    transaction.submit(script);
    transaction.flush();
    loop.elapse(500);
    assertTrue(transaction.bytes() < 10_000);
    result(script);
    assertTrue(transaction.bytes() >= 10_000);
  }

  @Test
  void aScriptBeginsAgainIfAReadingThatFailsInOneRegionShowsAChangeInAnother() {
    Script script = start(Mode.READ, tx -> {
      compute(tx, 1);
      String first = text(tx.get(bytes("a")));
      compute(tx, 500);
      tx.prefetch(List.of(new SingleKeys().record(bytes("a"), bytes("row")), bytes("y")));
      return first;
    });
    loop.elapse(200);
    result(submit("a", put("a", "1")));
    List<RegionFailure> faults = new ArrayList<>(List.of(new RegionFailure.Unavailable("no leader")));
    regions.faults = (_, key) -> key.equals("y") && !faults.isEmpty() ? faults.removeFirst() : null;
    assertEquals("1", result(script));
    assertEquals(List.of(), faults);
  }

  @Test
  void aScriptWithOneKeyGoesToAWorkerIfItsReadingIsTooLargeForTheLoop() {
    List<RegionFailure> faults = new ArrayList<>(List.of(new RegionFailure.TooLarge(2, 1)));
    regions.faults = (step, _) -> step.equals("ReadUnits") && !faults.isEmpty() ? faults.removeFirst() : null;

    assertEquals("1 true", result(start(Mode.WRITE, tx -> increment(tx, "a") + " " + tx.execution().hasTime(), "a")));
  }
}
