package io.vertikv.store.health;

import io.vertikv.store.loop.Loop;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Measures once a second how late a loop runs a timer. Called by one thread, which need not be that loop's. */
public final class LoopSampler {
  /** They differ, so that the timer does not always fire at the start of a period of the container's processor quota. */
  private static final int[] DELAYS_MILLIS = {11, 23, 37, 17, 29};

  /** @param starvedMillis the lag less the processor time that the loop has used since the timer was set */
  public record Sample(int lagMillis, int starvedMillis) {}

  private final Loop loop;
  private final LongSupplier busyNanos;
  private final StallCounter stall = new StallCounter();
  private long begun;
  private volatile boolean sampling;
  private volatile Sample last = new Sample(0, 0);

  /** @param busyNanos the loop's processor time so far; called on the loop */
  public LoopSampler(Loop loop, LongSupplier busyNanos) {
    this.loop = loop;
    this.busyNanos = busyNanos;
  }

  public void everySecond() {
    stall.everySecond(sampling, begun);
    if (sampling) return;
    sampling = true;
    int delayMillis = DELAYS_MILLIS[(int) (begun++ % DELAYS_MILLIS.length)];
    loop.execute(() -> sample(delayMillis));
  }

  private void sample(int delayMillis) {
    long dueNanos = loop.nanoTime() + TimeUnit.MILLISECONDS.toNanos(delayMillis);
    long busyBefore = busyNanos.getAsLong();
    loop.schedule(delayMillis, () -> {
      long lagNanos = loop.nanoTime() - dueNanos;
      last = new Sample(millis(lagNanos), millis(lagNanos - (busyNanos.getAsLong() - busyBefore)));
      sampling = false;
    });
  }

  private static int millis(long nanos) {
    return Math.clamp(TimeUnit.NANOSECONDS.toMillis(nanos), 0, Integer.MAX_VALUE);
  }

  public Sample last() { return last; }

  /** For how long the loop has not completed a sample. */
  public int stalledSeconds() {
    return stall.seconds();
  }
}
