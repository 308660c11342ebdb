package io.vertikv.txn.region;

import io.vertikv.store.bytes.KeyRange;

/**
 * A number for a range of keys: the hash of its start less the hash of its end. The digests of adjacent ranges add up to the digest of
 * their union, because the inner bounds cancel out. With a gap or an overlap they do not, unless 64-bit hashes collide. So stores can prove
 * that their regions cover a range exactly once without naming them. All stores must compute the same digests.
 */
public final class RangeDigest {
  private static final long SEED = 0x9E3779B97F4A7C15L;

  private RangeDigest() {}

  public static long of(KeyRange range) {
    return hash(range.start()) - (range.unbounded() ? 0 : hash(range.end()));
  }

  private static long hash(byte[] key) {
    long hash = mix(SEED);
    for (byte each : key) hash = mix(hash + SEED + (each & 0xFF));
    return hash;
  }

  /** The finalizer of SplitMix64. */
  private static long mix(long value) {
    long mixed = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
    return mixed ^ mixed >>> 31;
  }
}
