package io.vertikv.resp.evict;

import io.vertikv.resp.evict.RoundAnswer.Measured;
import io.vertikv.store.bytes.KeyRange;

/**
 * The figures of some regions, added up.
 *
 * @param rangeDigest the sum, over the regions, of the hash of the end less the hash of the start. A boundary between two of the regions
 *                    cancels out, so the sum shows whether they cover each key exactly once, although it does not list them
 */
record SizeSum(long bytes, long evictableKeys, long rangeDigest) {
  static final SizeSum NONE = new SizeSum(0, 0, 0);
  /** The hash of the end of all keys, which must differ from that of their start, although both are written as the empty key. */
  private static final long END_OF_KEYS = -1;

  static SizeSum of(Measured region) {
    return new SizeSum(region.bytes(), region.evictableKeys(), digest(region.range()));
  }

  SizeSum plus(SizeSum other) {
    return new SizeSum(bytes + other.bytes, evictableKeys + other.evictableKeys, rangeDigest + other.rangeDigest);
  }

  SizeSum minus(SizeSum other) {
    return new SizeSum(bytes - other.bytes, evictableKeys - other.evictableKeys, rangeDigest - other.rangeDigest);
  }

  /** False if the regions leave a gap or overlap. A collision of hashes could give writers a wrong credit, but evicts no key. */
  boolean coversAllKeys() {
    return rangeDigest == digest(KeyRange.ALL);
  }

  private static long digest(KeyRange range) {
    return (range.unbounded() ? END_OF_KEYS : hash(range.end())) - hash(range.start());
  }

  private static long hash(byte[] key) {
    long hash = UsageTable.mix(key.length);
    for (byte each : key) hash = UsageTable.mix(hash + Byte.toUnsignedInt(each));
    return hash;
  }
}
