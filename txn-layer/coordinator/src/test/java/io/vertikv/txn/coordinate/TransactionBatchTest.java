package io.vertikv.txn.coordinate;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.Announcement;
import io.vertikv.txn.ProvisionalChange;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.coordinate.step.Contention;
import io.vertikv.txn.coordinate.step.RegionAnswers;
import io.vertikv.txn.region.DividedRegion;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.execute.RoundOrder;
import io.vertikv.txn.route.Handover;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Batches over two regions. Keys from "m" on lie in the second. */
class TransactionBatchTest extends BatchFixture {
  /** Counts the job under a key that is made of its number. */
  private TestOperation enqueue() {
    return start(null, tx -> {
      int number = increment(tx, "a");
      return number + "/" + increment(tx, "n" + number);
    }, "a");
  }

  @Test
  void membersOnTheSameKeysRunInTheirOrderAndShareOneReadAndOnePrewrite() {
    List<TestOperation> all = List.of(incrementBoth(), incrementBoth(), incrementBoth());

    assertEquals(List.of("1/1", "2/2", "3/3"), results(all));
    assertEquals(2, sent("ReadUnits"));
    assertEquals(2, sent("Prewrite"));
    assertEquals("3", at("z", TestOperation.get("z")));
  }

  @Test
  void computedKeysAreFetchedTogetherAndMembersRunAgainFromTheFirstWrongGuess() {
    at("n3", put("n3", "10"));
    List<TestOperation> all = List.of(enqueue(), enqueue(), enqueue(), enqueue());

    assertEquals(List.of("1/1", "2/1", "3/11", "4/1"), results(all));
    assertEquals(List.of(1, 1, 2, 2), all.stream().map(each -> each.runs).toList());
    assertEquals(2, sent("ReadUnits"));
    assertEquals(0, regions.counters.conflicts.sum());
  }

  @Test
  void provisionalChangesAreUndoneWithTheirRunsAndKeptAtTheCommit() {
    at("n1", put("n1", "10"));
    List<String> ends = new ArrayList<>();
    List<TestOperation> all = Stream.of("first", "second").map(name -> start(null, tx -> {
      tx.execution().afterCommit(new ProvisionalChange() {
        @Override
        public void run() { ends.add(name + " kept"); }

        @Override
        public void undo() { ends.add(name + " undone"); }
      });
      return increment(tx, "n" + increment(tx, "a"));
    }, "a")).toList();
    assertEquals(List.of(11, 1), results(all));
    assertEquals(List.of("second undone", "first undone", "first kept", "second kept"), ends);
  }

  @Test
  void aMemberWaitsForProvisionalChangesOutsideItsBatchAndAtMostASecond() {
    List<Runnable> waiting = new ArrayList<>();
    boolean[] isHeld = {true};
    Supplier<TestOperation> call = () -> start(null, tx -> {
      if (isHeld[0]) tx.execution().awaitProvisional(waiting::add);
      return increment(tx, "a") + "/" + increment(tx, "z");
    }, "a", "z");
    TestOperation impatient = call.get();
    assertEquals("1/1", result(incrementBoth()));
    loop.elapse(900);
    assertFalse(impatient.isDone());
    assertEquals("2/2", result(impatient));

    TestOperation woken = call.get();
    loop.elapse(100);
    assertFalse(woken.isDone());
    isHeld[0] = false;
    waiting.forEach(Runnable::run);
    loop.elapse(100);
    assertEquals("3/3", woken.result);
  }

  /** The announcement's messages are delivered when the test runs the task that it leaves in the list. */
  private static Announcement announcing(String text, List<String> announced, List<Runnable> deliveries) {
    return new Announcement() {
      @Override
      public void run() { announced.add(text); }

      @Override
      public void whenDelivered(Loop caller, Runnable then) { deliveries.add(() -> caller.execute(then)); }
    };
  }

