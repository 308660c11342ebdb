package io.vertikv.placement.host;

import java.util.HashMap;
import java.util.Map;

/** The oldest states that transactions read, by the front ends of which store: as far as the leader of this term was told. */
final class OldestReads {
  /** A store reports three times meanwhile, and at once when the leader has changed. */
  static final long SILENCE_MILLIS_MAX = 3 * StoreReporter.STORE_MILLIS;

  private record Report(long ts, long millis) {}

  private final Map<Long, Report> byStore = new HashMap<>();
  private long beganMillis;

  void begin(long nowMillis) {
    byStore.clear();
    beganMillis = nowMillis;
  }

  /** @param ts 0: it reads none */
  void heard(long store, long ts, long nowMillis) {
    byStore.values().removeIf(told -> nowMillis - told.millis > SILENCE_MILLIS_MAX);
    if (ts == 0) byStore.remove(store);
    else byStore.put(store, new Report(ts, nowMillis));
  }

  /** Long.MAX_VALUE: there is none; 0: not everybody can have spoken yet. */
  long oldest(long nowMillis) {
    if (nowMillis - beganMillis < SILENCE_MILLIS_MAX) return 0;
    return byStore.values().stream().mapToLong(Report::ts).min().orElse(Long.MAX_VALUE);
  }
}
