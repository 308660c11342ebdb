package io.vertikv.txn.region.wait;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operations that wait until so many of a region's three stores have what was committed. */
class ReplicationWaitersTest {
  private static final long A_WHILE_MILLIS = 300;
  private static final long LEASE_OVER_MILLIS = 950;

  @TempDir
  Path folder;
  private TestReplicas replicas;
  private TestReplica leader;
  private TestReplica away;

  @BeforeEach
  void elect() throws IOException {
    replicas = new TestReplicas(folder);
    leader = replicas.leader();
    away = replicas.others(leader).getFirst();
  }

  private static final class Copies extends TestOperation {
    final Waiter place;

    private Copies(Waiter place, int wanted) {
      super(Mode.READ, null, tx -> LeaderDuties.of(tx).copies(place, bytes("a"), wanted).size());
      this.place = place;
    }

    static Copies wanted(int wanted) { return new Copies(new Waiter(), wanted); }
  }

  @Test
  void whoWantsAllWaitsForTheLastAndForNoLaterWrite() {
    leader.run(put("a", "1"));
    Copies all = Copies.wanted(3);
    leader.run(all);
    assertEquals(3, all.result);
    replicas.cutOff(away);
    leader.run(put("a", "2"));
    Copies two = Copies.wanted(2);
    leader.run(two);
    assertEquals(2, two.result);
    Copies late = Copies.wanted(3);
    leader.submit(late);
    replicas.loop.elapse(A_WHILE_MILLIS);
    assertFalse(late.isDone());
    replicas.heal();
    replicas.loop.until(late::isDone);
    assertEquals(3, late.result);
  }

  @Test
  void whoIsWithdrawnHearsHowManyThereAre() {
    replicas.cutOff(away);
    leader.run(put("a", "1"));
    Copies late = Copies.wanted(4);
    leader.submit(late);
    replicas.loop.elapse(A_WHILE_MILLIS);
    assertFalse(late.isDone());
    replicas.heal();
    replicas.loop.elapse(A_WHILE_MILLIS);
    assertFalse(late.isDone(), "there are three stores");
    late.place.withdraw();
    replicas.loop.until(late::isDone);
    assertEquals(3, late.result);
  }

  @Test
  void aLeaderThatIsNoneAnyMoreTellsNothing() {
    leader.run(put("a", "1"));
    replicas.cutOff(away);
    leader.run(put("a", "2"));
    Copies late = Copies.wanted(3);
    leader.submit(late);
    replicas.loop.elapse(A_WHILE_MILLIS);
    replicas.heal();
    replicas.cutOff(leader);
    replicas.loop.elapse(LEASE_OVER_MILLIS);
    Copies unproven = Copies.wanted(2);
    leader.submit(unproven);
    TestReplica next = replicas.leader(replicas.others(leader));
    next.run(put("a", "3"));
    assertFalse(unproven.isDone() && unproven.failure == null, "its leader did not know of the last write");
    replicas.heal();
    replicas.loop.until(() -> late.isDone() && unproven.isDone());
    assertInstanceOf(RegionFailure.NotLeader.class, late.failure);
    assertInstanceOf(RegionFailure.NotLeader.class, unproven.failure);
    Copies there = Copies.wanted(3);
    next.submit(there);
    replicas.loop.until(there::isDone);
    assertEquals(3, there.result);
  }

  @Test
  void aWaiterThatIsWithdrawnWhenItsCopiesHaveComeIsAnsweredOnce() {
    replicas.cutOff(away);
    leader.run(put("a", "1"));
    Copies late = Copies.wanted(3);
    leader.submit(late);
    replicas.loop.elapse(A_WHILE_MILLIS);
    replicas.heal();
    replicas.loop.until(leader.region.runner()::hasWaitingWork);
    late.place.withdraw();
    replicas.loop.elapse(A_WHILE_MILLIS);
    assertEquals(3, late.result);
    assertEquals(2, late.runs);
  }

  @Test
  void aClientBeyondTheLimitIsRefused() {
    for (int i = 0; i < Waiters.COUNT_MAX; i++) leader.region.submit(Copies.wanted(4));
    Copies last = Copies.wanted(4);
    leader.run(last);
    assertInstanceOf(RegionFailure.Busy.class, last.failure);
  }

  private Copies withdrawn() {
    Copies late = Copies.wanted(4);
    leader.submit(late);
    replicas.loop.elapse(1);
    late.place.withdraw();
    return late;
  }

  @Test
  void aWaiterThatIsWithdrawnTwiceIsAnsweredOnce() {
    Copies late = withdrawn();
    late.place.withdraw();
    replicas.loop.elapse(A_WHILE_MILLIS);
    assertTrue(late.isDone());
    assertEquals(2, late.runs);
  }

  @Test
  void aWaiterThatIsAboutToRunIsRefusedWhenTheLeadershipEnds() {
    Copies late = withdrawn();
    leader.region.end();
    assertInstanceOf(RegionFailure.NotLeader.class, late.failure);
    assertFalse(leader.region.runner().hasWaitingWork());
  }
}
