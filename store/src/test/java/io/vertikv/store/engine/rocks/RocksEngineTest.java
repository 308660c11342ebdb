package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.EngineStats;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.HealthListener;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.engine.ReadTier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

class RocksEngineTest {
  private static final byte[] KEY = utf8("key");
  private static final byte[] VALUE = utf8("value");

  @TempDir
  Path folder;

  @Test
  void aBatchIsWhatRocksDbWouldHaveMade() throws RocksDBException {
    Random random = new Random(3);
    try (RawFamilies raw = new RawFamilies(folder); WriteBatch theirs = new WriteBatch()) {
      EngineBatch ours = new EngineBatch();
      for (int i = 0; i < 400; i++) {
        Family family = Family.values()[random.nextInt(Family.values().length)];
        raw.change(random, family, ours, theirs);
      }
      assertArrayEquals(theirs.data(), ours.toByteArray());
      assertEquals(theirs.count(), ours.count());
    }
  }

  /** Writers that meet insert in parallel, which is another path of RocksDB's memtable. */
  @Test
  void severalWritersMixRowsAndDeletedRanges() throws Exception {
    int writers = 4;
    int rounds = 300;
    RocksConfig plain = RocksConfig.defaults(64 << 20);
    RocksConfig config = new RocksConfig(plain.cacheBytes(), plain.memtablesBytesMax(), plain.memtableBytes(),
        plain.blockBytes(),
        plain.bloomBitsPerKey(), plain.tableFileBytes(), plain.backgroundJobs(), plain.openFilesMax(), 0,
        writers, plain.growth());
    try (RocksEngine engine = RocksEngine.open(folder, config);
        ExecutorService threads = Executors.newFixedThreadPool(writers)) {
      List<Future<?>> writing = new ArrayList<>();
      for (int writer = 0; writer < writers; writer++) {
        String prefix = writer + ":";
        writing.add(threads.submit(() -> {
          for (int round = 0; round < rounds; round++) {
            EngineBatch batch = new EngineBatch();
            for (int row = 0; row < 100; row++) batch.put(Family.META, utf8(prefix + round + ":gone" + row), VALUE);
            batch.deleteRange(Family.META, KeyRange.prefix(utf8(prefix + round + ":gone")));
            engine.write(batch.put(Family.META, utf8(prefix + round + ":kept"), VALUE));
          }
        }));
      }
      for (Future<?> each : writing) each.get();
      int rows = 0;
      try (EngineCursor cursor = engine.cursor(Family.META, new KeyRange(utf8("0"), utf8("9")), ReadTier.DISK)) {
        while (cursor.next()) rows++;
      }
      assertEquals(writers * rounds, rows);
    }
  }

  @Test
  void memoryReadsOfAColdCacheAreRefusedUntilADiskReadHasWarmedIt() {
    try (RocksEngine engine = open()) {
      engine.write(new EngineBatch().put(Family.WRITE, KEY, VALUE));
      assertArrayEquals(VALUE, engine.get(Family.WRITE, KEY, ReadTier.MEMORY));
      engine.flush();
    }
    try (RocksEngine engine = open()) {
      NotInMemory refusal = assertThrows(NotInMemory.class, () -> engine.get(Family.WRITE, KEY, ReadTier.MEMORY));
      assertSame(NotInMemory.INSTANCE, refusal);
      try (EngineCursor cursor = engine.cursor(Family.WRITE, KeyRange.ALL, ReadTier.MEMORY)) {
        assertThrows(NotInMemory.class, cursor::next);
        assertThrows(IllegalStateException.class, cursor::key);
        assertArrayEquals(VALUE, engine.get(Family.WRITE, KEY, ReadTier.DISK));
        assertTrue(cursor.seek(KEY));
        assertArrayEquals(VALUE, cursor.value());
      }
      assertArrayEquals(VALUE, engine.get(Family.WRITE, KEY, ReadTier.MEMORY));
      assertNull(engine.get(Family.HISTORY, KEY, ReadTier.MEMORY));
    }
  }

  @Test
  void flushedReadsSkipMemtablesOfAnySnapshotButAreNotACursor() {
    try (RocksEngine engine = open()) {
      engine.write(new EngineBatch().put(Family.META, KEY, utf8("1")));
      assertNull(engine.get(Family.META, KEY, ReadTier.FLUSHED));
      engine.flush();
      engine.write(new EngineBatch().put(Family.META, KEY, utf8("2")));
      assertArrayEquals(utf8("1"), engine.get(Family.META, KEY, ReadTier.FLUSHED));
      assertThrows(IllegalArgumentException.class, () -> engine.cursor(Family.META, KeyRange.ALL, ReadTier.FLUSHED));
      try (EngineSnapshot snapshot = engine.snapshot()) {
        assertThrows(IllegalArgumentException.class, () -> snapshot.get(Family.META, KEY, ReadTier.FLUSHED));
      }
    }
  }

