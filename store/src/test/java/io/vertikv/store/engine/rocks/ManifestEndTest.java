package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RandomRows.key;
import static io.vertikv.store.engine.rocks.RandomRows.value;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a start makes of a MANIFEST that lacks sectors. Each flush here writes an edit of about 800 bytes for each family. */
class ManifestEndTest {
  private static final int SECTOR = 512;
  private static final int FLUSHES = 5;

  @TempDir
  Path folder;
  private Path manifest;
  private byte[] bytes;
  /** The file's size before each flush. */
  private final List<Integer> sizes = new ArrayList<>();

  private RocksEngine open() { return RocksEngine.open(folder, RocksConfig.defaults(64 << 20)); }

  private static byte[] longKey(int row) { return value(row, 0, 350); }

  /** Leaves the mark where it is during the last flush. */
  @BeforeEach
  void flushSeveralTimes() throws IOException {
    byte[] mark = {};
    try (RocksEngine engine = open()) {
      manifest = folder.resolve(Files.readString(folder.resolve("CURRENT")).strip());
      for (int row = 0; row < FLUSHES; row++) {
        sizes.add((int) Files.size(manifest));
        mark = Files.readAllBytes(folder.resolve("SYNCED"));
        EngineBatch batch = new EngineBatch();
        for (Family family : Family.values()) batch.put(family, longKey(row), key(row));
        engine.write(batch);
        engine.flush();
      }
    }
    bytes = Files.readAllBytes(manifest);
    Files.write(folder.resolve("SYNCED"), mark);
  }

