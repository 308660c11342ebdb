package io.vertikv.txn.route;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.WaitHandle;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Waits of store 1 for the disks of one region with three replicas. */
class DurableWaitTest implements RegionGateway {
  private static final List<Long> STORES = List.of(1L, 2L, 3L);

  private final RouteTime time = new RouteTime();
  private final Loop loop = time.loop();
  private final RouteNetwork network = new RouteNetwork(time,
      store -> StoreSyncs.handler(loop, this.network, disk(store)));
  private final StoreSyncs syncs = new StoreSyncs(loop, network, 1, disk(1));
  private final RouteCache routes = new RouteCache();
  /** Stores whose disks answer that they have not synced. */
  private final Set<Long> failing = new HashSet<>();
  /** Stores whose disks answer only through {@link #late}. */
  private final Set<Long> slow = new HashSet<>();
  private final List<Consumer<Boolean>> late = new ArrayList<>();
  /** The stores that have the region's last commit. */
  private List<Long> holders = STORES;
  /** The voters' stores, in two sets if the membership is joint. Empty: the leader answers as below cluster version 38. */
  private List<List<Long>> voters = List.of();
  private int questionsToRegion;
  private int ends;

  DurableWaitTest() { routes.put(List.of(new RegionRoute(2, KeyRange.ALL, RegionEpoch.FIRST, 1, STORES))); }

  private StoreSyncs.Disk disk(long store) {
    return (caller, told) -> {
      if (slow.contains(store)) late.add(told);
      else caller.execute(() -> told.accept(!failing.contains(store)));
    };
  }

  @Override
  public WaitHandle await(WaitingOperation operation) {
    questionsToRegion++;
    ByteWriter outcome = new ByteWriter().u8(voters.isEmpty() ? 1 : 2).sized(KeyRange.ALL.end());
    if (!voters.isEmpty()) outcome.u8(voters.size());
    for (List<Long> set : voters) {
      List<Long> holding = set.stream().filter(holders::contains).toList();
      outcome.varint(set.size()).varint(holding.size());
      holding.forEach(outcome::varint);
    }
    holders.forEach(outcome::varint);
    operation.codec().recall(outcome.toByteArray());
    loop.execute(operation::completed);
    return null;
  }

  @Override
  public void submit(RegionOperation operation) { throw new AssertionError("no wait has failed"); }

  @Override
  public void flush() {}

  private SyncedWait awaitDisks(int wanted, Consumer<Integer> told) {
    SyncedWait wait = new SyncedWait(loop, this, syncs, wanted, told::accept);
    wait.begin(List.of(KeyRange.ALL), routes);
    return wait;
  }

  private DurableWait awaitDurable() {
    DurableWait wait = new DurableWait(loop, done -> awaitDisks(SyncedWait.MAJORITY, _ -> done.run()), () -> ends++);
    wait.begin(syncs, STORES);
    return wait;
  }

  private void pass(long millis) {
    for (long passed = 0; passed < millis; passed += 10) {
      network.flush();
      time.pass(10);
    }
  }

  private void answerLate() {
    List.copyOf(late).forEach(told -> told.accept(true));
    pass(1_000);
  }

  @Test
  void noRegionIsAskedWhenAllStoresSync() {
    awaitDurable();
    pass(1_000);
    assertEquals(1, ends);
    assertEquals(0, questionsToRegion);
  }

  @Test
  void theOtherStoresSufficeAtOnceWhenOneCannotSync() {
    failing.add(3L);
    awaitDurable();
    pass(50);
    assertEquals(1, ends);
  }

  @Test
  void aSlowStoreCostsAShortTimeAndItsLateAnswerEndsNothingAgain() {
    slow.add(3L);
    awaitDurable();
    pass(100);
    assertEquals(0, ends);
    pass(200);
    assertEquals(1, ends);
    answerLate();
    assertEquals(1, ends);
  }

  @Test
  void aStoreThatLacksTheCommitCountsOnlyWhenItHasCaughtUp() {
    holders = List.of(1L, 3L);
    network.unreachable.add(3L);
    awaitDurable();
    pass(1_000);
    assertEquals(0, ends);
    holders = STORES;
    pass(300);
    assertEquals(1, ends);
  }

