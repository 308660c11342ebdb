package io.vertikv.txn.region.wait;

import static io.vertikv.txn.region.TestOperation.append;
import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Operations that wait at a region's leader until somebody writes. */
class WaitersTest {
  private static final int LIST = 1;
  private static final int BULK_ROWS = 3_000;

  @TempDir
  Path folder;
  private TestStore store;

  @BeforeEach
  void open() throws Exception {
    store = new TestStore(folder, new MemoryEngine((family, key) -> true), RegionConfig.defaults(), Runnable::run);
  }

  @AfterEach
  void close() { store.close(); }

  /** Takes the first letter of the first of these keys that there is. */
  private static final class Take extends TestOperation {
    final Waiter place;

    private Take(Waiter place, List<String> keys) {
      super(Mode.WRITE, null, tx -> {
        for (String key : keys) {
          String there = text(tx.get(bytes(key)));
          if (there == null) continue;
          if (there.length() == 1) tx.delete(bytes(key));
          else tx.put(bytes(key), bytes(there.substring(1)));
          return key + there.charAt(0);
        }
        tx.execution().await(place, keys.stream().map(TestOperation::bytes).toList());
        return null;
      });
      this.place = place;
    }

    static Take from(String... keys) { return after(0, keys); }

    static Take after(long waitedNanos, String... keys) {
      return new Take(new Waiter(LIST, false, waitedNanos), List.of(keys));
    }
  }

  private void submit(TestOperation... operations) throws InterruptedException {
    for (TestOperation each : operations) store.region.submit(each);
    store.region.flush();
    // Behind them, so they have run when this has.
    store.run(get("nothing"));
  }

  private static List<Object> results(Take... takes) { return Stream.of(takes).map(take -> take.result).toList(); }

  @Test
  void whoHasWaitedLongestIsServedFirstAndEachGetsOne() throws Exception {
    store.run(get("a"), get("b"));
    Take[] takes = {Take.from("a"), Take.from("b", "a"), Take.from("a"), Take.from("a")};
    submit(takes);
    assertFalse(Stream.of(takes).anyMatch(TestOperation::isDone));
    store.run(put("a", "xyz"));
    store.loop.until(() -> takes[2].isDone());
    assertEquals(List.of("ax", "ay", "az"), results(takes).subList(0, 3));
    assertFalse(takes[3].isDone());
    store.run(put("a", "w"));
    store.loop.until(takes[3]::isDone);
    TestOperation left = get("a");
    store.run(left);
    assertNull(left.result);
  }

  @Test
  void aWaiterLeavesWhenItsRequestIsSentAgain() throws Exception {
    Take abandoned = Take.from("a");
    Take other = Take.from("a");
    submit(abandoned.named(new RequestId(7, 1, false)), other.named(new RequestId(7, 2, false)));
    store.run(get("a").named(new RequestId(7, 1, true)));
    assertTrue(abandoned.isDone());
    store.run(put("a", "x"));
    store.loop.until(other::isDone);
    assertNull(abandoned.result);
    assertEquals("ax", other.result);
  }

  @Test
  void nobodyGetsBetweenAWriteAndWhoWaitsForIt() throws Exception {
    Take waits = Take.from("a");
    submit(waits);
    Take late = Take.from("a");
    store.run(put("a", "x"), append("other", "1"));
    submit(late);
    assertEquals("ax", waits.result);
    assertFalse(late.isDone());
    Take inOneTurn = Take.from("a");
    submit(put("a", "y"), inOneTurn);
    store.loop.until(late::isDone);
    assertEquals("ay", late.result, "it was first");
    assertFalse(inOneTurn.isDone());
  }

  @Test
  void aWriteServesWhoWaitsAlsoWhenItsRowHasLeftTheCache() throws Exception {
    store.close();
    int room = 1 << 10;
    RegionConfig tight = new RegionConfig(0, room, 1 << 20, room, 64, 8, 1_000_000_000L, 0, 100);
    store = new TestStore(folder.resolve("tight"), new MemoryEngine((family, key) -> true), tight, Runnable::run);
    Take waits = Take.from("a");
    submit(waits);
    // It fills the room, so nobody runs until it is applied.
    store.run(new TestOperation(Mode.WRITE, null, tx -> {
      tx.put(bytes("a"), bytes("x"));
      tx.put(bytes("b"), new byte[2 * room]);
      return "OK";
    }));
    store.run(put("c", "1"));
    store.run(put("c", "2"));
    assertEquals("ax", waits.result);
  }

  /** Runs on a worker, and writes the key among so many other rows that all bypass the region's table. */
  private static TestOperation putInBulk(String key, String value) {
    return new TestOperation(Mode.WRITE, null, tx -> {
      tx.execution().takeTime();
      for (int i = 0; i < BULK_ROWS; i++) tx.put(bytes("row" + i), bytes("1"));
      tx.put(bytes(key), bytes(value));
      return "OK";
    });
  }

