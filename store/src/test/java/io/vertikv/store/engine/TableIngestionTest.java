package io.vertikv.store.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.rocks.RocksConfig;
import io.vertikv.store.engine.rocks.RocksEngine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A RocksDB that is closed without a flush has lost what it loses in a crash. */
class TableIngestionTest {
  private static final byte[] APPLIED = bytes("applied");
  private static final int CRASHES = 200;

  @TempDir
  Path folder;

  private RocksEngine open() {
    RocksEngine engine = RocksEngine.open(folder, RocksConfig.defaults(RocksConfig.MEMORY_BYTES_MIN));
    TableIngestion.recover(engine);
    return engine;
  }

  private static byte[] bytes(String text) { return text.getBytes(StandardCharsets.US_ASCII); }

  /** Adds a run with one key for each letter. Each value is the stamp, and so is the record {@link #APPLIED}. */
  private static EngineBatch withRun(EngineBatch batch, String keys, String stamp) {
    int from = batch.sizeBytes();
    for (int i = 0; i < keys.length(); i++) batch.put(Family.WRITE, bytes(keys.substring(i, i + 1)), bytes(stamp));
    KeyRange range = new KeyRange(bytes(keys.substring(0, 1)), bytes(keys.substring(keys.length() - 1) + "\0"));
    batch.offerRun(new SortedRun(Family.WRITE, from, batch.sizeBytes(), keys.length(), range, Bytes.of(bytes(stamp))));
    return batch.put(Family.META, APPLIED, bytes(stamp));
  }

  private static void apply(Engine engine, EngineBatch batch) {
    TableIngestion.ingestRuns(engine, batch);
    engine.write(batch);
  }

  private static EngineBatch deletion(String stamp) {
    return new EngineBatch().deleteRange(Family.WRITE, new KeyRange(bytes("a"), bytes("z"))).put(Family.META, APPLIED,
        bytes(stamp));
  }

  /** The record {@link #APPLIED}, and then each row. */
  private static String state(EngineReader engine) {
    byte[] applied = engine.get(Family.META, APPLIED, ReadTier.DISK);
    List<String> all = new ArrayList<>(List.of(applied == null ? "-" : new String(applied, StandardCharsets.US_ASCII)));
    try (EngineCursor rows = engine.cursor(Family.WRITE, KeyRange.ALL, ReadTier.DISK)) {
      while (rows.next())
        all.add(
            new String(rows.key(), StandardCharsets.US_ASCII) + new String(rows.value(), StandardCharsets.US_ASCII));
    }
    return String.join(" ", all);
  }

  @Test
  void eachRunOfABatchBecomesATableThatEarlierSnapshotsDoNotSee() {
    try (RocksEngine engine = open(); EngineSnapshot earlier = engine.snapshot()) {
      apply(engine,
          withRun(withRun(new EngineBatch(), "mn", "1").put(Family.WRITE, bytes("x"), bytes("1")), "abc", "2"));
      assertEquals("2 a2 b2 c2 m1 n1 x1", state(engine));
      assertEquals(2, engine.tables(Family.WRITE).size());
      assertEquals("-", state(earlier));
      assertEquals(List.of(), IngestionMarker.all(engine));
    }
  }

  @Test
  void aRunOfHistoryStaysOnlyWithItsBatch() {
    try (RocksEngine engine = open()) {
      for (String key : List.of("a", "b")) {
        engine.flush();
        EngineBatch batch = new EngineBatch();
        int from = batch.sizeBytes();
        batch.put(Family.HISTORY, bytes(key), new byte[0]).put(Family.HISTORY, bytes(key + "1"), new byte[300_000]);
        batch.offerRun(
            new SortedRun(Family.HISTORY, from, batch.sizeBytes(), 2, KeyRange.prefix(bytes(key)), Bytes.EMPTY));
        apply(engine, withRun(batch, key, "1"));
      }
      assertEquals(2, engine.tables(Family.HISTORY).size());
    }
    try (RocksEngine engine = open()) {
      assertEquals("1 a1", state(engine));
      assertEquals(0, engine.get(Family.HISTORY, bytes("a"), ReadTier.DISK).length);
      assertEquals(300_000, engine.get(Family.HISTORY, bytes("a1"), ReadTier.DISK).length);
      assertNull(engine.get(Family.HISTORY, bytes("b"), ReadTier.DISK));
    }
  }

  @Test
  void aRunWhoseMarkerWouldNameAnotherFamilyIsRefused() {
    try (RocksEngine engine = open()) {
      assertThrows(IllegalArgumentException.class, () -> apply(engine, withRun(new EngineBatch(), "ab", "")));
      assertEquals(List.of(), IngestionMarker.all(engine));
    }
  }

  @Test
  void aStartRemovesOnlyTheTablesOfLostBatches() throws IOException {
    try (RocksEngine engine = open()) {
      apply(engine, withRun(new EngineBatch(), "ab", "1"));
      engine.flush();
      apply(engine, withRun(new EngineBatch(), "cd", "2"));
      assertEquals(2, engine.tables(Family.WRITE).size());
    }
    Path unfinished = Files.createFile(folder.resolve("7.run"));
    // The removal is itself lost the first time.
    for (int start = 0; start < 2; start++) {
      try (RocksEngine engine = open()) {
        assertEquals("1 a1 b1", state(engine));
        assertFalse(Files.exists(unfinished));
      }
    }
    try (RocksEngine engine = open()) {
      apply(engine, withRun(new EngineBatch(), "cd", "2"));
      engine.flush();
    }
    try (RocksEngine engine = open()) {
      assertEquals("2 a1 b1 c2 d2", state(engine));
    }
  }

