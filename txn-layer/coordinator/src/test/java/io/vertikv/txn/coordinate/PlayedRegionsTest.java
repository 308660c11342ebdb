package io.vertikv.txn.coordinate;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.MapTx;
import io.vertikv.txn.StagedWrite;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.action.Action;
import io.vertikv.txn.action.Effects;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.action.RegionScan;
import io.vertikv.txn.action.StageStep;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.coordinate.gather.GatheredTx;
import io.vertikv.txn.coordinate.step.CommitPhase;
import io.vertikv.txn.coordinate.step.StepWindow;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.Rows;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.execute.tx.WorkBudget;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.ActionOperation;
import io.vertikv.txn.route.Handover;
import io.vertikv.txn.route.Note;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Regions that the test plays, for answers that real ones give only when they are very large or very many. */
class PlayedRegionsTest implements RegionGateway {
  private static final SingleKeys UNITS = new SingleKeys();
  private static final TransactionId ID = new TransactionId(1, 1);
  private static final RegionFailure FULL = new RegionFailure.DiskFull("no room");
  private static final KeyRange FLUSHED = new KeyRange(new byte[0], new byte[]{-1});
  private static final byte[] KEY = bytes("a");
  private static final int MIB = 1 << 20;

  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final RouteCache routes = new RouteCache();
  private final MapTx rows = new MapTx();
  private final List<Action> steps = new ArrayList<>();
  private final Coordinator coordinator = new Coordinator(new Coordinator.Environment(loop, this, routes, UNITS, null,
      new ReadTimestamps(), ClusterVersion.newest()), new SplittableRandom(1), 5_000_000_000L,
      new TransactionCounters());
  /** Gives a step its outcome and returns null, or returns its failure. The range is null without a route. */
  private BiFunction<Action, KeyRange, RegionFailure> play = (_, _) -> null;
  private int answerMillis = 1;

  @Override
  public void submit(RegionOperation step) {
    Action action = ((ActionOperation) step).action();
    List<byte[]> keys = new ArrayList<>();
    step.routingKeys(keys::add);
    steps.add(action);
    RegionRoute route = routes.find(keys.getFirst());
    RegionFailure failure = play.apply(action, route == null ? null : route.range());
    loop.schedule(answerMillis, failure == null ? step::completed : () -> step.failed(failure));
  }

  @Override
  public void flush() {}

  private void regions(int count) {
    Function<Integer, byte[]> border = i -> i % count == 0 ? new byte[0] : bytes("k" + (10_000 + i));
    routes.put(IntStream.range(0, count).mapToObj(i -> new RegionRoute(i + 1,
        new KeyRange(border.apply(i), border.apply(i + 1)), RegionEpoch.FIRST, 1, List.of(1L))).toList());
  }

  private static TestOperation operation(RegionOperation.Mode mode, Function<Tx, Object> body) {
    return new TestOperation(mode, null, body) {
      @Override
      public void keys(Consumer<byte[]> each) { each.accept(KEY); }

      @Override
      public boolean is(OperationTrait trait) { return trait == OperationTrait.MAY_CLOSE_REGIONS; }
    };
  }

  private RegionFailure failureOf(Function<Tx, Object> body) {
    List<RegionFailure> ends = new ArrayList<>();
    coordinator.run(operation(RegionOperation.Mode.WRITE, body), ends::add);
    loop.until(() -> !ends.isEmpty());
    return ends.getFirst();
  }

  private RegionFailure read(Action step) {
    if (step instanceof ReadUnits) step.run(rows);
    return null;
  }

  /** Of a page that ends with its region, and may have one unit. */
  private static void scanned(Action scan, long closedSince, KeyRange region, byte[] outline) {
    scanned(scan, closedSince, region, region.end(), outline);
  }

