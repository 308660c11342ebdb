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
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.host.RaftRegion;
import io.vertikv.placement.operator.Step;
import io.vertikv.raft.message.AppendAccepted;
import io.vertikv.raft.message.AppendRequest;
import io.vertikv.raft.message.HeartbeatReply;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.txn.region.Freshness;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A region with three voters: what its replicas owe each other and those who ask. */
class ReplicatedRegionTest {
  /** The lease is over; the leader has not noticed that nobody answers. */
  private static final long FIVE_SECONDS_NANOS = 5_000_000_000L;
  private static final long LEASE_OVER_MILLIS = 950;
  /** A heartbeat has told the followers what is committed. */
  private static final long EVERYBODY_KNOWS_MILLIS = 150;
  private static final long STREAM = 77;

  @TempDir
  Path folder;
  private TestReplicas replicas;
  private TestReplica leader;

  @BeforeEach
  void elect() throws IOException {
    replicas = new TestReplicas(folder);
    leader = replicas.leader();
    leader.run(put("a", "old"));
    replicas.loop.elapse(EVERYBODY_KNOWS_MILLIS);
  }

  private TestReplica follower() { return replicas.others(leader).getFirst(); }

  private static RequestId request(long sequence) { return new RequestId(STREAM, sequence, false); }

  private static RequestId again(long sequence) { return new RequestId(STREAM, sequence, true); }

  private static TestOperation counter() { return new TestOperation(Mode.READ, null, tx -> tx.region().counter(0)); }

  // ---- R9

  @Test
  void aReadUnderTheLeaseAsksNobody() {
    TestOperation read = get("a");
    replicas.cutOff(leader);
    leader.run(read);
    assertEquals("old", read.result);
  }

  @Test
  void aReadOfSettingsWaitsForTheirCommit() {
    replicas.cutOff(leader);
    leader.submit(new TestOperation(Mode.EXCLUSIVE, null, tx -> {
      tx.region().settle(tx.region().settings().changedTo(Bytes.utf8("new")));
      return "OK";
    }));
    replicas.loop.elapse(5);
    TestOperation read = new TestOperation(Mode.READ, null, tx -> "number " + tx.region().settings().number());
    leader.submit(read);
    replicas.loop.elapse(5);
    assertEquals("number 1", read.result, "it has run");
    assertFalse(read.isDone());
    replicas.heal();
    replicas.loop.until(read::isDone);
    assertNull(read.failure);
  }

  /** The first one could run again at the next leader, and write there, after the second has been answered. */
  @Test
  void requestsThatWriteNothingAreAnsweredInTheirOrder() {
    replicas.cutOff(leader);
    TestOperation first = new TestOperation(Mode.WRITE, null, tx -> text(tx.get(bytes("b")))).named(request(1));
    TestOperation second = new TestOperation(Mode.WRITE, null, tx -> text(tx.get(bytes("a")))).named(request(2));
    for (TestOperation each : List.of(put("b", "pending"), first, second)) {
      leader.submit(each);
      replicas.loop.elapse(5);
    }
    assertEquals("old", second.result, "it has run");
    assertFalse(second.isDone());
    replicas.heal();
    replicas.loop.until(second::isDone);
    assertTrue(first.isDone());
    assertNull(second.failure);
  }

  @Test
  void readsWithoutALeaseWaitForOneRoundTogether() {
    replicas.cutOff(leader);
    replicas.loop.elapse(LEASE_OVER_MILLIS);
    replicas.heal();
    assertFalse(leader.group.leaseValid());
    TestOperation read = get("a");
    TestOperation nothing = new TestOperation(Mode.WRITE, null, tx -> "wrote nothing");
    leader.run(read, nothing);
    assertEquals("old", read.result);
    assertNull(nothing.failure);
  }

