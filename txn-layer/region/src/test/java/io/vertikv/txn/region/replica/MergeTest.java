package io.vertikv.txn.region.replica;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.increment;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.remind;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.raft.log.LogMark;
import io.vertikv.raft.membership.PeerChange;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.rpc.Transport.ReplyTarget;
import io.vertikv.txn.ChangePosition;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Participant;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.HistoryHold;
import io.vertikv.txn.mvcc.HistoryRanges;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.FaultyEngine;
import io.vertikv.txn.region.LeaderLogs;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.SplitOutcome;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.apply.DueDivision;
import io.vertikv.txn.region.apply.DuePartitions;
import io.vertikv.txn.region.apply.HistoryHolds;
import io.vertikv.txn.region.apply.KeptHistory;
import io.vertikv.txn.region.apply.RegionWrite;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.merge.MergeAnswer;
import io.vertikv.txn.region.merge.MergeEntry;
import io.vertikv.txn.region.merge.MergeQuestion;
import io.vertikv.txn.region.merge.MergeState;
import io.vertikv.txn.region.split.RegionSplit;
import io.vertikv.txn.region.split.SplitChild;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two regions on three stores, led by different ones, become one. */
class MergeTest {
  private static final long LEFT = PeerStores.REGION;
  private static final long RIGHT = 10;
  private static final List<Long> HOLDERS = List.of(1L, 2L, 3L);
  private static final long DUE_MILLIS = 2_000_000_000_000L;

  @TempDir
  Path folder;
  private PeerStores stores;

  @BeforeEach
  void found() throws IOException { found(folder.resolve("first")); }

  private void found(Path at) throws IOException {
    stores = new PeerStores(at);
    stores.lead(LEFT, 1);
    split(RIGHT, "m");
    stores.lead(RIGHT, RIGHT + 2);
    stores.run(LEFT, put("a", "1"));
    stores.run(RIGHT, put("x", "2"));
    stores.loop.elapse(100);
  }

  private void split(long child, String at) {
    stores.split(LEFT, child, at, Map.of(1L, child + 1, 2L, child + 2, 3L, child + 3));
    stores.leader(child);
    stores.loop.elapse(100);
  }

  private RegionExecutor begin(long right) {
    RegionExecutor leader = stores.leader(right).executor();
    assertNull(leader.merges().mergeInto(LEFT));
    return leader;
  }

  private void merge(long right) {
    begin(right);
    awaitMerged(right, HOLDERS);
  }

  private void awaitMerged(long right, List<Long> at) {
    stores.loop.until(() -> at.stream().map(stores::store)
        .allMatch(store -> store.replica(right) == null && store.tombstones().of(right) && store.isIdle()));
    for (long store : at) assertFalse(stores.store(store).hasLog(right), "store " + store + " keeps the log");
  }

  private boolean isFrozen(long store) {
    return stores.store(store).replica(RIGHT).executor().merges().mergeState().isFrozen();
  }

  /** Returns when the right region is frozen everywhere, and its question to the left one is on the wire. */
  private RegionExecutor freeze() {
    RegionExecutor right = begin(RIGHT);
    long last = stores.leader(RIGHT).group().status().lastIndex();
    RaftGroup group = stores.leader(RIGHT).group();
    stores.loop.until(() -> group.status().lastIndex() > last);
    stores.holdsRequests = kind -> kind == RequestKind.MERGE;
    stores.loop.until(() -> HOLDERS.stream().allMatch(this::isFrozen));
    return right;
  }

  private TestOperation submit(RegionExecutor region, TestOperation operation) {
    region.submit(operation);
    region.flush();
    return operation;
  }

  private void assertBothKeysEverywhere(long regionOfX) {
    assertEquals("1", stores.run(LEFT, get("a")).result);
    assertEquals("2", stores.run(regionOfX, get("x")).result);
    stores.run(regionOfX, put("y", "3"));
    for (long store : HOLDERS) {
      stores.loop.until(() -> stores.store(store).keys(Family.WRITE).equals(List.of("a", "x", "y")));
    }
  }

  @Test
  void theLeftRegionGetsTheKeysCountersAndRequests() {
    stores.run(LEFT, increment("c", new RequestId(7, 1, false)));
    stores.run(RIGHT, increment("z", new RequestId(7, 2, false)));
    stores.run(RIGHT, increment("z", new RequestId(8, 1, false)));
    long version = stores.leader(RIGHT).region().epoch().version();
    merge(RIGHT);
    for (long leader : HOLDERS) {
      stores.lead(LEFT, leader);
      assertEquals(KeyRange.ALL, stores.leader(LEFT).region().range());
      assertEquals(version + 1, stores.leader(LEFT).region().epoch().version());
      assertEquals("1", stores.run(LEFT, increment("c", new RequestId(7, 1, true))).result);
      assertEquals("1", stores.run(LEFT, increment("z", new RequestId(7, 2, true))).result);
      assertEquals("2", stores.run(LEFT, get("z")).result);
      assertEquals(3L, stores.run(LEFT, new TestOperation(Mode.READ, null, tx -> tx.region().counter(0))).result);
    }
  }

  @Test
  void aWriteWaitsForAFewRoundTripsAndIsSentOn() {
    RegionExecutor right = begin(RIGHT);
    stores.loop.until(() -> right.merges().mergeState().isFrozen());
    long frozenNanos = stores.loop.nanoTime();
    TestOperation write = submit(right, put("y", "3"));
    stores.loop.until(write::isDone);
    RegionRoute route = assertInstanceOf(RegionFailure.EpochNotMatch.class, write.failure).current().getFirst();
    assertEquals(LEFT, route.region());
    assertEquals(KeyRange.ALL, route.range());
    stores.run(LEFT, put("y", "3"));
    // A message takes one millisecond, and a tick comes every twenty.
    assertTrue(stores.loop.nanoTime() - frozenNanos < TimeUnit.MILLISECONDS.toNanos(15));
  }

