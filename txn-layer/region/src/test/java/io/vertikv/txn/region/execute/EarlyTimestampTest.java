package io.vertikv.txn.region.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.txn.TimestampNeed;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.batch.Batch;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class EarlyTimestampTest {
  private static final TransactionId ID = new TransactionId(1, 2);
  private static final TimestampNeed READ = new TimestampNeed.BeforePrewrite(ID);
  private static final TimestampNeed PREWRITE = new TimestampNeed.AfterRead(ID);

  /** An oracle on another store. */
  private static final class Oracle implements TimestampSource {
    final List<Runnable> waiting = new ArrayList<>();
    long inHand;

    @Override
    public long next() { return inHand; }

    @Override
    public void whenAvailable(Runnable task) { waiting.add(task); }

    void answer(long ts) {
      inHand = ts;
      waiting.removeFirst().run();
      inHand = 0;
    }
  }

  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final Oracle oracle = new Oracle();
  private final EarlyTimestamp early = new EarlyTimestamp(loop, oracle, () -> {});
  private final Batch first = new Batch(1);
  private final Batch second = new Batch(2);

  private void readAndGet(long ts) {
    early.beforeRun(READ, first);
    oracle.answer(ts);
  }

  @Test
  void onlyOnePrewriteTakesTheTimestamp() {
    readAndGet(100);
    early.beforeRun(PREWRITE, first);
    assertEquals(100, early.timestampOf(first, 50));
    early.proposed(first);
    assertFalse(early.isKept());
    assertEquals(0, early.timestampOf(second, 100));
  }

  @Test
  void noBatchPassesTheOraclesNextTimestamp() {
    readAndGet(100);
    early.beforeRun(PREWRITE, first);
    assertEquals(101, early.timestampOf(first, 100));
    assertEquals(0, early.timestampOf(first, 101));
    early.beforeRun(new TimestampNeed.Above(101), first);
    assertEquals(0, early.timestampOf(first, 50));
  }

  @Test
  void aCommitLeavesTheTimestampToThePrewrite() {
    readAndGet(100);
    early.beforeRun(new TimestampNeed.Above(70), first);
    assertEquals(71, early.timestampOf(first, 50));
    early.proposed(first);
    early.beforeRun(PREWRITE, second);
    assertEquals(100, early.timestampOf(second, 71));
  }

  @Test
  void writesThatRanBeforeTheRequestGetAtLeastItsTimestamp() {
    second.count(0, 1);
    early.beforeRun(READ, second);
    oracle.answer(100);
    assertEquals(0, early.timestampOf(first, 50));
    assertEquals(100, early.timestampOf(second, 50));
  }

  @Test
  void aFurtherReadNeedsAFurtherTimestamp() {
    early.beforeRun(READ, first);
    early.beforeRun(READ, first);
    oracle.answer(100);
    early.beforeRun(PREWRITE, first);
    assertEquals(0, early.timestampOf(first, 50));
    oracle.answer(200);
    assertEquals(200, early.timestampOf(first, 50));
  }

  @Test
  void anotherOperationDropsTheTimestampAndPausesTheRequests() {
    readAndGet(100);
    early.beforeRun(TimestampNeed.FRESH, first);
    early.beforeRun(PREWRITE, first);
    assertEquals(0, early.timestampOf(first, 50));

    early.beforeRun(READ, first);
    assertFalse(early.isKept());
    loop.elapse(TimeUnit.NANOSECONDS.toMillis(EarlyTimestamp.PAUSE_NANOS));
    early.beforeRun(READ, first);
    assertTrue(early.isKept());
  }

  @Test
  void aStoreWithTheOracleKeepsNoTimestamp() {
    oracle.inHand = 100;
    early.beforeRun(READ, first);
    assertFalse(early.isKept());
    assertEquals(List.of(), oracle.waiting);
  }
}
