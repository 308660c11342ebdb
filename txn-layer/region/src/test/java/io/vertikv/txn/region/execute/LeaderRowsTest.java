package io.vertikv.txn.region.execute;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.WriteBehind;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.Freshness;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.role.OperationTrait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a leader serves from memory while the engine lags by a minute, with a cache for about a thousand rows. */
class LeaderRowsTest {
  private static final long CACHE_BYTES = 200_000;
  private static final long DELAY_MILLIS = 60_000;
  private static final long SOON_MILLIS = 50;
  private static final String NOT_NOW = "not now";

  private TestReplicas replicas;
  private TestReplica leader;

  @BeforeEach
  void elect(@TempDir Path folder) throws IOException {
    RegionConfig config = new RegionConfig(CACHE_BYTES, 1 << 20, 1 << 20, 64 << 20, 4096, 8, 5_000_000_000L, 0, 100);
    replicas = new TestReplicas(folder, config, new WriteBehind(16 << 20, DELAY_MILLIS * 1_000_000));
    leader = replicas.leader();
    replicas.loop.elapse(500);
    leader.run(put("a", "old"));
  }

  private static byte[] stored(TestReplica replica, String key) {
    return replica.engine.get(Family.WRITE, bytes(key), ReadTier.DISK);
  }

  private Object run(Mode mode, Function<Tx, Object> body) {
    TestOperation operation = new TestOperation(mode, null, body);
    leader.submit(operation);
    replicas.loop.elapse(SOON_MILLIS);
    assertTrue(operation.isDone());
    assertNull(operation.failure);
    return operation.result;
  }

  private List<String> scan(Tx tx) {
    List<String> rows = new ArrayList<>();
    try (Cursor cursor = tx.scan(KeyRange.ALL, Direction.FORWARD)) {
      while (cursor.next()) rows.add(text(cursor.key()) + "=" + text(cursor.value()));
    }
    return rows;
  }

  private void fill(int from, int to) {
    for (int i = from; i < to; i++) leader.submit(put("key " + i, "v".repeat(100) + i));
    replicas.loop.elapse(SOON_MILLIS);
  }

  private void fillAndApply(int from, int to) {
    for (int first = from; first < to; first += 100) {
      fill(first, first + 100);
      run(Mode.EXCLUSIVE, tx -> null);
    }
  }

  private String readNow(String key) {
    String[] value = new String[1];
    boolean answered = leader.readNow(tx -> value[0] = text(tx.get(bytes(key))), key);
    return answered ? value[0] : NOT_NOW;
  }

  // ---- write-behind

  @Test
  void theEngineIsWrittenLate() {
    replicas.loop.elapse(DELAY_MILLIS / 2);
    for (TestReplica each : replicas.all()) assertNull(stored(each, "a"));
    assertEquals("old", run(Mode.READ, tx -> text(tx.get(bytes("a")))));
    replicas.loop.elapse(DELAY_MILLIS);
    for (TestReplica each : replicas.all()) assertNotNull(stored(each, "a"));
  }

  @Test
  void theEngineIsWrittenLateUnderALeaseUntilAReadAtATimestamp() {
    RetentionLease lease = new RetentionLease(Bytes.utf8("feed"), Set.of(RetentionLease.Kind.CHANGES), 0, 0,
        Long.MAX_VALUE);
    run(Mode.WRITE, tx -> {
      LeaderDuties.of(tx).retain(RetentionLeases.NONE.with(lease));
      return null;
    });
    replicas.loop.elapse(2 * DELAY_MILLIS);
    assertEquals(List.of(lease), leader.region.applied().leases().all());
    leader.run(put("b", "new"));
    replicas.loop.elapse(DELAY_MILLIS / 2);
    for (TestReplica each : replicas.all()) assertNull(stored(each, "b"));

    long ts = replicas.clock.next();
    TestOperation read = new TestOperation(Mode.READ, null, tx -> text(tx.get(bytes("b")))) {
      @Override
      public long asOf() { return ts; }
    };
    leader.submit(read);
    replicas.loop.elapse(SOON_MILLIS);
    assertEquals("new", read.result);
  }

  @Test
  void aScanSeesTheNewestOfSeveralUnappliedRowsAndHurriesTheEngine() {
    leader.run(put("b", "first"));
    leader.run(put("a", "new"), put("c", "only"));
    run(Mode.WRITE, tx -> {
      tx.delete(bytes("b"));
      return null;
    });
    assertNull(stored(leader, "a"));
    assertEquals(List.of("a=new", "c=only"), run(Mode.READ, this::scan));
    assertNotNull(stored(leader, "a"));
  }

