package io.vertikv.txn.region.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.mvcc.HistoryRanges;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HistoryRangesTest {
  private final SplittableRandom random = new SplittableRandom(1);

  private byte[] bound() {
    int key = random.nextInt(16);
    return key == 0 ? new byte[0] : new byte[]{(byte) key};
  }

  private KeyRange range() { return new KeyRange(bound(), bound()); }

  private List<KeyRange> ranges() { return Stream.generate(this::range).limit(random.nextInt(4)).toList(); }

  @Test
  void aUnionOverlapsWhatOneOfItsRangesOverlaps() {
    for (int i = 0; i < 5_000; i++) {
      List<KeyRange> some = ranges();
      List<KeyRange> more = ranges();
      KeyRange region = range();
      assertEquals(Stream.concat(some.stream(), more.stream()).anyMatch(region::overlaps),
          HistoryRanges.of(some).or(HistoryRanges.of(more)).overlaps(region),
          () -> some + " and " + more + " with " + region);
    }
  }
}
