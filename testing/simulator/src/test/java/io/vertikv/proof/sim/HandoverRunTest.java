package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.QuietCluster.Pipeline;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.txn.route.Handover;
import io.vertikv.txn.route.RouteConfig;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands over several regions in a simulated cluster whose leaders and oracle are on one store. Keys a, b and c lie in three regions. */
class HandoverRunTest {
  private static final int REGIONS = 8;
  /** Much longer than all else that a command waits for, so the time of a command counts its round trips. */
  private static final long ROUND_TRIP_MILLIS = 40;
  /** After so long a silent link breaks. */
  private static final long SILENCE_MILLIS = 2_000;
  private static final String INCREMENT_BOTH = "EVAL redis.call('INCR',KEYS[1])return(redis.call('INCR',KEYS[2])) 2 a b";
  private static final WireReply OK = new WireReply.Text("OK");

  private QuietCluster quiet;
  private SimCluster cluster;
  private long main;
  private long other;

  @BeforeEach
  void start() { start(Mutation.NONE); }

  private void start(Mutation mutation) {
    if (quiet != null) quiet.close();
    quiet = new QuietCluster(REGIONS, RouteConfig.defaults(), mutation);
    cluster = quiet.cluster();
    main = cluster.nodes().stream().filter(SimNode::leadsPlacement).findFirst().orElseThrow().id();
    other = main % QuietCluster.STORES + 1;
    for (List<SimReplica> away = leadersAway(); !away.isEmpty(); away = leadersAway()) {
      for (SimReplica each : away)
        each.group().transferLeader(each.group().addresses().peerOn(main, each.group().membership()));
      quiet.pass(100);
    }
    for (SimNode node : cluster.nodes()) cluster.network().delay(node.id(), ROUND_TRIP_MILLIS * SimScheduler.MILLI / 4);
    quiet.ask(main, "MSET a 0 b 0 c 0");
    rest();
  }

  private List<SimReplica> leadersAway() {
    return cluster.replicas().stream().filter(each -> each.group().leads() && each.store().id() != main).toList();
  }

  /** Lets the last transaction release its keys. */
  private void rest() { quiet.pass(6 * ROUND_TRIP_MILLIS); }

  @AfterEach
  void closeStores() { quiet.close(); }

  private long handedOver() { return cluster.store(other).transactions().handedOver.sum(); }

  private long roundTrips(long store, List<String> commands) {
    long beganNanos = cluster.time().nowNanos();
    for (WireReply reply : quiet.send(store, commands).await())
      assertFalse(reply instanceof WireReply.Failure, reply::toString);
    long nanos = cluster.time().nowNanos() - beganNanos;
    rest();
    return nanos / (ROUND_TRIP_MILLIS * SimScheduler.MILLI);
  }

  private static List<WireReply> numbers(int from, int to) {
    return IntStream.rangeClosed(from, to).<WireReply>mapToObj(WireReply.Number::new).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {INCREMENT_BOTH, "MULTI;INCR a;INCR b;EXEC", "MSET a 1 b 2 c 3 d 4", "DEL a b c"})
  void aLoneWriterTakesOneRoundTripAtTheMainStoreAndTwoElsewhere(String commands) {
    assertEquals(1, roundTrips(main, List.of(commands.split(";"))));
    quiet.ask(main, "SET a 0");
    assertEquals(2, roundTrips(other, List.of(commands.split(";"))));
    assertEquals(1, handedOver());
    assertEquals(0, cluster.store(other).transactions().batches.sum());
  }

  @Test
  void aPipelineIsHandedOverAndKeepsItsOrder() {
    assertEquals(numbers(1, 300), quiet.send(other, Collections.nCopies(300, INCREMENT_BOTH)).await());
    assertEquals(300, handedOver());
    assertEquals(0, cluster.store(other).transactions().batches.sum());
    long batches = cluster.store(main).transactions().batches.sum();
    assertTrue(batches < 10, batches + " batches");
  }