  @Test
  void aReadWhoseLeaseEndedIsNotToldAndTriedElsewhere() {
    replicas.cutOff(leader);
    replicas.loop.elapse(LEASE_OVER_MILLIS);
    assertTrue(leader.serves());
    TestOperation read = get("a");
    leader.submit(read);
    replicas.loop.elapse(10);
    assertEquals("old", read.result, "it has run");
    assertFalse(read.isDone());
    TestReplica next = replicas.leader(replicas.others(leader));
    next.run(put("a", "new"));
    replicas.heal();
    replicas.loop.until(read::isDone);
    assertInstanceOf(RegionFailure.NotLeader.class, read.failure);
  }

  /** The write was on its way before the read ran, so that it is committed in the end says nothing about that moment. */
  @Test
  void aReadOfAnEarlierPendingWriteIsNotProvenByItsCommit() {
    leader.asleep = true;
    replicas.holds = message -> message.message() instanceof AppendAccepted;
    TestOperation write = put("a", "pending");
    leader.submit(write);
    replicas.loop.elapse(5);
    replicas.cutOff(leader);
    replicas.holds = message -> message.message() instanceof AppendAccepted && message.toPeer() == leader.store;
    TestReplica next = replicas.leader(replicas.others(leader));
    next.run(put("a", "newer"));
    TestOperation stale = get("a");
    leader.submit(stale);
    replicas.loop.elapse(5);
    assertEquals("pending", stale.result, "it has run");
    replicas.release();
    replicas.loop.elapse(5);
    assertTrue(write.isDone() && write.failure == null, "it is committed, at both");
    assertFalse(stale.isDone(), "\"newer\" was acknowledged before it was asked for");
    leader.asleep = false;
    replicas.heal();
    replicas.loop.until(stale::isDone);
    assertInstanceOf(RegionFailure.NotLeader.class, stale.failure);
  }

  /** The answer to the read could be lost with the leader; asked again, the next one would show what was written behind it. */
  @Test
  void nobodyHearsOfAWriteBeforeTheReadAheadOfIt() {
    loseLease();
    TestOperation read = get("a");
    TestOperation write = put("a", "new");
    leader.submit(read);
    replicas.loop.elapse(0);
    assertFalse(read.isDone(), "there is no proof");
    leader.submit(write);
    replicas.loop.until(write::isDone);
    assertTrue(read.isDone());
    assertNull(read.failure);
    assertEquals("old", read.result);
  }

  /** The read rests on the first write; both are committed at once, and that of the second proves the read. */
  @Test
  void aReadOfAPendingWriteIsToldBeforeTheWriteBehindIt() {
    loseLease();
    replicas.holds = message -> isAnswer(message) || message.message() instanceof AppendAccepted;
    List<String> told = new ArrayList<>();
    leader.submit(telling("first write", told, put("a", "pending")));
    replicas.loop.elapse(5);
    leader.submit(telling("read", told, get("a")));
    replicas.loop.elapse(5);
    leader.submit(telling("second write", told, put("a", "new")));
    replicas.loop.elapse(5);
    assertEquals(List.of(), told);
    replicas.releaseLast(message -> message.message() instanceof AppendAccepted);
    replicas.loop.elapse(5);
    assertEquals(List.of("first write", "read", "second write"), told);
  }

  /** Followers follow, and do not answer whether they do. */
  private void loseLease() {
    replicas.cutOff(leader);
    replicas.loop.elapse(LEASE_OVER_MILLIS);
    replicas.holds = ReplicatedRegionTest::isAnswer;
    replicas.heal();
    assertFalse(leader.group.leaseValid());
  }

  private static boolean isAnswer(GroupMessage message) { return message.message() instanceof HeartbeatReply; }

  private static TestOperation telling(String name, List<String> told, TestOperation operation) {
    return new TestOperation(operation.mode(), null, tx -> {
      operation.run(tx);
      return operation.result;
    }) {
      @Override
      public void completed() {
        super.completed();
        told.add(name);
      }
    };
  }

  // ---- roles