  private static void scanned(Action scan, long closedSince, KeyRange region, byte[] pageEnd, byte[] outline) {
    ByteWriter out = new ByteWriter().u64(closedSince).u64(0).sized(region.start()).sized(region.end()).u64(1)
        .sized(pageEnd);
    scan.readOutcome(
        new ByteReader((outline == null ? out.varint(0) : out.varint(1).sized(KEY).sized(outline)).toByteArray()));
  }

  private static Object count(Tx tx, KeyRange range) {
    int count = 0;
    try (Cursor all = tx.scan(range, Direction.FORWARD)) {
      while (all.next()) count++;
    }
    return count;
  }

  @Test
  void aTransactionThatGoesThroughAVeryLargeUnitIsRefused() {
    regions(1);
    byte[] value = new byte[MIB];
    rows.put(KEY, bytes("set"));
    for (int i = 100; i < 200; i++) rows.put(UNITS.record(KEY, bytes("" + i)), value);
    play = (step, _) -> read(step);
    RegionFailure failure = failureOf(tx -> count(tx, new KeyRange(KEY, UNITS.endOf(KEY))));
    assertEquals(ReadUnits.BYTES_MAX, assertInstanceOf(RegionFailure.TooLarge.class, failure).bytesMax());
  }

  @Test
  void aTransactionThatHoldsMoreThanTheBudgetIsRefused() {
    regions(1);
    coordinator.runLongOperationsOn(new LockstepWorkers(loop), new WorkBudget(4 * MIB));
    byte[] value = new byte[9 * MIB];
    for (int i = 0; i < 4; i++) rows.put(bytes("b" + i), value);
    play = (step, _) -> read(step);
    RegionFailure failure = failureOf(tx -> {
      return IntStream.range(0, 4).map(i -> tx.get(bytes("b" + i)).length).sum();
    });
    assertTrue(assertInstanceOf(RegionFailure.TooLarge.class, failure).bytes() > 36 * MIB, failure.toString());
  }

  @Test
  void aScanOfTooManyBytesIsRefused() {
    regions(1);
    play = (step, region) -> {
      if (step instanceof RegionScan) scanned(step, 7, region, new byte[(int) ReadUnits.BYTES_MAX]);
      return read(step);
    };
    assertInstanceOf(RegionFailure.TooLarge.class, failureOf(tx -> count(tx, KeyRange.ALL)));
    loop.elapse(10);
    assertInstanceOf(Lock.class, steps.getLast(), "the region is opened");
  }

  /** The regions are first closed at the time 7. */
  @ParameterizedTest
  @CsvSource({"closes, 8", "busy, 7", "split, 7", "fails, 7"})
  void aFlushOfManyRegionsRestsOnANewClosureOnlyIfTheSameRegionGivesIt(String again, long closedSince) {
    regions(1_030);
    Set<Bytes> closed = new HashSet<>();
    play = (step, region) -> {
      if (step instanceof Prewrite) return FULL;
      if (!(step instanceof RegionScan)) return read(step);
      switch (closed.add(Bytes.of(region.start())) ? "first" : again) {
        case "first" -> scanned(step, 7, region, null);
        case "closes" -> scanned(step, 8, region, null);
        case "busy" -> scanned(step, 0, region, null);
        case "split" -> scanned(step, 8, new KeyRange(region.start(), UNITS.endOf(region.start())), null);
        default -> {
          return new RegionFailure.Unavailable("no leader");
        }
      }
      return null;
    };
    assertEquals(FULL, failureOf(tx -> {
      tx.region().deleteRange(FLUSHED);
      return "OK";
    }));
    assertEquals(List.of(closedSince), steps.stream().filter(Prewrite.class::isInstance)
        .map(step -> ((Prewrite) step).closedSince()).distinct().toList());
  }

