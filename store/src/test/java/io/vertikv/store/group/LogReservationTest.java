package io.vertikv.store.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogReservationTest {
  private final HandLoop loop = new HandLoop();
  private final LogReservation reservation = new LogReservation(loop);
  private final List<String> ran = new ArrayList<>();

  @Test
  void reservationsFollowEachOtherOneAtATimeWhileNothingIsRefused() {
    assertFalse(reservation.refuses());
    assertTrue(reservation.reserve());
    assertFalse(reservation.reserve());
    reservation.release();
    assertFalse(reservation.refuses());
    assertTrue(reservation.reserve());
  }

  @Test
  void aRefusalKeepsTheLogFreeForTheProposersNextAttempt() {
    reservation.reserve();
    assertTrue(reservation.refuses());
    reservation.release();
    loop.advance(Duration.ofNanos(LogReservation.PAUSE_NANOS).toMillis() - 1);
    assertFalse(reservation.reserve());
    assertFalse(reservation.refuses());
    loop.advance(1);
    assertTrue(reservation.reserve());
  }

  @Test
  void aTaskRunsAtOnceWhileTheLogIsFree() {
    reservation.whenFree(() -> ran.add("task"));
    assertEquals(List.of("task"), ran);
  }

  @Test
  void waitingTasksRunOnceBetweenTwoReservationsAndCauseNoPause() {
    reservation.reserve();
    reservation.whenFree(() -> ran.add("first"));
    reservation.whenFree(() -> ran.add(reservation.refuses() ? "refused" : "second"));
    loop.run();
    reservation.release();
    assertEquals(List.of(), ran, "the group may be in the middle of a turn");
    assertFalse(reservation.reserve());

    reservation.release();
    loop.run();
    assertEquals(List.of("first", "second"), ran);
    assertTrue(reservation.reserve());
  }
}
