package io.vertikv.proof.sim.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.client.tuple.Tuple;
import io.vertikv.proof.sim.QuietCluster;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.txn.ordered.OrderedKeys;
import io.vertikv.txn.route.RouteConfig;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The deadline of a commit under SQL's lease on the schema, with wrong wall clocks. One store leads the first region, and another the rows. */
@Tag("slow")
class CommitDeadlineTest {
  private static final long LEASE_STORE = 1;
  private static final long ROW_STORE = 2;
  private static final long USABLE_MILLIS = 3_500;
  private static final long HOUR_MILLIS = 3_600_000;
  private static final byte[] FIRST_KEY = new byte[0];
  private static final byte[] SQL_ROWS = OrderedKeys.RAW.place(Tuple.of("sql", 1).toByteArray());
  /** Raw keys in two regions of their own, behind those of SQL. */
  private static final List<String> KEYS = List.of("a", "b");

  private final SplittableRandom random = new SplittableRandom(1);
  private final SqlBank bank = new SqlBank(random);
  private final List<SqlProcess> processes = new ArrayList<>();
  private QuietCluster quiet;
  private SimCluster cluster;
  private int owners;

  @AfterEach
  void stop() {
    processes.forEach(SqlProcess::kill);
    quiet.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {-HOUR_MILLIS, HOUR_MILLIS})
  void storesWithDifferentTimesAgreeOnADeadline(long aheadMillis) {
    start(Mutation.OWN_CLOCK_FOLLOWED);
    cluster.node(ROW_STORE).clock().set(aheadMillis);
    assertDeadlineHolds(() -> {});
  }

  @Test
  void aStepBackOfAllClocksDoesNotExtendADeadline() {
    start(Mutation.NONE);
    assertDeadlineHolds(this::setClocksBack);
  }

  @Test
  void aStepBackDoesNotExtendTheDeadlineOfAJointCommit() {
    start(Mutation.NONE);
    leadRowsAt(LEASE_STORE);
    assertDeadlineHolds(this::setClocksBack);
    assertEquals(1, cluster.store(LEASE_STORE).transactions().joint.sum());
  }

  @ParameterizedTest
  @ValueSource(longs = {LEASE_STORE, ROW_STORE})
  void aRestartDoesNotExtendADeadline(long store) {
    start(Mutation.NONE);
    assertDeadlineHolds(() -> {
      setClocksBack();
      cluster.crash(cluster.node(store), false);
      cluster.restart(cluster.node(store));
      quiet.pass(QuietCluster.SETTLING_MILLIS);
      leadRowsAt(ROW_STORE);
    });
  }

  @Test
  void aWallTimeIsStillADeadline() {
    start(Mutation.NONE);
    long nowMillis = cluster.node(ROW_STORE).clock().wallMillis();
    assertTrue(commits(nowMillis + HOUR_MILLIS, KEYS));
    assertTrue(commits(Long.MAX_VALUE, KEYS));
    assertFalse(commits(nowMillis - HOUR_MILLIS, KEYS));
  }

