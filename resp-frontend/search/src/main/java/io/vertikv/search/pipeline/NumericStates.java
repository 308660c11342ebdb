package io.vertikv.search.pipeline;

import static io.vertikv.search.pipeline.RowValueCodec.readNumber;
import static io.vertikv.search.pipeline.RowValueCodec.writeNumber;

import io.vertikv.search.expression.RowValue;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.OptionalDouble;

/** The reducers whose state is a few numbers. They pass over values that are no numbers. */
final class NumericStates {
  private NumericStates() {}

  private static OptionalDouble numberAt(PipelineRow row, int slot) {
    return row.get(slot) == null ? OptionalDouble.empty() : row.get(slot).number();
  }

  static final class Count implements ReducerState {
    private long count;

    @Override
    public void add(PipelineRow row) { count++; }

    @Override
    public void write(ByteWriter out) { out.varint(count); }

    @Override
    public void merge(ByteReader in) { count += in.varint(); }

    @Override
    public RowValue result() { return RowValue.of((double) count); }
  }

  /** SUM and AVG. Neumaier's summation keeps the rounding errors, which depend on the order of the rows, out of the result. */
  static final class Sum implements ReducerState {
    private final int slot;
    private final boolean averages;
    private long count;
    private double sum;
    private double lost;

    Sum(int slot, boolean averages) {
      this.slot = slot;
      this.averages = averages;
    }

    @Override
    public void add(PipelineRow row) { numberAt(row, slot).ifPresent(number -> add(1, number)); }

    private void add(long numbers, double theirSum) {
      count += numbers;
      double next = sum + theirSum;
      if (Double.isFinite(next))
        lost += Math.abs(sum) >= Math.abs(theirSum) ? sum - next + theirSum : theirSum - next + sum;
      sum = next;
    }

    @Override
    public void write(ByteWriter out) {
      writeNumber(sum, out.varint(count));
      writeNumber(lost, out);
    }

    @Override
    public void merge(ByteReader in) {
      add(in.varint(), readNumber(in));
      lost += readNumber(in);
    }

    @Override
    public RowValue result() { return RowValue.of(count == 0 ? Double.NaN : (sum + lost) / (averages ? count : 1)); }
  }

  /** MIN and MAX. */
  static final class Extreme implements ReducerState {
    private final int slot;
    private final boolean greatest;
    private double extreme;

    Extreme(int slot, boolean greatest) {
      this.slot = slot;
      this.greatest = greatest;
      this.extreme = greatest ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    }

    @Override
    public void add(PipelineRow row) { numberAt(row, slot).ifPresent(this::add); }

    private void add(double number) {
      if (greatest ? number > extreme : number < extreme) extreme = number;
    }

    @Override
    public void write(ByteWriter out) { writeNumber(extreme, out); }

    @Override
    public void merge(ByteReader in) { add(readNumber(in)); }

    @Override
    public RowValue result() { return RowValue.of(extreme); }
  }

  /** STDDEV of a sample, by the pairwise update of Chan, Golub and LeVeque (1979). */
  static final class Deviation implements ReducerState {
    private final int slot;
    private long count;
    private double mean;
    private double squares;

    Deviation(int slot) { this.slot = slot; }

    @Override
    public void add(PipelineRow row) {
      for (RowValue item : ReducerState.itemsOf(row.get(slot))) item.number().ifPresent(number -> add(1, number, 0));
    }

    private void add(long numbers, double theirMean, double theirSquares) {
      if (numbers == 0) return;
      double distance = theirMean - mean;
      double share = (double) numbers / (count + numbers);
      squares += Double.isFinite(distance) ? theirSquares + distance * count * distance * share : Double.NaN;
      mean += distance * share;
      count += numbers;
    }

    @Override
    public void write(ByteWriter out) {
      writeNumber(mean, out.varint(count));
      writeNumber(squares, out);
    }

    @Override
    public void merge(ByteReader in) { add(in.varint(), readNumber(in), readNumber(in)); }

    @Override
    public RowValue result() { return RowValue.of(count > 1 ? Math.sqrt(squares / (count - 1)) : 0); }
  }
}
