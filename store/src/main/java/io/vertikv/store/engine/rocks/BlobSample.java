package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * How many bytes of blob files a table refers to, and at which keys. RocksDB knows neither, and spreads all blob bytes evenly over its
 * tables, so it would take a region of a few large values for an empty one. Immutable.
 */
final class BlobSample {
  static final BlobSample NONE = new BlobSample(Long.MAX_VALUE, new byte[0], new int[1], new long[0]);
  private static final int KEYS_MAX = 512;
  static final int KEY_BYTES_MAX = 256;
  private static final long SPACING_BYTES_MIN = 16 << 10;
  /** A table may refer to the blobs of many regions. It then has more than {@link #KEYS_MAX} keys. */
  static final long SPACING_BYTES_MAX = 4 << 20;

  private final long oldestFile;
  /** The sampled keys, in order and without gaps, because a store has hundreds of thousands. */
  private final byte[] keys;
  private final int[] keyStarts;
  /** For each sampled key: the blob bytes of all keys up to it, inclusive. */
  private final long[] sums;

  private BlobSample(long oldestFile, byte[] keys, int[] keyStarts, long[] sums) {
    this.oldestFile = oldestFile;
    this.keys = keys;
    this.keyStarts = keyStarts;
    this.sums = sums;
  }

  long bytes() { return sums.length == 0 ? 0 : sums[sums.length - 1]; }

  /** The number of the oldest blob file that the table refers to; the largest number if it refers to none. */
  long oldestFile() {
    return oldestFile;
  }

  /** Each end may be off by a 256th of all bytes, and by {@link #SPACING_BYTES_MAX} at most. */
  long bytesIn(KeyRange range) {
    return (range.unbounded() ? bytes() : bytesBefore(range.end())) - bytesBefore(range.start());
  }

  private long bytesBefore(byte[] key) {
    int low = 0;
    int high = sums.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (Arrays.compareUnsigned(keys, keyStarts[middle], keyStarts[middle + 1], key, 0, key.length) < 0)
        low = middle + 1;
      else high = middle;
    }
    return low == 0 ? 0 : sums[low - 1];
  }

  /** Writes {@code oldest file varint | count varint | (key sized | sum varint)*}. */
  void write(ByteWriter out) {
    out.varint(oldestFile).varint(sums.length);
    for (int i = 0; i < sums.length; i++)
      out.sized(Arrays.copyOfRange(keys, keyStarts[i], keyStarts[i + 1])).varint(sums[i]);
  }

  static BlobSample read(ByteReader in) {
    long oldestFile = in.varint();
    return of(oldestFile, in.list(in.count(), each -> new Point(each.sized(), each.varint())));
  }

  private record Point(byte[] key, long sum) {}

  private static BlobSample of(long oldestFile, List<Point> points) {
    if (points.isEmpty()) return NONE;
    ByteWriter keys = new ByteWriter();
    int[] starts = new int[points.size() + 1];
    for (int i = 0; i < points.size(); i++) {
      keys.raw(points.get(i).key);
      starts[i + 1] = starts[i] + points.get(i).key.length;
    }
    return new BlobSample(oldestFile, keys.toByteArray(), starts, points.stream().mapToLong(Point::sum).toArray());
  }

  /** Takes a table's blobs in the order of their keys. A key is sampled where the sum passes a multiple of the spacing. */
  static final class Builder {
    private final byte[] lastKey = new byte[KEY_BYTES_MAX];
    private List<Point> points = new ArrayList<>();
    private long spacing = SPACING_BYTES_MIN;
    private long oldestFile = Long.MAX_VALUE;
    private long sum;
    private int lastKeyBytes;

    /** @param key holds the key, or its first {@link #KEY_BYTES_MAX} bytes */
    void add(byte[] key, int keyBytes, long file, long blobBytes) {
      lastKeyBytes = Math.min(keyBytes, KEY_BYTES_MAX);
      System.arraycopy(key, 0, lastKey, 0, lastKeyBytes);
      oldestFile = Math.min(oldestFile, file);
      sum += blobBytes;
      if (passes(sum - blobBytes, sum)) points.add(lastPoint());
      while (points.size() >= KEYS_MAX && spacing < SPACING_BYTES_MAX) thinOut();
    }

    BlobSample build() {
      if (sum > (points.isEmpty() ? 0 : points.getLast().sum)) points.add(lastPoint());
      return of(oldestFile, points);
    }

    private Point lastPoint() { return new Point(Arrays.copyOf(lastKey, lastKeyBytes), sum); }

    private boolean passes(long from, long to) { return from / spacing != to / spacing; }

    private void thinOut() {
      spacing *= 2;
      List<Point> kept = new ArrayList<>();
      for (int i = 0; i < points.size(); i++)
        if (passes(i == 0 ? 0 : points.get(i - 1).sum, points.get(i).sum)) kept.add(points.get(i));
      points = kept;
    }
  }
}