  @Test
  void aBlockIsHandedOverWithItsWatchedKeys() {
    List<String> block = List.of("WATCH c", "MULTI", "INCR a", "INCR b", "EXEC");
    assertEquals(new WireReply.Items(List.of(new WireReply.Number(1), new WireReply.Number(1))),
        quiet.send(other, block).await().getLast());
    List<String> touched = new ArrayList<>(block);
    touched.add(1, "INCR c");
    assertEquals(new WireReply.Nil(), quiet.send(other, touched).await().getLast());
    assertEquals(2, handedOver());
  }

  @Test
  void anAnchorThatIsOnlyReadCountsAsUnchanged() {
    Pipeline watcher = quiet.send(main, List.of("WATCH a {a}absent"));
    watcher.await();
    for (String anchor : List.of("a", "{a}absent")) {
      quiet.ask(other, "EVAL redis.call('GET',KEYS[1])return(redis.call('INCR',KEYS[2])) 2 " + anchor + " b");
      rest();
    }
    assertEquals(2, handedOver());
    watcher.append(List.of("MULTI", "DBSIZE", "EXEC"));
    assertEquals(new WireReply.Items(List.of(new WireReply.Number(3))), watcher.await().getLast());
  }

  @Test
  void blindWritesOfAnotherNodeCountTheirNewKeys() {
    assertEquals(List.of(OK, OK, OK),
        quiet.send(other, List.of("MSET a 1 b 1 {c}1 1", "MSET {b}1 1 {c}1 2", "MSET {a}1 1 c 1")).await());
    rest();
    assertEquals(OK, quiet.ask(other, "MSET {a}2 1 {b}2 1 c 2"));
    assertEquals(new WireReply.Number(8), quiet.ask(other, "DBSIZE"));
  }

  @Test
  void aMemberWithALongReplyRunsOnceAtItsOwnNodeAndInItsPlace() {
    String longReply = "EVAL redis.call('INCR',KEYS[2])return(string.rep('x',ARGV[1])) 2 a b "
        + 2 * Handover.REPLY_BYTES_MAX;
    List<WireReply> replies = quiet.send(other, List.of(INCREMENT_BOTH, longReply, INCREMENT_BOTH)).await();

    assertEquals(List.of(new WireReply.Number(1), new WireReply.Text("x".repeat(2 * Handover.REPLY_BYTES_MAX)),
        new WireReply.Number(3)), replies);
    assertTrue(cluster.store(other).transactions().batches.sum() > 0);
  }

  @Test
  void aReadingScriptTakesOneRoundTrip() {
    assertEquals(1, roundTrips(other, List.of("EVAL_RO return(redis.call('MGET',KEYS[1],KEYS[2],'c','d')) 2 a b")));
    assertEquals(1, handedOver());
  }

  @Test
  void readersStayAfterOneWasHandedBack() {
    String longReply = "EVAL_RO return(string.rep('x',ARGV[1])) 2 a b " + 2 * Handover.REPLY_BYTES_MAX;
    assertEquals(quiet.ask(other, longReply), quiet.ask(other, longReply));
    assertEquals(1, handedOver());
  }

  @Test
  void theClientsNodeLogsWhatAScriptWasDenied() {
    quiet.ask(other, "ACL SETUSER limited on nopass ~a ~b +@all -incr");
    WireReply denied = quiet.send(other, List.of("AUTH limited any", INCREMENT_BOTH)).await().getLast();
    assertTrue(denied instanceof WireReply.Failure(String text) && text.contains("incr"), denied::toString);
    assertEquals(1, WireReply.items(quiet.ask(other, "ACL LOG")).size());
    assertEquals(1, handedOver());
  }

