package io.vertikv.txn.ordered;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.client.tuple.Tuple;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.MapTx;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scans of raw keys among deleted keys, expired keys, the keys of SQL and the borders of regions. */
class RawScanTest {
  private static final byte[] NONE = new byte[0];
  private static final int EXPIRED_MAX = 2_000;

  private RegionView tx = new RegionView();

  /** All rows, of which scans see those of one region. */
  private static final class RegionView extends MapTx {
    KeyRange region = KeyRange.ALL;
    boolean onWorker;
    /** So many further scans without a bound give up among deleted keys all the same. */
    int scansThatGiveUp;

    @Override
    public KeyRange range() { return region; }

    @Override
    public Cursor scan(KeyRange range, Direction direction) {
      if (scansThatGiveUp-- > 0) throw NotInMemory.TOMBSTONES;
      return super.scan(range.intersect(region), direction);
    }

    @Override
    public Cursor scanBounded(KeyRange range) { return super.scanBounded(range.intersect(region)); }

    @Override
    public boolean hasTime() { return onWorker; }

    @Override
    public void takeTime() {
      if (!onWorker) throw NotInMemory.INSTANCE;
    }
  }

  private void store(byte[] key, int valueBytes, long expireAtMillis) {
    tx.put(OrderedKeys.RAW.place(key), new RawValue(new byte[valueBytes], 0, valueBytes, expireAtMillis).encode());
  }

  private void live(String... keys) { for (String key : keys) store(bytes(key), 1, 0); }

  private void deleted(byte[] key) {
    store(key, 1, 0);
    tx.delete(OrderedKeys.RAW.place(key));
  }

  private void deleted(String prefix, int count) { for (int i = 0; i < count; i++) deleted(bytes(prefix + i)); }

  private void expired(String prefix, int count) {
    for (int i = 0; i < count; i++) store(bytes(prefix + (10_000 + i)), 1, 1);
  }

  private RawScan forward(byte[] from) { return RawScan.of(tx, from, NONE, Direction.FORWARD); }

  private static List<String> keysOf(RawScan scan) {
    List<String> keys = new ArrayList<>();
    while (scan.next()) keys.add(text(scan.key()));
    return keys;
  }

  @Test
  void aScanEndsBehindItsLastKeyBeforeManyDeletedOnes() {
    live("a", "z");
    deleted("m", 10);
    tx.skipAtMost(3);
    try (RawScan scan = forward(NONE)) {
      assertEquals(List.of("a"), keysOf(scan));
      assertEquals("a\0", text(scan.beyond()));
    }
  }

  @Test
  void aScanThatBeginsAmongDeletedKeysLeavesTheLoopAndPassesOneRunOfThem() {
    live("n", "z");
    deleted("m", 10);
    deleted("x", 10);
    tx.skipAtMost(3);
    try (RawScan scan = forward(NONE)) {
      assertSame(NotInMemory.TOMBSTONES, assertThrows(NotInMemory.class, scan::next));
    }
    tx.onWorker = true;
    try (RawScan scan = forward(NONE)) {
      assertEquals(List.of("n"), keysOf(scan));
      assertEquals("n\0", text(scan.beyond()));
    }
  }

  @Test
  void aBackwardScanThatHasGivenUpBeforeItsFirstKeyTriesOnlyOnceMore() {
    live("a", "n", "z");
    tx.onWorker = true;
    tx.scansThatGiveUp = 1;
    try (RawScan scan = RawScan.of(tx, NONE, NONE, Direction.BACKWARD)) {
      assertEquals(List.of("z", "n", "a"), keysOf(scan));
    }
    tx.scansThatGiveUp = 2;
    try (RawScan scan = RawScan.of(tx, NONE, NONE, Direction.BACKWARD)) {
      assertSame(NotInMemory.TOMBSTONES, assertThrows(NotInMemory.class, scan::next));
    }
  }

  @Test
  void anExhaustiveScanLeavesTheLoopInsteadOfEndingEarly() {
    live("a", "z");
    deleted("m", 10);
    expired("x", EXPIRED_MAX);
    for (long skippedMax : List.of(3L, 100L)) {
      tx.skipAtMost(skippedMax);
      try (RawScan scan = forward(NONE).exhaustive()) {
        assertThrows(NotInMemory.class, () -> keysOf(scan));
      }
    }
    tx.skipAtMost(3);
    tx.onWorker = true;
    try (RawScan scan = forward(NONE).exhaustive()) {
      assertEquals(List.of("a", "z"), keysOf(scan));
      assertNull(scan.beyond());
    }
  }

  @Test
  void aScanEndsAmongManyExpiredKeysAndNamesWhereItGoesOn() {
    live("a", "z");
    expired("m", EXPIRED_MAX + 1);
    try (RawScan scan = forward(NONE)) {
      assertEquals(List.of("a"), keysOf(scan));
      assertEquals("m11999\0", text(scan.beyond()));
    }
    try (RawScan scan = RawScan.of(tx, NONE, NONE, Direction.BACKWARD)) {
      assertEquals(List.of("z"), keysOf(scan));
      assertEquals("m10001", text(scan.beyond()));
    }
  }

  @Test
  void aBackwardScanThatEndsEarlyAtTheEmptyKeyDoesNotBeginAgainAtTheEnd() {
    store(NONE, 1, 1);
    expired("m", EXPIRED_MAX - 1);
    try (RawScan scan = RawScan.of(tx, NONE, NONE, Direction.BACKWARD)) {
      assertFalse(scan.next());
      assertNull(scan.beyond());
    }
  }

