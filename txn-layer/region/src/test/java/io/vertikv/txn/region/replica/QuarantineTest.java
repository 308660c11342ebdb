package io.vertikv.txn.region.replica;

import static io.vertikv.txn.region.TestOperation.absentVersion;
import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.log.Payload;
import io.vertikv.raft.membership.Membership;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.group.Postponement;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.raftlog.CorruptLog;
import io.vertikv.store.raftlog.LogPoisoned;
import io.vertikv.txn.mvcc.HistoryKeys;
import io.vertikv.txn.region.FaultyEngine;
import io.vertikv.txn.region.Freshness;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.SplitOutcome;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.region.split.SplitChild;
import io.vertikv.txn.split.KeyCounting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One region's replica breaks, and its store goes on with the others. */
class QuarantineTest {
  private static final long LEFT = PeerStores.REGION;
  private static final long RIGHT = 10;
  private static final Map<Long, Long> RIGHTS_PEERS = Map.of(1L, 11L, 2L, 12L, 3L, 13L);
  private static final long NEW_STORE = 4;

  @TempDir
  Path folder;
  private PeerStores stores;
  private PeerStore second;

  @BeforeEach
  void found() throws IOException {
    stores = new PeerStores(folder);
    second = stores.store(2);
    stores.lead(LEFT, 1);
    stores.run(LEFT, put("a", "left"));
    stores.run(LEFT, put("z", "right"));
    stores.split(LEFT, RIGHT, "m", RIGHTS_PEERS);
    stores.loop.until(() -> second.replica(RIGHT) != null);
  }

  private void write(PeerStore store, String key, byte[] record) {
    EngineBatch batch = new EngineBatch();
    batch.put(Family.WRITE, bytes(key), record);
    store.engine.write(batch);
  }

  /** Its disk has flipped bits, and it reads them. */
  private void meetDamage() {
    write(second, "z", new byte[]{99});
    stores.lead(RIGHT, 12);
    TestOperation read = get("z");
    second.replica(RIGHT).executor().submit(read);
    second.replica(RIGHT).executor().flush();
    stores.loop.until(read::isDone);
    assertInstanceOf(RegionFailure.NotLeader.class, read.failure);
    stores.loop.until(() -> second.quarantine().holds(RIGHT, 12));
  }

  private void assertOthersServe() {
    assertEquals("right", stores.run(RIGHT, get("z")).result);
    stores.run(RIGHT, put("y", "written without it"));
    stores.lead(LEFT, 2);
    stores.run(LEFT, put("b", "led by the store that is damaged"));
    assertEquals("left", stores.run(LEFT, get("a")).result);
  }

  /** What placement does when it hears of it. */
  private void replaceOnTheSameStore() {
    stores.loop.until(() -> stores.leader(RIGHT).group().brokenPeers().equals(Set.of(12L)));
    stores.remove(RIGHT, 12);
    stores.loop.until(() -> !second.quarantine().holds(RIGHT));
    assertEquals(List.of("a", "b"), second.keys(Family.WRITE));
    stores.add(RIGHT, 60, 2);
    assertEquals("right", stores.readHere(RIGHT, 2, "z"));
    assertTrue(stores.leader(RIGHT).group().brokenPeers().isEmpty());
  }

  @Test
  void aDamagedRecordCostsOneReplicaWhichIsReplacedFromTheOthers() {
    meetDamage();
    assertOthersServe();
    stores.loop.until(() -> second.replica(RIGHT) == null);
    replaceOnTheSameStore();
    assertNull(second.ended);
  }

  @Test
  void damageThatAPassOverTheHistoryMeetsIsReplacedToo() {
    byte[] key = HistoryKeys.of(new KeyRange(bytes("x"), bytes("y"))).start();
    second.engine.write(new EngineBatch().put(Family.HISTORY, key, new byte[]{99}));
    second.replica(RIGHT).executor().applied().scanForGarbage(() -> {});
    stores.loop.until(() -> second.quarantine().holds(RIGHT, 12));
    assertOthersServe();
    replaceOnTheSameStore();
    assertNull(second.ended);
  }

