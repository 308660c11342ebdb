package io.vertikv.redis.type;

import io.vertikv.store.bytes.KeyRange;
import java.util.Arrays;
import java.util.OptionalInt;

/**
 * The part of database 0 that a range of stored keys covers. Its bounds are numbers: a slot times {@link #POSITIONS}, plus a position in
 * that slot. A key's position is a hash, so a slot's keys are spread evenly over its positions.
 *
 * @param end exclusive
 */
public record SlotSpan(long start, long end) {
  /** Of one slot. */
  public static final long POSITIONS = 1L << 32;

  private static final long END = KeyHash.SLOTS * POSITIONS;
  private static final KeyRange DATABASE = RedisKeys.database(0);

  public static SlotSpan of(KeyRange range) {
    return new SlotSpan(bound(range.start()), range.unbounded() ? END : bound(range.end()));
  }

  private static long bound(byte[] key) {
    if (Arrays.compareUnsigned(key, DATABASE.start()) <= 0) return 0;
    if (!DATABASE.contains(key)) return END;
    byte[] place = Arrays.copyOf(key, RedisKeys.PLACE_BYTES);
    return Math.min(END, RedisKeys.slotOf(place) * POSITIONS + RedisKeys.positionOf(place));
  }

  public boolean isEmpty() { return start >= end; }

  /** Of a span that is not empty. */
  public int firstSlot() { return (int) (start / POSITIONS); }

  /** Of a span that is not empty. */
  public int lastSlot() { return (int) ((end - 1) / POSITIONS); }

  /**
   * The slot that has most of this span. A span that is larger than a slot counts for the slot at its edge of which it has the larger part,
   * as the first and the last region of a large hash tag do. Empty if it has only whole slots, or lies outside database 0.
   */
  public OptionalInt mainSlot() {
    if (end == 0 || start == END) return OptionalInt.empty();
    if (end - start <= POSITIONS) return OptionalInt.of((int) ((start + end) / 2 / POSITIONS));
    long firstPart = positionsIn(firstSlot()) % POSITIONS;
    long lastPart = positionsIn(lastSlot()) % POSITIONS;
    if (firstPart == 0 && lastPart == 0) return OptionalInt.empty();
    return OptionalInt.of(firstPart >= lastPart ? firstSlot() : lastSlot());
  }

  /** How many positions of the slot lie in this span. */
  public long positionsIn(int slot) {
    return Math.max(0, Math.min(end, (slot + 1) * POSITIONS) - Math.max(start, slot * POSITIONS));
  }
}
