package io.vertikv.redis.series;

import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;

/**
 * A compaction rule with its open bucket, in the header of its source.
 *
 * <pre>
 * destination sized | id varint | aggregator u8 | duration varint | alignment varint | open bucket + 1 varint | has samples u8 | {@link BucketState}
 * </pre>
 */
final class Rule {
  /** In place of the open bucket: no sample has come since the rule was created. */
  static final long NONE = -1;

  final Aggregator aggregator;
  final Buckets buckets;
  Slice destination;
  /** Changes when the rule gets a destination, so that the change feed can tell it from an earlier rule with the same arguments. */
  long id;
  long openBucket = NONE;
  /** A sample that the aggregator takes was appended to the open bucket. */
  boolean hasSamples;
  BucketState state;

  Rule(Slice destination, long id, Aggregator aggregator, Buckets buckets) {
    this.destination = destination;
    this.id = id;
    this.aggregator = aggregator;
    this.buckets = buckets;
    state = aggregator.newState();
  }

  boolean isClosedBy(long time) { return openBucket != NONE && buckets.firstOf(time) > openBucket; }

  /** Takes the source's newest sample. Returns the sample for the destination; null: there is none. */
  Sample append(long time, double value) {
    boolean counts = aggregator.takes(value);
    boolean closes = isClosedBy(time);
    Sample closed = closes ? close(time, value, counts) : null;
    if (closes || openBucket == NONE) {
      openBucket = buckets.firstOf(time);
      state.bound(openBucket, buckets.endOf(time));
    }
    if (counts) state.add(time, value);
    hasSamples |= counts;
    return closed;
  }

  private Sample close(long time, double value, boolean counts) {
    if (counts) state.leaveTo(time, value);
    Sample closed = hasSamples && state.hasResult() ? new Sample(openBucket, state.result()) : null;
    if (hasSamples) state.carryOver();
    else state.reset();
    hasSamples = false;
    return closed;
  }

  void writeTo(ByteWriter out) {
    out.sized(destination.toByteArray()).varint(id).u8(aggregator.code).varint(buckets.duration())
        .varint(buckets.alignment()).varint(openBucket + 1).u8(hasSamples ? 1 : 0);
    state.write(new BucketState.StateOutput(real -> out.u64(Double.doubleToLongBits(real)), out::varint));
  }

  static Rule readFrom(ByteReader in) {
    Rule rule = new Rule(Slice.of(in.sized()), in.varint(), Aggregator.ofCode(in.u8()),
        new Buckets(in.varint(), in.varint()));
    rule.openBucket = in.varint() - 1;
    rule.hasSamples = in.u8() != 0;
    rule.state.read(new BucketState.StateInput(() -> Double.longBitsToDouble(in.u64()), in::varint));
    return rule.checked();
  }

  /** @throws MalformedBytes no command could have made this rule */
  Rule checked() {
    if (buckets.duration() <= 0 || buckets.alignment() < 0 || openBucket < NONE)
      throw new MalformedBytes("a compaction rule is out of range");
    return this;
  }
}
