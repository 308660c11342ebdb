package io.vertikv.search.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.bytes.KeyRange;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RangeSetTest {
  private static final int KEYS = 24;

  @Test
  void itAgreesWithASetOfBits() {
    SplittableRandom random = new SplittableRandom(86);
    RangeSet set = new RangeSet(List.of());
    BitSet model = new BitSet();
    for (int step = 0; step < 5_000; step++) {
      int from = random.nextInt(KEYS);
      int to = random.nextInt(from, KEYS + 1);
      BitSet part = new BitSet();
      part.set(from, to);
      part.and(model);
      assertEquals(ranges(part), set.within(range(from, to)), "step " + step);
      assertEquals(!part.isEmpty(), set.overlapsAny(List.of(range(from, to))));
      if (to > from) assertEquals(part.cardinality() == to - from, set.contains(range(from, to)));

      boolean adds = random.nextBoolean();
      if (adds) set.add(range(from, to));
      else set.remove(range(from, to));
      model.set(from, to, adds);
      assertEquals(ranges(model), set.ranges(), "step " + step);
    }
  }

  private static KeyRange range(int from, int to) {
    return new KeyRange(new byte[]{(byte) from}, new byte[]{(byte) to});
  }

  private static List<KeyRange> ranges(BitSet bits) {
    List<KeyRange> ranges = new ArrayList<>();
    for (int from = bits.nextSetBit(0); from >= 0; from = bits.nextSetBit(bits.nextClearBit(from)))
      ranges.add(range(from, bits.nextClearBit(from)));
    return ranges;
  }
}
