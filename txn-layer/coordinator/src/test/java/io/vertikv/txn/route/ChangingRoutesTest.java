package io.vertikv.txn.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Routes, leaders and settings that change while the router tells an outcome, or between two operations of one turn. */
class ChangingRoutesTest {
  private static final long FIRST = RouteCluster.REGION;

  private final RegionsCluster cluster = new RegionsCluster();
  private final Lane lane = new Lane();

  private void release(long region, long store) {
    cluster.book(region, store).held = false;
    cluster.book(region, store).flush();
    cluster.time.pass(100);
  }

  /** Returns a write that cannot travel, and that the replica here will refuse when it is released. */
  private Note writeAtFormerLeader(long region, String text, long nextLeader) {
    cluster.lead(region, 1);
    cluster.book(region, 1).held = true;
    Note bound = Note.bound(Mode.WRITE, text);
    cluster.run(bound);
    cluster.lead(region, nextLeader);
    return bound;
  }

  @Test
  void whatIsSubmittedAtARefusalRunsHereIfTheLeaderHasComeBack() {
    Note refused = writeAtFormerLeader(FIRST, "a.1", 2);
    Note next = Note.bound(Mode.WRITE, "a.2");
    refused.whenFailed = () -> {
      cluster.lead(FIRST, 1);
      cluster.router.whereLed(FIRST).submit(next);
      cluster.router.flush();
    };
    release(FIRST, 1);

    assertEquals(new RegionFailure.NotLeader(2), refused.failure);
    assertEquals("a.2 at 1 after 0", next.result);
  }

  @Test
  void whatIsSubmittedAtARefusalFindsTheRegionThatHasTakenItsKeyOver() {
    long child = cluster.splitKnown("m");
    Note refused = writeAtFormerLeader(child, "x.1", 0);
    Note next = Note.write("x.2", lane);
    refused.whenFailed = () -> {
      cluster.merge("a", "x");
      cluster.hear("a");
      cluster.send(next);
    };
    release(child, 1);
    cluster.time.pass(1_000);

    assertEquals("x.2 at 2 after 0", next.result);
    assertEquals(1, cluster.router.channelsOpen());
  }

  /** The operations have little time left. The local replica knows no leader, and will refuse them when it is released. */
  private void holdUntilJustBeforeExpiry(Note... notes) {
    cluster.lead(FIRST, 1);
    cluster.book(FIRST, 1).held = true;
    cluster.run(notes);
    cluster.time.pass(4_999);
    cluster.lead(FIRST, 0);
  }

  @Test
  void anOperationThatResumesItsLineIsNotOvertakenByWhatIsSubmittedAtARefusal() {
    Note expired = Note.write("a.1", lane);
    Note refused = Note.bound(Mode.WRITE, "a.2", lane);
    holdUntilJustBeforeExpiry(expired, refused);
    expired.whenFailed = () -> {
      cluster.lead(FIRST, 2);
      cluster.send(Note.write("a.3", lane));
    };
    refused.whenFailed = () -> cluster.send(Note.write("a.4", lane));
    release(FIRST, 1);

    assertEquals(List.of("a.3", "a.4"), cluster.lines());
  }

  /** The client of the first finds a leader, so the second is refused or sent before the line has come to its expiry. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anExpiredOperationEndsOnceIfTheClientOfTheOneBeforeItResumesTheLine(boolean travels) {
    Note first = Note.write("a.1");
    Note second = travels ? Note.write("a.2") : Note.bound(Mode.WRITE, "a.2");
    Note third = Note.write("a.3");
    holdUntilJustBeforeExpiry(first, second);
    cluster.run(third);
    first.whenFailed = () -> {
      cluster.lead(FIRST, 2);
      cluster.send(Note.write("a.4"));
    };
    release(FIRST, 1);

    assertInstanceOf(RegionFailure.Unavailable.class, first.failure);
    assertEquals(travels ? null : new RegionFailure.NotLeader(2), second.failure);
    assertTrue(third.over);
    assertEquals(travels ? List.of("a.2", "a.3", "a.4") : List.of("a.3", "a.4"), cluster.lines());
  }

  /** Returns a write whose time is over, and that store 2 keeps until it is released. */
  private Note expiredWrite() {
    cluster.book(FIRST, 2).held = true;
    Note expired = Note.write("a.1");
    cluster.run(expired);
    cluster.time.pass(5_100);
    return expired;
  }

