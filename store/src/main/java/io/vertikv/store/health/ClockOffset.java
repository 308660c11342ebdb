package io.vertikv.store.health;

/**
 * How many milliseconds a wall clock is ahead of this node's monotonic clock. It is a range, since the moment of the reading is not known: a slow
 * probe gives a wide range, but never a wrong one.
 */
record ClockOffset(long least, long most) {
  /** Of a clock that was read between these two times. */
  static ClockOffset of(long wallMillis, long fromNanos, long untilNanos) {
    return new ClockOffset(wallMillis - ClusterClock.toMillis(untilNanos),
        wallMillis - ClusterClock.toMillis(fromNanos));
  }

  /** The offset in this range that is closest to the given one. */
  long nearest(long offsetMillis) {
    return Math.clamp(offsetMillis, least, most);
  }
}