  /** The leader leaves out a replica that is out of service, although that one has acknowledged the commit. */
  @Test
  void theLeadersDiskAloneIsNoMajorityOfThreeReplicas() {
    holders = List.of(1L);
    failing.add(2L);
    awaitDurable();
    pass(1_000);
    assertEquals(0, ends);
    holders = List.of(1L, 3L);
    pass(300);
    assertEquals(1, ends);
  }

  @Test
  void aMajorityOfTheVotersSufficesBesideALearnerThatLags() {
    routes.put(List.of(new RegionRoute(2, KeyRange.ALL, new RegionEpoch(5, 5), 1, List.of(1L, 2L, 3L, 4L))));
    holders = List.of(1L, 2L);
    network.unreachable.add(3L);
    awaitDurable();
    pass(50);
    assertEquals(1, ends);
  }

  /** The region has a replica on each of the stores 1 to 5, and all except the last have the commit. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      # voters | outgoing | stores that cannot sync | ends
      1 2 5    |          | 2                       | 0
      1 2 5    |          | 3 4                     | 1
      1 2 3 4  |          | 2 3                     | 0
      1 2 3    | 1 4 5    | 4                       | 0
      1 4 5    | 1 2 3    | 4                       | 0
      1 2 3    | 1 2 4    | 3 4                     | 1
      """)
  void onlyAMajorityOfEachSetOfVotersCounts(String incoming, String outgoing, String unsynced, int expected) {
    routes.put(List.of(new RegionRoute(2, KeyRange.ALL, new RegionEpoch(5, 5), 1, stores("1 2 3 4 5"))));
    holders = stores("1 2 3 4");
    voters = outgoing == null ? List.of(stores(incoming)) : List.of(stores(incoming), stores(outgoing));
    failing.addAll(stores(unsynced));
    awaitDisks(SyncedWait.MAJORITY, _ -> ends++);
    pass(1_000);
    assertEquals(expected, ends);
    failing.clear();
    pass(300);
    assertEquals(1, ends);
  }

  private static List<Long> stores(String ids) { return Stream.of(ids.split(" ", -1)).map(Long::valueOf).toList(); }

  @Test
  void twoDisksAreNoMajorityOfFiveReplicas() {
    routes.put(List.of(new RegionRoute(2, KeyRange.ALL, new RegionEpoch(5, 5), 1, List.of(1L, 2L, 3L, 4L, 5L))));
    failing.add(3L);
    awaitDurable();
    pass(1_000);
    assertEquals(0, ends);
    failing.clear();
    pass(300);
    assertEquals(1, ends);
  }

  @Test
  void anAnswerThatCannotBeReadIsNoSync() {
    network.garbled = true;
    awaitDurable();
    pass(1_000);
    assertEquals(0, ends);
  }

  @Test
  void aWaitThatWasLeftAsksNoFurtherAndTellsNothing() {
    failing.addAll(List.of(2L, 3L));
    DurableWait wait = awaitDurable();
    pass(100);
    wait.leave();
    int asked = questionsToRegion;
    failing.clear();
    pass(1_000);
    assertEquals(asked, questionsToRegion);
    assertEquals(0, ends);
  }

  @Test
  void aClientWhoseTimeIsOverIsToldOnceHowManyDisksHaveSynced() {
    slow.add(3L);
    List<Integer> told = new ArrayList<>();
    SyncedWait wait = awaitDisks(3, told::add);
    pass(100);
    wait.withdraw();
    wait.withdraw();
    answerLate();
    assertEquals(List.of(2), told);
  }

  @Test
  void aRefusalThatComesAfterTheClientHasLeftAsksNoRegion() {
    slow.add(3L);
    DurableWait wait = awaitDurable();
    pass(50);
    wait.leave();
    late.getFirst().accept(false);
    pass(1_000);
    assertEquals(0, questionsToRegion);
  }

  /** Without a route the number of replicas is not known, and the holders are a majority only together. */
  @Test
  void allHoldersMustSyncWhileTheRegionsRouteIsNotKnown() {
    holders = List.of(1L, 2L);
    failing.add(2L);
    new SyncedWait(loop, this, syncs, SyncedWait.MAJORITY, _ -> ends++).begin(List.of(KeyRange.ALL), new RouteCache());
    pass(1_000);
    assertEquals(0, ends);
    failing.clear();
    pass(300);
    assertEquals(1, ends);
  }
}
