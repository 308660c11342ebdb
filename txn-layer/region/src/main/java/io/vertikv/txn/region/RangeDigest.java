package io.vertikv.txn.region;

import com.dynatrace.hash4j.hashing.Hashing;
import io.vertikv.store.bytes.KeyRange;

/**
 * A number for a range of keys: the hash of its start less the hash of its end. The digests of adjacent ranges add up to the digest of
 * their union, because the inner bounds cancel out. With a gap or an overlap they do not, unless 64-bit hashes collide. So stores can prove
 * that their regions cover a range exactly once without naming them. All stores must compute the same digests.
 */
public final class RangeDigest {
  private RangeDigest() {}

  public static long of(KeyRange range) {
    return hash(range.start()) - (range.unbounded() ? 0 : hash(range.end()));
  }

  private static long hash(byte[] key) { return Hashing.xxh3_64().hashBytesToLong(key); }
}