  @Test
  void whatIsOutOfServiceStaysSoOverARestartAndIsReplacedAfterIt() throws IOException {
    meetDamage();
    stores.loop.elapse(1_000);
    second.crash();
    second.start();
    assertTrue(second.quarantine().holds(RIGHT, 12));
    assertNull(second.replica(RIGHT));
    assertTrue(second.quarantine().all().iterator().next().reason().contains("a commit record of 1 bytes"));
    assertOthersServe();
    replaceOnTheSameStore();
  }

  @Test
  void aStoreThatDiesWhileItsReplicaIsDestroyedFinishesThat() throws IOException {
    meetDamage();
    stores.remove(RIGHT, 12);
    for (int turns = 0; second.quarantine().holds(RIGHT); turns += 7) {
      stores.loop.turns(turns);
      second.crash();
      second.start();
    }
    stores.loop.until(() -> second.tombstones().has(RIGHT, 12));
    stores.add(RIGHT, 60, 2);
    assertEquals("right", stores.readHere(RIGHT, 2, "z"));
  }

  @Test
  void anotherBuildTriesAgain() throws IOException {
    meetDamage();
    stores.loop.elapse(1_000);
    second.crash();
    write(second, "z", stores.store(1).engine.get(Family.WRITE, bytes("z"), io.vertikv.store.engine.ReadTier.DISK));
    second.build = "2";
    second.start();
    assertFalse(second.quarantine().holds(RIGHT));
    stores.lead(RIGHT, 12);
    assertEquals("right", stores.run(RIGHT, get("z")).result);
    assertTrue(stores.leader(RIGHT).group().brokenPeers().isEmpty());
  }

  @Test
  void aRegionThatBreaksWhileItAppliesLosesNothingOfTheOthersInTheSameBatch() {
    stores.lead(LEFT, 1);
    stores.lead(RIGHT, 11);
    second.failing.applying = RIGHT;
    TestOperation left = put("c", "kept");
    TestOperation right = put("x", "not applied there");
    for (TestOperation each : List.of(right, left)) {
      RegionExecutor executor = stores.leader(each == left ? LEFT : RIGHT).executor();
      executor.submit(each);
      executor.flush();
    }
    stores.loop.until(() -> left.isDone() && right.isDone());
    stores.loop.until(() -> second.quarantine().holds(RIGHT, 12));
    stores.loop.until(() -> "kept".equals(stores.readHere(LEFT, 2, "c")));
    assertEquals(List.of("a", "c", "z"), second.keys(Family.WRITE));
    assertEquals("not applied there", stores.run(RIGHT, get("x")).result);
    second.failing.applying = 0;
    stores.loop.until(() -> second.replica(RIGHT) == null);
    assertNull(second.ended);
  }

  /** Another build opens the replica again, and its snapshots must not have a later membership than its data. */
  @Test
  void aMembershipThatABrokenReplicaPassesOverIsNotRecorded() {
    stores.lead(RIGHT, 11);
    stores.loop.elapse(1_000);
    Optional<Membership> before = GroupRecord.membership(second.engine, RIGHT);
    second.failing.applying = RIGHT;
    stores.add(RIGHT, 60, NEW_STORE);
    stores.loop.until(() -> second.quarantine().holds(RIGHT, 12) && second.replica(RIGHT) == null);
    assertEquals(before, GroupRecord.membership(second.engine, RIGHT));
  }

  @Test
  void anImpossibleStateOfALeaderIsFollowedByAnotherLeader() {
    stores.lead(RIGHT, 12);
    second.failing.committing = RIGHT;
    TestOperation write = put("x", "by whom it may be");
    second.replica(RIGHT).executor().submit(write);
    second.replica(RIGHT).executor().flush();
    stores.loop.until(write::isDone);
    assertNotNull(write.failure);
    assertTrue(second.quarantine().holds(RIGHT, 12));
    assertOthersServe();
    assertNull(second.ended);
  }

