package io.vertikv.txn.region.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.mvcc.CommitRecord;
import io.vertikv.txn.region.ManualLoop;
import io.vertikv.txn.region.batch.KeyState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** One thread plays all: a thread that was started begins within another one's read, which goes on when the new thread has ended. */
class ColdReadsTest implements EngineReader {
  private static final int DEPTH = 128;
  private static final long SLOW_NANOS = 20_000_000;
  private static final long FAST_NANOS = 10_000;
  private static final int DAMAGED = -1;

  private final ManualLoop loop = new ManualLoop();
  private final ArrayDeque<Runnable> started = new ArrayDeque<>();
  private long nanos;
  private final ColdReads pool = new ColdReads(this, started::add, DEPTH, () -> nanos);
  private final ColdReader reader = new ColdReader(pool, loop);
  private IntToLongFunction readNanos = _ -> FAST_NANOS;
  private boolean overlapping = true;
  private int valueBytes = 10;
  private int runningMax;
  private final List<Integer> found = new ArrayList<>();
  private int leftOut;
  private int deliveries;
  private int largestDelivery;

  @Override
  public byte[] get(Family family, byte[] key, ReadTier tier) {
    runningMax = Math.max(runningMax, pool.readings().running());
    long beganNanos = nanos;
    if (overlapping) runStarted();
    int number = (int) new ByteReader(key).u64();
    if (number == DAMAGED) throw new EngineFailure(EngineFailure.Kind.CORRUPTION, "damaged", null);
    // Overlapping reads run on other threads, so their time is not part of this read.
    nanos = beganNanos + readNanos.applyAsLong(number);
    ByteWriter record = new ByteWriter();
    CommitRecord.head(number + 1L, record);
    return record.raw(new byte[valueBytes]).toByteArray();
  }

  @Override
  public EngineCursor cursor(Family family, KeyRange range, ReadTier tier) {
    throw new AssertionError("the pool does not scan");
  }

  private void runStarted() { while (!started.isEmpty()) started.remove().run(); }

  private void ask(IntStream numbers) {
    List<KeyState> keys = numbers.mapToObj(number -> new KeyState(new ByteWriter().u64(number).toByteArray(), 0))
        .toList();
    reader.read(new ColdRequest(keys, loop, (rows, versions) -> {
      deliveries++;
      largestDelivery = Math.max(largestDelivery, rows.size());
      for (int i = 0; i < rows.size(); i++) {
        long number = new ByteReader(rows.get(i).key).u64();
        if (versions.get(i) == null) {
          leftOut++;
        } else {
          assertEquals(number + 1, versions.get(i).commitTs());
          found.add((int) number);
        }
      }
    }));
  }

  private void finish() {
    loop.turn();
    runStarted();
    loop.turn();
    assertEquals(0, pool.readings().running());
    assertEquals(0, pool.readings().waiting());
  }

  private void assertFoundOnce(int keys) {
    assertEquals(IntStream.range(0, keys).boxed().toList(), found.stream().sorted().toList());
  }

  @Test
  void aSlowDiskGetsTheWholeDepthAlsoFromOneRegion() {
    readNanos = _ -> SLOW_NANOS;
    ask(IntStream.range(0, 1000));
    finish();
    assertEquals(DEPTH, runningMax);
    assertEquals(1, largestDelivery);
    assertEquals(1000, pool.readings().reads());
    assertFoundOnce(1000);
  }

  @Test
  void cachedKeysAmongTheSlowOnesLeaveThePoolDeep() {
    readNanos = number -> number % 3 == 0 ? FAST_NANOS : SLOW_NANOS;
    ask(IntStream.range(0, 2000));
    finish();
    assertTrue(runningMax >= DEPTH / 2, runningMax + " reads at once");
    assertFoundOnce(2000);
  }

  @Test
  void aFastDiskGetsFewThreadsAndFullBatches() {
    ask(IntStream.range(0, 10_000));
    finish();
    assertTrue(runningMax <= 16, runningMax + " reads at once");
    assertTrue(deliveries < 10_000 / 20, deliveries + " batches");
    assertFoundOnce(10_000);
  }

  @Test
  void aDiskThatTurnsSlowDoesNotReadAFullBatchInTurn() {
    overlapping = false;
    ask(IntStream.range(0, 2000));
    finish();
    readNanos = _ -> SLOW_NANOS;
    largestDelivery = 0;
    ask(IntStream.range(2000, 2100));
    finish();
    assertEquals(1, largestDelivery);
    assertFoundOnce(2100);
  }

  @Test
  void aShortRequestPassesALongOne() {
    overlapping = false;
    ask(IntStream.range(0, 5000));
    ask(IntStream.of(5000));
    finish();
    assertTrue(found.indexOf(5000) <= ReadPace.BATCH_KEYS_MAX);
  }

  @Test
  void theMissesOfOneTurnStartOneThread() {
    for (int region = 0; region < 100; region++) ask(IntStream.of(region));
    loop.turn();
    assertEquals(1, started.size());
    assertEquals(100, pool.readings().waiting());
  }

  @Test
  void largeValuesAreReadFewAtOnceAndOnlyUpToTheLimitOfTheirRequest() {
    valueBytes = 4 << 20;
    readNanos = _ -> SLOW_NANOS;
    for (int request = 0; request < 6; request++) ask(IntStream.range(100 * request, 100 * request + 100));
    finish();
    assertTrue(runningMax <= ReadPace.BYTES_AT_ONCE_MAX / valueBytes, runningMax + " reads at once");
    assertEquals(6 * ColdRequest.BYTES_MAX / valueBytes, found.size());
    assertEquals(600, found.size() + leftOut);
  }

  @Test
  void damageFailsOnlyItsOwnRequest() {
    overlapping = false;
    ask(IntStream.of(DAMAGED));
    ask(IntStream.range(0, 10));
    loop.turn();
    runStarted();
    assertThrows(EngineFailure.class, loop::turn);
    finish();
    assertFoundOnce(10);
  }

  @Test
  void aLongQueueIsCrowdedUntilItIsRead() {
    ask(IntStream.range(0, ColdReads.WAITING_KEYS_MAX));
    loop.turn();
    assertTrue(reader.isCrowded());
    finish();
    assertFalse(reader.isCrowded());
  }

  @Test
  void aClosedPoolReadsNothingAndStartsNoThread() {
    ask(IntStream.of(0));
    loop.turn();
    pool.close();
    runStarted();
    ask(IntStream.of(1));
    loop.turn();
    assertEquals(0, started.size());
    assertEquals(0, pool.readings().reads());
  }
}
