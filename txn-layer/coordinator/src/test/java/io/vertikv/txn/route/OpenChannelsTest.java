package io.vertikv.txn.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RequestId;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts what a router and a leader keep, and what they send, while commands go to one region after the other. */
class OpenChannelsTest {
  private static final long FIRST = RouteCluster.REGION;
  private static final int KEPT = 4;
  /** The regions begin at single characters from this one on. */
  private static final char FIRST_KEY = '0';

  private RegionsCluster cluster = new RegionsCluster(RouteCluster.keeping(KEPT, 0));

  private static String key(int region) { return String.valueOf((char) (FIRST_KEY + region)); }

  private static Note write(String text) { return Note.on(Mode.WRITE, text, null, 1, false); }

  private static void done(Note... notes) {
    for (Note note : notes) {
      assertNull(note.failure, note.text);
      assertTrue(note.over, note.text + " has no end");
    }
  }

  private void splitInto(int regions) {
    for (int region = 1; region < regions; region++) cluster.split(key(region));
    for (int region = 0; region < regions; region++) cluster.hear(key(region));
  }

  private void writeToEach(int regions, long pauseMillis) {
    for (int region = 0; region < regions; region++) {
      Note command = write(key(region) + ".command");
      cluster.run(command);
      done(command);
      cluster.time.pass(pauseMillis);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 64})
  void whatIsKeptDoesNotGrowWithTheRegionsAndEachCommandIsOneRequest(int regions) {
    cluster = new RegionsCluster(RouteCluster.keeping(KEPT, KEPT));
    splitInto(regions);
    writeToEach(regions, 1_000);
    writeToEach(regions, 1_000);
    assertEquals(2 * regions, cluster.wire.requests);
    assertTrue(cluster.router.channelsOpen() <= KEPT, cluster.router.channelsOpen() + " channels");
    assertEquals(KEPT, cluster.servers.get(2L).rememberedOrders());
    assertEquals(0, cluster.servers.get(2L).busyRegions());
    assertEquals(0, cluster.time.timersMade);
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 64})
  void commandsAndStepsForClosedChannelsLeaveInOneFrame(int regions) {
    splitInto(regions);
    Note[] commands = IntStream.range(0, regions).mapToObj(region -> write(key(region) + ".command"))
        .toArray(Note[]::new);
    Note[] steps = IntStream.range(0, regions).mapToObj(region -> write(key(region) + ".step")).toArray(Note[]::new);
    for (Note step : steps) cluster.router.steps().submit(step);
    cluster.run(commands);
    done(commands);
    done(steps);
    assertEquals(1, cluster.wire.flights);
    assertEquals(0, cluster.router.channelsOpen());
  }

  /** A region remembers few streams. With more, it could not tell whether a request that is sent again was done. */
  @Test
  void theChannelsOfARegionContinueOneStreamOfNames() {
    splitInto(2);
    for (int i = 0; i < 3; i++) {
      writeToEach(2, 0);
      assertEquals(0, cluster.router.channelsOpen());
    }
    List<RequestId> names = cluster.regions.get(FIRST).seen;
    assertEquals(1, names.stream().map(RequestId::stream).distinct().count());
    assertEquals(List.of(1L, 3L, 5L), names.stream().map(RequestId::sequence).toList());
  }

  @Test
  void aChannelAndItsOrderStayWhileAnOperationIsUnderWay() {
    splitInto(20);
    cluster.book(FIRST, 2).held = true;
    Note first = write("0.1");
    cluster.run(first);
    for (int region = 1; region < 20; region++) {
      cluster.time.pass(1_000);
      cluster.run(write(key(region) + ".1"));
    }
    assertEquals(1, cluster.router.channelsOpen());
    Note second = write("0.2");
    cluster.run(second);
    cluster.book(FIRST, 2).held = false;
    cluster.book(FIRST, 2).flush();
    cluster.time.settle();
    done(first, second);
    assertEquals(List.of("0.1", "0.2"), cluster.lines().subList(19, 21));
    assertEquals(21, cluster.wire.requests);
    assertEquals(0, cluster.router.channelsOpen());
  }

  @Test
  void anOrderThatIsForgottenInTheMiddleOfAnAttemptCostsOnlyASecondSending() {
    splitInto(20);
    cluster.wire.dumb.add(2L);
    Note first = write("0.1");
    cluster.run(first);
    cluster.wire.dumb.clear();
    cluster.time.pass(1_000);
    for (int region = 1; region < 20; region++) cluster.run(write(key(region) + ".1"));
    Note second = write("0.2");
    cluster.run(second);
    assertFalse(second.over);
    cluster.wire.cut(2);
    cluster.time.pass(200);
    done(first, second);
    assertEquals(List.of("0.1", "0.2"), cluster.lines().stream().filter(line -> line.startsWith("0")).toList());
  }

  /** A store of an earlier version continues its attempt after any pause. */
  @Test
  void aLeaderKeepsIdleOrdersDuringAnUpgradeUpToAHardLimit() {
    cluster = new RegionsCluster(RouteCluster.keeping(1, 0));
    cluster.idleAttemptsEnd = false;
    splitInto(70);
    writeToEach(20, 1_000);
    assertEquals(20, cluster.servers.get(2L).rememberedOrders());
    writeToEach(70, 1_000);
    assertEquals(64, cluster.servers.get(2L).rememberedOrders());
  }

  @Test
  void aLeaderForgetsAbandonedOrdersHoweverFewItHas() {
    cluster = new RegionsCluster();
    splitInto(40);
    writeToEach(40, 10_000);
    assertEquals(6, cluster.servers.get(2L).rememberedOrders(), "those of the last minute");
    writeToEach(40, 0);
    assertEquals(80, cluster.wire.requests);
  }

  private static long countInMemory(List<WeakReference<LocalReplica>> replicas) {
    System.gc();
    return replicas.stream().filter(replica -> !replica.refersTo(null)).count();
  }

  @Test
  void aRouterKeepsNoReplicaOfAMergedRegion() {
    cluster = new RegionsCluster();
    List<WeakReference<LocalReplica>> merged = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      splitInto(2);
      writeToEach(2, 0);
      merged.add(new WeakReference<>(cluster.find(cluster.regionOf(key(1)).region)));
      cluster.merge(key(0), key(1));
      cluster.hear(key(0));
      writeToEach(2, 0);
    }
    assertEquals(0, countInMemory(merged));
    assertEquals(1, cluster.router.channelsOpen());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void aRouterKeepsNoReplicaThatHasMovedToAnotherStore(long formerLeader) {
    cluster = new RegionsCluster();
    splitInto(20);
    List<Long> regions = List.copyOf(cluster.regions.keySet());
    regions.forEach(region -> cluster.lead(region, formerLeader));
    writeToEach(20, 0);
    List<WeakReference<LocalReplica>> moved = regions.stream().map(region -> new WeakReference<>(cluster.find(region)))
        .toList();
    for (long region : regions) {
      cluster.find(region).leader().removed();
      cluster.destroy(region, 1);
      cluster.lead(region, 2);
    }
    cluster.time.settle();
    assertEquals(0, countInMemory(moved));
    writeToEach(20, 0);
  }

  @Test
  void aChannelThatKnowsTheLeaderStaysUntilTheRouteNamesIt() {
    splitInto(2);
    cluster.away.add(FIRST);
    cluster.lead(FIRST, 3);
    writeToEach(1, 0);
    assertEquals(2, cluster.wire.requests);
    writeToEach(1, 0);
    assertEquals(3, cluster.wire.requests);
    assertEquals(1, cluster.router.channelsOpen());
    cluster.hear(key(0));
    cluster.run(write("1.other"));
    assertEquals(0, cluster.router.channelsOpen());
  }

  @Test
  void anUnusedChannelFollowsTheLeaderThatItsRouteNames() {
    cluster = new RegionsCluster();
    splitInto(2);
    cluster.away.add(FIRST);
    writeToEach(1, 0);
    cluster.lead(FIRST, 3);
    cluster.hear(key(0));
    cluster.run(write("1.other"));
    writeToEach(1, 0);
    assertEquals(3, cluster.wire.requests);
  }

  @Test
  void aCommandGoesToTheLeaderThatAStepHasFound() {
    splitInto(2);
    cluster.away.add(FIRST);
    cluster.lead(FIRST, 3);
    cluster.router.steps().submit(write("0.step"));
    cluster.run();
    writeToEach(1, 0);
    assertEquals(3, cluster.wire.requests);
  }

  @Test
  void aRegionThatFillsTheWindowOfItsStoreDoesNotStopTheOthers() {
    RouteConfig.Limits limits = new RouteConfig.Limits(100, 1 << 20, 16_000, 2_000, 2_000, 100, 1 << 20, 8, 0);
    cluster = new RegionsCluster(RouteCluster.withLimits(RouteConfig.defaults(), limits));
    splitInto(2);
    cluster.book(FIRST, 2).held = true;
    Note[] stuck = Stream.generate(() -> write("0." + "x".repeat(200))).limit(90).toArray(Note[]::new);
    cluster.run(stuck);
    int sent = cluster.wire.requests;
    assertTrue(sent < stuck.length, sent + " requests");
    Note[] others = Stream.generate(() -> write("1." + "x".repeat(200))).limit(10).toArray(Note[]::new);
    cluster.send(others);
    assertEquals(4, cluster.wire.requests - sent, "as many as fit into a sixteenth of the window");
    cluster.time.settle();
    done(others);
    cluster.book(FIRST, 2).held = false;
    cluster.book(FIRST, 2).flush();
    cluster.time.settle();
    done(stuck);
  }
}
