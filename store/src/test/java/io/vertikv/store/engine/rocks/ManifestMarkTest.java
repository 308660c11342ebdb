package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RandomRows.key;
import static io.vertikv.store.engine.rocks.RandomRows.value;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.file.AtomicFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The Raft log gives up what the engine has reported as flushed, so no start may take damage to that flush for a power cut. */
class ManifestMarkTest {
  private static final int SECTOR = 512;
  /** With this key, each family's edit spans sectors. */
  private static final byte[] LONG_KEY = value(1, 0, 350);

  @TempDir
  Path folder;

  private RocksEngine open() { return RocksEngine.open(folder, RocksConfig.defaults(64 << 20)); }

  private Path manifest() throws IOException {
    return folder.resolve(Files.readString(folder.resolve("CURRENT")).strip());
  }

  private static void writeToAllFamilies(RocksEngine engine) {
    EngineBatch batch = new EngineBatch();
    for (Family family : Family.values()) batch.put(family, LONG_KEY, key(1));
    engine.write(batch);
  }

  @Test
  void damageToAFlushThatHasReturnedIsRefusedAndDeletesNoTable() throws IOException {
    int before;
    try (RocksEngine engine = open()) {
      before = (int) Files.size(manifest());
      writeToAllFamilies(engine);
      engine.flush();
    }
    assertDamageIsRefusedFrom(before);
  }

  @Test
  @Timeout(60)
  void damageToAFlushOfRocksDbItselfIsRefusedOnceAReadHasSeenIt() throws IOException {
    int before;
    try (RocksEngine engine = open()) {
      before = (int) Files.size(manifest());
      writeToAllFamilies(engine);
      for (int row = 2; engine.get(Family.META, LONG_KEY, ReadTier.FLUSHED) == null; row++) {
        EngineBatch batch = new EngineBatch();
        batch.put(Family.WRITE, key(row), value(row, 0, 100_000));
        engine.write(batch);
        engine.awaitCompactions();
      }
    }
    assertDamageIsRefusedFrom(before);
  }

  /** RocksDB has deleted the log of the durable batch, so a start without the flush would lose that batch. */
  @Test
  void damageAboveTheMarkIsRefusedIfTheFlushHasTakenADurableBatchOutOfTheLog() throws IOException {
    assertDamageIsRefusedFrom(flushDurableBatchesAboveTheMark(new HashMap<>()));
  }

  @Test
  void aPowerCutInAFlushLeavesItsDurableBatchInTheLog() throws IOException {
    Map<Path, byte[]> logs = new HashMap<>();
    int flushBegins = flushDurableBatchesAboveTheMark(logs);
    for (Map.Entry<Path, byte[]> log : logs.entrySet()) Files.write(log.getKey(), log.getValue());
    byte[] torn = Files.readAllBytes(manifest());
    Arrays.fill(torn, (flushBegins / SECTOR + 2) * SECTOR, torn.length, (byte) 0);
    Files.write(manifest(), torn);
    try (RocksEngine engine = open()) {
      assertArrayEquals(key(2), engine.get(Family.META, key(2), ReadTier.DISK));
    }
  }

  /** A start makes its log before its MANIFEST, and deletes the older logs only after that. */
  @Test
  void theLogOfAStartThatCrashedHidesNoOlderOne() throws IOException {
    try (RocksEngine engine = open()) {
      engine.writeDurably(new EngineBatch().put(Family.META, key(1), key(1)));
    }
    Files.createFile(folder.resolve("000100.log"));
    try (RocksEngine engine = open()) {
      assertArrayEquals(key(1), engine.get(Family.META, key(1), ReadTier.DISK));
    }
  }

  /** A flush leaves an empty log, which a copy of the folder may omit. */
  @Test
  void aFlushedFolderIsWholeWithoutItsLogs() throws IOException {
    try (RocksEngine engine = open()) {
      engine.writeDurably(new EngineBatch().put(Family.META, key(1), key(1)));
      engine.flush();
    }
    try (DirectoryStream<Path> logs = Files.newDirectoryStream(folder, "*.log")) {
      for (Path log : logs) Files.delete(log);
    }
    try (RocksEngine engine = open()) {
      assertArrayEquals(key(1), engine.get(Family.META, key(1), ReadTier.DISK));
    }
  }

