package io.vertikv.search.pipeline;

import io.vertikv.search.expression.RowValue;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.Collection;
import java.util.TreeMap;

/**
 * QUANTILE. It counts each number exactly until there are too many different ones. Then it drops low bits of all numbers, as few as are needed,
 * so its size is bounded and its state depends only on the numbers. A bucket answers with its least number.
 */
final class QuantileHistogram implements ReducerState {
  static final int BUCKETS_MAX = 4096;

  private record Bucket(double least, long count) {
    Bucket with(Bucket other) { return new Bucket(Math.min(least, other.least), count + other.count); }
  }

  private final int slot;
  private final double share;
  private final QueryBudget budget;
  private TreeMap<Long, Bucket> buckets = new TreeMap<>();
  private int droppedBits;
  private int chargedBuckets;

  QuantileHistogram(int slot, double share, QueryBudget budget) {
    this.slot = slot;
    this.share = share;
    this.budget = budget;
  }

  @Override
  public void add(PipelineRow row) {
    for (RowValue item : ReducerState.itemsOf(row.get(slot))) {
      double number = item.number().orElse(Double.NaN);
      if (!Double.isNaN(number)) add(new Bucket(number, 1));
    }
  }

  private void add(Bucket bucket) {
    if (buckets.size() == chargedBuckets) {
      budget.keep(HEAP_BYTES);
      chargedBuckets++;
    }
    put(bucket);
    while (buckets.size() > BUCKETS_MAX) coarsen(droppedBits + 1);
  }

  private void put(Bucket bucket) {
    budget.spend(1);
    long bits = Double.doubleToLongBits(bucket.least);
    long inNumericOrder = bits < 0 ? bits ^ Long.MAX_VALUE : bits;
    buckets.merge(inNumericOrder >> droppedBits, bucket, Bucket::with);
  }

  private void coarsen(int bits) {
    Collection<Bucket> finer = buckets.values();
    droppedBits = bits;
    buckets = new TreeMap<>();
    finer.forEach(this::put);
  }

  @Override
  public void write(ByteWriter out) {
    out.u8(droppedBits).varint(buckets.size());
    for (Bucket bucket : buckets.values()) {
      RowValueCodec.writeNumber(bucket.least, out);
      out.varint(bucket.count);
    }
  }

  @Override
  public void merge(ByteReader in) {
    int theirBits = in.u8();
    if (theirBits > droppedBits) coarsen(theirBits);
    for (int left = in.count(); left > 0; left--) add(new Bucket(RowValueCodec.readNumber(in), in.varint()));
  }

  @Override
  public RowValue result() {
    long rank = (long) Math.ceil(share * buckets.values().stream().mapToLong(Bucket::count).sum());
    for (Bucket bucket : buckets.values()) {
      rank -= bucket.count;
      if (rank <= 0) return RowValue.of(bucket.least);
    }
    return RowValue.of(Double.NaN);
  }
}
