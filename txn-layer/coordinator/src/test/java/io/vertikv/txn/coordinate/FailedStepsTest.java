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

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.ProvisionalChange;
import io.vertikv.txn.Tx;
import io.vertikv.txn.action.EndedRecords;
import io.vertikv.txn.region.DividedRegion;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.Handover;
import io.vertikv.txn.route.Note;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Batches over two regions whose steps are refused, or lose their answers. Keys from "m" on lie in the second region. */
class FailedStepsTest {
  private static final RegionFailure LOST = new RegionFailure.Unknown("the connection was lost");

  @TempDir
  Path folder;
  private DividedRegion regions;

  @BeforeEach
  void split() throws IOException {
    regions = new DividedRegion(TestReplicas.single(folder));
    regions.leader.run(put("a", "0"), put("z", "0"));
    regions.splitKnown("m");
  }

  private TestOperation start(Lane lane, Function<Tx, Object> body, String... declared) {
    TestOperation operation = new TestOperation(Mode.WRITE, lane, body) {
      @Override
      public void keys(Consumer<byte[]> each) { Stream.of(declared).forEach(key -> each.accept(bytes(key))); }

      @Override
      public boolean is(OperationTrait trait) {
        return trait == OperationTrait.MAY_CLOSE_REGIONS && declared.length == 0;
      }
    };
    regions.coordinator.run(operation, failure -> {
      if (failure == null) operation.completed();
      else operation.failed(failure);
    });
    return operation;
  }

  private static Object appendToBoth(Tx tx) {
    for (String key : List.of("a", "z")) TestOperation.append(key, "+").run(tx);
    return "OK";
  }

  private TestOperation write(Lane lane) { return start(lane, FailedStepsTest::appendToBoth, "a", "z"); }

  private TestOperation read(Lane lane) { return start(lane, tx -> text(tx.get(bytes("a"))), "a"); }

  private RegionFailure failureOf(TestOperation operation) {
    regions.replicas.loop.until(operation::isDone);
    return operation.failure;
  }

  private void failInSecondRegion(String name, RegionFailure failure) {
    regions.faults = (step, key) -> step.equals(name) && key.compareTo("m") >= 0 ? failure : null;
  }

