package io.vertikv.proof.sim.crowd;

import io.vertikv.proof.sim.kernel.SimScheduler;
import java.util.List;

/** The virtual times from requests to their replies. */
record ReplyTimes(List<Long> sortedNanos) {
  private static final int PERCENT = 100;

  static ReplyTimes of(List<Long> nanos) { return new ReplyTimes(nanos.stream().sorted().toList()); }

  /** 0 if there was no request. */
  double percentileMillis(int percent) {
    if (sortedNanos.isEmpty()) return 0;
    return (double) sortedNanos.get(Math.ceilDiv(sortedNanos.size() * percent, PERCENT) - 1) / SimScheduler.MILLI;
  }

  double maxMillis() { return percentileMillis(PERCENT); }
}
