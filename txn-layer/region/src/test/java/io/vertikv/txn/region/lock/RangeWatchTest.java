package io.vertikv.txn.region.lock;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.WatchedRange;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RangeWatchTest {
  private long version = 1;
  private final RangeWatch watch = new RangeWatch(() -> version);
  private final SplittableRandom random = new SplittableRandom(45);

  private static byte[] key(int number) { return new ByteWriter().u32(number).toByteArray(); }

  private WatchedRange watch(int from, int to) {
    return watch.watch(new KeyRange(key(from), key(to)), random::nextLong, 0);
  }

  @Test
  void onlyAWriteWithinTheRangeAndAfterTheReadCounts() {
    watch(0, 100);
    watch.written(key(15));
    WatchedRange range = watch(10, 20);
    watch.written(key(9));
    watch.written(key(20));
    assertTrue(watch.isUnchanged(range));
    watch.written(key(10));
    assertFalse(watch.isUnchanged(range));
  }

  @Test
  void noWriteIsMissedWhenOldBoundariesAreDropped() {
    List<WatchedRange> written = new ArrayList<>();
    for (int i = 0; i < 3 * RangeWatch.BOUNDARIES_MAX; i++) {
      int from = random.nextInt(1 << 24);
      WatchedRange range = watch(from, from + 50);
      assertTrue(watch.isUnchanged(range));
      if (i % 100 != 0) continue;
      watch.written(key(from + random.nextInt(50)));
      written.add(range);
    }
    for (WatchedRange range : written) assertFalse(watch.isUnchanged(range));
  }

  @Test
  void nothingIsConfirmedAfterTheRegionsRangeHasChangedOrTheWatchHasEnded() {
    WatchedRange beforeSplit = watch(0, 10);
    version++;
    assertFalse(watch.isUnchanged(beforeSplit));
    WatchedRange beforePause = watch(0, 10);
    assertFalse(watch.isUnchanged(beforeSplit));
    watch.clearIfIdle(RangeWatch.IDLE_NANOS_MAX);
    assertTrue(watch.isUnchanged(beforePause));
    watch.clearIfIdle(RangeWatch.IDLE_NANOS_MAX + 1);
    watch(0, 10);
    assertFalse(watch.isUnchanged(beforePause));
  }

  @Test
  void noWriteIsMissedBetweenLongKeysThatBeginAlike() {
    String common = "k".repeat(200);
    for (String written : List.of("b", "c", "cz")) {
      WatchedRange range = watch.watch(new KeyRange(bytes(common + "b"), bytes(common + "d")), random::nextLong, 0);
      assertTrue(watch.isUnchanged(range));
      watch.written(bytes(common + written));
      assertFalse(watch.isUnchanged(range));
    }
  }

  @Test
  void anOperationThatHasVisitedTooManyBoundariesConfirmsNothingMore() {
    for (int i = 0; i < 1_000; i++) watch(2 * i + 1, 2 * i + 2);
    WatchedRange whole = watch(0, 1 << 24);
    assertTrue(IntStream.range(0, 1_000).anyMatch(_ -> !watch.isUnchanged(whole)));
    watch.beginOperation();
    assertTrue(watch.isUnchanged(whole));
  }
}
