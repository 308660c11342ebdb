package io.vertikv.proof.sim;

import static io.vertikv.proof.sim.QuietCluster.SETTLING_MILLIS;
import static io.vertikv.proof.sim.QuietCluster.STORES;
import static io.vertikv.proof.wire.WireReply.items;
import static io.vertikv.proof.wire.WireReply.number;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.QuietCluster.Pipeline;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.CostCounts;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.node.TrafficKind;
import io.vertikv.proof.sim.node.VisitKind;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The change feed in a simulated cluster that has no other clients. */
class FeedRunTest {
  private QuietCluster quiet;
  private SimCluster cluster;

  /** Returns the timestamp of a new lease. */
  private long start(int regions) {
    quiet = new QuietCluster(regions);
    cluster = quiet.cluster();
    long ts = number(quiet.ask(1, "RETENTION CREATE feed 600 CHANGES"));
    quiet.pass(SETTLING_MILLIS);
    return ts;
  }

  @AfterEach
  void closeStores() { quiet.close(); }

  private static long until(WireReply page) { return number(items(page).getFirst()); }

  /** Each as its name and its first argument. */
  private static List<String> commands(WireReply page) {
    return items(items(page).get(1)).stream().flatMap(commit -> items(items(commit).getLast()).stream())
        .map(command -> String.join(" ",
            items(command).stream().skip(1).limit(2).map(word -> ((WireReply.Text) word).value()).toList()))
        .toList();
  }

  private long feedRequests() { return cluster.trace().counts().getOrDefault("gets a request of kind FEED", 0L); }

