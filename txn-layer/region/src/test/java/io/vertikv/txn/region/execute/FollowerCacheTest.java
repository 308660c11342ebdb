package io.vertikv.txn.region.execute;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.group.Succession;
import io.vertikv.store.group.WriteBehind;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower loads its rows before it is given the leadership, with a cache for about a thousand rows. */
class FollowerCacheTest {
  private static final long CACHE_BYTES = 200_000;
  private static final int ROWS = 200;
  private static final long APPLIED_MILLIS = 300;
  private static final String NOT_IN_MEMORY = "not in memory";
  private static final String LARGE = "L".repeat(2000);

  private TestReplicas replicas;
  private TestReplica leader;
  private TestReplica next;
  private int answers;

  @BeforeEach
  void fill(@TempDir Path folder) throws IOException {
    RegionConfig config = new RegionConfig(CACHE_BYTES, 1 << 20, 1 << 20, 64 << 20, 4096, 8, 5_000_000_000L, 0, 100);
    replicas = new TestReplicas(folder, config, WriteBehind.NONE);
    leader = replicas.leader();
    next = replicas.others(leader).getFirst();
    fill(0, ROWS);
  }

  private void fill(int from, int to) {
    for (int i = from; i < to; i++) leader.submit(put("key " + i, value(i)));
    replicas.loop.elapse(APPLIED_MILLIS);
  }

  private static String value(int row) { return "v".repeat(100) + row; }

  private void change(Mode mode, Consumer<Tx> body) {
    leader.run(new TestOperation(mode, null, tx -> {
      body.accept(tx);
      return null;
    }));
    replicas.loop.elapse(APPLIED_MILLIS);
  }

  private void preload() {
    int before = answers;
    next.region.preload(() -> answers++);
    replicas.loop.until(() -> answers > before);
  }

  private void transfer() {
    assertTrue(leader.region.reconfiguration().transferLeader(next.store));
    replicas.loop.until(next::serves);
    replicas.loop.elapse(APPLIED_MILLIS);
  }

  private String inMemory(String key) {
    String[] value = new String[1];
    return next.readNow(tx -> value[0] = text(tx.get(bytes(key))), key) ? value[0] : NOT_IN_MEMORY;
  }

  private Object read(String key) {
    TestOperation read = get(key);
    next.run(read);
    assertNull(read.failure);
    return read.result;
  }

  private long cachedBytes() { return next.region.runner().stats().rowBytes(); }

  @Test
  void withoutAPreloadANewLeaderHasNoRows() {
    transfer();
    assertEquals(NOT_IN_MEMORY, inMemory("key 0"));
  }

  @Test
  void theNewLeaderHasAllRowsAndKnowsWhichAreAbsent() {
    preload();
    assertEquals(NOT_IN_MEMORY, inMemory("key 0"), "a follower answers nothing from its rows");
    transfer();
    for (int i = 0; i < ROWS; i++) assertEquals(value(i), inMemory("key " + i));
    assertNull(inMemory("never written"));
  }

  @Test
  void writesAfterThePreloadReplaceItsRows() {
    leader.run(put("shrinks", LARGE), put("large and deleted", LARGE));
    replicas.loop.elapse(APPLIED_MILLIS);
    preload();
    leader.run(put("key 0", "new"), put("key 1", LARGE), put("shrinks", "small"), put("added", "new"));
    change(Mode.WRITE, tx -> List.of("key 2", "large and deleted").forEach(key -> tx.delete(bytes(key))));
    transfer();
    assertEquals("new", inMemory("key 0"));
    assertEquals(LARGE, inMemory("key 1"));
    assertEquals("small", inMemory("shrinks"));
    assertEquals("new", inMemory("added"));
    assertNull(inMemory("key 2"));
    assertNull(inMemory("large and deleted"));
  }

  @Test
  void aTransferDuringThePreloadLetsItGoOn() {
    List<Runnable> jobs = new ArrayList<>();
    next.holdWorkers(jobs);
    next.region.preload(() -> answers++);
    next.releaseWorkers();
    transfer();
    assertEquals(1, answers);
    next.run(put("key 0", "new"));
    jobs.forEach(Runnable::run);
    replicas.loop.elapse(APPLIED_MILLIS);
    assertEquals("new", inMemory("key 0"));
    assertEquals(value(ROWS - 1), inMemory("key " + (ROWS - 1)));
  }

  @Test
  void aDeletedRangeDropsTheRows() {
    preload();
    change(Mode.EXCLUSIVE, tx -> tx.region().deleteRange(new KeyRange(bytes("key 1"), bytes("key 2"))));
    assertEquals(0, cachedBytes());
    transfer();
    assertNull(read("key 1"));
    assertEquals(value(2), read("key 2"));
  }

