package io.vertikv.txn.coordinate;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.vertikv.store.health.MonotonicClocks;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import io.vertikv.txn.coordinate.joint.JointCommits;
import io.vertikv.txn.region.DividedRegion;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.execute.tx.WorkBudget;
import io.vertikv.txn.region.role.OperationTrait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A TTL ends between an operation's run and its commit. No sweep runs, so the key keeps its version. Keys from "m" on lie in the second region. */
class ExpiringBatchTest {
  private static final int TTL_MILLIS = 500;
  private static final int SLOW_MILLIS = 1_000;
  /** More than a slow script has attempts. */
  private static final int STAGGERED_KEYS = 40;

  @TempDir
  Path folder;
  private DividedRegion regions;
  private VirtualRegionLoop loop;
  private LockstepWorkers workers;

  private void begin(TestReplicas replicas) {
    regions = new DividedRegion(replicas);
    loop = replicas.loop;
    workers = new LockstepWorkers(loop);
    regions.coordinator.runLongOperationsOn(workers, new WorkBudget(4 << 20));
    regions.splitKnown("m");
    putExpiring("a", TTL_MILLIS);
  }

  private void putExpiring(String key, long ttlMillis) { at(key, put(key, "!@" + (loop.wallMillis() + ttlMillis))); }

  private TestOperation start(Mode mode, Set<OperationTrait> traits, Function<Tx, Object> body, String... declared) {
    TestOperation operation = new TestOperation(mode, null, body) {
      @Override
      public void keys(Consumer<byte[]> each) { for (String key : declared) each.accept(bytes(key)); }

      @Override
      public boolean is(OperationTrait trait) { return traits.contains(trait); }
    };
    regions.coordinator.run(operation, failure -> {
      if (failure == null) operation.completed();
      else operation.failed(failure);
    });
    return operation;
  }

  private TestOperation block(Function<Tx, Object> body) { return start(Mode.WRITE, Set.of(), body, "a", "z"); }

  private TestOperation script(Mode mode, Function<Tx, Object> body) {
    return start(mode, Set.of(OperationTrait.MAY_RUN_LONG), tx -> {
      if (!tx.execution().hasTime()) tx.execution().takeTime();
      return body.apply(tx);
    });
  }

  /** A script that computes for longer than the TTL after its body. */
  private TestOperation slow(Function<Tx, Object> body) {
    return script(Mode.WRITE, tx -> {
      Object result = body.apply(tx);
      workers.compute(SLOW_MILLIS);
      return result;
    });
  }

  private Object result(TestOperation operation) {
    loop.until(operation::isDone);
    assertNull(operation.failure);
    return operation.result;
  }

  private Object at(String key, TestOperation operation) {
    regions.submitTo(bytes(key), operation);
    return result(operation);
  }

  private static boolean isAlive(Tx tx, String key) {
    byte[] value = tx.get(bytes(key));
    if (value == null) return false;
    long expireAtMillis = new SingleKeys().expireAtMillis(bytes(key), value, bytes(key), value);
    return expireAtMillis == 0 || expireAtMillis >= tx.nowMillis();
  }

  private Object findsAlive(String key) { return at(key, new TestOperation(Mode.READ, null, tx -> isAlive(tx, key))); }

  /** Also writes to the second region. */
  private static boolean persist(Tx tx, String key) {
    boolean alive = isAlive(tx, key);
    if (alive) tx.put(bytes(key), bytes("for ever"));
    tx.put(bytes("z"), bytes("written"));
    return alive;
  }

  /** Lets the TTL end while the next prewrites are under way. */
  private void expireBeforePrewrite() {
    regions.delay("Prewrite");
    loop.elapse(SLOW_MILLIS);
    assertEquals(false, findsAlive("a"));
    regions.deliverDelayed();
  }

  /** Returns keys of which at least one expires during each slow attempt. */
  private List<String> staggeredKeys() {
    List<String> keys = IntStream.range(0, STAGGERED_KEYS).mapToObj(i -> "b" + i).toList();
    for (int i = 0; i < keys.size(); i++) putExpiring(keys.get(i), (i + 1L) * SLOW_MILLIS * 3 / 4);
    return keys;
  }

  @Test
  void aBlockDoesNotBringBackAKeyThatAnotherClientHasFoundExpired() throws IOException {
    begin(new TestReplicas(folder));
    TestOperation block = block(tx -> persist(tx, "a"));
    expireBeforePrewrite();
    assertEquals(false, result(block));
    assertEquals(false, findsAlive("a"));
  }