  @Test
  void aFollowerSaysWhoLeads() {
    TestOperation write = put("a", "x");
    follower().run(write);
    assertEquals(new RegionFailure.NotLeader(leader.store), write.failure);
  }

  @Test
  void whoIsRefusedMaySubmitAgainAtOnce() {
    TestReplica refusing = follower();
    TestOperation again = put("a", "y");
    TestOperation write = new TestOperation(Mode.WRITE, null, tx -> "never") {
      @Override
      public void failed(RegionFailure why) {
        super.failed(why);
        refusing.submit(again);
      }
    };
    refusing.run(write);
    assertFalse(again.isDone(), "it has its own turn");
    replicas.loop.until(again::isDone);
    assertInstanceOf(RegionFailure.NotLeader.class, again.failure);
  }

  @Test
  void withoutALeaderAnOperationWaitsButNotForever() {
    TestReplica left = follower();
    replicas.cutOff(left);
    replicas.loop.until(() -> left.group.leader() == 0);
    TestOperation write = put("a", "x");
    left.submit(write);
    replicas.loop.elapse(1_500);
    assertFalse(write.isDone());
    replicas.loop.elapse(1_000);
    assertInstanceOf(RegionFailure.Unavailable.class, write.failure);
  }

  @Test
  void aLeaderWithoutATimestampWaits() {
    replicas.clock.stop();
    TestOperation write = put("a", "x");
    leader.submit(write);
    replicas.loop.elapse(300);
    assertFalse(write.isDone());
    assertEquals(1, replicas.clock.waiting(), "one question, however often it looks");
    replicas.clock.goOn();
    replicas.loop.until(write::isDone);
    assertNull(write.failure);
  }

  @Test
  void aNewLeaderServesOnlyWithATimestamp() {
    replicas.clock.stop();
    leader.crash();
    replicas.loop.until(() -> replicas.others(leader).stream().anyMatch(each -> each.group.leads()));
    replicas.loop.elapse(500);
    assertTrue(replicas.others(leader).stream().noneMatch(TestReplica::serves));
    replicas.clock.goOn();
    replicas.leader(replicas.others(leader));
  }

  @Test
  void leadershipIsHandedOverBetweenTwoWrites() {
    TestReplica next = follower();
    TestOperation before = put("a", "before");
    leader.submit(before);
    replicas.loop.elapse(0);
    assertTrue(leader.region.reconfiguration().transferLeader(next.store));
    TestOperation after = put("a", "after");
    leader.run(after);
    assertNull(before.failure);
    assertEquals(new RegionFailure.NotLeader(next.store), after.failure);
    replicas.loop.until(next::serves);
    TestOperation read = get("a");
    next.run(read);
    assertEquals("before", read.result);
  }

  @Test
  void anOrderOfPlacementHandsNoLeadershipToAStalledStoreWhoseReplicaKeepsUp() {
    TestReplica next = follower();
    Set<Long> stalled = new HashSet<>(Set.of(next.store));
    RaftRegion placed = new RaftRegion(leader.region::region, leader.group, null,
        leader.region.reconfiguration()::transferLeader,
        store -> !stalled.contains(store), null, null, null, null);
    placed.obey(new Step.TransferLeader(next.store));
    TestOperation write = put("a", "x");
    leader.run(write);
    assertNull(write.failure);
    assertTrue(leader.serves());
    stalled.clear();
    placed.obey(new Step.TransferLeader(next.store));
    replicas.loop.until(next::serves);
  }

  @Test
  void aTransferThatFailsLetsWaitingOperationsRunHere() {
    TestReplica dead = follower();
    dead.crash();
    assertTrue(leader.region.reconfiguration().transferLeader(dead.store));
    TestOperation write = put("a", "x");
    leader.submit(write);
    replicas.loop.elapse(500);
    assertFalse(write.isDone());
    replicas.loop.elapse(1_000);
    assertTrue(write.isDone(), "Raft has given the transfer up after an election timeout");
    assertNull(write.failure);
    assertFalse(leader.region.reconfiguration().transferLeader(leader.store));
  }

