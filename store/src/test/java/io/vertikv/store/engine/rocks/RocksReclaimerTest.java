package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.HealthListener;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.ReclaimOutcome;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;

/** What an engine gives back of deleted data in small steps, and that nothing else goes with it or comes back. */
class RocksReclaimerTest {
  private static final int KEYS = 4_000;
  private static final int VALUE_BYTES = 2_000;
  private static final int STEPS_MAX = 10_000;
  private static final RocksConfig SMALL = new RocksConfig(8 << 20, 1 << 20, 256 << 10, 4096, 10, 1 << 20, 2, 100);

  @TempDir
  private Path folder;
  private final Random random = new Random(7);
  private final Map<Integer, byte[]> model = new TreeMap<>();

  private static byte[] key(int number) { return ByteBuffer.allocate(Integer.BYTES).putInt(number).array(); }

  private void put(RocksEngine engine, int key) {
    byte[] value = new byte[VALUE_BYTES];
    random.nextBytes(value);
    engine.write(new EngineBatch().put(Family.WRITE, key(key), value));
    model.put(key, value);
  }

  private void delete(RocksEngine engine, int key) {
    engine.write(new EngineBatch().delete(Family.WRITE, key(key)));
    model.remove(key);
  }

  private void deleteRange(RocksEngine engine, int from, int to) {
    engine.write(new EngineBatch().deleteRange(Family.WRITE, new KeyRange(key(from), key(to))));
    for (int i = from; i < to; i++) model.remove(i);
  }

  private static void giveBackAll(RocksEngine engine) {
    // From here on RocksDB begins nothing; what it had begun ends first.
    engine.giveBack();
    engine.awaitCompactions();
    // A compaction that was queued behind that one does nothing, but counts as running for a moment.
    engine.awaitCompactions();
    int steps = 0;
    while (engine.giveBack() != ReclaimOutcome.NOTHING) assertTrue(steps++ < STEPS_MAX, "there is no end to it");
  }

  private void expectModel(RocksEngine engine) {
    try (EngineCursor cursor = engine.cursor(Family.WRITE, KeyRange.ALL, ReadTier.DISK)) {
      for (Map.Entry<Integer, byte[]> entry : model.entrySet()) {
        assertTrue(cursor.next(), "missing from " + entry.getKey() + " on");
        assertEquals(entry.getKey(), ByteBuffer.wrap(cursor.key()).getInt());
        assertArrayEquals(entry.getValue(), cursor.value());
      }
      assertEquals(false, cursor.next(), "something has come back");
    }
  }

  private static long bytes(RocksEngine engine) { return engine.stats().tableFileBytes(); }

  @Test
  void deletionsAllOverTheKeysGiveBackTheirSpace() {
    try (RocksEngine engine = RocksEngine.open(folder, SMALL)) {
      for (int i = 0; i < KEYS; i++) put(engine, random.nextInt(KEYS));
      engine.flush();
      long before = bytes(engine);
      for (int i = 0; i < KEYS; i++) if (i % 4 != 0) delete(engine, i);
      giveBackAll(engine);
      assertTrue(bytes(engine) < before / 2, before + " bytes became " + bytes(engine));
      expectModel(engine);
    }
  }

  @Test
  void oneDeletionOfEverythingGivesBackEverything() {
    try (RocksEngine engine = RocksEngine.open(folder, SMALL)) {
      for (int i = 0; i < KEYS; i++) put(engine, random.nextInt(KEYS));
      engine.flush();
      deleteRange(engine, 0, KEYS);
      giveBackAll(engine);
      put(engine, 17);
      giveBackAll(engine);
      assertTrue(bytes(engine) < 100_000, bytes(engine) + " bytes are left");
      expectModel(engine);
    }
  }

  @Test
  void tablesInWhichNothingLivesGoWithoutAnyRoomWhoeverFlushedTheDeletions() {
    AtomicLong freeBytes = new AtomicLong(1L << 40);
    try (RocksEngine engine = RocksEngine.open(folder, SMALL, HealthListener.DEAF, freeBytes::get)) {
      for (int i = 0; i < KEYS; i++) put(engine, i);
      engine.flush();
      giveBackAll(engine);
      long before = bytes(engine);
      for (int i = 0; i < KEYS; i++) delete(engine, i);
      engine.flush();
      freeBytes.set(0);
      for (int i = 0; i < 20; i++) engine.giveBack();
      assertTrue(bytes(engine) < before / 10, before + " bytes became " + bytes(engine));
      expectModel(engine);
    }
  }

