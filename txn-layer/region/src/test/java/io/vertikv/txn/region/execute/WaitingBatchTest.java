package io.vertikv.txn.region.execute;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.increment;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.role.OperationTrait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a region answers while a batch waits for its timestamp, or for a majority's disks. */
class WaitingBatchTest {
  @TempDir
  Path folder;
  private TestReplicas replicas;
  private TestReplica leader;

  @BeforeEach
  void elect() throws IOException {
    replicas = new TestReplicas(folder);
    leader = replicas.leader();
    leader.run(put("a", "old"), put("b", "old"));
  }

  private static TestOperation clientRead(Lane lane, Function<Tx, Object> body) {
    return new TestOperation(Mode.READ, lane, body) {
      @Override
      public boolean is(OperationTrait trait) { return trait == OperationTrait.OF_CLIENT; }
    };
  }

  private static TestOperation clientGet(String key, Lane lane) {
    return clientRead(lane, tx -> text(tx.get(bytes(key))));
  }

  private void hold(TestOperation write) {
    replicas.clock.stop();
    leader.submit(write);
    replicas.loop.elapse(5);
  }

  @Test
  void aReadOfAnotherKeyWaitsForNoTimestamp() {
    TestOperation write = put("a", "new");
    hold(write);
    TestOperation other = clientGet("b", null);
    TestOperation same = clientGet("a", null);
    leader.submit(put("c", "later"), same, other);
    replicas.loop.elapse(5);
    assertTrue(other.isDone());
    assertEquals("old", other.result);
    assertFalse(same.isDone() || write.isDone());
    replicas.clock.goOn();
    replicas.loop.until(same::isDone);
    assertEquals("new", same.result);
  }

  @Test
  void aReadDoesNotOvertakeAWriteOfItsLane() {
    hold(put("a", "new"));
    Lane lane = new Lane();
    TestOperation read = clientGet("b", lane);
    leader.submit(new TestOperation(Mode.WRITE, lane, tx -> {
      tx.put(bytes("b"), bytes("mine"));
      return "OK";
    }), read);
    replicas.loop.elapse(5);
    replicas.clock.goOn();
    replicas.loop.until(read::isDone);
    assertEquals("mine", read.result);
  }

  @Test
  void aReadOfACounterWaitsForTheBatchThatChangedIt() {
    hold(increment("n", null));
    TestOperation count = clientRead(null, tx -> tx.region().counter(0));
    leader.submit(count);
    replicas.loop.elapse(5);
    assertFalse(count.isDone());
  }

  @Test
  void waitsForATimestampEndAndTheBatchStillCommitsOnce() {
    TestOperation write = increment("n", new RequestId(7, 1, false));
    hold(write);
    TestOperation behind = put("a", "never");
    TestOperation reader = clientGet("n", null);
    leader.submit(behind, reader);
    replicas.loop.elapse(9_000);
    assertFalse(write.isDone());
    replicas.loop.elapse(1_100);
    assertInstanceOf(RegionFailure.Unknown.class, write.failure);
    assertInstanceOf(RegionFailure.Unavailable.class, behind.failure);
    assertInstanceOf(RegionFailure.Unavailable.class, reader.failure);
    replicas.clock.goOn();
    TestOperation again = increment("n", new RequestId(7, 1, true));
    TestOperation after = get("a");
    leader.run(again, after);
    assertEquals("1", again.result);
    assertEquals("old", after.result);
  }

  @Test
  void anOperationThatWaitsToRunAloneIsRefusedTooAndReadsGoOn() {
    TestOperation alone = new TestOperation(Mode.EXCLUSIVE, null, _ -> "OK");
    replicas.others(leader).forEach(follower -> follower.disksPaused = true);
    leader.submit(put("a", "stuck"), alone);
    replicas.loop.elapse(31_000);
    assertInstanceOf(RegionFailure.Unavailable.class, alone.failure);
    TestOperation read = clientGet("b", null);
    leader.run(read);
    assertEquals("old", read.result);
  }

  @Test
  void waitsForStalledFollowersEndAndALaterCommitIsStillAnnounced() {
    replicas.others(leader).forEach(follower -> follower.disksPaused = true);
    AtomicBoolean announced = new AtomicBoolean();
    TestOperation write = new TestOperation(Mode.WRITE, null, tx -> {
      tx.put(bytes("a"), bytes("new"));
      tx.execution().afterCommit(() -> announced.set(true));
      return "OK";
    });
    leader.submit(write);
    replicas.loop.elapse(29_000);
    assertNull(write.failure);
    replicas.loop.elapse(1_100);
    assertInstanceOf(RegionFailure.Unknown.class, write.failure);
    assertFalse(announced.get());
    replicas.others(leader).forEach(follower -> follower.disksPaused = false);
    replicas.loop.until(announced::get);
  }

  @Test
  void afterALeaderResignsAnotherOneServes() {
    leader.disksPaused = true;
    leader.group.resign();
    TestOperation read = get("a");
    replicas.leader(replicas.others(leader)).run(read);
    assertEquals("old", read.result);
  }

  @Test
  void aStuckRangeDeletionIsUnknownAndItsLaneIsRefusedAndRunsAgainLater() {
    Lane lane = new Lane();
    TestOperation alone = new TestOperation(Mode.EXCLUSIVE, lane, tx -> {
      tx.region().deleteRange(KeyRange.prefix(bytes("a")));
      return "OK";
    });
    TestOperation behind = clientGet("b", lane);
    replicas.others(leader).forEach(follower -> follower.disksPaused = true);
    leader.submit(alone, behind);
    replicas.loop.elapse(31_000);
    assertInstanceOf(RegionFailure.Unknown.class, alone.failure);
    assertInstanceOf(RegionFailure.Unavailable.class, behind.failure);

    replicas.others(leader).forEach(follower -> follower.disksPaused = false);
    TestOperation deleted = clientGet("a", lane);
    TestOperation kept = clientGet("b", lane);
    leader.run(deleted, kept);
    assertNull(deleted.failure);
    assertNull(deleted.result);
    assertEquals("old", kept.result);
  }

  @Test
  void aReadThatIsSentAgainWaitsBehindTheBatchBecauseItMayHaveToBeRemembered() {
    hold(put("a", "new"));
    TestOperation first = clientGet("b", null).named(new RequestId(7, 1, false));
    TestOperation again = clientGet("b", null).named(new RequestId(8, 1, true));
    leader.submit(first, again);
    replicas.loop.elapse(5);
    assertTrue(first.isDone());
    assertFalse(again.isDone());
    replicas.clock.goOn();
    replicas.loop.until(again::isDone);
    assertEquals("old", again.result);
  }
}