  @Test
  void scriptsAreKnownByTheirHashesAtTheClientsNode() {
    WireReply unknown = quiet.send(other, List.of("EVALSHA " + "0".repeat(40) + " 2 a b")).await().getFirst();
    assertTrue(unknown instanceof WireReply.Failure(String text) && text.startsWith("NOSCRIPT"), unknown::toString);
    String hash = WireReply.text(quiet.ask(other, "SCRIPT LOAD return(redis.call('INCR',KEYS[2]))"));
    assertEquals(new WireReply.Number(1), quiet.ask(other, "EVALSHA " + hash + " 2 a b"));
    assertEquals(2, handedOver());
  }

  @Test
  void aHandedOverPushServesABlockedClient() {
    Pipeline blocked = quiet.send(other, List.of("BLPOP {a}list {b}list 0"));
    rest();
    quiet.send(other, List.of("MULTI", "RPUSH {b}list x", "INCR a", "EXEC")).await();
    assertEquals(List.of(new WireReply.Items(List.of(new WireReply.Text("{b}list"), new WireReply.Text("x")))),
        blocked.await());
  }

  @Test
  void readsStayUntilOneNeedsASecondReading() {
    quiet.pass(1_000);
    assertEquals(1, roundTrips(other, List.of("MGET a b c")));
    assertTrue(roundTrips(other, List.of("MGET a b absent")) > 1);
    assertEquals(0, handedOver());

    assertEquals(1, roundTrips(other, List.of("MGET a b other")));
    assertEquals(1, handedOver());
  }

  @Test
  void aLockedKeyFailsAHandedOverCommandAsSoonAsALocalOne() {
    quiet.send(main, List.of("BEGIN PESSIMISTIC", "SET a 1")).await();
    long beganNanos = cluster.time().nowNanos();
    Pipeline local = quiet.send(main, List.of(INCREMENT_BOTH));
    Pipeline away = quiet.send(other, List.of(INCREMENT_BOTH));
    quiet.runUntil(local::isAnswered);
    long localNanos = cluster.time().nowNanos() - beganNanos;

    assertEquals(local.await(), away.await());
    assertTrue(away.await().getFirst() instanceof WireReply.Failure);
    assertTrue(cluster.time().nowNanos() - beganNanos < localNanos * 3 / 2);
  }

  /** Returns when the commands have left in one handover. They may arrive in pieces, so they gather behind an earlier command. */
  private Pipeline sendInOneHandover(List<String> commands) {
    Pipeline pipeline = quiet.send(other, List.of("MSET {a}0 0 {b}0 0"));
    quiet.runUntil(() -> handedOver() == 1);
    pipeline.append(commands);
    quiet.runUntil(() -> handedOver() > 1);
    assertEquals(1 + commands.size(), handedOver());
    return pipeline;
  }

  @Test
  void aWriterDoesNotWaitForALockedKeyThatAnEarlierCommandOnlyReads() {
    quiet.send(main, List.of("BEGIN PESSIMISTIC", "SET a 1")).await();
    long beganNanos = cluster.time().nowNanos();
    assertEquals(OK, sendInOneHandover(List.of("MGET a b", "MSET b 1 c 1")).await().getLast());
    assertTrue(cluster.time().nowNanos() - beganNanos < 20 * ROUND_TRIP_MILLIS * SimScheduler.MILLI);
  }

  @Test
  void aWriterDoesNotFailForALockedKeyThatOnlyAnEarlierWriterNames() {
    // The longer pipeline takes several batches, and the lock comes between them.
    List<String> commands = new ArrayList<>(List.of("MSET a 1 b 1"));
    commands.addAll(Collections.nCopies(30, "EVAL return(redis.call('SET',KEYS[2],string.rep('x',100000))) 2 b c"));
    Pipeline pipeline = sendInOneHandover(commands);
    quiet.pass(ROUND_TRIP_MILLIS);
    assertEquals(List.of(OK, OK), quiet.send(main, List.of("BEGIN PESSIMISTIC", "SET a 2")).await());
    assertEquals(Collections.nCopies(1 + commands.size(), OK), pipeline.await());
  }