  // ---- reads of a replica

  @Test
  void aReadThatBreaksItsReplicaIsSentElsewhere() {
    List<Runnable> jobs = new ArrayList<>();
    follower().holdWorkers(jobs);
    TestOperation read = get("a");
    follower().region.reads().read(read, Freshness.STALE);
    replicas.loop.until(() -> !jobs.isEmpty());
    follower().engine.close();
    replicas.loop.execute(jobs.getFirst());
    assertThrows(IllegalStateException.class, () -> replicas.loop.elapse(1));
    replicas.loop.elapse(1);
    assertInstanceOf(RegionFailure.NotLeader.class, read.failure);
  }

  @Test
  void aFollowersReadSeesWhatWasAcknowledged() {
    replicas.holds = message -> message.toPeer() == follower().store && message.message() instanceof AppendRequest;
    leader.run(put("a", "new"));
    TestOperation stale = get("a");
    TestOperation fresh = get("a");
    follower().region.reads().read(stale, Freshness.STALE);
    follower().region.reads().read(fresh, Freshness.LINEARIZABLE);
    replicas.loop.until(stale::isDone);
    assertEquals("old", stale.result);
    replicas.loop.elapse(50);
    assertFalse(fresh.isDone());
    replicas.release();
    replicas.loop.until(fresh::isDone);
    assertEquals("new", fresh.result);
  }

  @Test
  void aReplicaThatReachesNoLeaderReadsNothingFresh() {
    TestReplica left = follower();
    replicas.cutOff(left);
    replicas.loop.until(() -> left.group.leader() == 0);
    TestOperation read = get("a");
    left.region.reads().read(read, Freshness.LINEARIZABLE);
    replicas.loop.until(read::isDone);
    assertEquals(new RegionFailure.NotLeader(0), read.failure);
  }

  @Test
  void aCutOffFollowerAnswersWhatMayBeOldAndNothingElse() {
    TestReplica left = follower();
    replicas.cutOff(left);
    leader.run(put("a", "new"));
    replicas.loop.until(() -> left.group.leader() == 0);
    TestOperation old = get("a");
    left.region.reads().read(old, Long.MAX_VALUE);
    replicas.loop.until(old::isDone);
    assertEquals("old", old.result);
    TestOperation unproven = get("a");
    left.region.reads().read(unproven, 1);
    replicas.loop.until(unproven::isDone);
    assertEquals(new RegionFailure.NotLeader(0), unproven.failure);
  }

  @Test
  void oneProofServesTheReadsThatMayBeAsOldAsIt() {
    TestReplica left = follower();
    TestOperation fresh = get("a");
    left.region.reads().read(fresh, FIVE_SECONDS_NANOS);
    replicas.loop.until(fresh::isDone);
    assertEquals("old", fresh.result, "asked the leader: there was no proof yet");
    replicas.cutOff(left);
    leader.run(put("a", "new"));
    replicas.loop.elapse(3_000);
    TestOperation recent = get("a");
    left.region.reads().read(recent, FIVE_SECONDS_NANOS);
    replicas.loop.until(recent::isDone);
    assertEquals("old", recent.result);
    replicas.loop.elapse(2_500);
    TestOperation late = get("a");
    left.region.reads().read(late, FIVE_SECONDS_NANOS);
    replicas.loop.until(late::isDone);
    assertEquals(new RegionFailure.NotLeader(0), late.failure);
  }

  @Test
  void aLeaderReadsItsOwnCommittedWritesHere() {
    leader.run(increment("n", null));
    TestOperation read = counter();
    leader.region.reads().read(read, Freshness.LINEARIZABLE);
    replicas.loop.until(read::isDone);
    assertEquals(1L, read.result);
  }

  // ---- once

