package io.vertikv.txn.coordinate;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.action.Action;
import io.vertikv.txn.action.Decision;
import io.vertikv.txn.action.Effects;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.region.CollectionKeys;
import io.vertikv.txn.region.DividedRegion;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.role.OperationTrait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Turns of blocked clients, and batches on their keys, in virtual time. A key holds one element. Keys from "m" on lie in the second region. */
class BlockedClientsTest {
  private static final long SHORT_MILLIS = 100;
  private static final TransactionId OLDER = new TransactionId(1, 0);
  private static final TransactionId YOUNGER = new TransactionId(2, 0);

  @TempDir
  Path folder;
  private DividedRegion regions;
  private VirtualRegionLoop loop;

  @BeforeEach
  void split() throws IOException { use(new DividedRegion(folder)); }

  private void use(DividedRegion divided) {
    regions = divided;
    loop = regions.replicas.loop;
    regions.leader.run(put("a", "0"), put("z", "0"));
    regions.splitKnown("m");
  }

  private TestOperation at(String key, TestOperation operation) {
    regions.submitTo(bytes(key), operation);
    loop.elapse(SHORT_MILLIS / 10);
    return operation;
  }

  private TestOperation at(String key, Function<Tx, Object> body) {
    return at(key, new TestOperation(Mode.WRITE, null, body));
  }

  private TestOperation coordinate(Lane lane, boolean hasTurn, Function<Tx, Object> body, String... keys) {
    return coordinate(new TestOperation(Mode.WRITE, lane, body) {
      @Override
      public void keys(Consumer<byte[]> each) { Stream.of(keys).forEach(key -> each.accept(bytes(key))); }

      @Override
      public boolean is(OperationTrait trait) { return hasTurn && trait == OperationTrait.HAS_TURN; }
    });
  }

  private TestOperation coordinate(TestOperation operation) {
    regions.coordinator.run(operation, failure -> {
      if (failure == null) operation.completed();
      else operation.failed(failure);
    });
    return operation;
  }

  private static String pop(Tx tx, String key) {
    String element = text(tx.get(bytes(key)));
    if (element != null) tx.delete(bytes(key));
    return element;
  }

  private static Object write(Tx tx, String key, String value) {
    tx.put(bytes(key), bytes(value));
    return value;
  }

  /** Waits until the key exists, and then runs the body. */
  private TestOperation block(String key, Function<Tx, Object> body) {
    Waiter place = new Waiter("list", false, 0);
    return at(key, tx -> {
      if (!LeaderDuties.of(tx).isTurnOfAnother(bytes(key)) && tx.get(bytes(key)) != null) return body.apply(tx);
      tx.execution().await(place, List.of(bytes(key)));
      return null;
    });
  }

  private TestOperation blockForTurn(String key, TransactionId ticket) {
    return block(key, tx -> {
      LeaderDuties.of(tx).takeTurn(bytes(key), ticket);
      return "turn";
    });
  }

  private TestOperation useTurn(String key, TransactionId ticket) {
    return at(key, tx -> {
      if (!LeaderDuties.of(tx).enterTurn(bytes(key), ticket)) return "no turn";
      String element = pop(tx, key);
      LeaderDuties.of(tx).passTurn(bytes(key), ticket);
      return element;
    });
  }

  private Object resultSoon(TestOperation operation) {
    loop.elapse(SHORT_MILLIS);
    assertTrue(operation.isDone());
    assertNull(operation.failure);
    return operation.result;
  }

  @Test
  void otherOperationsWaitUntilTheWokenClientHasTakenItsElement() {
    TestOperation first = blockForTurn("q", OLDER);
    TestOperation second = block("q", tx -> pop(tx, "q"));
    at("q", put("q", "x"));
    TestOperation pop = at("q", tx -> pop(tx, "q"));
    TestOperation scan = at("q", tx -> {
      try (Cursor cursor = tx.scan(KeyRange.prefix(bytes("q")), Direction.FORWARD)) {
        return cursor.next();
      }
    });

    assertEquals("turn", first.result);
    assertFalse(second.isDone() || pop.isDone() || scan.isDone());
    assertEquals("x", resultSoon(useTurn("q", OLDER)));
    assertNull(resultSoon(pop));
    assertEquals(false, resultSoon(scan));
    assertFalse(second.isDone());
  }