  @Test
  void aRunStaysInItsBatchWhereARowLiesOrADeletionIsNotFlushed() {
    try (RocksEngine engine = open()) {
      engine.write(new EngineBatch().put(Family.WRITE, bytes("b"), bytes("0")));
      engine.flush();
      EngineBatch amongRows = withRun(new EngineBatch(), "ac", "1");
      apply(engine, amongRows);
      assertEquals("1 a1 b0 c1", state(engine));
      assertEquals(3, amongRows.count());

      engine.write(deletion("2"));
      EngineBatch aboveDeletion = withRun(new EngineBatch(), "bd", "3");
      apply(engine, aboveDeletion);
      assertEquals("3 b3 d3", state(engine));
      assertEquals(4, aboveDeletion.count(), "two rows, the applied record and the marker's deletion");
    }
  }

  /** The runs begin with the same key, and only the first and the last one can be tables. */
  @Test
  void everyCrashLeavesTheStateAfterSomeBatch() {
    SplittableRandom random = new SplittableRandom(1);
    Set<String> states = new TreeSet<>();
    for (int crash = 0; crash < CRASHES; crash++) {
      MemoryEngine engine = new MemoryEngine();
      apply(engine, withRun(new EngineBatch(), "ab", "1"));
      engine.write(deletion("2"));
      apply(engine, withRun(new EngineBatch(), "ac", "3"));
      apply(engine, withRun(new EngineBatch(), "xy", "4"));
      MemoryEngine restarted = engine.crash(random);
      TableIngestion.recover(restarted);
      states.add(state(restarted));
    }
    assertEquals(Set.of("-", "1 a1 b1", "2", "3 a3 c3", "4 a3 c3 x4 y4"), states);
  }

  @Test
  void aRunThatIsCutFromItsBatchIsNotIngested() {
    MemoryEngine engine = new MemoryEngine();
    EngineBatch batch = withRun(new EngineBatch(), "a", "1");
    int sizeBytes = batch.sizeBytes();
    withRun(batch, "b", "2").cutBack(sizeBytes, 2);
    apply(engine, batch);
    assertNotNull(engine.get(Family.WRITE, bytes("a"), ReadTier.DISK));
    assertNull(engine.get(Family.WRITE, bytes("b"), ReadTier.DISK));
  }

  @Test
  void theBytesOfAMarkerAreThese() {
    IngestionMarker marker = new IngestionMarker(new KeyRange(bytes("a"), bytes("bc")), Bytes.of(new byte[]{1, 7}));
    assertEquals("6902010761", HexFormat.of().formatHex(marker.key()));
    assertEquals("01026263", HexFormat.of().formatHex(marker.value()));
    assertEquals(marker, IngestionMarker.decode(marker.key(), marker.value()));
    assertThrows(MalformedBytes.class,
        () -> IngestionMarker.decode(marker.key(), HexFormat.of().parseHex("0102626300")));
  }

  @Test
  void aRunWhoseIngestionFailsIsWrittenWithItsBatch() {
    FailingEngine engine = new FailingEngine(new MemoryEngine());
    engine.fail(FailingEngine.Call.INGEST, EngineFailure.Kind.DISK_FULL);
    apply(engine, withRun(new EngineBatch(), "ab", "1"));
    assertEquals("1 a1 b1", state(engine));
    assertEquals(List.of(), IngestionMarker.all(engine));
  }

  @Test
  void aStartDeletesTheTableOfALostBatchUnreadIfItIsDamagedButNotIfTheDiskFails() {
    FailingEngine engine = new FailingEngine(new MemoryEngine());
    TableIngestion.ingestRuns(engine, withRun(new EngineBatch(), "ab", "1"));
    assertEquals("- a1 b1", state(engine));
    engine.fail(FailingEngine.Call.GET, EngineFailure.Kind.IO);
    assertThrows(EngineFailure.class, () -> TableIngestion.recover(engine));
    engine.fail(FailingEngine.Call.GET, EngineFailure.Kind.CORRUPTION);
    TableIngestion.recover(engine);
    engine.recover();
    assertEquals("-", state(engine));
  }

  @Test
  void aStartKeepsAnOlderRowThatIsShorterThanTheStampOfARefusedRun() {
    MemoryEngine engine = new MemoryEngine();
    IngestionMarker marker = new IngestionMarker(new KeyRange(bytes("a"), bytes("c")), Bytes.utf8("12"));
    engine.write(
        new EngineBatch().put(Family.WRITE, bytes("a"), bytes("1")).put(Family.META, marker.key(), marker.value()));
    TableIngestion.recover(engine);
    assertEquals("- a1", state(engine));
    assertEquals(List.of(), IngestionMarker.all(engine));
  }
}
