package io.vertikv.redis.type;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import java.util.Arrays;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class SlotSpanTest {
  private static final byte[] EDGE = {};

  private static byte[] quarter(int slot, int quarter) {
    return RedisKeys.databaseFrom(0, slot, quarter * SlotSpan.POSITIONS / 4).start();
  }

  private static SlotSpan span(byte[] start, byte[] end) { return SlotSpan.of(new KeyRange(start, end)); }

  @Test
  void aRangeCountsForTheSlotThatHasMostOfIt() {
    assertEquals(OptionalInt.of(7), SlotSpan.of(RedisKeys.slot(0, 7)).mainSlot());
    assertEquals(OptionalInt.of(7), span(quarter(7, 2), quarter(8, 1)).mainSlot());
    assertEquals(OptionalInt.of(8), span(quarter(7, 3), quarter(8, 2)).mainSlot());
    assertEquals(OptionalInt.of(0), span(EDGE, quarter(0, 1)).mainSlot());
    assertEquals(OptionalInt.of(KeyHash.SLOTS - 1), span(quarter(KeyHash.SLOTS - 1, 3), EDGE).mainSlot());
  }

  @Test
  void aRangeThatIsLargerThanASlotCountsForTheSlotThatItCuts() {
    assertEquals(OptionalInt.of(7), span(EDGE, quarter(7, 1)).mainSlot());
    assertEquals(OptionalInt.of(7), span(quarter(7, 3), EDGE).mainSlot());
    assertEquals(OptionalInt.of(8), span(quarter(7, 2), quarter(8, 3)).mainSlot());
    assertEquals(OptionalInt.of(7), span(quarter(7, 1), quarter(90, 2)).mainSlot());
    assertEquals(OptionalInt.empty(), span(quarter(7, 0), quarter(9, 0)).mainSlot());
    assertEquals(OptionalInt.empty(), span(EDGE, EDGE).mainSlot());
  }

  @Test
  void keysOutsideDatabaseZeroHaveNoSlot() {
    for (SlotSpan span : new SlotSpan[]{span(EDGE, RedisKeys.first()), SlotSpan.of(RedisKeys.slot(1, 7)),
        span(RedisKeys.last(), EDGE),
        span(quarter(KeyHash.SLOTS + 5, 0), EDGE)}) {
      assertTrue(span.isEmpty(), span::toString);
      assertEquals(OptionalInt.empty(), span.mainSlot());
    }
  }

  @Test
  void aBoundMayEndWithinTheSlotOrThePosition() {
    byte[] key = quarter(0x0102, 1);
    assertEquals(0x0100 * SlotSpan.POSITIONS, span(Arrays.copyOf(key, 4), EDGE).start());
    assertEquals(SlotSpan.POSITIONS / 4, span(EDGE, Arrays.copyOf(key, 6)).positionsIn(0x0102));
  }
}