  @Test
  void aPrewriteIsRefusedAfterTheDeadlineOfItsConnection() throws IOException {
    begin(new TestReplicas(folder));
    long endMillis = loop.wallMillis() + TTL_MILLIS;
    long deadline = TTL_MILLIS + leaseReading();
    Function<String, TestOperation> writing = value -> start(Mode.WRITE, Set.of(), tx -> {
      if (loop.wallMillis() >= endMillis) return false;
      tx.execution().orderBefore(deadline);
      for (String key : List.of("b", "z")) tx.put(bytes(key), bytes(value));
      return true;
    }, "b", "z");
    assertEquals(true, result(writing.apply("in time")));
    // The first transaction ends, so that the second one has no other reason to run again.
    loop.elapse(50);
    TestOperation late = writing.apply("late");
    regions.delay("Prewrite");
    assertEquals(true, late.result);
    loop.elapse(SLOW_MILLIS);
    regions.deliverDelayed();
    assertEquals(false, result(late));
    assertArrayEquals(bytes("in time"), (byte[]) at("z", new TestOperation(Mode.READ, null, tx -> tx.get(bytes("z")))));
  }

  /** The sender gives up a deadline that a leader cannot check, but only if it hears the true cause. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDeadlineOnAClockThatNoRegionKnowsIsNotBlamedOnExpiry(boolean readsTtl) throws IOException {
    begin(new TestReplicas(folder));
    putExpiring("a", 3_600_000);
    long deadline = new MonotonicClocks(-1, () -> 0, 0).reading() + TTL_MILLIS;
    TestOperation refused = block(tx -> {
      if (readsTtl) tx.get(bytes("a"));
      tx.execution().orderBefore(deadline);
      for (String key : List.of("b", "z")) tx.put(bytes(key), bytes("v"));
      return true;
    });
    loop.until(refused::isDone);
    assertEquals(RegionFailure.PAST_DEADLINE, refused.failure);
  }

  @Test
  void nothingComesBackThatWasGuessedRightly() throws IOException {
    begin(new TestReplicas(folder));
    result(start(Mode.WRITE, Set.of(), tx -> isAlive(tx, "a") && persist(tx, "y"), "y", "z"));
    loop.elapse(50);
    TestOperation guessing = start(Mode.WRITE, Set.of(), tx -> persist(tx, "a"), "z");
    regions.delay("Prewrite");
    assertEquals(1, guessing.runs);
    expireBeforePrewrite();
    assertEquals(false, result(guessing));
  }

  @Test
  void aSlowScriptDoesNotBringBackAKey() throws IOException {
    begin(new TestReplicas(folder));
    TestOperation script = slow(tx -> persist(tx, "a"));
    loop.elapse(TTL_MILLIS + 100);
    assertEquals(false, findsAlive("a"));
    assertEquals(false, result(script));
    assertEquals(false, findsAlive("a"));
  }

  @Test
  void aJointCommitDoesNotBringBackAKey() throws IOException {
    begin(TestReplicas.single(folder));
    regions.coordinator.commitThrough(JointCommits.ofSingleNode(key -> new JointCommits.Replica(loop,
        key[0] < 'm' ? regions.leader.region : regions.replicas.serving(DividedRegion.CHILD))));
    assertEquals(false, result(slow(tx -> persist(tx, "a"))));
    assertEquals(1, regions.counters.joint.sum());
  }

  @Test
  void aScriptFailsIfEachAttemptWouldBringBackAnotherKey() throws IOException {
    begin(new TestReplicas(folder));
    List<String> keys = staggeredKeys();
    TestOperation script = slow(tx -> keys.stream().filter(key -> persist(tx, key)).count());
    loop.until(script::isDone);
    assertInstanceOf(RegionFailure.Unavailable.class, script.failure);
    assertEquals(false, findsAlive(keys.getFirst()));
  }

  @Test
  void aTtlThatOutlastsTheCommitOrHasEndedBeforeTheRunCostsNoAttempt() throws IOException {
    begin(new TestReplicas(folder));
    putExpiring("b", 10 * SLOW_MILLIS);
    loop.elapse(SLOW_MILLIS);
    TestOperation block = start(Mode.WRITE, Set.of(), tx -> {
      tx.put(bytes("a"), bytes("was alive: " + isAlive(tx, "a")));
      return persist(tx, "b");
    }, "a", "b", "z");
    expireBeforePrewrite();
    assertEquals(true, result(block));
    assertEquals(1, block.runs);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOperationThatDoesNotDependOnExpiryCostsNoAttempt(boolean delegates) throws IOException {
    begin(new TestReplicas(folder));
    TestOperation block = start(Mode.WRITE, delegates ? Set.of(OperationTrait.DELEGATES) : Set.of(), tx -> {
      tx.execution().ignoreTtls(true);
      tx.get(bytes("a"));
      tx.execution().ignoreTtls(false);
      if (delegates) tx.get(bytes("a"));
      for (String key : List.of("a", "z")) tx.put(bytes(key), bytes("new"));
      return "OK";
    }, "a", "z");
    expireBeforePrewrite();
    result(block);
    assertEquals(0, regions.counters.rolledBack.sum());
  }

  /** The key that was read is prepared in time, and stays readable. So the written key's region needs the deadline too. */
  @Test
  void aBlockDoesNotActOnAKeyAfterAnotherClientHasFoundItExpiredAndTheBlockWithoutEffect() throws IOException {
    begin(new TestReplicas(folder));
    TestOperation block = block(tx -> {
      if (!isAlive(tx, "a")) return false;
      tx.put(bytes("z"), bytes("written"));
      return true;
    });
    regions.delayOne("Prewrite");
    loop.elapse(SLOW_MILLIS);
    assertEquals(List.of(false, false), List.of(findsAlive("a"), findsAlive("z")));
    regions.deliverDelayed();
    assertEquals(false, result(block));
    assertEquals(false, findsAlive("z"));
  }

