package io.vertikv.search.series;

import io.vertikv.redis.series.Aggregator;
import io.vertikv.redis.series.BucketState;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;

/**
 * The values that the series of one group have at one timestamp, reduced so far.
 *
 * <pre>
 * has value u8 | the reducer's state, if it has
 * </pre>
 */
final class GroupSample {
  private final Aggregator reducer;
  private final BucketState.Unordered state;
  private boolean hasValue;

  /** @param reducer one that REDUCE accepts */
  GroupSample(Aggregator reducer) {
    this.reducer = reducer;
    state = (BucketState.Unordered) reducer.newState();
  }

  void add(long timestamp, double value) {
    if (!reducer.takes(value)) return;
    state.add(timestamp, value);
    hasValue = true;
  }

  /** Adds what {@link #writeTo} has written. */
  void addFrom(ByteReader in) {
    if (in.u8() == 0) return;
    BucketState.Unordered other = (BucketState.Unordered) reducer.newState();
    other.readFrom(in);
    state.addAll(other);
    hasValue = true;
  }

  void writeTo(ByteWriter out) {
    out.u8(hasValue ? 1 : 0);
    if (hasValue) state.writeTo(out);
  }

  double result() {
    return hasValue || reducer == Aggregator.COUNT || reducer == Aggregator.COUNTNAN ? state.result() : Double.NaN;
  }
}
