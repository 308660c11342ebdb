package io.vertikv.txn.coordinate;

import static io.vertikv.txn.coordinate.JointCluster.FIRST;
import static io.vertikv.txn.coordinate.JointCluster.SECOND;
import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.raft.message.AppendAccepted;
import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.GroupMembers;
import io.vertikv.store.group.GroupMembers.Progress;
import io.vertikv.store.health.StoreConditions;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.Freshness;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.SplitOutcome;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.check.CheckConfig;
import io.vertikv.txn.region.check.CheckResult;
import io.vertikv.txn.region.check.ConsistencyChecks;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.replica.SafeQuarantine;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.region.split.SplitChild;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions over the two regions of a {@link JointCluster}. The primary is in the first. A message takes a millisecond, and a disk no time. */
class ReplicatedJointCommitTest {
  /** Some round trips, and far less than the 100 ms that an idle region waits before it closes its part or sends heartbeats. */
  private static final long PROMPT_MILLIS = 20;
  /** An idle region has closed and forgotten its part by then, and its followers know that. */
  private static final long IDLE_MILLIS = 700;
  private static final long SERIES_MILLIS_MAX = 6_000;
  private static final Map<String, String> BEFORE = Map.of("a", "0", "z", "0");
  private static final Map<String, String> AFTER = Map.of("a", "0+", "z", "0+");
  private static final List<String> ONLY_READS = List.of("ReadUnits", "ReadUnits");

  @TempDir
  Path folder;
  private JointCluster cluster;
  private VirtualRegionLoop loop;
  private TestReplica home;
  private boolean seriesGoesOn;

  @BeforeEach
  void split() throws IOException { use(new TestReplicas(folder.resolve("plain"))); }

  private void use(TestReplicas replicas) {
    cluster = new JointCluster(replicas);
    loop = cluster.loop;
    home = cluster.home;
  }

  private void keepHistory() throws IOException { use(new TestReplicas(folder.resolve("history"), 60_000)); }

  private static String append(Tx tx, String key) {
    String next = Objects.requireNonNullElse(text(tx.get(bytes(key))), "") + "+";
    tx.put(bytes(key), bytes(next));
    return next;
  }

  private TestOperation appendTo(String first, String second) {
    return cluster.start(List.of(first, second), tx -> append(tx, first) + "/" + append(tx, second));
  }

  private TestOperation appendToBoth() { return appendTo("a", "z"); }

  private void commitJointly() {
    assertEquals("0+/0+", result(appendToBoth()));
    assertEquals(1, cluster.counters.joint.sum());
  }

  private Object result(TestOperation operation) { return cluster.result(operation); }

  private Object promptResult(TestOperation operation) {
    promptly(operation::isDone);
    return result(operation);
  }