  @Test
  void theOnlyCopyOfARegionEndsTheProcess() {
    stores.remove(RIGHT, 11);
    stores.remove(RIGHT, 13);
    stores.loop.until(() -> stores.leader(RIGHT).group().membership().voters().size() == 1);
    second.failing.committing = RIGHT;
    stores.leader(RIGHT).group().tick();
    stores.loop.until(() -> second.ended != null);
    assertFalse(second.quarantine().holds(RIGHT));
  }

  @Test
  void anEngineThatFailsForOtherReasonsEndsTheProcess() {
    second.replica(RIGHT).guard().broke(new EngineFailure(EngineFailure.Kind.IO, "too many open files", null));
    stores.loop.until(() -> second.ended != null);
    assertFalse(second.quarantine().holds(RIGHT));
  }

  @Test
  void aStoreThatMeetsDamageWhenItOpensAReplicaStartsWithoutIt() throws IOException {
    second.engine.flush();
    second.crash();
    EngineBatch batch = new EngineBatch();
    batch.put(Family.META, RegionKeys.appliedState(RIGHT), new byte[]{99});
    second.engine.write(batch);
    second.start();
    assertTrue(second.quarantine().holds(RIGHT, 12));
    assertOthersServe();
    replaceOnTheSameStore();
  }

  @Test
  void aBrokenReplicaOfAStoreThatWasLeftIsReplacedElsewhere() {
    meetDamage();
    stores.add(RIGHT, 50, NEW_STORE);
    stores.remove(RIGHT, 12);
    stores.loop.until(() -> !second.quarantine().holds(RIGHT));
    assertEquals("right", stores.readHere(RIGHT, NEW_STORE, "z"));
    assertEquals(List.of("a"), second.keys(Family.WRITE));
  }

  @Test
  void aLogThatFailsEndsTheProcess() {
    for (RuntimeException evidence : List.of(new CorruptLog("a bad record"), new LogPoisoned("a failed sync", null))) {
      second.replica(RIGHT).guard().broke(evidence);
      stores.loop.until(() -> evidence.equals(second.ended));
      assertFalse(second.quarantine().holds(RIGHT));
    }
  }

  private void leaveTheOnlyCopyAndCrash() {
    stores.remove(RIGHT, 11);
    stores.remove(RIGHT, 13);
    stores.run(RIGHT, put("y", "alone"));
    stores.loop.elapse(100);
    second.engine.flush();
    second.crash();
  }

  @Test
  void anEntryThatEndsTheProcessCostsEvenTheOnlyCopyAndNoOtherRegion() throws IOException {
    leaveTheOnlyCopyAndCrash();
    second.fatalEntries.put(RIGHT, 7L);
    second.start();
    second.fatalEntries.clear();
    second.crash();
    second.start();
    assertNull(second.replica(RIGHT));
    assertTrue(second.quarantine().holds(RIGHT, 12));
    assertTrue(second.quarantine().all().iterator().next().reason().startsWith("entry 7 of region 10 has ended"));
    stores.lead(LEFT, 2);
    assertEquals("left", stores.run(LEFT, get("a")).result);
    assertEquals(List.of("a", "y", "z"), second.keys(Family.WRITE));
  }

  @Test
  void aStoreDoesNotStartWithoutTheOnlyCopyOfARegion() {
    leaveTheOnlyCopyAndCrash();
    second.engine.write(new EngineBatch().put(Family.META, RegionKeys.appliedState(RIGHT), new byte[]{99}));
    assertThrows(MalformedBytes.class, second::start);
    assertEquals(Map.of(), QuarantineRecord.all(second.engine));
  }

  @Test
  void theQuarantineIsRecordedOnceTheDiskHasRoom() throws IOException {
    FaultyEngine engine = second.restartFaulty();
    engine.failing.put(FaultyEngine.Call.WRITE, EngineFailure.Kind.DISK_FULL);
    second.replica(RIGHT).guard().broke(new IllegalStateException("an impossible state"));
    stores.loop.elapse(1_500);
    assertTrue(second.quarantine().holds(RIGHT, 12));
    assertEquals(Optional.empty(), QuarantineRecord.read(engine, RIGHT));
    engine.failing.clear();
    stores.loop.until(() -> QuarantineRecord.read(engine, RIGHT).isPresent());
    assertNull(second.ended);
  }