  @Test
  void aSnapshotDropsTheRows() {
    preload();
    replicas.cutOff(next);
    leader.run(put("key 0", "new"));
    fill(ROWS, ROWS + 20);
    for (TestReplica each : replicas.others(next)) each.compact();
    replicas.loop.elapse(100);
    replicas.heal();
    replicas.loop.until(() -> next.group.status().appliedIndex() >= leader.group.commitIndex());
    assertEquals(0, cachedBytes());
    transfer();
    assertEquals("new", read("key 0"));
  }

  @Test
  void aFollowerThatStaysOneGivesTheMemoryBack() {
    preload();
    replicas.loop.elapse(FollowerCache.KEPT_MILLIS - 1000);
    preload();
    replicas.loop.elapse(FollowerCache.KEPT_MILLIS - 1000);
    assertTrue(cachedBytes() > 100 * ROWS);
    replicas.loop.elapse(2000);
    assertEquals(0, cachedBytes());
    leader.run(put("key 0", "new"));
    replicas.loop.elapse(APPLIED_MILLIS);
    assertEquals(0, cachedBytes());
  }

  @Test
  void theNewLeaderKeepsItsRows() {
    preload();
    transfer();
    replicas.loop.elapse(2 * FollowerCache.KEPT_MILLIS);
    assertTrue(cachedBytes() > 100 * ROWS);
  }

  @Test
  void aLargeRegionIsLoadedOnlyWithinTheBudget() {
    for (int from = ROWS; from < 5000; from += ROWS) fill(from, from + ROWS);
    preload();
    assertTrue(cachedBytes() > CACHE_BYTES / 2 && cachedBytes() <= CACHE_BYTES, () -> cachedBytes() + " bytes");
    for (int from = 5000; from < 8000; from += ROWS) fill(from, from + ROWS);
    assertTrue(cachedBytes() < 1.2 * CACHE_BYTES, () -> cachedBytes() + " bytes");
    transfer();
    for (int i = 0; i < 8000; i += 97) assertEquals(value(i), read("key " + i));
  }

  @Test
  void onlyALeaderWithManyRowsDependsOnItsCache() {
    assertTrue(leader.region.dependsOnCache());
    assertFalse(next.region.dependsOnCache());
    transfer();
    assertFalse(next.region.dependsOnCache());
  }

  private void nameSuccessor() {
    for (TestReplica each : replicas.all()) each.succession.heard(new Succession.Plan(leader.store, next.store));
  }

  private void writeOften() {
    for (int i = 0; i < 3; i++) fill(i, i + 1);
  }

  @Test
  void theSuccessorKeepsTheRowsOfABusyRegionAndWinsTheElection() {
    nameSuccessor();
    writeOften();
    for (int i = 0; i < 6; i++) {
      replicas.loop.elapse(FollowerCache.KEPT_MILLIS / 3);
      leader.run(put("key 0", "new " + i));
    }
    replicas.loop.elapse(APPLIED_MILLIS);
    assertEquals(0, replicas.others(leader).getLast().region.runner().stats().rowBytes());
    replicas.cutOff(leader);
    replicas.loop.until(next::serves);
    replicas.loop.elapse(APPLIED_MILLIS);
    assertEquals("new 5", inMemory("key 0"));
    assertEquals(value(ROWS - 1), inMemory("key " + (ROWS - 1)));
  }

  @Test
  void theSuccessorDoesNotReadARegionForAnOccasionalWrite() {
    nameSuccessor();
    for (int i = 0; i < 3; i++) {
      fill(i, i + 1);
      assertEquals(0, cachedBytes());
      replicas.loop.elapse(FollowerCache.KEPT_MILLIS);
    }
  }

  @Test
  void theSuccessorWaitsBeforeItReadsARegionAgain() {
    nameSuccessor();
    writeOften();
    change(Mode.EXCLUSIVE, tx -> tx.region().deleteRange(new KeyRange(bytes("key 10"), bytes("key 11"))));
    replicas.loop.elapse(FollowerCache.KEPT_MILLIS);
    writeOften();
    assertEquals(0, cachedBytes());
    replicas.loop.elapse(FollowerCache.RELOAD_MILLIS);
    writeOften();
    assertTrue(cachedBytes() > 50 * ROWS);
  }

  @Test
  void aLeaderAndAReplicaThatTakesASnapshotLoadNothing() {
    leader.region.preload(() -> answers++);
    next.region.suspend(() -> {});
    next.region.preload(() -> answers++);
    assertEquals(2, answers);
    replicas.loop.elapse(APPLIED_MILLIS);
    assertEquals(0, cachedBytes());
  }

  @Test
  void damageThatAPreloadMeetsWhileASnapshotReplacesTheRowsIsIgnored() {
    List<Runnable> jobs = new ArrayList<>();
    next.holdWorkers(jobs);
    next.region.preload(() -> answers++);
    next.region.suspend(() -> {});
    next.engine.write(new EngineBatch().put(Family.WRITE, bytes("key 0"), new byte[]{99}));
    next.releaseWorkers();
    jobs.forEach(Runnable::run);
    replicas.loop.elapse(1);
    assertEquals(1, answers);
    assertEquals(0, cachedBytes());
  }
}
