package io.vertikv.txn.region;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import org.junit.jupiter.api.Test;

class RangeDigestTest {
  /** Stores of different versions add up each other's digests. The number is the XXH3 hash of no bytes. */
  @Test
  void theHashFunctionDoesNotChange() {
    assertEquals(0x2D06800538D394C2L, RangeDigest.of(KeyRange.ALL));
  }

  @Test
  void onlyRangesWithoutGapOrOverlapAddUpToTheirUnion() {
    long all = RangeDigest.of(KeyRange.ALL);
    assertEquals(all, digest("", "g") + digest("g", "p") + digest("p", ""));
    assertNotEquals(all, digest("", "g") + digest("g\0", ""));
    assertNotEquals(all, digest("", "p") + digest("g", ""));
    assertNotEquals(all, all + digest("", "g") + digest("g", ""));
  }

  private static long digest(String start, String end) {
    return RangeDigest.of(new KeyRange(Bytes.utf8(start).array(), Bytes.utf8(end).array()));
  }
}