  private static int shareOf(String key, int count) {
    return KeyHash.slot(key.getBytes(StandardCharsets.US_ASCII)) * count / KeyHash.SLOTS;
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 128})
  void aWaitingConsumerAsksEachStoreOnceAndWakesNoRegion(int regions) {
    start(regions);
    long ts = until(quiet.ask(1, "RETENTION TIMELINE"));
    quiet.pass(500);
    cluster.costs().take();
    long before = feedRequests();
    int calls = 3;
    for (int i = 0; i < calls; i++) assertEquals(ts, until(quiet.ask(1, "CHANGES " + ts + " BLOCK 1000")));
    CostCounts costs = cluster.costs().take();
    assertEquals(calls * (STORES - 1L), feedRequests() - before);
    assertEquals(0, costs.messages().get(TrafficKind.OPERATIONS));
    assertTrue(cluster.replicas().stream().noneMatch(replica -> replica.executor().wantsTicks()));
    assertTrue(until(quiet.ask(1, "CHANGES " + ts + " BLOCK 3000")) > ts,
        "an idle position advances every few seconds");
  }

  @Test
  void aCommitWakesABlockedConsumerAtEveryNode() {
    long ts = start(16);
    for (long store = 1; store <= STORES; store++) {
      long before = feedRequests();
      Pipeline blocked = quiet.send(store, List.of("CHANGES " + ts + " BLOCK 60000"));
      quiet.pass(12_000);
      assertFalse(blocked.isAnswered());
      assertEquals(STORES - 1, feedRequests() - before);
      long sentNanos = cluster.time().nowNanos();
      quiet.ask(1, "SET k" + store + " v");
      WireReply page = blocked.await().getFirst();
      assertEquals(List.of("SET k" + store), commands(page));
      assertTrue(cluster.time().nowNanos() - sentNanos < 100 * SimScheduler.MILLI);
      ts = until(page);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 128})
  void aConsumerThatIsBehindOpensFewLogsForEachCommit(int regions) {
    long ts = start(regions);
    List<String> sets = IntStream.range(0, 600).mapToObj(i -> "SET k" + i).toList();
    for (String set : sets) quiet.ask(1, set + " v");
    quiet.pass(SETTLING_MILLIS);
    cluster.costs().take();
    List<String> read = new ArrayList<>();
    while (read.size() < sets.size()) {
      WireReply page = quiet.ask(2, "CHANGES " + ts + " COUNT 20");
      assertEquals(20, items(items(page).get(1)).size());
      read.addAll(commands(page));
      ts = until(page);
    }
    assertEquals(sets, read);
    long opened = cluster.costs().take().visits().get(VisitKind.ENGINE_READS);
    assertTrue(opened <= 3L * sets.size(), opened + " reads");
  }

  @Test
  void sharesDivideTheKeysAndAllGetCommandsWithoutAKey() {
    long ts = start(16);
    List<String> sets = IntStream.range(0, 60).mapToObj(i -> (i % 2 == 0 ? "SET k" : "RAW.SET k") + i).toList();
    for (String set : sets) quiet.ask(1, set + " v");
    quiet.send(1, List.of("FLUSHDB", "SWAPDB 0 1")).await();
    for (int index = 0; index < 3; index++) {
      List<String> expected = new ArrayList<>();
      for (String set : sets) if (shareOf(set.split(" ", -1)[1], 3) == index) expected.add(set);
      expected.addAll(List.of("FLUSHDB", "SWAPDB 0"));
      assertEquals(expected, commands(quiet.ask(2, "CHANGES " + ts + " SHARE " + index + " 3")));
    }
  }

  @Test
  void aShareGetsItsPartOfALargeCommitWithAndWithoutACursor() {
    long ts = start(4);
    int keys = 100;
    quiet.ask(1, "MSET " + String.join(" ",
        IntStream.range(0, keys).mapToObj(i -> "k" + i + " " + "v".repeat(100_000)).toList()));
    List<String> all = commands(quiet.ask(2, "CHANGES " + ts));
    assertEquals(keys, all.size());
    List<String> expected = all.stream().filter(set -> shareOf(set.substring("SET ".length()), 2) == 1).toList();
    assertEquals(expected, commands(quiet.ask(2, "CHANGES " + ts + " SHARE 1 2")));
    List<String> paged = new ArrayList<>();
    int pages = 0;
    for (String cursor = "0"; pages == 0 || !cursor.equals("0"); pages++) {
      WireReply page = quiet.ask(3, "CHANGES " + ts + " SHARE 1 2 CURSOR " + cursor);
      paged.addAll(commands(page));
      ts = until(page);
      cursor = ((WireReply.Text) items(page).get(2)).value();
    }
    assertEquals(expected, paged);
    assertTrue(pages > 1);
  }

  @Test
  void aRegionWithoutALeaderDelaysOnlyTheSharesThatNeedIt() {
    long ts = start(16);
    String key = IntStream.range(0, 100).mapToObj(i -> "k" + i).filter(each -> shareOf(each, 4) == 3).findFirst()
        .orElseThrow();
    quiet.ask(1, "SET " + key + " v");
    long region = quiet.leaderOf(RedisKeys.slot(0, KeyHash.SLOTS / 3).start()).executor().region().id();
    for (SimReplica replica : cluster.replicas()) {
      if (replica.executor().region().id() != region) continue;
      replica.loop().execute(() -> {
        replica.group().retire(() -> {});
        replica.executor().end();
        cluster.scope().touch(replica.store(), region);
      });
    }
    quiet.pass(100);
    for (String options : List.of("", " BLOCK 100", " SHARE 1 4")) {
      WireReply page = quiet.ask(2, "CHANGES " + ts + options);
      assertEquals(ts, until(page));
      assertEquals(List.of(), commands(page));
    }
    assertEquals(List.of("SET " + key), commands(quiet.ask(2, "CHANGES " + ts + " SHARE 3 4")));
  }

  @Test
  void theCursorsOfASnapshotCostNoRequestAndCoverAllKeys() {
    start(16);
    quiet.send(1, IntStream.range(0, 50).mapToObj(i -> "SET k" + i + " v").toList()).await();
    long ts = number(quiet.ask(1, "RETENTION CREATE copy 600 SNAPSHOT"));
    cluster.costs().take();
    List<WireReply> cursors = items(quiet.ask(2, "SNAPSHOT CURSORS"));
    assertEquals(0, cluster.costs().take().messages().get(TrafficKind.OPERATIONS));
    assertEquals(16, cursors.size());
    int keys = 0;
    for (WireReply first : cursors) {
      for (WireReply cursor = first; cursor instanceof WireReply.Text(String text);) {
        List<WireReply> page = items(quiet.ask(2, "SNAPSHOT SCAN " + ts + " " + text));
        keys += items(page.getLast()).size();
        cursor = page.getFirst();
      }
    }
    assertEquals(50, keys);
  }
}