  @Test
  void useAfterCloseThrows() {
    RocksEngine engine = open();
    EngineSnapshot snapshot = engine.snapshot();
    EngineCursor ofSnapshot = snapshot.cursor(Family.WRITE, KeyRange.ALL, ReadTier.DISK);
    EngineCursor cursor = engine.cursor(Family.WRITE, KeyRange.ALL, ReadTier.DISK);
    snapshot.close();
    snapshot.close();
    assertThrows(IllegalStateException.class, () -> snapshot.get(Family.WRITE, KEY, ReadTier.DISK));
    assertThrows(IllegalStateException.class, () -> snapshot.cursor(Family.WRITE, KeyRange.ALL, ReadTier.DISK));
    assertEquals(false, ofSnapshot.next());
    ofSnapshot.close();
    cursor.close();
    cursor.close();
    assertThrows(IllegalStateException.class, cursor::next);
    assertThrows(IllegalStateException.class, cursor::key);
    engine.close();
    engine.close();
    assertThrows(IllegalStateException.class, () -> engine.get(Family.WRITE, KEY, ReadTier.DISK));
    assertThrows(IllegalStateException.class, () -> engine.cursor(Family.WRITE, KeyRange.ALL, ReadTier.DISK));
    assertThrows(IllegalStateException.class, engine::snapshot);
    assertThrows(IllegalStateException.class, () -> engine.write(new EngineBatch().delete(Family.WRITE, KEY)));
    assertThrows(IllegalStateException.class, engine::flush);
    assertThrows(IllegalStateException.class, engine::stats);
    assertThrows(IllegalStateException.class, () -> engine.approximateBytes(Family.WRITE, KeyRange.ALL));
  }

  @Test
  void anOpenCursorKeepsTheDatabaseFromBeingFreed() {
    RocksEngine engine = open();
    engine.write(new EngineBatch().put(Family.WRITE, KEY, VALUE));
    EngineCursor cursor = engine.cursor(Family.WRITE, KeyRange.ALL, ReadTier.DISK);
    IllegalStateException refusal = assertThrows(IllegalStateException.class, () -> engine.close(10));
    assertTrue(refusal.getMessage().startsWith("1 "), refusal.getMessage());
    assertTrue(cursor.next());
    assertArrayEquals(VALUE, cursor.value());
    cursor.close();
    engine.close();
  }

  @Test
  void readersInFlightAreWaitedForAndLaterOnesRefused()
      throws InterruptedException, ExecutionException, TimeoutException {
    RocksEngine engine = open();
    engine.write(new EngineBatch().put(Family.WRITE, KEY, VALUE));
    CountDownLatch reading = new CountDownLatch(3);
    List<CompletableFuture<Void>> readers = new ArrayList<>();
    for (int i = 0; i < 3; i++) readers.add(CompletableFuture.runAsync(() -> readUntilRefused(engine, reading)));
    assertTrue(reading.await(10, TimeUnit.SECONDS));
    engine.close();
    for (CompletableFuture<Void> reader : readers) reader.get(10, TimeUnit.SECONDS);
  }

  private static void readUntilRefused(RocksEngine engine, CountDownLatch reading) {
    assertThrows(IllegalStateException.class, () -> {
      while (true) {
        assertArrayEquals(VALUE, engine.get(Family.WRITE, KEY, ReadTier.DISK));
        try (EngineSnapshot snapshot = engine.snapshot();
            EngineCursor cursor = snapshot.cursor(Family.WRITE, KeyRange.prefix(KEY), ReadTier.DISK)) {
          assertTrue(cursor.seek(KEY));
        }
        try (EngineCursor cursor = engine.cursor(Family.WRITE, KeyRange.prefix(KEY), ReadTier.MEMORY)) {
          assertTrue(cursor.seek(KEY));
        }
        reading.countDown();
      }
    });
  }

  @Test
  void aFlushIsTold() {
    AtomicInteger flushes = new AtomicInteger();
    try (RocksEngine engine = RocksEngine.open(folder, NumberedBatches.smallConfig(),
        listener(flushes, new ArrayList<>()))) {
      engine.stats();
      int before = flushes.get();
      engine.write(new EngineBatch().put(Family.META, KEY, VALUE));
      engine.stats();
      assertEquals(before, flushes.get());
      engine.flush();
      engine.stats();
      assertEquals(before + 1, flushes.get());
    }
  }

