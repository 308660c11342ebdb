package io.vertikv.txn.region.check;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.raft.membership.PeerChange;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.health.StoreCondition;
import io.vertikv.store.health.StoreConditions;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.rpc.Transport.ReplyTarget;
import io.vertikv.store.rpc.Transport.RequestFailure;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.CountedReads;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.SplitOutcome;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.apply.CheckedKeys;
import io.vertikv.txn.region.apply.KeyPrefixes;
import io.vertikv.txn.region.replica.SafeQuarantine;
import io.vertikv.txn.region.split.SplitChild;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Background comparisons of three replicas. No replica may be quarantined, so a difference stays. */
class WrittenKeysCheckTest {
  private static final long DAY = 86_400_000;
  private static final int ROWS = 100;
  private static final int VALUE_BYTES = 100;
  private static final long DUE_MILLIS = 1L << 42;

  private final CountedReads reads = new CountedReads();
  private final List<ConsistencyChecks> checks = new ArrayList<>();
  private final List<StoreConditions> conditions = Stream.generate(StoreConditions::new).limit(TestReplicas.COUNT)
      .toList();
  private ClusterVersion version = ClusterVersion.newest();
  @TempDir
  private Path folder;
  private TestReplicas replicas;
  private TestReplica leader;
  private long silentStore;
  private long laterStore;

  private final class Wire implements Transport {
    @Override
    public void send(long store, GroupMessage message) { throw new AssertionError(message); }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      replicas.loop.execute(() -> {
        if (store == silentStore) reply.failed(RequestFailure.NOT_SENT);
        else if (store == laterStore) reply.answered(new byte[]{2, 0, 0});
        else checks.get((int) store - 1).asked(leader.store, payload, reply::answered);
      });
    }

