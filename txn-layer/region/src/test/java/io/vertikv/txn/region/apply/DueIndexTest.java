package io.vertikv.txn.region.apply;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.raft.membership.Membership;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.Rows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

/** Where reminders lie, before a split, while they move, and after it. */
class DueIndexTest {
  private static final long REGION = 7;
  private static final KeyRange RANGE = new KeyRange(bytes("b"), bytes("y"));
  private static final int STEPS = 400;
  private static final int DUES = 30;

  /** A replica, which writes to its engine whenever it likes. */
  private static final class Index {
    final MemoryEngine engine = new MemoryEngine();
    final EngineBatch unwritten = new EngineBatch();
    DueIndex dues = opened();

    private DueIndex opened() {
      return new DueIndex(REGION, engine, DuePartitions.read(engine, REGION, RANGE, ReadTier.DISK),
          new UncomparedKeys());
    }

    void write() {
      engine.write(unwritten);
      unwritten.clear();
    }

    /** All reminders that are due between the times, as {@code due key}, in the order in which they are found. */
    List<String> due(long from, long until) {
      Region region = new Region(REGION, RANGE, RegionEpoch.FIRST, Membership.UNINITIALISED);
      List<String> found = new ArrayList<>();
      try (DueCursor cursor = DueCursor.of(region, engine, from, new byte[0], until, ReadTier.MEMORY)) {
        while (cursor.next()) found.add(new ByteReader(cursor.value()).u64() + " " + text(cursor.key()));
      }
      return found;
    }

    /** Everything in the engine. */
    List<String> rows() {
      List<String> rows = new ArrayList<>();
      for (Family family : List.of(Family.META, Family.TTL)) {
        try (EngineCursor cursor = engine.cursor(family, KeyRange.ALL, ReadTier.DISK)) {
          while (cursor.next()) rows.add(Bytes.of(cursor.key()) + " " + Bytes.of(cursor.value()));
        }
      }
      return rows;
    }
  }

  private static NavigableSet<Bytes> at(String... keys) {
    NavigableSet<Bytes> at = new TreeSet<>();
    for (String key : keys) at.add(Bytes.utf8(key));
    return at;
  }

  private static String key(Random random) { return (char) ('b' + random.nextInt(23)) + "\0" + random.nextInt(4); }

  @RepeatedTest(20)
  void noneIsLostOrLeftBehindWhileTheyMoveAndAllReplicasAreAlike(RepetitionInfo repetition) {
    Random random = new Random(repetition.getCurrentRepetition());
    List<Index> replicas = List.of(new Index(), new Index());
    TreeMap<String, Integer> model = new TreeMap<>();
    NavigableSet<Bytes> at = at("m");
    for (int step = 0; step < STEPS; step++) {
      if (random.nextInt(40) == 0) at = at(key(random), key(random), key(random));
      boolean divides = random.nextInt(3) == 0;
      String key = key(random);
      int before = model.getOrDefault(key, 0);
      int after = random.nextInt(4) == 0 ? 0 : 1 + random.nextInt(DUES);
      DueDivision.Portion most = new DueDivision.Portion(1 + random.nextInt(8), 1 + random.nextInt(100));
      for (Index each : replicas) {
        if (divides) each.dues.divide(at, most, each.unwritten);
        else each.dues.remind(bytes(key), before, after, each.unwritten);
      }
      if (!divides && after == 0) model.remove(key);
      else if (!divides) model.put(key, after);
      for (Index each : replicas) {
        if (random.nextInt(3) == 0) continue;
        each.write();
        if (random.nextInt(10) == 0) each.dues = each.opened();
        if (each == replicas.getFirst()) check(model, each, random.nextInt(DUES));
      }
    }
    for (Index each : replicas) each.write();
    assertEquals(replicas.getFirst().rows(), replicas.getLast().rows());
  }

  private static void check(TreeMap<String, Integer> model, Index index, int from) {
    List<String> expected = new ArrayList<>();
    for (int due = from; due <= DUES; due++) {
      for (String key : model.keySet()) if (model.get(key) == due) expected.add(due + " " + key);
    }
    List<String> found = index.due(from, DUES);
    assertEquals(expected.stream().map(DueIndexTest::time).toList(), found.stream().map(DueIndexTest::time).toList());
    assertEquals(expected, found.stream().sorted((a, b) -> {
      int order = Integer.compare(time(a), time(b));
      return order != 0 ? order : a.compareTo(b);
    }).toList());
  }

  private static int time(String found) { return Integer.parseInt(found.substring(0, found.indexOf(' '))); }