  /** Starts a read that the replica here keeps, and a write behind it. */
  private void holdReadOfThisReplica() {
    cluster.book(FIRST, 1).holdRead("x.1");
    cluster.run(Note.anywhere("x.1", lane), Note.write("x.2", lane));
  }

  private void assertNothingOvertakesTheHeldRead() {
    cluster.run(Note.write("x.3", lane));
    cluster.book(FIRST, 1).releaseReads();
    cluster.time.pass(100);
    assertEquals(List.of("x.1", "x.2", "x.3"), cluster.lines().stream().filter(line -> line.startsWith("x")).toList());
  }

  @Test
  void aReadOfThisReplicaIsNotOvertakenAfterASplitThatIsLearnedAtAnExpiry() {
    Note expired = expiredWrite();
    holdReadOfThisReplica();
    expired.whenFailed = () -> {
      cluster.splitKnown("m");
      cluster.send(Note.write("a.2"));
    };
    cluster.lead(FIRST, 3);
    release(FIRST, 2);

    assertInstanceOf(RegionFailure.Unavailable.class, expired.failure);
    assertNothingOvertakesTheHeldRead();
  }

  @Test
  void aReadOfThisReplicaIsNotOvertakenAfterASplitThatIsLearnedJustAfterANewLeader() {
    holdReadOfThisReplica();
    cluster.book(FIRST, 2).held = true;
    cluster.run(Note.read("a.1"));
    cluster.lead(FIRST, 3);
    cluster.time.loop().execute(() -> {
      cluster.splitKnown("m");
      cluster.send(Note.write("a.2"));
    });
    cluster.time.settle();

    assertNothingOvertakesTheHeldRead();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSplitThatIsLearnedAtAnExpirySendsNothingTwice(boolean splitsAgain) {
    Note expired = expiredWrite();
    cluster.run(Note.write("a.2", lane));
    expired.whenFailed = () -> {
      cluster.time.loop().execute(() -> {
        if (splitsAgain) cluster.splitKnown("f");
        cluster.send(Note.write("a.4", lane));
      });
      cluster.splitKnown("m");
      cluster.router.submit(Note.write("a.3", lane));
    };
    cluster.lead(FIRST, 3);
    release(FIRST, 2);

    assertInstanceOf(RegionFailure.Unavailable.class, expired.failure);
    assertEquals(List.of("a.2", "a.3", "a.4"), cluster.lines());
    assertEquals(3, cluster.regionOf("a").seen.size());
  }

  @Test
  void whatWaitsBehindAReadIsNotOvertakenAfterASplitThatIsLearnedAtItsEnd() {
    Note read = Note.anywhere("x.1", lane);
    read.whenCompleted = () -> {
      cluster.splitKnown("m");
      cluster.send(Note.write("x.3", lane));
    };
    cluster.run(read, Note.write("x.2", lane));
    cluster.time.pass(100);

    assertEquals(List.of("x.1", "x.2", "x.3"), cluster.lines());
  }

  @ParameterizedTest
  @CsvSource({"WRITE, false, true", "WRITE, true, false", "EXCLUSIVE, false, false"})
  void anOperationJoinsTheOneBeforeItOnlyAtTheCoordinatorAndUnderTheSameSettings(Mode mode, boolean settingsChange,
      boolean joins) {
    cluster.runWide();
    cluster.collects = true;
    cluster.splitKnown("m");
    Note first = Note.write("ax.1", lane);
    Note second = Note.on(mode, "ax.2", lane, 1, false);
    cluster.send(first);
    if (settingsChange) cluster.cache.learn(new SharedSettings(1, Bytes.EMPTY));
    cluster.run(second);
    assertFalse(second.over);
    cluster.time.pass(1);

    assertTrue(first.over);
    assertEquals(joins, cluster.lines().contains("ax.2"));
    cluster.time.pass(1);
    assertTrue(second.over);
  }
}
