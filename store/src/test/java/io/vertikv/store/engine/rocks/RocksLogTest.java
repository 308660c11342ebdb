package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RandomRows.key;
import static io.vertikv.store.engine.rocks.RandomRows.value;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.WALRecoveryMode;

/** What a start makes of the batches that {@link RocksEngine#writeDurably} has logged. */
class RocksLogTest {
  private static final int BLOCK = RocksManifest.BLOCK_BYTES;
  private static final int SECTOR = 512;
  /** The header of a fragment, that of a batch, and the put's own bytes for a value of 16 KiB or more. */
  private static final int RECORD_OVERHEAD = 29;

  @TempDir
  Path folder;
  private Path log;

  private RocksEngine open() { return RocksEngine.open(folder, RocksConfig.defaults(64 << 20)); }

  /** Logs a batch for each size, and returns the log. A close does not flush. */
  private byte[] write(int... valueBytes) throws IOException {
    try (RocksEngine engine = open()) {
      for (int row = 0; row < valueBytes.length; row++)
        engine.writeDurably(new EngineBatch().put(Family.META, key(row), value(row, 0, valueBytes[row])));
    }
    try (Stream<Path> files = Files.list(folder)) {
      log = files.filter(file -> file.toString().endsWith(".log")).max(Comparator.naturalOrder()).orElseThrow();
    }
    return Files.readAllBytes(log);
  }

  private static int rows(RocksEngine engine) {
    int rows = 0;
    while (engine.get(Family.META, key(rows), ReadTier.DISK) != null) rows++;
    return rows;
  }

  private static void assertRefused(Executable start) {
    assertEquals(EngineFailure.Kind.CORRUPTION, assertThrows(EngineFailure.class, start).kind());
  }

  @Test
  void everyFlippedBitIsRefused() throws IOException {
    byte[] bytes = write(10, 10, 10);
    for (int bit = 0; bit < Byte.SIZE * bytes.length; bit++) {
      BitSet flipped = BitSet.valueOf(bytes);
      flipped.flip(bit);
      Files.write(log, Arrays.copyOf(flipped.toByteArray(), bytes.length), StandardOpenOption.WRITE);
      assertRefused(() -> RocksLog.recoveryMode(folder));
    }
    assertRefused(() -> open().close());
    Files.write(log, bytes);
    try (RocksEngine engine = open()) {
      assertEquals(3, rows(engine));
    }
  }