  @Test
  void aNodeThatLetsATurnExpireDelaysTheKeyOnceForAllItsClients() {
    for (int i = 0; i < 20; i++) blockForTurn("q", new TransactionId(1, i));
    at("q", put("q", "x"));
    TestOperation pop = at("q", tx -> pop(tx, "q"));
    loop.elapse(400);
    assertFalse(pop.isDone());

    assertEquals("x", resultSoon(pop));
    assertEquals("no turn", resultSoon(useTurn("q", OLDER)));
  }

  /** The ways in which a command reaches all keys of a region. */
  enum AllKeys {
    SCAN, FLUSH, SCAN_IN_BLOCK, COUNT_IN_BLOCK, FLUSH_IN_BLOCK
  }

  /** The result is true if the operation has seen a key that begins with this one. */
  private TestOperation begin(AllKeys way, String key) {
    Function<Tx, Object> scan = tx -> {
      try (Cursor cursor = tx.scan(KeyRange.prefix(bytes(key)), Direction.FORWARD)) {
        return cursor.next();
      }
    };
    Function<Tx, Object> flush = tx -> {
      tx.region().deleteRange(KeyRange.prefix(bytes(key)));
      return false;
    };
    return switch (way) {
      case SCAN -> at(key, new TestOperation(Mode.READ, null, scan));
      case FLUSH -> at(key, new TestOperation(Mode.EXCLUSIVE, null, flush));
      case SCAN_IN_BLOCK -> closingRegions(Mode.READ, scan);
      case COUNT_IN_BLOCK -> closingRegions(Mode.READ, tx -> tx.region().counter(0) != 0);
      case FLUSH_IN_BLOCK -> closingRegions(Mode.EXCLUSIVE, flush);
    };
  }

  private TestOperation closingRegions(Mode mode, Function<Tx, Object> body) {
    TestOperation operation = coordinate(new TestOperation(mode, null, body) {
      @Override
      public boolean is(OperationTrait trait) { return trait == OperationTrait.MAY_CLOSE_REGIONS; }
    });
    loop.elapse(SHORT_MILLIS / 2);
    return operation;
  }

