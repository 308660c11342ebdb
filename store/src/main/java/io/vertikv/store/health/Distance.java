package io.vertikv.store.health;

import java.util.ArrayDeque;
import java.util.Collections;

/**
 * The round trip to one store without any wait for processors, from one sample a second.
 *
 * <p>A busy loop delays a probe by more than its mean lag. If that delay passed for distance, admission would let in more work, which would delay the next
 * probe further. So while loops lag, the least sample of a minute counts. If the distance has really grown, the window is too small to keep the loops busy, and the
 * new distance counts soon.
 */
final class Distance {
  private static final int SAMPLES_MAX = 60;
  /** After so many samples in a row without a lag, the earlier ones are dropped. */
  private static final int QUIET_SAMPLES = 5;

  private final ArrayDeque<Long> samples = new ArrayDeque<>();
  private int quietSamples;
  private long lagMillis;

  /** @param lagMillis of both stores together */
  void add(long roundTripMillis, long lagMillis) {
    samples.add(roundTripMillis);
    this.lagMillis = lagMillis;
    quietSamples = lagMillis > 0 ? 0 : Math.min(QUIET_SAMPLES, quietSamples + 1);
    while (samples.size() > (quietSamples == QUIET_SAMPLES ? QUIET_SAMPLES : SAMPLES_MAX)) samples.remove();
  }

  /** After the first sample. The lag is taken off only the last sample, since a large lag of the past would hide a real distance for a minute. */
  long millis() {
    return Math.clamp(samples.getLast() - lagMillis, 0, Collections.min(samples));
  }
}
