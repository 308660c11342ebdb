package io.vertikv.search.pipeline;

import io.vertikv.redis.type.sketch.MurmurHash;
import io.vertikv.search.expression.RowValue;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** The reducers that return values of their rows. */
final class ValueStates {
  private ValueStates() {}

  /** TOLIST: each value once, in ascending order. */
  static final class Distinct implements ReducerState {
    private final int slot;
    private final QueryBudget budget;
    private final TreeSet<RowValue> values = new TreeSet<>(RowOrder::compareValues);

    Distinct(int slot, QueryBudget budget) {
      this.slot = slot;
      this.budget = budget;
    }

    @Override
    public void add(PipelineRow row) { addItems(row.get(slot)); }

    private void addItems(RowValue list) {
      for (RowValue item : ReducerState.itemsOf(list)) {
        budget.spend(1);
        if (values.contains(item)) continue;
        budget.keep(HEAP_BYTES + item.heapBytes());
        values.add(item.plain());
      }
    }

    @Override
    public void write(ByteWriter out) { RowValueCodec.write(result(), out); }

    @Override
    public void merge(ByteReader in) { addItems(RowValueCodec.read(in)); }

    @Override
    public RowValue result() { return new RowValue.Items(List.copyOf(values)); }
  }

  /** FIRST_VALUE. It keeps a row of two slots: the result, and what it is sorted by. */
  static final class First implements ReducerState {
    private static final int RESULT = 0;
    private static final int CRITERION = 1;
    private static final int WIDTH = 2;

    private final List<Integer> slots;
    private final RowOrder order;
    private final QueryBudget budget;
    private PipelineRow first;

    /** @param slots of the result, and perhaps of the property after BY */
    First(List<Integer> slots, boolean descending, QueryBudget budget) {
      this.slots = slots;
      this.order = RowOrder.by(CRITERION, descending);
      this.budget = budget;
    }

    @Override
    public void add(PipelineRow row) {
      RowValue criterion = slots.size() > CRITERION ? row.get(slots.get(CRITERION)) : null;
      boolean comesLast = criterion == null || criterion.plain() instanceof RowValue.Null;
      offer(row.place(), row.get(slots.get(RESULT)), comesLast ? null : criterion);
    }

    private void offer(Bytes place, RowValue result, RowValue criterion) {
      PipelineRow candidate = new PipelineRow(WIDTH, place);
      candidate.set(RESULT, result == null ? RowValue.NULL : result);
      candidate.set(CRITERION, criterion);
      if (first != null && order.compare(candidate, first) >= 0) return;
      if (first != null) budget.release(first.heapBytes());
      budget.keep(candidate.heapBytes());
      first = candidate;
    }

    @Override
    public void write(ByteWriter out) {
      RowValueCodec.write(first.get(RESULT), out.sized(first.place().array()));
      RowValueCodec.write(first.get(CRITERION), out);
    }

    @Override
    public void merge(ByteReader in) { offer(Bytes.of(in.sized()), RowValueCodec.read(in), RowValueCodec.read(in)); }

    @Override
    public RowValue result() { return first.get(RESULT); }
  }

  /** RANDOM_SAMPLE: the values of the rows whose places have the lowest hashes. */
  static final class Sample implements ReducerState {
    static final int SIZE_MAX = 1000;

    private final int slot;
    private final int size;
    private final QueryBudget budget;
    private final TreeMap<Long, RowValue> byHash = new TreeMap<>();

    Sample(int slot, int size, QueryBudget budget) {
      this.slot = slot;
      this.size = size;
      this.budget = budget;
    }

    @Override
    public void add(PipelineRow row) {
      if (row.get(slot) != null) offer(MurmurHash.of(row.place().array(), 0, row.place().length(), 0), row.get(slot));
    }

    private void offer(long hash, RowValue value) {
      if (byHash.containsKey(hash)) return;
      budget.keep(HEAP_BYTES + value.heapBytes());
      byHash.put(hash, value);
      if (byHash.size() > size) budget.release(HEAP_BYTES + byHash.pollLastEntry().getValue().heapBytes());
    }

    @Override
    public void write(ByteWriter out) {
      out.varint(byHash.size());
      byHash.forEach((hash, value) -> RowValueCodec.write(value, out.u64(hash)));
    }

    @Override
    public void merge(ByteReader in) {
      for (int left = in.count(); left > 0; left--) offer(in.u64(), RowValueCodec.read(in));
    }

    @Override
    public RowValue result() { return new RowValue.Items(List.copyOf(byHash.values())); }
  }
}