    @Override
    public void flush() {}
  }

  /** Ends with the first comparison. Each row has a reminder. */
  private void start(int rows) throws IOException {
    replicas = new TestReplicas(folder);
    for (TestReplica each : replicas.all())
      checks.add(new ConsistencyChecks(new ConsistencyChecks.Environment(each.store, replicas.loop, new Wire(),
          reads.of(each.engine), replicas.loop::execute, each.host, CheckConfig.of(DAY, 1L << 30), _ -> each.serves(),
          () -> false, version, new BackgroundShare(1)), new SafeQuarantine((_, _) -> false),
          conditions.get((int) each.store - 1)));
    leader = replicas.leader();
    write(tx -> {
      for (int i = 0; i < rows; i++) {
        tx.put(key(i), new byte[VALUE_BYTES]);
        tx.remind(key(i), 0, DUE_MILLIS);
      }
    });
    nextDay();
    assertTrue(nextDay() + nextDay() >= allBytes(rows));
  }

  private static byte[] key(int number) { return bytes("key%06d".formatted(number)); }

  private static long allBytes(int rows) { return (long) TestReplicas.COUNT * rows * VALUE_BYTES; }

  private ConsistencyChecks atLeader() { return checks.get((int) leader.store - 1); }

  private TestReplica follower() { return replicas.others(leader).getFirst(); }

  private void write(Consumer<Tx> body) {
    TestOperation write = new TestOperation(RegionOperation.Mode.WRITE, null, tx -> {
      body.accept(tx);
      return "OK";
    });
    leader.run(write);
    assertNull(write.failure);
    replicas.loop.elapse(100);
  }

  /** Returns the bytes that all stores read for the day's comparison. */
  private long nextDay() {
    reads.bytes = 0;
    replicas.loop.step(DAY);
    checks.forEach(ConsistencyChecks::everySecond);
    replicas.loop.elapse(2_000);
    return reads.bytes;
  }

  private long nextDayWithOneWrite() {
    write(tx -> tx.put(key(1), new byte[VALUE_BYTES]));
    return nextDay();
  }

  private void assertNextIsWholeAndTheOneAfterIsNot() {
    assertTrue(nextDayWithOneWrite() >= allBytes(ROWS));
    assertTrue(nextDayWithOneWrite() < allBytes(2));
    assertEquals(0, atLeader().suspicions());
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 2_000})
  void theBytesReadFollowTheWritesAndNotTheRegion(int rows) throws IOException {
    start(rows);
    long ofOneRow = nextDayWithOneWrite();
    assertTrue(ofOneRow > allBytes(1) && ofOneRow < allBytes(2), ofOneRow + " bytes");
    write(tx -> {
      for (int i = 10; i < 90; i++) tx.put(key(i), new byte[VALUE_BYTES]);
    });
    assertEquals(80 * ofOneRow, nextDay());
    assertEquals(0, nextDay());
    assertEquals(0, atLeader().suspicions());
  }

  @ParameterizedTest
  @ValueSource(strings = {"put", "delete", "old reminder", "new reminder"})
  void aWriteThatOneReplicaLacksIsFound(String lost) throws IOException {
    start(ROWS);
    write(tx -> {
      tx.put(key(1), bytes("new"));
      tx.delete(key(2));
      tx.remind(key(3), DUE_MILLIS, DUE_MILLIS + 1);
    });
    EngineBatch undo = new EngineBatch();
    switch (lost) {
      case "put" -> undo.delete(Family.WRITE, key(1));
      case "delete" -> undo.put(Family.WRITE, key(2), bytes("old"));
      case "old reminder" -> undo.put(Family.TTL, RegionKeys.reminder(new byte[0], DUE_MILLIS, key(3)), new byte[0]);
      default -> undo.delete(Family.TTL, RegionKeys.reminder(new byte[0], DUE_MILLIS + 1, key(3)));
    }
    follower().engine.write(undo);
    assertTrue(nextDay() >= allBytes(ROWS), "the second round reads all keys");
    assertEquals(1, atLeader().suspicions());
  }

  @Test
  void aRegionThatIsWrittenDailyIsStillComparedWholeOnceInFourWeeks() throws IOException {
    start(ROWS);
    follower().engine.write(new EngineBatch().delete(Family.WRITE, key(50)));
    for (int day = 0; day < 25; day++) assertTrue(nextDayWithOneWrite() < allBytes(2));
    assertEquals(0, atLeader().suspicions());
    for (int day = 0; day < 3; day++) nextDayWithOneWrite();
    assertTrue(atLeader().suspicions() > 0);
  }

  @Test
  void anOperatorsCheckReadsAllKeys() throws IOException {
    start(ROWS);
    follower().engine.write(new EngineBatch().delete(Family.WRITE, key(50)));
    List<CheckResult> results = new ArrayList<>();
    atLeader().check(TestReplicas.REGION, results::add);
    replicas.loop.until(() -> !results.isEmpty());
    assertEquals(CheckResult.Outcome.FAULTY, results.getFirst().outcome());
  }

  @Test
  void allKeysAreReadAfterAComparisonThatDidNotEnd() throws IOException {
    start(ROWS);
    silentStore = follower().store;
    nextDayWithOneWrite();
    silentStore = 0;
    assertNextIsWholeAndTheOneAfterIsNot();
  }

  @Test
  void allKeysAreReadAfterADeletedRange() throws IOException {
    start(ROWS);
    write(tx -> tx.region().deleteRange(KeyRange.prefix(bytes("other"))));
    assertNextIsWholeAndTheOneAfterIsNot();
  }

  @Test
  void aNewLeaderReadsAllKeysAlsoIfItHasLedBefore() throws IOException {
    start(ROWS);
    for (TestReplica next : List.of(follower(), leader)) {
      assertTrue(leader.region.reconfiguration().transferLeader(next.store));
      leader = replicas.leader(List.of(next));
      assertNextIsWholeAndTheOneAfterIsNot();
    }
  }

  @Test
  void anEarlierClusterVersionReadsAllKeys() throws IOException {
    version = new ClusterVersion(new NodeVersion("", Feature.NEWEST), Feature.CHECKS_OF_CHANGES.since() - 1);
    start(ROWS);
    assertTrue(nextDayWithOneWrite() >= allBytes(ROWS));
  }

  @Test
  void aSnapshotGivesNoChecksumForOtherKeysThanItWasReadFor() throws IOException {
    start(ROWS);
    long index = leader.region.reconfiguration().proposeCheck();
    replicas.loop.elapse(100);
    List<CheckAnswer> answers = new ArrayList<>();
    for (CheckedKeys keys : List.of(new CheckedKeys(KeyPrefixes.NONE, KeyPrefixes.NONE), CheckedKeys.ALL)) {
      atLeader().asked(leader.store,
          new CheckRequest.Read(TestReplicas.REGION, leader.store, index, false, keys).encode(),
          answer -> answers.add(CheckAnswer.decode(answer)));
      replicas.loop.elapse(100);
    }
    assertEquals(List.of(CheckAnswer.READING, CheckAnswer.OTHER_KEYS), answers);
  }

  @Test
  void everyRequestForACheckIsAnsweredAlsoBeyondTheQueueAndForAnAbsentRegion() throws IOException {
    start(1);
    long absent = 99;
    List<String> details = new ArrayList<>();
    atLeader().check(TestReplicas.REGION, result -> details.add(result.outcome().label()));
    for (int i = 0; i < 65; i++) atLeader().check(absent, result -> details.add(result.detail()));
    assertEquals(List.of("64 checks are waiting at store " + leader.store), details);
    replicas.loop.until(() -> details.size() == 66);
    assertEquals("equal", details.get(1));
    assertEquals(Collections.nCopies(64, "it has left store " + leader.store), details.subList(2, 66));
  }

  @Test
  void aRequestOfAnUnknownFormOrOfAnotherEpochIsRefused() throws IOException {
    start(1);
    List<CheckAnswer> answers = new ArrayList<>();
    byte[] stale = new CheckRequest.Replace(TestReplicas.REGION, leader.store, new RegionEpoch(7, 7), "it differs")
        .encode();
    for (byte[] request : List.of(new byte[]{stale[0], 99}, stale))
      atLeader().asked(follower().store, request, answer -> answers.add(CheckAnswer.decode(answer)));
    replicas.loop.elapse(10);
    assertEquals(List.of(CheckAnswer.failed("cannot decode a request of a check in form 99"), CheckAnswer.KEPT),
        answers);
    assertThrows(MalformedBytes.class, () -> CheckAnswer.decode(new byte[]{1, 99, 0}));
  }

  @Test
  void aStoppedStoreReadsNothingMore() throws IOException {
    start(1);
    atLeader().check(TestReplicas.REGION, _ -> {});
    checks.forEach(ConsistencyChecks::stop);
    atLeader().check(TestReplicas.REGION, _ -> {});
    assertEquals(0, nextDayWithOneWrite());
  }

  private CheckResult checkAtLeader() {
    List<CheckResult> results = new ArrayList<>();
    atLeader().check(TestReplicas.REGION, results::add);
    replicas.loop.until(() -> !results.isEmpty());
    return results.getFirst();
  }

  private boolean reportsFault(TestReplica at) {
    return conditions.get((int) at.store - 1).present().containsKey(StoreCondition.REPLICAS_DIFFER);
  }

  private void change(TestReplica replica, int row) {
    replica.engine.write(new EngineBatch().delete(Family.WRITE, key(row)));
  }

  @Test
  void noReplicaIsBlamedIfAllThreeDiffer() throws IOException {
    start(3);
    change(leader, 1);
    change(follower(), 2);
    CheckResult result = checkAtLeader();
    assertEquals(CheckResult.Outcome.FAULTY, result.outcome());
    assertFalse(result.detail().contains(CheckAnswer.KEPT.text()), result.detail());
  }

  @Test
  void aSecondRoundThatBlamesOtherReplicasConfirmsNothing() throws IOException {
    start(3);
    change(follower(), 1);
    List<CheckResult> results = new ArrayList<>();
    atLeader().check(TestReplicas.REGION, results::add);
    replicas.loop.until(() -> atLeader().suspicions() == 1);
    change(leader, 1);
    replicas.loop.until(() -> !results.isEmpty());
    assertTrue(results.getFirst().detail().startsWith("a second check did not confirm"), results.toString());
  }

  @Test
  void aReportedFaultEndsOnceAnotherLeaderHasCheckedOrTheReplicaHasLeft() throws IOException {
    start(3);
    change(follower(), 1);
    TestReplica first = leader;
    assertEquals(CheckResult.Outcome.FAULTY, checkAtLeader().outcome());
    atLeader().everySecond();
    assertTrue(reportsFault(first));

    TestReplica next = follower();
    assertTrue(leader.region.reconfiguration().transferLeader(next.store));
    leader = replicas.leader(List.of(next));
    assertEquals(CheckResult.Outcome.FAULTY, checkAtLeader().outcome());
    assertFalse(reportsFault(first));
    assertTrue(reportsFault(next));

    assertEquals(1, atLeader().rangeVersion(TestReplicas.REGION));
    leader.host.remove(TestReplicas.REGION);
    atLeader().everySecond();
    assertFalse(reportsFault(next));
    assertEquals(0, atLeader().rangeVersion(TestReplicas.REGION));
  }

  @Test
  void aSnapshotThatNobodyAsksForIsReleased() throws IOException {
    start(1);
    long index = leader.region.reconfiguration().proposeCheck();
    replicas.loop.elapse(100);
    for (int second = 0; second <= 30; second++) atLeader().everySecond();
    List<CheckAnswer> answers = new ArrayList<>();
    atLeader().asked(leader.store,
        new CheckRequest.Read(TestReplicas.REGION, leader.store, index, false, CheckedKeys.ALL).encode(),
        answer -> answers.add(CheckAnswer.decode(answer)));
    assertEquals(List.of(CheckAnswer.BEHIND), answers);
  }

  @Test
  void anAnswerOfALaterVersionSaysNothingAboutTheData() throws IOException {
    start(1);
    laterStore = follower().store;
    CheckResult result = checkAtLeader();
    assertEquals(CheckResult.Outcome.NOT_CHECKED, result.outcome());
    assertTrue(result.detail().contains("sent an answer of version 2"), result.detail());
  }

  @Test
  void aSplitBetweenTheRoundsConfirmsNothing() throws IOException {
    start(3);
    change(follower(), 1);
    reads.bytes = 0;
    List<CheckResult> results = new ArrayList<>();
    atLeader().check(TestReplicas.REGION, results::add);
    replicas.loop.until(() -> reads.bytes > 0);
    leader.region.reconfiguration().split(leader.region.region().epoch(),
        List.of(new SplitChild(10, bytes("m"), Map.of(1L, 11L, 2L, 12L, 3L, 13L))), new SplitOutcome());
    replicas.loop.until(() -> !results.isEmpty());
    assertTrue(results.getFirst().detail().startsWith("a second check did not confirm"), results.toString());
  }

  @Test
  void aFaultThatTheSecondRoundDoesNotFindIsNotReported() throws IOException {
    start(3);
    change(follower(), 1);
    List<CheckResult> results = new ArrayList<>();
    atLeader().check(TestReplicas.REGION, results::add);
    replicas.loop.until(() -> atLeader().suspicions() == 1);
    for (TestReplica each : replicas.all()) change(each, 1);
    replicas.loop.until(() -> !results.isEmpty());
    assertEquals(CheckResult.Outcome.NOT_CHECKED, results.getFirst().outcome());
    assertFalse(reportsFault(leader));
  }

  @Test
  void aFollowerChecksNothing() throws IOException {
    start(1);
    leader = follower();
    assertEquals(CheckResult.notChecked("its leader, range or members are changing"), checkAtLeader());
  }

  @Test
  void theReportCountsTheRegionsThatDiffer() throws IOException {
    start(3);
    long child = 10;
    leader.region.reconfiguration().split(leader.region.region().epoch(),
        List.of(new SplitChild(child, key(1), Map.of(1L, 11L, 2L, 12L, 3L, 13L))), new SplitOutcome());
    replicas.loop.until(() -> replicas.serving(child) != null);
    replicas.loop.elapse(100);
    change(follower(), 0);
    change(follower(), 2);
    atLeader().check(child, _ -> {});
    assertEquals(CheckResult.Outcome.FAULTY, checkAtLeader().outcome());
    String report = conditions.get((int) leader.store - 1).present().toString();
    assertTrue(report.contains("in region 2 (one of 2)"), report);
  }

  @Test
  void aRegionWithTwoPeersOnOneStoreIsNotChecked() throws IOException {
    start(1);
    assertInstanceOf(ProposeOutcome.Proposed.class,
        leader.group.proposeMembership(List.of(new PeerChange.AddLearner(4)),
            leader.group.addresses().with(4, follower().store)));
    leader.group.pump();
    replicas.loop.elapse(100);
    assertEquals(CheckResult.notChecked("its leader, range or members are changing"), checkAtLeader());
  }
}