  @Test
  void locksThatWereGivenUpAreNotAskedForAgainAfterTheirRegionHasMoved() {
    regions(1);
    play = (_, _) -> new RegionFailure.NotLeader(0);
    AcquiredLocks locks = new AcquiredLocks(coordinator, ID, () -> null, Lock.Intent.TAKE, () -> {});
    List<RegionFailure> ends = new ArrayList<>();
    locks.take(List.of(KEY), ends::add);
    loop.elapse(1);
    play = (_, _) -> null;
    locks.release();
    int sent = steps.size();
    loop.elapse(1_000);
    assertEquals(sent, steps.size());
    assertEquals(List.of(), ends);
  }

  /** Returns the ends of two members just after their reading, which has taken three seconds, is refused. A further reading would succeed. */
  private List<RegionFailure> endsAfterLateRefusal(RegionFailure refusal) {
    regions(1);
    play = (step, _) -> step instanceof ReadUnits ? refusal : null;
    answerMillis = 3_000;
    List<RegionFailure> ends = new ArrayList<>();
    for (int i = 0; i < 2; i++) coordinator.run(operation(RegionOperation.Mode.WRITE, tx -> tx.get(KEY)), ends::add);
    loop.elapse(2_900);
    play = (step, _) -> read(step);
    answerMillis = 1;
    loop.elapse(200);
    return ends;
  }

  static List<RegionFailure> timeouts() {
    return List.of(new RegionFailure.Unavailable("no leader"), new RegionFailure.LockTimeout());
  }

  @ParameterizedTest
  @MethodSource("timeouts")
  void membersThatHaveAllWaitedForTheSameUnitFailTogetherWhenTheTimeIsOver(RegionFailure timeout) {
    assertEquals(List.of(timeout, timeout), endsAfterLateRefusal(timeout));
  }

  @Test
  void membersThatHaveAllWaitedTryAgainAfterAFailureThatOneOfThemMayHaveCaused() {
    assertEquals(Collections.nCopies(2, null), endsAfterLateRefusal(new RegionFailure.Defect("a defect")));
  }

  @Test
  void aLargeValueIsNotStagedWithoutTheLocksOfItsSources() {
    regions(1);
    coordinator.runLongOperationsOn(new LockstepWorkers(loop), new WorkBudget(4 * MIB));
    play = (step, _) -> step instanceof Lock ? FULL : read(step);
    StagedWrite copy = new StagedWrite() {
      @Override
      public List<byte[]> sources() { return List.of(KEY); }

      @Override
      public byte[] recordKey(long id) { return bytes("record"); }

      @Override
      public Builder begin(long id, List<byte[]> values, Rows target) { throw new AssertionError("it is staged"); }
    };
    assertEquals(FULL, failureOf(tx -> tx.execution().stage(copy)));
    assertTrue(steps.stream().noneMatch(StageStep.class::isInstance));
  }

  private Member member(RegionOperation.Mode mode) {
    return new Member(operation(mode, _ -> "OK"), _ -> {}, MemberPipeline.ofClient(loop), 1, coordinator);
  }

  @Test
  void onlyAWriterOfASharedBatchWaitsWithOthersForItsUnitAndOnlyThreeTimes() {
    Member writer = member(RegionOperation.Mode.WRITE);
    writer.sharedLockWaits = 2;
    assertTrue(writer.mayAwait(Bytes.of(KEY)));
    assertFalse(writer.mayAwait(Bytes.utf8("b")));
    writer.sharedLockWaits = 3;
    assertFalse(writer.mayAwait(Bytes.of(KEY)));
    assertFalse(member(RegionOperation.Mode.READ).mayAwait(Bytes.of(KEY)));
    assertFalse(member(RegionOperation.Mode.EXCLUSIVE).mayAwait(Bytes.of(KEY)));
  }