  /** Leadership is lost while the write is on its way: it reached the others, their answers did not come back. */
  private TestOperation loseLeaderAfterReplication(TestOperation write) {
    replicas.holds = message -> message.message() instanceof AppendAccepted;
    leader.submit(write);
    replicas.loop.elapse(5);
    replicas.cutOff(leader);
    replicas.holds = message -> false;
    replicas.loop.until(write::isDone);
    return write;
  }

  @Test
  void aWriteInDoubtIsNotDoneAgainByTheNextLeader() {
    TestOperation first = loseLeaderAfterReplication(increment("n", request(1)));
    assertInstanceOf(RegionFailure.Unknown.class, first.failure);
    TestReplica next = replicas.leader(replicas.others(leader));
    TestOperation repeated = increment("n", again(1));
    TestOperation read = get("n");
    TestOperation count = counter();
    next.run(repeated, read, count);
    assertTrue(repeated.recalled);
    assertEquals(0, repeated.runs);
    assertEquals("1", repeated.result);
    assertEquals("1", read.result);
    assertEquals(1L, count.result);
  }

  @Test
  void aWriteThatWasLostWithItsLeaderIsDoneByTheNext() {
    leader.run(increment("n", request(1)));
    replicas.cutOff(leader);
    TestOperation lost = increment("n", request(2));
    leader.submit(lost);
    replicas.loop.until(lost::isDone);
    assertInstanceOf(RegionFailure.Unknown.class, lost.failure);
    TestReplica next = replicas.leader(replicas.others(leader));
    TestOperation later = increment("n", request(3));
    TestOperation repeated = increment("n", again(2));
    next.run(later, repeated);
    assertFalse(repeated.recalled, "it is below the highest, and never came");
    assertEquals("3", repeated.result);
    replicas.heal();
    TestOperation old = get("n");
    leader.region.reads().read(old, Freshness.LINEARIZABLE);
    replicas.loop.until(old::isDone);
  }

  @Test
  void twoCopiesOfARequestAreOneWrite() {
    TestOperation first = increment("n", request(1));
    TestOperation second = increment("n", again(1));
    leader.run(first, second);
    assertFalse(first.recalled);
    assertTrue(second.recalled);
    TestOperation third = increment("n", again(1));
    leader.run(third);
    assertEquals("1", third.result);
    assertEquals(1, first.runs + second.runs + third.runs);
  }

  private static TestOperation delete(String key) {
    return new TestOperation(Mode.WRITE, null, tx -> {
      boolean there = tx.get(bytes(key)) != null;
      if (there) tx.delete(bytes(key));
      return there ? "1" : "0";
    });
  }

  /** DEL x, SET x 1: the answers to both are lost, and both are sent again. */
  @Test
  void oneThatHadNothingToDoDoesNotUndoWhatFollowedIt() {
    leader.run(delete("x").named(request(1)));
    leader.run(put("x", "1").named(request(2)));
    replicas.cutOff(leader);
    TestReplica next = replicas.leader(replicas.others(leader));
    TestOperation deletes = delete("x").named(again(1));
    TestOperation read = get("x");
    next.run(deletes, put("x", "1").named(again(2)), read);
    assertEquals("0", deletes.result);
    assertEquals("1", read.result);
  }

  /** There was no room for a SET, and the DEL behind it found nothing. Nobody has written since, and there is room again. */
  @Test
  void whatWasRefusedIsNotDoneBehindWhatFoundNothingToDo() {
    leader.run(delete("x").named(request(2)).behind(request(1)));
    TestOperation set = put("x", "1").named(again(1));
    TestOperation delete = delete("x").named(again(2));
    TestOperation read = get("x");
    leader.run(set, delete, read);
    assertInstanceOf(RegionFailure.Unknown.class, set.failure);
    assertEquals("0", delete.result);
    assertNull(read.result);
  }

