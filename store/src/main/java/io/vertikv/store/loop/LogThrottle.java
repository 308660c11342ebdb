package io.vertikv.store.loop;

/** Lets one log line of a kind through in each interval, and counts the others. For one thread. */
public final class LogThrottle {
  private final long intervalNanos;
  private boolean logged;
  private long loggedNanos;
  private long suppressed;

  public LogThrottle(long intervalNanos) { this.intervalNanos = intervalNanos; }

  /** True: the line may be written. False: it is counted as suppressed. */
  public boolean admits(long nowNanos) {
    if (logged && nowNanos - loggedNanos < intervalNanos) {
      suppressed++;
      return false;
    }
    logged = true;
    loggedNanos = nowNanos;
    return true;
  }

  /** True: lines were suppressed, and {@link #admits} would let the next one through. */
  public boolean isSummaryDue(long nowNanos) {
    return suppressed > 0 && nowNanos - loggedNanos >= intervalNanos;
  }

  /** The end of an admitted line: how many were suppressed since the last call, or nothing. */
  public String takeSuffix() {
    long count = suppressed;
    suppressed = 0;
    return count == 0 ? "" : " (" + count + " more since the last such line)";
  }
}
