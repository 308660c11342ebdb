package io.vertikv.txn.region;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.Announcement;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Open transactions that read ranges, in one region and in two. */
class RangeTransactionTest {
  @TempDir
  Path folder;
  private DividedRegion regions;

  @BeforeEach
  void fill() throws IOException {
    regions = new DividedRegion(folder);
    regions.leader.run(put("b", "1"), put("d", "1"), put("n", "1"), put("p", "1"));
  }

  private static TestOperation scan(String from, String to, Direction direction, int limit) {
    return new TestOperation(Mode.READ, null, tx -> {
      List<String> found = new ArrayList<>();
      try (Cursor cursor = tx.scan(new KeyRange(bytes(from), bytes(to)), direction)) {
        while (found.size() < limit && cursor.next()) found.add(text(cursor.key()));
      }
      return String.join(" ", found);
    });
  }

  private static TestOperation scan(String from, String to) {
    return scan(from, to, Direction.FORWARD, Integer.MAX_VALUE);
  }

  private static TestOperation delete(String key) {
    return new TestOperation(Mode.WRITE, null, tx -> {
      tx.delete(bytes(key));
      return "OK";
    });
  }

  private Object run(OpenTransaction transaction, TestOperation... operations) {
    for (TestOperation each : operations) transaction.submit(each);
    transaction.flush();
    TestOperation last = operations[operations.length - 1];
    regions.replicas.loop.until(last::isDone);
    assertNull(last.failure);
    return last.result;
  }

  private OpenTransaction begin(TestOperation... operations) {
    OpenTransaction transaction = regions.coordinator.begin();
    run(transaction, operations);
    return transaction;
  }

  private Object direct(String key, TestOperation operation) {
    regions.submitTo(bytes(key), operation);
    regions.replicas.loop.until(operation::isDone);
    assertNull(operation.failure);
    return operation.result;
  }

  private RegionFailure commit(OpenTransaction transaction) {
    List<RegionFailure> told = new ArrayList<>();
    regions.steps.clear();
    transaction.commit(told::add);
    regions.replicas.loop.until(() -> !told.isEmpty());
    return told.getFirst();
  }

  private void assertConflict(OpenTransaction transaction) {
    assertInstanceOf(RegionFailure.Conflict.class, commit(transaction));
  }

  @Test
  void scansCrossRegionsInBothDirectionsAndSeeOwnWrites() {
    regions.splitKnown("m");
    OpenTransaction open = begin(put("c", "2"), delete("n"), put("x", "2"));
    assertEquals("b c d p x", run(open, scan("a", "z")));
    assertEquals("x p d c b", run(open, scan("a", "z", Direction.BACKWARD, 9)));
    assertEquals("d c", run(open, scan("c", "m", Direction.BACKWARD, 9)));
    assertNull(commit(open));
    assertEquals("b c d p x", run(regions.coordinator.begin(), scan("a", "z")));
  }

  @Test
  void aRangeThatBeginsAtAWrittenKeyIsCheckedWithoutARoute() {
    OpenTransaction open = begin(scan("n", "z"), put("n", "2"));
    regions.split("m");
    regions.learnOnlyTheFirstRoute();
    direct("q", put("q", "1"));
    assertConflict(open);
  }

  @Test
  void aBackwardScanFindsARegionThatBeginsJustBeforeItsEnd() {
    byte[] cut = new byte[12];
    Arrays.fill(cut, (byte) 0xFF);
    cut[0] = 'x';
    regions.splitKnown(cut);
    TestOperation write = new TestOperation(Mode.WRITE, null, tx -> {
      tx.put(cut, bytes("1"));
      return "OK";
    });
    regions.submitTo(cut, write);
    regions.replicas.loop.until(write::isDone);
    assertEquals(text(cut) + " p", run(regions.coordinator.begin(), scan("a", "y", Direction.BACKWARD, 2)));
  }

