package io.vertikv.redis.series;

/** Divides time into buckets of one duration, one of which starts at the alignment. The first bucket may start before 0. */
record Buckets(long duration, long alignment) {
  long startOf(long time) { return time - Math.floorMod(time - alignment, duration); }

  /** The timestamp of the bucket that has the time. */
  long firstOf(long time) { return Math.max(0, startOf(time)); }

  /** The last time in the bucket that has the time. */
  long lastOf(long time) {
    return plus(startOf(time), duration - 1);
  }

  /** The start of the next bucket. */
  long endOf(long time) { return plus(startOf(time), duration); }

  /** At most the largest timestamp. */
  static long plus(long time, long span) {
    return time > Long.MAX_VALUE - span ? Long.MAX_VALUE : time + span;
  }
}