  @ParameterizedTest
  @EnumSource
  void aCommandOnAllKeysLetsTheWokenClientTakeItsElement(AllKeys way) {
    for (String key : List.of("b", "q")) {
      blockForTurn(key, OLDER);
      at(key, put(key, "x"));
      TestOperation onAllKeys = begin(way, key);

      assertFalse(onAllKeys.isDone());
      assertEquals("x", resultSoon(useTurn(key, OLDER)));
      assertEquals(false, resultSoon(onAllKeys));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aCommandOnAllKeysWaitsForEachClientThatOneWriteServes(AllKeys way) {
    blockForTurn("q", OLDER);
    block("q", tx -> text(tx.get(bytes("q"))));
    blockForTurn("q", YOUNGER);
    at("q", put("q", "x"));
    TestOperation onAllKeys = begin(way, "q");
    passTurn("q", OLDER);
    loop.elapse(SHORT_MILLIS);

    assertFalse(onAllKeys.isDone());
    assertEquals("x", resultSoon(useTurn("q", YOUNGER)));
    assertEquals(false, resultSoon(onAllKeys));
  }

  /** The block closes the destination's region first, and then waits for the turns in the source's. */
  @ParameterizedTest
  @CsvSource({"COUNT_IN_BLOCK, 1", "FLUSH_IN_BLOCK, 1", "FLUSH_IN_BLOCK, 4"})
  void aBlockOpensItsRegionsForWokenClientsThatMoveElementsThere(AllKeys way, int clients) {
    for (int i = 0; i < clients; i++) blockForTurn("q", new TransactionId(1, i));
    at("q", put("q", "x"));
    TestOperation onAllKeys = begin(way, "q");

    for (int i = 0; i < clients; i++) {
      TestOperation move = coordinate(null, true, tx -> write(tx, "b", text(tx.get(bytes("q")))), "q", "b");
      loop.elapse(2 * SHORT_MILLIS);
      assertEquals("x", resultSoon(move));
      assertFalse(onAllKeys.isDone());
      passTurn("q", new TransactionId(1, i));
    }
    resultSoon(onAllKeys);
  }

  @Test
  void aBlockEndsAlthoughEachOfItsAttemptsMeetsATurn() {
    TestOperation count = null;
    for (int i = 0; i < 8; i++) {
      at("q", put("q" + i, "x"));
      blockForTurn("q" + i, OLDER);
      if (i == 0) count = begin(AllKeys.COUNT_IN_BLOCK, "q");
      else passTurn("q" + (i - 1), OLDER);
      loop.elapse(2 * SHORT_MILLIS);
    }

    assertEquals(false, resultSoon(count));
  }

  private void passTurn(String key, TransactionId ticket) {
    at(key, tx -> {
      LeaderDuties.of(tx).passTurn(bytes(key), ticket);
      return null;
    });
  }

  /** A transaction's client has its reply before the regions commit, so that client's next command may find the push only prepared. */
  @ParameterizedTest
  @EnumSource
  void aCommandOnAllKeysWaitsForTheClientThatAPreparedWriteWakes(AllKeys way) {
    blockForTurn("q", OLDER);
    blockForTurn("qq", YOUNGER);
    at("qq", put("qq", "y"));
    byte[] record = prepare("q", "x");
    TestOperation onAllKeys = begin(way, "q");
    step("q", new Decision(Decision.Intent.COMMIT, record));
    step("q", new Decision(Decision.Intent.FORGET, record));
    assertEquals("y", useTurn("qq", YOUNGER).result);
    loop.elapse(SHORT_MILLIS);

    assertFalse(onAllKeys.isDone());
    assertEquals("x", resultSoon(useTurn("q", OLDER)));
    assertEquals(false, resultSoon(onAllKeys));
  }

  /** The client of a BLMOVE ends its turn with its reply, which comes before the regions commit. */
  @Test
  void theNextClientKeepsItsPlaceWhileTheMoveOfTheFirstIsPrepared() {
    blockForTurn("q", OLDER);
    TestOperation second = block("q", tx -> pop(tx, "q"));
    at("q", put("q", "x"));
    TransactionId move = new TransactionId(loop.wallMillis(), 9);
    step("q", new Lock(Lock.Intent.TAKE_IN_TURN, move, List.of(bytes("q"))));
    byte[] record = prepare(move, "q", "rest", Prewrite.Expected.NOT_READ);
    TestOperation pop = at("q", tx -> pop(tx, "q"));
    passTurn("q", OLDER);
    assertEquals(true, at("q", tx -> LeaderDuties.of(tx).isTurnOfAnother(bytes("q"))).result);
    step("q", new Decision(Decision.Intent.COMMIT, record));
    step("q", new Decision(Decision.Intent.FORGET, record));

    assertEquals("rest", resultSoon(second));
    assertNull(resultSoon(pop));
  }

  private byte[] prepare(String key, String value) {
    return prepare(new TransactionId(loop.wallMillis(), 9), key, value, new Prewrite.Expected(false, 0));
  }

  /** Returns the key of the transaction's record. */
  private byte[] prepare(TransactionId id, String key, String value, Prewrite.Expected expected) {
    byte[] record = new ByteWriter().raw(bytes("y")).u8(1).raw(id.toByteArray()).toByteArray();
    Effects effects = new Effects(List.of(new Effects.Write(bytes(key), bytes(value))), List.of(), List.of(), 0);
    Prewrite prewrite = new Prewrite(id, record,
        TransactionRecord.prepared(new byte[0], List.of(), List.of(new Held(bytes(key), true)), effects),
        List.of(expected));
    step(key, prewrite);
    assertEquals(Prewrite.Verdict.PREPARED, prewrite.verdict());
    return record;
  }

  @ParameterizedTest
  @EnumSource
  void laterWritesDoNotKeepACommandOnAllKeysWaiting(AllKeys way) {
    blockForTurn("r", OLDER);
    blockForTurn("r", YOUNGER);
    at("r", put("r", "x"));
    at("r", put("r", "y"));
    TestOperation onAllKeys = begin(way, "r");

    assertEquals("x", useTurn("r", OLDER).result);
    resultSoon(onAllKeys);
  }

  @Test
  void aClientWaitsOnlyForTheTurnsOfOlderClients() {
    blockForTurn("b", OLDER);
    blockForTurn("q", YOUNGER);
    at("b", put("b", "x"));
    at("q", put("q", "y"));
    TestOperation ofYounger = useTurn("b", YOUNGER);

    assertEquals("no turn", useTurn("q", OLDER).result);
    assertFalse(ofYounger.isDone());
    assertEquals("x", resultSoon(useTurn("b", OLDER)));
    assertEquals("no turn", resultSoon(ofYounger));
  }

  @Test
  void aWokenClientKeepsItsElementWhileItsDestinationIsLocked() {
    TestOperation move = block("q", tx -> write(tx, "r", pop(tx, "q")));
    lock(Lock.Intent.TAKE, "r");
    at("q", put("q", "x"));
    TestOperation pop = at("q", tx -> pop(tx, "q"));
    lock(Lock.Intent.FREE, "r");

    assertEquals("x", resultSoon(move));
    assertNull(resultSoon(pop));
  }

  private void lock(Lock.Intent intent, String key) {
    step(key, new Lock(intent, new TransactionId(7, 7), List.of(bytes(key))));
  }

  private void step(String key, Action action) {
    at(key, tx -> {
      action.run(tx);
      return null;
    });
  }

  /** The earlier batch may be waiting for the turn. */
  @Test
  void aTransactionInItsTurnTakesTheLocksOfABatch() {
    blockForTurn("q", OLDER);
    at("q", put("q", "x"));
    lock(Lock.Intent.TAKE_BREAKABLE, "b");
    TestOperation other = coordinate(null, false, tx -> pop(tx, "q"), "b", "q");

    assertEquals("x", resultSoon(coordinate(null, true, tx -> write(tx, "b", pop(tx, "q")), "q", "b")));
    assertFalse(other.isDone());
    useTurn("q", OLDER);
    assertNull(resultSoon(other));
    assertEquals("x", resultSoon(at("b", get("b"))));
  }

  @ParameterizedTest
  @CsvSource({"true, q", "false, q", "false, a"})
  void noMemberOfABatchComesBetweenAPushAndTheBlockedClient(boolean onePipeline, String declared) {
    TestOperation blocked = block("q", tx -> pop(tx, "q"));
    Lane lane = onePipeline ? new Lane() : null;
    coordinate(lane, false, tx -> write(tx, "a", "1") + "/" + write(tx, "q", "x"), "a", declared);
    TestOperation pop = coordinate(lane, false, tx -> pop(tx, "q"), "a", declared);

    assertEquals("x", resultSoon(blocked));
    assertNull(resultSoon(pop));
  }

  private static String readWithRow(Tx tx, String key) {
    tx.get(new SingleKeys().record(bytes(key), bytes("row")));
    return text(tx.get(bytes(key)));
  }

  /** Otherwise each push to a queue with idle workers would need a commit of its own. A longer value has more elements. */
  @ParameterizedTest
  @CsvSource({", xx", "xxx, xxx", "x, xx"})
  void anotherConnectionSharesTheBatchOfAPushUnlessItTakesElementsAway(String written, String served)
      throws IOException {
    use(new DividedRegion(TestReplicas.single(folder.resolve("lists")), new CollectionKeys()));
    TestOperation blocked = block("q", tx -> pop(tx, "q"));
    coordinate(null, false, tx -> write(tx, "q", "xx"), "a", "q");
    TestOperation other = coordinate(null, false,
        tx -> written == null ? readWithRow(tx, "q") : write(tx, "q", written), "a", "q");

    assertEquals(served, resultSoon(blocked));
    assertEquals(written == null ? "xx" : written, resultSoon(other));
  }

  @Test
  void aPopStaysBehindTheBlockedClientWhenAMemberBetweenItAndThePushHasToReadMore() {
    TestOperation blocked = block("q", tx -> pop(tx, "q"));
    coordinate(null, false, tx -> write(tx, "q", "x"), "a", "q");
    coordinate(null, false, tx -> readWithRow(tx, "a"), "a");
    TestOperation pop = coordinate(null, false, tx -> pop(tx, "q"), "a", "q");

    assertEquals("x", resultSoon(blocked));
    assertNull(resultSoon(pop));
  }

  /** As EXISTS does, it reads only the row that the push has written. */
  @ParameterizedTest
  @CsvSource({"q, q", "q, a", "a, a"})
  void aReadBehindAPushOfItsConnectionFindsThatTheBlockedClientWasServed(String declaredByPush, String declaredByRead) {
    TestOperation blocked = block("q", tx -> pop(tx, "q"));
    Lane lane = new Lane();
    coordinate(lane, false, tx -> write(tx, "q", "x"), "a", declaredByPush);
    TestOperation read = coordinate(lane, false, tx -> text(tx.get(bytes("q"))), "a", declaredByRead);

    assertEquals("x", resultSoon(blocked));
    assertNull(resultSoon(read));
  }
}