  @Test
  void aFailedFlushIsToldOnce() throws IOException {
    List<EngineFailure> failures = new ArrayList<>();
    Path place = Files.createDirectory(folder.resolve("db"));
    try (RocksEngine engine = RocksEngine.open(place, NumberedBatches.smallConfig(),
        listener(new AtomicInteger(), failures))) {
      Files.move(place, folder.resolve("elsewhere"));
      engine.write(new EngineBatch().put(Family.WRITE, KEY, VALUE));
      EngineFailure thrown = assertThrows(EngineFailure.class, engine::flush);
      assertEquals(EngineFailure.Kind.IO, thrown.kind());
      assertThrows(EngineFailure.class, engine::flush);
      assertTrue(engine.stats().backgroundErrors() > 0);
      assertEquals(List.of(thrown), failures);
    }
  }

  private static HealthListener listener(AtomicInteger flushes, List<EngineFailure> failures) {
    return new HealthListener() {
      @Override
      public void flushed() { flushes.incrementAndGet(); }

      @Override
      public void stallChanged(WriteStall stall) {}

      @Override
      public void failed(EngineFailure failure) { failures.add(failure); }
    };
  }

  @Test
  void aSecondOpenIsRefused() {
    try (RocksEngine engine = open()) {
      assertThrows(EngineFailure.class, this::open);
      assertNull(engine.get(Family.WRITE, KEY, ReadTier.DISK));
    }
  }

  @Test
  void aDatabaseWithOtherFamilyIdsIsRefused() throws RocksDBException {
    try (Options options = new Options().setCreateIfMissing(true);
        RocksDB db = RocksDB.open(options, folder.toString());
        ColumnFamilyHandle foreign = db.createColumnFamily(new ColumnFamilyDescriptor(utf8("ttl")))) {
      assertEquals(1, foreign.getID());
      db.put(foreign, KEY, VALUE);
    }
    EngineFailure refusal = assertThrows(EngineFailure.class, this::open);
    assertEquals(EngineFailure.Kind.CORRUPTION, refusal.kind());
    assertThrows(EngineFailure.class, this::open, "the refused one must have let go of the lock");
  }

  /** Earlier builds made families that nobody used, and refuse a folder without them. */
  @Test
  void familiesOfEarlierBuildsStayAndNewFoldersHaveNone() throws RocksDBException {
    List<String> before = List.of("default", "write", "history", "lock", "rollback", "raw", "ttl");
    try (Options options = new Options().setCreateIfMissing(true);
        RocksDB db = RocksDB.open(options, folder.toString())) {
      for (String name : before.subList(1, before.size()))
        db.createColumnFamily(new ColumnFamilyDescriptor(utf8(name))).close();
    }
    for (int times = 0; times < 2; times++) {
      try (RocksEngine engine = open()) {
        engine.write(new EngineBatch().put(Family.TTL, KEY, VALUE));
        engine.flush();
        assertArrayEquals(VALUE, engine.get(Family.TTL, KEY, ReadTier.DISK));
      }
      assertEquals(before, families(folder));
    }
    Path anew = folder.resolve("new");
    for (int times = 0; times < 2; times++) {
      RocksEngine.open(anew, RocksConfig.defaults(RocksConfig.MEMORY_BYTES_MIN)).close();
      assertEquals(List.of("default", "write", "history", "ttl"), families(anew));
    }
  }

  private static List<String> families(Path folder) throws RocksDBException {
    try (Options options = new Options()) {
      return RocksDB.listColumnFamilies(options, folder.toString()).stream()
          .map(name -> new String(name, StandardCharsets.UTF_8)).toList();
    }
  }

  /** Killed while the folder was made: a family has a number that was to be skipped, and others are missing. */
  @Test
  void aFolderThatWasBeingMadeIsFinished() throws RocksDBException {
    try (Options options = new Options().setCreateIfMissing(true);
        RocksDB db = RocksDB.open(options, folder.toString())) {
      for (String name : List.of("write", "history", "ttl"))
        db.createColumnFamily(new ColumnFamilyDescriptor(utf8(name))).close();
    }
    try (RocksEngine engine = open()) {
      engine.write(new EngineBatch().put(Family.TTL, KEY, VALUE));
      assertArrayEquals(VALUE, engine.get(Family.TTL, KEY, ReadTier.DISK));
    }
  }