  @Test
  void aScriptOnAWorkerFailsWithoutAPrewriteIfTheNodeStopsDuringARead() {
    regions(1);
    LockstepWorkers workers = new LockstepWorkers(loop);
    coordinator.runLongOperationsOn(new BlockingWorkers() {
      @Override
      public void execute(Runnable task) { workers.execute(task); }

      @Override
      public boolean await(Consumer<Runnable> request) { return false; }
    }, new WorkBudget(4 * MIB));
    play = (step, _) -> read(step);
    List<RegionFailure> ends = new ArrayList<>();
    coordinator.run(slowScript(tx -> tx.put(KEY, tx.get(bytes("b")) == null ? bytes("1") : bytes("2"))), ends::add);
    loop.until(() -> !ends.isEmpty());
    assertNotNull(ends.getFirst());
    assertTrue(steps.stream().noneMatch(Prewrite.class::isInstance));
  }

  private static TestOperation slowScript(Consumer<Tx> body) {
    return new TestOperation(RegionOperation.Mode.WRITE, null, tx -> {
      if (!tx.execution().hasTime()) tx.execution().takeTime();
      body.accept(tx);
      return "OK";
    }) {
      @Override
      public boolean is(OperationTrait trait) { return trait == OperationTrait.MAY_RUN_LONG; }
    };
  }

  @Test
  void aMemberOfAnotherNodeGoesBackAfterManyLossesOrAFailureBeforeIt() {
    ReceivedHandover received = new ReceivedHandover(Handover.of(KEY, List.of(Note.write("w")), true, _ -> {}),
        _ -> {});
    Member member = new Member(operation(RegionOperation.Mode.WRITE, _ -> "OK"), null,
        MemberPipeline.ofHandover(loop, received), 1, coordinator);
    member.losses = 5;
    assertFalse(member.mustBeHandedBack());
    member.losses = 6;
    assertTrue(member.mustBeHandedBack());
    member.losses = 0;
    received.ended(FULL);
    assertTrue(member.mustBeHandedBack());
  }

  private List<Prewrite> prewrites(int parts) {
    regions(1);
    return IntStream.range(0, parts).mapToObj(i -> new Prewrite(ID, bytes("k" + i),
        TransactionRecord.prepared(new byte[0], List.of(), List.of(), Effects.NONE), List.of())).toList();
  }

  private List<Action> commit(int parts, long waitMillis) {
    int[] releases = {0};
    new CommitPhase(coordinator.steps(), prewrites(parts), 7, () -> releases[0]++).start(waitMillis, false);
    loop.elapse(5);
    assertEquals(1, releases[0]);
    return steps;
  }

  /** The played region answers that it has no record. */
  @Test
  void noOtherRecordIsDeletedUnlessThePrimaryIsCommitted() { assertEquals(1, commit(2, 0).size()); }

  @Test
  void theCommitOfAVeryWideTransactionDoesNotWaitForTheNextPrewrites() {
    play = (_, _) -> FULL;
    assertEquals(1, commit(StepWindow.STEPS_MAX + 1, 100).size());
  }

