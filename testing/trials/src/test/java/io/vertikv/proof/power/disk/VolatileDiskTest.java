package io.vertikv.proof.power.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disk as programs see it through the kernel. */
@Tag("slow")
class VolatileDiskTest {
  private final SplittableRandom random = new SplittableRandom(1);
  private final CutLosses losses = new CutLosses();

  @TempDir
  private Path folder;

  @BeforeEach
  void requireMount() throws IOException {
    assumeTrue(VolatileDisk.isPossible(folder), "this process cannot mount FUSE");
  }

  private static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.toList();
    }
  }

  @Test
  void syncedBytesAndNamesSurviveAndUnsyncedOnesAreLost() throws IOException {
    byte[] bytes = new byte[300_001];
    random.nextBytes(bytes);
    try (VolatileDisk disk = VolatileDisk.mount(folder)) {
      Path file = Files.createDirectory(folder.resolve("log")).resolve("file");
      Files.move(Files.write(folder.resolve("new"), bytes, StandardOpenOption.CREATE, StandardOpenOption.SYNC), file,
          StandardCopyOption.ATOMIC_MOVE);
      Path link = Files.createLink(file.resolveSibling("link"), file);
      sync(file.getParent());
      for (int cut = 0; cut < 10; cut++) {
        byte[] before = Files.readAllBytes(file);
        Files.write(file, bytes, StandardOpenOption.APPEND);
        disk.cut(random, losses);
        assertArrayEquals(before, Arrays.copyOf(Files.readAllBytes(link), before.length));
      }
      byte[] left = Files.readAllBytes(file);
      assertArrayEquals(bytes, Arrays.copyOf(left, bytes.length));
      assertTrue(left.length < 11 * bytes.length);
      assertTrue(losses.of(FileKind.RAFT_LOG).holes() > 0);
    }
    assertEquals(List.of(), list(folder));
  }

  @Test
  void theImageOfACutIgnoresLaterWrites(@TempDir Path saved) throws IOException {
    try (VolatileDisk disk = VolatileDisk.mount(folder)) {
      Path file = Files.writeString(Files.createDirectory(folder.resolve("log")).resolve("file"), "synced");
      sync(file);
      disk.cut(random, losses);
      Files.writeString(file, "later");
      Files.createFile(folder.resolve("new"));
      disk.afterLastCut().orElseThrow().saveAs(saved);
    }
    assertEquals(List.of(saved.resolve("log")), list(saved));
    assertEquals("synced", Files.readString(saved.resolve("log/file")));
  }

  @Test
  void aLongFolderIsListedAndEmptied() throws IOException {
    try (VolatileDisk _ = VolatileDisk.mount(folder)) {
      Path many = Files.createDirectory(folder.resolve("many"));
      for (int i = 0; i < 1_200; i++) Files.createFile(many.resolve("a-file-with-a-long-name-" + i));
      assertEquals(1_200, Set.copyOf(list(many)).size());
      assertThrows(DirectoryNotEmptyException.class, () -> Files.delete(many));
      for (Path file : list(many)) Files.delete(file);
      Files.delete(many);
    }
  }

  @Test
  void theSyncAtWhichThePowerFailsNeverReturns() throws IOException, InterruptedException {
    try (VolatileDisk disk = VolatileDisk.mount(folder)) {
      PowerSupply supply = new PowerSupply();
      supply.failBeforeSync(Set.of(DiskWork.OTHERS), 2);
      disk.connect(supply);
      Path first = Files.writeString(folder.resolve("first"), "kept");
      Path second = Files.writeString(folder.resolve("second"), "at risk");
      Process sync = new ProcessBuilder("sync", first.toString(), second.toString()).start();
      assertTrue(supply.awaitFailure(Duration.ofMinutes(1)));
      assertFalse(sync.waitFor(Duration.ofMillis(100)));
      sync.toHandle().destroyForcibly();
      disk.cut(random, losses);
      assertEquals(128 + 9, sync.waitFor());
      assertEquals("kept", Files.readString(first));
      CutLosses.Counts counts = losses.total();
      assertEquals(1, counts.droppedSectors() + counts.keptSectors() + counts.folderChanges());
    }
  }
}
