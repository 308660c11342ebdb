package io.vertikv.redis.series;

import io.vertikv.store.bytes.MalformedBytes;

/** The functions of AGGREGATION, of compaction rules and of REDUCE. */
public enum Aggregator {
  MIN(1), MAX(2), SUM(3), AVG(4), COUNT(5), FIRST(6), LAST(7), RANGE(8), STD_P(9), STD_S(10), VAR_P(11), VAR_S(12),
  TWA(13), COUNTNAN(14), COUNTALL(15);

  /** On disk, and in Redis' form. */
  final int code;

  Aggregator(int code) { this.code = code; }

  /** In any case; null: there is none. */
  public static Aggregator named(String name) {
    for (Aggregator each : values()) if (each.text().equalsIgnoreCase(name)) return each;
    return null;
  }

  static Aggregator ofCode(long code) {
    for (Aggregator each : values()) if (each.code == code) return each;
    throw new MalformedBytes("aggregator " + code);
  }

  /** In upper case. */
  public String text() { return name().replace('_', '.'); }

  /** Whether the value counts. Most functions skip NaN. */
  public boolean takes(double value) {
    return this == COUNTALL || Double.isNaN(value) == (this == COUNTNAN);
  }

  /** An empty one, for ascending times. */
  public BucketState newState() { return newState(false); }

  BucketState newState(boolean reverse) {
    return switch (this) {
      case MIN, MAX, RANGE -> new BucketState.Extremes(this);
      case SUM -> new BucketState.Sum(false);
      case COUNT, COUNTNAN, COUNTALL -> new BucketState.Sum(true);
      case AVG -> new BucketState.Mean();
      case FIRST -> new BucketState.First();
      case LAST -> new BucketState.Last();
      case STD_P, STD_S, VAR_P, VAR_S -> new BucketState.Moments(this);
      case TWA -> new TimeWeighted(reverse);
    };
  }
}