  @ParameterizedTest
  @EnumSource(names = {"READ", "WRITE"})
  void aSlowScriptDoesNotSeeAKeyTogetherWithAWriteAfterItsExpiry(Mode mode) throws IOException {
    begin(new TestReplicas(folder));
    TestOperation script = script(mode, tx -> {
      boolean first = isAlive(tx, "a");
      workers.compute(SLOW_MILLIS);
      return List.of(first, isAlive(tx, "z"));
    });
    loop.elapse(TTL_MILLIS + 100);
    assertEquals(false, findsAlive("a"));
    at("z", put("z", "after the expiry"));
    assertEquals(List.of(false, true), result(script));
  }

  @ParameterizedTest
  @EnumSource(names = {"READ", "WRITE"})
  void aSlowScriptThatWritesNothingSeesOneMomentHoweverManyKeysExpire(Mode mode) throws IOException {
    begin(new TestReplicas(folder));
    List<String> keys = staggeredKeys();
    List<String> reports = List.of("x", "y", "z");
    int[] runs = {0};
    TestOperation script = script(mode, tx -> {
      // A key that an earlier attempt has read would be locked from the start.
      String late = reports.get(Math.min(runs[0]++, reports.size() - 1));
      long alive = keys.stream().filter(key -> isAlive(tx, key)).count();
      workers.compute(SLOW_MILLIS);
      byte[] report = tx.get(bytes(late));
      return report == null || alive + Long.parseLong(new String(report, UTF_8)) <= keys.size();
    });
    // Another client reports each key that it has found expired.
    for (int expired = 0; !script.isDone(); loop.elapse(50)) {
      if (findsAlive(keys.get(expired)).equals(true)) continue;
      expired++;
      for (String report : reports) regions.submitTo(bytes(report), put(report, String.valueOf(expired)));
    }
    assertEquals(true, result(script));
    assertEquals(reports.size() + 1, runs[0]);
  }

  @Test
  void aSlowScriptThatHasReadAllItsKeysBeforeAnExpiryRunsOnce() throws IOException {
    begin(new TestReplicas(folder));
    assertEquals(true, result(slow(tx -> isAlive(tx, "a"))));
  }

  @Test
  void aSlowScriptThatWritesDoesNotStarveOverKeysThatItOnlyReads() throws IOException {
    begin(new TestReplicas(folder));
    List<String> keys = staggeredKeys();
    int[] attempts = {0};
    result(slow(tx -> {
      attempts[0]++;
      return writeCountOfLiving(tx, keys);
    }));
    assertEquals(3, attempts[0]);
  }

  private static long writeCountOfLiving(Tx tx, List<String> keys) {
    long alive = keys.stream().filter(key -> isAlive(tx, key)).count();
    tx.put(bytes("z"), bytes(String.valueOf(alive)));
    return alive;
  }

  private void delayNextPrewrites(long millis) {
    regions.delay("Prewrite");
    loop.elapse(millis);
    regions.deliverDelayed();
  }

  @Test
  void aBlockWithFewTtlsDoesNotOutliveThemAfterAnyNumberOfAttempts() throws IOException {
    begin(new TestReplicas(folder));
    List<String> keys = List.of("b", "c", "d", "e");
    for (int i = 0; i < keys.size(); i++) putExpiring(keys.get(i), 50 + 100 * i);
    TestOperation block = block(tx -> writeCountOfLiving(tx, keys));
    for (int attempt = 0; attempt < 3; attempt++) delayNextPrewrites(100);
    long alive = keys.stream().filter(key -> findsAlive(key).equals(true)).count();
    assertEquals(alive, result(block));
  }

