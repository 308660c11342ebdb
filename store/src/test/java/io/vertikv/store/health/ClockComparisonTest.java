package io.vertikv.store.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.TimeTrust;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores with clocks and probes, on one virtual time. */
class ClockComparisonTest {
  private static final long START_MILLIS = 1_700_000_000_000L;
  private static final long HOUR = 3_600_000;

  private final List<Store> stores = new ArrayList<>();
  private final Queue<Runnable> wire = new ArrayDeque<>();
  private long passedMillis;

  @ParameterizedTest
  @ValueSource(longs = {HOUR, -HOUR, 501})
  void aStepOfAMinorityChangesNoReadingAndIsReported(long step) {
    start(0, 0, 0, 0, 0);
    shift(step, 0, 1);
    assertErrors(0, 0, 0, 0, 0);
    rounds(5);
    assertErrors(0, 0, 0, 0, 0);
    assertReported(true, true, false, false, false);

    shift(0, 0, 1);
    rounds(1);
    assertReported(false, false, false, false, false);
  }

  @Test
  void aStepOfAMajorityIsFollowedByAllInOneRoundAlsoBack() {
    start(0, 0, 0);
    shift(HOUR, 0, 1);
    rounds(1);
    assertErrors(HOUR, HOUR, HOUR);
    assertReported(false, false, true);

    shift(0, 0, 1);
    rounds(1);
    assertErrors(0, 0, 0);
  }

  @Test
  void clocksThatAllDifferGiveTheMedian() {
    start(-HOUR, 2_000, HOUR);
    assertErrors(2_000, 2_000, 2_000);
    for (Store each : stores) assertEquals(TimeTrust.CONFIRMED, each.clock.trust());
  }

  @Test
  void theAnswerOfAClockThatAgreesStartsNoComparison() {
    start(0, 0, 0, 0, 0);
    Store first = stores.getFirst();
    first.probes.probe(1);
    first.monotonicReadings = 0;
    deliver();
    assertEquals(1, first.monotonicReadings, "only for the round trip");
  }

  @Test
  void anOldAnswerMakesNoMajority() {
    start(0, 0, 0);
    shift(HOUR, 1);
    rounds(1);
    shift(0, 1);
    shift(HOUR, 0);
    stores.getFirst().comparison.everySecond();
    assertErrors(0, 0, 0);
    deliver();
    assertErrors(0, 0, 0);
  }

  @Test
  void slowAnswersMoveNothingAndDelayNoStartBeyondThemselves() {
    open(0, 0, 0);
    stores.forEach(each -> each.comparison.start());
    for (int round = 0; round < 3; round++) {
      for (int left = wire.size(); left > 0; left--) wire.remove().run();
      passedMillis += 2_900;
      deliver();
      assertErrors(0, 0, 0);
      assertReported(false, false, false);
      for (Store each : stores) assertEquals(TimeTrust.CONFIRMED, each.clock.trust());
      stores.forEach(each -> each.probes.everySecond());
    }
  }

  @Test
  void withoutAMajorityTheMonotonicClockGoesOn() {
    start(0, 0, 0);
    stores.getFirst().cutOff = true;
    shift(HOUR, 0);
    rounds(10);
    assertErrors(0, 0, 0);
    assertReported(true, false, false);
  }

  @Test
  void storesBetweenTwoMediansAgreeOnOneTime() {
    start(0, 0, HOUR, HOUR);
    stores.forEach(each -> each.clock.setTrust(TimeTrust.CONFIRMED));
    ClusterClock ahead = stores.getLast().clock;
    ahead.setOffset(ahead.offsetMillis() + HOUR / 2);
    rounds(3);
    assertErrors(HOUR / 2, HOUR / 2, HOUR / 2, HOUR / 2);
  }

  @ParameterizedTest
  @ValueSource(longs = {100, -100})
  void twoOfThreeStoresKeepOneTimeWhileTheirClocksDriftApart(long millisPerRound) {
    start(0, 0, 0);
    stores.get(2).cutOff = true;
    for (int round = 0; round < 1_800; round++) {
      stores.get(1).driftMillis += millisPerRound;
      rounds(1);
      assertEquals((double) stores.get(0).clock.millis(), (double) stores.get(1).clock.millis(), 1_000);
    }

    stores.get(2).cutOff = false;
    rounds(2);
    assertErrors(0, 0, 0);
  }

  @Test
  void noStoreJumpsToAMuchLaterTimeThatTheSilentStoreMayRefute() {
    splitTheTime();
    assertErrors(0, HOUR, HOUR);

    shift(0, 2);
    stores.get(2).cutOff = false;
    rounds(2);
    assertErrors(0, 0, 0);
  }