  @Test
  void aTransactionAnnouncesOnlyWhenTheEarlierOnesOfItsKeysAreDelivered() {
    List<String> announced = new ArrayList<>();
    List<Runnable> deliveries = new ArrayList<>();
    Function<Tx, Object> inOneRegion = tx -> {
      tx.execution().afterCommit(announcing("write " + increment(tx, "z"), announced, deliveries));
      return "OK";
    };
    TestOperation first = new TestOperation(Mode.WRITE, null, inOneRegion);
    regions.submitTo(bytes("z"), first);
    loop.elapse(100);
    TestOperation reader = start(null, tx -> {
      tx.get(bytes("a"));
      tx.execution().afterCommit(announcing("read " + text(tx.get(bytes("z"))), announced, deliveries));
      return "OK";
    }, "a", "z");
    loop.elapse(100);
    TestOperation last = new TestOperation(Mode.WRITE, null, inOneRegion);
    regions.submitTo(bytes("z"), last);
    List<String> expected = List.of("write 1", "read 1", "write 2");
    List<TestOperation> operations = List.of(first, reader, last);
    for (int i = 0; i < operations.size(); i++) {
      loop.elapse(100);
      assertEquals(expected.subList(0, i + 1), announced);
      assertFalse(operations.get(i).isDone());
      deliveries.get(i).run();
      assertEquals("OK", result(operations.get(i)));
    }
  }

  @Test
  void aComputedKeyIsGuessedAsItWasLastSeenAndThatIsChecked() {
    Supplier<TestOperation> count = () -> start(null, tx -> increment(tx, "a") + "/" + increment(tx, "n"), "a");
    result(count.get());
    loop.elapse(50);

    TestOperation right = count.get();
    assertEquals("2/2", result(right));
    loop.elapse(50);
    at("n", put("n", "10"));
    TestOperation changed = count.get();
    assertEquals("3/11", result(changed));
    loop.elapse(50);
    at("n", new TestOperation(Mode.WRITE, null, tx -> {
      tx.delete(bytes("n"));
      return "OK";
    }));
    TestOperation deleted = count.get();
    assertEquals("4/1", result(deleted));

    assertEquals(List.of(1, 2, 2), List.of(right.runs, changed.runs, deleted.runs));
    assertEquals(0, regions.counters.conflicts.sum());
  }

  @Test
  void aRunOnAWrongGuessLeavesNoWriteAndNoTask() {
    at("n", put("n", "there"));
    List<String> told = new ArrayList<>();

    result(start(null, tx -> {
      String seen = tx.get(bytes("n")) == null ? "guessed" : "read";
      tx.put(bytes(seen), bytes("1"));
      tx.execution().afterCommit(() -> told.add(seen));
      return "OK";
    }, "a"));

    assertEquals(List.of("read"), told);
    assertNull(at("guessed", TestOperation.get("guessed")));
  }

  @Test
  void theNextBatchReadsNothingThatItsPredecessorHolds() {
    TestOperation first = incrementBoth();
    regions.delay("Prewrite");
    TestOperation second = incrementBoth();
    regions.deliverDelayed();

    assertEquals(List.of("1/1", "2/2"), results(List.of(first, second)));
    assertEquals(2, sent("ReadUnits"));
    assertEquals(0, regions.counters.conflicts.sum());
    assertEquals("2", at("z", TestOperation.get("z")));
  }

  /** Only a reading tells the regions' time. */
  @Test
  void theNextBatchReadsAgainWhileTheTimeOfItsNodeIsNotKnown() {
    TestOperation first = incrementBoth();
    regions.delay("Prewrite");
    regions.distrustTime();
    TestOperation second = incrementBoth();
    regions.deliverDelayed();

    assertEquals(List.of("1/1", "2/2"), results(List.of(first, second)));
    assertEquals(4, sent("ReadUnits"));
  }

  @Test
  void aBatchThatReadsNothingGivesOutIdsAboveThoseOfItsRegions() {
    long given = (long) at("a", new TestOperation(Mode.WRITE, null, Tx::uniqueId));
    incrementBoth();
    regions.delay("Prewrite");
    TestOperation second = start(null, tx -> increment(tx, "a") > 0 ? tx.uniqueId() : 0L, "a");
    regions.deliverDelayed();

    assertTrue((long) result(second) > given);
    assertEquals(2, sent("ReadUnits"));
  }

  @Test
  void aCommandThatWaitsForAKeyRunsBetweenTwoBatchesAndIsNotOverwritten() {
    TestOperation first = incrementBoth();
    regions.delay("Prewrite");
    TestOperation second = incrementBoth();
    regions.deliverDelayed();
    regions.delay("Decision");
    TestOperation single = TestOperation.increment("a", null);
    regions.submitTo(bytes("a"), single);
    regions.deliverDelayed();

    assertEquals(List.of("1/1", "2", "3/2"), results(List.of(first, single, second)));
    assertEquals(1, regions.counters.conflicts.sum());
  }