  /** Returns when a handover of 32 commands leaves. Its first command writes nothing, but would if it ran again behind the others. */
  private Pipeline sendIncrementsBehindANoOp() {
    List<String> commands = new ArrayList<>(List.of("DEL {a}new {b}new", "MSET {a}new 1 {b}new 1"));
    commands.addAll(Collections.nCopies(30, INCREMENT_BOTH));
    return sendInOneHandover(commands);
  }

  private void assertRanOnceAndInOrder(Pipeline pipeline) {
    List<WireReply> expected = new ArrayList<>(List.of(OK, new WireReply.Number(0), OK));
    expected.addAll(numbers(1, 30));
    assertEquals(expected, pipeline.await());
    WireReply count = new WireReply.Text("30");
    assertEquals(new WireReply.Items(List.of(count, count, new WireReply.Text("1"))),
        quiet.ask(other, "MGET a b {a}new"));
  }

  private void breakLinksOfMainStore() {
    for (SimNode node : cluster.nodes()) {
      if (node.id() == main) continue;
      cluster.network().takeDown(main, node.id());
      node.store().connectionsBroke(main);
    }
  }

  /** The times lie before the arrival, before and after the prewrite has reached the followers, after the commit, and after the answer. */
  @ParameterizedTest
  @ValueSource(ints = {10, 30, 50, 70, 110})
  void aPipelineRunsOnceAndInOrderIfItsCoordinatorDies(int afterMillis) {
    Pipeline pipeline = sendIncrementsBehindANoOp();
    quiet.pass(afterMillis);
    cluster.crash(cluster.node(main), false);
    breakLinksOfMainStore();
    assertRanOnceAndInOrder(pipeline);
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 30, 50, 70})
  void aPipelineRunsOnceAndInOrderIfItsCoordinatorHangs(int afterMillis) {
    Pipeline pipeline = sendIncrementsBehindANoOp();
    quiet.pass(afterMillis);
    cluster.store(main).pause(2 * SILENCE_MILLIS * SimScheduler.MILLI);
    quiet.pass(SILENCE_MILLIS);
    breakLinksOfMainStore();
    quiet.pass(SILENCE_MILLIS);
    for (SimNode node : cluster.nodes()) cluster.network().bringUp(main, node.id());
    assertRanOnceAndInOrder(pipeline);
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 30, 70})
  void aPipelineRunsOnceAndInOrderIfItsAnswerIsLost(int afterMillis) {
    Pipeline pipeline = sendIncrementsBehindANoOp();
    quiet.pass(afterMillis);
    cluster.store(other).connectionsBroke(main);
    assertRanOnceAndInOrder(pipeline);
  }

  @Test
  void withoutInquiriesAPipelineWouldRunTwice() {
    start(Mutation.HANDOVER_INQUIRIES_IGNORED);
    Pipeline pipeline = sendIncrementsBehindANoOp();
    quiet.pass(50);
    cluster.store(other).connectionsBroke(main);
    pipeline.await();
    assertNotEquals(new WireReply.Text("30"), quiet.ask(other, "GET b"));
  }

  /** Returns the count after one increment, whose handover was repeated while its first copy waited for a lock. */
  private WireReply countAfterRepeatedHandover() {
    Pipeline holder = quiet.send(main, List.of("BEGIN PESSIMISTIC", "SET b 7"));
    holder.await();
    Pipeline increment = quiet.send(other, List.of(INCREMENT_BOTH));
    quiet.pass(ROUND_TRIP_MILLIS);
    cluster.store(other).connectionsBroke(main);
    quiet.pass(1_000);
    holder.append(List.of("ROLLBACK"));
    increment.await();
    quiet.pass(2_000);
    return quiet.ask(other, "GET b");
  }

  @Test
  void aHandoverThatWasAnsweredAsNotRunCommitsOnlyWithoutTheFence() {
    assertEquals(new WireReply.Text("1"), countAfterRepeatedHandover());
    start(Mutation.HANDOVERS_NOT_FENCED);
    assertEquals(new WireReply.Text("2"), countAfterRepeatedHandover());
  }
}
