package io.vertikv.txn.region.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.raft.membership.Membership;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.mvcc.CommitRecord;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.split.KeyCounting;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows of one letter are counted in counter 0, and the lengths of their values in counter 1. Longer rows are their parts. */
class CounterDivisionTest {
  private static final long SNAPSHOT_INDEX = 10;
  private static final Region REGION = new Region(1, KeyRange.ALL, RegionEpoch.FIRST, Membership.UNINITIALISED);

  private final MemoryEngine engine = new MemoryEngine();
  private int rowsSeen;
  private int valuesSeen;

  private final CounterDivision division = new CounterDivision(new KeyCounting() {
    @Override
    public KeyRange range() { return new KeyRange(bytes("a"), bytes("z")); }

    @Override
    public boolean isCounted(byte[] row) {
      rowsSeen++;
      return row.length == 1;
    }

    @Override
    public byte[] endOfUnit(byte[] row) { return new byte[]{(byte) (row[0] + 1)}; }

    @Override
    public void count(byte[] row, byte[] value, Counters counters) {
      counters.add(0, 1);
      if (value == null) return;
      valuesSeen++;
      counters.add(1, value.length);
    }
  }, REGION, List.of(bytes("h"), bytes("p")));

  private static byte[] bytes(String text) { return text.getBytes(StandardCharsets.US_ASCII); }

  private void store(Stream<String> rows) {
    AppliedState state = new AppliedState();
    state.index = SNAPSHOT_INDEX;
    EngineBatch batch = new EngineBatch().put(Family.META, RegionKeys.appliedState(REGION.id()), state.encode());
    rows.forEach(row -> {
      ByteWriter record = new ByteWriter();
      CommitRecord.head(1, record);
      batch.put(Family.WRITE, bytes(row), record.raw(bytes("value")).toByteArray());
    });
    engine.write(batch);
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 10_000})
  void theCountReadsNeitherThePartsOfUnitsNorValuesWithoutReminders(int parts) {
    store(Stream.concat(Stream.of("a", "b", "h", "i", "j", "p", "z"), IntStream.range(0, parts).mapToObj(part -> "i" + part)));
    engine.write(new EngineBatch().put(Family.TTL, RegionKeys.reminder(new byte[0], 5_000, bytes("j")), new byte[0]));
    division.countSnapshot(engine);

    assertEquals(List.of(Map.of(0, 3L, 1, 5L), Map.of(0, 1L)), division.result());
    assertEquals(1, valuesSeen);
    assertTrue(rowsSeen < 20, rowsSeen + " rows");
  }

  @Test
  void eachWriteCountsOnceWhereverTheSnapshotFalls() {
    store(Stream.of("h", "i"));
    division.replaced(SNAPSHOT_INDEX, bytes("i"), null, new byte[0]);
    division.replaced(SNAPSHOT_INDEX + 1, bytes("q"), null, new byte[0]);
    division.countSnapshot(engine);
    division.replaced(SNAPSHOT_INDEX + 2, bytes("h"), new byte[0], null);
    division.replaced(SNAPSHOT_INDEX + 2, bytes("q"), new byte[0], new byte[7]);

    assertEquals(List.of(Map.of(0, 1L), Map.of(0, 1L, 1, 7L)), division.result());
  }

  @Test
  void onlyADeletedRangeAmongTheChildrensCountedRowsEndsTheDivision() {
    division.deleted(new KeyRange(bytes("a"), bytes("h")));
    division.deleted(KeyRange.prefix(bytes("z")));
    assertNull(division.failure());
    division.deleted(KeyRange.prefix(bytes("q")));
    assertNotNull(division.failure());
  }
}