  @Test
  void aLeaderThatHadAllItsKeysInMemoryReadsTheNewOnes() {
    for (int i = 0; i < 600; i++) stores.run(LEFT, get("absent " + i));
    merge(RIGHT);
    assertEquals("2", stores.run(LEFT, get("x")).result);
  }

  @Test
  void aFrozenRegionAnswersNothingAndKeepsItsPeersAndRange() {
    RegionExecutor right = freeze();
    TestOperation read = submit(right, get("x"));
    assertEquals("unavailable", stores.readHere(RIGHT, 3, "x"));
    assertFalse(read.isDone());
    RaftGroup group = stores.store(2).replica(RIGHT).group();
    assertInstanceOf(ProposeOutcome.Dropped.class,
        group.proposeMembership(List.of(new PeerChange.Remove(RIGHT + 3)), group.addresses()));
    SplitOutcome split = new SplitOutcome();
    right.reconfiguration().split(right.region().epoch(),
        List.of(new SplitChild(20, bytes("t"), Map.of(11L, 21L, 12L, 22L, 13L, 23L))),
        split);
    assertTrue(split.told.contains("it is being merged"), split.told);
  }

  @Test
  void aSplitOfTheLeftRegionThawsTheRightOneAndALateRequestDoesNothing() {
    RegionExecutor right = freeze();
    TestOperation write = submit(right, put("y", "3"));
    split(20, "f");
    stores.loop.until(write::isDone);
    assertNull(write.failure);
    stores.release(2);
    stores.loop.elapse(3_000);
    assertBothKeysEverywhere(RIGHT);
  }

  @Test
  void aSilentReplicaCancelsTheMerge() {
    stores.holdsMessages = message -> message.toPeer() == RIGHT + 3;
    RegionExecutor right = begin(RIGHT);
    stores.loop.until(() -> right.merges().mergeState().isFrozen());
    TestOperation write = submit(right, put("y", "3"));
    stores.loop.until(write::isDone);
    assertNull(write.failure);
    stores.release(1);
    assertBothKeysEverywhere(RIGHT);
    merge(RIGHT);
  }

  @Test
  void regionsOnDifferentStoresAreNotFrozen() {
    stores.add(RIGHT, 50, 4);
    stores.loop.elapse(500);
    long last = stores.leader(RIGHT).group().status().lastIndex();
    RegionExecutor right = begin(RIGHT);
    stores.loop.until(() -> !right.merges().isMerging());
    assertEquals(last, stores.leader(RIGHT).group().status().lastIndex());
  }

  @Test
  void theLocksOfBothRegionsStay() {
    stores.run(LEFT, step("both", participant -> participant.lock(List.of(bytes("a")))));
    stores.run(RIGHT, step("both", participant -> participant.lock(List.of(bytes("x")))));
    stores.run(RIGHT, step("right", participant -> participant.lock(List.of(bytes("y")))));
    TestOperation waiting = submit(stores.leader(RIGHT).executor(), put("x", "3"));
    merge(RIGHT);
    assertInstanceOf(RegionFailure.EpochNotMatch.class, waiting.failure);
    List<TestOperation> writes = Stream.of("a", "x", "y")
        .map(key -> submit(stores.leader(LEFT).executor(), put(key, "3"))).toList();
    stores.loop.elapse(500);
    assertTrue(writes.stream().noneMatch(TestOperation::isDone));
    stores.run(LEFT, step("both", Participant::unlock));
    stores.loop.elapse(500);
    assertEquals(List.of(true, true, false), writes.stream().map(TestOperation::isDone).toList());
    // Its owner is silent, so the last lock expires.
    stores.loop.until(writes.getLast()::isDone);
    for (TestOperation write : writes) assertNull(write.failure);
  }

  @Test
  void aMergeWaitsForLocksThatAreTooManyToHandOver() {
    List<byte[]> units = IntStream.rangeClosed(0, MergeQuestion.LOCK_BYTES_MAX / 1_000)
        .mapToObj(i -> bytes("x".repeat(1_000) + i)).toList();
    stores.run(RIGHT, step("right", participant -> participant.lock(units)));
    RegionExecutor right = begin(RIGHT);
    stores.loop.elapse(500);
    assertFalse(right.merges().mergeState().isFrozen());
    stores.run(RIGHT, put("y", "3"));
    stores.run(RIGHT, step("right", Participant::unlock));
    awaitMerged(RIGHT, HOLDERS);
  }

  @ParameterizedTest
  @ValueSource(longs = {LEFT, RIGHT})
  void aRegionThatATransactionHasClosedIsNotMerged(long closed) {
    stores.run(closed, new TestOperation(Mode.READ, null, tx -> {
      LeaderDuties.of(tx).actFor(Bytes.utf8("scan"));
      return LeaderDuties.of(tx).close(0, true, 0);
    }));
    RegionExecutor right = begin(RIGHT);
    stores.loop.until(() -> !right.merges().isMerging());
    assertFalse(stores.leader(LEFT).region().range().unbounded());
    stores.run(closed, step("scan", Participant::unlock));
    merge(RIGHT);
  }

  @Test
  void aWaiterOfTheLeftRegionStaysAndOneOfTheRightIsSentBack() {
    TestOperation left = submit(stores.leader(LEFT).executor(), await("b"));
    TestOperation right = submit(stores.leader(RIGHT).executor(), await("y"));
    merge(RIGHT);
    assertTrue(right.isDone());
    assertNull(right.failure);
    assertFalse(left.isDone());
    TestOperation again = submit(stores.leader(LEFT).executor(), await("y"));
    stores.run(LEFT, put("b", "3"));
    stores.run(LEFT, put("y", "4"));
    stores.loop.until(again::isDone);
    assertEquals(List.of("3", "4"), List.of(left.result, again.result));
  }

  private static TestOperation await(String key) {
    Waiter place = new Waiter(key, false, 0);
    return new TestOperation(Mode.WRITE, null, tx -> {
      byte[] value = tx.get(bytes(key));
      if (value == null) tx.execution().await(place, List.of(bytes(key)));
      return text(value);
    });
  }

