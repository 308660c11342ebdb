package io.vertikv.store.group;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.proof.doubles.log.SimLogDevice;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.log.Payload;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.FailingEngine;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.store.group.entry.EntryCodec;
import io.vertikv.store.group.member.LostPeers;
import io.vertikv.store.loop.SerialWork;
import io.vertikv.store.raftlog.LogOperation;
import io.vertikv.store.raftlog.Logs;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.StoredEntry;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ApplyWorkerTest {
  private static final long DELAY_NANOS = 7_000_000;
  private static final int DELAYS_MAX = 4;
  private static final byte[] KEY = {1};

  private final HandLoop loop = new HandLoop();
  private final HandLanes lanes = new HandLanes();
  private final MemoryEngine memory = new MemoryEngine();
  private final List<Byte> applied = new ArrayList<>();
  private boolean full;
  private long bytesPerSecond;
  private int writtenBytes;
  private final ApplyWorker worker = new ApplyWorker(lanes, engine(),
      new WriteBehind(1000, DELAY_NANOS, 3000, DELAYS_MAX),
      ApplyWorkerTest::fail);

  private static void fail(Throwable failure) { throw new AssertionError(failure); }

  /** Refuses writes when it is full, and asks for {@link #bytesPerSecond}. */
  private Engine engine() {
    return (Engine) Proxy.newProxyInstance(Engine.class.getClassLoader(), new Class<?>[]{Engine.class},
        (proxy, method, arguments) -> {
          if (method.getName().equals("write") && full)
            throw new EngineFailure(EngineFailure.Kind.DISK_FULL, "no space left", null);
          if (method.getName().equals("write")) writtenBytes = ((EngineBatch) arguments[0]).sizeBytes();
          if (method.getName().equals("writeBytesPerSecond")) return bytesPerSecond;
          try {
            return method.invoke(memory, arguments);
          } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
          }
        });
  }

  private ApplyWorker.Replay target(int value) {
    return new ApplyWorker.Replay() {
      @Override
      public LogEntry toApply(LogEntry entry) { return entry; }

      @Override
      public void stopped(LogEntry before) { throw new AssertionError(before); }

      @Override
      public void apply(List<LogEntry> entries, EngineBatch batch) {
        batch.put(Family.META, KEY, new byte[]{(byte) value});
      }

      @Override
      public void applied(List<LogEntry> entries) { applied.add((byte) value); }
    };
  }

  private void submit(int value) { worker.submit(target(value), loop, List.of()); }

  @Test
  void whatTheDiskHasNoRoomForIsAppliedWhenThereIsSomeInItsOrder() {
    worker.start("apply");
    full = true;
    submit(1);
    lanes.step("apply");
    submit(2);
    lanes.step("apply");
    loop.run();
    assertEquals(List.of(), applied);
    full = false;
    lanes.step("apply");
    loop.run();
    assertEquals(List.of((byte) 1), applied, "what was held comes first");
    lanes.step("apply");
    loop.run();
    assertEquals(List.of((byte) 1, (byte) 2), applied);
    assertArrayEquals(new byte[]{2}, memory.get(Family.META, KEY, ReadTier.DISK));
  }

  @Test
  void theEntryThatEndsTwoRunsIsFoundAmongThoseAppliedWithIt() {
    MemorySegment file = MemorySegment.ofArray(new long[ApplyMarks.BYTES / Long.BYTES]);
    assertEquals(List.of(), runUntilEntry(5, new ApplyMarks(file, "1.0")));
    assertEquals(List.of(), runUntilEntry(5, new ApplyMarks(file, "1.0")));
    assertEquals(List.of(new ApplyMarks.Mark(7, 5, 5)), runUntilEntry(5, new ApplyMarks(file, "1.0")));
    assertEquals(List.of(), runUntilEntry(5, new ApplyMarks(file, "1.0")), "it gets two more tries");
    assertEquals(List.of(), new ApplyMarks(file, "1.1").fatal(), "another build tries it again");
  }

  @Test
  void endsInDifferentEntriesOrBetweenThemBlameNone() {
    MemorySegment file = MemorySegment.ofArray(new long[ApplyMarks.BYTES / Long.BYTES]);
    for (long index : List.of(5L, 0L, 5L, 0L, 0L, 0L))
      assertEquals(List.of(), runUntilEntry(index, new ApplyMarks(file, "1.0")));
    new ApplyMarks(file, "1.0").newLane().mark(7, 2, 2);
    assertEquals(List.of(), runUntilEntry(5, new ApplyMarks(file, "1.0")));
    assertEquals(List.of(), new ApplyMarks(file, "1.0").fatal());
  }

  @Test
  void anEndInAnotherGroupOrAnotherEntryIsNoSecondEnd() {
    for (ApplyMarks.Mark second : List.of(new ApplyMarks.Mark(8, 5, 5), new ApplyMarks.Mark(7, 4, 4),
        new ApplyMarks.Mark(7, 6, 6))) {
      MemorySegment file = MemorySegment.ofArray(new long[ApplyMarks.BYTES / Long.BYTES]);
      new ApplyMarks(file, "1.0").newLane().mark(7, 5, 5);
      new ApplyMarks(file, "1.0").newLane().mark(second.group(), second.first(), second.last());
      assertEquals(List.of(), new ApplyMarks(file, "1.0").fatal());
    }
  }

  /** Applies the entries 1 to 9 of group 7, and returns what its start has found. @param fatalIndex 0: none */
  private List<ApplyMarks.Mark> runUntilEntry(long fatalIndex, ApplyMarks marks) {
    HandLanes own = new HandLanes();
    ApplyWorker run = new ApplyWorker(own, memory, WriteBehind.NONE, marks, ApplyWorkerTest::fail);
    run.start("apply");
    List<Long> seen = new ArrayList<>();
    run.submit(7, new ApplyTarget() {
      @Override
      public void apply(List<LogEntry> entries, EngineBatch batch) {
        for (LogEntry entry : entries) {
          if (entry.index() == fatalIndex) throw new OutOfMemoryError("expected by this test");
          seen.add(entry.index());
        }
      }

      @Override
      public void applied(List<LogEntry> entries) {}
    }, loop, LongStream.rangeClosed(1, 9)
        .mapToObj(index -> new LogEntry(index, 1, EntryKind.COMMAND, new EntryBytes(Bytes.of(KEY)))).toList());
    if (fatalIndex == 0) own.step("apply");
    else assertThrows(Error.class, () -> own.step("apply"));
    assertEquals(LongStream.range(1, fatalIndex == 0 ? 10 : fatalIndex).boxed().toList(), seen);
    return marks.fatal();
  }

  /** A write and a rest for each of thousands took ten seconds after a start. */
  @Test
  void whatManyGroupsHaveToReplayIsOneWrite() throws IOException {
    worker.start("apply");
    SegmentedLog log = SegmentedLog.open(new SimLogDevice(new SplittableRandom(1)), RaftLogConfig.defaults());
    for (int group = 1; group <= 3; group++) {
      StoredEntry entry = new StoredEntry(1, 1, (byte) 1, Bytes.utf8("entry"));
      log.write(List.of(new LogOperation.Append(group, Optional.empty(), List.of(entry))));
      worker.replay(target(group), loop, new ApplyWorker.Past(log.group(group), LostPeers.NONE), 1, 1);
    }
    submit(4);
    lanes.step("apply");
    loop.run();
    assertEquals(List.of((byte) 1, (byte) 2, (byte) 3, (byte) 4), applied);
  }

  @Test
  void entriesOfAGroupAreJoinedButPassNoOtherKindOfTask() {
    worker.start("apply");
    List<String> told = new ArrayList<>();
    List<ApplyTarget> targets = LongStream.range(0, 3).<ApplyTarget>mapToObj(group -> new ApplyTarget() {
      @Override
      public void apply(List<LogEntry> entries, EngineBatch batch) {}

      @Override
      public void applied(List<LogEntry> entries) {
        told.add(group + ":" + entries.stream().map(LogEntry::index).toList());
      }
    }).toList();
    int index = 0;
    for (int group : List.of(1, 2, 1, 2, 0, 1, 1)) {
      LogEntry entry = new LogEntry(++index, 1, EntryKind.COMMAND, new EntryBytes(Bytes.of(KEY)));
      worker.submit(group, targets.get(group), loop, List.of(entry));
    }
    worker.hurry();
    lanes.step("apply");
    loop.run();
    assertEquals(List.of("1:[1, 3]", "2:[2, 4]", "0:[5]", "1:[6, 7]"), told);
  }

  private void submitEntry(int value, int bytes) {
    LogEntry entry = new LogEntry(value, 1, EntryKind.COMMAND, new EntryBytes(Bytes.of(new byte[bytes])));
    worker.submit(target(value), loop, List.of(entry));
  }

  private void assertApplied(int count) {
    loop.run();
    assertEquals(count, applied.size());
  }

  @Test
  void entriesGatherUntilTheirTimeIsOver() {
    worker.start("apply");
    submitEntry(1, 10);
    assertEquals(DELAY_NANOS, lanes.step("apply"));
    submitEntry(2, 10);
    assertApplied(0);
    lanes.step("apply");
    assertApplied(2);
    assertArrayEquals(new byte[]{2}, memory.get(Family.META, KEY, ReadTier.DISK));
  }

  @Test
  void manyBytesOrAHurryEndTheWaitOnce() {
    worker.start("apply");
    submitEntry(1, 600);
    submitEntry(2, 600);
    lanes.step("apply");
    assertApplied(2);
    submitEntry(3, 10);
    worker.hurry();
    lanes.step("apply");
    assertApplied(3);
    submitEntry(4, 10);
    assertEquals(DELAY_NANOS, lanes.step("apply"));
    assertApplied(3);
  }

  /** Submits an entry of so many bytes in each delay, and returns the number of delays until the write. */
  private int delaysUntilWritten(int bytes, Runnable inSecondDelay) {
    loop.run();
    applied.clear();
    submitEntry(1, bytes);
    int delays = 0;
    while (lanes.step("apply") == DELAY_NANOS) {
      assertEquals(++delays > 1, worker.isWaitExtended());
      submitEntry(1, bytes);
      if (delays == 2) inSecondDelay.run();
    }
    assertApplied(1 + delays);
    assertFalse(worker.isWaitExtended());
    return delays;
  }

  @Test
  void aHeavyLoadOfSmallRowsExtendsTheWaitUpToItsTimeOrItsBytes() {
    worker.start("apply");
    assertEquals(1, delaysUntilWritten(100, () -> {}), "the size of the rows is not known yet");
    assertEquals(DELAYS_MAX, delaysUntilWritten(100, () -> {}));
    assertEquals(2, delaysUntilWritten(1000, () -> {}));
  }

  @Test
  void aWaitIsNotExtendedAfterTheLoadHasEnded() {
    worker.start("apply");
    delaysUntilWritten(100, () -> {});
    submitEntry(1, 100);
    lanes.step("apply");
    submitEntry(1, 100);
    assertEquals(DELAY_NANOS, lanes.step("apply"));

    lanes.step("apply");

    assertApplied(4);
  }

  @Test
  void aGroupEndsOneExtendedWait() {
    worker.start("apply");
    delaysUntilWritten(100, () -> {});

    assertEquals(2, delaysUntilWritten(100, worker::endSoon));
    assertEquals(2, delaysUntilWritten(100, worker::hurry));
    assertEquals(DELAYS_MAX, delaysUntilWritten(100, () -> {}));
  }

  @Test
  void aWaitIsNotExtendedAfterLargeRowsOrWhileTheEngineAsksForARate() {
    worker.start("apply");
    submitRows(1, 2_000);
    lanes.step("apply");
    bytesPerSecond = 1_000_000_000;
    assertEquals(1, delaysUntilWritten(100, () -> {}));
    bytesPerSecond = 0;
    assertEquals(1, delaysUntilWritten(100, () -> {}));
    assertEquals(DELAYS_MAX, delaysUntilWritten(100, () -> {}));
  }

  /** Each task writes a row of its own, and does not wait for others. */
  private void submitRows(int count, int bytes) {
    for (int i = 0; i < count; i++) {
      byte key = (byte) i;
      worker.submit(new ApplyTarget() {
        @Override
        public void apply(List<LogEntry> entries, EngineBatch batch) {
          batch.put(Family.META, new byte[]{key}, new byte[bytes]);
        }

        @Override
        public void applied(List<LogEntry> entries) { applied.add(key); }
      }, loop, List.of());
    }
  }

  @Test
  void batchesAreSmallAndKeepTheRateWhileTheEngineAsksForOne() {
    worker.start("apply");
    bytesPerSecond = 5_000_000;
    submitRows(1, 40_000);
    lanes.step("apply");
    submitRows(20, 40_000);
    for (int batches = 1; batches <= 3; batches++) {
      long restNanos = lanes.step("apply");
      assertEquals(200L * writtenBytes, restNanos);
      assertApplied(1 + 3 * batches);
    }
    bytesPerSecond = 0;
    assertEquals(0, lanes.step("apply"));
    assertApplied(13);
    assertEquals(0, lanes.step("apply"));
    assertApplied(21);
  }

  @Test
  void aPacedRestIsBoundedAndNoHurryEndsIt() {
    worker.start("apply");
    bytesPerSecond = 1_000;
    submitRows(1, 40_000);
    assertEquals(250_000_000, lanes.step("apply"));
    int wakes = lanes.wakes();
    submitEntry(1, 2_000);
    worker.hurry();
    assertEquals(wakes, lanes.wakes());
    bytesPerSecond = 1_000_000_000;
    assertEquals(500_000, lanes.step("apply"));
    assertApplied(2);
  }

  @Test
  void aStopIsNotPaced() {
    worker.start("apply");
    bytesPerSecond = 5_000_000;
    submitRows(1, 40_000);
    lanes.step("apply");
    submitRows(7, 40_000);
    worker.close();
    assertEquals(0, lanes.step("apply"));
    assertEquals(0, lanes.step("apply"));
    assertEquals(SerialWork.ENDED, lanes.step("apply"));
    assertApplied(8);
  }

  @Test
  void aStopDoesNotWaitForRoom() {
    worker.start("apply");
    full = true;
    submit(1);
    assertTrue(lanes.step("apply") > 0, "it comes back by itself");
    worker.close();
    assertEquals(SerialWork.ENDED, lanes.step("apply"));
    loop.run();
    assertEquals(List.of(), applied);
  }

  @Test
  void aReplayOfMoreThanOneReadGoesOnBeforeLaterTasks() throws IOException {
    SegmentedLog log = SegmentedLog.open(Logs.device(), Logs.ROOMY);
    EntryBytes large = new EntryBytes(Bytes.of(new byte[(2 << 20) + 1]));
    log.write(List.of(new LogOperation.Append(1, Optional.empty(), LongStream.of(1, 2)
        .mapToObj(index -> EntryCodec.stored(new LogEntry(index, 1, EntryKind.COMMAND, large))).toList())));
    worker.start("apply");
    worker.replay(target(1), loop, new ApplyWorker.Past(log.group(1), LostPeers.NONE), 1, 2);
    submit(2);
    assertEquals(0, lanes.step("apply"));
    loop.run();
    assertEquals(List.of((byte) 1), applied);
    lanes.step("apply");
    loop.run();
    assertEquals(List.of((byte) 1, (byte) 1, (byte) 2), applied);
  }

  @Test
  void aFailedWriteThatIsNoFullDiskEndsTheLane() {
    FailingEngine broken = new FailingEngine(memory);
    broken.fail(FailingEngine.Call.WRITE, EngineFailure.Kind.IO);
    ApplyWorker failing = new ApplyWorker(lanes, broken, WriteBehind.NONE, ApplyWorkerTest::fail);
    failing.start("apply");
    failing.submit(target(1), loop, List.of());
    assertThrows(EngineFailure.class, () -> lanes.step("apply"));
    loop.run();
    assertEquals(List.of(), applied);
  }

  @Test
  void whateverEndsTheLaneIsReported() {
    List<RuntimeException> reported = new ArrayList<>();
    RuntimeException defect = new IllegalArgumentException("of a target");
    Error error = new OutOfMemoryError("expected by this test");
    new ApplyWorker((name, work, failed) -> {
      List.of(defect, error).forEach(failed);
      return lanes.start(name, work, failed);
    }, memory, WriteBehind.NONE, reported::add).start("apply");
    assertSame(defect, reported.getFirst());
    assertSame(error, reported.getLast().getCause());
  }

  @Test
  void moreTasksThanAreTakenAtOnceAreAppliedInOrderAndByTheirOwnTargets() {
    worker.start("apply");
    List<Long> told = new ArrayList<>();
    List<ApplyTarget> targets = LongStream.of(1, -1).<ApplyTarget>mapToObj(sign -> new ApplyTarget() {
      @Override
      public void apply(List<LogEntry> entries, EngineBatch batch) {}

      @Override
      public void applied(List<LogEntry> entries) { entries.forEach(entry -> told.add(sign * entry.index())); }
    }).toList();
    int count = 40_000;
    for (int index = 1; index <= count; index++)
      worker.submit(1, targets.get(index < count ? 0 : 1), loop,
          List.of(new LogEntry(index, 1, EntryKind.NO_OP, Payload.NONE)));
    lanes.run("apply");
    loop.run();
    assertEquals(LongStream.rangeClosed(1, count).map(index -> index < count ? index : -index).boxed().toList(), told);
  }

  @Test
  void aFullDiskIsTriedAgainAtItsOwnPaceWhateverRateTheEngineHasAskedFor() {
    worker.start("apply");
    bytesPerSecond = 1_000_000_000;
    submit(1);
    lanes.step("apply");
    full = true;
    submit(2);
    assertEquals(200_000_000, lanes.step("apply"));
  }

  @Test
  void theLaneOfPreparationsSleepsNeitherOnAJobNorOnAStop() {
    AtomicBoolean closing = new AtomicBoolean();
    PreparationLane lane = new PreparationLane(ApplyMarks.inHeap().newLane(), closing::get, _ -> {});
    lane.start(lanes, "long", ApplyWorkerTest::fail);
    lane.submit(new PreparationLane.Job(1, 1, _ -> {}));
    assertTrue(lane.hasWork());
    lanes.run("long");
    assertFalse(lane.hasWork());
    closing.set(true);
    assertTrue(lane.hasWork());
  }
}
