package io.vertikv.redis.series;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.function.DoubleConsumer;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The state of an {@link Aggregator} within one bucket. The arithmetic has the order of Redis', so results agree to the last bit, and the state has
 * the fields of Redis' form, so an open bucket can move between the two servers.
 */
public abstract sealed class BucketState permits BucketState.Unordered, BucketState.First, BucketState.Last,
    TimeWeighted {
  record StateOutput(DoubleConsumer reals, LongConsumer integers) {
    StateOutput real(double value) {
      reals.accept(value);
      return this;
    }

    StateOutput integer(long value) {
      integers.accept(value);
      return this;
    }

    StateOutput flag(boolean value) { return integer(value ? 1 : 0); }
  }

  record StateInput(DoubleSupplier reals, LongSupplier integers) {
    double real() { return reals.getAsDouble(); }

    long integer() { return integers.getAsLong(); }

    boolean flag() { return integer() != 0; }
  }

  /** The caller asks {@link Aggregator#takes} first. */
  public abstract void add(long time, double value);

  public abstract double result();

  /** The result for a bucket without samples. */
  public double emptyResult() { return Double.NaN; }

  /** Begins the next bucket. */
  public abstract void reset();

  /** False if the function is undefined for what was added. */
  boolean hasResult() { return true; }

  abstract void write(StateOutput out);

  abstract void read(StateInput in);

  /** The bucket's limits, the upper one excluded. This and the next three matter only to {@link TimeWeighted}. */
  void bound(long low, long high) {}

  /** The sample before the bucket's first. */
  void enterFrom(long time, double value) {}

  /** The sample after the bucket's last. */
  void leaveTo(long time, double value) {}

  /** Begins the bucket that follows one with samples. */
  void carryOver() { reset(); }

  /** Of a function whose result depends on the order of the values only by rounding, so that states can be added up. */
  public abstract static sealed class Unordered extends BucketState permits Extremes, Sum, Mean, Moments {
    /** @param other of the same function, and with a value */
    public abstract void addAll(Unordered other);

    /** Between nodes. Reals are the varints of their reversed bits, so round ones take few bytes. */
    public void writeTo(ByteWriter out) {
      write(new StateOutput(real -> out.varint(Long.reverse(Double.doubleToRawLongBits(real))), out::varint));
    }

    public void readFrom(ByteReader in) {
      read(new StateInput(() -> Double.longBitsToDouble(Long.reverse(in.varint())), in::varint));
    }
  }

  static final class Extremes extends Unordered {
    private final Aggregator function;
    private double min = Double.MAX_VALUE;
    private double max = -Double.MAX_VALUE;

    Extremes(Aggregator function) { this.function = function; }

    @Override
    public void add(long time, double value) {
      if (value < min) min = value;
      if (value > max) max = value;
    }

    @Override
    public void addAll(Unordered other) {
      min = Math.min(min, ((Extremes) other).min);
      max = Math.max(max, ((Extremes) other).max);
    }

    @Override
    public double result() { return function == Aggregator.RANGE ? max - min : function == Aggregator.MIN ? min : max; }

    @Override
    public void reset() {
      min = Double.MAX_VALUE;
      max = -Double.MAX_VALUE;
    }

    @Override
    void write(StateOutput out) { out.real(max).real(min); }

    @Override
    void read(StateInput in) {
      max = in.real();
      min = in.real();
    }
  }

  static final class Sum extends Unordered {
    private final boolean counts;
    private double sum;

    Sum(boolean counts) { this.counts = counts; }

    @Override
    public void add(long time, double value) { sum += counts ? 1 : value; }

    @Override
    public void addAll(Unordered other) { sum += ((Sum) other).sum; }

    @Override
    public double result() { return sum; }

    @Override
    public double emptyResult() { return 0; }

    @Override
    public void reset() { sum = 0; }

    @Override
    void write(StateOutput out) { out.real(sum); }

    @Override
    void read(StateInput in) { sum = in.real(); }
  }

  static final class Mean extends Unordered {
    /** The sum, or the mean once the sum has overflowed. */
    private double total;
    private double count;
    private boolean overflowed;

    @Override
    public void add(long time, double value) {
      count++;
      if (overflowed || (Math.abs(total) > Double.MAX_VALUE - Math.abs(value) && (total < 0) == (value < 0))) {
        total = nextMean(overflowed ? count - 1 : 1, value);
        overflowed = true;
      } else {
        total += value;
      }
    }

    @Override
    public void addAll(Unordered other) {
      Mean more = (Mean) other;
      double all = count + more.count;
      if (overflowed || more.overflowed || Double.isInfinite(total + more.total)) {
        total = (count == 0 ? 0 : result() * (count / all)) + more.result() * (more.count / all);
        overflowed = true;
      } else {
        total += more.total;
      }
      count = all;
    }

    /** Redis computes this with more precision than a double has. */
    private double nextMean(double weight, double value) {
      if (!Double.isFinite(total) || !Double.isFinite(value) || !Double.isFinite(count) || count < 1)
        return total + value;
      return new BigDecimal(total).multiply(new BigDecimal(weight)).add(new BigDecimal(value))
          .divide(new BigDecimal(count), MathContext.DECIMAL128).doubleValue();
    }

    @Override
    public double result() { return overflowed ? total : total / count; }

    @Override
    boolean hasResult() { return count != 0; }

    @Override
    public void reset() {
      total = 0;
      count = 0;
      overflowed = false;
    }

    @Override
    void write(StateOutput out) { out.real(total).real(count).flag(overflowed); }

    @Override
    void read(StateInput in) {
      total = in.real();
      count = in.real();
      overflowed = in.flag();
    }
  }

  static final class First extends BucketState {
    private double first;
    private boolean isEmpty = true;

    @Override
    public void add(long time, double value) {
      if (isEmpty) first = value;
      isEmpty = false;
    }

    @Override
    public double result() { return first; }

    @Override
    public void reset() {
      first = 0;
      isEmpty = true;
    }

    @Override
    void write(StateOutput out) { out.real(first).flag(isEmpty); }

    @Override
    void read(StateInput in) {
      first = in.real();
      isEmpty = in.flag();
    }
  }

  /** An empty bucket repeats the value of the bucket before it. */
  static final class Last extends BucketState {
    private double last = Double.NaN;

    @Override
    public void add(long time, double value) { last = value; }

    @Override
    public double result() { return last; }

    @Override
    public double emptyResult() { return last; }

    @Override
    public void reset() {}

    @Override
    void write(StateOutput out) { out.real(last); }

    @Override
    void read(StateInput in) { last = in.real(); }
  }

  static final class Moments extends Unordered {
    private final Aggregator function;
    private double sum;
    private double squares;
    private long count;

    Moments(Aggregator function) { this.function = function; }

    @Override
    public void add(long time, double value) {
      count++;
      sum += value;
      squares += value * value;
    }

    @Override
    public void addAll(Unordered other) {
      Moments more = (Moments) other;
      count += more.count;
      sum += more.sum;
      squares += more.squares;
    }

    @Override
    public double result() {
      boolean ofSample = function == Aggregator.STD_S || function == Aggregator.VAR_S;
      if (count <= (ofSample ? 1 : 0)) return 0;
      double mean = sum / count;
      double variance = (squares - 2 * sum * sum / count + mean * mean * count) / count;
      if (ofSample) variance = variance * count / (count - 1);
      return function == Aggregator.STD_P || function == Aggregator.STD_S ? Math.sqrt(variance) : variance;
    }

    @Override
    boolean hasResult() { return count != 0; }

    @Override
    public void reset() {
      sum = 0;
      squares = 0;
      count = 0;
    }

    @Override
    void write(StateOutput out) { out.real(sum).real(squares).integer(count); }

    @Override
    void read(StateInput in) {
      sum = in.real();
      squares = in.real();
      count = in.integer();
    }
  }
}