  /** Both are in one batch that changes nothing; repeated alone, the first would bring back what the second deleted. */
  @Test
  void aWriteThatWasTakenBackInItsBatchIsRememberedToo() {
    leader.run(get("x"));
    TestOperation delete = new TestOperation(Mode.WRITE, null, tx -> {
      tx.delete(bytes("x"));
      return "deleted";
    });
    TestOperation create = put("x", "1").named(request(1));
    leader.run(create, delete);
    replicas.cutOff(leader);
    TestReplica next = replicas.leader(replicas.others(leader));
    TestOperation repeated = put("x", "1").named(again(1));
    TestOperation read = get("x");
    next.run(repeated, read);
    assertTrue(repeated.recalled);
    assertNull(read.result);
  }

  @Test
  void anAnswerTooLargeToKeepIsNotGuessed() {
    TestOperation large = new TestOperation(Mode.WRITE, null, tx -> {
      tx.put(bytes("x"), bytes("1"));
      return "x".repeat(RegionConfig.OUTCOME_BYTES_MAX + 1);
    }).named(request(1));
    TestOperation repeated = put("x", "2").named(again(1));
    leader.run(large, repeated);
    assertNull(large.failure);
    assertTrue(assertInstanceOf(RegionFailure.Unknown.class, repeated.failure).reason().contains("too large"));
  }

  @Test
  void anOperationThatCannotTellItsOutcomeIsUndone() {
    TestOperation mute = new TestOperation(Mode.WRITE, null, tx -> {
      tx.put(bytes("x"), bytes("1"));
      return null;
    }) {
      @Override
      public byte[] outcome() { throw new IllegalStateException("on purpose"); }
    };
    TestOperation read = get("x");
    leader.run(mute.named(request(1)), read);
    assertInstanceOf(RegionFailure.Defect.class, mute.failure);
    assertNull(read.result);
  }

  /** Each follows the other through the log and none is lost, done twice or told wrongly. */
  @Test
  void incrementsInDoubtCountOnceOverManyLeaders() {
    int acknowledged = 0;
    for (int sequence = 1; sequence <= 12; sequence++) {
      TestReplica now = replicas.leader();
      TestOperation increment = increment("n", request(sequence));
      // Sometimes before anybody heard of it, sometimes after all did.
      int cutAfterMillis = sequence % 4;
      now.submit(increment);
      replicas.loop.elapse(cutAfterMillis);
      replicas.cutOff(now);
      TestReplica next = replicas.leader(replicas.others(now));
      TestOperation repeated = increment("n", again(sequence));
      next.run(repeated);
      assertNull(repeated.failure);
      acknowledged++;
      assertEquals(String.valueOf(acknowledged), repeated.result);
      if (increment.isDone() && increment.failure == null) assertEquals(repeated.result, increment.result);
      replicas.heal();
      replicas.loop.until(() -> !now.group.leads());
    }
  }

  /** A worker's leadership was lost and won again before it came back: what it computed is void. */
  @Test
  void whatAWorkerBringsFromAnEarlierReignIsRefused() {
    List<Runnable> late = new ArrayList<>();
    leader.holdWorkers(late);
    TestOperation flush = new TestOperation(Mode.EXCLUSIVE, new Lane(), tx -> {
      tx.region().deleteRange(KeyRange.prefix(bytes("a")));
      return "OK";
    });
    leader.submit(flush);
    replicas.loop.elapse(20);
    replicas.cutOff(leader);
    replicas.leader(replicas.others(leader)).run(put("a", "new"));
    replicas.heal();
    replicas.loop.until(() -> !leader.group.leads() && leader.group.leader() != 0);
    TestReplica interim = replicas.leader();
    replicas.loop.elapse(EVERYBODY_KNOWS_MILLIS);
    assertTrue(interim.region.reconfiguration().transferLeader(leader.store));
    replicas.loop.until(leader::serves);
    TestOperation behind = get("a");
    leader.submit(behind);
    replicas.loop.elapse(20);
    assertFalse(flush.isDone() || behind.isDone());
    leader.releaseWorkers();
    late.forEach(Runnable::run);
    replicas.loop.until(behind::isDone);
    assertInstanceOf(RegionFailure.NotLeader.class, flush.failure);
    assertEquals("new", behind.result);
  }

