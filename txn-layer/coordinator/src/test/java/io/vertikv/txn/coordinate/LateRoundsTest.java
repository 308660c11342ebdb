package io.vertikv.txn.coordinate;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.region.CollectionKeys;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.route.Handover;
import io.vertikv.txn.split.KeyUnits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shared batches whose locks or readings take unusually long. */
class LateRoundsTest extends BatchFixture {
  @Override
  KeyUnits units() { return new CollectionKeys(); }

  private void contend(String... keys) {
    regions.coordinator.contention().lost(Stream.of(keys).map(Bytes::utf8).toList());
  }

  /** Between two attempts to find the region, the batch has asked no store for a lock. */
  @Test
  void aRegionThatKeepsMovingDelaysOnlyTheMembersThatLockThere() {
    contend("a", "z");
    regions.faults = (_, key) -> key.equals("z") ? new RegionFailure.NotLeader(0) : null;
    TestOperation needs = incrementAt("z", "c");
    TestOperation free = incrementAt("a", "b");
    loop.elapse(200);

    assertTrue(free.isDone());
    regions.faults = (_, _) -> null;
    assertEquals(List.of(1, 1), results(List.of(needs, free)));
  }

  /** The unit "a" is locked already, and a library is never locked. */
  @ParameterizedTest
  @ValueSource(strings = {"a", "library"})
  void membersGoOnApartAfterALateReadingIfNoFurtherLockCouldHelp(String shared) {
    contend("a");
    List<TestOperation> all = Stream.of("b", "c").map(own -> start(null, tx -> {
      tx.get(bytes(shared));
      return increment(tx, own);
    }, shared, own)).toList();
    regions.delay("ReadUnits");
    loop.elapse(150);
    regions.deliverDelayed();

    assertEquals(List.of(1, 1), results(all));
    assertEquals(2, sent("Prewrite"));
    assertFalse(regions.coordinator.contention().isLikely(Bytes.utf8("library")));
  }

  @Test
  void aCommandDoesNotWaitForALockThatOnlyLaterCommandsOfItsClientNeed() {
    lock(Lock.Intent.TAKE, "z");
    contend("z");
    Lane lane = new Lane();
    TestOperation free = start(lane, tx -> increment(tx, "a"), "a");
    List<TestOperation> later = Stream.generate(() -> start(lane, tx -> increment(tx, "z"), "z")).limit(3).toList();
    loop.elapse(200);

    assertTrue(free.isDone());
    lock(Lock.Intent.FREE, "z");
    assertEquals(List.of(1, 2, 3), results(later));
  }

  /** The member names only "a", and its anchor is "z". */
  @ParameterizedTest
  @CsvSource({"z, 0", "a, 1"})
  void aMemberOfAnotherNodeWaitsForItsOwnKeyButGoesBackIfOnlyItsAnchorIsLate(String late, int runHere) {
    regions.silence(late);
    List<RegionFailure> ends = new ArrayList<>();
    Handover handover = takeOver(operation(Mode.WRITE, null, tx -> increment(tx, "a"), "a"), new RequestId(7, 1, false),
        ends);
    loop.elapse(200);
    regions.deliverDelayed();
    loop.elapse(100);

    assertEquals(Collections.singletonList(null), ends);
    assertEquals(runHere, handover.endedCount());
    assertEquals(String.valueOf(runHere), at("a", TestOperation.get("a")));
  }

  @Test
  void aRoundThatIsEndedTwiceIsNeverLate() {
    RoundTimer rounds = new RoundTimer(regions.coordinator);
    List<String> told = new ArrayList<>();
    rounds.begin(List::of, () -> told.add("late"));
    assertTrue(rounds.end());
    assertTrue(rounds.end());
    loop.elapse(200);
    assertEquals(List.of(), told);
  }
}
