package io.vertikv.txn.region.lock;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Participant;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The key "k" is reserved for a blocked client. */
class TurnsTest {
  private static final TransactionId TICKET = new TransactionId(1, 1);
  private static final TransactionId LATER_TICKET = new TransactionId(2, 1);

  private TestReplicas replicas;
  private TestReplica leader;

  @BeforeEach
  void takeTheTurn(@TempDir Path folder) throws IOException {
    replicas = TestReplicas.single(folder);
    leader = replicas.leader();
    leader.run(put("k", "1"), put("z", "2"));
    take(TICKET);
  }

  private TestOperation submit(Function<Tx, Object> body) {
    TestOperation operation = new TestOperation(Mode.READ, null, body);
    leader.submit(operation);
    replicas.loop.elapse(1);
    return operation;
  }

  private void take(TransactionId ticket) {
    assertTrue(submit(tx -> {
      if (ticket.equals(TICKET)) LeaderDuties.of(tx).enterTurn(bytes("k"), ticket);
      LeaderDuties.of(tx).takeTurn(bytes("k"), ticket);
      return "OK";
    }).isDone());
  }

  private void pass(TransactionId ticket) {
    submit(tx -> {
      LeaderDuties.of(tx).passTurn(bytes("k"), ticket);
      return "OK";
    });
  }

  private Object isReserved() { return submit(tx -> LeaderDuties.of(tx).isTurnOfAnother(bytes("k"))).result; }

  private TestOperation scan(String start, String end) {
    return submit(tx -> {
      try (Cursor rows = tx.scan(new KeyRange(bytes(start), bytes(end)), Direction.FORWARD)) {
        return rows.next();
      }
    });
  }

  @Test
  void onlyAScanOverTheKeyWaitsForTheTurn() {
    assertTrue(scan("a", "k").isDone());
    assertTrue(scan("l", "").isDone());
    TestOperation over = scan("a", "l");
    assertFalse(over.isDone());
    pass(TICKET);
    assertEquals(true, over.result);
  }

  @Test
  void anotherClientNeitherTakesNorEndsTheTurn() {
    take(LATER_TICKET);
    pass(LATER_TICKET);
    assertEquals(true, submit(tx -> LeaderDuties.of(tx).enterTurn(bytes("k"), TICKET)).result);
  }

  @Test
  void aTurnThatIsTakenAgainLastsFromThen() {
    replicas.loop.elapse(Turns.TURN_MILLIS_MAX - 100);
    take(TICKET);
    replicas.loop.elapse(Turns.TURN_MILLIS_MAX - 100);
    assertEquals(true, isReserved());
    replicas.loop.elapse(100);
    assertEquals(false, isReserved());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNodeWhoseTurnHasExpiredGetsNoOtherUntilItAnswersOrTimePasses(boolean answers) {
    replicas.loop.elapse(Turns.TURN_MILLIS_MAX);
    take(LATER_TICKET);
    assertEquals(false, isReserved());
    if (answers) pass(TICKET);
    else replicas.loop.elapse(5_000);
    take(LATER_TICKET);
    assertEquals(true, isReserved());
  }

  @Test
  void aClientWaitsOnlyForTheTurnOfAnEarlierOne() {
    assertEquals(false, submit(tx -> LeaderDuties.of(tx).enterTurn(bytes("k"), new TransactionId(0, 1))).result);
    TestOperation later = submit(tx -> LeaderDuties.of(tx).enterTurn(bytes("k"), LATER_TICKET));
    assertFalse(later.isDone());
    pass(TICKET);
    assertEquals(false, later.result);
  }

  /** Waits for the key "q", and then needs the key "z" too. */
  private TestOperation blockedClient() {
    Waiter place = new Waiter("q", false, 0);
    TestOperation blocked = new TestOperation(Mode.WRITE, null, tx -> {
      byte[] element = tx.get(bytes("q"));
      if (element == null) {
        tx.execution().await(place, List.of(bytes("q")));
        return null;
      }
      tx.put(bytes("z"), element);
      tx.delete(bytes("q"));
      return text(element);
    });
    leader.submit(blocked);
    replicas.loop.elapse(1);
    return blocked;
  }

  private void step(Lock.Intent wish, String unit) {
    submit(tx -> {
      new Lock(wish, LATER_TICKET, List.of(bytes(unit))).run(tx);
      return "OK";
    });
  }

  @Test
  void aWokenClientThatWaitsForALockKeepsItsElementOnlyForATurnAndBlamesNoNode() {
    pass(TICKET);
    TestOperation blocked = blockedClient();
    step(Lock.Intent.TAKE, "z");
    leader.run(put("q", "element"));
    TestOperation later = submit(tx -> LeaderDuties.of(tx).enterTurn(bytes("q"), TICKET));
    assertFalse(blocked.isDone() || later.isDone());
    replicas.loop.elapse(Turns.TURN_MILLIS_MAX);
    assertEquals(false, later.result);
    take(TICKET);
    assertEquals(true, isReserved());
    step(Lock.Intent.FREE, "z");
    assertEquals("element", blocked.result);
  }

  @Test
  void aTransactionThatHasClosedTheRegionScansPastATurn() {
    byte[] record = new SingleKeys().record(bytes("z"), LATER_TICKET.toByteArray());
    TestOperation close = submit(tx -> {
      LeaderDuties.of(tx).actFor(Bytes.of(record));
      LeaderDuties.of(tx).participant().hold(record, List.of(), Participant.Reach.ALL);
      return "OK";
    });
    assertTrue(close.isDone());
    TestOperation scan = submit(tx -> {
      LeaderDuties.of(tx).actFor(Bytes.of(record));
      try (Cursor rows = tx.scan(KeyRange.ALL, Direction.FORWARD)) {
        return rows.next();
      }
    });
    assertEquals(true, scan.result);
  }

  @Test
  void theCheckOfAJointCommitScansPastATurn() {
    TestOperation check = new TestOperation(Mode.READ, null, tx -> {
      try (Cursor rows = tx.scan(KeyRange.ALL, Direction.FORWARD)) {
        return rows.next();
      }
    });
    assertNotNull(leader.region.prepare(check, () -> 0, false));
    assertEquals(true, check.result);
  }

  @Test
  void aWokenClientThatRunsAloneGetsItsElementWithoutATurn() {
    pass(TICKET);
    Waiter place = new Waiter("q", false, 0);
    TestOperation blocked = new TestOperation(Mode.WRITE, null, tx -> {
      byte[] element = tx.get(bytes("q"));
      if (element == null) tx.execution().await(place, List.of(bytes("q")));
      else tx.execution().takeTime();
      return text(element);
    });
    leader.submit(blocked);
    replicas.loop.elapse(1);
    leader.run(put("q", "element"));
    replicas.loop.elapse(Turns.TURN_MILLIS_MAX / 2);
    assertTrue(blocked.isDone());
    assertEquals("element", blocked.result);
  }
}
