package io.vertikv.proof.sim;

import static io.vertikv.proof.sim.QuietCluster.SETTLING_MILLIS;
import static io.vertikv.proof.sim.QuietCluster.STORES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.QuietCluster.Pipeline;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.node.TrafficKind;
import io.vertikv.proof.sim.node.VisitKind;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.txn.ordered.OrderedKeys;
import io.vertikv.txn.region.CountedReplica;
import io.vertikv.txn.region.SharedLease;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands on many regions, in a simulated cluster that has no other clients. */
class FanOutRunTest {
  private static final WireReply OK = new WireReply.Text("OK");

  private QuietCluster quiet;
  private SimCluster cluster;

  private void start(int regions) {
    quiet = new QuietCluster(regions);
    cluster = quiet.cluster();
  }

  @AfterEach
  void closeStores() { quiet.close(); }

  private static List<String> commands(String format, int count) {
    return IntStream.range(0, count).mapToObj(format::formatted).toList();
  }

  private static byte[] rawPlace(String key) { return OrderedKeys.RAW.place(key.getBytes(StandardCharsets.UTF_8)); }

  private void splitRawKeys(List<String> cuts) {
    quiet.beginSplit(cuts.stream().map(FanOutRunTest::rawPlace).toList());
    quiet.pass(SETTLING_MILLIS);
  }

