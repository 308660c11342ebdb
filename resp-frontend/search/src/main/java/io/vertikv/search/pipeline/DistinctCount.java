package io.vertikv.search.pipeline;

import io.vertikv.search.expression.RowValue;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.TreeSet;

/**
 * COUNT_DISTINCT and COUNT_DISTINCTISH. It keeps the lowest hashes of the values. While all fit, their number is the result; after that, the
 * greatest of them gives an estimate (Bar-Yossef and others, 2002).
 */
final class DistinctCount implements ReducerState {
  /** For a standard error of about 3 %. */
  static final int ESTIMATE_HASHES = 1024;

  private final int slot;
  private final int hashesMax;
  private final QueryBudget budget;
  private final TreeSet<Long> hashes = new TreeSet<>();

  DistinctCount(int slot, int hashesMax, QueryBudget budget) {
    this.slot = slot;
    this.hashesMax = hashesMax;
    this.budget = budget;
  }

  @Override
  public void add(PipelineRow row) {
    RowValue value = row.get(slot);
    if (value != null && !(value.plain() instanceof RowValue.Null)) add(RowValueCodec.hash(value) >>> 1);
  }

  private void add(long hash) {
    budget.spend(1);
    if (hashes.contains(hash)) return;
    if (hashes.size() < hashesMax) budget.keep(HEAP_BYTES);
    hashes.add(hash);
    if (hashes.size() > hashesMax) hashes.pollLast();
  }

  @Override
  public void write(ByteWriter out) {
    out.varint(hashes.size());
    hashes.forEach(out::u64);
  }

  @Override
  public void merge(ByteReader in) {
    for (int left = in.count(); left > 0; left--) add(in.u64());
  }

  @Override
  public RowValue result() {
    return RowValue.of(hashes.size() < hashesMax ? hashes.size() : Math.rint((hashesMax - 1) * 0x1p63 / hashes.last()));
  }
}