  /** Keys before, at the borders of, within and behind the keys of SQL, in order. */
  private static List<byte[]> keysAroundSql() {
    byte[] start = SqlRange.KEYS.start();
    byte[] end = SqlRange.KEYS.end();
    NavigableSet<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
    keys.addAll(List.of(NONE, Arrays.copyOf(start, start.length - 1), start, end, Arrays.copyOf(end, end.length + 1)));
    for (long i = 0; i < 5; i++) {
      for (String table : List.of("a", "sql", "z")) keys.add(Tuple.of(table, i).toByteArray());
    }
    return List.copyOf(keys);
  }

  @ParameterizedTest
  @EnumSource
  void thePartsOfAScanWithoutSqlHaveEachOtherLivingKeyOnce(Direction direction) {
    List<byte[]> keys = keysAroundSql();
    Random random = new Random(1);
    for (int round = 0; round < 300; round++) {
      tx = new RegionView();
      tx.onWorker = true;
      tx.skipAtMost(1);
      int first = random.nextInt(keys.size());
      int end = random.nextInt(first + 1, keys.size() + 1);
      NavigableSet<byte[]> borders = new TreeSet<>(Arrays::compareUnsigned);
      List<Bytes> expected = new ArrayList<>();
      for (int i = 0; i < keys.size(); i++) {
        byte[] key = keys.get(i);
        int kind = random.nextInt(4);
        if (kind < 2) deleted(key);
        else store(key, 1, kind == 2 ? 1 : 0);
        if (kind == 3 && i >= first && i < end && !SqlRange.contains(key)) expected.add(Bytes.of(key));
        if (i > 0 && random.nextInt(5) == 0) borders.add(OrderedKeys.RAW.place(key));
      }
      assertEquals(direction == Direction.FORWARD ? expected : expected.reversed(),
          walk(keys.get(first), end == keys.size() ? NONE : keys.get(end), direction, borders), "round " + round);
    }
  }

  /** Follows {@link RawScan#beyond} from region to region, as a client follows its cursor. */
  private List<Bytes> walk(byte[] start, byte[] end, Direction direction, NavigableSet<byte[]> borders) {
    List<Bytes> found = new ArrayList<>();
    byte[] from = start;
    byte[] to = end;
    for (int part = 0; part < 100; part++) {
      byte[] place = direction == Direction.FORWARD ? OrderedKeys.RAW.place(from) : OrderedKeys.RAW.placeBefore(to);
      byte[] before = borders.floor(place);
      byte[] behind = borders.higher(place);
      tx.region = new KeyRange(before == null ? NONE : before, behind == null ? NONE : behind);
      try (RawScan scan = RawScan.of(tx, from, to, direction).withoutSql()) {
        while (scan.next()) found.add(Bytes.of(scan.key()));
        byte[] next = scan.beyond();
        if (next == null) return found;
        assertFalse(SqlRange.contains(next) && !Arrays.equals(next, SqlRange.KEYS.start()), "a key of SQL is shown");
        if (direction == Direction.FORWARD) from = next;
        else to = next;
      }
    }
    throw new AssertionError("the scan does not end");
  }

  @ParameterizedTest
  @CsvSource({"1002, 1, 1000", "4, 600000, 2"})
  void aRemovalStopsAtItsLimitOfKeysOrBytesAndNamesTheFirstKeyThatIsLeft(int keys, int valueBytes, int removed) {
    for (int i = 0; i < keys; i++) store(bytes("k" + (10_000 + i)), valueBytes, 0);
    byte[] next = RawRemoval.removeFirst(tx, NONE, NONE);
    assertEquals("k" + (10_000 + removed), text(next));
    assertEquals(keys - removed, tx.data().size());
    assertNull(RawRemoval.removeFirst(tx, next, NONE));
    assertEquals(0, tx.data().size());
  }

  @Test
  void theRecordOfATransactionIsNoKeyOfSql() {
    byte[] key = SqlRange.versionKey();
    tx.put(OrderedKeys.RAW.record(OrderedKeys.RAW.place(key), bytes("name")), bytes("record"));
    assertFalse(RawRemoval.hasSqlKeys(tx, NONE, NONE));
    store(key, 1, 0);
    assertTrue(RawRemoval.hasSqlKeys(tx, NONE, NONE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"010000", "02000000", "0100000100"})
  void aValueThatIsCutOrOfAnotherVersionIsRefused(String hex) {
    assertThrows(MalformedBytes.class, () -> RawValue.decode(HexFormat.of().parseHex(hex)));
  }

  @Test
  void onlyTheValueOfARawKeyIsReadForItsExpiry() {
    byte[] value = new RawValue(new byte[1], 0, 1, 7).encode();
    byte[] raw = OrderedKeys.RAW.place(bytes("a"));
    OrderedKeys other = new OrderedKeys('t');
    byte[] foreign = other.place(bytes("a"));
    assertEquals(7, OrderedKeys.RAW.expireAtMillis(raw, value, raw, value));
    assertEquals(0, OrderedKeys.RAW.expireAtMillis(foreign, value, foreign, value));
    assertEquals(0, other.expireAtMillis(foreign, value, foreign, value));
  }
}