  @Test
  void aSplitFindsAllInPlaceAndMovesNone() {
    Index index = new Index();
    for (int i = 0; i < 1000; i++) index.dues.remind(bytes((i % 2 == 0 ? "c" : "n") + i), 0, 20 + i, index.unwritten);
    int entries = 0;
    for (; !index.dues.partitions().beginAt(at("m")); entries++) {
      index.write();
      index.dues.divide(at("m"), DueDivision.Portion.counted(100), index.unwritten);
      assertTrue(index.unwritten.count() <= 201, "moved in one entry: " + index.unwritten.count());
    }
    assertEquals(10, entries);
    index.write();
    index.dues.split(at("m"), index.unwritten);
    assertEquals(1, index.unwritten.count());
    index.write();
    assertEquals(500, Rows.count(index.engine, Family.TTL, RegionKeys.reminders(new KeyRange(bytes("b"), bytes("m")))));
    assertEquals(500, Rows.count(index.engine, Family.TTL, RegionKeys.reminders(new KeyRange(bytes("m"), bytes("y")))));
    assertEquals(500, index.due(0, 2000).size(), "those of the child are in its own partition");
  }

  @Test
  void ofLongOnesFewMoveAtATimeAndOfOnesLongerThanThatOne() {
    Index index = new Index();
    String lengthy = "n".repeat(10_000);
    String longer = "o".repeat(40_000);
    for (int i = 0; i < 10; i++) index.dues.remind(bytes(lengthy + i), 0, 20, index.unwritten);
    for (int i = 0; i < 3; i++) index.dues.remind(bytes(longer + i), 0, 21, index.unwritten);
    List<Integer> moved = new ArrayList<>();
    while (!index.dues.partitions().beginAt(at("m"))) {
      index.write();
      index.dues.divide(at("m"), new DueDivision.Portion(2000, 30_100), index.unwritten);
      moved.add((index.unwritten.count() - 1) / 2);
    }
    assertEquals(List.of(3, 3, 3, 1, 1, 1, 1), moved);
  }

  @Test
  void aSplitThatNobodyPreparedMovesThemAll() {
    Index index = new Index();
    for (String key : List.of("c", "n", "t")) index.dues.remind(bytes(key), 0, 20, index.unwritten);
    index.dues.divide(at("p"), DueDivision.Portion.counted(1), index.unwritten);
    index.dues.split(at("m", "r"), index.unwritten);
    index.write();
    for (String partition : List.of("b", "m", "r")) {
      assertEquals(1, Rows.count(index.engine, Family.TTL, RegionKeys.partition(bytes(partition))), partition);
    }
    assertEquals(3, index.rows().size(), "and no record of partitions");
  }

  @Test
  void whatOlderBuildsLaidUnderTheRegionsIdMoves() {
    Index index = new Index();
    for (long region = REGION - 1; region <= REGION + 1; region++) {
      for (int i = 0; i < 3; i++) {
        byte[] old = new ByteWriter().u64(region).u64(20 + i).raw(bytes("k" + i)).toByteArray();
        index.unwritten.put(Family.TTL, old, new byte[0]);
      }
    }
    index.write();
    Region region = new Region(REGION, RANGE, RegionEpoch.FIRST, Membership.UNINITIALISED);
    DueIndexMigration.move(index.engine, region);
    DueIndexMigration.move(index.engine, region);
    assertEquals(List.of("20 k0", "21 k1", "22 k2"), index.due(0, 100));
    assertEquals(9, index.rows().size());
  }

  @Test
  void theBytesAreThese() {
    assertEquals("6200ff63" + "0001" + "0000000000000102" + "6b",
        HexFormat.of().formatHex(RegionKeys.reminder(bytes("b\0c"), 0x102, bytes("k"))));
    byte[] counted = new DueDivision(3, DueDivision.Portion.counted(2000), at("m", "n")).encode();
    assertEquals("41" + "0000000000000003" + "d00f" + "02" + "016d" + "016e", HexFormat.of().formatHex(counted));
    assertArrayEquals(counted, DueDivision.decode(counted).encode());
    byte[] division = new DueDivision(3, new DueDivision.Portion(2000, 1 << 14), at("m", "n")).encode();
    assertEquals("42" + "0000000000000003" + "d00f" + "808001" + "02" + "016d" + "016e",
        HexFormat.of().formatHex(division));
    assertArrayEquals(division, DueDivision.decode(division).encode());
    byte[] partitions = new DuePartitions(at("b", "m"), at("b"), bytes("r")).encode();
    assertEquals("01" + "02" + "0162" + "016d" + "01" + "0162" + "0172", HexFormat.of().formatHex(partitions));
    assertArrayEquals(partitions, DuePartitions.decode(partitions).encode());
    for (int length = 1; length < division.length; length++) {
      byte[] cut = Arrays.copyOf(division, length);
      assertThrows(MalformedBytes.class, () -> DueDivision.decode(cut));
    }
    for (int length = 1; length < partitions.length; length++) {
      byte[] cut = Arrays.copyOf(partitions, length);
      assertThrows(MalformedBytes.class, () -> DuePartitions.decode(cut));
    }
  }
}
