package io.vertikv.txn.region.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyPrefixesTest {
  /** Zeros look like padding, and a prefix of 0xFF has no successor. */
  private static final byte[] LETTERS = {0, 0, 1, (byte) 0xFF};

  @ParameterizedTest
  @ValueSource(ints = {10, 300, 5_000})
  void everyAddedKeyLiesInOneRangeAndTheSizeIsBounded(int count) {
    SplittableRandom random = new SplittableRandom(count);
    List<byte[]> keys = new ArrayList<>();
    KeyPrefixes set = KeyPrefixes.NONE;
    while (keys.size() < count) {
      byte[] key = new byte[random.nextInt(random.nextBoolean() ? 6 : 80)];
      for (int i = 0; i < key.length; i++) key[i] = LETTERS[random.nextInt(LETTERS.length)];
      keys.add(key);
      set = set.with(new Span().of(new ByteWriter().u8(7).raw(key).u8(7).toByteArray(), 1, key.length));
      assertTrue(set.packed().length() <= KeyPrefixes.BYTES_MAX);
    }
    List<KeyRange> ranges = set.within(KeyRange.ALL);
    for (byte[] key : keys) {
      assertEquals(1, ranges.stream().filter(range -> range.contains(key)).count(), () -> Arrays.toString(key));
      assertSame(set, set.with(Span.whole(key)));
    }
    assertFalse(set.contains(Span.whole(new byte[]{2})));
  }

  @Test
  void manyAscendingKeysMakeOneRangeThatEndsWithTheRegion() {
    KeyPrefixes set = KeyPrefixes.NONE;
    for (long id = 0x10000; id < 0x20000; id++) set = set.with(Span.whole(row(id)));
    assertEquals(List.of(new KeyRange(row(0x10001), Arrays.copyOf(row(0x20000), 7))),
        set.within(new KeyRange(row(0x10001), row(0x30000))));
    assertEquals(List.of(new KeyRange(row(0x10001), row(0x10005))),
        set.within(new KeyRange(row(0x10001), row(0x10005))));
    assertEquals(List.of(), set.within(new KeyRange(row(0), row(0xFFFF))));
  }

  private static byte[] row(long id) { return new ByteWriter().u8('t').u64(id).toByteArray(); }
}