  @Test
  void aBulkWriteServesWaitersInOrderBeforeALaterOperation() throws Exception {
    // With their keys in memory, the waiters join the line in the order of their submission.
    store.run(get("a"), get("b"));
    Take[] takes = {Take.from("a"), Take.from("b", "a"), Take.from("a")};
    submit(takes);
    TestOperation later = get("a");
    store.run(putInBulk("a", "xy"));
    store.run(later);
    assertEquals(List.of("ax", "ay"), results(takes).subList(0, 2));
    assertNull(later.result);
    assertFalse(takes[2].isDone());
  }

  @Test
  void aBulkWriteOfOtherKeysLeavesWaitersInLine() throws Exception {
    Take waits = Take.from("a");
    submit(waits);
    store.run(putInBulk("b", "1"));
    Take late = Take.from("a");
    submit(put("a", "x"), late);
    store.loop.until(waits::isDone);
    assertEquals("ax", waits.result);
    assertFalse(late.isDone());
  }

  @Test
  void whoHasWaitedElsewhereKeepsHisPlace() throws Exception {
    Take here = Take.from("a");
    submit(here);
    Take moved = Take.after(3_600_000_000_000L, "a");
    submit(moved);
    store.run(put("a", "x"));
    store.loop.until(moved::isDone);
    assertFalse(here.isDone());
  }

  @Test
  void aWaiterThatReachesTheRegionLateKeepsItsPlace() throws Exception {
    Take first = Take.from("a");
    first.place.sentLocally(store.loop.nanoTime() - 1_000_000);
    Take second = Take.from("a");
    submit(second);
    submit(first);
    store.run(put("a", "x"));
    store.loop.until(() -> first.isDone() || second.isDone());
    assertEquals("ax", first.result);
  }

  @Test
  void whoHasWithdrawnGetsNothingAndNothingIsTakenForHim() throws Exception {
    Take gone = Take.from("a");
    submit(gone);
    gone.place.withdraw();
    assertTrue(gone.isDone());
    assertNull(gone.result);
    Take never = Take.from("a");
    never.place.withdraw();
    submit(never);
    store.loop.until(never::isDone);
    TestOperation left = get("a");
    store.run(put("a", "x"), left);
    assertEquals("x", left.result);
  }

  @Test
  void theyKeepNoRegionAwakeAndGoWhenItIsNotLedHere() throws Exception {
    List<Take> many = new ArrayList<>();
    for (int i = 0; i < 10_000; i++) many.add(Take.from("k" + i % 100));
    submit(many.toArray(TestOperation[]::new));
    for (int i = 0; i < 100 && store.region.wantsTicks(); i++) {
      store.loop.advance(100);
      store.region.tick();
    }
    assertFalse(store.region.wantsTicks());
    store.region.end();
    for (Take each : many) {
      assertTrue(each.isDone());
      assertNull(each.failure);
      assertNull(each.result);
    }
  }

  /** Else nobody could tell whether he was served, should the leader die. */
  @Test
  void whoseNameIsOlderThanWhatIsRememberedComesAgain() throws Exception {
    Take old = Take.from("a");
    old.named(new RequestId(1, 1, false));
    Take elsewhere = Take.from("a");
    elsewhere.named(new RequestId(2, 1, false));
    submit(old, elsewhere);
    for (int second = 0; second < 30; second++) {
      store.loop.advance(1_000);
      store.run(TestOperation.increment("n", new RequestId(1, 2 + second, false)));
    }
    store.loop.until(old::isDone);
    assertNull(old.failure);
    assertNull(old.result);
    store.run(put("a", "x"));
    store.loop.until(elsewhere::isDone);
    assertEquals("ax", elsewhere.result);
  }

  @Test
  void tooManyAreRefused() throws Exception {
    Take[] takes = new Take[Waiters.COUNT_MAX + 1];
    for (int i = 0; i < takes.length; i++) takes[i] = Take.from("a");
    submit(takes);
    assertInstanceOf(RegionFailure.Busy.class, takes[takes.length - 1].failure);
    assertFalse(takes[0].isDone());
  }

  @ParameterizedTest
  @ValueSource(ints = {LIST, LIST + 1})
  void aWaiterThatNamesAKeyTwiceLeavesTheOthersInTheirLine(int otherKind) throws Exception {
    Take twice = Take.from("a", "a");
    Take other = new Take(new Waiter(otherKind, false, 0), List.of("a"));
    submit(twice, other);
    store.run(put("a", "xy"));
    store.loop.until(other::isDone);
    assertEquals(List.of("ax", "ay"), results(twice, other));
  }
}
