package io.vertikv.proof.sim.crowd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.crowd.Crowd.Leaders;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.profile.ClusterSize;
import io.vertikv.proof.sim.profile.Hardware;
import io.vertikv.resp.session.stats.Statistics;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class CrowdTest {
  private static final int REGIONS = 16;
  /** With so many, writers go to one coordinator only after conflicts. */
  private static final int MANY_REGIONS = 100;
  /** On a processor that is so much slower, a client is as much load as so many clients are for a server. */
  private static final int SLOWDOWN = 10;
  private static final int FEW = 12;
  private static final int MANY = 300;
  private static final int CROWD = 1_500;
  private static final long SETTLING_MILLIS = 1_500;
  private static final long DISK_BYTES_PER_SECOND = 200 << 20;
  private static final long SYNC_NANOS = 500 * SimScheduler.MICRO;
  private static final long WARM_UP_MILLIS = 400;
  private static final long MEASURED_MILLIS = 800;
  private static final Hardware USUAL = processor(2, SLOWDOWN);

  private static Hardware processor(int cores, int slowdown) {
    return new Hardware(cores, slowdown, DISK_BYTES_PER_SECOND, SYNC_NANOS);
  }

  private static CrowdFigures measure(Hardware hardware, Leaders leaders, CrowdLoad load, int clients) {
    try (Crowd crowd = new Crowd(hardware, REGIONS, leaders)) {
      crowd.join(load, clients);
      crowd.run(WARM_UP_MILLIS);
      return crowd.run(MEASURED_MILLIS);
    }
  }

  private static void assertRatio(double least, double most, CrowdFigures figures, CrowdFigures base) {
    double ratio = figures.servedPerSecond() / base.servedPerSecond();
    assertTrue(ratio >= least && ratio <= most, () -> ratio + " is the ratio of\n" + figures + "\n" + base);
  }

  @ParameterizedTest
  @EnumSource
  void aFewClientsAreServedWithoutErrorsOrElections(CrowdLoad load) {
    CrowdFigures few = measure(USUAL, Leaders.SPREAD, load, FEW);
    assertTrue(few.servedPerSecond() > 100, few::toString);
    assertEquals(Map.of(), few.errors());
    assertEquals(0, few.leaderChanges());
  }

  @ParameterizedTest
  @EnumSource
  void twiceTheClientsOfASaturatedClusterGetAboutAsManySetsServed(Leaders leaders) {
    CrowdFigures many = measure(USUAL, leaders, CrowdLoad.SETS, MANY);
    CrowdFigures more = measure(USUAL, leaders, CrowdLoad.SETS, 2 * MANY);
    assertRatio(0.9, 1.3, more, many);
    assertTrue(more.busiestShare() > 0.7 && more.busiestShare() <= 1, more::toString);
    assertEquals(Map.of(), more.errors());
    assertEquals(0, more.leaderChanges());
  }

  @ParameterizedTest
  @CsvSource({"PIPELINED_SETS, GATHERED", "MSETS, GATHERED", "MSETS, SPREAD", "HOT_SCRIPTS, SPREAD"})
  void aCrowdGetsAsMuchServedAsFewClientsAndAModestClientDoesNotWaitWithIt(CrowdLoad load, Leaders leaders) {
    CrowdFigures few = measureSettled(leaders, load, 4 * FEW);
    CrowdFigures crowded = measureSettled(leaders, load, CROWD);
    assertRatio(0.8, Double.MAX_VALUE, crowded, few);
    assertEquals(Map.of(), crowded.errors());
    assertEquals(0, crowded.leaderChanges());
    assertTrue(3 * crowded.modestSets().percentileMillis(50) < crowded.crowd().percentileMillis(50), crowded::toString);
  }

  /** Each node coordinates its own clients here, so nearly all batches share a key with another one. */
  @Test
  void aCrowdOnSixStoresGetsAsMuchServedAsFewClients() {
    CrowdFigures few = measureApart(new ClusterSize(6, MANY_REGIONS), 0, CrowdLoad.MSETS, 4 * FEW, 2_000);
    CrowdFigures crowded = measureApart(new ClusterSize(6, MANY_REGIONS), 0, CrowdLoad.MSETS, CROWD, 2_000);
    assertRatio(1, Double.MAX_VALUE, crowded, few);
    assertEquals(Map.of(), crowded.errors());
  }

  @ParameterizedTest
  @EnumSource(names = {"MSETS", "SCRIPTS", "HOT_SCRIPTS"})
  void aCrowdOnDistantStoresGetsAsMuchServedAsFewClients(CrowdLoad load) {
    CrowdFigures few = measureApart(new ClusterSize(3, REGIONS), 20, load, 4 * FEW, 6_000);
    CrowdFigures crowded = measureApart(new ClusterSize(3, REGIONS), 20, load, CROWD, 6_000);
    assertRatio(1, Double.MAX_VALUE, crowded, few);
    assertEquals(Map.of(), crowded.errors());
  }

  /** The leaders of the hot keys would each coordinate some of the scripts, and take turns by locks. */
  @Test
  void scriptsOnHotKeysGetOneCoordinatorAlsoWithManyRegions() {
    assertRatio(0.8, Double.MAX_VALUE,
        measureApart(new ClusterSize(3, MANY_REGIONS), 0, CrowdLoad.HOT_SCRIPTS, 4 * FEW, 2_000),
        measureApart(new ClusterSize(3, REGIONS), 0, CrowdLoad.HOT_SCRIPTS, 4 * FEW, 2_000));
  }

  /** With spread leaders. The load settles for as long as it is measured. */
  private static CrowdFigures measureApart(ClusterSize size, long distanceMillis, CrowdLoad load, int clients,
      long millis) {
    try (Crowd crowd = new Crowd(USUAL, size, distanceMillis)) {
      crowd.join(load, clients);
      crowd.run(millis);
      return crowd.run(millis);
    }
  }

  private static CrowdFigures measureSettled(Leaders leaders, CrowdLoad load, int clients) {
    try (Crowd crowd = new Crowd(USUAL, REGIONS, leaders)) {
      crowd.join(load, clients);
      crowd.run(SETTLING_MILLIS);
      return crowd.run(MEASURED_MILLIS);
    }
  }

  @Test
  void theWaitingCommandsOfACrowdThatHasGoneAreDropped() {
    try (Crowd crowd = new Crowd(USUAL, REGIONS, Leaders.GATHERED)) {
      crowd.join(CrowdLoad.PIPELINED_SETS, CROWD);
      crowd.run(SETTLING_MILLIS);
      assertTrue(sum(crowd, front -> front.admission().waiting()) > CROWD / 2);
      long commandsBefore = sum(crowd, Statistics::commands);
      crowd.leave();
      crowd.run(1_000);
      assertEquals(0, sum(crowd, front -> front.admission().waiting()));
      assertTrue(sum(crowd, Statistics::commands) - commandsBefore < 2 * CROWD, "most of 16 for each client have run");
    }
  }

  @Test
  void clientsThatTimeOutAreDroppedAndThoseThatCloseTheirSendingSidesAtOnceAreServed() {
    try (Crowd crowd = new Crowd(USUAL, REGIONS, Leaders.GATHERED)) {
      crowd.join(CrowdLoad.PIPELINED_SETS, CROWD);
      crowd.run(SETTLING_MILLIS);
      crowd.endInputs();
      crowd.run(1_000);
      assertEquals(0, sum(crowd, front -> front.admission().waiting()));

      crowd.join(CrowdLoad.PIPELINED_SETS, MANY);
      crowd.endInputs();
      CrowdFigures figures = crowd.run(4_000);
      assertEquals(Map.of(), figures.errors());
      assertEquals(16 * MANY / 4.0, figures.servedPerSecond(), 1);
    }
  }

  /** Writers that have waited for the lock would otherwise take a round each, and keep all later ones late. */
  @ParameterizedTest
  @EnumSource(names = {"HOT_SCRIPTS", "PIPELINED_HOT_SCRIPTS"})
  void aCrowdOnHotKeysHasItsRateAgainSoonAfterOneKeyWasLocked(CrowdLoad load) {
    try (Crowd crowd = new Crowd(USUAL, MANY_REGIONS, Leaders.SPREAD)) {
      crowd.join(load, MANY);
      crowd.run(1_000);
      CrowdFigures before = crowd.run(1_000);
      crowd.holdLock("hot:3", 600);
      assertEquals(Map.of(), crowd.run(2_000).errors());
      assertRatio(0.8, Double.MAX_VALUE, crowd.run(1_000), before);
    }
  }

  /** The first batches take seconds here, and lose conflicts after their members' deadlines. */
  @Test
  void aSuddenCrowdOnVerySlowStoresGetsNoErrors() {
    try (Crowd crowd = new Crowd(processor(2, 4 * SLOWDOWN), MANY_REGIONS, Leaders.SPREAD)) {
      crowd.join(CrowdLoad.MSETS, 2 * MANY);
      CrowdFigures figures = crowd.run(15_000);
      assertEquals(Map.of(), figures.errors());
      assertTrue(figures.servedPerSecond() > 40, figures::toString);
    }
  }

  private static long sum(Crowd crowd, ToLongFunction<Statistics> figure) {
    return crowd.cluster().nodes().stream().map(node -> node.store().front().statistics()).mapToLong(figure).sum();
  }

  /** The ratio may exceed two, because ticks and heartbeats take their time at any load. */
  @Test
  void twiceTheProcessorServesAboutTwiceAsMuch() {
    CrowdFigures base = measure(processor(1, SLOWDOWN), Leaders.GATHERED, CrowdLoad.SETS, MANY);
    assertRatio(1.6, 2.7, measure(processor(1, SLOWDOWN / 2), Leaders.GATHERED, CrowdLoad.SETS, MANY), base);
    assertRatio(1.6, 2.7, measure(processor(2, SLOWDOWN), Leaders.GATHERED, CrowdLoad.SETS, MANY), base);
  }

  @Test
  void twiceTheBandwidthOfASaturatedDiskServesAboutTwiceAsMuch() {
    assertRatio(1.6, 2.7, measureDisk(512 << 10), measureDisk(256 << 10));
  }

  /** The engine writes seldom and much, so a short period may have none of its writes. */
  private static CrowdFigures measureDisk(long bytesPerSecond) {
    try (Crowd crowd = new Crowd(new Hardware(2, 1, bytesPerSecond, SYNC_NANOS), REGIONS, Leaders.GATHERED)) {
      crowd.join(CrowdLoad.SETS, MANY);
      crowd.run(2_000);
      return crowd.run(18_000);
    }
  }

  @Test
  void theModestClientIsFastAgainWithinASecondOfTheCrowdsEnd() {
    try (Crowd crowd = new Crowd(USUAL, REGIONS, Leaders.SPREAD)) {
      double beforeMillis = crowd.run(MEASURED_MILLIS).modestSets().maxMillis();
      crowd.join(CrowdLoad.PIPELINED_SETS, MANY);
      assertTrue(crowd.run(MEASURED_MILLIS).servedPerSecond() > 0);
      crowd.leave();
      crowd.run(1_000);
      CrowdFigures after = crowd.run(MEASURED_MILLIS);
      assertTrue(after.modestSets().maxMillis() < 2 * beforeMillis,
          () -> beforeMillis + " ms before, and then " + after);
    }
  }

  @Test
  void theFiguresShowAStoreThatCrashes() {
    try (Crowd crowd = new Crowd(USUAL, REGIONS, Leaders.SPREAD)) {
      crowd.join(CrowdLoad.SETS, FEW);
      crowd.run(WARM_UP_MILLIS);
      crowd.cluster().crash(crowd.cluster().node(2), false);
      CrowdFigures figures = crowd.run(3_000);
      assertTrue(figures.leaderChanges() >= REGIONS / 3, figures::toString);
      assertTrue(figures.errors().containsKey("DISCONNECTED"), figures::toString);
    }
  }

  @Test
  void aCrowdDoesTheSameAgain() {
    assertEquals(measure(USUAL, Leaders.SPREAD, CrowdLoad.HOT_SCRIPTS, FEW),
        measure(USUAL, Leaders.SPREAD, CrowdLoad.HOT_SCRIPTS, FEW));
  }
}
