package io.vertikv.txn.region.apply;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.txn.mvcc.HistoryCollector;
import io.vertikv.txn.mvcc.HistoryKeys;
import io.vertikv.txn.mvcc.HistoryRanges;
import io.vertikv.txn.mvcc.HistoryScope;
import java.util.ArrayList;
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

  @Test
  void unionsOfTheSameKeysAreEqual() {
    KeyRange low = new KeyRange(new byte[]{1}, new byte[]{2});
    KeyRange high = new KeyRange(new byte[]{5}, new byte[]{6});
    assertEquals(HistoryRanges.of(List.of(low, high)), HistoryRanges.of(List.of(high, low, high)));
    assertNotEquals(HistoryRanges.of(List.of(low)), HistoryRanges.of(List.of(high)));
  }

  @Test
  void anEmptyKeyIsNoRawKeyAndAnEmptyRangeHasNoVersions() {
    assertFalse(HistoryScope.RAW.has(new Span().of(new byte[]{'r'}, 0, 0)));
    assertTrue(HistoryKeys.versionsOf(new KeyRange(new byte[]{1}, new byte[]{1})).isEmpty());
  }

  @Test
  void aStepOfACollectionIsLimitedByTheBytesThatItDrops() {
    MemoryEngine engine = new MemoryEngine();
    for (String start : List.of("a", "b", "c"))
      engine.write(new EngineBatch().put(Family.HISTORY, HistoryKeys.of(bytes(start.repeat(600_000)), 5), new byte[9]));
    HistoryCollector collector = new HistoryCollector(engine, KeyRange.ALL);
    List<Integer> dropped = new ArrayList<>();
    while (!collector.done()) {
      EngineBatch drops = new EngineBatch();
      collector.step(5, 100, drops);
      dropped.add(drops.count());
    }
    assertEquals(List.of(2, 1), dropped);
  }

  @Test
  void aUnionEqualsOnlyAUnionOfTheSameKeys() {
    HistoryRanges all = HistoryRanges.of(List.of(KeyRange.ALL));
    HistoryRanges same = HistoryRanges.of(List.of(KeyRange.prefix(bytes("m")), KeyRange.ALL));
    assertEquals(all, same);
    assertEquals(all.hashCode(), same.hashCode());
    for (Object other : List.of(HistoryRanges.NONE, all.all())) assertNotEquals(all, other);
  }
}