  /** Just before the reclaimer gets its snapshot, a reader takes one and another thread deletes the row. */
  private static final class Overtaken extends RocksDB {
    private final BareDatabase bare;
    Snapshot reader;

    Overtaken(BareDatabase bare) {
      super(bare.parts.db.getNativeHandle());
      disOwnNativeHandle();
      this.bare = bare;
    }

    @Override
    public Snapshot getSnapshot() {
      reader = super.getSnapshot();
      try {
        delete(bare.parts.handle(Family.WRITE), bare.options.write(), RandomRows.key(1));
      } catch (RocksDBException failure) {
        throw new AssertionError(failure);
      }
      return super.getSnapshot();
    }
  }

  @Test
  void aSnapshotKeepsTheRowsThatAreDeletedWhileTheSearchForDeadTablesBegins() throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, SMALL, false); ReadOptions reads = new ReadOptions()) {
      bare.put(Family.WRITE, 1, VALUE_BYTES);
      bare.parts.compact(Family.WRITE, KeyRange.ALL);
      // A compaction counts as running for a moment after its end.
      bare.parts.db.pauseBackgroundWork();
      bare.parts.db.continueBackgroundWork();
      Overtaken db = new Overtaken(bare);
      new RocksReclaimer(db, bare.parts.families, List.of(), null, () -> 0, Map.of()).dropDead(bare.parts::flush);
      byte[] row = db.get(bare.parts.handle(Family.WRITE), reads.setSnapshot(db.reader), RandomRows.key(1));
      db.releaseSnapshot(db.reader);
      assertArrayEquals(RandomRows.value(1, 0, VALUE_BYTES), row);
    }
  }

  @Test
  @Tag("slow")
  void whateverIsWrittenInBetweenTheStateIsTheSame() {
    for (int round = 0; round < 2; round++) {
      try (RocksEngine engine = RocksEngine.open(folder, SMALL)) {
        expectModel(engine);
        for (int i = 0; i < 1_500; i++) {
          int key = random.nextInt(KEYS);
          switch (random.nextInt(100)) {
            case 0 -> deleteRange(engine, key, Math.min(KEYS, key + random.nextInt(KEYS)));
            case 1, 2 -> engine.giveBack();
            case 3 -> engine.hasRoom();
            case 4 -> engine.flush();
            default -> {
              if (random.nextInt(3) == 0) delete(engine, key);
              else put(engine, key);
            }
          }
        }
        expectModel(engine);
        engine.flush();
      }
    }
  }

  @Test
  void blobFilesAreCollectedOnlyOnceTheirTableCanBeRewritten() {
    AtomicLong freeBytes = new AtomicLong(1L << 40);
    RocksConfig config = BlobConfigs.of(RocksConfig.defaults(64 << 20));
    try (RocksEngine engine = RocksEngine.open(folder, config, HealthListener.DEAF, freeBytes::get)) {
      for (int i = 0; i < 1_000; i++) put(engine, i);
      engine.flush();
      deleteRange(engine, 100, 1_000);
      engine.compact(Family.WRITE, KeyRange.ALL);
      engine.awaitCompactions();
      long before = bytes(engine);
      freeBytes.set(0);
      assertEquals(ReclaimOutcome.NO_ROOM, engine.giveBack());
      freeBytes.set(100 << 20);
      giveBackAll(engine);
      assertTrue(bytes(engine) < before / 2, before + " bytes became " + bytes(engine));
      expectModel(engine);
    }
  }

  /** Nine tenths of the only blob file are garbage. */
  private BareDatabase withBlobGarbage() throws RocksDBException {
    BareDatabase bare = new BareDatabase(folder, BlobConfigs.of(RocksConfig.defaults(64 << 20)), false);
    for (int row = 0; row < 1_000; row++) bare.put(Family.WRITE, row, VALUE_BYTES);
    bare.parts.flush();
    for (int row = 100; row < 1_000; row++) bare.put(Family.WRITE, row, 1);
    bare.parts.compact(Family.WRITE, KeyRange.ALL);
    return bare;
  }

  private static RocksReclaimer picking(BareDatabase bare, RocksDB tuned, boolean mayCollect,
      Map<String, Family> damagedAtTop) throws RocksDBException {
    RocksTuning tuning = new RocksTuning(tuned, bare.parts.handle(Family.WRITE), bare.options.config(), true, _ -> {},
        () -> mayCollect);
    RocksReclaimer reclaimer = new RocksReclaimer(bare.parts.db, bare.parts.families,
        List.copyOf(bare.parts.catalogs.values()), tuning, () -> 100 << 20, damagedAtTop);
    reclaimer.pick(true);
    return reclaimer;
  }

  @Test
  void blobFilesAreNotCollectedWhileAFileIsKnownToBeDamaged() throws RocksDBException {
    try (BareDatabase bare = withBlobGarbage()) {
      RocksDB db = bare.parts.db;
      assertEquals(ReclaimOutcome.NOTHING, picking(bare, db, false, Map.of()).step());
      assertEquals(ReclaimOutcome.NOTHING, picking(bare, db, true, Map.of("000001.sst", Family.WRITE)).step());
      assertEquals(ReclaimOutcome.SOME, picking(bare, db, true, Map.of()).step());
    }
  }

  @Test
  void blobFilesAreNotCollectedWhileATableCannotBeRead() throws RocksDBException, IOException {
    try (BareDatabase bare = withBlobGarbage()) {
      Path table = folder.resolve(LiveTables.of(bare.parts.db, bare.parts.handle(Family.WRITE)).getFirst().name());
      Files.write(table, new byte[(int) Files.size(table)]);
      assertEquals(ReclaimOutcome.NOTHING, picking(bare, bare.parts.db, true, Map.of()).step());
    }
  }

  /** The compaction copies nothing, because the options of the collection never reach RocksDB. */
  @Test
  void aCollectionThatFreesNothingRestsBeforeItIsTriedAgain() throws RocksDBException {
    try (BareDatabase bare = withBlobGarbage()) {
      FaultyRocks deaf = new FaultyRocks(bare.parts.db);
      deaf.failure = FaultyRocks.NO_SPACE;
      RocksReclaimer reclaimer = picking(bare, deaf, true, Map.of());
      assertEquals(ReclaimOutcome.SOME, reclaimer.step());
      for (int look = 0; look < 30; look++) assertEquals(ReclaimOutcome.NOTHING, reclaimer.step());
      assertEquals(ReclaimOutcome.SOME, reclaimer.step());
    }
  }

  /** While no step fits, the flush before a step is left out at nine looks of ten. */
  @Test
  void theLastLookFlushesTheBatchWhoseDeletionsLetATableGo() {
    try (RocksEngine engine = RocksEngine.open(folder, SMALL, HealthListener.DEAF, () -> 0)) {
      put(engine, 1);
      engine.compact(Family.WRITE, KeyRange.ALL);
      put(engine, 9);
      engine.flush();
      engine.awaitCompactions();
      for (int look = 1; look < 10; look++) assertEquals(ReclaimOutcome.NO_ROOM, engine.giveBack());
      engine.write(new EngineBatch().delete(Family.WRITE, key(1)).put(Family.META, key(2), key(2)));
      assertEquals(ReclaimOutcome.SOME, engine.giveBack());
      assertArrayEquals(key(2), engine.get(Family.META, key(2), ReadTier.FLUSHED));
    }
  }

  @Test
  void aStepThatMeetsDamageIsNotTakenForOneWithoutRoom() throws IOException {
    try (RocksEngine engine = RocksEngine.open(folder, SMALL)) {
      for (int i = 0; i < 20; i++) put(engine, i);
      engine.flush();
      engine.awaitCompactions();
      try (RandomAccessFile table = new RandomAccessFile(
          folder.resolve(engine.tables(Family.WRITE).getFirst().name()).toFile(), "rw")) {
        table.write(new byte[64]);
      }
      assertEquals(EngineFailure.Kind.CORRUPTION, assertThrows(EngineFailure.class, engine::giveBack).kind());
    }
  }
}
