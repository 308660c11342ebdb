package io.vertikv.redis.filter;

import io.vertikv.redis.datatype.sparse.SparseBytes;
import io.vertikv.redis.type.Slice;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Places and finds fingerprints (Fan et al., 2014). Slots are tried in Redis' order, so the same commands give the same bytes. */
record CuckooFilter(CuckooShape shape, SparseBytes bytes) implements ItemFilter {
  private static final long NONE = -1;

  private record Eviction(long slot, int value) {}

  /** A bucket may reach into the next row. */
  @Override
  public Iterable<Slice> prefetching(List<Slice> items) {
    return bytes.prefetching(items, 4 * shape.layers(),
        item -> buckets(Fingerprint.of(item)).flatMap(start -> LongStream.of(start, start + shape.bucketSize() - 1)));
  }

  /** For a command on one item. */
  private Fingerprint prefetched(Slice item) {
    return Fingerprint.of(prefetching(List.of(item)).iterator().next());
  }

  @Override
  public boolean contains(Slice item) { return contains(Fingerprint.of(item)); }

  boolean contains(Fingerprint item) { return find(item, item.value()) != NONE; }

  /** As in Redis, a slot counts twice if both buckets are the same. */
  long count(Slice name) {
    Fingerprint item = prefetched(name);
    return buckets(item).flatMap(bucket -> LongStream.range(bucket, bucket + shape.bucketSize()))
        .filter(slot -> bytes.get(slot) == item.value()).count();
  }

  Insertion add(Fingerprint item) {
    long free = find(item, Fingerprint.FREE);
    if (free != NONE) {
      bytes.set(free, item.value());
    } else if (!addByEviction(item)) {
      if (shape.expansion() == 0) return Insertion.FULL;
      shape.grow();
      bytes.set(shape.bucket(shape.layers() - 1, item.hash()), item.value());
    }
    shape.count(1, 0);
    return Insertion.ADDED;
  }

  boolean delete(Slice name) {
    Fingerprint item = prefetched(name);
    long slot = find(item, item.value());
    if (slot == NONE) return false;
    bytes.set(slot, Fingerprint.FREE);
    shape.count(-1, 1);
    return true;
  }

  /** Moves fingerprints of the last layer to their other buckets until one finds a free slot. If none does, nothing changes. */
  private boolean addByEviction(Fingerprint item) {
    int layer = shape.layers() - 1;
    List<Eviction> evictions = new ArrayList<>();
    Fingerprint moving = item;
    while (evictions.size() < shape.iterations()) {
      long slot = shape.bucket(layer, moving.hash()) + evictions.size() % shape.bucketSize();
      Fingerprint evicted = new Fingerprint(bytes.get(slot), moving.hash());
      evictions.add(new Eviction(slot, evicted.value()));
      bytes.set(slot, moving.value());
      moving = new Fingerprint(evicted.value(), evicted.otherHash());
      long free = findInBucket(shape.bucket(layer, moving.hash()), Fingerprint.FREE);
      if (free != NONE) {
        bytes.set(free, moving.value());
        return true;
      }
    }
    for (Eviction each : evictions.reversed()) bytes.set(each.slot(), each.value());
    return false;
  }

  /** The first slot with this value in the item's buckets, from the newest layer to the oldest. */
  private long find(Fingerprint item, int value) {
    for (int layer = shape.layers() - 1; layer >= 0; layer--) {
      long slot = findInBucket(shape.bucket(layer, item.hash()), value);
      if (slot == NONE) slot = findInBucket(shape.bucket(layer, item.otherHash()), value);
      if (slot != NONE) return slot;
    }
    return NONE;
  }

  private long findInBucket(long bucket, int value) {
    for (long slot = bucket; slot < bucket + shape.bucketSize(); slot++) if (bytes.get(slot) == value) return slot;
    return NONE;
  }

  private LongStream buckets(Fingerprint item) {
    return IntStream.range(0, 2 * shape.layers())
        .mapToLong(i -> shape.bucket(i / 2, i % 2 == 0 ? item.hash() : item.otherHash()));
  }
}