  @Test
  void anOldClusterRunsDelegatingOperationsAtTheCoordinator() {
    Coordinator old = new Coordinator(new Coordinator.Environment(loop, this, routes, UNITS, null, new ReadTimestamps(),
        ClusterVersion.atFloor(new NodeVersion("", Feature.NEWEST))), new SplittableRandom(1), 1,
        new TransactionCounters());
    TestOperation replay = new TestOperation(RegionOperation.Mode.WRITE, null, _ -> "OK") {
      @Override
      public void keys(Consumer<byte[]> each) { each.accept(KEY); }

      @Override
      public boolean is(OperationTrait trait) { return trait == OperationTrait.DELEGATES; }
    };
    Member member = new Member(replay, _ -> {}, MemberPipeline.ofClient(loop), 1, old);
    assertNull(member.delegation);
    assertEquals(List.of(Bytes.of(KEY)), member.declared);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFlushOfManyRegionsIsTriedAgainAfterTheyHaveRefusedIt(boolean byVerdict) {
    regions(1_030);
    play = (step, region) -> {
      if (step instanceof RegionScan) scanned(step, 7, region, null);
      if (!(step instanceof Prewrite)) return read(step);
      if (steps.size() > 4 * 1_030) return FULL;
      if (!byVerdict) return new RegionFailure.NotLeader(0);
      step.readOutcome(new ByteReader(new byte[]{(byte) Prewrite.Verdict.CLOSED.ordinal()}));
      return null;
    };
    assertEquals(FULL, failureOf(tx -> {
      tx.region().deleteRange(FLUSHED);
      return "OK";
    }));
  }

  private List<RegionScan.Query> scans() {
    return steps.stream().filter(RegionScan.class::isInstance).map(step -> ((RegionScan) step).wish()).toList();
  }

  /** Two transactions that each have closed one of the regions would wait for each other. */
  @Test
  void aScanThatBeginsWithTwoRegionsWaitsForItsTurnInNeither() {
    routes.put(List.of(new RegionRoute(2, new KeyRange(bytes("m"), new byte[0]), RegionEpoch.FIRST, 1, List.of(1L))));
    play = (step, _) -> step instanceof RegionScan ? FULL : read(step);

    assertEquals(FULL, failureOf(tx -> count(tx, KeyRange.ALL)));
    assertEquals(List.of(false, false), scans().stream().map(RegionScan.Query::patient).toList());
  }

  /** The first region is asked alone, and the other two together for two pages each. */
  @Test
  void aScanAsksForNoFurtherPageOnceAnotherRegionHasRefusedIt() {
    regions(3);
    play = (step, region) -> {
      if (!(step instanceof RegionScan)) return read(step);
      if (scans().size() == 2) return FULL;
      scanned(step, 7, region, region.unbounded() ? bytes("m") : region.end(), null);
      return null;
    };

    assertEquals(FULL, failureOf(tx -> count(tx, KeyRange.ALL)));
    assertEquals(3, scans().size());
  }

  /** The primary is the proof that the other record is to be committed. */
  @ParameterizedTest
  @CsvSource({"true, 4", "false, 3"})
  void thePrimaryIsForgottenOnlyOnceARecordThatWasAppliedEarlyIsDeleted(boolean isDeleted, int decisions) {
    play = (step, _) -> {
      if (steps.size() == 3 && !isDeleted) return FULL;
      step.readOutcome(new ByteReader(new ByteWriter().u8((int) TransactionRecord.State.COMMITTED.dueMillis()).u64(7)
          .sized(new byte[0]).varint(0).u64(7).toByteArray()));
      return null;
    };
    CommitPhase phase = new CommitPhase(coordinator.steps(), prewrites(2), 7, () -> {});
    phase.start(0, false);
    phase.parts().getLast().hurry();
    loop.elapse(100);

    assertEquals(decisions, steps.size());
  }

  private static ReadPhase.Listener noting(List<Object> told) {
    return new ReadPhase.Listener() {
      @Override
      public void gathered(boolean same) { told.add(same); }

      @Override
      public void refused(RegionFailure failure) { told.add(failure); }
    };
  }

  @Test
  void theClocksOfNoUnitsAreKnownAtOnce() {
    List<Object> told = new ArrayList<>();
    ReadPhase.clocks(coordinator, coordinator.gather(0), ID, List.of(), noting(told));
    assertEquals(List.of(true), told);
  }

  /** A reading that announces a prewrite has no timestamp, and would bring the newest state. */
  @Test
  void aReadingBeforeAPrewriteKeepsTheTimestampOfItsSnapshot() {
    regions(1);
    GatheredTx past = coordinator.gather(0);
    past.readAsOf(7, 500);
    new ReadPhase(coordinator, past, noting(new ArrayList<>())).ask(ID, List.of(ReadUnits.Wanted.first(KEY)),
        ReadPhase.Kind.BEFORE_PREWRITE);
    assertEquals(7, steps.getFirst().asOf());
  }
}
