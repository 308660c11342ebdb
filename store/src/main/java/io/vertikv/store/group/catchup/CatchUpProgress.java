package io.vertikv.store.group.catchup;

import java.util.Locale;

/**
 * How far this store is in catching up.
 *
 * @param secondsLeft at the recent rate; {@link #UNKNOWN} while the lag does not shrink
 */
public record CatchUpProgress(StoreLag lag, long secondsLeft) {
  public static final long UNKNOWN = -1;
  public static final CatchUpProgress DONE = new CatchUpProgress(StoreLag.NONE, 0);
  private static final int MIB = 1 << 20;
  private static final int MINUTE = 60;

  public boolean isDone() { return lag.regions() == 0; }

  /** Such as {@code 12 regions (2 by snapshot), 340 MiB, about 25 s left}; empty if nothing is lacking. */
  public String text() {
    if (isDone()) return "";
    return String.format(Locale.ROOT, "%,d %s%s, %,d MiB, %s", lag.regions(), lag.regions() == 1 ? "region" : "regions",
        lag.snapshots() == 0 ? "" : " (" + lag.snapshots() + " by snapshot)", Math.ceilDiv(lag.bytes(), MIB),
        timeLeft());
  }

  private String timeLeft() {
    if (secondsLeft == UNKNOWN) return "time left unknown";
    return "about " + (secondsLeft < 2 * MINUTE ? secondsLeft + " s" : secondsLeft / MINUTE + " min") + " left";
  }
}