  /**
   * Returns where the last flush begins in the MANIFEST.
   *
   * @param logs gets RocksDB's logs as they were before that flush
   */
  private int flushDurableBatchesAboveTheMark(Map<Path, byte[]> logs) throws IOException {
    int flushBegins;
    byte[] mark;
    try (RocksEngine engine = open()) {
      mark = Files.readAllBytes(folder.resolve("SYNCED"));
      engine.writeDurably(new EngineBatch().put(Family.META, key(1), key(1)));
      engine.flush();
      engine.awaitCompactions();
      engine.writeDurably(new EngineBatch().put(Family.META, key(2), key(2)));
      writeToAllFamilies(engine);
      try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.log")) {
        for (Path file : files) logs.put(file, Files.readAllBytes(file));
      }
      flushBegins = (int) Files.size(manifest());
      engine.flush();
    }
    Files.write(folder.resolve("SYNCED"), mark);
    return flushBegins;
  }

  /** A look at the missing file CURRENT would fail, and so remove the mark. */
  @Test
  void readsOfTheFlushedStateLookAtNoFileWhileTheTablesStay() throws IOException {
    try (RocksEngine engine = open()) {
      writeToAllFamilies(engine);
      engine.flush();
      engine.awaitCompactions();
      assertArrayEquals(key(1), engine.get(Family.META, LONG_KEY, ReadTier.FLUSHED));
      Path manifest = manifest();
      Files.delete(folder.resolve("CURRENT"));
      for (int region = 0; region < 10_000; region++) engine.get(Family.META, key(region), ReadTier.FLUSHED);
      assertEquals(OptionalLong.of(Files.size(manifest)), ManifestMark.of(manifest));
    }
  }

  @Test
  void aMarkThatCannotBeWrittenIsRemovedAndTheFlushSucceeds() throws IOException {
    try (RocksEngine engine = open()) {
      Path obstacle = Files.createDirectory(folder.resolve("SYNCED" + AtomicFiles.DRAFT));
      writeToAllFamilies(engine);
      engine.flush();
      assertTrue(ManifestMark.of(manifest()).isEmpty());
      writeToAllFamilies(engine);
      engine.flush();
      assertTrue(ManifestMark.of(manifest()).isEmpty());
      Files.delete(obstacle);
      writeToAllFamilies(engine);
      engine.flush();
      assertEquals(OptionalLong.of(Files.size(manifest())), ManifestMark.of(manifest()));
    }
  }

  @Test
  void aPowerCutMayTakeAnEditThatWasHalfWrittenWhenTheMarkAdvanced() throws IOException {
    open().close();
    int written = 2 * SECTOR - (int) (Files.size(manifest()) % SECTOR);
    byte[] edit = RocksManifest.framed(value(2, 0, 2_000), Files.size(manifest()));
    Files.write(manifest(), Arrays.copyOf(edit, written), StandardOpenOption.APPEND);
    new ManifestMark(folder).advance();
    Files.write(manifest(), new byte[edit.length - written], StandardOpenOption.APPEND);
    open().close();
  }

  /** Zeroes each sector of the flush in turn, and shortens the file. With the right bytes back, the rows must be there. */
  private void assertDamageIsRefusedFrom(int flushBegins) throws IOException {
    Path manifest = manifest();
    byte[] sound = Files.readAllBytes(manifest);
    assertTrue(sound.length > flushBegins + 3 * SECTOR);
    for (int at = Math.ceilDiv(flushBegins, SECTOR) * SECTOR; at + SECTOR <= sound.length; at += SECTOR) {
      byte[] zeroed = sound.clone();
      Arrays.fill(zeroed, at, at + SECTOR, (byte) 0);
      assertRefused(manifest, zeroed);
    }
    assertRefused(manifest, Arrays.copyOf(sound, flushBegins));
    assertRefused(manifest, Arrays.copyOf(sound, flushBegins + SECTOR));
    Files.write(manifest, sound);
    try (RocksEngine engine = open()) {
      for (Family family : Family.values()) assertArrayEquals(key(1), engine.get(family, LONG_KEY, ReadTier.DISK));
    }
  }

  private void assertRefused(Path manifest, byte[] damaged) throws IOException {
    Files.write(manifest, damaged);
    assertEquals(EngineFailure.Kind.CORRUPTION, assertThrows(EngineFailure.class, () -> open().close()).kind());
  }

  @Test
  void aMarkPassesDamageSoThatTheNextStartRefusesIt() throws IOException {
    open().close();
    byte[] edit = RocksManifest.framed(value(2, 0, 2_000), Files.size(manifest()));
    Arrays.fill(edit, SECTOR, 3 * SECTOR, (byte) 0);
    Files.write(manifest(), edit, StandardOpenOption.APPEND);
    new ManifestMark(folder).advance();
    assertRefused(manifest(), Files.readAllBytes(manifest()));
  }
}