  @Test
  void damageThatAWorkerMeetsSendsTheOperationToAnotherLeader() {
    write(second, "z", new byte[]{99});
    stores.lead(RIGHT, 12);
    TestOperation alone = new TestOperation(Mode.EXCLUSIVE, null, tx -> tx.get(bytes("z")));
    second.replica(RIGHT).executor().submit(alone);
    second.replica(RIGHT).executor().flush();
    stores.loop.until(() -> alone.isDone() && second.quarantine().holds(RIGHT, 12));
    assertInstanceOf(RegionFailure.NotLeader.class, alone.failure);
    assertEquals("right", stores.run(RIGHT, get("z")).result);
  }

  @Test
  void damageThatAPreloadMeetsQuarantinesTheReplica() {
    write(second, "z", new byte[]{99});
    stores.lead(RIGHT, 12);
    for (int i = 0; i < 300; i++) second.replica(RIGHT).executor().submit(get("n" + i));
    second.replica(RIGHT).executor().flush();
    stores.loop.until(() -> second.quarantine().holds(RIGHT, 12));
    assertEquals("right", stores.run(RIGHT, get("z")).result);
  }

  @Test
  void aDefectInAnOperationsCallbackReachesTheLoopAndSparesTheReplica() {
    stores.lead(RIGHT, 12);
    IllegalStateException defect = new IllegalStateException("expected by this test");
    for (String key : List.of("z", "a key of the other region")) {
      second.replica(RIGHT).executor().submit(new TestOperation(Mode.READ, null, tx -> tx.get(bytes(key))) {
        @Override
        public void completed() { throw defect; }

        @Override
        public void failed(RegionFailure why) { throw defect; }
      });
      TestOperation next = put("y", key);
      second.replica(RIGHT).executor().submit(next);
      second.replica(RIGHT).executor().flush();
      assertSame(defect, assertThrows(IllegalStateException.class, () -> stores.loop.elapse(100)));
      stores.loop.until(next::isDone);
      assertNull(next.failure);
    }
    assertFalse(second.quarantine().holds(RIGHT));
  }

  /** Counts each row in counter 0. */
  private record RowCounting(KeyRange range) implements KeyCounting {
    @Override
    public KeyRange rowsOf(int counter) { return range; }

    @Override
    public boolean separatesCounters(byte[] bound) { return false; }

    @Override
    public boolean isCounted(byte[] row) { return true; }

    @Override
    public byte[] endOfUnit(byte[] row) { return KeyRange.successorOfPrefix(row); }

    @Override
    public void count(byte[] row, byte[] value, Counters counters) { counters.add(0, 1); }
  }

  @Test
  void damageThatTheCountOfASplitMeetsEndsOnlyThatSplit() throws IOException {
    second.counting = Optional.of(new RowCounting(KeyRange.ALL));
    FaultyEngine engine = second.restartFaulty();
    stores.lead(RIGHT, 12);
    engine.failing.put(FaultyEngine.Call.SNAPSHOT, EngineFailure.Kind.CORRUPTION);
    Map<Long, Long> peers = Map.of(11L, 21L, 12L, 22L, 13L, 23L);
    RegionExecutor leader = second.replica(RIGHT).executor();
    SplitOutcome outcome = new SplitOutcome();
    leader.reconfiguration().split(leader.region().epoch(), List.of(new SplitChild(20, bytes("t"), peers)), outcome);
    stores.loop.until(() -> outcome.told != null);
    assertEquals("its keys cannot be read", outcome.told);
    engine.failing.clear();
    stores.run(RIGHT, put("y", "still served"));
    stores.split(RIGHT, 20, "t", peers);
    assertFalse(second.quarantine().holds(RIGHT));
  }

  @Test
  void aRecordWhoseRegionIsGoneKeepsNoLaterReplicaOut() throws IOException {
    PeerStore fourth = stores.store(NEW_STORE);
    fourth.crash();
    EngineBatch batch = new EngineBatch();
    new QuarantineRecord(RIGHT, 14, 1, fourth.build, "an impossible state").put(batch);
    fourth.engine.write(batch);
    fourth.start();
    assertEquals(Map.of(), QuarantineRecord.all(fourth.engine));
    stores.add(RIGHT, 50, NEW_STORE);
    assertEquals("right", stores.readHere(RIGHT, NEW_STORE, "z"));
  }