  private void promptly(BooleanSupplier condition) {
    long endNanos = loop.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PROMPT_MILLIS);
    loop.until(() -> loop.nanoTime() > endNanos || condition.getAsBoolean());
    assertTrue(loop.nanoTime() <= endNanos, "it takes over " + PROMPT_MILLIS + " ms");
  }

  private static String keyIn(long region) { return region == FIRST ? "a" : "z"; }

  private Object version(long region) {
    return result(
        cluster.submit(region, new TestOperation(Mode.READ, null, tx -> tx.version(bytes(keyIn(region))).commitTs())));
  }

  private void assertIdleWith(Map<String, String> rows) {
    loop.elapse(IDLE_MILLIS);
    cluster.assertOnlyRows(rows);
  }

  /** Each commit starts when the one before it is answered. The series is bounded, so that a test that fails does so quickly. */
  private void startSeries() {
    seriesGoesOn = true;
    loop.schedule(SERIES_MILLIS_MAX, () -> seriesGoesOn = false);
    continueSeries();
  }

  private void continueSeries() {
    if (!seriesGoesOn) return;
    cluster.coordinate(new TestOperation(Mode.WRITE, null, tx -> append(tx, "a") + append(tx, "z")) {
      @Override
      public void keys(Consumer<byte[]> each) { List.of("a", "z").forEach(key -> each.accept(bytes(key))); }

      @Override
      public void completed() { continueSeries(); }

      @Override
      public void failed(RegionFailure failure) { throw new AssertionError(failure); }
    });
  }

  // ---- without faults

  @Test
  void aCommitSendsNoStepAndTakesOneEntryInEachRegion() {
    assertEquals("0+/0+", promptResult(appendToBoth()));

    loop.elapse(PROMPT_MILLIS);
    assertEquals(ONLY_READS, cluster.steps);
    assertEquals(1, cluster.counters.joint.sum());
    assertEquals(List.of("Part"), cluster.kinds(FIRST));
    assertEquals(List.of("Part"), cluster.kinds(SECOND));
    assertEquals("0+", promptResult(cluster.submit(SECOND, get("z"))));
    assertEquals(version(FIRST), version(SECOND));
  }

  @ParameterizedTest
  @CsvSource({FIRST + "," + SECOND, SECOND + "," + FIRST})
  void nothingIsVisibleOrAnsweredUntilAllPartsAreLogged(long logged, long late) {
    long index = cluster.group(logged).commitIndex();
    cluster.holdEntries(late);
    TestOperation both = appendToBoth();
    loop.elapse(PROMPT_MILLIS);
    assertEquals(index + 1, cluster.group(logged).commitIndex());
    TestOperation atLeader = cluster.submit(logged, get(keyIn(logged)));
    TestOperation atFollower = readAtFollower(logged);
    loop.elapse(500);
    assertFalse(both.isDone());
    assertFalse(atLeader.isDone());
    assertFalse(atFollower.isDone());
    assertFalse(home.readNow(tx -> tx.get(bytes("a")), "a"));
    cluster.assertOnlyRows(BEFORE);

    cluster.replicas.release();
    assertEquals("0+/0+", promptResult(both));
    assertEquals("0+", promptResult(atLeader));
    assertEquals("0+", promptResult(atFollower));
  }

  @Test
  void aWriteBehindAnUndecidedPartWaitsAndThenConfirmsIt() {
    cluster.holdEntries(SECOND);
    appendToBoth();
    loop.elapse(PROMPT_MILLIS);
    TestOperation late = cluster.submit(FIRST, TestOperation.append("a", "!"));
    loop.elapse(500);
    assertFalse(late.isDone());
    assertEquals(List.of("Part"), cluster.kinds(FIRST));

    cluster.replicas.release();
    assertEquals("0+!", promptResult(late));
    assertEquals(List.of("Part", "Write"), cluster.kinds(FIRST));
    loop.elapse(1);
    assertEquals("0+!", JointCluster.rows(home).get("a"));
    assertEquals(1, JointCluster.rememberedParts(home, FIRST));
    assertIdleWith(Map.of("a", "0+!", "z", "0+"));
  }

  @Test
  void aSteadySeriesNeedsNoClosingEntriesAndLeavesFewRememberedParts() {
    startSeries();
    int mostRemembered = 0;
    for (int millis = 0; millis < 600; millis++) {
      loop.elapse(1);
      for (long region : List.of(FIRST, SECOND))
        mostRemembered = Math.max(mostRemembered, JointCluster.rememberedParts(home, region));
    }
    seriesGoesOn = false;
    loop.elapse(PROMPT_MILLIS);

    int commits = cluster.counters.joint.intValue();
    assertTrue(commits >= 200, commits + " commits");
    assertEquals(Collections.nCopies(commits, "Part"), cluster.kinds(FIRST));
    assertEquals(Collections.nCopies(commits, "Part"), cluster.kinds(SECOND));
    assertTrue(mostRemembered >= 1 && mostRemembered <= 4, mostRemembered + " parts");
    String value = "0" + "+".repeat(commits);
    assertIdleWith(Map.of("a", value, "z", value));
  }

  @Test
  void anIdleRegionClosesAndForgetsItsPartAndItsAppliedStateHasTheOldFormatAgain() {
    int formatBefore = appliedStateFormat();
    commitJointly();
    loop.elapse(250);
    assertEquals(List.of("Part", "Closing"), cluster.kinds(FIRST));
    assertEquals(8, appliedStateFormat());

    assertIdleWith(AFTER);
    assertEquals(formatBefore, appliedStateFormat());
    loop.elapse(5_000);
    assertEquals(List.of("Part", "Closing", "Closing"), cluster.kinds(FIRST));
    assertEquals(List.of("Part", "Closing"), cluster.kinds(SECOND), "one entry closes and forgets it");
  }

  private int appliedStateFormat() {
    return home.engine.get(Family.META, RegionKeys.appliedState(FIRST), ReadTier.DISK)[0];
  }

  @Test
  void aKeyThatChangesBeforeTheVoteMakesTheTransactionRunAgainAndFreesTheLogs() {
    TestOperation both = appendUpToTheFirstVote();
    cluster.submit(SECOND, put("z", "other"));
    cluster.second.goOn();

    assertEquals("0+/other+", result(both));
    assertEquals(1, cluster.counters.conflicts.sum());
    assertEquals("OK", promptResult(cluster.submit(FIRST, put("a", "later"))));
    assertIdleWith(Map.of("a", "later", "z", "other+"));
  }

  /** The first region has voted, and the second one's loop is busy. */
  private TestOperation appendUpToTheFirstVote() {
    cluster.second.busy = true;
    TestOperation both = appendToBoth();
    loop.until(() -> !cluster.second.waiting.isEmpty());
    loop.elapse(1);
    return both;
  }

  // ---- lost leaders

  /** What is lost at the store that leads both regions. */
  enum Loss {
    PRIMARY_REGION(FIRST),
    OTHER_REGION(SECOND),
    /** With the coordinator. */
    STORE(FIRST, SECOND);

    private final List<Long> regions;

    Loss(Long... regions) { this.regions = List.of(regions); }
  }

  /** Returns when the regions have new leaders. */
  private void suffer(Loss loss) {
    if (loss == Loss.STORE) cluster.crashHome();
    else cluster.isolate(loss.regions.getFirst());
    loss.regions.forEach(cluster::awaitLeader);
  }

  /** Null: the region's leader has no row for it. */
  private String recordIn(long region) {
    return JointCluster.rows(cluster.leader(region)).get("record of " + keyIn(region));
  }

  @ParameterizedTest
  @EnumSource(names = {"PRIMARY_REGION", "OTHER_REGION"})
  void aLeaderThatIsLostBeforeItsPartIsReplicatedMakesTheCommandRunAgainAndCountOnce(Loss loss) throws IOException {
    cluster.holdEntries(loss.regions.getFirst());
    TestOperation both = appendToBoth();
    loop.elapse(PROMPT_MILLIS);
    suffer(loss);

    assertEquals("0+/0+", result(both));
    assertEquals(1, cluster.counters.inDoubt.sum());
    assertEquals(1, cluster.counters.rolledBack.sum());
    assertEquals(0, cluster.counters.joint.sum());
    cluster.assertCleanedTo(AFTER);
  }

  @ParameterizedTest
  @CsvSource({FIRST + "," + SECOND, SECOND + "," + FIRST})
  void aStoreThatIsLostWithOnlyOnePartReplicatedLeavesNoWrite(long logged, long late) throws IOException {
    cluster.holdEntries(late);
    TestOperation both = appendToBoth();
    loop.elapse(PROMPT_MILLIS);
    suffer(Loss.STORE);
    assertEquals("PREPARED", recordIn(logged));
    assertNull(recordIn(late));

    loop.elapse(6_000);
    cluster.assertCleanedTo(BEFORE);
    assertFalse(both.isDone() && both.failure == null);
  }

  /** The followers have both parts, and the leaders do not hear of that. */
  @ParameterizedTest
  @EnumSource
  void aLeaderThatIsLostAfterAllPartsAreReplicatedAndBeforeTheConfirmationLeavesAllWritesOnce(Loss loss)
      throws IOException {
    for (long region : loss.regions) cluster.hold(region, AppendAccepted.class::isInstance);
    TestOperation both = appendToBoth();
    loop.elapse(PROMPT_MILLIS);
    assertFalse(both.isDone());
    suffer(loss);

    if (loss == Loss.STORE) {
      for (long region : loss.regions) assertEquals("PREPARED", recordIn(region));
    } else {
      assertEquals("0+/0+", result(both));
      assertEquals(1, cluster.counters.inDoubt.sum());
    }
    cluster.assertCleanedTo(AFTER);
  }

  @Test
  void aLeaderThatIsLostWhileTheConfirmationWaitsForItsLoopDoesNotUndoTheCommit() throws IOException {
    TestOperation both = appendToBoth();
    loop.until(() -> !cluster.kinds(SECOND).isEmpty());
    cluster.second.busy = true;
    assertEquals("0+", promptResult(cluster.submit(FIRST, get("a"))));
    loop.elapse(PROMPT_MILLIS);
    assertFalse(both.isDone());
    suffer(Loss.OTHER_REGION);
    cluster.second.goOn();

    assertEquals("0+/0+", result(both));
    assertEquals(1, both.runs);
    assertEquals(0, cluster.counters.inDoubt.sum());
    cluster.assertCleanedTo(AFTER);
  }

  @ParameterizedTest
  @EnumSource
  void aLeaderThatIsLostAfterTheConfirmationAndBeforeTheClosingLeavesAPreparedRecordThatCommits(Loss loss)
      throws IOException {
    commitJointly();
    suffer(loss);

    for (long region : loss.regions) assertEquals("PREPARED", recordIn(region));
    long lost = loss.regions.getFirst();
    assertEquals("0+", result(cluster.submit(lost, get(keyIn(lost)))), "a read waits for the cleaner");
    cluster.assertCleanedTo(AFTER);
  }

  @ParameterizedTest
  @EnumSource
  void aLeaderThatIsLostAfterTheClosingAndBeforeForgettingLeavesACommittedRecordThatHoldsNoKey(Loss loss)
      throws IOException {
    commitJointly();
    // At once, since a later entry of the other region would forget its part.
    List<TestOperation> closing = List.of(cluster.submit(FIRST, put("b", "1")), cluster.submit(SECOND, put("y", "1")));
    closing.forEach(this::result);
    suffer(loss);

    for (long region : loss.regions) {
      assertEquals("COMMITTED", recordIn(region));
      assertEquals("0+!", promptResult(cluster.submit(region, TestOperation.append(keyIn(region), "!"))));
    }
    Map<String, String> rows = new TreeMap<>(Map.of("a", "0+", "b", "1", "y", "1", "z", "0+"));
    for (long region : loss.regions) rows.put(keyIn(region), "0+!");
    cluster.assertCleanedTo(rows);
  }

  @ParameterizedTest
  @CsvSource({FIRST + "," + SECOND, SECOND + "," + FIRST})
  void aPartInDoubtCommitsWhenTheOtherOneWasClosedBeforeTheStoreWasLost(long closed, long inDoubt) throws IOException {
    commitJointly();
    result(cluster.submit(closed, TestOperation.append(keyIn(closed), "!")));
    suffer(Loss.STORE);

    assertEquals("COMMITTED", recordIn(closed));
    assertEquals("PREPARED", recordIn(inDoubt));
    cluster.assertCleanedTo(Map.of(keyIn(closed), "0+!", keyIn(inDoubt), "0+"));
  }

  @Test
  void aRegionThatCannotLogItsPartStopsTheOtherOneForAboutASecond() throws IOException {
    cluster.holdEntries(SECOND);
    TestOperation both = appendToBoth();
    loop.elapse(PROMPT_MILLIS);
    TestOperation other = cluster.submit(FIRST, put("b", "1"));
    loop.elapse(900);
    assertFalse(other.isDone());
    loop.elapse(200);
    assertInstanceOf(RegionFailure.NotLeader.class, other.failure, "it was not proposed, so the router may repeat it");
    assertEquals("OK", promptResult(cluster.submit(FIRST, put("b", "1"))));
    assertEquals("0", promptResult(cluster.submit(FIRST, get("a"))));

    cluster.replicas.release();
    assertEquals("0+/0+", result(both));
    assertEquals(1, cluster.counters.inDoubt.sum());
    cluster.assertCleanedTo(Map.of("a", "0+", "b", "1", "z", "0+"));
  }

  @Test
  void aRegionWhoseWritesAreStuckDeclinesAndDoesNotStopTheOtherOne() {
    cluster.holdEntries(SECOND);
    cluster.submit(SECOND, put("y", "1"));
    loop.elapse(150);
    TestOperation both = appendToBoth();
    loop.elapse(PROMPT_MILLIS);
    assertTrue(cluster.steps.contains("Prewrite"));
    assertEquals("OK", promptResult(cluster.submit(FIRST, put("b", "1"))));

    cluster.replicas.release();
    assertEquals("0+/0+", result(both));
  }

  // ---- restarts

  @Test
  void aRestartedFollowerWhoseLogEndsWithAPartAppliesItOnlyWithTheNextEntry() throws IOException {
    commitJointly();
    cluster.holdEntries(FIRST);
    cluster.holdEntries(SECOND);
    TestReplica follower = cluster.follower();
    follower.crash();
    follower.start();
    loop.elapse(500);
    assertEquals(cluster.group(FIRST).commitIndex(), follower.group.commitIndex());
    assertEquals(follower.group.commitIndex() - 1, follower.group.appliedIndex());
    assertEquals(BEFORE, JointCluster.rows(follower));

    cluster.replicas.release();
    assertIdleWith(AFTER);
  }

  @Test
  void aCommitSurvivesTheRestartOfAllStoresWhoseLogsEndWithItsParts() throws IOException {
    commitJointly();
    cluster.replicas.others(home).forEach(TestReplica::crash);
    cluster.crashHome();
    loop.elapse(2_000);
    cluster.assertCleanedTo(AFTER);
  }

  /** The next term makes a row of the part, without a new timestamp. A table that knows all rows of the old term would deny that row. */
  @Test
  void anInterruptedMoveBetweenLoopsLeavesNoRowsForTheNextLeader() throws IOException {
    for (int i = 0; i < 300; i++) result(cluster.submit(FIRST, get("absent " + i)));
    assertTrue(home.readNow(tx -> tx.get(bytes("b")), "b"), "so many misses have loaded the whole region");
    commitJointly();
    home.region.reconfiguration().closeWhenQuiet(() -> { throw new AssertionError("it has a part"); });
    home.group.resumeLeadership(home.group.term());

    assertSame(home, cluster.awaitLeader(FIRST));
    assertEquals("PREPARED", recordIn(FIRST));
    cluster.assertCleanedTo(AFTER);
  }

  // ---- reads of the engine

  private TestOperation readAtFollower(long region) {
    TestOperation read = get(keyIn(region));
    cluster.follower().executor(region).reads().read(read, Freshness.LINEARIZABLE);
    return read;
  }

  private TestOperation readAsOf(long ts, long region) {
    byte[] key = bytes(keyIn(region));
    return cluster.submit(region, new TestOperation(Mode.READ, null, tx -> text(tx.get(key))) {
      @Override
      public long asOf() { return ts; }

      @Override
      public void keys(Consumer<byte[]> each) { each.accept(key); }
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFollowersReadAtAnUnclosedPartIsAnsweredPromptly(boolean oracleIsSilent) {
    commitJointly();
    if (oracleIsSilent) cluster.replicas.clock.stop();
    for (long region : List.of(SECOND, FIRST)) {
      assertEquals(List.of("Part"), cluster.kinds(region));
      assertEquals("0+", promptResult(readAtFollower(region)));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReadOfThePastAtAnUnclosedPartIsAnsweredPromptly(boolean oracleIsSilent) throws IOException {
    keepHistory();
    long beforeTs = cluster.replicas.clock.next();
    commitJointly();
    long afterTs = cluster.replicas.clock.next();
    if (oracleIsSilent) cluster.replicas.clock.stop();
    for (long region : List.of(SECOND, FIRST)) {
      assertEquals(List.of("Part"), cluster.kinds(region));
      assertEquals("0+", promptResult(readAsOf(afterTs, region)));
      assertEquals("0", promptResult(readAsOf(beforeTs, region)));
    }
  }

  @Test
  void aReadOfThePastThatWaitsAtAnUnclosedPartWhileTheLeaderChangesDoesNotReturnTheOldRows() throws IOException {
    keepHistory();
    commitJointly();
    long afterTs = cluster.replicas.clock.next();
    cluster.holdEntries(FIRST);
    TestOperation read = readAsOf(afterTs, FIRST);
    loop.elapse(PROMPT_MILLIS);
    suffer(Loss.PRIMARY_REGION);
    assertFalse(read.isDone());

    cluster.heal();
    loop.until(read::isDone);
    assertNull(read.result);
    assertInstanceOf(RegionFailure.NotLeader.class, read.failure);
    assertEquals("0+", result(readAsOf(afterTs, FIRST)));
  }

  // ---- what needs a region without transactions

  @ParameterizedTest
  @ValueSource(longs = {FIRST, SECOND})
  void aSplitFinishesPromptlyAndLeavesNoRecord(long region) {
    commitJointly();
    RegionExecutor parent = home.executor(region);
    Map<Long, Long> peers = region == FIRST ? Map.of(1L, 21L, 2L, 22L, 3L, 23L) : Map.of(11L, 21L, 12L, 22L, 13L, 23L);
    SplitChild child = new SplitChild(20, bytes(keyIn(region)), peers);
    SplitOutcome outcome = new SplitOutcome();
    parent.reconfiguration().split(parent.region().epoch(), List.of(child), outcome);

    promptly(() -> outcome.told != null);
    assertEquals("split", outcome.told);
    assertEquals(0, JointCluster.rememberedParts(home, region));
    assertIdleWith(AFTER);
  }

  private void beginTransfer(long region) {
    long peer = cluster.follower().host.region(region).group().peer();
    assertTrue(home.executor(region).reconfiguration().transferLeader(peer));
  }

  private void assertTransferEndsWithoutRecord(long region) {
    promptly(() -> cluster.leader(region) == cluster.follower());
    assertNull(recordIn(region));
    assertEquals("0+", promptResult(cluster.submit(region, get(keyIn(region)))));
    assertIdleWith(AFTER);
  }

  @ParameterizedTest
  @ValueSource(longs = {FIRST, SECOND})
  void aTransferFinishesPromptlyAndLeavesNoRecord(long region) {
    commitJointly();
    beginTransfer(region);
    assertTransferEndsWithoutRecord(region);
  }

  @Test
  void aTransferThatBeginsBetweenTheVoteAndTheWriteFinishesPromptlyAndLeavesNoRecord() {
    TestOperation both = appendUpToTheFirstVote();
    beginTransfer(FIRST);
    cluster.second.goOn();

    assertEquals("0+/0+", promptResult(both));
    assertEquals(1, cluster.counters.joint.sum());
    assertTransferEndsWithoutRecord(FIRST);
  }

  @ParameterizedTest
  @CsvSource({FIRST + "," + SECOND, SECOND + "," + FIRST})
  void anExclusiveOperationFinishesPromptlyAndLeavesNoRecord(long cleared, long other) {
    commitJointly();
    TestOperation flush = new TestOperation(Mode.EXCLUSIVE, null, tx -> {
      String last = text(tx.get(bytes(keyIn(cleared))));
      tx.region().deleteRange(new KeyRange(bytes(keyIn(cleared)), bytes(keyIn(cleared) + "~")));
      return last;
    });

    assertEquals("0+", promptResult(cluster.submit(cleared, flush)));
    assertEquals(0, JointCluster.rememberedParts(home, cleared));
    assertIdleWith(Map.of(keyIn(other), "0+"));
  }

  @Test
  void aClosureOfAllRegionsFinishesPromptlyAndLeavesNoRecord() {
    commitJointly();
    TestOperation list = new TestOperation(Mode.READ, null, ReplicatedJointCommitTest::allKeys) {
      @Override
      public boolean is(OperationTrait trait) { return trait == OperationTrait.MAY_CLOSE_REGIONS; }
    };

    assertEquals(List.of("a", "z"), promptResult(cluster.coordinate(list)));
    assertEquals(0, JointCluster.rememberedParts(home, FIRST) + JointCluster.rememberedParts(home, SECOND));
    assertIdleWith(AFTER);
  }

  private static List<String> allKeys(Tx tx) {
    List<String> keys = new ArrayList<>();
    try (Cursor cursor = tx.scan(KeyRange.ALL, Direction.FORWARD)) {
      while (cursor.next()) keys.add(text(cursor.key()));
    }
    return keys;
  }

  // ---- other proposals under a steady series

  @Test
  void aChangeOfPeersThatWasRefusedDuringASteadySeriesSucceedsAtItsNextAttempt() {
    GroupMembers members = new GroupMembers(home.group, _ -> 0, _ -> false);
    long leaving = cluster.follower().store;
    startSeries();
    loop.elapse(PROMPT_MILLIS);
    assertEquals(new Progress.Working("not yet: RESERVED"), members.remove(leaving));

    loop.elapse(500);
    members.remove(leaving);
    promptly(() -> home.region.region().membership().peers().size() == 2);
    long joint = cluster.counters.joint.sum();
    loop.until(() -> cluster.counters.joint.sum() > joint + 10);
  }

  @Test
  void aConsistencyCheckGetsItsTurnInASteadySeriesAndFindsEqualReplicas() {
    List<ConsistencyChecks> checks = new ArrayList<>();
    for (TestReplica each : cluster.replicas.all()) {
      ConsistencyChecks.Environment place = new ConsistencyChecks.Environment(each.store, loop, new CheckWire(checks),
          each.engine, loop::execute, each.host, CheckConfig.of(0, 1L << 30), _ -> each == home, () -> false,
          cluster.replicas.version, new BackgroundShare(1));
      checks.add(new ConsistencyChecks(place, new SafeQuarantine((_, _) -> false), new StoreConditions()));
    }
    startSeries();
    loop.elapse(PROMPT_MILLIS);
    List<CheckResult> results = new ArrayList<>();
    checks.get((int) home.store - 1).check(FIRST, results::add);

    promptly(() -> cluster.kinds(FIRST).contains("Check"));
    loop.until(() -> !results.isEmpty());
    assertEquals(CheckResult.Outcome.EQUAL, results.getFirst().outcome(), results.getFirst().detail());
    long joint = cluster.counters.joint.sum();
    promptly(() -> cluster.counters.joint.sum() > joint + 2);
  }

  private final class CheckWire implements Transport {
    private final List<ConsistencyChecks> checks;

    CheckWire(List<ConsistencyChecks> checks) { this.checks = checks; }

    @Override
    public void send(long store, GroupMessage message) { throw new AssertionError(message); }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      loop.execute(() -> checks.get((int) store - 1).asked(home.store, payload, reply::answered));
    }

    @Override
    public void flush() {}
  }

  // ---- two phases instead

  private void assertTookTwoPhases() {
    assertEquals(0, cluster.counters.joint.sum());
    assertEquals(2, Collections.frequency(cluster.steps, "Prewrite"));
    assertFalse(cluster.kinds(FIRST).contains("Part") || cluster.kinds(SECOND).contains("Part"));
  }

  @ParameterizedTest
  @CsvSource({"6, true", "10, false"})
  void aPartWhoseHeldKeysExceedTheBatchLimitTakesTwoPhases(int keysRead, boolean fits) throws IOException {
    RegionConfig small = new RegionConfig(1 << 20, 4096, 1 << 20, 1 << 20, 4096, 8, 5_000_000_000L, 0, 100);
    use(new TestReplicas(folder.resolve("small"), small, ClusterVersion.newest()));
    List<String> keys = new ArrayList<>(List.of("a", "z"));
    for (int i = 0; i < keysRead; i++) keys.add("z".repeat(500) + i);

    assertEquals("0+/0+", result(cluster.start(keys, tx -> {
      keys.forEach(key -> tx.get(bytes(key)));
      return append(tx, "a") + "/" + append(tx, "z");
    })));
    if (fits) assertEquals(1, cluster.counters.joint.sum());
    else assertTookTwoPhases();
    assertIdleWith(AFTER);
  }

  @Test
  void aClusterBelowVersion33TakesTwoPhasesUntilItIsRaised() throws IOException {
    use(JointCluster.atVersion(folder.resolve("older"), 32));
    assertEquals("0+/0+", result(appendToBoth()));
    assertIdleWith(AFTER);
    assertTookTwoPhases();

    cluster.replicas.version.raise(33);
    assertEquals("0++/0++", result(appendToBoth()));
    assertEquals(1, cluster.counters.joint.sum());
  }

  @Test
  void farReplicasTakeTwoPhases() {
    cluster.replicasAreNear = false;
    assertEquals("0+/0+", result(appendToBoth()));
    assertIdleWith(AFTER);
    assertTookTwoPhases();
  }

  @ParameterizedTest
  @CsvSource({"80, 2", "150, 1"})
  void aSecondCommitOnTheSameRegionsWaitsAndCommitsJointlyUnlessThatTakesOver100Millis(long millis, long joint) {
    cluster.holdEntries(SECOND);
    TestOperation first = appendToBoth();
    loop.elapse(PROMPT_MILLIS);
    TestOperation next = appendTo("b", "y");
    loop.elapse(millis);
    assertEquals(1, next.runs);
    assertEquals(List.of("Part"), cluster.kinds(FIRST));

    cluster.replicas.release();
    assertEquals("0+/0+", promptResult(first));
    assertEquals("+/+", promptResult(next));
    assertEquals(joint, cluster.counters.joint.sum());
    assertEquals(joint == 1, cluster.steps.contains("Prewrite"));
    assertIdleWith(Map.of("a", "0+", "b", "+", "y", "+", "z", "0+"));
  }

  @ParameterizedTest
  @CsvSource({"3, 1", "4, 0"})
  void fourDeclinesInARowPauseJointCommitsForHalfASecond(int declines, long jointAfterThem) {
    cluster.second.busy = true;
    for (int i = 0; i < declines; i++) result(appendToBoth());
    cluster.second.goOn();
    loop.elapse(400);
    result(appendToBoth());
    assertEquals(jointAfterThem, cluster.counters.joint.sum());

    loop.elapse(100);
    result(appendToBoth());
    assertEquals(jointAfterThem + 1, cluster.counters.joint.sum());
  }
}