  @Test
  void aRestartRemembersRequests() throws IOException {
    leader.run(increment("n", request(1)), increment("n", request(2)));
    for (long store = 1; store <= TestReplicas.COUNT; store++) replicas.replica(store).crash();
    for (long store = 1; store <= TestReplicas.COUNT; store++) replicas.replica(store).start();
    TestReplica next = replicas.leader();
    TestOperation repeated = increment("n", again(1));
    next.run(repeated);
    assertTrue(repeated.recalled);
    assertEquals("1", repeated.result);
  }

  // ---- snapshots

  @Test
  void aReplicaThatWasAwayForLongTakesASnapshotAndCanLead() {
    TestReplica away = follower();
    replicas.cutOff(away);
    leader.run(increment("n", request(1)), new TestOperation(Mode.WRITE, null, tx -> {
      tx.remind(bytes("n"), 0, 5);
      return null;
    }));
    for (int i = 0; i < 20; i++) leader.run(put("k" + i, "v" + i));
    replicas.loop.elapse(100);
    for (TestReplica each : replicas.others(away)) each.compact();
    replicas.loop.elapse(100);
    replicas.heal();
    replicas.loop.until(() -> away.group.leader() == leader.store);
    TestOperation waiting = get("k19");
    away.region.reads().read(waiting, Freshness.LINEARIZABLE);
    replicas.loop.until(waiting::isDone);
    assertEquals("v19", waiting.result, "it waited for the snapshot");
    TestOperation here = get("k19");
    replicas.loop.until(() -> away.group.status().appliedIndex() >= leader.group.commitIndex());
    away.region.reads().read(here, Freshness.STALE);
    replicas.loop.until(here::isDone);
    assertEquals("v19", here.result);
    assertTrue(leader.region.reconfiguration().transferLeader(away.store));
    replicas.loop.until(away::serves);
    assertItIsAllThere(away);
  }

  @Test
  void aReplicaWhoseStateIsReplacedIsLeftAlone() throws IOException {
    replicas = new TestReplicas(folder.resolve("with-history"), 60_000);
    leader = replicas.leader();
    leader.run(put("a", "older"));
    leader.run(put("a", "old"));
    replicas.loop.elapse(60_000 + EVERYBODY_KNOWS_MILLIS);
    TestReplica idle = follower();
    boolean[] quiet = new boolean[1];
    idle.disksPaused = true;
    idle.region.applied().collectGarbage();
    idle.region.suspend(() -> quiet[0] = true);
    replicas.loop.elapse(10);
    assertFalse(quiet[0], "garbage is still on its way to the engine");
    idle.disksPaused = false;
    TestOperation read = get("a");
    idle.region.reads().read(read, Freshness.STALE);
    idle.region.applied().collectGarbage();
    replicas.loop.elapse(10);
    assertTrue(quiet[0]);
    assertInstanceOf(RegionFailure.Unavailable.class, read.failure);
    idle.region.applied().resume();
    TestOperation later = get("a");
    idle.region.reads().read(later, Freshness.STALE);
    replicas.loop.until(later::isDone);
    assertEquals("old", later.result);
  }

  private static void assertItIsAllThere(TestReplica restored) {
    TestOperation count = counter();
    TestOperation repeated = increment("n", again(1));
    TestOperation due = new TestOperation(Mode.READ, null, tx -> {
      try (var reminders = tx.region().due(0, new byte[0], 10)) {
        return reminders.next() ? TestOperation.text(reminders.key()) : null;
      }
    });
    restored.run(count, repeated, due);
    assertEquals(1L, count.result);
    assertTrue(repeated.recalled);
    assertEquals("n", due.result);
  }
}
