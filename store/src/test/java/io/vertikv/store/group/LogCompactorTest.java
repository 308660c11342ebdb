package io.vertikv.store.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.FailingEngine;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.raftlog.Logs;
import io.vertikv.store.raftlog.SegmentedLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class LogCompactorTest {
  private static final byte[] KEY = {1};
  private static final byte[] VALUE = {2};
  private static final LogBounds BOUNDS = new LogBounds(100, 1 << 20, 1000, 0, false);

  private final SegmentedLog log = SegmentedLog.open(Logs.device(), Logs.ROOMY);

  LogCompactorTest() throws IOException {}

  @Test
  void theEngineFlushesForALogThatHasGrownByMuchUnlessTheDiskHasNoRoomForThat() {
    AtomicBoolean room = new AtomicBoolean();
    try (MemoryEngine engine = new MemoryEngine()) {
      LogCompactor keeper = new LogCompactor(engine, Runnable::run, log, () -> BOUNDS, room::get);
      Logs.writeEach(log, Logs.append(1, 1, 1, "x".repeat(200)));
      engine.write(new EngineBatch().put(Family.META, KEY, VALUE));
      keeper.check();
      assertEquals(null, engine.get(Family.META, KEY, ReadTier.FLUSHED));
      room.set(true);
      keeper.check();
      assertEquals(Bytes.of(VALUE), Bytes.of(engine.get(Family.META, KEY, ReadTier.FLUSHED)));
      engine.write(new EngineBatch().delete(Family.META, KEY));
      keeper.check();
      assertEquals(Bytes.of(VALUE), Bytes.of(engine.get(Family.META, KEY, ReadTier.FLUSHED)),
          "a log that is kept for peers stays large, and is no reason for another flush");
    }
  }

  @Test
  void theEngineFlushesBeforeSmallEntriesReachTheirBound() {
    try (MemoryEngine engine = new MemoryEngine()) {
      LogCompactor keeper = new LogCompactor(engine, Runnable::run, log,
          () -> new LogBounds(1 << 20, 1 << 30, 80, 0, false), () -> true);
      List<Integer> flushedAt = new ArrayList<>();
      for (int index = 1; index <= 80; index++) {
        Logs.writeEach(log, Logs.append(1, index, 1, "x"));
        byte[] key = {(byte) index};
        engine.write(new EngineBatch().put(Family.META, key, VALUE));
        keeper.check();
        if (engine.get(Family.META, key, ReadTier.FLUSHED) != null) flushedAt.add(index);
      }
      assertEquals(List.of(61, 72), flushedAt);
    }
  }

  @Test
  void newRegionsAreFlushedSoonAndOthersWait() {
    try (MemoryEngine engine = new MemoryEngine()) {
      LogCompactor keeper = new LogCompactor(engine, Runnable::run, log, () -> BOUNDS, () -> true);
      engine.write(new EngineBatch().put(Family.META, KEY, VALUE));
      for (int i = 0; i < 100; i++) keeper.check();
      assertEquals(null, engine.get(Family.META, KEY, ReadTier.FLUSHED));
      keeper.newRegions();
      keeper.check();
      assertEquals(null, engine.get(Family.META, KEY, ReadTier.FLUSHED), "more may follow");
      for (int i = 0; i < 10; i++) keeper.check();
      assertEquals(Bytes.of(VALUE), Bytes.of(engine.get(Family.META, KEY, ReadTier.FLUSHED)));
      engine.write(new EngineBatch().delete(Family.META, KEY));
      for (int i = 0; i < 100; i++) keeper.check();
      assertEquals(Bytes.of(VALUE), Bytes.of(engine.get(Family.META, KEY, ReadTier.FLUSHED)), "once");
    }
  }

  @Test
  void aFlushThatFindsTheDiskFullIsRepeatedAndAnyOtherFailureIsThrown() {
    try (FailingEngine engine = new FailingEngine(new MemoryEngine())) {
      LogCompactor compactor = new LogCompactor(engine, Runnable::run, log, () -> BOUNDS, () -> true);
      Logs.writeEach(log, Logs.append(1, 1, 1, "x".repeat(200)));
      engine.write(new EngineBatch().put(Family.META, KEY, VALUE));
      engine.fail(FailingEngine.Call.FLUSH, EngineFailure.Kind.DISK_FULL);
      compactor.check();
      engine.fail(FailingEngine.Call.FLUSH, EngineFailure.Kind.IO);
      assertThrows(EngineFailure.class, compactor::check);
      engine.recover();
      compactor.check();
      assertEquals(Bytes.of(VALUE), Bytes.of(engine.get(Family.META, KEY, ReadTier.FLUSHED)));
    }
  }

  @Test
  void oneCheckRunsAtATime() {
    try (MemoryEngine engine = new MemoryEngine()) {
      List<Runnable> workers = new ArrayList<>();
      LogCompactor compactor = new LogCompactor(engine, workers::add, log, () -> BOUNDS, () -> true);
      compactor.check();
      compactor.check();
      assertEquals(1, workers.size());
      workers.getFirst().run();
      compactor.check();
      assertEquals(2, workers.size());
    }
  }

  @Test
  void anExhaustedDiskCausesNoFlushForALogThatIsSmall() {
    try (MemoryEngine engine = new MemoryEngine()) {
      engine.write(new EngineBatch().put(Family.META, KEY, VALUE));
      new LogCompactor(engine, Runnable::run, log, () -> new LogBounds(100, 1 << 20, 1000, 0, true), () -> true)
          .check();
      assertNull(engine.get(Family.META, KEY, ReadTier.FLUSHED));
    }
  }
}