  @Test
  void aRecordThatIsAppliedBeforeItsPrimaryLetsAnotherNodeCommitThat() {
    TestOperation first = incrementBoth();
    regions.delay("Prewrite");
    TestOperation second = start(null, tx -> increment(tx, "z"), "z");
    regions.deliverDelayed();
    regions.delayOne("Decision");

    assertEquals(List.of("1/1", 2), results(List.of(first, second)));
    loop.elapse(1);
    new TransactionCleaner(regions.coordinator).settle(regions.leader.region.runner().silentTransactions(0));

    assertEquals("1", at("a", TestOperation.get("a")));
    loop.elapse(50);
    assertEquals(List.of(), regions.replicas.serving(DividedRegion.CHILD).runner().silentTransactions(0));
  }

  @Test
  void aMemberThatFailsLeavesTheOthersTheirBatchAndItsPipelineItsOrder() {
    Lane lane = new Lane();
    TestOperation before = start(lane, tx -> increment(tx, "a"), "a", "z");
    TestOperation broken = start(lane, tx -> {
      increment(tx, "a");
      throw new IllegalStateException("a defect of the test's making");
    }, "a", "z");
    TestOperation behind = start(lane, tx -> broken.isDone() + "/" + increment(tx, "a"), "a", "z");
    TestOperation other = start(new Lane(), tx -> increment(tx, "a"), "a", "z");

    assertEquals(List.of(1, 2, "true/3"), results(List.of(before, other, behind)));
    assertEquals(new RegionFailure.Defect("a defect of the test's making"), broken.failure);
  }

  @Test
  void aRegionThatDoesNotAnswerDelaysOnlyTheMembersThatNeedIt() {
    TestOperation needs = start(null, tx -> increment(tx, "z"), "z");
    TestOperation free = start(null, tx -> increment(tx, "a"), "a");
    regions.silence("z");

    loop.elapse(200);
    assertTrue(free.isDone());
    TestOperation needsLater = start(null, tx -> increment(tx, "y"), "y");
    TestOperation freeLater = start(null, tx -> increment(tx, "b"), "b");
    loop.elapse(20);
    assertTrue(freeLater.isDone());
    assertFalse(needs.isDone() || needsLater.isDone());

    regions.deliverDelayed();
    assertEquals(List.of(1, 1, 1, 1), results(List.of(needs, free, needsLater, freeLater)));
  }

  /** Starts an increment of both regions that another node has handed over. */
  private Handover takeOver(RequestId request, List<RegionFailure> ends) {
    return takeOver(new TestOperation(Mode.WRITE, null, tx -> increment(tx, "a") + "/" + increment(tx, "z")), request,
        ends);
  }

  /** What the unit's region does with a handover that is sent again. */
  private TestOperation askAgain() {
    TestOperation again = new TestOperation(Mode.WRITE, null, tx -> {
      tx.get(bytes("z"));
      return "not run";
    }).named(new RequestId(7, 1, true));
    regions.submitTo(bytes("z"), again);
    return again;
  }

  @Test
  void aHandoverThatIsSentAgainWaitsForItsCommitAndRecallsItsOutcome() {
    takeOver(new RequestId(7, 1, false), new ArrayList<>());
    regions.delay("Decision");
    TestOperation again = askAgain();
    loop.elapse(20);
    assertFalse(again.isDone());
    regions.deliverDelayed();

    assertEquals("\u00011/1", result(again));
    assertTrue(again.recalled);
  }

  @Test
  void aHandoverThatWasAnsweredAsNotRunNeverCommits() {
    List<RegionFailure> ends = new ArrayList<>();
    Handover late = takeOver(new RequestId(7, 1, false), ends);
    regions.delay("Prewrite");
    assertEquals("not run", result(askAgain()));
    regions.deliverDelayed();
    loop.until(() -> !ends.isEmpty());

    assertNull(ends.getFirst());
    assertEquals(0, late.endedCount());
    assertEquals("0", at("a", TestOperation.get("a")));
  }

