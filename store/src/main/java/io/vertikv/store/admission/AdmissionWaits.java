package io.vertikv.store.admission;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts the waits for admission of one process, in all protocols. Never reset. Any thread. */
public final class AdmissionWaits {
  private final Map<String, Integer> waiting = new ConcurrentHashMap<>();
  private final LongAdder ended = new LongAdder();
  private final LongAdder nanos = new LongAdder();

  public void begin(String user) { waiting.merge(user, 1, Integer::sum); }

  public void end(String user, long waitNanos) {
    ended.increment();
    nanos.add(waitNanos);
    waiting.computeIfPresent(user, (_, count) -> count == 1 ? null : count - 1);
  }

  /** The connections that wait at present. */
  public long waiting() {
    return waiting.values().stream().mapToLong(Integer::longValue).sum();
  }

  /** The waiting connections of each user who has some. */
  public Map<String, Integer> byUser() {
    return Map.copyOf(waiting);
  }

  public long ended() { return ended.sum(); }

  /** The time of the waits that have ended. */
  public long nanos() { return nanos.sum(); }
}
