package io.vertikv.store.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.admission.QueueingModel.Client;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The window and the order of admission, in virtual time. */
class AdmissionQueueTest {
  private static final long TARGET_MILLIS = QueueingModel.LIMITS.queueMillis();
  private static final long SETTLING_MILLIS = 3_000;
  private static final long MEASURED_MILLIS = 5_000;

  private final QueueingModel model = new QueueingModel(0);

  private static long served(List<Client> clients) { return clients.stream().mapToLong(each -> each.served).sum(); }

  @ParameterizedTest
  @CsvSource({"1500, 1, 10", "1500, 16, 10", "15000, 16, 10", "1500, 16, 100", "1, 10000, 10", "1500, 16, 2"})
  void aCrowdOfAnySizeKeepsTheServerBusyAndItsQueueShort(int clients, int pipeline, int capacity) {
    model.capacity = capacity;
    List<Client> crowd = model.crowd(clients, pipeline);
    model.pass(SETTLING_MILLIS);
    long before = served(crowd);

    long queueMillis = model.pass(MEASURED_MILLIS);

    assertTrue(queueMillis <= 2 * TARGET_MILLIS, queueMillis + " ms of work were inside");
    assertEquals(capacity * MEASURED_MILLIS, served(crowd) - before);
  }

  /** Each command takes longer than two periods here, so none may be taken for one that is stuck. */
  @Test
  void theQueueOfAVerySlowServerDoesNotGrow() {
    model.capacity = 1;
    model.slowdown = 10;
    model.crowd(1_500, 16);
    model.pass(2 * MEASURED_MILLIS);

    long queueMillis = model.pass(4 * MEASURED_MILLIS);

    long smallestWindowMillis = model.slowdown * QueueingModel.LIMITS.bytesMin() / QueueingModel.COMMAND_BYTES;
    assertTrue(queueMillis < 3 * smallestWindowMillis / 2, queueMillis + " ms of work were inside");
  }

  /** In most periods only the quick client's commands end. */
  @Test
  void theQueueOfAServerWithLongBatchesDoesNotGrow() {
    model.capacity = 50;
    model.slowdown = 1_000;
    model.crowd(1_500, 16);
    model.client(1, 20).isQuick = true;
    model.pass(6 * MEASURED_MILLIS);
    long queueMillis = model.pass(4 * MEASURED_MILLIS);
    assertTrue(queueMillis <= 3 * model.slowdown, queueMillis + " ms of work were inside");
    assertTrue(model.queue.isOverloaded());
  }

  @Test
  void aClientThatAlwaysPausesGoesBeforeACrowdThatOftenDoes() {
    model.capacity = 1;
    for (Client each : model.crowd(1_500, 1)) each.delayedOneIn = 2;
    Client modest = model.client(1, 20);
    model.pass(4 * SETTLING_MILLIS);
    modest.longestMillis = 0;
    model.pass(MEASURED_MILLIS);
    assertTrue(modest.longestMillis <= 4 * TARGET_MILLIS, modest.longestMillis + " ms");
  }

  @ParameterizedTest
  @CsvSource({"100, true", "100000, false"})
  void aConnectionWithRareCommandsGoesBeforeASuddenCrowdOfNewOnes(long earlierCommands, boolean goesFirst) {
    QueueingModel slow = new QueueingModel(0);
    slow.capacity = 1;
    slow.crowd(5_000, 1);
    QueueingModel.Client earlier = slow.client(1, 20);
    earlier.earlierCommands = earlierCommands;
    earlier.ageNanos = TimeUnit.SECONDS.toNanos(10);
    slow.pass(1_500);
    assertEquals(goesFirst, earlier.served > 0);
  }

  @Test
  void theWindowFollowsTheCapacity() {
    List<Client> crowd = model.crowd(1_500, 16);
    model.pass(SETTLING_MILLIS);
    model.capacity = 200;
    model.pass(1_000);
    long before = served(crowd);
    model.pass(1_000);
    assertEquals(200_000, served(crowd) - before);

    model.capacity = 10;
    model.pass(SETTLING_MILLIS);
    assertTrue(model.pass(1_000) <= 2 * TARGET_MILLIS);
  }

  @Test
  void aLightClientWaitsOnlyForTheWorkThatIsInside() {
    List<Client> crowd = model.crowd(1_500, 16);
    Client light = model.client(1, 100);
    model.pass(2 * SETTLING_MILLIS);
    light.longestMillis = 0;
    long before = light.served;

    model.pass(MEASURED_MILLIS);

    assertTrue(crowd.getFirst().longestMillis > 2_000);
    assertTrue(light.served > before && light.longestMillis <= 3 * TARGET_MILLIS, light.longestMillis + " ms");
  }

