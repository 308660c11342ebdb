package io.vertikv.txn.region.execute;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.increment;
import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Family;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Participant;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.region.CountedReplica;
import io.vertikv.txn.region.LeaderLogs;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.Rows;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.SplitOutcome;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.split.SplitChild;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reader of the engine or of the change logs must not pass a write that a client may have been told of. */
class EngineBarrierTest {
  private static final byte[] RECORD = new SingleKeys().record(bytes("k"), new TransactionId(1, 1).toByteArray());

  private TestReplicas replicas;
  private TestReplica leader;

  @BeforeEach
  void elect(@TempDir Path folder) throws IOException {
    replicas = new TestReplicas(folder);
    leader = replicas.leader();
    leader.run(put("k", "old"));
    replicas.loop.elapse(100);
  }

  private EngineBarrier newBarrier() { return leader.region.newBarrier(EngineBarrier.Prepared.ALL, () -> {}); }

  private void participate(Consumer<Participant> step) {
    leader.run(new TestOperation(Mode.READ, null, tx -> {
      LeaderDuties.of(tx).actFor(Bytes.of(RECORD));
      step.accept(LeaderDuties.of(tx).participant());
      return "OK";
    }));
  }

  private void prepare() {
    participate(region -> region.hold(RECORD, List.of(new Held(bytes("k"), true)), Participant.Reach.UNITS));
  }

  @Test
  void aBarrierWaitsOnlyForTheTransactionsThatWerePreparedBeforeIt() {
    prepare();
    EngineBarrier barrier = newBarrier();
    assertEquals(EngineBarrier.State.WAITING, barrier.advance());
    participate(Participant::forget);
    prepare();
    assertEquals(EngineBarrier.State.PASSED, barrier.advance());
  }

  /** The first write waits for its timestamp, and the second one in the batch behind it. */
  @Test
  void writesThatAreNotProposedYetAreWaitedFor() {
    replicas.clock.stop();
    leader.submit(put("a", "1"));
    replicas.loop.elapse(1);
    EngineBarrier barrier = newBarrier();
    assertEquals(EngineBarrier.State.WAITING, barrier.advance());
    assertFalse(leader.region.runner().nothingRuns());
    replicas.clock.goOn();
    replicas.loop.until(() -> barrier.advance() == EngineBarrier.State.PASSED);
    assertEquals(2, Rows.count(leader.engine, Family.WRITE, KeyRange.ALL));
  }

  @Test
  void aBarrierIsLostWithItsTermAlsoIfTheReplicaLeadsAgain() {
    EngineBarrier barrier = newBarrier();
    LeaderLogs logs = leader.region.newLogs(_ -> {});
    for (TestReplica next : List.of(replicas.others(leader).getFirst(), leader)) {
      assertTrue(replicas.leader().region.reconfiguration().transferLeader(next.store));
      assertFalse(next != leader && logs.isSteady());
      replicas.leader(List.of(next));
    }
    assertEquals(EngineBarrier.State.LOST, barrier.advance());
  }

  @Test
  void aBarrierIsLostWithItsRange() {
    EngineBarrier barrier = newBarrier();
    SplitOutcome outcome = new SplitOutcome();
    leader.region.reconfiguration().split(leader.region.region().epoch(),
        List.of(new SplitChild(10, bytes("m"), Map.of(1L, 11L, 2L, 12L, 3L, 13L))), outcome);
    replicas.loop.until(() -> outcome.told != null);
    assertEquals(EngineBarrier.State.LOST, barrier.advance());
  }

  @Test
  void noTimestampIsResolvedWhileAnOperationRunsAlone() {
    List<Runnable> jobs = new ArrayList<>();
    leader.holdWorkers(jobs);
    TestOperation alone = new TestOperation(Mode.EXCLUSIVE, null, _ -> "OK");
    leader.submit(alone);
    replicas.loop.until(() -> !jobs.isEmpty());
    LeaderLogs logs = leader.region.newLogs(_ -> {});
    long ts = replicas.clock.next();
    assertTrue(logs.resolve(ts) < ts);
    assertNull(leader.region.prepare(get("k"), () -> 0, true), "nor does the region vote");
    leader.releaseWorkers();
    jobs.forEach(Runnable::run);
    replicas.loop.until(alone::isDone);
    assertEquals(ts, logs.resolve(ts));
  }

  @Test
  void countersThatHaveChangedSinceTheirCopyCannotBeWatched() {
    CountedReplica counters = leader.region.newCounters();
    counters.refresh();
    leader.run(increment("n", null));
    replicas.loop.elapse(100);
    assertNull(counters.watch(() -> {}));
    counters.refresh();
    assertArrayEquals(new long[]{1}, counters.watch(() -> {}).counters());
  }

  @Test
  void aLeaderThatIsCutOffIsNotSettledOnceItsLeaseHasEnded() {
    leader.run(get("k"));
    assertTrue(leader.region.runner().isSettledUnderLease());
    replicas.cutOff(leader);
    leader.asleep = true;
    replicas.loop.elapse(10_000);
    assertTrue(leader.serves());
    assertFalse(leader.region.runner().isSettledUnderLease());
  }

  @Test
  void theEndOfATermEndsTheWaitForItsPreparedTransactions() {
    prepare();
    BooleanSupplier haveEnded = leader.region.runner().preparedHaveEnded();
    assertFalse(haveEnded.getAsBoolean());
    leader.group.resign();
    leader.group.pump();
    replicas.loop.until(() -> !leader.serves());
    assertTrue(haveEnded.getAsBoolean());
  }

  @Test
  void aTransactionThatIsReleasedIsNotWaitedFor() {
    prepare();
    EngineBarrier barrier = newBarrier();
    participate(Participant::release);
    assertEquals(EngineBarrier.State.PASSED, barrier.advance());
  }
}
