package io.vertikv.placement.tso;

import java.util.function.LongConsumer;

/** One need of a timestamp, from when it arises to when it is met, by the rules of {@link TimestampSource}; on its loop. */
public final class TimestampRequest implements Runnable {
  private final TimestampSource source;
  private final LongConsumer told;

  private TimestampRequest(TimestampSource source, LongConsumer told) {
    this.source = source;
    this.told = told;
  }

  /** @param told a timestamp greater than all that were given out before this call */
  public static void of(TimestampSource source, LongConsumer told) {
    new TimestampRequest(source, told).run();
  }

  @Override
  public void run() {
    long ts = source.next();
    if (ts == 0) source.whenAvailable(this);
    else told.accept(ts);
  }
}