  /** Both regions take a write at once, so no lock, closure or record is left. */
  private void assertBothAreFreeWith(String value) {
    regions.faults = (_, _) -> null;
    long sinceMillis = regions.replicas.loop.wallMillis();
    for (String key : List.of("a", "z")) {
      TestOperation append = TestOperation.append(key, "!");
      regions.submitTo(bytes(key), append);
      assertNull(failureOf(append));
      assertEquals(value + "!", append.result);
    }
    assertTrue(regions.replicas.loop.wallMillis() - sinceMillis < 100);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ReadUnits", "Lock"})
  void aLostAnswerBeforeThePrewriteIsNoUnknownOutcome(String step) {
    regions.coordinator.alwaysTryLocks();
    failInSecondRegion(step, LOST);
    assertInstanceOf(RegionFailure.Unavailable.class, failureOf(write(null)));
    assertBothAreFreeWith("0");
  }

  @Test
  void aLostAnswerToAScanIsNoUnknownOutcomeAndOpensTheRegions() {
    failInSecondRegion("RegionScan", LOST);
    TestOperation scan = start(null, tx -> {
      try (Cursor all = tx.scan(KeyRange.ALL, Direction.FORWARD)) {
        while (all.next()) tx.put(all.key(), bytes("scanned"));
      }
      return "OK";
    });
    assertInstanceOf(RegionFailure.Unavailable.class, failureOf(scan));
    assertBothAreFreeWith("0");
  }

  static List<RegionFailure> lastingRefusals() {
    return List.of(new RegionFailure.TooLarge(2, 1), new RegionFailure.Defect("a defect"),
        new RegionFailure.DiskFull("no room"));
  }

  @ParameterizedTest
  @MethodSource("lastingRefusals")
  void aLastingRefusalOfOnePrewriteRollsTheOtherBackAndIsNotRepeated(RegionFailure refusal) {
    failInSecondRegion("Prewrite", refusal);
    assertEquals(refusal, failureOf(write(null)));
    assertEquals(2, regions.steps.stream().filter("Prewrite"::equals).count());
    assertBothAreFreeWith("0");
  }

  @Test
  void aPrewriteWhoseAnswerIsLostIsRolledBackAndTakesEffectOnce() {
    List<RegionFailure> faults = new ArrayList<>(List.of(LOST));
    regions.faults = (step, _) -> step.equals("Prewrite") && !faults.isEmpty() ? faults.removeFirst() : null;
    assertNull(failureOf(write(null)));
    assertEquals(1, regions.counters.rolledBack.sum());
    assertBothAreFreeWith("0+");
  }

  /** The rollback reaches the primary, but the coordinator does not learn that. */
  @Test
  void anUnknownCommitIsUnknownOnlyForTheMembersThatHaveWritten() {
    regions.faults = (step, _) -> step.equals("Prewrite") || step.equals("Decision") ? LOST : null;
    Lane lane = new Lane();
    TestOperation first = read(lane);
    List<TestOperation> writers = List.of(write(lane), write(lane));
    TestOperation last = read(lane);
    assertInstanceOf(RegionFailure.Unavailable.class, failureOf(first));
    for (TestOperation writer : writers) assertInstanceOf(RegionFailure.Unknown.class, failureOf(writer));
    assertNull(failureOf(last));
    assertEquals("0", last.result);
  }

  /** An answer that calls the member not run would make its own node run it again. */
  @Test
  void anUnknownCommitOfAnotherNodesMemberIsAnsweredAsUnknown() {
    regions.faults = (step, _) -> step.equals("Prewrite") || step.equals("Decision") ? LOST : null;
    ByteWriter form = new ByteWriter();
    Handover.of(bytes("z"), List.of(Note.write("w")), true, _ -> {}).writeTo(form);
    Handover handover = Handover.read(new ByteReader(form.toByteArray()),
        _ -> new TestOperation(Mode.WRITE, null, FailedStepsTest::appendToBoth));
    handover.name(new RequestId(7, 1, false));
    List<RegionFailure> ends = new ArrayList<>();
    regions.coordinator.takeOver(handover, ends::add);
    regions.replicas.loop.until(() -> !ends.isEmpty());
    assertInstanceOf(RegionFailure.Unknown.class, ends.getFirst());
  }

  @Test
  void aTaskThatThrowsAfterTheCommitKeepsNoMemberFromItsReply() {
    IllegalStateException defect = new IllegalStateException("a defect");
    TestOperation first = start(null, tx -> {
      tx.execution().afterCommit(() -> { throw defect; });
      return appendToBoth(tx);
    }, "a", "z");
    TestOperation second = write(null);
    assertEquals(defect, assertThrows(IllegalStateException.class, () -> regions.replicas.loop.elapse(100)));
    assertNull(failureOf(first));
    assertNull(failureOf(second));
    assertBothAreFreeWith("0++");
  }

  @Test
  void aCommitThatComesAfterAnotherNodeHasEndedTheTransactionChangesNothing() {
    TestOperation both = write(null);
    regions.delayOne("Decision");
    assertNull(failureOf(both));
    new TransactionCleaner(regions.coordinator).settle(regions.leader.region.runner().silentTransactions(0));
    regions.replicas.loop.elapse(EndedRecords.KEPT_MILLIS + 1_000);
    new TransactionCleaner(regions.coordinator).clean(regions.leader.region);
    regions.replicas.loop.elapse(100);
    regions.deliverDelayed();
    regions.replicas.loop.elapse(100);
    assertBothAreFreeWith("0+");
  }

  @Test
  void aReadThatIsRefusedForAnOldEpochIsRepeated() {
    List<RegionFailure> faults = new ArrayList<>(List.of(new RegionFailure.EpochNotMatch(List.of())));
    regions.faults = (step, _) -> step.equals("ReadUnits") && !faults.isEmpty() ? faults.removeFirst() : null;
    assertNull(failureOf(write(null)));
    assertBothAreFreeWith("0+");
  }

  @Test
  void aReadingThatIsTooLargeFailsACommandThatCannotLeaveTheLoop() {
    RegionFailure tooLarge = new RegionFailure.TooLarge(2, 1);
    failInSecondRegion("ReadUnits", tooLarge);
    assertEquals(tooLarge, failureOf(write(null)));
    assertBothAreFreeWith("0");
  }

  private static ProvisionalChange noting(String name, List<String> ends) {
    return new ProvisionalChange() {
      @Override
      public void run() { ends.add(name + " kept"); }

      @Override
      public void undo() {
        if (!ends.contains(name + " kept")) ends.add(name + " undone");
      }
    };
  }

  /** The second member may have seen the first one's change, so that change must be neither kept nor undone without the second one's. */
  @Test
  void membersWithProvisionalChangesAndNoWriteAllRunAgainIfOneHasReadAnOutdatedValue() {
    List<String> ends = new ArrayList<>();
    TestOperation first = start(null, tx -> {
      tx.execution().afterCommit(noting("first", ends));
      return text(tx.get(bytes("a")));
    }, "a");
    TestOperation second = start(null, tx -> {
      if (ends.isEmpty()) regions.submitTo(bytes("z"), put("z", "1"));
      tx.execution().afterCommit(noting("second", ends));
      return text(tx.get(bytes("a"))) + text(tx.get(bytes("z")));
    }, "a", "z");

    assertNull(failureOf(first));
    assertNull(failureOf(second));
    assertEquals("01", second.result);
    assertEquals(List.of("second undone", "first undone", "first kept", "second kept"), ends);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aMemberThatWritesMuchLeavesItsBatchOnlyIfThatHasOthers(int others) {
    byte[] large = new byte[(int) RunPhase.MEMBER_BYTES_MAX + 1];
    TestOperation writer = start(null, tx -> {
      tx.put(bytes("y"), large);
      return appendToBoth(tx);
    }, "a", "y", "z");
    List<TestOperation> small = IntStream.range(0, others).mapToObj(_ -> write(null)).toList();

    assertNull(failureOf(writer));
    for (TestOperation each : small) assertNull(failureOf(each));
    assertEquals(others > 0, writer.runs > 1);
    assertBothAreFreeWith("0+" + "+".repeat(others));
  }

  @Test
  void locksThatAreGrantedAfterTheirBatchWasGivenUpAreReleased() {
    regions.coordinator.alwaysTryLocks();
    regions.silence("z");
    TestOperation both = write(null);
    TestOperation other = start(null, tx -> {
      tx.put(bytes("b"), bytes("1"));
      return "OK";
    }, "b");
    assertNull(failureOf(other));
    regions.deliverDelayed();
    assertNull(failureOf(both));
    assertBothAreFreeWith("0+");
  }

  @Test
  void theRegionsOfAVeryLargeTransactionGetTheirPrewritesInTurn() {
    byte[] value = new byte[4 << 20];
    TestOperation large = start(null, tx -> {
      // Values that it has replaced count too, and keep the test quick.
      for (int i = 0; i < 33; i++) {
        tx.put(bytes("b" + i), value);
        tx.put(bytes("b" + i), bytes("small"));
      }
      return appendToBoth(tx);
    }, "a", "z");
    regions.delay("Prewrite");
    assertEquals(1, Collections.frequency(regions.steps, "Prewrite"));
    regions.deliverDelayed();
    assertNull(failureOf(large));
    assertEquals(2, Collections.frequency(regions.steps, "Prewrite"));
    assertBothAreFreeWith("0+");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void membersWaitForTheNextBatchWhenOneHasWrittenOrComputedMuch(boolean writes) {
    List<Tx> batches = new ArrayList<>();
    Lane lane = new Lane();
    List<TestOperation> members = IntStream.range(0, 8).mapToObj(_ -> start(lane, tx -> {
      if (!batches.contains(tx)) batches.add(tx);
      if (writes) tx.put(bytes("b"), new byte[200 << 10]);
      else tx.execution().spend(3_000);
      return appendToBoth(tx);
    }, "a", "b", "z")).toList();
    for (TestOperation member : members) assertNull(failureOf(member));
    assertEquals(2, batches.size());
    assertBothAreFreeWith("0++++++++");
  }

  @ParameterizedTest
  @CsvSource({"a, false", "a, true", "z, false", "z, true"})
  void theMembersOfALateRoundAllRunOnceInTheirOrder(String lateKey, boolean locks) {
    if (locks) regions.coordinator.contention().lost(List.of(Bytes.utf8("a"), Bytes.utf8("z")));
    regions.silence(lateKey);
    Lane lane = new Lane();
    List<TestOperation> members = new ArrayList<>(List.of(write(lane)));
    TestOperation reader = new TestOperation(Mode.READ, lane, tx -> text(tx.get(bytes("a")))) {
      @Override
      public void keys(Consumer<byte[]> each) { Stream.of("a", "z").forEach(key -> each.accept(bytes(key))); }
    };
    regions.coordinator.run(reader, _ -> reader.completed());
    for (int i = 0; i < 8; i++) members.add(write(new Lane()));
    regions.replicas.loop.elapse(1_000);
    regions.deliverDelayed();
    for (TestOperation member : members) assertNull(failureOf(member));
    assertNull(failureOf(reader));
    assertTrue(reader.result.toString().startsWith("0+"), "it follows its pipeline's write");
    assertBothAreFreeWith("0" + "+".repeat(9));
  }

  @Test
  void aMemberThatNeedsNoSilentRegionEndsWhileTheOthersWaitForALock() {
    regions.coordinator.contention().lost(List.of(Bytes.utf8("a"), Bytes.utf8("z"), Bytes.utf8("y")));
    regions.silence("z");
    TestOperation first = start(null, tx -> text(tx.get(bytes("z"))), "z");
    TestOperation second = start(null, tx -> text(tx.get(bytes("z"))), "z", "a");
    TestOperation free = read(null);
    assertNull(failureOf(free));
    assertFalse(first.isDone() || second.isDone());
    regions.deliverDelayed();
    assertNull(failureOf(first));
    assertNull(failureOf(second));
    assertBothAreFreeWith("0");
  }

  @Test
  void aLockOfALateUnitThatOnlySomeMembersFollowByAnotherIsWaitedFor() {
    regions.coordinator.contention().lost(List.of(Bytes.utf8("a"), Bytes.utf8("z")));
    regions.silence("a");
    List<TestOperation> members = List.of(write(null), read(null));
    regions.replicas.loop.elapse(1_000);
    regions.deliverDelayed();
    for (TestOperation member : members) assertNull(failureOf(member));
    assertBothAreFreeWith("0+");
  }
}
