package io.vertikv.resp.tracking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.ordered.OrderedKeys;
import io.vertikv.txn.region.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrackedKeysTest {
  private static final Bytes A = Bytes.utf8("a");
  private static final Bytes B = Bytes.utf8("b");
  private static final Bytes C = Bytes.utf8("c");
  private static final KeyScope DATABASE = new KeyScope(0);

  private final TrackingFigures figures = new TrackingFigures(() -> 10_000);
  private final TrackedKeys keys = new TrackedKeys(figures);
  private final TestTracker one = new TestTracker(1, false);
  private final TestTracker two = new TestTracker(2, false);

  private void changes(long client, Bytes key) {
    keys.changed(key, new ChangedKeys(new Origin(0, client, null), List.of(key)));
  }

  @Test
  void whoHasReadAKeyIsToldOnce() {
    keys.reads(one, A, DATABASE);
    keys.reads(two, A, DATABASE);
    keys.reads(two, B, DATABASE);
    assertEquals(List.of(2L, 3L), List.of(figures.keys(), figures.items()));
    changes(3, A);
    changes(3, A);
    assertEquals(List.of("a"), one.told());
    assertEquals(List.of("a"), two.told());
    changes(2, B);
    assertEquals(List.of("own b"), two.told());
    assertEquals(List.of(0L, 0L, 0L), List.of(figures.keys(), figures.items(), figures.bytes()));
  }

  /** The reply to such a read may be of either time. */
  @Test
  void aReadIsNotValidWhenItsKeyHasChangedSinceItSetOut() {
    keys.reads(one, A, DATABASE);
    long first = keys.now();
    assertTrue(keys.isValid(one, A, first));
    changes(2, A);
    assertFalse(keys.isValid(one, A, first));
    keys.reads(one, A, DATABASE);
    assertFalse(keys.isValid(one, A, first), "another read says nothing of this one");
    assertTrue(keys.isValid(one, A, keys.now()));
  }

  @Test
  void whatIsReadBehindOnesOwnChangeStaysValid() {
    one.submittedAt = keys.now();
    keys.reads(one, A, DATABASE);
    changes(1, A);
    assertEquals(List.of(), one.told());
    assertTrue(keys.isValid(one, A, keys.now()));
    one.submittedAt = keys.now();
    keys.reads(one, A, DATABASE);
    changes(1, A);
    assertEquals(List.of("own a"), one.told(), "it was read before, too");
    changes(2, A);
    assertEquals(List.of("a"), one.told());
  }

  @Test
  void whoKnowsWhatHeDoesGoesOnHearingOfOthers() {
    one.knowsOwn = true;
    keys.reads(one, A, DATABASE);
    changes(1, A);
    assertEquals(List.of(), one.told());
    changes(2, A);
    assertEquals(List.of("a"), one.told());
  }

  @Test
  void theEldestKeysBecomeInvalidWhenThereAreTooMany() {
    figures.keysMax(2);
    keys.reads(one, A, DATABASE);
    keys.reads(two, A, DATABASE);
    keys.reads(one, B, DATABASE);
    keys.shrink();
    assertEquals(List.of(), one.told());
    keys.reads(one, C, DATABASE);
    keys.shrink();
    assertEquals(List.of("a"), one.told());
    assertEquals(List.of("a"), two.told());
    assertEquals(2, figures.keys());
  }

  @Test
  void longNamesDoNotTakeAllMemory() {
    figures.keysMax(0);
    keys.reads(one, A, DATABASE);
    keys.shrink();
    assertEquals(List.of(), one.told());
    keys.reads(two, Bytes.of(new byte[9_900]), DATABASE);
    keys.shrink();
    assertEquals(List.of("a"), one.told());
    assertTrue(figures.bytes() <= 10_000);
  }

  @Test
  void whenAllIsInvalidEverybodyIsNamedWithHisKeys() {
    keys.reads(one, A, DATABASE);
    keys.reads(two, B, DATABASE);
    keys.reads(one, B, DATABASE);
    assertEquals(Map.of(one, List.of(A, B), two, List.of(B)), keys.clear());
    assertEquals(Map.of(), keys.clear());
    assertEquals(List.of(0L, 0L, 0L), List.of(figures.keys(), figures.items(), figures.bytes()));
  }

  /** Compares with the stored keys, for ranges whose borders lie at keys, slots, databases and key spaces. */
  @Test
  void aRangeDropsExactlyTheKeysThatItHolds() {
    List<Bytes> names = IntStream.range(0, 12).mapToObj(i -> Bytes.utf8("k\0" + i)).toList();
    List<byte[]> borders = new ArrayList<>(
        List.of(new byte[0], RedisKeys.first(), RedisKeys.meta(""), OrderedKeys.RAW.all().start()));
    for (int db = 0; db < 4; db++)
      borders.addAll(List.of(RedisKeys.database(db).start(), RedisKeys.slot(db, 8_000).start()));
    borders.add(RedisKeys.after(RedisKeys.header(1, Bytes.utf8("other").array())));
    borders.add(OrderedKeys.RAW.place(names.get(5).array()));
    for (byte[] start : borders) {
      for (byte[] end : borders) {
        KeyRange range = new KeyRange(start, end);
        Predicate<Bytes> inRaw = name -> range.contains(OrderedKeys.RAW.place(name.array()));
        Predicate<Bytes> inAnyDatabase = name -> IntStream.range(0, 6)
            .anyMatch(db -> range.contains(RedisKeys.header(db, name.array())));
        assertDropped(names, range, false, new KeyScope(1), name -> range.contains(RedisKeys.header(1, name.array())));
        assertDropped(names, range, true, new KeyScope(1), inAnyDatabase);
        assertDropped(names, range, false, KeyScope.ORDERED, inRaw);
        assertDropped(names, range, false, KeyScope.ANY, inAnyDatabase.or(inRaw));
      }
    }
  }

  private void assertDropped(List<Bytes> names, KeyRange range, boolean swapped, KeyScope scope,
      Predicate<Bytes> expected) {
    names.forEach(name -> keys.reads(one, name, scope));
    List<Bytes> dropped = keys.drop(new UncertainRange(range, swapped)).getOrDefault(one, List.of());
    assertEquals(names.stream().filter(expected).sorted().toList(), dropped.stream().sorted().toList(),
        scope + " in " + range);
    keys.clear();
    assertEquals(0, figures.bytes());
  }

  @Test
  void aKeyThatWasReadInTwoDatabasesIsDroppedWithEither() {
    for (int db = 0; db < 2; db++) {
      keys.reads(one, A, new KeyScope(0));
      keys.reads(two, A, new KeyScope(1));
      assertEquals(Map.of(one, List.of(A), two, List.of(A)),
          keys.drop(new UncertainRange(RedisKeys.database(db), false)));
    }
  }
}
