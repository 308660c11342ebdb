package io.vertikv.redis.filter;

import io.vertikv.redis.datatype.sparse.SparseBytes;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.sketch.MurmurHash;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Sets and tests the bits of items. Their positions come from two hashes (Kirsch and Mitzenmacher, 2006). */
record BloomFilter(BloomShape shape, SparseBytes bytes) implements ItemFilter {
  private static final long SEED = 0xC6A4_A793_5BD1_E995L;

  private record Hashes(long first, long step) {
    static Hashes of(Slice item) {
      long first = MurmurHash.of(item.array(), item.offset(), item.length(), SEED);
      return new Hashes(first, MurmurHash.of(item.array(), item.offset(), item.length(), first));
    }
  }

  @Override
  public Iterable<Slice> prefetching(List<Slice> items) {
    int rows = shape.layers() * shape.layer(shape.layers() - 1).hashes();
    return bytes.prefetching(items, rows, item -> offsets(Hashes.of(item)));
  }

  @Override
  public boolean contains(Slice item) { return contains(Hashes.of(item)); }

  Insertion add(Slice item) {
    Hashes hashes = Hashes.of(item);
    if (contains(hashes)) return Insertion.PRESENT;
    if (shape.isFull()) return Insertion.FULL;
    shape.countItem();
    int layer = shape.layers() - 1;
    for (int i = 0; i < shape.layer(layer).hashes(); i++) {
      long bit = bit(hashes, layer, i);
      bytes.set(bit / Byte.SIZE, bytes.get(bit / Byte.SIZE) | mask(bit));
    }
    return Insertion.ADDED;
  }

  private boolean contains(Hashes hashes) {
    for (int layer = shape.layers() - 1; layer >= 0; layer--) if (contains(hashes, layer)) return true;
    return false;
  }

  private boolean contains(Hashes hashes, int layer) {
    for (int i = 0; i < shape.layer(layer).hashes(); i++) {
      long bit = bit(hashes, layer, i);
      if ((bytes.get(bit / Byte.SIZE) & mask(bit)) == 0) return false;
    }
    return true;
  }

  private LongStream offsets(Hashes hashes) {
    return IntStream.range(0, shape.layers()).boxed().flatMapToLong(
        layer -> IntStream.range(0, shape.layer(layer).hashes()).mapToLong(i -> bit(hashes, layer, i) / Byte.SIZE));
  }

  private long bit(Hashes hashes, int layer, int index) {
    long inLayer = Long.remainderUnsigned(hashes.first() + index * hashes.step(), shape.bits(layer));
    return Byte.SIZE * shape.start(layer) + inLayer;
  }

  private static int mask(long bit) { return 1 << (int) (bit % Byte.SIZE); }
}