  @Test
  void anEngineThatFailsWhileAReplicaIsOpenedIsNotBlamedOnTheReplica() {
    EngineFailure failure = new EngineFailure(EngineFailure.Kind.IO, "too many open files", null);
    assertSame(failure, assertThrows(EngineFailure.class, () -> second.quarantine().admits(RIGHT, () -> {
      throw failure;
    })));
    assertFalse(second.quarantine().holds(RIGHT));
  }

  @Test
  void anEngineThatCannotRecordTheQuarantineIsNotRetried() throws IOException {
    FaultyEngine engine = second.restartFaulty();
    engine.failing.put(FaultyEngine.Call.WRITE, EngineFailure.Kind.IO);
    second.replica(RIGHT).guard().broke(new IllegalStateException("an impossible state"));
    assertThrows(EngineFailure.class, () -> stores.loop.elapse(100));
  }

  @Test
  void whatBreaksWhileTheStoreStopsIsNotRecorded() {
    second.quarantine().stop();
    second.replica(RIGHT).guard().broke(new IllegalStateException("the engine is closed"));
    stores.loop.elapse(10);
    assertEquals(Map.of(), QuarantineRecord.all(second.engine));
    assertNull(second.ended);
  }

  @Test
  void whatBreaksAfterTheQuarantineKeepsTheFirstEvidence() {
    ReplicaGuard guard = second.replica(RIGHT).guard();
    guard.broke(new IllegalStateException("the cause"));
    guard.broke(new IllegalStateException("a consequence"));
    stores.loop.until(() -> second.replica(RIGHT) == null);
    guard.broke(new CorruptLog("a late consequence"));
    stores.loop.elapse(10);
    assertTrue(QuarantineRecord.read(second.engine, RIGHT).orElseThrow().reason().contains("the cause"));
    assertNull(second.ended);
  }

  @Test
  void aLearnerBesideTheOnlyVoterIsQuarantined() {
    stores.remove(RIGHT, 11);
    stores.remove(RIGHT, 13);
    stores.loop.elapse(100);
    stores.join(RIGHT, 50, NEW_STORE);
    stores.awaitSettled(RIGHT, 50, NEW_STORE);
    PeerStore fourth = stores.store(NEW_STORE);
    fourth.replica(RIGHT).guard().broke(new IllegalStateException("an impossible state"));
    stores.loop.until(() -> fourth.quarantine().holds(RIGHT, 50));
    assertNull(fourth.ended);
  }

  @Test
  void aReplicaThatHasJustBrokenVotesForNoJointCommit() {
    stores.lead(RIGHT, 12);
    RegionHost.Hosted replica = second.replica(RIGHT);
    replica.guard().broke(new IllegalStateException("an impossible state"));
    TestOperation check = new TestOperation(Mode.READ, null, _ -> "OK");
    assertNull(replica.joint().prepare(check, () -> 0, true));
    assertEquals(0, check.runs);
  }

  @Test
  void damageThatASlowScriptMeetsInAFormerReplicaDoesNotCostTheNewOne() {
    write(second, "z", new byte[]{99});
    TestOperation script = new TestOperation(Mode.READ, null, tx -> tx.get(bytes("z"))) {
      @Override
      public boolean is(OperationTrait trait) { return trait == OperationTrait.MAY_RUN_LONG; }
    };
    second.replica(RIGHT).executor().reads().read(script, Freshness.STALE);
    stores.loop.until(() -> !second.scriptJobs.isEmpty());
    meetDamage();
    assertOthersServe();
    replaceOnTheSameStore();

    second.scriptJobs.forEach(Runnable::run);
    stores.loop.until(script::isDone);
    assertInstanceOf(RegionFailure.NotLeader.class, script.failure);
    stores.loop.elapse(100);
    assertFalse(second.quarantine().holds(RIGHT));
    assertEquals("right", stores.readHere(RIGHT, 2, "z"));
  }

