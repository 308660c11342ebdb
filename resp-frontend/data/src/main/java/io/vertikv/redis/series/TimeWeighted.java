package io.vertikv.redis.series;

import io.vertikv.store.bytes.MalformedBytes;

/** The mean height of the line through the samples. Where a neighbour outside of the bucket is known, the line reaches the bucket's limit. */
final class TimeWeighted extends BucketState {
  private final boolean reverse;
  private double area;
  private long previousTime;
  private double previousValue;
  /** The limits of the bucket, and the ends of the line, each in the direction of the walk. */
  private long entry;
  private long exit;
  private long lineStart;
  private long lineEnd;
  private boolean hasNeighbour;
  private long count;

  TimeWeighted(boolean reverse) { this.reverse = reverse; }

  @Override
  void bound(long low, long high) {
    entry = reverse ? high : low;
    exit = reverse ? low : high;
  }

  @Override
  void enterFrom(long time, double value) {
    previousTime = time;
    previousValue = value;
    hasNeighbour = true;
  }

  @Override
  public void add(long time, double value) {
    if (count > 0) area += trapezoid(previousTime, previousValue, time, value);
    else if (hasNeighbour) area += trapezoid(entry, heightAt(entry, time, value), time, value);
    if (count++ == 0) lineStart = hasNeighbour ? entry : time;
    lineEnd = time;
    previousTime = time;
    previousValue = value;
  }

  @Override
  void leaveTo(long time, double value) {
    area += trapezoid(previousTime, previousValue, exit, heightAt(exit, time, value));
    lineEnd = exit;
  }

  private double trapezoid(long time, double height, long nextTime, double nextHeight) {
    return (height + nextHeight) * (reverse ? span(nextTime, time) : span(time, nextTime)) / 2;
  }

  /** On the line between the previous sample and this one. */
  private double heightAt(long at, long time, double value) {
    return reverse
        ? interpolate(at, time, value, previousTime, previousValue)
        : interpolate(at, previousTime, previousValue, time, value);
  }

  static double interpolate(long at, long earlierTime, double earlier, long laterTime, double later) {
    return earlier + span(earlierTime, at) * (later - earlier) / span(earlierTime, laterTime);
  }

  /** Unsigned, as in Redis. That matters if a filter has hidden a neighbour that lies inside the bucket. */
  private static double span(long from, long to) {
    long span = to - from;
    return span >= 0 ? (double) span : 2.0 * (span >>> 1 | span & 1);
  }

  @Override
  public double result() { return lineStart == lineEnd ? previousValue : area / Math.abs(lineEnd - lineStart); }

  @Override
  void carryOver() {
    long time = previousTime;
    double value = previousValue;
    reset();
    if (!Double.isNaN(value)) enterFrom(time, value);
  }

  @Override
  public void reset() {
    area = 0;
    previousTime = 0;
    previousValue = 0;
    lineStart = 0;
    lineEnd = 0;
    hasNeighbour = false;
    count = 0;
  }

  @Override
  void write(StateOutput out) {
    out.real(area).integer(previousTime).real(previousValue).integer(entry).integer(exit).integer(lineStart)
        .integer(lineEnd).flag(!hasNeighbour).integer(count).flag(reverse);
  }

  @Override
  void read(StateInput in) {
    area = in.real();
    previousTime = in.integer();
    previousValue = in.real();
    entry = in.integer();
    exit = in.integer();
    lineStart = in.integer();
    lineEnd = in.integer();
    hasNeighbour = !in.flag();
    count = in.integer();
    if (in.flag()) throw new MalformedBytes("a rule that runs backwards");
  }
}
