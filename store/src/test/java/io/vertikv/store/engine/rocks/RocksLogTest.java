package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RandomRows.key;
import static io.vertikv.store.engine.rocks.RandomRows.value;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a start makes of the batches that {@link RocksEngine#writeDurably} has logged. */
class RocksLogTest {
  private static final int BLOCK = RocksManifest.BLOCK_BYTES;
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
}
