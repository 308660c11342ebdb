package io.vertikv.store.raftlog.writer;

import static io.vertikv.store.raftlog.Logs.append;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.log.SimLogDevice;
import io.vertikv.store.group.HandLanes;
import io.vertikv.store.group.HandLoop;
import io.vertikv.store.raftlog.JointAppend;
import io.vertikv.store.raftlog.LogOperation;
import io.vertikv.store.raftlog.LogPoisoned;
import io.vertikv.store.raftlog.Logs;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.WriteOutcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class WritingOnTheLoopTest {
  private static final RaftLogConfig CONFIG = new RaftLogConfig(1 << 20, 4096, 0, 4, 1024);

  private final HandLoop loop = new HandLoop();
  private final HandLanes lanes = new HandLanes();
  private final List<Long> acknowledged = new ArrayList<>();
  private final SimLogDevice device = Logs.device();
  private LogWriter writer;
  private long nanos;
  /** By so much the clock advances at each reading. */
  private long stepNanos;
  private long index;

  private void start(SyncMode mode) throws IOException {
    SegmentedLog log = SegmentedLog.open(device, CONFIG);
    writer = LogWriter.start(lanes, log, LogWriterConfig.defaults(mode), () -> nanos += stepNanos, took -> {},
        failure -> {
          throw new AssertionError(failure);
        });
  }

  /** One turn of the loop, in which each of three groups appends. */
  private void turn(int bytes) {
    index++;
    for (long group = 1; group <= 3; group++)
      writer.append(append(group, index, 1, "x".repeat(bytes)), loop, operation -> acknowledged.add(operation.group()));
    loop.run();
  }

  @Test
  void aTurnIsOneWakeOneWriteAndOneSync() throws IOException {
    start(SyncMode.ALWAYS);
    turn(10);
    assertEquals(List.of(), acknowledged);
    assertEquals(1, lanes.wakes());
    lanes.run("log-writer");
    loop.run();
    assertEquals(List.of(1L, 2L, 3L), acknowledged);
    assertEquals(List.of(1L, 1L), List.of(writer.counters().batches(), writer.counters().syncs()));
  }

  @Test
  void withoutSyncsASmallBatchNeedsNoOtherThread() throws IOException {
    start(SyncMode.NEVER);
    turn(10);
    assertEquals(List.of(1L, 2L, 3L), acknowledged);
    assertEquals(0, lanes.wakes());
    turn(100_000);
    assertEquals(3, acknowledged.size(), "a large one is left to the lane");
    assertEquals(1, lanes.wakes());
  }

  @Test
  void aPowerCutBringsBackNoLogWhoseRemovalWasAcknowledged() throws IOException {
    start(SyncMode.NEVER);
    turn(10);
    writer.whenSynced(loop, _ -> {});
    lanes.run("log-writer");
    writer.append(new LogOperation.Remove(2), loop, operation -> acknowledged.add(operation.group()));
    loop.run();
    lanes.run("log-writer");
    loop.run();
    assertEquals(List.of(1L, 2L, 3L, 2L), acknowledged);
    assertEquals(Set.of(1L, 3L), Logs.reopened(device, CONFIG).recovery().groups());
  }

  @Test
  void theLaneMakesSegmentsAndKeepsTheOrder() throws IOException {
    start(SyncMode.NEVER);
    int leftToTheLane = 0;
    for (int turn = 1; turn <= 30; turn++) {
      long syncs = writer.counters().syncs();
      turn(50_000);
      if (acknowledged.size() < 3 * turn) leftToTheLane++;
      assertEquals(syncs, writer.counters().syncs());
      lanes.run("log-writer");
      loop.run();
      assertEquals(List.of(1L, 2L, 3L), acknowledged.subList(3 * turn - 3, acknowledged.size()));
    }
    assertEquals(4, leftToTheLane, "one for each new segment");
  }

  /** Otherwise a full disk would be noticed only when no room is left for deletes. */
  @Test
  void aLoopDoesNotUseUpASegmentWhileTheLaneHasNotReservedTheNextOne() throws IOException {
    start(SyncMode.NEVER);
    for (int turn = 0; turn < 20; turn++) turn(10_000);
    assertEquals(3 * 9, acknowledged.size(), "the ninth turn passes a quarter of the segment");

    lanes.run("log-writer");
    loop.run();
    turn(10_000);
    assertEquals(3 * 21, acknowledged.size());
  }

  @Test
  void theLaneIsToldOfTheFirstWriteThatAnIntervalMustSync() throws IOException {
    start(new SyncMode.Interval(5));
    turn(10);
    turn(10);
    assertEquals(List.of(6, 1), List.of(acknowledged.size(), lanes.wakes()));
    nanos += 5_000_000;
    lanes.run("log-writer");
    assertEquals(1, writer.counters().syncs());
  }

  @Test
  void afterASlowWriteTheLaneWritesForAWhile() throws IOException {
    start(SyncMode.NEVER);
    stepNanos = 20_000_000;
    turn(10);
    stepNanos = 0;
    turn(10);
    assertEquals(3, acknowledged.size());
    lanes.run("log-writer");
    nanos += 60_000_000_000L;
    turn(10);
    assertEquals(9, acknowledged.size());
    assertEquals(1, lanes.wakes());
  }

  @Test
  void aWriteThatFailsOnTheLoopIsNotAcknowledgedAndFailsTheLane() throws IOException {
    start(SyncMode.NEVER);
    device.failNextWrite();
    turn(10);
    assertEquals(1, lanes.wakes());
    assertThrows(LogPoisoned.class, () -> lanes.run("log-writer"));
    loop.run();
    assertEquals(List.of(), acknowledged);
  }

  @Test
  void aClosingWriterLeavesItsLastBatchToTheLaneAndPromisesNoSync() throws IOException {
    start(SyncMode.NEVER);
    writer.append(append(1, 1, 1, "x"), loop, operation -> acknowledged.add(operation.group()));
    writer.close();
    List<Boolean> synced = new ArrayList<>();
    writer.whenSynced(loop, synced::add);
    loop.run();
    assertEquals(List.of(false), synced);
    assertEquals(List.of(), acknowledged);
    lanes.run("log-writer");
    loop.run();
    assertEquals(List.of(1L), acknowledged);
  }

  @Test
  void aGroupThatWaitsForRoomInAnEmptyQueueIsWokenAtOnce() throws IOException {
    start(SyncMode.NEVER);
    writer.whenRoom(loop, () -> acknowledged.add(1L));
    loop.run();
    assertEquals(List.of(1L), acknowledged);
  }

  /** A wake is lost if it comes between the lane's last step and its sleep. */
  @Test
  void theLaneDoesNotSleepWhileALoopHasLeftItASyncOrAsksForOne() throws IOException {
    start(new SyncMode.Interval(5));
    assertFalse(lanes.hasWork("log-writer"));
    turn(10);
    assertTrue(lanes.hasWork("log-writer"));
    lanes.run("log-writer");
    assertFalse(lanes.hasWork("log-writer"));
    writer.whenSynced(loop, _ -> {});
    assertTrue(lanes.hasWork("log-writer"));
  }

  @Test
  void theLaneDoesNotSleepOnAnAppendASyncOrAClose() throws IOException {
    start(SyncMode.ALWAYS);
    List<Runnable> causes = List.of(() -> writer.append(append(1, 1, 1, "x"), loop, _ -> {}),
        () -> writer.whenSynced(loop, _ -> {}), writer::close);
    for (Runnable cause : causes) {
      lanes.run("log-writer");
      assertFalse(lanes.hasWork("log-writer"));
      cause.run();
      assertTrue(lanes.hasWork("log-writer"));
    }
  }

  @Test
  void aCompactionThatFindsRoomAtItsSecondAttemptLeavesNothingToWaitFor() throws IOException {
    SegmentedLog log = SegmentedLog.open(device, Logs.SMALL);
    Logs.writeEach(log, append(1, 1, 1, "x"));
    device.spaceBytes(0);
    long removed = 2;
    while (log.write(List.of(new LogOperation.Remove(removed))) == WriteOutcome.WRITTEN) removed++;
    writer = LogWriter.start(lanes, log, LogWriterConfig.defaults(SyncMode.ALWAYS), () -> {
      if (writer != null && writer.spaceLow()) device.spaceBytes(Long.MAX_VALUE);
      return 0;
    }, _ -> {}, Assertions::fail);
    writer.append(new LogOperation.Compact(1, 1), loop, operation -> acknowledged.add(operation.group()));
    lanes.run("log-writer");
    loop.run();
    assertEquals(List.of(1L), acknowledged);
    assertEquals(0, writer.queueBytes());
  }

  /** The first part is all that one step takes from the queue, and it is held back, so that step has no batch. */
  @Test
  void aWriterThatClosesWaitsForTheQueuedPartOfAJointAppend() throws IOException {
    writer = LogWriter.start(lanes, SegmentedLog.open(device, CONFIG),
        new LogWriterConfig(SyncMode.ALWAYS, 1 << 20, 4096, 1), () -> 0, _ -> {}, Assertions::fail);
    JointAppend joint = new JointAppend(2);
    for (long group = 1; group <= 2; group++) {
      writer.append(new LogOperation.Append(group, Optional.empty(), append(group, 1, 1, "x".repeat(4096)).entries(),
          joint, false, false), loop, operation -> acknowledged.add(operation.group()));
    }

    writer.close();
    lanes.run("log-writer");
    assertEquals(Set.of(), Logs.reopened(device, CONFIG).recovery().groups());
    lanes.run("log-writer");
    loop.run();

    assertEquals(List.of(1L, 2L), acknowledged);
    assertEquals(Set.of(1L, 2L), Logs.reopened(device, CONFIG).recovery().groups());
  }
}