  /** All checksums are right, so only RocksDB's recovery mode can refuse this log. */
  @Test
  void aRecordWithoutItsFirstFragmentIsRefused() throws IOException {
    byte[] bytes = write(BLOCK, 10);
    Files.write(log, Arrays.copyOfRange(bytes, BLOCK, bytes.length));
    assertRefused(() -> open().close());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 6, 7})
  void aRecordMayEndJustBeforeTheEndOfABlock(int restBytes) throws IOException {
    byte[] bytes = write(BLOCK - RECORD_OVERHEAD - restBytes, 10);
    assertEquals(BLOCK - restBytes, RocksManifest.HEADER_BYTES + (bytes[4] & 0xFF) + 256 * bytes[5]);
    try (RocksEngine engine = open()) {
      assertEquals(2, rows(engine));
    }
  }

  /** The second record begins at byte 20,029, and has a second fragment. Zeros follow what was written, up to the file's size. */
  @ParameterizedTest
  @CsvSource({"20032, 20032", "25000, 25000", "32768, 32768", "35000, 35000", "20029, 40000", "20480, 30000",
      "32768, 40000", "36864, 40065"})
  void aTornEndLosesOnlyItsOwnBatch(int writtenBytes, int fileBytes) throws IOException {
    byte[] bytes = write(20_000, 20_000);
    assertEquals(2 * (20_000 + RECORD_OVERHEAD) + RocksManifest.HEADER_BYTES, bytes.length);
    Files.write(log, Arrays.copyOf(Arrays.copyOf(bytes, writtenBytes), fileBytes));
    try (RocksEngine engine = open()) {
      assertEquals(1, rows(engine));
      engine.writeDurably(new EngineBatch().put(Family.META, key(1), key(1)));
    }
    try (RocksEngine engine = open()) {
      assertEquals(2, rows(engine));
    }
  }

  /** The bytes without this sector. A sector that the synced bytes share keeps those. */
  private static byte[] without(byte[] bytes, int sector, int syncedBytes) {
    byte[] left = bytes.clone();
    Arrays.fill(left, Math.max(syncedBytes, sector * SECTOR), Math.min(bytes.length, (sector + 1) * SECTOR), (byte) 0);
    return left;
  }

  /** The second record begins at byte 20,029, and has fragments in four blocks. */
  @ParameterizedTest
  @ValueSource(ints = {39, 40, 63, 64, 65, 128, 192})
  void aHoleInTheLastRecordLosesOnlyItsOwnBatch(int sector) throws IOException {
    byte[] bytes = write(20_000, 80_000);
    Files.write(log, without(bytes, sector, 20_000 + RECORD_OVERHEAD));
    try (RocksEngine engine = open()) {
      assertEquals(1, rows(engine));
      engine.writeDurably(new EngineBatch().put(Family.META, key(1), key(1)));
    }
    try (RocksEngine engine = open()) {
      assertEquals(2, rows(engine));
    }
  }

  /** The last record's header lies within a sector, across two in each way, and after the padding of a block. */
  @ParameterizedTest
  @ValueSource(ints = {20_000, 20_474, 20_475, 20_476, 20_477, 20_478, 20_479, 20_480, BLOCK - 7, BLOCK - 3})
  void anySubsetOfTheUnsyncedSectorsIsAccepted(int syncedBytes) throws IOException {
    byte[] bytes = write(syncedBytes - RECORD_OVERHEAD, 50_000);
    Random random = new Random(syncedBytes);
    for (int cut = 0; cut < 30; cut++) {
      byte[] left = bytes;
      int oneLostIn = 2 << random.nextInt(5);
      for (int sector = syncedBytes / SECTOR; sector * SECTOR < bytes.length; sector++)
        if (random.nextInt(oneLostIn) == 0) left = without(left, sector, syncedBytes);
      Files.write(log, Arrays.copyOf(left, cut % 2 == 0 ? random.nextInt(syncedBytes, bytes.length) : bytes.length));
      assertDoesNotThrow(() -> RocksLog.recoveryMode(folder));
    }
    try (RocksEngine engine = open()) {
      assertEquals(1, rows(engine));
    }
  }

  @Test
  void aZeroedSectorBeforeTheLastRecordIsRefused() throws IOException {
    byte[] bytes = write(700, 10, 40_000, 10, 10, 2_000, 1_000, 10);
    for (int sector = 0; (sector + 1) * SECTOR < bytes.length; sector++) {
      Files.write(log, without(bytes, sector, 0));
      assertRefused(() -> RocksLog.recoveryMode(folder));
    }
  }

  /** The file's size shows that a record was begun after the first one, which therefore was synced. */
  @Test
  void zerosFromWithinASyncedRecordToTheEndAreRefused() throws IOException {
    byte[] bytes = write(2_000, 2_000);
    Files.write(log, Arrays.copyOf(Arrays.copyOf(bytes, SECTOR), bytes.length));
    assertRefused(() -> open().close());
  }

  @Test
  void aHoleDoesNotExcuseAFlippedBitInAnotherFragment() throws IOException {
    byte[] bytes = without(write(40_000), 1, 0);
    bytes[BLOCK + 100] ^= 1;
    Files.write(log, bytes);
    assertRefused(() -> open().close());
  }

  @Test
  void aHoleInAnOlderLogDoesNotDropTheBatchesOfANewerOne() throws IOException {
    byte[] bytes = write(2_000);
    Files.write(log, without(bytes, 1, 0));
    assertEquals(WALRecoveryMode.PointInTimeRecovery, RocksLog.recoveryMode(folder));
    Files.write(log.resolveSibling("001000.log"), bytes);
    assertRefused(() -> open().close());
  }

  /** A second power cut may undo the removal of the torn log. */
  @Test
  void aTornLogThatIsObsoleteIsIgnored() throws IOException {
    byte[] torn = without(write(20_000, 20_000), 45, 0);
    Files.write(log, torn);
    try (RocksEngine engine = open()) {
      engine.writeDurably(new EngineBatch().put(Family.META, key(1), key(1)));
    }
    Files.write(log, torn);
    try (RocksEngine engine = open()) {
      assertEquals(2, rows(engine));
    }
  }

  /** The hole hides the end of the first record, and the second one begins with a block. */
  @Test
  void aRecordThatBeginsInTheBlockAfterAHoleIsRefused() throws IOException {
    log = folder.resolve("000004.log");
    Files.write(log, without(RocksManifest.framed(value(0, 0, BLOCK - 7), 0), 0, 0));
    Files.write(log, RocksManifest.framed(value(1, 0, 10), 0), StandardOpenOption.APPEND);
    assertRefused(() -> RocksLog.recoveryMode(folder));
  }

  @Test
  void aFirstFragmentThatEndsBeforeItsBlockIsRefused() throws IOException {
    byte[] fragments = RocksManifest.framed(value(0, 0, 4_000), BLOCK - 2_000);
    Files.write(folder.resolve("000004.log"), without(fragments, 1, 0));
    assertRefused(() -> RocksLog.recoveryMode(folder));
  }
}