  @Test
  void aBlockWithManyTtlsDoesNotStarve() throws IOException {
    begin(new TestReplicas(folder));
    List<String> keys = staggeredKeys();
    TestOperation block = block(tx -> writeCountOfLiving(tx, keys));
    for (int attempt = 0; attempt < 3; attempt++) delayNextPrewrites(SLOW_MILLIS);
    result(block);
    assertEquals(2, regions.counters.rolledBack.sum());
  }

  /** With so many keys it has a batch of its own, which time alone ends. */
  @Test
  void theAttemptsThatPrecedeTheExceptionDoNotUseUpTheTimeOfALargeBlock() throws IOException {
    begin(new TestReplicas(folder));
    List<String> keys = staggeredKeys();
    TestOperation block = start(Mode.WRITE, Set.of(), tx -> writeCountOfLiving(tx, keys),
        IntStream.range(0, 300).mapToObj(i -> "b" + i).toArray(String[]::new));
    long attemptMillis = Duration.ofNanos(DividedRegion.PATIENCE_NANOS).toMillis() * 11 / 20;
    for (int attempt = 0; attempt < 2; attempt++) delayNextPrewrites(attemptMillis);
    result(block);
  }

  /** Returns a block that has lost two attempts, because the TTL of "a" has ended during their commits. Then the key got this TTL. */
  private TestOperation afterTwoExpiredAttempts(Function<Tx, Object> body, long lastTtlMillis) {
    putExpiring("a", 80);
    TestOperation block = block(body);
    for (long ttlMillis : List.of(80L, lastTtlMillis)) {
      delayNextPrewrites(100);
      putExpiring("a", ttlMillis);
    }
    return block;
  }

  @Test
  void aBlockThatWritesNothingWaitsForNoExpiry() throws IOException {
    begin(new TestReplicas(folder));
    TestOperation block = afterTwoExpiredAttempts(
        tx -> regions.counters.rolledBack.sum() < 2 ? writeCountOfLiving(tx, List.of("a")) : isAlive(tx, "a"), 80);

    assertEquals(true, result(block));
  }

  @Test
  void aBlockWhoseTimeIsOverWaitsForNoExpiry() throws IOException {
    begin(new TestReplicas(folder));
    long lateMillis = Duration.ofNanos(DividedRegion.PATIENCE_NANOS).toMillis() + 100;
    TestOperation block = afterTwoExpiredAttempts(tx -> writeCountOfLiving(tx, List.of("a")), lateMillis + 80);
    regions.delay("ReadUnits");
    loop.elapse(lateMillis);
    regions.deliverDelayed();

    assertEquals(1L, result(block));
  }

  @Test
  void noMemberOfASharedBatchBringsBackAnExpiredKey() throws IOException {
    begin(new TestReplicas(folder));
    List<TestOperation> blocks = List.of(block(tx -> persist(tx, "a")), block(tx -> persist(tx, "a")));
    expireBeforePrewrite();

    assertEquals(List.of(false, false), blocks.stream().map(this::result).toList());
  }

  private long leaseReading() {
    return (long) at("a", new TestOperation(Mode.WRITE, null, tx -> LeaderDuties.of(tx).participant().leaseReading()));
  }

  /** A region does not say whether a prewrite has missed the end of a TTL or the deadline of its connection. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBlockDoesNotStarveOverARenewedTtlThatIsShorterThanItsCommit(boolean hasDeadline) throws IOException {
    begin(new TestReplicas(folder));
    long deadline = leaseReading() + 4 * SLOW_MILLIS;
    TestOperation block = afterTwoExpiredAttempts(tx -> {
      if (hasDeadline) tx.execution().orderBefore(deadline);
      return writeCountOfLiving(tx, List.of("a"));
    }, 80);
    delayNextPrewrites(100);
    assertEquals(0L, result(block));
    assertEquals(2, regions.counters.rolledBack.sum());
  }

  @Test
  void aTtlThatTheBlockHasSetItselfCostsNoAttempt() throws IOException {
    begin(new TestReplicas(folder));
    TestOperation block = start(Mode.WRITE, Set.of(), tx -> {
      tx.put(bytes("b"), bytes("!@" + (tx.nowMillis() + 1)));
      return persist(tx, "b");
    }, "b", "z");
    expireBeforePrewrite();
    assertEquals(true, result(block));
    assertEquals(1, block.runs);
  }

  @Test
  void olderNodesGetNoDeadline() throws IOException {
    JointCluster cluster = new JointCluster(JointCluster.atVersion(folder, Feature.BATCH_DEADLINES.since() - 1));
    cluster.result(cluster.submit(JointCluster.FIRST, put("a", "!@" + (cluster.loop.wallMillis() + TTL_MILLIS))));
    TestOperation block = cluster.start(List.of("a", "z"), tx -> {
      cluster.loop.step(SLOW_MILLIS);
      return persist(tx, "a");
    });
    assertEquals(true, cluster.result(block));
  }
}