  @Test
  void aScanOfManyPagesReturnsEachKeyOnce() {
    List<String> keys = IntStream.range(0, 3_000).mapToObj(i -> "e%04d".formatted(i)).toList();
    regions.leader.run(keys.stream().map(key -> put(key, "1")).toArray(TestOperation[]::new));
    regions.splitKnown("e1500");
    OpenTransaction open = regions.coordinator.begin();
    assertEquals(String.join(" ", keys), run(open, scan("e", "f")));
    assertEquals(String.join(" ", keys.reversed()), run(open, scan("e", "f", Direction.BACKWARD, 9_999)));
    assertTrue(open.bytes() < 10_000, "the rows are not kept");
    assertNull(commit(open));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anInsertUpdateOrDeleteInARangeThatWasReadIsAConflict(boolean writes) {
    regions.splitKnown("m");
    for (TestOperation change : List.of(put("o", "1"), put("o", "2"), delete("o"))) {
      OpenTransaction late = writes ? begin(scan("a", "q"), put("c", "1")) : begin(scan("a", "q"));
      direct("o", change);
      assertConflict(late);
    }
    assertNull(direct("c", get("c")));
  }

  @Test
  void ofTwoThatInsertIntoARangeThatBothFoundEmptyOneFails() {
    regions.splitKnown("m");
    OpenTransaction first = begin(scan("e", "n"), put("f", "1"));
    OpenTransaction second = begin(scan("e", "n"), put("mm", "1"));
    List<RegionFailure> told = new ArrayList<>();
    first.commit(told::add);
    second.commit(told::add);
    regions.replicas.loop.until(() -> told.size() == 2);
    assertEquals(1, told.stream().filter(Objects::isNull).count(), told::toString);
    assertEquals(1, ((String) run(regions.coordinator.begin(), scan("e", "n"))).split(" ").length);
  }

  @Test
  void aWriteBeyondWhatTheScanHasPassedIsNoConflict() {
    OpenTransaction forward = begin(scan("a", "z", Direction.FORWARD, 1), put("y", "1"));
    direct("c", put("c", "1"));
    assertNull(commit(forward));
    OpenTransaction backward = begin(scan("a", "q", Direction.BACKWARD, 1), put("a", "1"));
    direct("o", put("o", "1"));
    assertNull(commit(backward));
  }

  @Test
  void aCommitInOneRegionIsOneStepAndLeavesNoRecord() {
    OpenTransaction open = begin(scan("a", "e"), put("c", "1"), delete("b"));
    direct("x", put("x", "1"));
    assertNull(commit(open));
    assertEquals("c d n p x", direct("a", scan("a", "z")));
    assertEquals(List.of("Prewrite"), regions.steps);
  }

  @Test
  void aRangeWhoseRegionWasSplitIsReadAgain() {
    OpenTransaction unchanged = begin(scan("a", "o"), put("y", "1"));
    OpenTransaction changed = begin(scan("a", "q"), put("x", "1"));
    regions.splitKnown("m");
    direct("p", put("p", "2"));
    assertNull(commit(unchanged));
    assertTrue(regions.steps.contains("ReadRange"));
    assertConflict(changed);
  }

  /** Each range is as it was read when it is checked, but "o" never existed without "e". */
  @Test
  void aReaderFailsIfEqualRangesWereNeverTrueTogether() {
    regions.splitKnown("m");
    OpenTransaction reader = begin(scan("e", "f"));
    direct("e", put("e", "1"));
    direct("o", put("o", "1"));
    assertEquals("n o p", run(reader, scan("n", "q")));
    List<RegionFailure> told = new ArrayList<>();
    reader.commit(told::add);
    regions.delay("ReadRange");
    direct("o", delete("o"));
    direct("e", delete("e"));
    regions.deliverDelayed();
    regions.replicas.loop.until(() -> !told.isEmpty());
    assertInstanceOf(RegionFailure.Conflict.class, told.getFirst());
  }

  @Test
  void aRollbackToASavepointUndoesWritesAndKeepsReads() {
    OpenTransaction open = begin(put("c", "1"));
    OpenTransaction.Savepoint savepoint = open.savepoint();
    run(open, put("c", "2"), delete("b"), scan("n", "q"));
    savepoint.rollBack();
    assertEquals("1", run(open, get("c")));
    assertEquals("b c d", run(open, scan("a", "e")));
    direct("o", put("o", "1"));
    assertConflict(open);
  }

  /** A second reading is no proof, so the reader gets one more check however long that reading has taken. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReaderWhoseTimeIsOverChecksItsRangesOnlyOnceMore(boolean confirmed) {
    OpenTransaction reader = begin(scan("a", "e"));
    List<RegionFailure> faults = new ArrayList<>(
        Collections.nCopies(confirmed ? 1 : 2, new RegionFailure.Unavailable("no leader")));
    regions.faults = (step, _) -> step.equals("CheckRanges") && !faults.isEmpty() ? faults.removeFirst() : null;
    List<RegionFailure> told = new ArrayList<>();
    reader.commit(told::add);
    regions.delay("ReadRange");
    regions.replicas.loop.elapse(Duration.ofNanos(DividedRegion.PATIENCE_NANOS).toMillis());
    regions.deliverDelayed();
    regions.replicas.loop.until(() -> !told.isEmpty());

    assertEquals(confirmed ? null : new RegionFailure.Conflict(), told.getFirst());
  }

  /** Only the coordinator knows the client, which may have asked for no invalidations of its own writes. */
  @Test
  void aCommitInOneRegionTakesTwoPhasesIfItsClientTracksKeys() {
    OpenTransaction open = begin(put("c", "1"));
    open.attributeTo(new Origin(1, 7, null));
    assertNull(commit(open));
    assertTrue(regions.steps.contains("Decision"));
  }

  @Test
  void aCommitInOneRegionHoldsItsKeysUntilItsAnnouncementIsDelivered() {
    List<Runnable> deliveries = new ArrayList<>();
    OpenTransaction open = begin(put("c", "1"), new TestOperation(Mode.WRITE, null, tx -> {
      tx.execution().afterCommit(new Announcement() {
        @Override
        public void run() {}

        @Override
        public void whenDelivered(Loop loop, Runnable then) { deliveries.add(then); }
      });
      return "OK";
    }));
    open.commit(_ -> {});
    regions.replicas.loop.until(() -> !deliveries.isEmpty());
    TestOperation later = TestOperation.append("c", "+");
    regions.submitTo(bytes("c"), later);
    regions.replicas.loop.elapse(100);

    assertFalse(later.isDone());
    deliveries.getFirst().run();
    regions.replicas.loop.until(later::isDone);
    assertEquals("1+", later.result);
  }
}
