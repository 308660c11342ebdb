package io.vertikv.txn.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.NearStores;
import io.vertikv.txn.region.DividedRegion;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.route.Handover;
import io.vertikv.txn.route.LocalReplica;
import io.vertikv.txn.route.RegionLeader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writers that other batches have passed so often that they take their keys over. */
class OverdueWritersTest extends BatchFixture {
  private Claim claim(String key) {
    Claim claim = new Claim(regions.coordinator);
    claim.take(Bytes.utf8(key));
    return claim;
  }

  private void end(Claim claim) {
    claim.release();
    regions.coordinator.scheduler().passed(claim);
  }

  /** Other batches have the two keys in turns, until the waiting writers of both are overdue. Returns the claim of the last, which goes on. */
  private Claim passWriters(String one, String other) {
    Claim running = claim(one);
    for (String next : List.of(other, one, other)) {
      loop.elapse(1);
      end(running);
      running = claim(next);
    }
    loop.elapse(1);
    return running;
  }

  @Test
  void aRegionThatFallsSilentWhileOverdueWritersGatherDelaysOnlyThoseThatNeedIt() {
    TestOperation earlier = incrementAt("c", "d");
    Claim beforeEarlier = passWriters("c", "d");
    TestOperation needs = start(null, tx -> increment(tx, "a") + increment(tx, "b") + increment(tx, "z"), "a", "b",
        "z");
    TestOperation free = incrementAt("a", "b");
    Claim beforeBoth = passWriters("a", "b");
    regions.silence("z");
    regions.coordinator.answers().silent(DividedRegion.CHILD);

    end(beforeBoth);
    loop.elapse(20);
    assertFalse(free.isDone(), "it gathers behind the earlier batch");
    end(beforeEarlier);
    loop.elapse(20);

    assertTrue(earlier.isDone() && free.isDone());
    assertFalse(needs.isDone());
    regions.deliverDelayed();
    assertEquals(5, result(needs));
  }

  private List<TestOperation> pipeline(int length) {
    Lane lane = new Lane();
    return Stream.generate(() -> start(lane, tx -> increment(tx, "a"), "a", "b")).limit(length).toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void overdueWritersThatExceedOneBatchGoOnInTheNext(boolean ofOneClient) {
    List<TestOperation> all = ofOneClient
        ? pipeline(257)
        : Stream.generate(() -> incrementAt("a", "b")).limit(257).toList();
    end(passWriters("a", "b"));

    assertEquals(IntStream.rangeClosed(1, 257).boxed().toList(),
        results(all).stream().map(Integer.class::cast).sorted().toList());
    assertEquals(2, sent("Prewrite"));
  }

  @Test
  void aLaterCommandOfAnOverdueClientThatNeedsASilentRegionDoesNotDelayTheFirst() {
    Lane lane = new Lane();
    TestOperation free = start(lane, tx -> increment(tx, "a"), "a", "b");
    TestOperation needs = start(lane, tx -> increment(tx, "a") + "/" + increment(tx, "z"), "a", "z");
    regions.silence("z");
    regions.coordinator.answers().silent(DividedRegion.CHILD);
    end(passWriters("a", "b"));
    loop.elapse(20);

    assertTrue(free.isDone());
    regions.deliverDelayed();
    assertEquals("2/1", result(needs));
  }

  /** A region would refuse the prewrite of the overdue writer, which all other members share. */
  @Test
  void anOverdueMemberOfAnotherNodeGoesBackIfItsAnchorsRegionHasBegunToRefuseHandovers() {
    RegionLeader view = new RegionLeader();
    view.is(1);
    regions.coordinator.handOverFrom(1, region -> new LocalReplica(region, 1, loop, null, null, null, view),
        new NearStores());
    TestOperation earlier = incrementAt("c", "d");
    Claim beforeEarlier = passWriters("c", "d");
    List<RegionFailure> ends = new ArrayList<>();
    TestOperation foreign = operation(Mode.WRITE, null, tx -> increment(tx, "a"), "a", "b");
    Handover handover = takeOver(foreign, new RequestId(7, 1, false), ends);
    end(passWriters("a", "b"));
    loop.elapse(1);
    view.refusesHandovers(true);
    end(beforeEarlier);
    loop.elapse(20);

    assertTrue(earlier.isDone());
    assertEquals(Collections.singletonList(null), ends);
    assertEquals(List.of(0, 0), List.of(handover.endedCount(), foreign.runs));
  }

  @Test
  void aWriterThatMeetsAnOverdueBatchSharesTheNextOneIfThatIsGathering() {
    TestOperation earlier = incrementAt("c", "d");
    Claim beforeEarlier = passWriters("c", "d");
    TestOperation gathering = incrementAt("a", "b");
    end(passWriters("a", "b"));
    TestOperation fresh = incrementAt("c", "e");
    loop.elapse(1);
    end(beforeEarlier);

    assertEquals(List.of(1, 1, 2), results(List.of(earlier, gathering, fresh)));
    assertEquals(2, sent("Prewrite"));
  }

  @Test
  void aWriterThatOverdueBatchesKeepPassingBecomesOverdueItself() {
    Claim running = claim("a");
    TestOperation passed = incrementAt("a", "b");
    for (int i = 0; i < 3; i++) {
      loop.elapse(1);
      Claim overdue = new Claim(regions.coordinator);
      overdue.takeOver(Bytes.utf8("a"));
      end(running);
      running = overdue;
    }
    loop.elapse(1);

    assertNotEquals(running, regions.coordinator.claims().byUnit.get(Bytes.utf8("a")));
    end(running);
    assertEquals(1, result(passed));
  }
}