  @Test
  void aLateRowIsInTheNewIndexAfterAStepBackOfAllClocks() {
    start(Mutation.NONE);
    runSql(true, bank::create);
    runSql(true, sql -> {
      takeLease(sql);
      LateCommit.run(bank, sql, work -> startSql(true, work), this::setClocksBack);
    });
    runSql(true, bank::checkAtEnd);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void statementsCommitWhileARegionRefusesEveryDeadline(boolean readsCommitted) {
    start(Mutation.NONE);
    runSql(readsCommitted, bank::create);
    cluster.network().takeDown(LEASE_STORE, ROW_STORE);
    // A store forgets a clock after a minute.
    for (int i = 0; i < 3; i++) quiet.pass(25_000);
    assertFalse(commits(deadline(), KEYS));
    runSql(readsCommitted, sql -> {
      takeLease(sql);
      String visit = "update accounts set visits = visits + 1 where id = 1";
      sql.run(visit);
      for (String level : List.of("read committed", "repeatable read", "serializable"))
        List.of("begin isolation level " + level, visit, "commit").forEach(sql::run);
      assertEquals(List.of("4"), sql.run("select visits from accounts where id = 1"));
    });
    assertFalse(commits(deadline(), KEYS));
    runSql(readsCommitted, bank::checkAtEnd);
  }

  /** For commits in one region and in two. The store of the lease commits jointly if it leads the rows too. */
  private void assertDeadlineHolds(Runnable fault) {
    long deadline = deadline();
    assertTrue(commits(deadline, KEYS.subList(0, 1)));
    assertTrue(commits(LEASE_STORE, deadline, KEYS));
    assertTrue(commits(deadline, KEYS));
    fault.run();
    quiet.pass(USABLE_MILLIS + 1_000);
    assertFalse(commits(deadline, KEYS.subList(0, 1)));
    assertFalse(commits(LEASE_STORE, deadline, KEYS));
    assertFalse(commits(deadline, KEYS));
    assertTrue(commits(deadline(), KEYS));
  }

  private void start(Mutation mutation) {
    quiet = new QuietCluster(1, RouteConfig.defaults(), mutation);
    cluster = quiet.cluster();
    quiet.beginSplit(rowRegions());
    quiet.pass(QuietCluster.SETTLING_MILLIS);
    lead(FIRST_KEY, LEASE_STORE);
    leadRowsAt(ROW_STORE);
  }

  private static List<byte[]> rowRegions() { return List.of(SQL_ROWS, place(KEYS.getFirst()), place(KEYS.getLast())); }

  private static byte[] place(String key) { return OrderedKeys.RAW.place(key.getBytes(StandardCharsets.US_ASCII)); }

  private void leadRowsAt(long store) {
    rowRegions().forEach(key -> lead(key, store));
    quiet.pass(QuietCluster.SETTLING_MILLIS);
  }

  private void lead(byte[] key, long store) {
    SimReplica leader = quiet.leaderOf(key);
    if (leader.store().id() == store) return;
    RaftGroup group = leader.group();
    assertTrue(group.transferLeader(group.addresses().peerOn(store, group.membership())));
    quiet.runUntil(() -> cluster.replica(store, leader.region()).executor().serving());
  }

  private void setClocksBack() {
    for (SimNode node : cluster.nodes()) node.clock().set(-HOUR_MILLIS);
  }

  /** As a SQL process counts it from a new lease. */
  private long deadline() {
    List<WireReply> reply = WireReply
        .items(quiet.ask(LEASE_STORE, "SQL.LOGIN LOCKS %d 1 0 LEASE 00000000000000004".formatted(++owners)));
    assertEquals("GRANTED", WireReply.text(reply.getFirst()));
    return WireReply.number(reply.get(3)) + USABLE_MILLIS;
  }

  /** At a store that leads no region. */
  private boolean commits(long deadline, List<String> keys) {
    return commits(QuietCluster.STORES, deadline, keys);
  }

  private boolean commits(long store, long deadline, List<String> keys) {
    String value = "at" + cluster.time().nowNanos() / SimScheduler.MICRO;
    List<String> commands = new ArrayList<>(List.of("BEGIN"));
    keys.forEach(key -> commands.add("RAW.SET " + key + " " + value));
    commands.addAll(List.of("SQL.LOGIN DEADLINE " + deadline, "COMMIT"));
    WireReply reply = quiet.send(store, commands).await().getLast();
    if (reply instanceof WireReply.Failure(String message)) assertTrue(message.startsWith("CONFLICT"), message);
    boolean isCommitted = !(reply instanceof WireReply.Failure);
    for (String key : keys)
      assertEquals(isCommitted, quiet.ask(store, "RAW.GET " + key).equals(new WireReply.Text(value)));
    return isCommitted;
  }

  private void takeLease(SimSqlSession sql) {
    for (int i = 0; i < 3; i++) {
      bank.note(sql);
      sql.sleep(1_000);
    }
  }

  private void startSql(boolean readsCommitted, Consumer<SimSqlSession> work) {
    processes.add(new SqlProcess(cluster, random, readsCommitted, cluster::living));
    SqlTrial.start(processes.getLast(), work);
  }

  private void runSql(boolean readsCommitted, Consumer<SimSqlSession> work) {
    startSql(readsCommitted, work);
    quiet.runUntil(() -> processes.stream().noneMatch(SqlProcess::isBusy));
  }
}
