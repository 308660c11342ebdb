package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RandomRows.key;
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
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a start makes of a folder from which RocksDB's logs were removed. A close does not flush, so it leaves what a crash leaves. */
class NeededLogTest {
  @TempDir
  Path folder;

  private RocksEngine open() { return RocksEngine.open(folder, RocksConfig.defaults(64 << 20)); }

  private static void writeDurably(RocksEngine engine, int row) {
    engine.writeDurably(new EngineBatch().put(Family.META, key(row), key(row)));
  }

  private Map<Path, byte[]> removeLogs() throws IOException {
    Map<Path, byte[]> removed = new HashMap<>();
    try (DirectoryStream<Path> logs = Files.newDirectoryStream(folder, "*.log")) {
      for (Path log : logs) removed.put(log, Files.readAllBytes(log));
    }
    for (Path log : removed.keySet()) Files.delete(log);
    return removed;
  }

  private void assertOpensWith(int row) {
    try (RocksEngine engine = open()) {
      assertArrayEquals(key(row), engine.get(Family.META, key(row), ReadTier.DISK));
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "0, 2", "1, 0", "2, 1"})
  void aStartIsRefusedUntilTheLogOfADurableBatchIsBack(int earlierStarts, int flushes) throws IOException {
    for (int start = 0; start < earlierStarts; start++) {
      try (RocksEngine engine = open()) {
        writeDurably(engine, 1);
      }
    }
    try (RocksEngine engine = open()) {
      for (int flush = 0; flush < flushes; flush++) {
        writeDurably(engine, 2);
        engine.flush();
      }
      writeDurably(engine, 3);
    }
    Map<Path, byte[]> logs = removeLogs();
    for (int start = 0; start < 2; start++) {
      EngineFailure refusal = assertThrows(EngineFailure.class, () -> open().close());
      assertEquals(EngineFailure.Kind.CORRUPTION, refusal.kind());
      assertTrue(logs.keySet().stream().anyMatch(log -> refusal.getMessage().startsWith(log + " is missing")),
          refusal.getMessage());
    }
    for (Map.Entry<Path, byte[]> log : logs.entrySet()) Files.write(log.getKey(), log.getValue());
    assertOpensWith(3);
  }

  @Test
  void aLogThatAStartHasFlushedIsNotNeededAtAnyLaterStart() throws IOException {
    try (RocksEngine engine = open()) {
      writeDurably(engine, 1);
    }
    assertOpensWith(1);
    for (int start = 0; start < 3; start++) {
      removeLogs();
      assertOpensWith(1);
    }
  }

  /** The Raft log has those rows. */
  @Test
  void rowsThatBypassTheLogDoNotNeedIt() throws IOException {
    try (RocksEngine engine = open()) {
      writeDurably(engine, 1);
      engine.flush();
      engine.write(new EngineBatch().put(Family.META, key(2), key(2)));
    }
    removeLogs();
    assertOpensWith(1);
  }

  @Test
  void aDamagedNoteRefusesNothing() throws IOException {
    try (RocksEngine engine = open()) {
      writeDurably(engine, 1);
    }
    for (String note : new String[]{"", "\0\0\0", "999999"}) {
      Files.writeString(folder.resolve("NEEDED"), note);
      assertOpensWith(1);
    }
  }

  @Test
  void aNoteThatCannotBeWrittenDoesNotFailTheBatch() throws IOException {
    Files.createDirectory(folder.resolve("NEEDED" + AtomicFiles.DRAFT));
    try (RocksEngine engine = open()) {
      writeDurably(engine, 1);
    }
    assertOpensWith(1);
  }
}