  @Test
  void keysAreCountedByRangeInTablesAndInMemory() {
    try (RocksEngine engine = open()) {
      List<KeyRange> ranges = List.of(KeyRange.ALL, new KeyRange(numbered(0), numbered(1_000)),
          new KeyRange(numbered(1_500), numbered(9_999)), new KeyRange(numbered(5_000), numbered(9_999)));
      assertArrayEquals(new long[4], keysIn(engine, ranges));
      for (int i = 0; i < 2_000; i++) engine.write(new EngineBatch().put(Family.WRITE, numbered(i), new byte[100]));
      engine.write(new EngineBatch().put(Family.HISTORY, numbered(5_000), new byte[100]));
      // RocksDB guesses by the heights of a skip list that is built by chance.
      long[] inMemory = keysIn(engine, ranges);
      assertTrue(inMemory[0] > 200 && inMemory[0] < 20_000, inMemory[0] + " keys");
      assertEquals(0, inMemory[3]);
      engine.flush();
      long[] keys = keysIn(engine, ranges);
      assertEquals(2_000, keys[0], 200);
      assertEquals(1_000, keys[1], 300);
      assertEquals(500, keys[2], 300);
      assertEquals(0, keys[3]);
    }
  }

  @Test
  void statsFollowTheState() {
    try (RocksEngine engine = open()) {
      EngineStats before = engine.stats();
      engine.write(new EngineBatch().put(Family.HISTORY, KEY, new byte[200_000]));
      assertTrue(engine.stats().memtableBytes() >= before.memtableBytes() + 200_000);
      engine.flush();
      engine.get(Family.HISTORY, KEY, ReadTier.DISK);
      engine.get(Family.HISTORY, KEY, ReadTier.DISK);
      EngineStats after = engine.stats();
      assertEquals(1, after.level0FilesMax());
      assertTrue(after.tableFileBytes() > 0 && after.liveBytes() > 0);
      assertTrue(after.cacheHits() > 0 && after.cacheBytes() > 0);
      assertEquals(HealthListener.WriteStall.NONE, after.stall());
      assertEquals(0, after.backgroundErrors());
    }
  }

  private RocksEngine open() { return RocksEngine.open(folder, NumberedBatches.smallConfig()); }

  private static byte[] numbered(int i) { return utf8("%06d".formatted(i)); }

  private static byte[] random(Random random, int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private static byte[] utf8(String text) { return text.getBytes(StandardCharsets.UTF_8); }

  /** A plain RocksDB with our families, to make RocksDB's own batches. */
  private static final class RawFamilies implements AutoCloseable {
    private final Options options = new Options().setCreateIfMissing(true);
    private final RocksDB db;
    private final List<ColumnFamilyHandle> handles = new ArrayList<>();

    RawFamilies(Path folder) throws RocksDBException {
      db = RocksDB.open(options, folder.toString());
      handles.add(db.getDefaultColumnFamily());
      for (Family family : Family.values()) {
        if (family == Family.META) continue;
        ColumnFamilyHandle made = db.createColumnFamily(new ColumnFamilyDescriptor(utf8(family.label())));
        while (made.getID() < family.id()) {
          db.dropColumnFamily(made);
          made.close();
          made = db.createColumnFamily(new ColumnFamilyDescriptor(utf8(family.label())));
        }
        handles.add(made);
      }
    }

    void change(Random random, Family family, EngineBatch ours, WriteBatch theirs) throws RocksDBException {
      ColumnFamilyHandle handle = handles.get(family.ordinal());
      byte[] key = random(random, random.nextInt(200));
      byte[] value = random(random, random.nextInt(400));
      switch (random.nextInt(4)) {
        case 0 -> {
          ours.put(family, key, value);
          theirs.put(handle, key, value);
        }
        case 1 -> {
          ours.delete(family, key);
          theirs.delete(handle, key);
        }
        case 2 -> {
          ours.deleteOnce(family, key);
          theirs.singleDelete(handle, key);
        }
        default -> {
          byte[] end = random(random, 201);
          end[0] = (byte) 0xFF;
          key = utf8("a");
          ours.deleteRange(family, new KeyRange(key, end));
          theirs.deleteRange(handle, key, end);
        }
      }
    }

    @Override
    public void close() {
      handles.forEach(ColumnFamilyHandle::close);
      db.close();
      options.close();
    }
  }

  private static long[] keysIn(RocksEngine engine, List<KeyRange> ranges) {
    return ranges.stream().mapToLong(range -> engine.approximateKeys(Family.WRITE, range)).toArray();
  }
}