  @Test
  void aClientsScanOnTheLoopSeesUnappliedRowsAndDoesNotHurryTheEngine() {
    leader.run(put("a", "new"), put("c", "only"));
    TestOperation scan = new TestOperation(Mode.READ, null, this::scan) {
      @Override
      public boolean is(OperationTrait trait) { return trait == OperationTrait.OF_CLIENT; }
    };
    leader.run(scan);
    replicas.loop.elapse(SOON_MILLIS);
    assertEquals(List.of("a=new", "c=only"), scan.result);
    assertNull(stored(leader, "c"));
  }

  @Test
  void anExclusiveOperationDoesNotWaitForTheDelay() {
    assertEquals(List.of("a=old"), run(Mode.EXCLUSIVE, this::scan));
  }

  @Test
  void aFollowersReadDoesNotWaitForTheDelay() {
    TestOperation read = get("a");
    replicas.others(leader).getFirst().region.reads().read(read, Freshness.LINEARIZABLE);
    replicas.loop.elapse(500);
    assertEquals("old", read.result);
  }

  @Test
  void aCrashLosesNothingThatTheEngineLacked() throws IOException {
    for (TestReplica each : replicas.all()) each.crash();
    for (TestReplica each : replicas.all()) each.start();
    leader = replicas.leader();
    assertEquals("old", run(Mode.READ, tx -> text(tx.get(bytes("a")))));
  }

  @Test
  void unappliedRowsAreNeverEvictedAndAppliedOnesAre() {
    for (int from = 0; from < 5000; from += 100) fill(from, from + 100);
    assertEquals(0, leader.region.runner().stats().evictions());
    assertEquals("old", readNow("a"));
    replicas.loop.elapse(2 * DELAY_MILLIS);
    fillAndApply(5000, 6000);
    assertTrue(leader.region.runner().stats().rowBytes() < 1.5 * CACHE_BYTES,
        leader.region.runner().stats().toString());
    assertEquals("v".repeat(100) + 7, run(Mode.READ, tx -> text(tx.get(bytes("key 7")))));
  }

  // ---- a region that lies wholly in memory

  @Test
  void afterSomeMissesAnAbsentKeyIsKnownUntilTooManyRowsAreEvicted() {
    fill(0, 100);
    run(Mode.EXCLUSIVE, tx -> {
      tx.region().deleteRange(new KeyRange(bytes("y"), bytes("z")));
      return null;
    });
    assertEquals(NOT_NOW, readNow("key 99"), "the cache was cleared");
    assertEquals(NOT_NOW, readNow("never asked for"));
    for (int i = 0; i < 10; i++) leader.run(get("absent " + i));
    replicas.loop.elapse(SOON_MILLIS);
    assertNull(readNow("never asked for"));
    assertEquals("v".repeat(100) + 99, readNow("key 99"));
    fillAndApply(100, 4000);
    assertTrue(leader.region.runner().stats().evictions() > 2000);
    long known = IntStream.range(0, 100).filter(i -> readNow("never asked for " + i) == null).count();
    assertTrue(known > 90, known + " of 100");
    for (int i = 0; i < 4000; i++) assertNotNull(readNow("key " + i), "an evicted key is not absent");
    fillAndApply(4000, 9000);
    assertEquals(NOT_NOW, readNow("never asked for"));
    for (int i = 0; i < 5000; i += 250) {
      String key = "key " + i;
      assertEquals("v".repeat(100) + i, run(Mode.READ, tx -> text(tx.get(bytes(key)))));
    }
  }

  @Test
  void aPreloadDoesNotBringBackWhatWasOverwrittenWhileItRead() {
    leader.run(put("b", "old"));
    run(Mode.EXCLUSIVE, tx -> {
      tx.region().deleteRange(new KeyRange(bytes("y"), bytes("z")));
      return null;
    });
    List<Runnable> jobs = new ArrayList<>();
    leader.holdWorkers(jobs);
    for (int i = 0; i < 10; i++) leader.run(get("absent " + i));
    leader.run(put("a", "new"));
    run(Mode.WRITE, tx -> {
      tx.delete(bytes("b"));
      return null;
    });
    assertFalse(jobs.isEmpty());
    leader.releaseWorkers();
    jobs.forEach(Runnable::run);
    replicas.loop.elapse(SOON_MILLIS);
    assertNull(readNow("never asked for"));
    assertEquals("new", readNow("a"));
    assertNull(readNow("b"));
  }

  // ---- attachments

  private static Object attach(Tx tx, String key, int heapBytes) {
    tx.put(bytes(key), bytes("earlier"));
    tx.execution().savepoint();
    tx.put(bytes(key), bytes("new"));
    tx.execution().attach(bytes(key), "derived", heapBytes);
    return null;
  }

  private Object attached(String key) {
    return run(Mode.READ, tx -> {
      tx.get(bytes(key));
      return tx.execution().attached(bytes(key));
    });
  }

