package io.vertikv.proof.benchmark;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.StringJoiner;

/** Readings of the number of requests that were served since a failure, beside the rate before the failure. */
final class ServedTimeline {
  private record Reading(double seconds, long served) {}

  /** A shorter window would take the burst of the waiting requests for the rate. */
  private static final double WINDOW_SECONDS = 0.5;

  private final double perSecondBefore;
  private final List<Reading> readings = new ArrayList<>(List.of(new Reading(0, 0)));

  ServedTimeline(double perSecondBefore) {
    this.perSecondBefore = perSecondBefore;
  }

  /** Both count from the failure. */
  void add(double seconds, long served) {
    readings.add(new Reading(seconds, served));
  }

  /** The end of the first window with at least half of the earlier rate; empty if there is none yet. */
  OptionalDouble secondsUntilHalf() {
    int start = 0;
    for (Reading end : readings) {
      while (start + 1 < readings.size() && end.seconds - readings.get(start + 1).seconds >= WINDOW_SECONDS) start++;
      if (end.seconds >= WINDOW_SECONDS && share(readings.get(start), end) >= 0.5)
        return OptionalDouble.of(end.seconds);
    }
    return OptionalDouble.empty();
  }

  /** The rate in each second, over the earlier rate. */
  @Override
  public String toString() {
    StringJoiner shares = new StringJoiner(" ");
    Reading start = readings.getFirst();
    for (Reading end : readings) {
      if ((long) end.seconds == (long) start.seconds) continue;
      shares.add(BenchmarkTable.text("%.2f", share(start, end)));
      start = end;
    }
    return shares.toString();
  }

  private double share(Reading start, Reading end) {
    return (end.served - start.served) / (end.seconds - start.seconds) / perSecondBefore;
  }
}
