package io.vertikv.resp.filter;

import io.vertikv.resp.type.Slice;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Places and finds fingerprints (Fan et al., 2014). Slots are tried in Redis' order, so the same commands give the same bytes. */
record CuckooFilter(CuckooShape shape, FilterBytes bytes) {
  private static final long NONE = -1;

  private record Eviction(long slot, int value) {}

  /** @param items those that the command is about to use */
  static CuckooFilter of(StoredFilter<CuckooShape> stored, List<Slice> items) {
    CuckooFilter filter = new CuckooFilter(stored.shape(), stored.bytes());
    stored.bytes().prefetch(() -> items.stream().map(Fingerprint::of).flatMapToLong(filter::buckets));
    return filter;
  }

  boolean contains(Fingerprint item) { return find(item, item.value()) != NONE; }

  /** As in Redis, a slot counts twice if both buckets are the same. */
  long count(Fingerprint item) {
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

  boolean delete(Fingerprint item) {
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