  @Test
  void anAttachmentIsCountedAndStaysUntilItsRowIsWritten() {
    run(Mode.WRITE, tx -> attach(tx, "a", 10_000));
    leader.run(put("b", "other"));
    replicas.loop.elapse(2 * DELAY_MILLIS);
    assertEquals("derived", attached("a"));
    long bytes = leader.region.runner().stats().rowBytes();
    leader.run(put("a", "new"));
    assertNull(attached("a"));
    assertEquals(bytes - 10_000, leader.region.runner().stats().rowBytes(), 1000);
  }

  @Test
  void onlyARowThatIsWrittenOftenKeepsAnAttachment() {
    Function<Tx, Object> write = tx -> {
      tx.put(bytes("a"), bytes("new"));
      tx.execution().attach(bytes("a"), "derived", 100);
      return null;
    };
    run(Mode.WRITE, write);
    assertEquals("derived", attached("a"));
    replicas.loop.elapse(2 * DELAY_MILLIS);
    run(Mode.WRITE, write);
    assertNull(attached("a"));
  }

  @Test
  void anAttachmentGoesWhenItsWriteIsUndone() {
    run(Mode.WRITE, tx -> {
      tx.put(bytes("a"), bytes("first"));
      int savepoint = tx.execution().savepoint();
      attach(tx, "a", 100);
      tx.execution().rollbackTo(savepoint);
      return null;
    });
    assertNull(attached("a"));
  }

  @Test
  void anAttachmentGoesWithADeletedRange() {
    run(Mode.WRITE, tx -> attach(tx, "a", 100));
    run(Mode.EXCLUSIVE, tx -> {
      tx.region().deleteRange(new KeyRange(bytes("a"), bytes("b")));
      return null;
    });
    assertNull(attached("a"));
  }

  @Test
  void anAttachmentGoesWithTheLeadership() {
    run(Mode.WRITE, tx -> attach(tx, "a", 10_000));
    replicas.cutOff(leader);
    replicas.leader(replicas.others(leader));
    replicas.heal();
    replicas.loop.until(() -> !leader.serves());
    assertEquals(0, leader.region.runner().stats().rowBytes());
  }

  @Test
  void attachmentsStayWithinTheBudgetAndAreEvicted() {
    run(Mode.WRITE, tx -> attach(tx, "large", (int) CACHE_BYTES / 8));
    assertNull(attached("large"));
    for (int i = 0; i < 100; i++) {
      String key = "hot " + i;
      run(Mode.WRITE, tx -> attach(tx, key, 10_000));
    }
    assertEquals("derived", attached("hot 0"));
    assertTrue(leader.region.runner().stats().rowBytes() < 1.5 * CACHE_BYTES,
        leader.region.runner().stats().toString());
    fillAndApply(0, 4000);
    assertNull(attached("hot 0"));
    assertEquals("new", readNow("hot 0"));
  }

  // ---- direct reads

  @Test
  void aDirectReadNeverSeesWhatIsNotCommitted() {
    assertEquals("old", readNow("a"));
    replicas.cutOff(leader);
    TestOperation write = put("a", "new");
    leader.submit(write);
    replicas.loop.elapse(5);
    assertEquals(NOT_NOW, readNow("a"));
    replicas.heal();
    replicas.loop.until(write::isDone);
    assertEquals("new", readNow("a"));
  }

  @Test
  void aDirectReadNeedsTheLease() {
    replicas.cutOff(leader);
    leader.asleep = true;
    assertEquals("old", readNow("a"));
    replicas.loop.elapse(950);
    assertTrue(leader.serves());
    assertEquals(NOT_NOW, readNow("a"));
  }

  @Test
  void aLeaderThatGetsNoTimestampsGivesUpOnlyWhatIsNotCommitted() {
    replicas.clock.stop();
    TestOperation stuck = put("b", "new");
    leader.run(stuck);
    assertInstanceOf(RegionFailure.Unknown.class, stuck.failure);
    assertNull(stored(leader, "a"));
    assertEquals("old", readNow("a"));
  }

  @ParameterizedTest
  @CsvSource({"b, not now", "z, old"})
  void onlyRowsThatAllLieInAGapDisplaceALargerCache(String lastKey, String cached) {
    fillAndApply(0, 100);
    run(Mode.EXCLUSIVE, tx -> {
      try (Cursor rows = tx.scan(new KeyRange(bytes("aa"), bytes("zz")), Direction.FORWARD)) {
        assertTrue(rows.next());
      }
      for (int i = 0; i < 30; i++) tx.put(bytes("aa" + i), bytes("new"));
      tx.put(bytes(lastKey), bytes("last"));
      return null;
    });
    assertEquals(cached, readNow("a"));
    assertEquals("last", run(Mode.READ, tx -> text(tx.get(bytes(lastKey)))));
  }
}