  @Test
  void nothingIsAppliedBehindTheEntryThatBrokeTheReplica() {
    stores.lead(RIGHT, 11);
    stores.loop.elapse(100);
    stores.holdsMessages = message -> message.toPeer() == 12;
    for (String key : List.of("w", "x", "y")) stores.run(RIGHT, put(key, "1"));
    second.failing.applying = RIGHT;
    stores.release(1);
    ReplicaGuard guard = second.replica(RIGHT).guard();
    stores.loop.until(guard::isBroken);
    second.failing.applying = 0;
    stores.loop.until(() -> second.replica(RIGHT) == null);
    assertEquals(List.of("a", "z"), second.keys(Family.WRITE));
  }

  @Test
  void aBrokenReplicaWritesNothingMore() {
    RegionHost.Hosted replica = second.replica(RIGHT);
    ReplicaGuard guard = new ReplicaGuard(RIGHT, stores.loop, (_, _) -> {});
    GuardedMachine machine = new GuardedMachine(replica.executor(), guard);
    guard.broke(new IllegalStateException("an impossible state"));
    LogEntry next = new LogEntry(replica.group().appliedIndex() + 1, 1, EntryKind.NO_OP, Payload.NONE);
    EngineBatch batch = new EngineBatch();
    assertEquals(Postponement.PASSED_OVER, machine.applyOrPostpone(List.of(next), batch));
    machine.applied(List.of());
    assertTrue(batch.isEmpty());
  }

  @Test
  void theOnlyVoterIsNotQuarantinedWhenItCannotBeOpenedAndNeitherIsARegionWithoutAPeerHere() {
    stores.remove(RIGHT, 11);
    stores.remove(RIGHT, 13);
    stores.loop.elapse(100);
    MalformedBytes damage = new MalformedBytes("expected by this test");
    for (long region : List.of(RIGHT, 77L)) {
      assertSame(damage, assertThrows(MalformedBytes.class, () -> second.quarantine().admits(region, () -> {
        throw damage;
      })));
      assertFalse(second.quarantine().holds(region));
    }
  }

  @Test
  void aReplicaDoesNotCountAsRemovedBeforeItsQuarantineIsOnTheDisk() throws IOException {
    FaultyEngine engine = second.restartFaulty();
    engine.failing.put(FaultyEngine.Call.WRITE, EngineFailure.Kind.DISK_FULL);
    second.replica(RIGHT).guard().broke(new IllegalStateException("an impossible state"));
    for (int turn = 0; turn < 200; turn++) {
      stores.loop.turns(1);
      assertFalse(second.quarantine().isRemoved(RIGHT));
    }
    assertTrue(second.quarantine().holds(RIGHT));
  }

  @Test
  void aRemovedReplicaIsDestroyedOnceHoweverLongThatTakes() {
    List<QuarantineRecord> asked = new ArrayList<>();
    second.quarantine().destroyOnly(_ -> false);
    second.replica(RIGHT).guard().broke(new IllegalStateException("an impossible state"));
    stores.loop.until(() -> second.replica(RIGHT) == null);
    stores.remove(RIGHT, 12);
    stores.loop.until(() -> second.quarantine().isRemoved(RIGHT));
    second.quarantine().destroyOnly(asked::add);
    second.quarantine().everySecond();
    second.quarantine().everySecond();
    assertEquals(1, asked.size());
    stores.loop.until(() -> !second.quarantine().holds(RIGHT));
  }

  @Test
  void aBrokenReplicaIsIsolatedOnlyByItsOwnLoop() {
    second.replica(RIGHT).guard().broke(new IllegalStateException("the cause"));
    second.callsFromOtherLoop = true;
    second.quarantine().broke(RIGHT, new IllegalStateException("of a former replica"));
    second.callsFromOtherLoop = false;
    assertFalse(second.quarantine().holds(RIGHT));
    stores.loop.elapse(100);
    assertTrue(QuarantineRecord.read(second.engine, RIGHT).orElseThrow().reason().contains("the cause"));
  }

