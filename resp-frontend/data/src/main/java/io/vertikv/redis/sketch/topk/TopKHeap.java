package io.vertikv.redis.sketch.topk;

import io.vertikv.redis.datatype.sparse.SparseBytes;
import io.vertikv.redis.sketch.StoredSketch;
import io.vertikv.redis.type.Slice;

/** The k items with the highest counts, the lowest first. Ties are ordered as in Redis, since that decides which item is expelled. */
final class TopKHeap {
  static final int ABSENT = -1;

  private final StoredSketch sketch;
  private final SparseBytes array;
  private final TopKState shape;
  private long itemBytes;

  TopKHeap(StoredSketch sketch, TopKState state) {
    this.sketch = sketch;
    array = sketch.array();
    shape = state;
    itemBytes = state.itemBytes();
  }

  long itemBytes() { return itemBytes; }

  long count(int place) { return array.getU32(shape.entry(place) + (long) Integer.BYTES); }

  private long fingerprint(int place) { return array.getU32(shape.entry(place)); }

  /** The item's place, or {@link #ABSENT}. */
  int find(Slice item, long fingerprint) {
    for (int place = shape.k() - 1; place >= 0; place--) {
      if (fingerprint(place) == fingerprint && sketch.text(place) instanceof byte[] held && item.equals(Slice.of(held)))
        return place;
    }
    return ABSENT;
  }

  /** Gives the item this count, unless that is too low for the heap. Returns the item that has made room, or null. */
  byte[] offer(Slice item, long fingerprint, long count) {
    if (count < count(0)) return null;
    int found = find(item, fingerprint);
    byte[] expelled = found == ABSENT ? sketch.text(0) : null;
    if (found == ABSENT) itemBytes += item.length() - (expelled == null ? 0 : expelled.length);
    int place = makeRoom(Math.max(found, 0), count);
    setEntry(place, fingerprint, count);
    if (place != found) sketch.setText(place, item.toByteArray());
    return expelled;
  }

  /** Moves lower entries up, and returns the place for this count. Only the first step passes an equal count. */
  private int makeRoom(int start, long count) {
    int place = start;
    for (int child = 2 * place + 1; child < shape.k(); child = 2 * place + 1) {
      if (child + 1 < shape.k() && count(child + 1) < count(child)) child++;
      if (count(child) > count || (count(child) == count && place != start)) break;
      setEntry(place, fingerprint(child), count(child));
      sketch.setText(place, sketch.text(child));
      place = child;
    }
    return place;
  }

  private void setEntry(int place, long fingerprint, long count) {
    array.setU32(shape.entry(place), fingerprint);
    array.setU32(shape.entry(place) + (long) Integer.BYTES, count);
  }
}
