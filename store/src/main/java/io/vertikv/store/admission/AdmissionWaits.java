package io.vertikv.store.admission;

import java.util.concurrent.atomic.LongAdder;

/** Counts the waits for admission of one process, in all protocols. Never reset. Any thread. */
public final class AdmissionWaits {
  private final LongAdder waiting = new LongAdder();
  private final LongAdder ended = new LongAdder();
  private final LongAdder nanos = new LongAdder();

  public void begin() { waiting.increment(); }

  public void end(long waitNanos) {
    ended.increment();
    nanos.add(waitNanos);
    waiting.decrement();
  }

  /** The connections that wait at present. */
  public long waiting() { return waiting.sum(); }

  public long ended() { return ended.sum(); }

  /** The time of the waits that have ended. */
  public long nanos() { return nanos.sum(); }
}