  /** The key lies behind the ordered ones, which cannot be watched. */
  @Test
  void aKeyThatOneMemberCreatesAndAnotherDeletesHasANewVersion() {
    Function<Tx, Object> version = tx -> tx.version(bytes("~")).commitTs();
    Object before = at("~", new TestOperation(Mode.READ, null, version));

    results(List.of(start(null, tx -> increment(tx, "~"), "a", "~"), start(null, tx -> {
      tx.delete(bytes("~"));
      return increment(tx, "a");
    }, "a", "~")));

    assertNotEquals(before, at("~", new TestOperation(Mode.READ, null, version)));
  }

  @Test
  void aMemberSeesTheVersionThatAnEarlierMemberGivesAKey() {
    Function<Tx, Object> version = tx -> tx.version(bytes("z")).commitTs();
    incrementBoth();

    Object seen = result(start(null, version, "a", "z"));

    assertEquals("1", at("z", TestOperation.get("z")));
    assertEquals(at("z", new TestOperation(Mode.READ, null, version)), seen);
  }

  private List<TestOperation> incrementPairs(String suffix) {
    return Stream.of("b", "c", "d", "e").map(name -> {
      String left = name + suffix;
      return start(null, tx -> increment(tx, left) + increment(tx, "y" + left), left, "y" + left);
    }).toList();
  }

  /** Then a batch of four waits for its clients. */
  private void makeRoundsSlow() {
    for (int i = 0; i < 8; i++) {
      TestOperation slow = incrementBoth();
      regions.delay("Prewrite");
      loop.elapse(20);
      regions.deliverDelayed();
      result(slow);
    }
    loop.elapse(200);
    regions.steps.clear();
  }

  @Test
  void underLoadTheNextBatchWaitsForTheAnsweredClientsAndCarriesTheCommit() {
    makeRoundsSlow();
    results(incrementPairs("1"));
    TestOperation early = incrementBoth();
    loop.elapse(10);
    assertFalse(early.isDone());
    assertEquals(0, sent("Decision"));

    results(incrementPairs("2"));

    assertTrue(early.isDone());
    assertEquals(4, sent("Prewrite"));
    int last = regions.steps.lastIndexOf("Prewrite");
    assertEquals(List.of("Decision", "Decision", "Prewrite", "Prewrite"), regions.steps.subList(last - 3, last + 1));
  }

  /** A region without a later prewrite would need one entry to apply the writes, and another one to delete the record. */
  @Test
  void aBatchWhoseRegionsMayNotRecurEndsEachRecordInOneStep() {
    regions.coordinator.shareRounds(new RoundOrder());
    results(incrementPairs("1"));
    loop.elapse(1);
    assertEquals(1, sent("Decision"), "the primary's commit");

    loop.elapse(200);

    assertEquals(3, sent("Decision"), "the other record's commit, and FORGET");
    assertEquals("1", at("b1", TestOperation.get("b1")));
    assertEquals("1", at("yb1", TestOperation.get("yb1")));
  }

  @Test
  void aCommitLeavesByItselfIfNoBatchFollows() {
    makeRoundsSlow();
    results(incrementPairs("1"));
    TestOperation read = TestOperation.get("yb1");
    regions.submitTo(bytes("yb1"), read);

    loop.elapse(100);

    assertEquals("1", read.result);
    assertEquals(List.of(), regions.leader.region.runner().silentTransactions(0));
  }

  @Test
  void clientsThatDoNotComeBackAreNotAwaitedForAWhile() {
    makeRoundsSlow();
    for (String suffix : List.of("1", "2")) {
      results(incrementPairs(suffix));
      loop.elapse(50);
    }
    results(incrementPairs("3"));
    TestOperation next = incrementBoth();

    loop.elapse(5);

    assertTrue(next.isDone());
  }

  @Test
  void writersOfALateKeyGatherInOneBatchAndDelayNobodyElse() {
    lock(Lock.Intent.TAKE, "z");
    List<TestOperation> all = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      all.add(incrementAt("z", "b" + i));
      loop.elapse(150);
    }
    TestOperation free = incrementAt("y", "b1");
    loop.elapse(20);
    assertTrue(free.isDone());
    regions.steps.clear();

    lock(Lock.Intent.FREE, "z");