  /** An equal share would be one command in a second and a half. */
  @ParameterizedTest
  @ValueSource(ints = {1, 16})
  void aClientThatPausesGetsMoreThanAnEqualShare(int pipeline) {
    model.capacity = 1;
    model.crowd(1_500, pipeline);
    Client modest = model.client(1, 20);
    model.pass(2 * SETTLING_MILLIS);
    modest.longestMillis = 0;

    model.pass(MEASURED_MILLIS);

    assertTrue(modest.longestMillis <= 3 * TARGET_MILLIS, modest.longestMillis + " ms");
  }

  @Test
  void aCrowdThatPausesStarvesNobody() {
    for (int i = 0; i < 5_000; i++) model.client(1, 20);
    List<Client> bulk = model.crowd(1_000, 16);
    model.pass(SETTLING_MILLIS);
    long before = served(bulk);

    model.pass(MEASURED_MILLIS);

    double equalShare = model.capacity * MEASURED_MILLIS / 6.0;
    assertTrue(served(bulk) - before > equalShare / 3, served(bulk) - before + " commands");
  }

  @Test
  void usersShareTheServerWhateverTheirConnections() {
    List<Client> many = model.crowd(1_000, 16);
    List<Client> few = model.crowd(10, 100);
    for (Client each : few) each.user = "reports";
    model.pass(SETTLING_MILLIS);
    long manyBefore = served(many);
    long fewBefore = served(few);

    model.pass(4 * MEASURED_MILLIS);

    double ratio = (double) (served(few) - fewBefore) / (served(many) - manyBefore);
    assertTrue(ratio > 0.5 && ratio < 2, "the user with few connections got " + ratio + " of the other's share");
  }

  @Test
  void aNewConnectionPassesTheQueue() {
    model.crowd(1_500, 16);
    model.pass(SETTLING_MILLIS);
    Client operator = model.client(1, MEASURED_MILLIS);

    model.pass(2 * TARGET_MILLIS);

    assertEquals(1, operator.served);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void connectionsShareTheServerWhateverTheirPipelinesAndNoneStarves(boolean othersReconnect) {
    List<Client> deep = model.crowd(100, 500);
    List<Client> others = model.crowd(900, 1);
    for (Client each : others) each.reconnects = othersReconnect;
    model.pass(SETTLING_MILLIS);
    for (Client each : deep) each.served = 0;
    for (Client each : others) each.served = 0;

    model.pass(4 * MEASURED_MILLIS);

    LongSummaryStatistics ofDeep = deep.stream().mapToLong(each -> each.served).summaryStatistics();
    double ofOthers = (double) served(others) / others.size();
    assertTrue(ofDeep.getMin() > ofOthers / 4 && ofDeep.getMax() < 4 * ofOthers, ofDeep + " beside " + ofOthers);
  }

  @Test
  void commandsThatAreStuckKeepNobodyOutForLong() {
    Client healthy = model.client(1, 0);
    model.client(10_000, 0).isStuck = true;
    model.pass(4 * SETTLING_MILLIS);

    assertTrue(healthy.longestMillis <= 4 * TARGET_MILLIS, healthy.longestMillis + " ms");
    assertTrue(model.queue.isOpen());
    assertFalse(model.queue.isOverloaded());
  }

  @Test
  void distanceIsNotTakenForAQueue() {
    QueueingModel far = new QueueingModel(400);
    far.capacity = 100;
    far.distanceMillis = 100;
    List<Client> bulk = far.crowd(4, 1_000);
    far.pass(SETTLING_MILLIS);
    long before = served(bulk);

    far.pass(MEASURED_MILLIS);

    assertTrue(served(bulk) - before > 0.95 * 4_000 * MEASURED_MILLIS / far.distanceMillis);
    assertFalse(far.queue.isOverloaded());
  }

  @Test
  void slowCommandsOfFewClientsLeaveTheWindowOpen() {
    model.distanceMillis = 10 * TARGET_MILLIS;
    model.crowd(10, 1);
    model.pass(SETTLING_MILLIS);

    assertFalse(model.queue.isOverloaded());
  }

  @Test
  void theWindowOpensAgainWhenTheCrowdHasGone() {
    List<Client> crowd = model.crowd(1_500, 1);
    model.client(1, 100);
    model.pass(SETTLING_MILLIS);
    assertTrue(model.queue.isOverloaded());

    for (Client each : crowd) each.isStuck = true;
    model.pass(2_000);

    assertFalse(model.queue.isOverloaded());
  }

  @Test
  void aConnectionThatDoesNotWaitTakesNobodyOutOfTheQueue() {
    List<Client> crowd = model.crowd(1_500, 16);
    model.pass(SETTLING_MILLIS);
    model.queue.cancel(model.queue.newPlace(() -> {}, 0, 0));
    long before = served(crowd);
    model.pass(100);
    assertEquals(model.capacity * 100L, served(crowd) - before);
  }
}
