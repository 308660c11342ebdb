package io.vertikv.store.raftlog.device;

import static io.vertikv.store.raftlog.Logs.SMALL;
import static io.vertikv.store.raftlog.Logs.append;
import static io.vertikv.store.raftlog.Logs.payloads;
import static io.vertikv.store.raftlog.Logs.writeEach;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.raftlog.CorruptLog;
import io.vertikv.store.raftlog.LogModel;
import io.vertikv.store.raftlog.LogOperation;
import io.vertikv.store.raftlog.RandomOperations;
import io.vertikv.store.raftlog.SegmentedLog;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileLogDeviceTest {
  @TempDir
  Path folder;

  @Test
  void aLogOnRealFilesIsThereAfterReopening() throws IOException {
    String large = "x".repeat(10_000);
    try (LogDevice device = open(); SegmentedLog log = SegmentedLog.open(device, SMALL)) {
      writeEach(log, append(1, 1, 1, "a", large, "b"), append(2, 1, 1, "c"));
    }
    try (LogDevice device = open(); SegmentedLog log = SegmentedLog.open(device, SMALL)) {
      assertEquals(List.of("a", large, "b"), payloads(log.group(1)));
      assertEquals(List.of("c"), payloads(log.group(2)));
      assertEquals(List.of(), log.recovery().damage());
    }
  }

  @Test
  void aProcessThatEndedWithoutClosingLosesNothingWritten() throws IOException {
    SegmentedLog killed = SegmentedLog.open(open(), SMALL);
    killed.write(List.of(append(1, 1, 1, "a")));
    killed.write(List.of(append(1, 2, 1, "b")));
    try (SegmentedLog log = SegmentedLog.open(open(), SMALL)) {
      assertEquals(List.of("a", "b"), payloads(log.group(1)));
    }
  }

  @Test
  void randomOperationsSurviveManyRestartsOnReusedFiles() throws IOException {
    SplittableRandom random = new SplittableRandom(11);
    RandomOperations operations = new RandomOperations(random, 4, 9000);
    LogModel model = new LogModel();
    for (int restart = 0; restart < 10; restart++) {
      SegmentedLog log = SegmentedLog.open(open(), SMALL);
      assertEquals(List.of(), log.recovery().damage());
      assertEquals(null, model.difference(LogModel.read(log, 4), 4), "restart " + restart);
      for (int i = 0; i < 40; i++) {
        LogOperation operation = operations.draw(model);
        model.apply(operation);
        log.write(List.of(operation));
        if (i % 10 == 0) log.sync();
        if (log.reclaimable()) log.reclaim();
      }
      if (random.nextBoolean()) log.close();
    }
    assertTrue(files(".spare") <= 2, "spares are few");
  }

  @Test
  void aDeletedSegmentsFileServesTheNextOne() throws IOException {
    try (LogDevice device = open()) {
      device.create(1, 4096).close();
      device.delete(1);
      assertEquals(1, files(".spare"));
      device.create(2, 4096).close();
      assertEquals(0, files(".spare"));
      assertEquals(List.of(2L), device.list());
      device.create(3, 8192).close();
      assertEquals(8192, device.open(3).capacity());
    }
  }

  @Test
  void whatWasReservedIsThereForTheNextSegmentAndIsReservedOnce() throws IOException {
    try (LogDevice device = open()) {
      device.reserve(4096);
      device.reserve(4096);
      assertEquals(1, files(".spare"));
      assertEquals(List.of(), device.list());
    }
    try (LogDevice device = open()) {
      device.reserve(4096);
      assertEquals(1, files(".spare"), "one that an earlier process left serves as well");
      device.create(1, 4096).close();
      assertEquals(0, files(".spare"));
    }
    try (LogDevice device = FileLogDevice.open(folder, Long.MAX_VALUE)) {
      assertThrows(LogDevice.NoSpace.class, () -> device.reserve(4096));
      assertEquals(0, files(".spare"));
    }
  }

  @Test
  void theWriterNeitherFillsNorDeletesSparesWhileTheDiskHasRoom() throws IOException {
    ArrayDeque<Runnable> background = new ArrayDeque<>();
    LogDevice device = FileLogDevice.open(folder, 0, background::add);
    device.reserve(4096);
    assertEquals(0, files(".spare"));
    background.remove().run();
    assertEquals(1, files(".spare"));
    for (long sequence = 1; sequence <= 5; sequence++) device.create(sequence, 4096).close();
    assertEquals(0, files(".spare"));
    for (long sequence = 1; sequence <= 5; sequence++) device.delete(sequence);
    assertEquals(List.of(), device.list());
    assertEquals(5, files(".spare"));
    while (!background.isEmpty()) background.remove().run();
    assertEquals(2, files(".spare"));
    device.close();
  }

  /** Recovery deletes a segment that a crash left without a header, and its number is used again. */
  @Test
  void aSegmentDoesNotTakeTheNameOfASpareThatWaitsForItsDeletion() throws IOException {
    ArrayDeque<Runnable> background = new ArrayDeque<>();
    LogDevice device = FileLogDevice.open(folder, 0, background::add);
    device.create(3, 512).close();
    device.delete(3);
    for (long sequence = 1; sequence <= 3; sequence++) device.create(sequence, 4096).close();
    for (long sequence = 1; sequence <= 3; sequence++) device.delete(sequence);
    assertEquals(List.of(), device.list());
    assertEquals(512, Files.size(folder.resolve("0000000000000003.spare")));
    while (!background.isEmpty()) background.remove().run();
    assertEquals(2, files(".spare"));
    device.close();
  }

  @Test
  void aSegmentWaitsForTheSpareThatIsBeingFilled() throws IOException {
    Executor late = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS);
    try (LogDevice device = FileLogDevice.open(folder, 0, late)) {
      device.reserve(4096);
      try (LogFile file = device.create(1, 4096)) {
        assertEquals(4096, file.capacity());
      }
    }
    assertEquals(0, files(".spare"));
  }

  @Test
  void aFailureInTheBackgroundIsThrownLater() throws IOException {
    LogDevice device = open();
    Files.createDirectories(folder.resolve("ffffffffffffffff.spare").resolve("in the way"));
    device.reserve(4096);
    assertThrows(IOException.class, () -> device.create(1, 4096));
  }

  @Test
  void aSegmentThatWouldNotLeaveEnoughFreeSpaceIsRefused() throws IOException {
    try (LogDevice device = FileLogDevice.open(folder, Long.MAX_VALUE)) {
      assertThrows(LogDevice.NoSpace.class, () -> device.create(1, 4096));
      assertEquals(List.of(), device.list());
    }
  }

  @Test
  void aReadBehindTheEndOfAShortFileFails() throws IOException {
    try (LogDevice device = open(); LogFile file = device.create(1, 4096)) {
      assertThrows(IOException.class, () -> file.read(java.nio.ByteBuffer.allocate(10), 4090));
    }
  }

  @Test
  void aSegmentThatWasShortenedIsNamedByItsFile() throws IOException {
    try (LogDevice device = open(); SegmentedLog log = SegmentedLog.open(device, SMALL)) {
      writeEach(log, append(1, 1, 1, "x".repeat(3000)), append(1, 2, 1, "y".repeat(3000)));
    }
    Path first = folder.resolve("0000000000000001.log");
    Files.write(first, Arrays.copyOf(Files.readAllBytes(first), 1000));
    String said = assertThrows(CorruptLog.class, () -> SegmentedLog.open(open(), SMALL)).getMessage();
    assertTrue(said.startsWith(first + " ends at 1000 instead of "), said);
  }

  @Test
  void anEmptyFileThatACrashLeftAsTheLastSegmentIsReplaced() throws IOException {
    try (LogDevice device = open(); SegmentedLog log = SegmentedLog.open(device, SMALL)) {
      writeEach(log, append(1, 1, 1, "a"));
    }
    Files.createFile(folder.resolve("0000000000000002.log"));
    try (LogDevice device = open(); SegmentedLog log = SegmentedLog.open(device, SMALL)) {
      writeEach(log, append(1, 2, 1, "b"));
      assertEquals(List.of("a", "b"), payloads(log.group(1)));
    }
  }

  @Test
  void aFullDiskKeepsOneSpareAndGivesItUpForASegmentOfAnotherSize() throws IOException {
    try (LogDevice device = open()) {
      for (long sequence = 1; sequence <= 2; sequence++) device.create(sequence, 4096).close();
    }
    try (LogDevice device = FileLogDevice.open(folder, Long.MAX_VALUE)) {
      device.delete(1);
      device.delete(2);
      assertEquals(1, files(".spare"));
      device.create(3, 4096).close();
      device.delete(3);
      assertThrows(LogDevice.NoSpace.class, () -> device.create(4, 8192));
      assertEquals(0, files(".spare"));
    }
  }

  private LogDevice open() throws IOException { return FileLogDevice.open(folder, 0); }

  private long files(String suffix) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(suffix)).count();
    }
  }

  @Test
  void aSpareThatHasGoneIsMadeAnew() throws IOException {
    try (LogDevice device = open()) {
      device.create(1, 4096).close();
      device.delete(1);
      Files.delete(folder.resolve("0000000000000001.spare"));
      try (LogFile file = device.create(2, 4096)) {
        assertEquals(4096, file.capacity());
      }
    }
  }

  /** An interrupted thread's first write fails. */
  @Test
  void aSegmentThatCannotBeFilledIsDeletedAndOnlyALackOfRoomIsReportedAsThat() throws IOException {
    try (LogDevice device = FileLogDevice.open(folder, Long.MIN_VALUE)) {
      Thread.currentThread().interrupt();
      assertThrows(ClosedByInterruptException.class, () -> device.create(1, 4096));
      assertThrows(LogDevice.NoSpace.class, () -> device.create(1, 1L << 60));
      assertEquals(List.of(), device.list());
    } finally {
      Thread.interrupted();
    }
  }
}
