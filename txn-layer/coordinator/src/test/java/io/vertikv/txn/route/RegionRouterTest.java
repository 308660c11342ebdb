package io.vertikv.txn.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RegionRoute;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegionRouterTest {
  private static final long FIRST = RouteCluster.REGION;
  private final RegionsCluster cluster = new RegionsCluster();

  private static Note write(String text) { return Note.on(Mode.WRITE, text, null, 1, false); }

  private static Note read(String text) { return Note.on(Mode.READ, text, null, 1, false); }

  private static void done(Note... notes) {
    for (Note note : notes) {
      assertNull(note.failure, note.text);
      assertTrue(note.over, note.text + " has no end");
    }
  }

  @Test
  void whereOneRegionIsAllThereIsNoKeyIsLookedAt() {
    Note keyless = Note.write("keyless");
    cluster.run(keyless, write("b.1"));
    done(keyless);
    assertEquals(List.of("keyless", "b.1"), cluster.lines());
  }

  @Test
  void nothingPassesOneThatWaitsWhenTheOnlyRegionGetsAnotherMember() {
    Lane lane = new Lane();
    cluster.book(FIRST, 2).held = true;
    cluster.run(Note.on(Mode.WRITE, "a.1", lane, 1, false));
    RegionRoute was = cluster.regionOf("a").route();
    cluster.cache
        .put(List.of(new RegionRoute(FIRST, was.range(), new RegionEpoch(was.epoch().version(), 2), 2, was.stores())));
    cluster.run(Note.on(Mode.WRITE, "a.2*", lane, 1, false), Note.on(Mode.WRITE, "a.3", lane, 1, false));
    cluster.book(FIRST, 2).held = false;
    cluster.book(FIRST, 2).flush();
    cluster.time.pass(100);
    assertEquals(List.of("a.1", "a.2*", "a.3"), cluster.lines());
  }

  /** With only one region, an operation that may need other keys does not stand alone, so later ones are under way when it comes back. */
  @ParameterizedTest
  @CsvSource({"WRITE, a.1#, 1", "WRITE, a.1#!, 1", "WRITE, a.1#!, 2", "READ, a.1#!, 1", "READ, a.1#!, 2"})
  void nothingOvertakesOneThatTheOnlyRegionLeavesToACoordinator(Mode mode, String first, long leader) {
    cluster.runWide();
    cluster.lead(FIRST, leader);
    Lane lane = new Lane();
    Note[] notes = {Note.on(mode, first, lane, 1, false), Note.on(Mode.WRITE, "a.2", lane, 1, false)};
    cluster.run(notes);
    cluster.time.pass(1_000);
    done(notes);
    assertEquals(List.of(first, "a.2"), cluster.lines());
  }

  @Test
  void oneTaskCarriesATurnToAllRegionsOfAnotherLoopAndOneBringsItBack() {
    List<String> starts = List.of("c", "f", "k", "p", "t");
    for (String start : starts) cluster.lead(cluster.split(start), 1);
    starts.forEach(cluster::hear);
    cluster.time.settle();
    cluster.time.crossings = 0;
    Note[] notes = starts.stream().map(start -> write(start + ".1")).toArray(Note[]::new);
    cluster.run(notes);
    done(notes);
    assertEquals(2, cluster.time.crossings);
  }

  @Test
  void eachGoesToTheRegionOfItsKeys() {
    long child = cluster.split("m");
    cluster.lead(child, 3);
    cluster.hear("a");
    cluster.hear("m");
    Note left = write("a.1");
    Note right = write("x.1");
    cluster.run(left, right);
    assertEquals("a.1 at 2 after 0", left.result);
    assertTrue(right.result.startsWith("x.1 at 3"), right.result);
    assertEquals(0, cluster.loads);
  }

  /** All regions share a stream, so the region that takes a key over may have forgotten the stream up to a later name than the write's. */
  @Test
  void whatWasSentBackIsPlacedAgainInItsOrderUnderNewNames() {
    Note before = write("x.0");
    cluster.run(before);
    cluster.split("m");
    Note ofOtherLane = Note.on(Mode.WRITE, "a.1", null, 2, false);
    Note[] notes = {write("x.1"), ofOtherLane, write("x.2"), read("x.3")};
    cluster.run(notes);
    done(notes);
    assertEquals(List.of("x.0", "a.1", "x.1", "x.2", "x.3"), cluster.lines());
    List<Long> names = cluster.regionOf("x").seen.stream().map(request -> request.sequence()).toList();
    assertEquals(List.of(5L, 6L), names);
    assertEquals(cluster.regionOf("a").seen.getFirst().stream(), cluster.regionOf("x").seen.getFirst().stream());
  }

  @Test
  void aStoreKeepsNothingForARegionThatItHasNoReplicaOf() {
    cluster.destroy(FIRST, 2);
    cluster.run(write("a.1"));
    cluster.time.pass(10);
    assertTrue(cluster.wire.requests > 0);
    assertEquals(0, cluster.servers.get(2L).rememberedOrders());
  }

  @Test
  void whatTheParentHasDoneIsNotDoneByTheChild() {
    cluster.wire.dumb.add(2L);
    Note lost = write("x.1");
    cluster.run(lost);
    cluster.split("m");
    cluster.wire.dumb.remove(2L);
    cluster.wire.cut(2);
    cluster.time.pass(200);
    done(lost);
    assertEquals(List.of("x.1"), cluster.lines());
    assertEquals("x.1 at 2 after 0", lost.result);
    assertTrue(cluster.regionOf("x").seen.getLast().again());
  }

  @Test
  void nothingOvertakesWhatIsStillInTheOldLine() {
    cluster.book(FIRST, 2).held = true;
    Note first = write("x.1");
    cluster.run(first);
    cluster.split("m");
    cluster.hear("x");
    Note second = write("x.2");
    cluster.run(second);
    assertFalse(second.over, "it waits until the first has come back");
    cluster.book(FIRST, 2).held = false;
    cluster.book(FIRST, 2).flush();
    cluster.time.pass(100);
    done(first, second);
    assertEquals(List.of("x.1", "x.2"), cluster.lines());
  }

  @Test
  void aParentThatDoesNotKnowItsChildrenLeavesAQuestion() {
    cluster.forgetful = true;
    cluster.split("m");
    Note left = write("a.1");
    Note right = write("x.1");
    cluster.run(left, right);
    cluster.time.pass(10);
    done(left, right);
    assertEquals(1, cluster.loads);
  }

  @Test
  void whatNobodyKnowsWaitsForItsDeadlineAndNotLonger() {
    cluster.forgetful = true;
    cluster.silent = true;
    cluster.split("m");
    Note right = write("x.1");
    cluster.run(right);
    cluster.time.pass(4_900);
    assertFalse(right.over);
    cluster.time.pass(200);
    assertInstanceOf(RegionFailure.Unavailable.class, right.failure);
    assertTrue(cluster.loads > 2 && cluster.loads < 10, cluster.loads + " questions");
    cluster.silent = false;
    Note again = write("x.2");
    cluster.run(again);
    cluster.time.pass(1_200);
    done(again);
  }

  @Test
  void keysOfSeveralRegionsAreRefusedAndNothingIsDone() {
    Note both = write("ax.1");
    cluster.run(both);
    done(both);
    cluster.split("m");
    Note late = write("ax.2");
    Note keyless = Note.write("keyless");
    cluster.run(late);
    cluster.run(keyless);
    assertInstanceOf(RegionFailure.SeveralRegions.class, late.failure);
    assertInstanceOf(RegionFailure.SeveralRegions.class, keyless.failure);
    assertEquals(List.of("ax.1"), cluster.lines());
  }

  @Test
  void aSplitManyTimesOverIsFollowed() {
    Note[] notes = new Note[26];
    for (char c = 'a'; c <= 'z'; c++) notes[c - 'a'] = write(c + ".1");
    cluster.book(FIRST, 2).held = true;
    cluster.run(notes);
    for (char c = 'z'; c > 'a'; c--) cluster.split(String.valueOf(c));
    cluster.book(FIRST, 2).held = false;
    cluster.book(FIRST, 2).flush();
    cluster.time.pass(100);
    done(notes);
    assertEquals(26, cluster.lines().size());
  }

  /** Found by the simulator, seed 1018186518: it waited for ever. */
  @Test
  void aReadThatIsOnItsWayToAReplicaThatIsReplacedGetsThere() {
    cluster.lead(FIRST, 0);
    cluster.run(write("a.0"));
    Note read = Note.anywhere("a.1", null);
    cluster.router.submit(read);
    cluster.replace(FIRST, 1).is(3);
    cluster.time.settle();
    cluster.router.flush();
    cluster.time.settle();
    done(read);
  }

  @Test
  void aRegionWithoutAReplicaHereIsFoundByTryingItsStores() {
    long child = cluster.split("m");
    cluster.away.add(child);
    cluster.lead(child, 0);
    cluster.hear("a");
    cluster.hear("x");
    cluster.lead(child, 3);
    Note right = write("x.1");
    cluster.run(right);
    cluster.time.pass(200);
    done(right);
    assertTrue(right.result.startsWith("x.1 at 3"), right.result);
  }

  @Test
  void aRegionThatHasLeftAllStoresOfItsRouteIsAskedFor() {
    long child = cluster.split("m");
    cluster.lead(child, 3);
    RegionRoute there = cluster.regions.get(child).route();
    cluster.hear("a");
    cluster.cache.put(List.of(new RegionRoute(child, there.range(), there.epoch(), 2, List.of(1L, 2L))));
    cluster.destroy(child, 1);
    cluster.destroy(child, 2);
    Note right = write("x.1");
    cluster.run(right);
    cluster.time.pass(500);
    done(right);
    assertTrue(right.result.startsWith("x.1 at 3"), right.result);
    assertEquals(1, cluster.loads);
  }

  @Test
  void aReplicaThatWasLeftBehindAndKnowsNoLeaderDoesNotKeepAnybodyFromTheRegion() {
    long child = cluster.split("m");
    cluster.hear("a");
    cluster.hear("x");
    cluster.lead(child, 0);
    cluster.destroy(child, 2);
    cluster.leadUnheard(child, 3);
    Note right = write("x.1");
    cluster.run(right);
    cluster.time.pass(1_000);
    done(right);
    assertTrue(right.result.startsWith("x.1 at 3"), right.result);
  }

  @Test
  void aStoreThatIsBehindIsAskedAgain() {
    long child = cluster.split("m");
    cluster.hear("a");
    cluster.hear("x");
    cluster.regions.get(child).version = 1;
    cluster.book(child, 2).failing = new RegionFailure.EpochNotMatch(List.of(cluster.regions.get(child).route()));
    Note right = write("x.1");
    cluster.run(right);
    cluster.time.pass(100);
    assertFalse(right.over);
    cluster.book(child, 2).failing = null;
    cluster.time.pass(100);
    done(right);
  }

  @Test
  void aKeyThatTheOperationDidNotNameIsInAnotherRegion() {
    cluster.split("m");
    cluster.hear("a");
    cluster.hear("x");
    cluster.book(FIRST, 2).failing = new RegionFailure.EpochNotMatch(List.of(cluster.regions.get(FIRST).route()));
    Note sort = write("a.1");
    cluster.run(sort);
    assertInstanceOf(RegionFailure.SeveralRegions.class, sort.failure);
  }

  @Test
  void readsOfThisReplicaMoveTooAndKeepTheirPlace() {
    Lane lane = new Lane();
    cluster.book(FIRST, 1).holdRead("x.1");
    Note first = Note.on(Mode.READ, "x.1", lane, 1, true);
    Note second = Note.on(Mode.WRITE, "x.2", lane, 1, false);
    cluster.run(first, second);
    cluster.split("m");
    cluster.hear("a");
    cluster.hear("x");
    Note third = Note.on(Mode.WRITE, "x.3", lane, 1, false);
    cluster.run(third);
    assertFalse(first.over || second.over || third.over);
    cluster.book(FIRST, 1).releaseReads();
    cluster.time.pass(100);
    done(first, second, third);
    assertEquals(List.of("x.1", "x.2", "x.3"), cluster.lines());
  }

  @Test
  void whatIsForTheLeaderOnlyFindsItsRegion() {
    long child = cluster.split("m");
    cluster.lead(child, 1);
    cluster.hear("a");
    cluster.hear("x");
    Note there = Note.bound(Mode.WRITE, "swept");
    Note elsewhere = Note.bound(Mode.WRITE, "not led");
    Note nowhere = Note.bound(Mode.WRITE, "no such region");
    cluster.router.whereLed(child).submit(there);
    cluster.router.whereLed(FIRST).submit(elsewhere);
    cluster.router.whereLed(99).submit(nowhere);
    cluster.router.flush();
    cluster.time.settle();
    done(there);
    assertEquals(new RegionFailure.NotLeader(2), elsewhere.failure);
    assertEquals(new RegionFailure.NotLeader(0), nowhere.failure);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void whatIsForTheLeaderOnlyFindsAReplicaThatCameAfterItsRoute(long firstLeader) {
    long child = cluster.split("m");
    cluster.lead(child, firstLeader);
    cluster.away.add(child);
    cluster.hear("x");
    assertInstanceOf(RegionFailure.NotLeader.class, sweep(child).failure);
    cluster.away.remove(child);
    cluster.lead(child, 1);
    sweep(child);
    done(sweep(child));
  }

  @Test
  void aReadThatCannotTravelFindsAReplicaThatCameAfterItsRoute() {
    long child = cluster.split("m");
    cluster.lead(child, 2);
    cluster.away.add(child);
    cluster.hear("x");
    Note early = Note.bound(Mode.READ, "x.1");
    cluster.run(early);
    assertInstanceOf(RegionFailure.NotLeader.class, early.failure);
    cluster.away.remove(child);
    Note late = Note.bound(Mode.READ, "x.2");
    cluster.run(late);
    done(late);
  }

  @Test
  void whatIsForTheLeaderOnlyIsRefusedWhenASplitHasDividedItsKeys() {
    cluster.runWide();
    cluster.lead(FIRST, 1);
    cluster.hear("a");
    cluster.lead(cluster.split("m"), 1);
    Note round = Note.bound(Mode.WRITE, "ax.swept");
    cluster.router.whereLed(FIRST).submit(round);
    cluster.router.flush();
    cluster.time.pass(100);
    assertEquals(new RegionFailure.SeveralRegions(), round.failure);
    assertEquals(List.of(), cluster.lines());
  }

  private Note sweep(long region) {
    Note round = Note.bound(Mode.WRITE, "swept");
    cluster.router.whereLed(region).submit(round);
    cluster.router.flush();
    cluster.time.settle();
    return round;
  }

  // ---- the order of a connection

  private final Lane lane = new Lane();

  @Test
  void oneThatIsFoundToSpanRegionsKeepsThoseBehindItWaiting() {
    cluster.runWide();
    cluster.splitKnown("m");
    cluster.book(FIRST, 2).failing = new RegionFailure.EpochNotMatch(List.of(cluster.regions.get(FIRST).route()));
    Note[] notes = {Note.write("a.1", lane), Note.write("ax.2", lane), Note.write("x.3", lane)};
    cluster.run(notes);
    cluster.time.pass(100);
    done(notes);
    assertEquals(List.of("a.1", "ax.2", "x.3"), cluster.lines());
  }

  /** Some of these find their keys where they were sent, and must wait all the same for those before them. */
  @Test
  void whatWasPlacedByOldSettingsKeepsItsOrderWhenItIsPlacedAnew() {
    cluster.runWide();
    cluster.splitKnown("m");
    cluster.regionOf("a").settings = new SharedSettings(1, Bytes.EMPTY);
    Note[] notes = Stream.of("s.1", "as.2", "a.3", "s.4", "x.5", "sx.6", "a.7")
        .map(text -> Note.settled(Mode.WRITE, text, lane, () -> cluster.cache.settings().number() == 1))
        .toArray(Note[]::new);
    cluster.run(notes);
    cluster.time.pass(100);
    done(notes);
    List<String> lines = cluster.lines();
    assertEquals(List.of("s.1", "as.2", "s.4", "sx.6"), lines.stream().filter(line -> line.contains("s")).toList());
    assertEquals(List.of("as.2", "a.3", "a.7"), lines.stream().filter(line -> line.contains("a")).toList());
    assertEquals(List.of("x.5", "sx.6"), lines.stream().filter(line -> line.contains("x")).toList());
  }

  @Test
  void theFirstOfAConnectionKeepsNobodyWaitingWhateverWasSettledBefore() {
    cluster.splitKnown("m");
    cluster.cache.learn(new SharedSettings(1, Bytes.EMPTY));
    cluster.book(FIRST, 2).held = true;
    Note first = Note.write("a.1", lane);
    Note second = Note.write("x.2", lane);
    cluster.run(first, second);
    done(second);
    assertFalse(first.over);
  }

  @Test
  void whatASplitSendsBackIsNotOvertakenByOneOverSeveralRegions() {
    cluster.runWide();
    cluster.book(FIRST, 2).held = true;
    Note first = Note.write("x.1", lane);
    cluster.run(first);
    long child = cluster.splitKnown("m");
    Note[] others = {Note.write("ax.2", lane), Note.write("x.3", lane)};
    cluster.run(others);
    cluster.book(child, 2).held = true;
    cluster.book(FIRST, 2).held = false;
    cluster.book(FIRST, 2).flush();
    cluster.time.pass(10);
    cluster.book(child, 2).held = false;
    cluster.book(child, 2).flush();
    cluster.time.pass(100);
    done(first);
    done(others);
    assertEquals(List.of("x.1", "ax.2", "x.3"), cluster.lines());
  }

  @Test
  void whatNobodyKnowsTheWayOfIsNotOvertakenByOneOverSeveralRegions() {
    cluster.runWide();
    cluster.forgetful = true;
    cluster.silent = true;
    cluster.split("m");
    Note[] notes = {Note.write("x.1", lane), Note.write("ax.2", lane), Note.write("a.3", lane)};
    cluster.run(notes);
    cluster.time.pass(10);
    cluster.silent = false;
    cluster.time.pass(1_200);
    done(notes);
    assertEquals(List.of("x.1", "ax.2", "a.3"), cluster.lines());
  }

  @Test
  void whatIsKnownDoesNotOvertakeOneOnARangeOfWhichNeitherEndIs() {
    cluster.runWide();
    cluster.forgetful = true;
    cluster.silent = true;
    cluster.split("m");
    cluster.run(write("x.0"));
    Note[] notes = {Note.write("xz.1", lane), Note.write("a.2", lane)};
    cluster.run(notes);
    cluster.time.pass(10);
    cluster.silent = false;
    cluster.time.pass(1_200);
    done(notes);
    assertEquals(List.of("x.0", "xz.1", "a.2"), cluster.lines());
  }

  @Test
  void whatStillLiesInTheRegionDoesNotOvertakeWhatASplitHasCutInTwo() {
    cluster.runWide();
    cluster.split("m");
    Note[] notes = {Note.write("ax.1", lane), Note.write("a.2", lane), Note.write("x.3", lane)};
    cluster.run(notes);
    cluster.time.pass(100);
    done(notes);
    assertEquals(List.of("ax.1", "a.2", "x.3"), cluster.lines());
  }

  /** The first may write a key that it does not name, as a time series does. While the router knows one region, no operation waits for another. */
  @Test
  void whatStillLiesInTheRegionDoesNotOvertakeWhatTheFirstSplitHasMovedAway() {
    cluster.runWide();
    cluster.split("m");
    Note[] notes = {Note.write("x.1", lane), Note.write("a.2!", lane), Note.write("x.3", lane)};
    cluster.run(notes);
    cluster.time.pass(100);
    done(notes);
    assertEquals(List.of("x.1", "a.2!", "x.3"), cluster.lines());
  }

  /** It names keys that lie in the region still, keys that lie elsewhere, or none. */
  @ParameterizedTest
  @ValueSource(strings = {"a.1*", "x.1*", ".1"})
  void nothingOvertakesOneThatASplitSendsBackForKeysThatItDoesNotName(String first) {
    cluster.runWide();
    cluster.split("m");
    Note[] notes = {Note.write(first, lane), Note.write("a.2", lane), Note.write("x.3", lane)};
    cluster.run(notes);
    cluster.time.pass(100);
    done(notes);
    assertEquals(first, cluster.lines().getFirst());
    assertEquals(notes.length, cluster.lines().size());
  }

  @Test
  void oneThatMayNeedOtherKeysRunsBehindAllBeforeItAndBeforeAllBehindIt() {
    cluster.runWide();
    long child = cluster.splitKnown("m");
    cluster.book(child, 2).held = true;
    Note first = Note.write("x.1", lane);
    Note sort = Note.write("a.2*", lane);
    Note last = Note.write("x.3", lane);
    cluster.run(first, sort, last);
    assertFalse(sort.over);
    cluster.book(FIRST, 2).failing = new RegionFailure.EpochNotMatch(List.of(cluster.regions.get(FIRST).route()));
    cluster.book(child, 2).held = false;
    cluster.book(child, 2).flush();
    cluster.time.pass(100);
    done(first, sort, last);
    assertEquals(List.of("x.1", "a.2*", "x.3"), cluster.lines());
  }

  @Test
  void oneThatIsRefusedKeepsNobodyWaiting() {
    cluster.splitKnown("m");
    Note[] notes = {Note.write("ax.1", lane), Note.write("a.2", lane), Note.write("ax.3", lane),
        Note.write("x.4", lane)};
    cluster.run(notes);
    done(notes[1], notes[3]);
    assertInstanceOf(RegionFailure.SeveralRegions.class, notes[0].failure);
    assertInstanceOf(RegionFailure.SeveralRegions.class, notes[2].failure);
  }

  @Test
  void oneWhoseClientBreaksWhenItIsToldKeepsNobodyWaiting() {
    cluster.runWide();
    cluster.splitKnown("m");
    Note broken = Note.write("ax.1", lane);
    broken.over = true;
    Note next = Note.write("a.2", lane);
    cluster.send(broken, next);
    assertThrows(IllegalStateException.class, () -> cluster.time.pass(100));
    cluster.time.pass(100);
    done(next);
  }

  /** The write has no name, so nobody can find out. */
  @Test
  void aReadIsNotSentAgainWhenTheWriteBehindItMayHaveBeenDone() {
    RegionsCluster nameless = new RegionsCluster(RouteConfig.defaults().withRequestIds(false));
    Note read = Note.on(Mode.READ, "a.1", lane, 1, false);
    Note other = Note.on(Mode.READ, "b.1", lane, 1, false);
    Note write = Note.write("a.2", lane);
    nameless.wire.dumb.add(2L);
    nameless.run(read, other, write);
    nameless.wire.dumb.remove(2L);
    nameless.wire.cut(2);
    nameless.time.pass(200);
    done(other);
    assertInstanceOf(RegionFailure.Unknown.class, write.failure);
    assertInstanceOf(RegionFailure.Unavailable.class, read.failure);
  }

  @Test
  void aRangeReadIsNotSentAgainAfterAWriteOfAnotherKey() {
    losesReplies(Note.on(Mode.READ, "a.1~", lane, 1, false), Note.write("b.2", lane));
  }

  @Test
  void aReadIsNotSentAgainAfterARangeWrite() {
    losesReplies(Note.on(Mode.READ, "b.1", lane, 1, false), Note.write("a.2~", lane));
  }

  /** Both run, and both replies are lost: the write must be recalled, and the read refused. */
  private void losesReplies(Note read, Note write) {
    cluster.wire.dumb.add(2L);
    cluster.run(read, write);
    cluster.wire.dumb.remove(2L);
    cluster.wire.cut(2);
    cluster.time.pass(200);
    done(write);
    assertInstanceOf(RegionFailure.Unavailable.class, read.failure);
  }

  /** The time for the answers to the reads is over, that for the one to the write is not. */
  @Test
  void aReadIsNotSentAgainWhenTheWriteBehindItWasDoneMeanwhile() {
    Note read = Note.on(Mode.READ, "a.1", lane, 1, false);
    Note other = Note.on(Mode.READ, "b.1", lane, 1, false);
    Note write = Note.write("a.2", lane);
    cluster.wire.dumb.add(2L);
    cluster.run(read, other);
    cluster.wire.dumb.remove(2L);
    cluster.book(RouteCluster.REGION, 2).held = true;
    cluster.run(write);
    cluster.wire.timeOutFirst(2);
    cluster.wire.timeOutFirst(2);
    cluster.book(RouteCluster.REGION, 2).held = false;
    cluster.book(RouteCluster.REGION, 2).flush();
    cluster.time.pass(200);
    done(write, other);
    assertInstanceOf(RegionFailure.Unavailable.class, read.failure);
  }

  @Test
  void aReadIsNotSentAgainWhenALaterReadOfItsKeyWasAnswered() {
    Note read = Note.on(Mode.READ, "a.1", lane, 1, false);
    Note later = Note.on(Mode.READ, "a.2", lane, 1, false);
    Note write = Note.write("b.1", lane);
    cluster.wire.dumb.add(2L);
    cluster.run(read);
    cluster.wire.dumb.remove(2L);
    cluster.book(RouteCluster.REGION, 2).held = true;
    cluster.run(later, write);
    cluster.wire.timeOutFirst(2);
    cluster.book(RouteCluster.REGION, 2).held = false;
    cluster.book(RouteCluster.REGION, 2).flush();
    cluster.time.pass(200);
    done(later, write);
    assertInstanceOf(RegionFailure.Unavailable.class, read.failure);
  }

  /** The first later answer comes before the loss is noticed, and so many follow it that they are not all kept. */
  @ParameterizedTest
  @CsvSource({"READ, 0", "WRITE, 0", "READ, 20", "WRITE, 20"})
  void aReadIsNotSentAgainWhenItsLossIsNoticedAfterALaterAnswer(Mode mode, int more) {
    Note read = Note.on(Mode.READ, "a.1", lane, 1, false);
    Note ofOtherKey = Note.on(Mode.READ, "b.1", lane, 1, false);
    Note ofOtherLane = Note.on(Mode.READ, "a.1", new Lane(), 2, false);
    Note later = Note.on(mode, "a.2", lane, 1, false);
    Note last = Note.on(Mode.READ, "a.3", lane, 1, false);
    cluster.wire.dumb.add(2L);
    cluster.run(read, ofOtherKey, ofOtherLane);
    cluster.wire.dumb.remove(2L);
    cluster.run(later);
    for (int i = 0; i < more; i++) cluster.run(Note.write("c." + i, lane));
    done(later);
    cluster.wire.dumb.add(2L);
    cluster.run(last);
    cluster.wire.dumb.remove(2L);
    cluster.wire.timeOut(2);
    cluster.time.pass(200);
    assertInstanceOf(RegionFailure.Unavailable.class, read.failure);
    done(ofOtherKey, ofOtherLane, last);
  }

  @Test
  void whatWaitsInALaneCountsAsUnderWay() {
    RouteConfig config = RouteConfig.defaults();
    RouteConfig.Limits limits = config.limits();
    RegionsCluster small = new RegionsCluster(RouteCluster.withLimits(config,
        new RouteConfig.Limits(3, limits.waitingBytesMax(), limits.windowBytes(), limits.operationBytesMax(),
            limits.outcomeBytesMax(), limits.servedOperationsMax(), limits.servedBytesMax(), limits.streamsMax(),
            limits.idleChannelsMax())));
    small.runWide();
    small.split("m");
    small.hear("a");
    small.hear("x");
    Note[] notes = {Note.write("ax.1", lane), Note.write("a.2", lane), Note.write("x.3", lane),
        Note.write("a.4", lane)};
    small.run(notes);
    small.time.pass(10);
    done(notes[0], notes[1], notes[2]);
    assertInstanceOf(RegionFailure.Busy.class, notes[3].failure);
    Note again = Note.write("a.5", lane);
    small.run(again);
    done(again);
  }

  @Test
  void whatLiesInDifferentRegionsRunsAtTheSameTime() {
    cluster.splitKnown("m");
    cluster.book(FIRST, 2).held = true;
    Note left = Note.write("a.1", lane);
    Note right = Note.write("x.2", lane);
    cluster.run(left, right);
    done(right);
    assertFalse(left.over);
  }

  @Test
  void messagesForManyRegionsLeaveTogether() {
    cluster.split("m");
    cluster.hear("a");
    cluster.hear("x");
    cluster.run(write("a.0"), write("x.0"));
    int flights = cluster.wire.flights;
    cluster.send(write("a.1"), write("x.1"), write("a.2"));
    assertEquals(flights + 1, cluster.wire.flights);
    cluster.time.settle();
  }

  @Test
  void aReadThatWaitsForAnEarlierWriteKeepsItsPlaceInItsLaneThroughASplit() {
    Lane lane = new Lane();
    Note[] notes = {Note.on(Mode.WRITE, "x.1", lane, 1, false), Note.bound(Mode.READ, "x.2", lane),
        Note.on(Mode.WRITE, "x.3", lane, 1, false)};
    cluster.book(FIRST, 2).held = true;
    cluster.run(notes);
    cluster.split("m");
    cluster.book(FIRST, 2).held = false;
    cluster.book(FIRST, 2).flush();
    cluster.time.pass(100);
    done(notes);
    assertEquals(List.of("x.1", "x.2", "x.3"), cluster.lines());
  }

  @Test
  void aWriteThatTheLeaderLeavesToACoordinatorRunsThereOnce() {
    cluster.runWide();
    cluster.book(FIRST, 2).failing = new RegionFailure.SeveralRegions();
    Note write = write("a.1");
    cluster.run(write);
    cluster.time.pass(100);
    done(write);
    assertEquals(List.of("a.1"), cluster.lines());
  }

  @Test
  void anExclusiveOperationThatClosesNoRegionsIsRefusedOverSeveral() {
    cluster.runWide();
    cluster.split("m");
    cluster.hear("a");
    cluster.hear("x");
    Note exclusive = Note.on(Mode.EXCLUSIVE, "ax.1", null, 1, false);
    cluster.run(exclusive);
    assertEquals(new RegionFailure.SeveralRegions(), exclusive.failure);
  }

  @Test
  void aKeyIsLedHereOnlyIfItsRegionIsKnownAndTheReplicaOfThisStoreLeads() {
    byte[] key = {'a'};
    assertNull(cluster.router.ledHere(key));
    cluster.lead(FIRST, 1);
    assertEquals(KeyRange.ALL, cluster.router.ledHere(key));
    cluster.split("m");
    cluster.hear("x");
    assertNull(cluster.router.ledHere(key));
  }

  @Test
  void aRouterWithoutASenderOfBatchesRunsNothingInOne() {
    List<Object> told = new ArrayList<>();
    cluster.router.runInBatch(List.of(write("a.1")), told::add, told::add);
    assertEquals(List.of(new BitSet()), told);
    assertEquals(List.of(), cluster.lines());
  }

  /** Otherwise the next wait would ask only for the later writes, and promise copies that the earlier ones lack. */
  @Test
  void writesThatHadTooFewCopiesWhenTheTimeWasOverAreWaitedForAgain() {
    Lane lane = new Lane();
    lane.written().anywhere();
    cluster.wire.deaf.add(2L);
    List<Integer> told = new ArrayList<>();
    cluster.router.awaitCopies(lane, 2, told::add).withdraw();
    cluster.time.pass(200);
    assertEquals(List.of(0), told);
    assertEquals(List.of(KeyRange.ALL), lane.written().ranges(0));
  }
}
