package io.vertikv.txn.coordinate;

import io.vertikv.placement.time.Timestamps;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** At which timestamps the open transactions of this process read: their states must not be collected. Any thread. */
public final class ReadTimestamps {
  /** Whoever reads for longer holds nobody's disk any more, and is told so when what it reads has gone. */
  static final long HELD_MILLIS_MAX = 3_600_000;

  /** Timestamps with how many read there. */
  private final ConcurrentSkipListMap<Long, Integer> readers = new ConcurrentSkipListMap<>();

  void begin(long ts) { readers.merge(ts, 1, Integer::sum); }

  void end(long ts) { readers.computeIfPresent(ts, (moment, count) -> count == 1 ? null : count - 1); }

  /** 0: there is none. */
  public long oldest(long nowMillis) {
    Map.Entry<Long, Integer> oldest = readers.ceilingEntry(Timestamps.of(Math.max(0, nowMillis - HELD_MILLIS_MAX), 0));
    return oldest == null ? 0 : oldest.getKey();
  }
}
