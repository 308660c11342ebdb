package io.vertikv.redis.series;

/**
 * All stored samples of a series, also those that retention hides. The last sample is always in the tail, so an append and TS.GET read only the header.
 *
 * <pre>
 * in the header:  {@link ChunkTree} | {@link Tail}, to the end
 * </pre>
 */
final class SampleStore {
  private final SeriesRows rows;
  private final ChunkTree tree;
  private Tail tail;

  SampleStore(SeriesRows rows, ChunkTree tree, Tail tail) {
    this.rows = rows;
    this.tree = tree;
    this.tail = tail;
  }

  SeriesRows rows() { return rows; }

  ChunkTree tree() { return tree; }

  Tail tail() { return tail; }

  long size() { return tree.samples() + tail.size(); }

  boolean isEmpty() { return tail.size() == 0; }

  /** 0 without samples. */
  long lastTime() { return tail.lastTime(); }

  /** 0 without samples. */
  double lastValue() { return tail.lastValue(); }

  boolean isAfterAll(long time) { return isEmpty() || time > lastTime(); }

  long countBefore(long time) {
    return time > tail.firstTime()
        ? tree.samples() + tail.decode(new Samples()).countBefore(time)
        : tree.countBefore(time);
  }

  void append(long time, double value) {
    if (tail.isFull()) {
      tree.append(tail.decode(new Samples()), tail.size());
      tail = new Tail();
    }
    tail.append(time, value);
  }

  /** Adds samples that follow all others. */
  void appendAll(Samples more) {
    Samples all = tail.decode(new Samples());
    all.addAll(more, 0, more.size);
    setTail(all);
  }

  /** Adds a sample anywhere. False: the policy refuses it, and nothing has changed. */
  boolean put(long time, double value, DuplicatePolicy policy) {
    Subtree chunk = tree.chunkFrom(time);
    Samples samples = chunk == null ? tail.decode(new Samples()) : rows.read(chunk, new Samples());
    int at = samples.countBefore(time);
    if (at == samples.size || samples.times[at] != time) samples.insert(at, time, value);
    else if (policy.accepts(samples.values[at], value)) samples.values[at] = policy.merge(samples.values[at], value);
    else return false;
    if (chunk == null) setTail(samples);
    else tree.rewrite(chunk, samples);
    return true;
  }

  /** Returns the number of removed samples. */
  long remove(long from, long to) {
    if (from > to) return 0;
    long before = size();
    tree.remove(from, to);
    Samples rest = tail.decode(new Samples());
    rest.removeBetween(from, to);
    if (rest.size == 0 && tree.root() != null) {
      long last = tree.root().last();
      rows.read(tree.chunkFrom(last), rest).keepBetween(last, last);
      tree.remove(last, last);
    }
    setTail(rest);
    return before - size();
  }

  private void setTail(Samples samples) {
    tail = new Tail();
    for (int i = 0; i < samples.size && !tail.isFull(); i++) tail.append(samples.times[i], samples.values[i]);
    if (tail.size() == samples.size) return;
    tree.append(samples, samples.size - 1);
    tail = new Tail();
    tail.append(samples.lastTime(), samples.values[samples.size - 1]);
  }
}
