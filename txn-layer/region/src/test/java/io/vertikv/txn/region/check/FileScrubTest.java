package io.vertikv.txn.region.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineTable;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.rocks.RocksConfig;
import io.vertikv.store.engine.rocks.RocksEngine;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.region.CountedReads;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.VirtualRegionLoop;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On RocksDB with blob files. The replica only gives its range, which has all keys. */
class FileScrubTest {
  private static final long HOUR = 3_600_000;
  private static final long DAY = 24 * HOUR;
  private static final int ROWS = 100;
  /** The scrub gets an eighth, and so takes about an hour for a blob file. */
  private static final CheckConfig CONFIG = CheckConfig.of(DAY, 8 * 32);

  private final BackgroundShare background = new BackgroundShare(BackgroundShare.SLOWDOWN_MAX);
  private final CountedReads reads = new CountedReads();
  private final List<String> quarantined = new ArrayList<>();
  private Path folder;
  private TestReplicas replicas;
  private RocksEngine engine;
  private FileScrub scrub;
  private boolean isNeeded;
  private final VirtualRegionLoop loop = new VirtualRegionLoop();

  @BeforeEach
  void open(@TempDir Path temporary) throws IOException {
    folder = temporary.resolve("engine");
    replicas = TestReplicas.single(temporary);
    engine = RocksEngine.open(folder, new RocksConfig(256 << 20, 64 << 20, 32 << 20, 4096, 10, RocksConfig.TABLE_BYTES,
        2, 1000, 0, 1, new RocksConfig.Growth(0, RocksConfig.BLOB_BYTES, 0)));
    restart();
  }

  @AfterEach
  void close() { engine.close(); }

  private void restart() {
    if (scrub != null) scrub.stop();
    scrub = new FileScrub(new ConsistencyChecks.Environment(1, loop, null, reads.of(engine), Runnable::run,
        replicas.replica(1).host, CONFIG, _ -> true, () -> false, ClusterVersion.newest(), background),
        new CheckRate(CONFIG),
        (_, reason) -> !isNeeded && quarantined.add(reason), () -> {});
  }

  private void pass(long millis) {
    for (long left = millis; left > 0; left -= HOUR / 4) {
      scrub.everySecond();
      loop.elapse(HOUR / 4);
      replicas.loop.elapse(1);
    }
  }

  /** Makes a table and a blob file. */
  private void write(int prefix) {
    SplittableRandom random = new SplittableRandom(prefix);
    EngineBatch batch = new EngineBatch();
    for (byte i = 0; i < ROWS; i++) {
      byte[] value = new byte[1024];
      random.nextBytes(value);
      batch.put(Family.WRITE, new byte[]{(byte) prefix, i}, value);
    }
    engine.write(batch);
    engine.flush();
  }

  private void flipByte(EngineTable file, long position) throws IOException {
    try (RandomAccessFile bytes = new RandomAccessFile(folder.resolve(file.name()).toFile(), "rw")) {
      bytes.seek(position);
      int before = bytes.read();
      bytes.seek(position);
      bytes.write(before ^ 1);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 6})
  void eachFileIsReadOnceAWeekAndNoRowAlsoWithRestarts(int flushes) {
    for (int i = 0; i < flushes; i++) write(i);
    List<String> files = Stream.concat(engine.tables(Family.WRITE).stream(), engine.blobFiles().stream())
        .map(EngineTable::name).sorted().toList();
    assertEquals(2 * flushes, files.size());
    for (int week = 0; week < 2; week++) {
      reads.files.clear();
      for (int hour = 0; hour < 7 * 24; hour++) {
        restart();
        pass(HOUR);
      }
      assertEquals(files, reads.files);
    }
    assertEquals(0, reads.rows);
    assertEquals(List.of(), quarantined);
  }

  @Test
  void aCrowdSlowsTheScrubDownToAnEighth() {
    for (int i = 0; i < 6; i++) write(i);
    for (int second = 0; second < 10; second++)
      background.secondPassed(new BackgroundShare.Signals(true, 0, 0, Map.of()));
    pass(DAY);
    assertTrue(reads.files.size() < 12, reads.files::toString);
    pass(DAY);
    assertEquals(12, reads.files.size());
  }

  @Test
  void aDamagedTableIsReportedUntilItsReplicaCanBeQuarantined() throws IOException {
    write(1);
    EngineTable table = engine.tables(Family.WRITE).getFirst();
    flipByte(table, 100);
    isNeeded = true;
    pass(DAY);
    assertTrue(scrub.fault().orElseThrow().contains(table.name()));
    isNeeded = false;
    pass(DAY);
    assertEquals(1, quarantined.size());
    assertEquals(Optional.empty(), scrub.fault());
  }

  @Test
  void aFaultOutlastsRestartsUntilItIsRepaired() throws IOException {
    write(1);
    EngineTable table = engine.tables(Family.WRITE).getFirst();
    flipByte(table, 100);
    isNeeded = true;
    pass(DAY);
    for (int start = 0; start < 2; start++) {
      restart();
      pass(HOUR);
      assertTrue(scrub.fault().orElseThrow().contains(table.name() + " is damaged"));
    }
    isNeeded = false;
    restart();
    pass(HOUR);
    assertEquals(1, quarantined.size());
    reads.files.clear();
    restart();
    pass(DAY);
    assertEquals(Optional.empty(), scrub.fault());
    assertEquals(List.of(), reads.files);
  }

  /** In the lengths, the key and the value of the record in the middle. */
  @ParameterizedTest
  @ValueSource(ints = {8, 33, 500})
  void aDamagedBlobCountsOnlyWhileARowHasIt(int offset) throws IOException {
    write(1);
    write(2);
    EngineTable file = engine.blobFiles().stream().min(Comparator.comparing(EngineTable::name)).orElseThrow();
    flipByte(file, 30 + (file.sizeBytes() - 62) / 2 + offset);
    pass(DAY);
    assertEquals(1, quarantined.size());
    assertTrue(reads.rows <= 1, reads.rows + " rows");
    engine.write(new EngineBatch().delete(Family.WRITE, new byte[]{1, ROWS / 2}));
    reads.rows = 0;
    pass(7 * DAY);
    assertEquals(1, quarantined.size());
    assertEquals(Optional.empty(), scrub.fault());
    assertEquals(offset == 8 ? 3 * ROWS / 2 : 2, reads.rows);
  }

  @Test
  void aFileThatIsNewerThanThePassWaitsForTheNextOneAlsoAfterARestart() {
    for (int i = 0; i < 6; i++) write(i);
    while (reads.files.size() < 2) pass(HOUR / 4);
    assertTrue(reads.files.size() < 12);
    write(6);
    restart();
    pass(DAY);
    assertEquals(12, Set.copyOf(reads.files).size());
  }
}