  @Test
  void anOperationThatGetsNoSnapshotToRunAloneIsSentToAnotherLeader() throws IOException {
    FaultyEngine engine = second.restartFaulty();
    stores.lead(RIGHT, 12);
    engine.failing.put(FaultyEngine.Call.SNAPSHOT, EngineFailure.Kind.CORRUPTION);
    TestOperation alone = new TestOperation(Mode.EXCLUSIVE, null, _ -> "OK");
    second.replica(RIGHT).executor().submit(alone);
    assertSentToAnotherLeader(List.of(alone));
  }

  /** Returns once the replica is out of service, and has had time for a second outcome. */
  private void assertSentToAnotherLeader(List<TestOperation> operations) {
    second.replica(RIGHT).executor().flush();
    stores.loop.until(() -> second.quarantine().holds(RIGHT, 12));
    stores.loop.elapse(100);
    for (TestOperation each : operations) assertInstanceOf(RegionFailure.NotLeader.class, each.failure);
  }

  @Test
  void anOperationWhoseWritesMeetDamageWhenTheyAreInstalledIsSentToAnotherLeader() {
    stores.lead(RIGHT, 12);
    stores.run(RIGHT, new TestOperation(Mode.READ, null, tx -> absentVersion(tx, "x")));
    write(second, "x", new byte[]{99});
    TestOperation alone = new TestOperation(Mode.EXCLUSIVE, null, tx -> {
      tx.region().deleteRange(new KeyRange(bytes("z"), bytes("zz")));
      tx.region().deleteRange(KeyRange.prefix(bytes("x")));
      return "OK";
    });
    second.replica(RIGHT).executor().submit(alone);
    assertSentToAnotherLeader(List.of(alone));
    assertEquals("OK", alone.result, "the worker has met no damage");
    assertEquals("right", stores.run(RIGHT, get("z")).result);
  }

  @Test
  void aReadThatGetsNoSnapshotForAWorkerIsSentToAnotherLeaderWithItsLane() throws IOException {
    FaultyEngine engine = second.restartFaulty();
    stores.lead(RIGHT, 12);
    engine.failing.put(FaultyEngine.Call.SNAPSHOT, EngineFailure.Kind.CORRUPTION);
    Lane lane = new Lane();
    List<TestOperation> reads = List.of(new TestOperation(Mode.READ, lane, _ -> {
      throw NotInMemory.INSTANCE;
    }), new TestOperation(Mode.READ, lane, _ -> "OK"));
    reads.forEach(second.replica(RIGHT).executor()::submit);
    assertSentToAnotherLeader(reads);
  }

  @Test
  void staleReadsThatGetNoSnapshotAreAllSentToAnotherReplica() throws IOException {
    FaultyEngine engine = second.restartFaulty();
    stores.lead(RIGHT, 11);
    engine.failing.put(FaultyEngine.Call.SNAPSHOT, EngineFailure.Kind.CORRUPTION);
    // More than one worker takes.
    List<TestOperation> reads = Stream.generate(() -> get("z")).limit(100).toList();
    for (TestOperation read : reads) second.replica(RIGHT).executor().reads().read(read, Freshness.STALE);
    assertSentToAnotherLeader(reads);
  }

  @ParameterizedTest
  @EnumSource(Freshness.class)
  void aDefectInTheCallbackOfARefusedReadSparesTheOtherReadsAndTheReplica(Freshness freshness) {
    stores.lead(RIGHT, 11);
    RegionExecutor follower = second.replica(RIGHT).executor();
    if (freshness == Freshness.STALE) follower.suspend(() -> {});
    else stores.holdsMessages = message -> message.toPeer() == 12;
    IllegalStateException defect = new IllegalStateException("expected by this test");
    follower.reads().read(new TestOperation(Mode.READ, null, _ -> "OK") {
      @Override
      public void failed(RegionFailure why) { throw defect; }
    }, freshness);
    TestOperation next = get("z");
    follower.reads().read(next, freshness);
    assertSame(defect, assertThrows(IllegalStateException.class, () -> stores.loop.elapse(10_000)));
    assertNotNull(next.failure);
    assertFalse(second.quarantine().holds(RIGHT));
  }
}
