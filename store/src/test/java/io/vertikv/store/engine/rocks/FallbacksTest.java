package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RandomRows.check;
import static io.vertikv.store.engine.rocks.RandomRows.key;
import static io.vertikv.store.engine.rocks.RandomRows.put;
import static io.vertikv.store.engine.rocks.RandomRows.value;
import static java.util.stream.IntStream.range;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.ChildProcess;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.os.SystemError;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** What a process does without the parts of the system and of RocksDB that it prefers. It looks for them once, so each check has its own. */
@Tag("slow")
class FallbacksTest {
  private static final int BYTES = 1000;

  @TempDir
  Path folder;

  private void run(Class<?> main, Path argument, String... options) throws IOException, InterruptedException {
    ChildProcess.run(ChildProcess.java(folder, List.of(options), main, argument.toString()), folder);
  }

  /** A class finds only the native symbols that its own loader has loaded. */
  @Test
  void theEngineWorksWithoutTheCApi() throws IOException, InterruptedException, URISyntaxException {
    RocksNatives.extract(folder);
    Path jar = Path.of(RocksDB.class.getProtectionDomain().getCodeSource().getLocation().toURI());

    run(WithoutCApi.class, folder, "-Xbootclasspath/a:" + jar);
  }

  static final class WithoutCApi {
    private WithoutCApi() {}

    public static void main(String[] arguments) throws RocksDBException {
      RocksDB.loadLibrary(List.of(arguments[0]));
      assertFalse(RocksC.AVAILABLE);
      Path database = Path.of(arguments[0], "database");
      RocksConfig config = BlobConfigs.of(RocksConfig.defaults(64 << 20));
      try (RocksEngine engine = RocksEngine.open(database, config)) {
        put(engine, range(0, 10), 0, BYTES);
        put(engine, range(10, 11), 0, DirectWrite.BYTES_MIN);
        assertArrayEquals(value(1, 0, BYTES), engine.get(Family.WRITE, key(1), ReadTier.MEMORY));
        engine.flush();
        assertEquals(1, engine.tables(Family.WRITE).size());
        assertEquals(1, engine.blobFiles().size());
        assertThrows(NotInMemory.class, () -> engine.get(Family.WRITE, key(2), ReadTier.MEMORY));
        try (EngineCursor rows = engine.cursor(Family.WRITE, KeyRange.ALL, ReadTier.DISK)) {
          assertTrue(rows.next());
          assertFalse(rows.isValueUnread());
          assertArrayEquals(value(0, 0, BYTES), rows.value());
        }
        check(engine, range(10, 11), 0, DirectWrite.BYTES_MIN);
      }
      try (BareDatabase bare = new BareDatabase(database, config, false)) {
        bare.options.limitMemtables(1 << 20);
        bare.put(Family.WRITE, 1, BYTES);
      }
    }
  }

  @Test
  void theJarsLibraryIsLoadedIfTheUnpackedOneIsTruncated() throws IOException, InterruptedException {
    Path library = RocksNatives.extract(folder.resolve("native"));
    Files.write(library, new byte[10]);

    run(WithLibraryIn.class, library.getParent());
  }

  static final class WithLibraryIn {
    private WithLibraryIn() {}

    public static void main(String[] arguments) throws IOException {
      RocksNatives.load(Path.of(arguments[0]));
      assertTrue(RocksC.AVAILABLE);
    }
  }

  @Test
  void anotherSystemGetsEnglishErrorsAndNoLeftoversOfALibrary() throws IOException, InterruptedException {
    Path natives = Files.createDirectory(folder.resolve("native"));

    run(OnAnotherSystem.class, natives, "-Dos.name=FreeBSD");

    try (Stream<Path> files = Files.list(natives)) {
      assertEquals(List.of(), files.toList());
    }
  }

  static final class OnAnotherSystem {
    private OnAnotherSystem() {}

    public static void main(String[] arguments) {
      assertTrue(SystemError.NO_SPACE.isIn("No space left on device"));
      assertFalse(SystemError.NO_SPACE.isIn("Broken pipe"));
      assertThrows(FileNotFoundException.class, () -> RocksNatives.extract(Path.of(arguments[0])));
    }
  }
}