  private byte[] without(int sector, int syncedBytes) {
    byte[] left = bytes.clone();
    Arrays.fill(left, Math.max(syncedBytes, sector * SECTOR), Math.min(bytes.length, (sector + 1) * SECTOR), (byte) 0);
    return left;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3, 5})
  void aHoleInTheLastWriteLosesOnlyThatFlush(int sector) throws IOException {
    Files.write(manifest, without(sizes.getLast() / SECTOR + sector, sizes.getLast()));
    for (int start = 0; start < 2; start++) {
      try (RocksEngine engine = open()) {
        for (Family family : Family.values()) {
          assertNotNull(engine.get(family, longKey(FLUSHES - 2), ReadTier.DISK));
          assertNull(engine.get(family, longKey(FLUSHES - 1), ReadTier.DISK));
        }
      }
    }
  }

  @Test
  void noSectorOfTheLastWriteTakesAnEarlierEditWithIt() throws IOException {
    for (int sector = sizes.getLast() / SECTOR; sector * SECTOR < bytes.length; sector++) {
      Files.write(manifest, without(sector, sizes.getLast()));
      ManifestEnd.dropIfTorn(folder);
      assertTrue(Files.size(manifest) >= sizes.getLast());
    }
  }

  @Test
  void aZeroedSectorBeforeTheLastTwoWritesIsRefusedAboveTheMarkToo() throws IOException {
    Files.writeString(folder.resolve("SYNCED"), manifest.getFileName() + " " + sizes.getFirst() + "\n");
    for (int sector = 0; (sector + 1) * SECTOR <= sizes.get(FLUSHES - 2); sector++) assertRefused(without(sector, 0));
  }

  @Test
  void aFlippedBitInTheLastWriteIsRefused() throws IOException {
    // The last byte may be a zero, which alone in its sector looks blank.
    for (int at = sizes.getLast(); at < bytes.length - SECTOR; at += 5) {
      byte[] flipped = bytes.clone();
      flipped[at] ^= 0x40;
      assertRefused(flipped);
    }
  }

  @Test
  void aHoleBelowTheMarkIsRefusedThoughItLooksLikeAPowerCut() throws IOException {
    new ManifestMark(folder).advance();
    assertRefused(without(sizes.getLast() / SECTOR + 1, 0));
  }

  @Test
  void aManifestWithoutAMarkIsLeftToRocksDb() throws IOException {
    byte[] torn = without(sizes.getLast() / SECTOR + 1, 0);
    Files.write(manifest, torn);
    Files.delete(folder.resolve("SYNCED"));
    assertThrows(EngineFailure.class, () -> open().close());
    assertArrayEquals(torn, Files.readAllBytes(manifest));
  }

  @Test
  void theDroppedBytesAreKept() throws IOException {
    byte[] torn = without(sizes.getLast() / SECTOR + 1, 0);
    Files.write(manifest, torn);
    ManifestEnd.dropIfTorn(folder);
    assertArrayEquals(Arrays.copyOfRange(torn, (int) Files.size(manifest), torn.length),
        Files.readAllBytes(folder.resolve("TORN")));
  }

  private void assertRefused(byte[] damaged) throws IOException {
    Files.write(manifest, damaged);
    assertEquals(EngineFailure.Kind.CORRUPTION,
        assertThrows(EngineFailure.class, () -> ManifestEnd.dropIfTorn(folder)).kind());
    assertArrayEquals(damaged, Files.readAllBytes(manifest));
  }

  /** An edit with a log number and the next file number, of about the size of a sector. */
  private static byte[] edit(long nextFile) {
    return new ByteWriter().varint(2).varint(5).varint(9).varint(0).varint(3).varint(nextFile).raw(value(0, 0, SECTOR))
        .toByteArray();
  }

  /** The manifest with a hole behind its synced bytes, and these edits behind the hole. */
  private byte[] withHoleBefore(byte[]... edits) {
    ByteWriter out = new ByteWriter().raw(Arrays.copyOf(bytes, sizes.getLast())).raw(new byte[2 * SECTOR]);
    for (byte[] edit : edits) out.raw(RocksManifest.framed(edit, 0));
    return out.toByteArray();
  }

  /** The numbers differ only in their second bytes. */
  @Test
  void largeFileNumbersTellTwoWritesApartToo() throws IOException {
    assertRefused(withHoleBefore(edit(0x81), edit(0x101)));
    Files.write(manifest, withHoleBefore(edit(0x81), edit(0x81), new byte[]{3}, new byte[]{3, -1}));
    ManifestEnd.dropIfTorn(folder);
    assertEquals((long) sizes.getLast(), Files.size(manifest));
  }

  @Test
  void aHoleBeforeMoreBytesThanOneWriteHasIsRefused() throws IOException {
    assertRefused(Arrays.copyOf(withHoleBefore(), sizes.getLast() + (65 << 10)));
  }

  @Test
  void anEditThatTheEndOfTheFileCutsOffIsLeftToRocksDb() throws IOException {
    Files.write(manifest, Arrays.copyOf(bytes, sizes.getLast() + 100));
    try (RocksEngine engine = open()) {
      assertNotNull(engine.get(Family.META, longKey(FLUSHES - 2), ReadTier.DISK));
      assertNull(engine.get(Family.META, longKey(FLUSHES - 1), ReadTier.DISK));
    }
    assertFalse(Files.exists(folder.resolve("TORN")));
  }

  @Test
  void aMarkThatIsDamagedOrOfAnotherManifestCutsNothingOff() throws IOException {
    byte[] torn = without(sizes.getLast() / SECTOR + 1, 0);
    Files.write(manifest, torn);
    for (String mark : List.of("", manifest.getFileName() + " 1", "MANIFEST-999999 1\n")) {
      Files.writeString(folder.resolve("SYNCED"), mark);
      ManifestEnd.dropIfTorn(folder);
      assertArrayEquals(torn, Files.readAllBytes(manifest));
    }
  }

  @Test
  void aDatabaseWhoseManifestIsNotFoundIsRefusedAndKeepsItsTables() throws IOException {
    String current = Files.readString(folder.resolve("CURRENT"));
    for (String damaged : List.of("\0\0\0", "MANIFEST-999999\n")) {
      Files.writeString(folder.resolve("CURRENT"), damaged);
      assertThrows(EngineFailure.class, () -> open().close());
    }
    Files.writeString(folder.resolve("CURRENT"), current);
    try (RocksEngine engine = open()) {
      assertNotNull(engine.get(Family.WRITE, longKey(FLUSHES - 1), ReadTier.DISK));
    }
  }

  /** The edit that names the oldest log lies before the part that is read, and that part begins within a record. */
  @Test
  void onlyTheTornWriteOfAVeryLongManifestIsDropped() throws IOException {
    try (RocksEngine engine = open()) {
      engine.writeDurably(new EngineBatch().put(Family.META, key(1), key(1)));
      engine.flush();
    }
    manifest = folder.resolve(Files.readString(folder.resolve("CURRENT")).strip());
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(Files.readAllBytes(manifest));
    byte[] edit = Arrays.copyOf(edit(0x81), 10_000);
    while (out.size() < 17 << 20) out.writeBytes(RocksManifest.framed(edit, out.size()));
    int soundBytes = out.size();
    out.writeBytes(new byte[2 * SECTOR]);
    Files.write(manifest, out.toByteArray());

    ManifestEnd.dropIfTorn(folder);

    assertEquals(soundBytes, Files.size(manifest));
  }
}