  /** A region's time of expiry falls only to a confirmed time. */
  @Test
  void theEarlierOfTwoTimesIsUnconfirmedUntilAMajorityDecides() {
    splitTheTime();
    ClusterClock earlier = stores.getFirst().clock;
    assertEquals(TimeTrust.UNCONFIRMED, earlier.trust());
    assertEquals(TimeTrust.CONFIRMED, stores.get(1).clock.trust());

    stores.get(1).cutOff = true;
    rounds(5);
    assertEquals(TimeTrust.UNCONFIRMED, earlier.trust());

    stores.get(1).cutOff = false;
    shift(0, 1);
    rounds(2);
    assertErrors(0, 0, HOUR);
    assertEquals(TimeTrust.CONFIRMED, earlier.trust());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void ofTwoTimesARestartedStoreTakesTheOthers(int restarted) {
    splitTheTime();
    stores.set(restarted, new Store(restarted, stores.get(restarted).shiftMillis).open());
    stores.get(restarted).comparison.start();
    deliver();
    rounds(2);
    long kept = restarted == 0 ? HOUR : 0;
    assertErrors(kept, kept, HOUR);
    for (Store each : stores) assertEquals(TimeTrust.CONFIRMED, each.clock.trust());
  }

  @Test
  void twoTimesAreReportedThoughEachAgreesWithItsMachine() {
    splitTheTime();
    assertReported(false, false, false);
    assertEquals("the clock of store 1 is 3600000 ms ahead of this machine's, and no majority of the clocks agrees; "
        + "that store's time is 3600000 ms ahead of this store's", undecided(0));
    assertEquals("the clock of store 0 is 3600000 ms behind this machine's, and no majority of the clocks agrees; "
        + "that store's time is 3600000 ms behind this store's", undecided(1));

    stores.get(2).cutOff = false;
    rounds(2);
    for (int store = 0; store < 3; store++) assertNull(undecided(store));
  }

  /** The operator's way out needs neither the lost store nor a restart, whichever clock is the wrong one. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void twoTimesBecomeOneOnceTheWrongClockIsCorrected(int wrong) {
    splitTheTime();
    long right = wrong == 0 ? HOUR : 0;
    shift(right, wrong);
    rounds(2);
    assertErrors(right, right, HOUR);
    for (int store = 0; store < 2; store++) {
      assertNull(undecided(store));
      assertEquals(TimeTrust.CONFIRMED, stores.get(store).clock.trust());
    }
  }

  @Test
  void aGuessBetweenTwoClocksIsReportedUntilOneIsCorrected() {
    open(0, -HOUR, 0);
    stores.get(2).cutOff = true;
    rounds(2);
    assertNull(undecided(0));
    rounds(2);
    assertErrors(-HOUR, -HOUR, 0);
    assertEquals("the clock of store 1 is 3600000 ms behind this machine's, and no majority of the clocks agrees",
        undecided(0));

    shift(0, 1);
    rounds(2);
    assertErrors(0, 0, 0);
    assertNull(undecided(0));
  }

  @Test
  void theTimeIsDecidedWhileAMajorityAgrees() {
    start(0, 0, 0, HOUR, 0);
    stores.getLast().cutOff = true;
    rounds(5);
    for (int store = 0; store < 5; store++) assertNull(undecided(store));
  }

  @Test
  void aMinorityDoesNotFollowALaterStore() {
    start(0, 0, 0, 0, 0);
    for (Store each : stores.subList(2, 5)) each.cutOff = true;
    rounds(4);
    stores.get(1).driftMillis = 2_000;
    rounds(3);
    assertErrors(0, 2_000, 0, 0, 0);
  }

  @Test
  void ofTwoStoresBothMustStep() {
    start(0, 0);
    shift(-HOUR, 0);
    rounds(2);
    assertErrors(0, 0);
    shift(-HOUR, 1);
    rounds(1);
    assertErrors(-HOUR, -HOUR);
  }

  @ParameterizedTest
  @ValueSource(longs = {HOUR, -HOUR})
  void aStoreThatStartsWithAWrongClockTakesTheTimeOfOneConfirmedPeer(long step) {
    start(0, 0, 0);
    stores.get(2).cutOff = true;
    Store restarted = new Store(0, step);
    stores.set(0, restarted.open());
    assertEquals(TimeTrust.UNKNOWN, restarted.clock.trust());
    restarted.comparison.start();
    deliver();
    assertEquals(TimeTrust.CONFIRMED, restarted.clock.trust());
    assertErrors(0, 0, 0);
  }

  @Test
  void storesThatStartAndDisagreeWaitForTheThirdAndThenTakeTheEarlierClock() {
    open(HOUR, 0, 0);
    stores.get(2).cutOff = true;
    rounds(2);
    assertEquals(TimeTrust.UNKNOWN, stores.getFirst().clock.trust());
    rounds(1);
    assertEquals(TimeTrust.UNCONFIRMED, stores.getFirst().clock.trust());
    assertErrors(0, 0, 0);
  }

  @Test
  void aStoreThatHasHeardNoClockWaitsAgainWhenALinkOpens() {
    open(HOUR, 0, 0);
    Store lone = stores.getFirst();
    lone.cutOff = true;
    rounds(3);
    assertEquals(TimeTrust.UNCONFIRMED, lone.clock.trust());
    lone.cutOff = false;
    lone.comparison.connected();
    assertEquals(TimeTrust.UNKNOWN, lone.clock.trust());
    rounds(1);
    assertErrors(0, 0, 0);
  }

  @Test
  void aSingleNodeFollowsItsClockAtOnce() {
    start(0);
    for (long step : List.of(HOUR, 0L, -HOUR)) {
      shift(step, 0);
      assertErrors(step);
      rounds(1);
      assertEquals(TimeTrust.CONFIRMED, stores.getFirst().clock.trust());
    }
  }

  @Test
  void aRightClockCostsOneReadingOfTheMonotonicClockInAMillisecond() {
    start(0, 0, 0);
    Store store = stores.getFirst();
    passedMillis++;
    store.monotonicReadings = 0;
    for (int i = 0; i < 1000; i++) assertTrue(store.clock.millis() > START_MILLIS);
    assertEquals(1, store.monotonicReadings);
  }

  private void open(long... shifts) {
    for (long shift : shifts) stores.add(new Store(stores.size(), shift));
    stores.forEach(Store::open);
  }

  private void start(long... shifts) {
    open(shifts);
    stores.forEach(each -> each.comparison.start());
    deliver();
  }

  /** The first store misses a step of the other two, and returns when the third is lost. */
  private void splitTheTime() {
    start(0, 0, 0);
    stores.getFirst().cutOff = true;
    shift(HOUR, 1, 2);
    rounds(4);
    stores.getLast().cutOff = true;
    rounds(4);
    stores.getFirst().cutOff = false;
    rounds(4);
  }

  private void shift(long millis, int... indexes) {
    for (int index : indexes) stores.get(index).shiftMillis = millis;
  }

  private void rounds(int count) {
    for (int i = 0; i < count; i++) {
      passedMillis += 1_000;
      for (Store each : stores) {
        each.probes.everySecond();
        each.comparison.everySecond();
      }
      deliver();
    }
  }

  private void deliver() {
    while (!wire.isEmpty()) wire.remove().run();
  }

  private void assertErrors(long... millis) {
    assertEquals(LongStream.of(millis).boxed().toList(),
        stores.stream().map(each -> each.clock.millis() - START_MILLIS - passedMillis).toList());
  }

  private void assertReported(Boolean... reported) {
    assertEquals(List.of(reported),
        stores.stream().map(each -> each.conditions.present().containsKey(StoreCondition.CLOCK_OFFSET)).toList());
  }

  private String undecided(int store) {
    return stores.get(store).conditions.present().get(StoreCondition.TIME_UNDECIDED);
  }

  private final class Store implements Loop, Transport {
    final long id;
    final StoreConditions conditions = new StoreConditions();
    ClusterClock clock;
    PeerProbes probes;
    ClockComparison comparison;
    long shiftMillis;
    /** Of both of its clocks. */
    long driftMillis;
    boolean cutOff;
    int monotonicReadings;

    Store(long id, long shiftMillis) {
      this.id = id;
      this.shiftMillis = shiftMillis;
    }

    Store open() {
      clock = new ClusterClock(this::wallMillis, this::nanoTime);
      List<Long> others = LongStream.range(0, stores.size()).filter(other -> other != id).boxed().toList();
      probes = new PeerProbes(this, this,
          new PeerProbes.Sources(() -> others, clock::readings, () -> ProbedStatus.Pace.HEALTHY, () -> 0, () -> true));
      comparison = ClockComparison.open(clock, probes, conditions, others.isEmpty());
      return this;
    }

    @Override
    public long nanoTime() {
      monotonicReadings++;
      return (passedMillis + driftMillis - 77_777 * id) * 1_000_000;
    }

    @Override
    public long wallMillis() { return START_MILLIS + passedMillis + driftMillis + shiftMillis; }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      Store other = stores.get((int) store);
      if (cutOff || other.cutOff) return;
      wire.add(() -> other.probes.asked(id, payload, answer -> wire.add(() -> reply.answered(answer))));
    }

    @Override
    public void send(long store, GroupMessage message) { throw new AssertionError(message); }

    @Override
    public void flush() {}

    @Override
    public void execute(Runnable task) { wire.add(task); }

    @Override
    public Cancellable schedule(long delayMillis, Runnable task) { throw new AssertionError("no timers here"); }

    @Override
    public boolean inLoop() { return true; }
  }

  @Test
  void aSingleNodeFollowsItsClockAlsoAfterAnotherStoreHasAnswered() {
    start(0);
    stores.add(new Store(1, HOUR));
    stores.getLast().open();

    stores.getFirst().probes.probe(1);
    deliver();
    shift(-HOUR, 0);

    assertEquals(1, stores.getFirst().probes.answers().size());
    assertErrors(-HOUR, HOUR);
  }
}