  /** WATCH and transactions compare versions. */
  @Test
  void aKeyKeepsItsVersionAndItsNextOneIsAfterAllReads() {
    long before = version(RIGHT, "x");
    long readTs = stores.clock.next();
    merge(RIGHT);
    assertEquals(before, version(LEFT, "x"));
    stores.run(LEFT, put("x", "2"));
    assertTrue(version(LEFT, "x") > readTs);
  }

  private long version(long region, String key) {
    return (Long) stores.run(region, new TestOperation(Mode.READ, null, tx -> {
      tx.get(bytes(key));
      return tx.version(bytes(key)).commitTs();
    })).result;
  }

  @Test
  void aDeleteInTheRightRegionIsNotHiddenFromASnapshotTransaction() {
    long snapshotTs = lease(RetentionLease.Kind.SNAPSHOT);
    stores.run(RIGHT, new TestOperation(Mode.WRITE, null, tx -> {
      tx.delete(bytes("x"));
      return "OK";
    }));
    merge(RIGHT);
    assertTrue(mayHaveDeleted("x", snapshotTs));
    assertFalse(mayHaveDeleted("x", stores.clock.next()));
  }

  private boolean mayHaveDeleted(String key, long afterTs) {
    return (Boolean) stores.run(LEFT,
        new TestOperation(Mode.READ, null, tx -> LeaderDuties.of(tx).mayHaveDeleted(bytes(key), afterTs))).result;
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "x"})
  void aDemandForTheHistoryOfOneRegionCancelsTheMerge(String key) {
    freeze();
    HistoryHolds holds = stores.store(1).holds();
    holds.put(HistoryHold.ofSnapshots(HistoryScope.NONE,
        HistoryRanges.of(List.of(KeyRange.prefix(Bytes.utf8(key).array()))), 1));
    stores.release(1);
    stores.loop.until(() -> HOLDERS.stream().noneMatch(this::isFrozen));

    holds.put(HistoryHold.NO_SNAPSHOTS);
    stores.loop.elapse(100);
    merge(RIGHT);
  }

  @Test
  void cachesAreWarnedThoughTheRightLeaderHasDied() {
    freeze();
    List<KeyRange> warnings = new ArrayList<>();
    stores.store(1).changes().listen(new CommittedChanges.Listener() {
      @Override
      public void changed(Origin origin, List<byte[]> keys, List<KeyRange> ranges) {}

      @Override
      public void renamed() {}

      @Override
      public void unsure(KeyRange range, SharedSettings settings) { warnings.add(range); }
    });
    stores.store(2).crash();
    stores.release(1);
    awaitMerged(RIGHT, List.of(1L, 3L));
    assertEquals(List.of(KeyRange.ALL), warnings);
  }

  private static TestOperation step(String transaction, Consumer<Participant> action) {
    return new TestOperation(Mode.READ, null, tx -> {
      LeaderDuties.of(tx).actFor(Bytes.utf8(transaction));
      action.accept(LeaderDuties.of(tx).participant());
      return "OK";
    });
  }

  @Test
  void remindersStayDueAndAreGatheredInOnePartition() {
    stores.run(RIGHT, remind("x", 0, DUE_MILLIS));
    stores.run(RIGHT, remind("y", 0, DUE_MILLIS + 2));
    stores.run(LEFT, remind("a", 0, DUE_MILLIS + 1));
    merge(RIGHT);
    stores.run(LEFT, remind("y", DUE_MILLIS + 2, 0));
    assertEquals(List.of("x", "a"), due());
    // In one partition they lie in the order of their times.
    stores.loop.until(() -> stores.store(3).keys(Family.TTL).equals(List.of("x", "a")));
    assertEquals(List.of("x", "a"), due());
  }

  private Object due() {
    return stores.run(LEFT, new TestOperation(Mode.READ, null, tx -> {
      List<String> keys = new ArrayList<>();
      try (Cursor due = tx.region().due(DUE_MILLIS, new byte[0], DUE_MILLIS + 9)) {
        while (due.next()) keys.add(text(due.key()));
      }
      return keys;
    })).result;
  }

  @Test
  void aReaderOfChangesMeetsEachOneOnceAcrossMergesAndSplits() {
    long start = lease(RetentionLease.Kind.CHANGES);
    stores.run(RIGHT, put("x", "3"));
    stores.run(LEFT, put("a", "3"));
    stores.run(RIGHT, put("y", "3"));
    merge(RIGHT);
    stores.run(LEFT, put("z", "3"));
    assertEquals(List.of("x", "a", "y", "z"), changes(LEFT, "", start));
    assertEquals(List.of("x", "y"), changes(LEFT, "m", start), "for a reader that has been at the left region");
    stores.run(LEFT, new TestOperation(Mode.EXCLUSIVE, null, tx -> {
      tx.region().deleteRange(new KeyRange(bytes("b"), bytes("w")));
      return "OK";
    }));
    boolean[] scanned = {false};
    stores.leader(LEFT).executor().applied().scanForGarbage(() -> scanned[0] = true);
    stores.loop.until(() -> scanned[0]);
    split(20, "f");
    assertEquals(List.of("a", "z"), changes(LEFT, "", start));
    assertEquals(List.of("x", "y"), changes(20, "f", start));
    retain(RetentionLeases.NONE, LEFT, 20);
    stores.loop.until(() -> stores.store(3).keys(Family.HISTORY).isEmpty());
  }

  @Test
  void aSnapshotIsReadAcrossTheFormerBoundary() {
    long start = lease(RetentionLease.Kind.CHANGES, RetentionLease.Kind.SNAPSHOT);
    stores.run(RIGHT, put("x", "3"));
    merge(RIGHT);
    stores.run(LEFT, put("a", "3"));
    for (Direction direction : Direction.values()) {
      List<String> values = readAt(LEFT, start, tx -> tx.scan(new KeyRange(bytes("a"), bytes("z")), direction));
      assertEquals(List.of("1", "2"), direction == Direction.FORWARD ? values : values.reversed());
    }
  }

  /** Returns a timestamp that the lease covers in both regions. */
  private long lease(RetentionLease.Kind... kinds) {
    long lasts = TimeUnit.HOURS.toMillis(1);
    retain(
        new RetentionLeases(List.of(new RetentionLease(Bytes.utf8("reader"), Set.of(kinds), stores.clock.next(), lasts,
            stores.loop.wallMillis() + lasts))),
        LEFT, RIGHT);
    return stores.clock.next();
  }

  private void retain(RetentionLeases leases, long... regions) {
    for (long region : regions) {
      stores.run(region, new TestOperation(Mode.WRITE, null, tx -> {
        LeaderDuties.of(tx).retain(leases);
        return "OK";
      }));
    }
  }

  private List<String> changes(long region, String from, long afterTs) {
    return readAt(region, stores.clock.next(),
        tx -> tx.region().changes(ChangePosition.before(bytes(from)), afterTs));
  }

  private List<String> readAt(long region, long ts, Function<Tx, Cursor> open) {
    List<String> values = new ArrayList<>();
    stores.run(region, new TestOperation(Mode.READ, null, tx -> {
      try (Cursor cursor = open.apply(tx)) {
        while (cursor.next()) values.add(text(cursor.value()));
      }
      return "OK";
    }) {
      @Override
      public long asOf() { return ts; }
    });
    return values;
  }

  /** Store 3 logs the freeze, and dies before it learns that it is committed. */
  private void mergeWithoutStore3() {
    RaftGroup group = stores.leader(RIGHT).group();
    long last = group.status().lastIndex();
    begin(RIGHT);
    stores.loop.until(() -> group.allHave(last + 1));
    stores.store(3).crash();
    awaitMerged(RIGHT, List.of(1L, 2L));
  }

  private void forgetTheLog() {
    stores.run(LEFT, put("a", "1"));
    stores.loop.elapse(200);
    stores.store(1).compact(LEFT);
    stores.store(2).compact(LEFT);
  }

  @Test
  void aStoreThatMissedTheMergeAppliesTheFreezeFirst() throws IOException {
    mergeWithoutStore3();
    // Its right replica learns that it is merged, and must stay.
    stores.holdsMessages = message -> message.toPeer() == 3;
    stores.store(3).start();
    stores.loop.elapse(5_000);
    assertNotNull(stores.store(3).replica(RIGHT));
    stores.release(0);
    awaitMerged(RIGHT, HOLDERS);
    assertBothKeysEverywhere(LEFT);
    assertEquals(List.of(), stores.store(3).quarantine().all());
  }

  @Test
  void aSnapshotRemovesTheReplicaThatItCoversInPart() throws IOException {
    mergeWithoutStore3();
    split(20, "t");
    forgetTheLog();
    stores.store(3).start();
    awaitMerged(RIGHT, HOLDERS);
    stores.awaitSettled(20, 23, 3);
    assertBothKeysEverywhere(20);
  }

  @Test
  void aSnapshotRemovesTheReplicaThatItCoversOnceTheDiskHasRoom() throws IOException {
    mergeWithoutStore3();
    split(20, "t");
    forgetTheLog();
    PeerStore third = stores.store(3);
    third.start();
    FaultyEngine engine = third.restartFaulty();
    engine.failing.put(FaultyEngine.Call.WRITE, EngineFailure.Kind.DISK_FULL);
    stores.loop.until(() -> third.replica(RIGHT) == null);
    stores.loop.elapse(3_000);
    assertTrue(third.replica(LEFT).group().restoring());
    engine.failing.clear();
    awaitMerged(RIGHT, HOLDERS);
    stores.awaitSettled(20, 23, 3);
    assertBothKeysEverywhere(20);
  }

  @Test
  void aReplicaIsRemovedWhenItsBoundaryWasMadeAgain() throws IOException {
    mergeWithoutStore3();
    split(20, "m");
    forgetTheLog();
    stores.store(3).start();
    stores.awaitSettled(20, 23, 3);
    assertNull(stores.store(3).replica(RIGHT));
    assertBothKeysEverywhere(20);
  }

  @Test
  void aCrashWhileASnapshotIsInstalledLosesNothing() throws IOException {
    for (int turns = 0; turns < 12; turns++) {
      found(folder.resolve("crash " + turns));
      mergeWithoutStore3();
      forgetTheLog();
      PeerStore store = stores.store(3);
      store.start();
      stores.loop.until(() -> store.replica(RIGHT) == null);
      stores.loop.turns(turns);
      store.crash();
      store.start();
      awaitMerged(RIGHT, HOLDERS);
      assertBothKeysEverywhere(LEFT);
    }
  }

  @Test
  void aRemovedReplicaThatWasNeverToldFindsOut() throws IOException {
    stores.add(RIGHT, 50, 4);
    stores.loop.elapse(500);
    stores.store(4).crash();
    stores.remove(RIGHT, 50);
    stores.loop.elapse(500);
    merge(RIGHT);
    stores.store(4).start();
    assertNotNull(stores.store(4).replica(RIGHT));
    stores.awaitGone(RIGHT, 4);
    assertEquals(List.of(), stores.store(4).keys(Family.WRITE));
  }

  @Test
  void aBrokenRightReplicaTakesItsLeftNeighbourOutOfServiceAndGoes() {
    freeze();
    stores.store(3).replica(RIGHT).guard().broke(new IllegalStateException("an impossible state"));
    stores.release(1);
    awaitMerged(RIGHT, List.of(1L, 2L));
    stores.loop.until(() -> stores.store(3).quarantine().holds(LEFT) && !stores.store(3).quarantine().holds(RIGHT));
    stores.remove(LEFT, 3);
    stores.loop.elapse(500);
    stores.add(LEFT, 50, 3);
    assertBothKeysEverywhere(LEFT);
  }

  @Test
  void theLastStoreEndsTheMergeAfterUnsafeRecovery() throws IOException {
    freeze();
    for (long store : HOLDERS) stores.store(store).crash();
    stores.release(0);
    stores.store(3).recover(Set.of(1L, 2L));
    stores.store(3).start();
    stores.loop.elapse(5_000);
    assertEquals("2", stores.run(stores.store(3).replica(RIGHT) == null ? LEFT : RIGHT, get("x")).result);
  }

  /** Stores 1 and 2 lead the left and the right region. */
  @ParameterizedTest
  @Tag("slow")
  @ValueSource(strings = {"1", "2", "3", "123"})
  void aCrashAtAnyMomentEndsInOneRegionOrInTwo(String victims) throws IOException {
    Set<Long> outcomes = new HashSet<>();
    for (int turns = 0; turns < 160; turns += 4) {
      found(folder.resolve("crash " + turns));
      begin(RIGHT);
      stores.loop.turns(turns);
      List<PeerStore> dead = victims.chars().mapToObj(digit -> stores.store(digit - '0')).toList();
      dead.forEach(PeerStore::crash);
      stores.loop.elapse(turns % 8 == 0 ? 10 : 3_000);
      for (PeerStore store : dead) store.start();
      stores.loop.elapse(6_000);
      boolean merged = stores.leader(LEFT).region().range().unbounded();
      if (merged) awaitMerged(RIGHT, HOLDERS);
      assertBothKeysEverywhere(merged ? LEFT : RIGHT);
      for (long store : HOLDERS) assertEquals(List.of(), stores.store(store).quarantine().all());
      outcomes.add(merged ? LEFT : RIGHT);
    }
    assertEquals(Set.of(LEFT, RIGHT), outcomes);
  }

  private MergeState.Frozen frozen() {
    return stores.store(2).replica(RIGHT).executor().merges().mergeState().frozen();
  }

  private void propose(RegionHost.Hosted leader, MergeEntry... entries) {
    for (MergeEntry entry : entries) assertNotEquals(0, entry.proposeTo(leader.group()));
    leader.group().pump();
  }

  private void assertThawedAndApart() {
    stores.release(1);
    stores.loop.until(() -> HOLDERS.stream().noneMatch(this::isFrozen));
    stores.run(LEFT, put("a", "1"));
    assertBothKeysEverywhere(RIGHT);
    for (long store : HOLDERS) assertEquals(List.of(), stores.store(store).quarantine().all());
  }

  /** Asks the left leader as the right one does. The answers are added to the list. */
  private void ask(MergeQuestion.Wish wish, List<MergeAnswer> answers) {
    long version = stores.store(2).replica(RIGHT).region().epoch().version();
    stores.store(1).replica(LEFT).executor().merges().asked(new MergeQuestion(wish, RIGHT, version, Bytes.utf8("m"),
        new TreeSet<>(HOLDERS), frozen(), Collections.emptySortedMap()), answers::add);
  }

  /** From here on the left region commits nothing. If it is busy, an operation waits to run alone. */
  private RegionHost.Hosted stallTheLeftRegion(boolean busy) {
    RegionHost.Hosted left = stores.leader(LEFT);
    stores.holdsMessages = message -> message.group() == LEFT;
    submit(left.executor(), put("a", "1"));
    if (busy) submit(left.executor(), new TestOperation(Mode.EXCLUSIVE, null, _ -> "OK"));
    stores.loop.elapse(5);
    return left;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRepeatedRequestCommitsTheMergeOnce(boolean busy) {
    freeze();
    stallTheLeftRegion(busy);
    List<MergeAnswer> answers = new ArrayList<>();
    ask(MergeQuestion.Wish.COMMIT, answers);
    ask(MergeQuestion.Wish.COMMIT, answers);
    assertEquals(List.of(new MergeAnswer.Unknown(1)), answers);
    stores.release(1);
    awaitMerged(RIGHT, HOLDERS);
    assertEquals(2, answers.size());
    assertBothKeysEverywhere(LEFT);
  }

  @Test
  void aCancellationThatComesAfterTheTakeOverIsProposedLearnsOfTheMerge() {
    freeze();
    stallTheLeftRegion(false);
    List<MergeAnswer> answers = new ArrayList<>();
    ask(MergeQuestion.Wish.COMMIT, answers);
    ask(MergeQuestion.Wish.CANCEL, answers);
    stores.holdsMessages = _ -> false;
    stores.loop.until(() -> answers.size() == 2);
    assertInstanceOf(MergeAnswer.Merged.class, answers.getLast());
    stores.release(1);
    awaitMerged(RIGHT, HOLDERS);
    assertBothKeysEverywhere(LEFT);
  }

  /** A busy leader is still fenced when its epoch ends. Any other has proposed the take-over. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTakeOverOfAnEpochThatEndsBeforeItClosesNoReplicaAndTheLeftRegionServesAgain(boolean busy) {
    freeze();
    RegionHost.Hosted right = stores.store(3).replica(RIGHT);
    RegionHost.Hosted left = stallTheLeftRegion(busy);
    propose(left, new MergeEntry.Cancel(left.region().epoch()));
    List<MergeAnswer> answers = new ArrayList<>();
    ask(MergeQuestion.Wish.COMMIT, answers);
    assertThawedAndApart();
    assertEquals(1, answers.size());
    assertSame(right, stores.store(3).replica(RIGHT));
  }

  @Test
  void aFrozenRegionIgnoresAnotherFreezeAnOldThawAndATakeOver() {
    freeze();
    RegionHost.Hosted right = stores.store(2).replica(RIGHT);
    MergeState.Frozen frozen = frozen();
    RegionEpoch epoch = right.region().epoch();
    propose(right, new MergeEntry.Freeze(epoch, 99, epoch), new MergeEntry.Thaw(frozen.entry().index() - 1),
        new MergeEntry.TakeOver(epoch, 99, frozen.entry()));
    stores.loop.elapse(100);
    for (long store : HOLDERS)
      assertEquals(frozen, stores.store(store).replica(RIGHT).executor().merges().mergeState().frozen());
    stores.release(1);
    awaitMerged(RIGHT, HOLDERS);
    assertBothKeysEverywhere(LEFT);
  }

  @Test
  void aSecondThawChangesNothing() {
    freeze();
    long freezeIndex = frozen().entry().index();
    propose(stores.leader(LEFT), new MergeEntry.Cancel(stores.leader(LEFT).region().epoch()));
    stores.loop.elapse(10);
    assertThawedAndApart();
    propose(stores.leader(RIGHT), new MergeEntry.Thaw(freezeIndex));
    stores.loop.elapse(100);
    assertThawedAndApart();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWriteToAFrozenRegionOrForAnotherRangeStopsTheReplicasAndIsNotApplied(boolean isFrozen) {
    if (isFrozen) freeze();
    RegionHost.Hosted right = stores.store(2).replica(RIGHT);
    Batch batch = new Batch(1);
    batch.commitTs = stores.clock.next();
    batch.deletedRanges.add(right.region().range());
    ByteWriter entry = new ByteWriter();
    RegionWrite.encode(batch, right.region().epoch().version() - (isFrozen ? 0 : 1), stores.loop.wallMillis(),
        KeptHistory.NOTHING, entry);
    right.group().propose(new EntryBytes(entry.toBytes()));
    right.group().pump();
    stores.loop.until(() -> stores.store(2).quarantine().holds(RIGHT));
    String reason = stores.store(2).quarantine().all().iterator().next().reason();
    assertTrue(reason.contains(isFrozen ? "of a frozen region" : "a write of version 1"), reason);
    assertEquals(List.of("a", "x"), stores.store(2).keys(Family.WRITE));
  }

  @Test
  void aStoreThatHasLostTheRightReplicaAndItsLogTakesTheLeftOneOutOfService() {
    freeze();
    PeerStore third = stores.store(3);
    third.destroyer().bury(third.replica(RIGHT), () -> {});
    stores.awaitGone(RIGHT, 3);
    stores.release(1);
    stores.loop.until(() -> third.quarantine().holds(LEFT));
    assertTrue(third.quarantine().all().iterator().next().reason().contains("cannot merge it"));
    assertEquals("2", stores.run(LEFT, get("x")).result);
  }

  /** Store 3's right replica is closed, as for a move, while the other stores merge. Returns the task that opens it again. */
  private Runnable mergeWhileTheRightReplicaIsClosed() {
    freeze();
    PeerStore third = stores.store(3);
    Runnable reopen = third.close(RIGHT);
    stores.release(1);
    awaitMerged(RIGHT, List.of(1L, 2L));
    stores.loop.elapse(500);
    assertFalse(third.replica(LEFT).region().range().unbounded());
    return reopen;
  }

  @Test
  void aTakeOverWaitsForARightReplicaThatIsClosedForAMoment() {
    mergeWhileTheRightReplicaIsClosed().run();
    awaitMerged(RIGHT, HOLDERS);
    assertBothKeysEverywhere(LEFT);
  }

  @Test
  void aLeftReplicaThatIsRemovedWhileItWaitsTakesNothingOver() {
    Runnable reopen = mergeWhileTheRightReplicaIsClosed();
    stores.remove(LEFT, 3);
    stores.awaitGone(LEFT, 3);
    stores.loop.elapse(500);
    assertEquals(List.of("x"), stores.store(3).keys(Family.WRITE));
    reopen.run();
    stores.awaitGone(RIGHT, 3);
    stores.add(LEFT, 50, 3);
    assertBothKeysEverywhere(LEFT);
  }

  @Test
  void aRightReplicaIsOpenedAgainIfTheLeftOneBreaksWhileItIsClosed() {
    freeze();
    PeerStore third = stores.store(3);
    RegionHost.Hosted right = third.replica(RIGHT);
    stores.release(1);
    stores.loop.until(right.group()::isRetired);
    third.replica(LEFT).guard().broke(new IllegalStateException("an impossible state"));
    stores.loop.until(() -> third.isIdle() && third.replica(RIGHT) != null && third.replica(RIGHT) != right);
    stores.remove(LEFT, 3);
    stores.awaitGone(RIGHT, 3);
    stores.loop.until(() -> !third.quarantine().holds(LEFT));
    stores.add(LEFT, 50, 3);
    assertBothKeysEverywhere(LEFT);
  }

  @Test
  void aViewOfTheChangesIsNotSteadyDuringAMergeNorAfterIt() {
    freeze();
    RegionHost.Hosted left = stallTheLeftRegion(false);
    LeaderLogs logs = left.executor().newLogs(_ -> {});
    assertTrue(logs.isSteady());
    ask(MergeQuestion.Wish.COMMIT, new ArrayList<>());
    long ts = stores.clock.next();
    assertFalse(logs.isSteady());
    assertTrue(logs.resolve(ts) < ts);
    stores.release(1);
    awaitMerged(RIGHT, HOLDERS);
    assertFalse(logs.isSteady(), "it has the old range");
    assertEquals(KeyRange.ALL, logs.range());
    assertFalse(logs.isSteady(), "its resolved timestamp says nothing of the new keys");
    assertTrue(left.executor().newLogs(_ -> {}).isSteady());
  }

  @Test
  void aFrozenRegionIgnoresASplit() {
    freeze();
    RegionHost.Hosted right = stores.store(2).replica(RIGHT);
    RegionSplit split = RegionSplit.of(right.region().epoch(),
        List.of(new SplitChild(20, bytes("t"), Map.of(11L, 21L, 12L, 22L, 13L, 23L))), right.group().membership(),
        right.group().addresses());
    right.group().propose(new EntryBytes(Bytes.of(split.encode())));
    right.group().pump();
    stores.loop.elapse(100);
    assertTrue(right.region().range().unbounded());
    stores.release(1);
    awaitMerged(RIGHT, HOLDERS);
    assertBothKeysEverywhere(LEFT);
  }

  @Test
  void aTakeOverOfARegionThatIsFrozenForAnotherMergeStopsTheLeftReplica() {
    freeze();
    RegionHost.Hosted left = stores.leader(LEFT);
    RegionEpoch frozenFor = left.region().epoch();
    propose(left, new MergeEntry.Cancel(frozenFor));
    stores.loop.until(() -> !left.region().epoch().equals(frozenFor));
    propose(left, new MergeEntry.TakeOver(left.region().epoch(), RIGHT, frozen().entry()));
    PeerStore first = stores.store(1);
    stores.loop.until(() -> first.quarantine().holds(LEFT) && first.isIdle());
    assertTrue(first.quarantine().all().iterator().next().reason().contains("is not frozen here"));
    assertNotNull(first.replica(RIGHT));
    assertEquals(List.of("a", "x"), first.keys(Family.WRITE));
  }

  @Test
  void aTakeOverOfAFreezeThatTheStoreHasNotLoggedStopsTheLeftReplica() {
    RegionHost.Hosted left = stores.leader(LEFT);
    propose(left, new MergeEntry.TakeOver(left.region().epoch(), RIGHT, new LogMark(1_000, 1)));
    stores.loop.until(() -> stores.store(1).quarantine().holds(LEFT));
    assertTrue(stores.store(1).quarantine().all().iterator().next().reason().contains("cannot merge it"));
    assertEquals("2", stores.run(RIGHT, get("x")).result);
  }

  @Test
  void aLeaderThatLosesItsTermBeforeItHasAFreshTimestampLeavesTheMergedRegionToTheNextOne() {
    freeze();
    RegionHost.Hosted left = stores.leader(LEFT);
    stores.clockIsStopped = true;
    stores.release(1);
    awaitMerged(RIGHT, HOLDERS);
    TestOperation read = submit(left.executor(), get("x"));
    stores.loop.elapse(10);
    assertFalse(read.isDone());
    left.group().resign();
    stores.clockIsStopped = false;
    stores.loop.until(read::isDone);
    assertInstanceOf(RegionFailure.NotLeader.class, read.failure);
    assertBothKeysEverywhere(LEFT);
    stores.lead(LEFT, 1);
    assertEquals("3", stores.run(LEFT, get("y")).result);
  }

  @Test
  void aRegionWhoseNeighbourHasNoLeaderIsNotFrozen() {
    stores.holdsMessages = message -> message.group() == LEFT;
    stores.leader(LEFT).group().resign();
    long last = stores.leader(RIGHT).group().status().lastIndex();
    RegionExecutor right = begin(RIGHT);
    stores.loop.until(() -> !right.merges().isMerging());
    assertEquals(last, stores.leader(RIGHT).group().status().lastIndex());
    stores.run(RIGHT, put("y", "3"));
  }

  @Test
  void aRegionDoesNotDecideAMergeIntoAnotherOne() {
    RegionHost.Hosted left = stores.leader(LEFT);
    RegionEpoch epoch = left.region().epoch();
    List<MergeAnswer> answers = new ArrayList<>();
    left.executor().merges().asked(new MergeQuestion(MergeQuestion.Wish.COMMIT, RIGHT, epoch.version(), Bytes.utf8("m"),
        new TreeSet<>(HOLDERS), new MergeState.Frozen(99, epoch, new LogMark(1, 1)), Collections.emptySortedMap()),
        answers::add);
    stores.loop.elapse(100);
    assertEquals(List.of(new MergeAnswer.Unknown(1)), answers);
    assertEquals(epoch, left.region().epoch());
  }

  @Test
  void aTakeOverDoesNotCloseARightReplicaThatIsBeingDestroyed() throws IOException {
    PeerStore third = stores.store(3);
    FaultyEngine engine = third.restartFaulty();
    stores.loop.elapse(1_000);
    freeze();
    engine.failing.put(FaultyEngine.Call.WRITE, EngineFailure.Kind.DISK_FULL);
    third.destroyer().bury(third.replica(RIGHT), () -> {});
    stores.release(1);
    awaitMerged(RIGHT, List.of(1L, 2L));
    stores.loop.elapse(500);
    assertFalse(third.replica(LEFT).region().range().unbounded());
    engine.failing.clear();
    stores.loop.until(() -> third.quarantine().holds(LEFT));
    assertEquals(List.of("a"), third.keys(Family.WRITE));
  }

  @Test
  void aDivisionOfRemindersForAnotherRangeOrOfAFrozenRegionDoesNothing() {
    stores.run(RIGHT, remind("x", 0, DUE_MILLIS));
    RegionHost.Hosted right = stores.leader(RIGHT);
    Supplier<Object> partitions = () -> DuePartitions
        .read(stores.store(2).engine, RIGHT, right.region().range(), ReadTier.DISK).now();
    Object before = partitions.get();
    for (boolean isFrozen : List.of(false, true)) {
      if (isFrozen) freeze();
      right.group()
          .propose(new EntryBytes(Bytes.of(new DueDivision(right.region().epoch().version() - (isFrozen ? 0 : 1),
              DueDivision.Portion.counted(10), new TreeSet<>(Set.of(Bytes.utf8("t")))).encode())));
      right.group().pump();
      stores.loop.elapse(100);
      assertEquals(before, partitions.get());
    }
  }

  @Test
  void aRegionDoesNotDecideAMergeForAnEpochThatItHasNotReached() {
    RegionHost.Hosted left = stores.leader(LEFT);
    RegionEpoch epoch = left.region().epoch();
    List<MergeAnswer> answers = new ArrayList<>();
    left.executor().merges().asked(new MergeQuestion(MergeQuestion.Wish.COMMIT, RIGHT, epoch.version(), Bytes.utf8("m"),
        new TreeSet<>(HOLDERS),
        new MergeState.Frozen(LEFT, new RegionEpoch(epoch.version() + 1, epoch.confVersion() + 1), new LogMark(1, 1)),
        Collections.emptySortedMap()), answers::add);
    stores.loop.elapse(100);
    assertEquals(List.of(new MergeAnswer.Unknown(1)), answers);
    assertEquals(epoch, left.region().epoch());
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "10, 3"})
  void hintsThatLeadNowhereAreNotFollowedForEver(long stride, int questions) {
    List<Long> asked = new ArrayList<>();
    Transport wire = answering(stores.loop, store -> {
      asked.add(store);
      return new MergeAnswer.Unknown(store + stride);
    });
    List<MergeAnswer> answers = new ArrayList<>();
    new MergeQuestions(new MergeQuestions.Environment(4, stores.loop, _ -> wire, () -> HOLDERS), stores.store(4).host())
        .ask(stores.loop,
            new MergeQuestion(MergeQuestion.Wish.COMMIT, RIGHT, 1, Bytes.utf8("m"), new TreeSet<>(HOLDERS),
                new MergeState.Frozen(LEFT, RegionEpoch.FIRST, new LogMark(1, 1)), Collections.emptySortedMap()),
            0, answers::add);
    stores.loop.until(() -> !answers.isEmpty());
    assertInstanceOf(MergeAnswer.Unknown.class, answers.getFirst());
    assertEquals(questions, asked.size());
  }

  @Test
  void aTimestampThatComesForAnEarlierTermOpensNoFence() {
    freeze();
    RegionHost.Hosted left = stores.leader(LEFT);
    List<Runnable> late = new ArrayList<>();
    stores.timestampWaits = late;
    stores.clockIsStopped = true;
    stores.release(1);
    stores.loop.until(() -> !late.isEmpty());
    stores.timestampWaits = null;
    left.group().resign();
    left.group().pump();
    stores.clockIsStopped = false;
    stores.lead(LEFT, 1);
    left.executor().runner().fence(true);
    late.forEach(Runnable::run);
    TestOperation read = submit(left.executor(), get("x"));
    stores.loop.elapse(10);
    assertFalse(read.isDone());
  }

  @Test
  void aReplicaThatKnowsItsSuccessorDoesNotServeWhenItIsElected() {
    RegionHost.Hosted right = stores.store(3).replica(RIGHT);
    right.executor().merges().mergedInto(new RegionRoute(LEFT, KeyRange.ALL, new RegionEpoch(9, 9), 1, HOLDERS));
    assertTrue(stores.leader(RIGHT).executor().reconfiguration().transferLeader(RIGHT + 3));
    stores.loop.until(right.group()::leads);
    stores.loop.elapse(100);
    assertFalse(right.executor().serving());
  }

  private void leaveAWriteUnapplied(PeerStore store) {
    store.appliesPaused = true;
    stores.run(RIGHT, put("y", "3"));
    stores.loop.until(() -> !ReplicaAbsorber.hasCaughtUp(store.replica(RIGHT)));
  }

  @Test
  void aSnapshotGetsTheRoomOfACoveredReplicaOnlyOnceThatHasAppliedItsLog() {
    PeerStore third = stores.store(3);
    leaveAWriteUnapplied(third);
    RegionHost.Hosted right = third.replica(RIGHT);
    List<Runnable> made = new ArrayList<>();
    third.absorber().makeRoom(third.replica(LEFT), new RegionRecord(KeyRange.ALL, new RegionEpoch(9, 9)), made::add);
    stores.loop.elapse(200);
    assertFalse(right.group().isRetired());
    third.appliesPaused = false;
    stores.loop.until(() -> !made.isEmpty());
    assertNotNull(made.getFirst());
    assertEquals(List.of("a", "x", "y"), third.keys(Family.WRITE));
  }

  @Test
  void aReplicaIsNotOpenWhileItTakesASnapshot() {
    PeerStore fourth = stores.store(4);
    stores.join(RIGHT, 50, 4);
    stores.loop.until(() -> fourth.replica(RIGHT) != null && fourth.replica(RIGHT).group().restoring());
    assertFalse(fourth.absorber().isOpen(fourth.replica(RIGHT)));
  }

  /** A learner hears that its region is merged, and something happens while a worker looks at its engine. */
  @ParameterizedTest
  @ValueSource(strings = {"nothing", "a left neighbour opens", "it is closed", "a write commits"})
  void aMergedReplicaIsBuriedOnlyIfNothingNeedsItByThen(String meanwhile) {
    stores.join(RIGHT, 50, 4);
    stores.awaitSettled(RIGHT, 50, 4);
    stores.loop.elapse(100);
    PeerStore fourth = stores.store(4);
    RegionHost.Hosted learner = fourth.replica(RIGHT);
    VirtualRegionLoop home = new VirtualRegionLoop();
    Transport wire = answering(home,
        _ -> new MergeAnswer.Merged(new RegionRoute(LEFT, KeyRange.ALL, new RegionEpoch(9, 9), 1, HOLDERS)));
    MergedReplicas merged = new MergedReplicas(home, fourth.host(),
        new MergeQuestions(new MergeQuestions.Environment(4, home, _ -> wire, () -> HOLDERS), fourth.host()),
        fourth.absorber(), fourth.destroyer());
    merged.look(List.of(learner));
    merged.look(List.of());
    home.elapse(1);
    stores.loop.elapse(1);
    switch (meanwhile) {
      case "a left neighbour opens" -> fourth.host().add(stores.store(3).replica(LEFT));
      case "it is closed" -> fourth.destroyer().takeOutOfService(learner, () -> {});
      case "a write commits" -> leaveAWriteUnapplied(fourth);
      default -> {}
    }
    home.elapse(1);
    stores.loop.elapse(10);
    assertEquals(meanwhile.equals("nothing"), fourth.tombstones().has(RIGHT, 50));
  }

  /** @param answerOf by store */
  private static Transport answering(VirtualRegionLoop loop, LongFunction<MergeAnswer> answerOf) {
    return new Transport() {
      @Override
      public void send(long store, GroupMessage message) { throw new AssertionError(message); }

      @Override
      public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
        loop.execute(() -> reply.answered(answerOf.apply(store).encode()));
      }

      @Override
      public void flush() {}
    };
  }

  @Test
  void aReplicaIsNotOpenOnceItsBurialHasBegun() {
    PeerStore third = stores.store(3);
    assertTrue(third.absorber().isOpen(third.replica(RIGHT)));
    third.destroyer().bury(third.replica(RIGHT), () -> {});
    assertFalse(third.absorber().isOpen(third.replica(RIGHT)));
  }
}
