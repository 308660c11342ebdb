package io.vertikv.placement.cluster;

import io.vertikv.placement.time.Timestamps;

/**
 * Somebody, say a backup, wants to read the state at this timestamp for a while: what was replaced after it is kept until then.
 *
 * @param untilMillis since 1970, by the clock of the placement leader: nobody has to come back to remove it
 */
public record GcBarrier(String name, long ts, long untilMillis) {
  public static final int NAME_LENGTH_MAX = 64;

  public GcBarrier {
    if (!name.matches("[A-Za-z0-9._-]{1," + NAME_LENGTH_MAX + "}"))
      throw new IllegalArgumentException("a barrier's name is 1 to " + NAME_LENGTH_MAX + " of A-Z a-z 0-9 . _ -");
    if (ts <= 0 || untilMillis <= Timestamps.millis(ts))
      throw new IllegalArgumentException("a barrier at " + ts + " that ends at " + untilMillis);
  }

  boolean standsAt(long nowMillis) { return nowMillis < untilMillis; }
}
