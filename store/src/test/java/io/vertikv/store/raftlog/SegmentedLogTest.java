package io.vertikv.store.raftlog;

import static io.vertikv.store.raftlog.Logs.ROOMY;
import static io.vertikv.store.raftlog.Logs.SMALL;
import static io.vertikv.store.raftlog.Logs.append;
import static io.vertikv.store.raftlog.Logs.payloads;
import static io.vertikv.store.raftlog.Logs.reopened;
import static io.vertikv.store.raftlog.Logs.state;
import static io.vertikv.store.raftlog.Logs.writeEach;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.log.SimLogDevice;
import io.vertikv.store.raftlog.device.LogDevice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SegmentedLogTest {
  private final SimLogDevice device = Logs.device();

  @Test
  void aBatchOfManyGroupsIsOneWriteAndOneSync() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, ROOMY);
    int writes = device.writes();
    int syncs = device.syncs();
    log.write(List.of(append(1, 1, 1, "a", "b"), append(2, 1, 1, "c"), state(3, 1, 2, 0), append(1, 3, 1, "d")));
    log.sync();
    log.sync();
    assertEquals(1, device.writes() - writes);
    assertEquals(1, device.syncs() - syncs, "the second sync has nothing to do");
    assertEquals(List.of("a", "b", "d"), payloads(log.group(1)));
    assertEquals(new StoredState(1, 2, 0), log.group(3).state());
  }

  @Test
  void anOverwritingAppendDropsWhatFollowed() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, ROOMY);
    writeEach(log, append(1, 1, 1, "a", "b", "c"), append(1, 2, 2, "B"));
    for (SegmentedLog each : List.of(log, reopened(device, ROOMY))) {
      assertEquals(List.of("a", "B"), payloads(each.group(1)));
      assertEquals(2, each.group(1).lastIndex());
      assertEquals(2, each.group(1).term(2));
      assertEquals(GroupLog.NO_TERM, each.group(1).term(3));
    }
  }

  @Test
  void aCompactionKeepsTheTermBeforeTheFirstEntry() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, ROOMY);
    writeEach(log, append(1, 1, 4, "a", "b", "c"), new LogOperation.Compact(1, 2));
    for (SegmentedLog each : List.of(log, reopened(device, ROOMY))) {
      assertEquals(new StoredMark(2, 4), each.group(1).mark());
      assertEquals(3, each.group(1).firstIndex());
      assertEquals(4, each.group(1).term(2));
      assertEquals(GroupLog.NO_TERM, each.group(1).term(1));
      assertThrows(IndexOutOfBoundsException.class, () -> each.group(1).entries(2, 4, 100));
    }
  }

  @Test
  void aSnapshotReplacesTheLog() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, ROOMY);
    writeEach(log, append(1, 1, 1, "a", "b"),
        new LogOperation.Reset(1, new StoredState(5, 1, 90), new StoredMark(90, 4)), append(1, 91, 5, "x"));
    for (SegmentedLog each : List.of(log, reopened(device, ROOMY))) {
      assertEquals(91, each.group(1).firstIndex());
      assertEquals(List.of("x"), payloads(each.group(1)));
      assertEquals(new StoredState(5, 1, 90), each.group(1).state());
    }
  }

  @Test
  void aRemovedGroupStartsAfresh() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, ROOMY);
    writeEach(log, append(1, 1, 7, "old"), state(1, 7, 7, 7), new LogOperation.Remove(1));
    assertEquals(Set.of(), reopened(device, ROOMY).recovery().groups());
    writeEach(log, append(1, 1, 1, "new"));
    for (SegmentedLog each : List.of(log, reopened(device, ROOMY))) {
      assertEquals(List.of("new"), payloads(each.group(1)));
      assertEquals(StoredState.NONE, each.group(1).state());
    }
  }

  @Test
  void readsStopAtTheByteLimitButGiveAtLeastOneEntry() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, ROOMY);
    writeEach(log, append(1, 1, 1, "aaaa", "bbbb", "cccc"));
    GroupLog group = log.group(1);
    assertEquals(1, group.entries(1, 4, 0).size());
    assertEquals(2, group.entries(1, 4, 11).size());
    assertEquals(3, group.entries(1, 4, 12).size());
    assertEquals(0, group.entries(4, 4, 12).size());
    assertEquals(2, group.cached(1, 4, 8).size());
  }

  @Test
  void theCacheHoldsTheNewestEntriesOfAllGroupsAndTheDiskTheRest() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, new RaftLogConfig(1 << 16, 1 << 14, 300, 4, 1 << 14));
    writeEach(log, append(1, 1, 1, "a", "b"), append(2, 1, 1, "c"), append(1, 3, 1, "d"));
    assertEquals(List.of(), log.group(1).cached(1, 4, 100), "the first is not in memory");
    assertEquals(2, log.group(1).cached(2, 4, 100).size());
    assertEquals(1, log.group(2).cached(1, 2, 100).size());
    assertEquals(List.of("a", "b", "d"), payloads(log.group(1)));
  }

  @Test
  void anEntryLargerThanASegmentGetsItsOwn() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, SMALL);
    String large = "x".repeat(20_000);
    writeEach(log, append(1, 1, 1, "a", large, "b"), append(1, 4, 1, "c"));
    for (SegmentedLog each : List.of(log, reopened(device, SMALL))) {
      assertEquals(List.of("a", large, "b", "c"), payloads(each.group(1)));
    }
  }

  @Test
  void segmentsThatNobodyNeedsAreDeleted() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, SMALL);
    for (int i = 1; i <= 100; i++) writeEach(log, append(1, i, 1, "x".repeat(200)));
    assertTrue(log.segmentCount() > 5, "segments before: " + log.segmentCount());
    writeEach(log, new LogOperation.Compact(1, 99));
    assertTrue(log.reclaimable());
    assertTrue(log.reclaim());
    assertTrue(log.segmentCount() <= 2, "segments after: " + log.segmentCount());
    assertFalse(log.reclaimable());
    assertEquals(100, reopened(device, SMALL).group(1).lastIndex());
  }

  @Test
  void aLaggardsEntriesAndHardStateMoveForwardInsteadOfPinningTheLog() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, SMALL);
    writeEach(log, append(7, 1, 1, "precious", "too"), state(7, 3, 2, 1), append(8, 1, 1, "a", "b"),
        new LogOperation.Compact(8, 2));
    int most = 0;
    for (int i = 1; i <= 400; i++) {
      writeEach(log, append(1, i, 1, "x".repeat(200)), new LogOperation.Compact(1, i));
      if (log.reclaimable()) log.reclaim();
      most = Math.max(most, log.segmentCount());
    }
    assertTrue(most <= SMALL.rewriteAboveSegments() + 2, "segments: " + most);
    for (SegmentedLog each : List.of(log, reopened(device, SMALL))) {
      assertEquals(List.of("precious", "too"), payloads(each.group(7)));
      assertEquals(new StoredState(3, 2, 1), each.group(7).state());
      assertEquals(new StoredMark(2, 1), each.group(8).mark());
    }
  }

  @Test
  void entriesThatAreKeptForLongAreNotWrittenAgainAndAgain() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, SMALL);
    int moves = 0;
    for (int i = 1; i <= 500; i++) {
      writeEach(log, append(7, i, 1, "k".repeat(400)), append(1, i, 1, "x".repeat(400)),
          new LogOperation.Compact(1, i));
      if (log.reclaimable()) moves++;
    }
    assertEquals(0, moves, "a third of the log is live");
    long files = log.usage().fileBytes();
    log.rewriteAbove(files * 3 / 4);
    while (log.reclaimable()) log.reclaim();
    assertTrue(log.usage().fileBytes() <= files * 3 / 4, "over their limit the files shrink: " + log.usage());
    assertEquals(500 * 417, log.group(7).bytes(1, 501));
    assertEquals(payloads(log.group(7)), payloads(reopened(device, SMALL).group(7)));
  }

  @Test
  void aFewKeptEntriesInEachSegmentPinNothing() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, ROOMY);
    for (int i = 1; i <= 2_000; i++) {
      writeEach(log, append(7, i, 1, "k".repeat(30)), append(1, i, 1, "x".repeat(2_000)),
          new LogOperation.Compact(1, i));
      if (log.reclaimable()) log.reclaim();
    }
    LogUsage usage = log.usage();
    assertTrue(usage.fileBytes() <= 8 * usage.liveBytes() + ROOMY.segmentBytes(), usage.toString());
    assertEquals(2_000, payloads(reopened(device, ROOMY).group(7)).size());
  }

  @Test
  void aFailedSyncPoisonsTheLogForEver() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, ROOMY);
    writeEach(log, append(1, 1, 1, "kept"));
    log.write(List.of(append(1, 2, 1, "lost")));
    device.failNextSync();
    LogPoisoned poison = assertThrows(LogPoisoned.class, log::sync);
    assertSame(poison, assertThrows(LogPoisoned.class, log::sync),
        "the disk would report success now: that is the trap");
    assertSame(poison, assertThrows(LogPoisoned.class, () -> log.write(List.of(append(1, 3, 1, "c")))));
    assertSame(poison, assertThrows(LogPoisoned.class, log::reclaim));
    log.close();
    assertEquals(List.of("kept"), payloads(reopened(device, ROOMY).group(1)));
  }

  @Test
  void anEntryThatRotsWhileTheLogIsOpenIsNeverServedNorMoved() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, SMALL);
    writeEach(log, append(7, 1, 1, "precious".repeat(200)));
    for (int i = 1; i <= 30; i++) writeEach(log, append(1, i, 1, "x".repeat(200)), new LogOperation.Compact(1, i));
    int first = Math.toIntExact(Segment.offsetOf(log.group(7).index().view().place(1)));
    device.flip(1, 8L * (first + 100));
    assertThrows(CorruptLog.class, () -> log.group(7).entries(1, 2, 100));
    int segments = 0;
    for (int i = 31; i <= 90; i++) {
      writeEach(log, append(1, i, 1, "x".repeat(200)), new LogOperation.Compact(1, i));
      if (log.reclaimable()) log.reclaim();
      segments = log.segmentCount();
    }
    assertInstanceOf(GroupHealth.Quarantined.class, log.group(7).health());
    assertTrue(segments > 5, "the evidence stays");
    writeEach(log, append(7, 2, 1, "its owner has not noticed yet"));
    assertInstanceOf(GroupHealth.Quarantined.class, reopened(device, SMALL).group(7).health());
  }

  @Test
  void aFailedWritePoisonsTheLogForEver() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, ROOMY);
    device.failNextWrite();
    assertThrows(LogPoisoned.class, () -> log.write(List.of(append(1, 1, 1, "a"))));
    assertThrows(LogPoisoned.class, () -> log.write(List.of(append(1, 1, 1, "a"))));
    assertTrue(log.poison().isPresent());
  }

  @Test
  void aFullDiskRefusesTheBatchAndHarmsNothing() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, SMALL);
    device.spaceBytes(2 * 4096);
    int written = 0;
    while (log.write(List.of(append(1, written + 1, 1, "x".repeat(200)))) == WriteOutcome.WRITTEN) written++;
    log.sync();
    assertTrue(written > 20, "written " + written);
    assertEquals(written, log.group(1).lastIndex());
    assertEquals(WriteOutcome.WRITTEN, log.write(List.of(new LogOperation.Compact(1, written))),
        "room is kept for compactions");
    assertTrue(log.reclaim(), "and for letting go of a segment");
    assertEquals(WriteOutcome.WRITTEN, log.write(List.of(append(1, written + 1, 1, "x".repeat(200)))));
    log.sync();
    assertEquals(written + 1, reopened(device, SMALL).group(1).lastIndex());
  }

  @Test
  void withoutRoomForANewSegmentAStartGoesOnInTheLastOne() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, ROOMY);
    writeEach(log, append(1, 1, 1, "a", "b"));
    device.full(true);
    for (int start = 0; start < 10; start++) {
      log = SegmentedLog.open(device, ROOMY);
      assertEquals(1, log.segmentCount());
      writeEach(log, append(1, 3 + start, 1, "c" + start));
    }
    assertEquals(List.of("a", "b", "c0", "c1"), payloads(SegmentedLog.open(device, ROOMY).group(1)).subList(0, 4));
    assertEquals(12, log.group(1).lastIndex());
  }

  @Test
  void aHoleInTheLogIsABrokenInvariant() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, ROOMY);
    writeEach(log, append(1, 1, 1, "a"));
    assertThrows(LogPoisoned.class, () -> log.write(List.of(append(1, 3, 1, "c"))));
    assertEquals(List.of("a"), payloads(log.group(1)));
  }

  @Test
  void anEmptyLogReopensEmptyWithoutNewSegments() throws IOException {
    for (int i = 0; i < 3; i++) {
      SegmentedLog log = SegmentedLog.open(device, ROOMY);
      assertEquals(1, log.segmentCount());
    }
    assertEquals(List.of(1L), device.list());
  }

  static Stream<LogOperation> operationsThatBreakARule() {
    return Stream.of(new LogOperation.Compact(1, 1), new LogOperation.Compact(1, 4), new LogOperation.Truncate(1, 2),
        append(1, 2, 2, "compacted"), new LogOperation.Reset(1, StoredState.NONE, new StoredMark(1, 1)),
        new LogOperation.Append(1, Optional.empty(), List.of(Logs.entry(4, 1, "d"), Logs.entry(6, 1, "f"))));
  }

  @ParameterizedTest
  @MethodSource("operationsThatBreakARule")
  void anOperationThatBreaksARulePoisonsTheLogAndIsNotStored(LogOperation operation) throws IOException {
    SegmentedLog log = SegmentedLog.open(device, SMALL);
    writeEach(log, append(1, 1, 1, "a", "b", "c"), new LogOperation.Compact(1, 2));
    assertInstanceOf(IllegalArgumentException.class,
        assertThrows(LogPoisoned.class, () -> log.write(List.of(operation))).getCause());
    assertFalse(log.reclaimable());
    assertEquals(List.of("c"), payloads(reopened(device, SMALL).group(1)));
  }

  @Test
  void aReadOfNoEntriesIsEmptyAndOneBeyondTheLogIsAnError() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, SMALL);
    writeEach(log, append(1, 1, 1, "a", "b"));
    GroupLog group = log.group(1);
    assertEquals(List.of(), group.cached(3, 3, 100));
    assertEquals(2, group.endWithin(2, 2, 100));
    assertEquals(3, group.endWithin(3, 4, 100));
    assertThrows(IndexOutOfBoundsException.class, () -> group.entries(2, 1, 100));
    assertThrows(IndexOutOfBoundsException.class, () -> group.entries(1, 4, 100));
  }

  @Test
  void aFailedReadOfAnEntryThatHasNotMovedIsThrown() throws IOException {
    writeEach(SegmentedLog.open(device, SMALL), append(1, 1, 1, "a"));
    SegmentedLog log = reopened(device, SMALL);
    log.closeFiles();
    assertThrows(UncheckedIOException.class, () -> payloads(log.group(1)));
  }

  @Test
  void aNewLogDoesNotOpenOnAFullDisk() {
    device.full(true);
    assertThrows(LogDevice.NoSpace.class, () -> SegmentedLog.open(device, SMALL));
  }

  @Test
  void aLogWithoutRoomForAnotherRecordClosesWithAllThatWasWritten() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, SMALL);
    writeEach(log, append(1, 1, 1, "x".repeat(3000)), append(2, 1, 1, "y".repeat(3000)), new LogOperation.Remove(1));
    device.full(true);
    long term = 0;
    while (log.write(List.of(state(2, term + 1, 0, 0))) == WriteOutcome.WRITTEN) term++;
    log.close();
    SegmentedLog reopened = reopened(device, SMALL);
    assertEquals(term, reopened.group(2).state().term());
    assertEquals(List.of("y".repeat(3000)), payloads(reopened.group(2)));
  }

  @Test
  void votesOnAFullDiskLeaveRoomToDeleteASegment() throws IOException {
    for (int bytes = 3000; bytes < 3120; bytes += 8) {
      SimLogDevice disk = Logs.device();
      SegmentedLog log = SegmentedLog.open(disk, SMALL);
      writeEach(log, append(1, 1, 1, "x".repeat(3000)), append(2, 1, 1, "y".repeat(bytes)), new LogOperation.Remove(1));
      long term = voteUntilFull(disk, log);
      assertTrue(log.reclaim(), "behind an entry of " + bytes + " bytes");
      log.close();
      disk.spaceBytes(Long.MAX_VALUE);
      SegmentedLog reopened = reopened(disk, SMALL);
      assertEquals(term, reopened.group(2).state().term());
      assertEquals(List.of("y".repeat(bytes)), payloads(reopened.group(2)));
    }
  }

  @Test
  void votesOnAFullDiskLeaveRoomForTheRemovalThatFreesASegment() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, new RaftLogConfig(16_384, 4096, 0, 4, 4096));
    writeEach(log, append(1, 1, 1, "x".repeat(12_000)), append(2, 1, 1, "y".repeat(12_000)));
    voteUntilFull(device, log);
    assertEquals(WriteOutcome.WRITTEN, log.write(List.of(new LogOperation.Remove(1))));
    assertTrue(log.reclaim());
  }

  /** Returns the last term that group 2 has written. */
  private static long voteUntilFull(SimLogDevice disk, SegmentedLog log) {
    disk.spaceBytes(0);
    long term = 0;
    while (log.write(List.of(state(2, term + 1, 0, 0))) == WriteOutcome.WRITTEN) term++;
    return term;
  }

  /** Each step of deletions writes a mark, and here another program takes the space that a step frees. */
  @Test
  void aLogWithoutRoomForAMarkDeletesNoSegmentThatAStartWouldMiss() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, SMALL);
    for (int index = 1; index <= 70; index++) writeEach(log, append(1, index, 1, "x".repeat(3000)));
    writeEach(log, append(2, 1, 1, "y".repeat(3000)));
    device.spaceBytes(0);
    long removed = 2;
    writeEach(log, new LogOperation.Remove(1));
    while (log.write(List.of(new LogOperation.Remove(removed + 1))) == WriteOutcome.WRITTEN) removed++;
    assertTrue(log.reclaim());
    while (log.reclaim()) assertTrue(log.segmentCount() > 1);
    assertTrue(log.reclaimable());
    log.close();
    device.spaceBytes(Long.MAX_VALUE);
    SegmentedLog reopened = reopened(device, SMALL);
    assertEquals(List.of(), payloads(reopened.group(1)));
    assertEquals(List.of("y".repeat(3000)), payloads(reopened.group(2)));
  }

  @Test
  void anEmptyBatchWritesNothing() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, SMALL);
    assertEquals(WriteOutcome.WRITTEN, log.write(List.of()));
    assertFalse(log.unsynced());
  }

  @Test
  void entriesOfMoreThanOneReadOfTheDeviceComeBackWhole() throws IOException {
    RaftLogConfig uncached = new RaftLogConfig(2 << 20, 4096, 0, 4, 4096);
    SegmentedLog log = SegmentedLog.open(device, uncached);
    String[] texts = {"a".repeat(500_000), "b".repeat(500_000), "c".repeat(500_000), "d"};
    writeEach(log, append(1, 1, 1, texts));
    assertEquals(List.of(texts), payloads(log.group(1)));
  }

  @Test
  void anEntryWhoseLengthIsDamagedIsNotServed() throws IOException {
    writeEach(SegmentedLog.open(device, SMALL), append(1, 1, 1, "a"));
    SegmentedLog log = SegmentedLog.open(device, SMALL);
    device.flip(1, 8 * (Segment.offsetOf(log.group(1).index().view().place(1)) + Integer.BYTES));
    assertThrows(CorruptLog.class, () -> payloads(log.group(1)));
  }
}