    assertEquals(List.of(1, 2, 3, 4, 5, 6), results(all));
    assertEquals(4, sent("Prewrite"));
  }

  @Test
  void writersThatWereSeparatedAllReachALockedKeyWithinSeconds() {
    lock(Lock.Intent.TAKE, "z");
    // The region does not say which of the two locks is late.
    regions.coordinator.contention().lost(List.of(Bytes.utf8("y"), Bytes.utf8("z")));
    for (int i = 0; i < 20; i++) incrementAt("z", "b" + i);
    TestOperation free = incrementAt("y", "c");

    loop.elapse(2_500);

    assertTrue(free.isDone());
    assertTrue(sent("Lock") > 20, regions.steps.toString());
  }

  @Test
  void manyWritersOfALateLockWaitTogetherWithoutTheirOtherLocks() {
    lock(Lock.Intent.TAKE, "z");
    regions.coordinator.contention().lost(List.of(Bytes.utf8("a"), Bytes.utf8("z")));
    List<TestOperation> all = Stream.generate(() -> incrementAt("z", "a")).limit(20).toList();
    TestOperation free = incrementAt("a", "b");
    loop.elapse(150);
    assertTrue(free.isDone());
    regions.steps.clear();

    lock(Lock.Intent.FREE, "z");

    assertEquals(IntStream.rangeClosed(1, 20).boxed().toList(), results(all));
    assertEquals(2, sent("Prewrite"));
  }

  @Test
  void aMemberDoesNotWaitForALaterLockOfAnotherMember() {
    lock(Lock.Intent.TAKE, "a");
    lock(Lock.Intent.TAKE, "z");
    regions.coordinator.contention().lost(List.of(Bytes.utf8("a"), Bytes.utf8("z")));
    TestOperation free = incrementAt("a", "y");
    TestOperation needs = incrementAt("a", "z");
    loop.elapse(150);

    lock(Lock.Intent.FREE, "a");
    loop.elapse(50);

    assertTrue(free.isDone());
    assertFalse(needs.isDone());
  }

  private List<TestOperation> writersOfFreeKeys(int count) {
    return IntStream.range(0, count).mapToObj(i -> incrementAt("y" + i, "b" + i)).toList();
  }

  @Test
  void aBusyKeyDelaysOnlyItsMemberAndTheRestOfItsPipeline() {
    lock(Lock.Intent.TAKE, "z");
    regions.coordinator.scheduler().window().expectConflicts();
    Lane lane = new Lane();
    TestOperation before = start(lane, tx -> increment(tx, "c") + "/" + increment(tx, "x"), "c", "x");
    TestOperation needs = start(lane, tx -> increment(tx, "a") + "/" + increment(tx, "z"), "a", "z");
    TestOperation behind = start(lane, tx -> increment(tx, "a") + "/" + increment(tx, "w"), "a", "w");
    List<TestOperation> others = writersOfFreeKeys(10);

    loop.elapse(20);
    assertTrue(before.isDone() && others.stream().allMatch(TestOperation::isDone));
    assertFalse(needs.isDone() || behind.isDone());
    assertEquals(2, sent("Prewrite"));
    assertEquals(0, regions.counters.conflicts.sum());
    assertTrue(regions.counters.postponed.sum() >= 2);

    lock(Lock.Intent.FREE, "z");
    assertEquals(List.of("1/1", "1/1", "2/1"), results(List.of(before, needs, behind)));
  }

  @Test
  void aRegionWithoutAPrewriteReleasesItsTriedLocksToo() {
    regions.coordinator.scheduler().window().expectConflicts();
    List<TestOperation> all = Stream.of("b", "c").map(key -> start(null, tx -> increment(tx, key), key, "y")).toList();

    assertEquals(List.of(1, 1), results(all));
    loop.elapse(5);

    assertEquals(List.of(), busyAmong("b", "c"));
    lock(Lock.Intent.TAKE, "z");
    assertEquals(List.of("z"), busyAmong("y", "z"));
  }

  /** Tries the locks of keys of one region for a third transaction. */
  private List<String> busyAmong(String... keys) {
    Lock lock = new Lock(Lock.Intent.TRY, new TransactionId(2, 2), Stream.of(keys).map(TestOperation::bytes).toList());
    at(keys[0], new TestOperation(Mode.READ, null, tx -> {
      lock.run(tx);
      return "ran";
    }));
    ByteWriter outcome = new ByteWriter();
    lock.writeOutcome(outcome);
    Lock atCoordinator = new Lock(Lock.Intent.TRY, new TransactionId(2, 2), List.of(bytes(keys[0])));
    atCoordinator.readOutcome(new ByteReader(outcome.toByteArray()));
    return atCoordinator.busy().stream().map(TestOperation::text).toList();
  }

  @Test
  void membersThatAreAlwaysPostponedEndUpInTheQueueOfTheirLock() {
    lock(Lock.Intent.TAKE, "z");
    List<TestOperation> needing = List.of(incrementAt("z", "b"), incrementAt("z", "c"));
    for (int i = 0; i < 100; i++) {
      regions.coordinator.scheduler().window().expectConflicts();
      loop.elapse(5);
    }
    long postponed = regions.counters.postponed.sum();
    assertTrue(postponed >= 2 && postponed <= 2 * Member.POSTPONEMENTS_MAX, postponed + " postponements");

    lock(Lock.Intent.FREE, "z");
    loop.elapse(20);

    assertTrue(needing.stream().allMatch(TestOperation::isDone), "an earlier attempt has kept a lock");
    assertEquals(List.of(1, 2), results(needing).stream().map(Integer.class::cast).sorted().toList());
  }

  @Test
  void aLargeBatchLosesOnlyOnceToALockOfOneMember() {
    lock(Lock.Intent.TAKE, "z");
    TestOperation needs = incrementAt("z", "a");
    List<TestOperation> others = writersOfFreeKeys(20);

    assertEquals(Collections.nCopies(20, 1), results(others));
    assertEquals(Collections.nCopies(20, 2), others.stream().map(each -> each.runs).toList());
    assertFalse(needs.isDone());
    lock(Lock.Intent.FREE, "z");
    assertEquals(1, result(needs));
  }

  @Test
  void aKeyThatBatchesOnlyReadIsNotTriedAgain() {
    Supplier<List<TestOperation>> batch = () -> Stream.of("b", "c")
        .map(key -> start(null, tx -> text(tx.get(bytes("z"))) + "/" + increment(tx, key), key, "z")).toList();
    regions.coordinator.scheduler().window().expectConflicts();
    results(batch.get());
    loop.elapse(1_000);
    regions.steps.clear();

    assertEquals(List.of("0/2", "0/2"), results(batch.get()));
    assertEquals(1, sent("Lock"));
  }

  @Test
  void aSilentRegionIsNoticedByReadersLongAfterAConflict() {
    regions.coordinator.scheduler().window().expectConflicts();
    regions.silence("z");
    regions.coordinator.run(new TestOperation(Mode.READ, null, tx -> tx.get(bytes("z"))) {
      @Override
      public void keys(Consumer<byte[]> each) { Stream.of("a", "z").map(TestOperation::bytes).forEach(each); }
    }, _ -> {});

    loop.elapse(200);

    assertTrue(regions.coordinator.answers().delays(List.of(Bytes.utf8("y"))));
  }

  @Test
  void aLockMayTakeLongerThanAReadBeforeItIsLate() {
    RegionAnswers answers = regions.coordinator.answers();
    for (int i = 0; i < 50; i++) answers.roundTook(TimeUnit.MILLISECONDS.toNanos(100));
    lock(Lock.Intent.TAKE, "z");
    regions.coordinator.contention().lost(List.of(Bytes.utf8("z")));
    incrementAt("z", "a");
    TestOperation free = incrementAt("y", "b");

    loop.elapse(2 * answers.lateMillis());
    assertFalse(free.isDone());
    loop.elapse(answers.lockLateMillis());
    assertTrue(free.isDone());
  }

  @Test
  void aLargeBatchWithALateReadTriesItsLocksAndStaysTogether() {
    List<TestOperation> all = writersOfFreeKeys(20);
    regions.delayOne("ReadUnits");

    assertEquals(Collections.nCopies(20, 1), results(all));
    assertEquals(List.of(2, 2), List.of(sent("Lock"), sent("Prewrite")));
  }

  @Test
  void aKeyThatSeveralClientsNameChoosesTheCoordinatorBeforeALesserOne() {
    Contention contention = regions.coordinator.contention();
    List<Bytes> both = List.of(Bytes.utf8("a"), Bytes.utf8("z"));
    contention.lost(both);
    Lane client = new Lane();
    assertEquals(Bytes.utf8("a"), contention.hottest(both, client));

    contention.hottest(List.of(Bytes.utf8("z")), new Lane());

    assertEquals(Bytes.utf8("z"), contention.hottest(both, client));
  }
}
