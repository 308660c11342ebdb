package io.vertikv.txn.region.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.region.RegionEpoch;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckScheduleTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;
  private static final long START = 20_000 * DAY;
  private static final Set<Long> REGIONS = Set.copyOf(LongStream.rangeClosed(1, 48).boxed().toList());
  private final MemoryEngine engine = new MemoryEngine();

  private final CheckRecords records = new CheckRecords(engine, Runnable::run);

  private CheckSchedule restarted() { return new CheckSchedule(records, DAY, _ -> ComparedRegions.Need.CHANGED); }

  /** Returns the regions that it checks, at most one in a minute. */
  private static List<Long> run(CheckSchedule schedule, long from, long millis, boolean leads) {
    List<Long> checked = new ArrayList<>();
    for (long now = from; now < from + millis; now += MINUTE) {
      long region = schedule.next(now, () -> REGIONS, _ -> leads);
      if (region == 0) continue;
      schedule.wasRead(region, true);
      checked.add(region);
    }
    return checked;
  }

  @Test
  void afterAQuietHourEachRegionIsCheckedOnceADayAndNotAllTogether() {
    CheckSchedule schedule = restarted();
    assertEquals(List.of(), run(schedule, START, HOUR + 1, true));
    assertEquals("01" + "%016x".formatted(START + HOUR),
        HexFormat.of().formatHex(engine.get(Family.META, new byte[]{'k'}, ReadTier.DISK)));
    List<Long> all = new ArrayList<>();
    for (int hour = 1; hour <= 24; hour++) {
      List<Long> some = run(schedule, START + hour * HOUR + MINUTE, HOUR, true);
      assertTrue(some.size() <= 4, some::toString);
      all.addAll(some);
    }
    assertEquals(REGIONS.stream().sorted().toList(), all.stream().sorted().toList());
  }

  @Test
  void aStoreThatRunsForTenMinutesAtATimeChecksAllRegions() {
    run(restarted(), START, 10 * MINUTE, true);
    Set<Long> checked = new HashSet<>();
    for (int life = 0; life < 6; life++)
      checked.addAll(run(restarted(), START + 2 * DAY + life * HOUR, 10 * MINUTE, true));
    assertEquals(REGIONS, checked);
  }

  @Test
  void aNewLeaderChecksWhatTheOldOneHasNot() {
    CheckSchedule schedule = restarted();
    assertEquals(List.of(), run(schedule, START, DAY + HOUR + 1, false));
    for (long region : REGIONS) if (region != 7) schedule.wasRead(region, false);
    assertEquals(List.of(7L), run(schedule, START + DAY + HOUR, 1, true));
  }

  @Test
  void tenThousandRegionsAreListedOnceAMinuteAndAllChecked() {
    Set<Long> regions = Set.copyOf(LongStream.rangeClosed(1, 10_000).boxed().toList());
    CheckSchedule schedule = restarted();
    schedule.next(START, () -> regions, _ -> true);
    AtomicInteger listings = new AtomicInteger();
    Set<Long> checked = new HashSet<>();
    for (long now = START + 2 * DAY; now < START + 2 * DAY + 3 * HOUR; now += 1_000) {
      long region = schedule.next(now, () -> {
        listings.incrementAndGet();
        return regions;
      }, _ -> true);
      schedule.wasRead(region, true);
      if (region != 0) checked.add(region);
    }
    assertEquals(regions, checked);
    assertEquals(3 * HOUR / MINUTE, listings.get());
  }

  @Test
  void aClockThatWasAheadDoesNotStopTheChecks() {
    run(restarted(), START + 365 * DAY, HOUR, true);
    assertEquals(REGIONS, Set.copyOf(run(restarted(), START, DAY + 2 * HOUR, true)));
  }

  @Test
  void aRetryByAClockThatWasAheadDoesNotStopTheChecksOfItsRegion() {
    CheckSchedule schedule = restarted();
    run(schedule, START, 2 * HOUR, true);
    schedule.retry(7, START + 365 * DAY);
    assertTrue(run(schedule, START + 2 * HOUR, 2 * HOUR, true).contains(7L));
  }

  /** Returns the regions that a newly started store compares in a day, if those up to {@code written} are written each day. */
  private List<Long> day(int day, Set<Long> regions, long written) {
    long start = START + day * DAY;
    LongFunction<Long> rowsTs = region -> region <= written ? day : 0L;
    ComparedRegions compared = new ComparedRegions(records, 28 * DAY);
    CheckSchedule schedule = new CheckSchedule(records, DAY,
        region -> compared.need(region, RegionEpoch.FIRST, rowsTs.apply(region), start));
    List<Long> checked = new ArrayList<>();
    for (long region; (region = schedule.next(start, () -> regions, _ -> true)) != 0;) {
      schedule.wasRead(region, true);
      compared.wasEqual(region, RegionEpoch.FIRST, rowsTs.apply(region), start);
      checked.add(region);
    }
    return checked;
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 5_000})
  void unchangedRegionsAreComparedOnceInFourWeeksAndAfterTheChangedOnes(int count) {
    Set<Long> regions = Set.copyOf(LongStream.rangeClosed(1, count).boxed().toList());
    Set<Long> written = Set.of(1L, 2L, 3L);
    day(0, regions, 3);
    assertEquals(regions, Set.copyOf(day(2, regions, 3)));
    for (int day = 4; day < 30; day += 5) assertEquals(written, Set.copyOf(day(day, regions, 3)));
    List<Long> all = day(31, regions, 3);
    assertEquals(regions, Set.copyOf(all));
    assertEquals(written, Set.copyOf(all.subList(0, 3)));
  }

  @Test
  void aNewEpochIsAChangeAndARegionThatLeftIsForgotten() {
    ComparedRegions compared = new ComparedRegions(records, DAY);
    compared.wasEqual(7, new RegionEpoch(1, 2), 3, 4);
    assertEquals("01" + "%016x".repeat(4).formatted(1, 2, 3, 4), HexFormat.of()
        .formatHex(engine.get(Family.META, HexFormat.of().parseHex("6b72" + "%016x".formatted(7)), ReadTier.DISK)));
    assertEquals(ComparedRegions.Need.NONE, compared.need(7, new RegionEpoch(1, 2), 3, 4));
    assertEquals(ComparedRegions.Need.CHANGED, compared.need(7, new RegionEpoch(1, 3), 3, 4));
    compared.keepOnly(Set.of(8L));
    assertEquals(ComparedRegions.Need.CHANGED, new ComparedRegions(records, DAY).need(7, new RegionEpoch(1, 2), 3, 4));
  }

  @Test
  void theRateFollowsTheDataUnlessItIsConfigured() {
    long terabytes = 2L << 40;
    CheckRate auto = new CheckRate(CheckConfig.of(DAY, 0));
    assertEquals(16 << 20, auto.ofComparisons());
    auto.storeHas(terabytes);
    assertEquals(DAY / 2, 1e3 * terabytes / auto.ofComparisons(), 10.0);
    assertEquals(7 * DAY / 2, 1e3 * terabytes / auto.ofScrub(terabytes), 100.0);
    auto.replicaRead(100L << 30, 300L << 30);
    assertEquals(DAY / 2, 3e3 * terabytes / auto.ofComparisons(), DAY / 200.0, "compressed");
    CheckRate configured = new CheckRate(CheckConfig.of(DAY, 1 << 20));
    configured.storeHas(terabytes);
    assertEquals(1 << 20, configured.ofComparisons() + configured.ofScrub(terabytes));
  }
}
