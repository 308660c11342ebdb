package io.vertikv.txn.region.execute;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.Effects;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.region.JointPart;
import io.vertikv.txn.region.LeaderLogs;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader between its vote for a joint commit and the verdict, with calls that come late. */
class JointVotesTest {
  private TestReplicas replicas;
  private TestReplica leader;
  private final TestOperation check = new TestOperation(Mode.READ, null, _ -> "OK");

  /** Writes the unit "k". */
  private final class Part implements JointPart {
    final TransactionId id = new TransactionId(replicas.loop.wallMillis(), 1);
    boolean isLogged;
    boolean mayForget;

    @Override
    public byte[] recordKey() { return new SingleKeys().record(bytes("k"), id.toByteArray()); }

    @Override
    public TransactionRecord prepared() {
      return TransactionRecord.prepared(bytes("elsewhere"), List.of(), List.of(new Held(bytes("k"), true)),
          Effects.NONE);
    }

    @Override
    public void logged() { isLogged = true; }

    @Override
    public void giveUp() {}

    @Override
    public void closed() {}

    @Override
    public boolean mayForget() { return mayForget; }

    @Override
    public void forgotten() {}

    @Override
    public void hurry() {}

    @Override
    public boolean isHurried() { return false; }
  }

  @BeforeEach
  void elect(@TempDir Path folder) throws IOException {
    replicas = new TestReplicas(folder);
    leader = replicas.leader();
    leader.run(put("k", "old"));
    replicas.loop.elapse(100);
  }

  private long vote() { return leader.region.prepare(check, () -> 0, true).leastTs(); }

  private void resign() {
    leader.group.resign();
    leader.group.pump();
    replicas.loop.until(() -> !leader.serves());
  }

  private void assertNothingIsWritten() {
    TestOperation read = get("k");
    replicas.leader().run(read);
    assertEquals("old", read.result);
  }

  @Test
  void aLeaderThatStepsDownAfterItsVoteSaysSoAndProposesNothing() {
    long commitTs = vote();
    resign();
    assertInstanceOf(RegionFailure.NotLeader.class, check.failure);
    TestOperation writes = put("k", "new");
    leader.region.propose(writes, commitTs, new Part());
    leader.region.abort();
    assertThrows(IllegalStateException.class, () -> leader.region.commit(writes, commitTs, null));
    assertEquals(0, writes.runs);
    assertNothingIsWritten();
  }

  @Test
  void theVerdictOfAnotherCommitNeitherConfirmsAPartNorPutsItInDoubt() {
    Part part = new Part();
    TestOperation writes = put("k", "new");
    leader.region.propose(writes, vote(), part);
    replicas.loop.until(() -> part.isLogged);
    long term = leader.group.term();
    leader.region.confirm(new Part());
    leader.region.doubt(new Part());
    replicas.loop.elapse(10);
    assertFalse(writes.isDone());
    assertFalse(leader.region.runner().nothingRuns());
    assertEquals(term, leader.group.term());

    leader.region.confirm(part);
    replicas.loop.until(writes::isDone);
    assertNull(writes.failure);
    assertTrue(leader.region.runner().nothingRuns());
  }

  @Test
  void aVoteHoldsBackSplitsAndTheResolvedTimestamp() {
    LeaderLogs logs = leader.region.newLogs(_ -> {});
    vote();
    long ts = replicas.clock.next();
    assertFalse(leader.region.runner().nothingRuns());
    assertTrue(leader.region.runner().hasWaitingWork());
    assertTrue(logs.resolve(ts) < ts);
    leader.region.abort();
    assertEquals(ts, logs.resolve(ts));
    assertNothingIsWritten();
  }

  @Test
  void aLeaderWithoutTimestampsDoesNotVote() {
    replicas.clock.stop();
    assertNull(leader.region.prepare(check, () -> 0, true));
    assertEquals(0, check.runs);
  }

  @Test
  void aLeaderThatIsAboutToMoveStaysIfItsTermEndsFirst() {
    List<String> closed = new ArrayList<>();
    leader.region.reconfiguration().closeWhenQuiet(() -> closed.add("closed"));
    leader.region.end();
    replicas.loop.elapse(10);
    assertEquals(List.of(), closed);
  }

  @Test
  void aPartThatIsNotInTheLogYetIsNotTakenForLogged() {
    Part part = new Part();
    long commitIndex = leader.group.commitIndex();
    TestOperation writes = new TestOperation(Mode.WRITE, null,
        _ -> leader.region.runner().jointParts().committedUpTo(commitIndex));
    leader.region.propose(writes, vote(), part);
    assertEquals(commitIndex, writes.result);
    assertFalse(part.isLogged);
  }

  @Test
  void aBatchThatIsProposedAgainForgetsAPartOnce() {
    Part part = new Part();
    long commitTs = vote();
    leader.region.propose(put("k", "new"), commitTs, part);
    replicas.loop.until(() -> part.isLogged);
    leader.region.confirm(part);
    part.mayForget = true;
    List<Long> forgotten = new ArrayList<>();
    for (int attempt = 0; attempt < 2; attempt++) leader.region.runner().jointParts().addForgettable(forgotten);
    assertEquals(List.of(commitTs), forgotten);
  }
}
