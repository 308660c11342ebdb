package io.vertikv.redis.series;

/** Reads a range of samples, chunk by chunk, into one buffer. The series must not change meanwhile. */
final class SampleCursor {
  /** Most short reads end within so many chunks, and need no others. */
  private static final int CHUNKS_BEFORE_PREFETCH = 2;

  private final SampleStore store;
  private final boolean reverse;
  private final Samples batch = new Samples();
  /** What is left of the range. */
  private long from;
  private long to;
  private int chunksAhead = CHUNKS_BEFORE_PREFETCH;

  SampleCursor(SampleStore store, long from, long to, boolean reverse) {
    this.store = store;
    this.from = from;
    this.to = store.isEmpty() ? -1 : Math.min(to, store.lastTime());
    this.reverse = reverse;
  }

  /** The next samples, at least one, in the cursor's direction; null: there are no more. The caller may change the buffer. */
  Samples next() {
    while (from <= to && load()) {
      long first = batch.times[0];
      long last = batch.lastTime();
      batch.keepBetween(from, to);
      if (reverse) to = first - 1;
      else if (last >= to) to = -1;
      else from = last + 1;
      if (reverse) batch.reverse();
      if (batch.size > 0) return batch;
    }
    return null;
  }

  private boolean load() {
    ChunkTree tree = store.tree();
    if (reverse ? to >= store.tail().firstTime() : tree.root() == null || from > tree.root().last()) {
      store.tail().decode(batch);
      return true;
    }
    Subtree chunk = reverse ? tree.chunkUpTo(to) : tree.chunkFrom(from);
    if (chunk == null || !chunk.overlaps(from, to)) return false;
    if (chunksAhead == 0) chunksAhead = tree.prefetchAround(chunk, from, to);
    chunksAhead--;
    store.rows().read(chunk, batch);
    return true;
  }

  /** The next samples, up to so many. The cursor is of no use afterwards. */
  Samples take(int count, boolean skipsNaN) {
    Samples found = new Samples();
    for (Samples next; found.size < count && (next = next()) != null;) {
      for (int i = 0; i < next.size && found.size < count; i++)
        if (!skipsNaN || !Double.isNaN(next.values[i])) found.add(next.times[i], next.values[i]);
    }
    return found;
  }
}
