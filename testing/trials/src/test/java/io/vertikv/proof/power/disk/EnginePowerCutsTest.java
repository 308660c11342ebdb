package io.vertikv.proof.power.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.rocks.RocksConfig;
import io.vertikv.store.engine.rocks.RocksEngine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** RocksDB alone, in this process, which takes many more cuts in a second than a node does. */
@Tag("slow")
class EnginePowerCutsTest {
  private static final int CUTS = 40;
  private static final List<FileKind> KINDS = List.of(FileKind.ROCKSDB_LOG, FileKind.MANIFEST, FileKind.TABLES);
  private static final List<DiskWork> AIMS = List.of(DiskWork.ROCKSDB_LOG, DiskWork.MANIFEST, DiskWork.FLUSH,
      DiskWork.COMPACTION);

  private record Row(Family family, byte[] key, byte[] value) {}

  /** The rows whose durable write or flush has returned. */
  private final List<Row> promised = new ArrayList<>();
  private int rows;

  @TempDir
  private Path folder;

  @Test
  void theEngineOpensWithAllDurableAndFlushedRowsAfterEachCut() throws IOException, InterruptedException {
    assumeTrue(VolatileDisk.isPossible(folder), "this process cannot mount FUSE");
    SplittableRandom random = new SplittableRandom(1);
    CutLosses losses = new CutLosses();
    try (VolatileDisk disk = VolatileDisk.mount(folder.resolve("disk"))) {
      for (int cut = 0; cut < CUTS; cut++) {
        PowerSupply supply = new PowerSupply();
        if (cut % 5 == 0) supply.failBeforeSync(EnumSet.allOf(DiskWork.class), 1 + random.nextInt(20));
        else aim(supply, AIMS.get(cut % 5 - 1), random);
        disk.connect(supply);
        cutUnderWrites(disk, supply, random.split(), losses);
      }
      try (RocksEngine engine = open(folder.resolve("disk"))) {
        for (Row row : promised) assertArrayEquals(row.value(), engine.get(row.family(), row.key(), ReadTier.DISK));
      }
    }
    for (FileKind kind : KINDS) assertTrue(losses.of(kind).droppedSectors() > 0, kind + " has lost nothing");
    assertTrue(losses.total().holes() > 0);
  }

  /** Compactions are rare, so a cut meets one of the next two. */
  private static void aim(PowerSupply supply, DiskWork work, SplittableRandom random) {
    supply.failBeforeSync(Set.of(work), 1 + random.nextInt(work == DiskWork.COMPACTION ? 2 : 8));
  }

  /** The engine cannot be killed here. It reaches the disk through a link, which goes before the cut, so that it only gets errors. */
  private void cutUnderWrites(VolatileDisk disk, PowerSupply supply, SplittableRandom random, CutLosses losses)
      throws IOException, InterruptedException {
    Path link = Files.createSymbolicLink(Files.createTempDirectory(folder, "run").resolve("disk"),
        folder.resolve("disk"));
    SplittableRandom draws = random.split();
    FutureTask<Void> writer = new FutureTask<>(() -> writeUntilFailure(link, draws), null);
    Thread.ofPlatform().daemon().start(writer);
    while (!supply.awaitFailure(Duration.ofMillis(100)))
      if (writer.isDone()) throw new AssertionError("the engine has failed before the cut", writer.exceptionNow());
    Files.delete(link);
    disk.cut(random, losses);
    assertTrue(assertThrows(ExecutionException.class, writer::get).getCause() instanceof EngineFailure,
        () -> writer.exceptionNow().toString());
  }

  private static RocksEngine open(Path data) {
    return RocksEngine.open(data.resolve("engine"), RocksConfig.defaults(64 << 20));
  }

  private void writeUntilFailure(Path data, SplittableRandom random) {
    try (RocksEngine engine = open(data)) {
      while (true) {
        EngineBatch batch = new EngineBatch();
        List<Row> written = List.of(row(Family.META, random), row(Family.WRITE, random), row(Family.TTL, random));
        for (Row row : written) batch.put(row.family(), row.key(), row.value());
        if (random.nextInt(3) > 0) engine.writeDurably(batch);
        else {
          engine.write(batch);
          engine.flush();
        }
        promised.addAll(written);
      }
    }
  }

  /** Long keys make the MANIFEST's edits span sectors. */
  private Row row(Family family, SplittableRandom random) {
    byte[] key = new byte[random.nextInt(16, 300)];
    byte[] value = new byte[random.nextInt(random.nextInt(8) == 0 ? 40_000 : 2_000)];
    random.nextBytes(key);
    random.nextBytes(value);
    ByteBuffer.wrap(key).putInt(1, ++rows);
    return new Row(family, key, value);
  }
}
