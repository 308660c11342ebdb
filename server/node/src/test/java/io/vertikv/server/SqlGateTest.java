package io.vertikv.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.sql.session.SqlAdmission;
import io.vertikv.sql.session.SqlAdmission.Step;
import io.vertikv.store.admission.AdmissionLimits;
import io.vertikv.store.admission.AdmissionPolicy;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sessions with the default limits, in virtual time. Each transaction of a writer reads a row, and then waits for one hot row. */
class SqlGateTest {
  private static final int HOLD_MILLIS = 20;
  private static final int LOCK_QUEUE_MAX = 40;

  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final AdmissionPolicy policy = AdmissionPolicy.of(AdmissionLimits.DEFAULT);
  private final SqlAdmission gate = SqlGate.of(loop, policy, 2, _ -> false);
  private final Queue<Writer> lockQueue = new ArrayDeque<>();
  private long reads;

  private final class Writer {
    private boolean awaitsLock;
    private final SqlAdmission.Entrance entrance = gate.connect("app", () -> awaitsLock);

    void begin() {
      entrance.enter(Step.FIRST).onSuccess(_ -> loop.execute(() -> {
        entrance.leave();
        assertTrue(entrance.enter(Step.URGENT).isComplete());
        awaitsLock = true;
        lockQueue.add(this);
      }));
    }

    void commit() {
      awaitsLock = false;
      entrance.leave();
      begin();
    }
  }

  private void startWriters(int count) {
    for (int i = 0; i < count; i++) {
      new Writer().begin();
      loop.elapse(0);
    }
  }

  /** Returns the longest queue at the lock. */
  private int handLockOn(int times) {
    int longest = 0;
    for (int i = 0; i < times; i++) {
      loop.elapse(HOLD_MILLIS);
      longest = Math.max(longest, lockQueue.size());
      lockQueue.remove().commit();
    }
    return longest;
  }

  private void readForEver(SqlAdmission.Entrance entrance) {
    entrance.enter(Step.FIRST).onSuccess(_ -> loop.schedule(1, () -> {
      entrance.leave();
      reads++;
      readForEver(entrance);
    }));
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 1_500})
  void aCrowdOnAHotRowWaitsAtTheGateAndKeepsNoReaderWaiting(int writers) {
    startWriters(writers);
    int longest = handLockOn(4 * writers);
    assertTrue(longest <= 2 * LOCK_QUEUE_MAX, longest + " have waited for the lock");

    readForEver(gate.connect("app", () -> false));
    longest = handLockOn(500);
    assertTrue(longest <= LOCK_QUEUE_MAX, longest + " have waited for the lock");
    assertTrue(reads > 0.9 * 500 * HOLD_MILLIS, reads + " reads");
  }

  @Test
  void theWaitersOfAnIdleTransactionLeaveTheWindow() {
    startWriters(100);
    handLockOn(200);
    loop.elapse(5_000);
    assertEquals(100, lockQueue.size());
    assertEquals(0, policy.waits().waiting());
  }

  @Test
  void theWaitersOfAnIdleTransactionLeaveTheWindowWhileAnotherLockIsHandedOn() {
    startWriters(20);
    handLockOn(200);
    List<Future<Void>> turns = new ArrayList<>();
    while (turns.size() < 100) {
      turns.add(gate.connect("app", () -> true).enter(Step.FIRST));
      loop.elapse(0);
    }

    handLockOn(500);

    assertTrue(turns.stream().allMatch(Future::isComplete));
  }

  @Test
  void aQueueTimeOfZeroAdmitsAllStatements() {
    assertSame(SqlAdmission.NONE,
        SqlGate.of(loop, AdmissionPolicy.of(AdmissionLimits.DEFAULT.withQueueMillis(0)), 2, _ -> false));
  }
}