  /** Asks at each store. Only the first region may take a request of its own in a tour. Returns the last reply. */
  private WireReply assertOneRequestForEachStore(int tours, String command) {
    WireReply reply = null;
    for (long store = 1; store <= STORES; store++) {
      cluster.costs().take();
      reply = quiet.send(store, List.of(command.formatted(store))).await().getFirst();
      long requests = cluster.costs().take().messages().get(TrafficKind.OPERATIONS) / 2;
      assertFalse(reply instanceof WireReply.Failure, command + ": " + reply);
      assertTrue(requests <= (long) tours * STORES, command + " has taken " + requests + " requests at store " + store);
    }
    return reply;
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 64})
  void flushesLeasesAndAggregatesTakeOneRequestForEachStore(int regions) {
    start(regions);
    splitRawKeys(commands("k%d", regions));
    for (String set : List.of("SET k%d v", "RAW.SET k%d v"))
      assertEquals(Collections.nCopies(regions, OK), quiet.send(1, commands(set, regions)).await());

    assertEquals(regions, WireReply.items(assertOneRequestForEachStore(1, "KEYS *")).size());
    assertEquals(regions,
        WireReply.number(WireReply.items(assertOneRequestForEachStore(1, "RAW.AGGREGATE a z COUNT")).getLast()));
    assertEquals(OK, assertOneRequestForEachStore(1, "FLUSHALL"));
    assertEquals(List.of(), WireReply.items(assertOneRequestForEachStore(1, "KEYS *")));
    // CREATE asks one region, waits for older commits in two tours, and records its timestamp.
    assertOneRequestForEachStore(4, "RETENTION CREATE lease%d 600 CHANGES");
    assertEquals(OK, assertOneRequestForEachStore(1, "RETENTION RENEW lease%d"));
    assertEquals(1, WireReply.number(assertOneRequestForEachStore(1, "RETENTION DROP lease%d")));
    assertEquals(List.of(), WireReply.items(assertOneRequestForEachStore(1, "RETENTION LIST")));
  }

  /** A store's totals check each lease once, and visit a leader again only when it has notified them. */
  @ParameterizedTest
  @ValueSource(ints = {8, 64})
  void settledLeadersShareTheirLeasesAndNotifyOnlyOfTheirOwnChanges(int regions) {
    start(regions);
    Set<SharedLease> leases = new HashSet<>();
    List<SimReplica> notifiers = new ArrayList<>();
    for (SimReplica replica : cluster.replicas()) {
      if (!replica.executor().serving()) continue;
      CountedReplica counters = replica.executor().newCounters();
      counters.refresh();
      leases.add(counters.watch(() -> notifiers.add(replica)).lease());
    }
    // A lease lists the two other stores, in either order.
    assertTrue(leases.size() <= 2 * STORES, leases.size() + " leases");
    quiet.pass(SETTLING_MILLIS);
    quiet.ask(1, "RAW.SET k v");
    assertEquals(List.of(quiet.leaderOf(rawPlace("k"))), notifiers);
  }

  /** The lease that a total keeps goes on holding, although another store is about to lead. */
  @Test
  void aSettledLeaderNotifiesWhenItBeginsATransfer() {
    start(8);
    SimReplica leader = quiet.leaderOf(rawPlace("k"));
    CountedReplica counters = leader.executor().newCounters();
    counters.refresh();
    List<Boolean> ledWhenNotified = new ArrayList<>();
    counters.watch(() -> ledWhenNotified.add(leader.group().leads()));

    leader.group().transferLeader(
        leader.group().addresses().peerOn(leader.store().id() % STORES + 1, leader.group().membership()));

    assertEquals(List.of(true), ledWhenNotified);
  }

  @Test
  void dbsizeFollowsWritesAndExpiriesOfRegionsThatWereInTotals() {
    start(16);
    quiet.send(1, commands("SET k%d v", 40)).await();
    assertSettledDbsize(40);
    quiet.send(2, List.of("DEL k1 k2 k3", "SET further v", "EXPIRE k4 20")).await();
    assertSettledDbsize(38);
    quiet.pass(15_000);
    assertEquals(37, WireReply.number(quiet.ask(3, "DBSIZE")));
    quiet.ask(1, "FLUSHALL");
    assertSettledDbsize(0);
  }

  private void assertSettledDbsize(long keys) {
    assertEquals(keys, WireReply.number(quiet.ask(1, "DBSIZE")));
    quiet.pass(SETTLING_MILLIS);
    for (long store = 1; store <= STORES; store++) assertEquals(keys, WireReply.number(quiet.ask(store, "DBSIZE")));
  }

  private static List<WireReply> values(int count, String value) {
    return new ArrayList<>(Collections.nCopies(count, new WireReply.Text(value)));
  }

  /** Writes the keys k0, k1 and so on, and returns an MGET of these and of one absent key, whose rows are all in memory. */
  private String mgetOfQuietKeys(int keys, String value) {
    quiet.send(1, commands("SET k%d " + value, keys)).await();
    quiet.pass(SETTLING_MILLIS);
    String mget = "MGET " + String.join(" ", commands("k%d", keys + 1));
    quiet.send(1, List.of(mget)).await();
    return mget;
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 64})
  void anMgetOfQuietRegionsTakesOneRequestForEachStore(int regions) {
    start(regions);
    String mget = mgetOfQuietKeys(regions, "v");
    List<WireReply> expected = values(regions, "v");
    expected.add(new WireReply.Nil());
    assertEquals(expected, WireReply.items(assertOneRequestForEachStore(1, mget)));

    // Regions that have just been written are read by steps, until they have been quiet for a second.
    List<String> writesAndRead = new ArrayList<>(commands("SET k%d w", regions));
    writesAndRead.add(mget);
    expected = values(regions, "w");
    expected.add(new WireReply.Nil());
    assertEquals(expected, WireReply.items(quiet.send(2, writesAndRead).await().getLast()));
    quiet.pass(SETTLING_MILLIS);
    assertEquals(expected, WireReply.items(assertOneRequestForEachStore(1, mget)));
  }

  @Test
  void anMgetReadsByStepsWhatExceedsAStoresAnswer() {
    int keys = 90;
    String value = "v".repeat(50_000);
    start(12);
    List<WireReply> expected = values(keys, value);
    expected.add(new WireReply.Nil());
    assertEquals(expected, WireReply.items(quiet.send(2, List.of(mgetOfQuietKeys(keys, value))).await().getFirst()));
  }

  /** The keys of each store exceed one request, but not three. */
  @Test
  void anMgetOfLongKeysTakesSeveralRequestsForEachStore() {
    int keys = 90;
    start(48);
    List<String> names = commands("%d" + "k".repeat(50_000), keys);
    quiet.send(1, names.stream().map(name -> "SET " + name + " v").toList()).await();
    quiet.pass(SETTLING_MILLIS);
    List<String> mget = List.of("MGET " + String.join(" ", names));
    cluster.costs().take();
    assertEquals(values(keys, "v"), WireReply.items(quiet.send(2, mget).await().getFirst()));
    long requests = cluster.costs().take().messages().get(TrafficKind.OPERATIONS) / 2;
    assertTrue(requests > STORES - 1 && requests <= 3 * (STORES - 1), requests + " requests");
  }

  @Test
  void readsCauseNoBackgroundWork() {
    int regions = 300;
    start(regions);
    mgetOfQuietKeys(regions, "v");
    quiet.pass(SETTLING_MILLIS);
    cluster.costs().take();
    quiet.pass(SETTLING_MILLIS);
    long idle = cluster.costs().take().visits().get(VisitKind.VISITED_REPLICAS);

    assertEquals(values(regions, "v"), quiet.send(1, commands("GET k%d", regions)).await());
    quiet.pass(SETTLING_MILLIS);
    long afterReads = cluster.costs().take().visits().get(VisitKind.VISITED_REPLICAS);
    // The reads take a moment, so each loop may have had one more of its five turns.
    assertTrue(afterReads <= idle * 6 / 5, afterReads + " visits, and " + idle + " without reads");
  }

  /** Runs the transactions, each with its own number, while a flush has emptied some regions and waits for the others. */
  private void runDuringAFlush(String transaction) {
    Pipeline flush = quiet.send(1, List.of("FLUSHDB"));
    cluster.network().cut(1, 2);
    cluster.time().after(500 * SimScheduler.MILLI, cluster.network()::heal);
    for (int i = 0; !flush.isAnswered(); i++) runNumbered(transaction, i);
    assertEquals(List.of(OK), flush.await());
    quiet.pass(SETTLING_MILLIS);
  }

  private void runNumbered(String transaction, int number) {
    List<WireReply> replies = quiet.send(3, List.of(transaction.replace("#", Integer.toString(number)).split("; ")))
        .await();
    assertFalse(replies.getLast() instanceof WireReply.Failure, transaction + ": " + replies);
  }

  private void assertCountersEqualKeys() {
    List<WireReply> keys = WireReply.items(quiet.send(3, List.of("KEYS *")).await().getFirst());
    List<String> questions = new ArrayList<>(List.of("DBSIZE", "INFO keyspace"));
    for (WireReply key : keys) questions.add("TTL " + ((WireReply.Text) key).value());
    List<WireReply> replies = quiet.send(3, questions).await();
    long expiring = replies.stream().skip(2).filter(ttl -> WireReply.number(ttl) > 0).count();
    assertEquals(keys.size(), WireReply.number(replies.getFirst()));
    String info = ((WireReply.Text) replies.get(1)).value();
    assertTrue(info.contains("db0:keys=%d,expires=%d,".formatted(keys.size(), expiring)),
        expiring + " keys expire: " + info);
  }

  @ParameterizedTest
  @ValueSource(strings = {"MSETNX a# v b# v c# v", "MSET a# v b# v c# v; DEL a# b#",
      "MULTI; SET a# v EX 900; SET b# v; SET c# v EX 900; EXEC; MULTI; RENAME a# d#; PERSIST c#; EXEC",
      "BEGIN; SET a# v; SAVEPOINT s; SET b# v EX 900; ROLLBACK TO s; SET c# v; COMMIT"})
  void countersEqualTheKeysAfterTransactionsDuringAFlush(String transaction) {
    start(24);
    runDuringAFlush(transaction);
    assertCountersEqualKeys();
  }

  /** Counts that outlived the block's flush would cancel out in the sum, until the next flush resets them one by one. */
  @Test
  void aFlushInABlockDropsTheCountsOfEarlierWrites() {
    start(24);
    runNumbered("MULTI; MSETNX a v b v c v d v; FLUSHDB; MSETNX e v f v g v; EXEC", 0);
    assertCountersEqualKeys();
    quiet.pass(SETTLING_MILLIS);
    long magnitudes = 0;
    for (SimReplica replica : cluster.replicas()) {
      if (!replica.executor().serving()) continue;
      long store = replica.store().id();
      for (long counter : replica.executor().newCounters().lastKnownCounters(store, Set.of(store)))
        magnitudes += Math.abs(counter);
    }
    assertEquals(3, magnitudes);
  }

  /** A client sets each key again as soon as it is gone, so the client's successes count the deletions. */
  @Test
  void aFlushWhoseAnswersAreLostDeletesEachKeyOnce() {
    int keys = 40;
    start(24);
    List<String> sets = commands("SET k%d v NX", keys);
    quiet.send(3, sets).await();

    Pipeline flush = quiet.send(1, List.of("FLUSHDB"));
    quiet.runUntil(() -> cluster.trace().counts().containsKey("gets a request of kind OPERATION_BATCH"));
    cluster.network().cut(2, 1);
    cluster.network().delay(1, 100 * SimScheduler.MILLI);
    cluster.time().after(500 * SimScheduler.MILLI, cluster.network()::heal);
    int deletions = 0;
    for (boolean isLast = false; !isLast;) {
      isLast = flush.isAnswered();
      deletions += Collections.frequency(quiet.send(3, sets).await(), OK);
    }

    assertEquals(List.of(OK), flush.await());
    assertEquals(keys, deletions);
  }

  @ParameterizedTest
  @ValueSource(strings = {"FLUSHDB; RPUSH list e; LPOP list", "FLUSHALL; RPUSH list e; LPOP list",
      "MULTI; FLUSHDB; RPUSH list e; EXEC; LPOP list"})
  void aBlockedClientKeepsItsPlaceDuringAFlush(String pipeline) {
    start(1);
    long leader = quiet.leaderOf(rawPlace("k")).store().id();
    Pipeline blocked = quiet.send(leader % STORES + 1, List.of("BLPOP list 0"));
    quiet.pass(1_000);
    assertEquals(new WireReply.Nil(), quiet.send(leader, List.of(pipeline.split("; "))).await().getLast());
    assertEquals(new WireReply.Text("e"), WireReply.items(blocked.await().getFirst()).getLast());
  }

  @Test
  void aFlushEndsTheWaitOfAGroupsReader() {
    start(1);
    quiet.ask(1, "XGROUP CREATE stream group $ MKSTREAM");
    Pipeline blocked = quiet.send(2, List.of("XREADGROUP GROUP group reader BLOCK 0 STREAMS stream >"));
    quiet.pass(1_000);
    quiet.ask(1, "FLUSHDB");
    assertTrue(blocked.await().getFirst() instanceof WireReply.Failure);
  }

  /** A placement rule for a key space makes such regions. */
  @Test
  void regionsThatSettingsLeaveOutDoNotStopCommandsOnAllKeys() {
    start(1);
    quiet.beginSplit(Stream.of('d', 'e', 'r', 'u').map(tag -> new byte[]{(byte) tag.charValue()}).toList());
    quiet.pass(SETTLING_MILLIS);
    quiet.send(1, List.of("SET kept v", "SELECT 1", "MSET a v b v", "SWAPDB 0 1")).await();

    // Store 2 has served no command since the swap.
    assertEquals(List.of(OK, OK, new WireReply.Number(0)),
        quiet.send(2, List.of("SELECT 1", "FLUSHDB", "DBSIZE")).await());
    assertEquals(2, WireReply.number(quiet.ask(3, "DBSIZE")));
    String info = ((WireReply.Text) quiet.ask(3, "INFO keyspace")).value();
    assertTrue(info.contains("db0:keys=2,") && !info.contains("estimated:1"), info);
  }
}
