package io.vertikv.txn.region.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CheckScheduleTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;
  private static final long START = 20_000 * DAY;
  private static final Set<Long> REGIONS = Set.copyOf(LongStream.rangeClosed(1, 48).boxed().toList());
  private final MemoryEngine engine = new MemoryEngine();

  private CheckSchedule restarted() { return new CheckSchedule(engine, Runnable::run, DAY); }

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
}
