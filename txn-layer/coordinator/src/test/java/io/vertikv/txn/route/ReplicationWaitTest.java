package io.vertikv.txn.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.fanout.FanOut;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.WaitHandle;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Region n has the key n. All regions have three copies, except one that has two. */
class ReplicationWaitTest implements RegionGateway {
  private static final int LAGGING = 7;

  private final List<RegionOperation> waiting = new ArrayList<>();
  private final ArrayDeque<Runnable> batches = new ArrayDeque<>();
  private final List<Integer> told = new ArrayList<>();
  private final List<RegionOperation> looks = new ArrayList<>();
  private final RouteTime time = new RouteTime();
  private final ReplicationWait wait = new ReplicationWait(time.loop(), this, 3, told::add);

  private static byte[] key(int number) { return new ByteWriter().u32(number).toByteArray(); }

  private static int keyOf(RegionOperation operation) {
    int[] key = new int[1];
    operation.keys(bytes -> key[0] = new ByteReader(bytes).u32());
    return key[0];
  }

  private static void answer(RegionOperation operation, int copies) {
    ByteWriter outcome = new ByteWriter().u8(1).sized(key(keyOf(operation) + 1));
    for (int store = 1; store <= copies; store++) outcome.varint(store);
    operation.codec().recall(outcome.toByteArray());
  }

  private void begin(int regions) {
    RouteCache routes = new RouteCache();
    routes.put(IntStream.range(0, regions)
        .mapToObj(i -> new RegionRoute(i + 1, new KeyRange(key(i), key(i + 1)), RegionEpoch.FIRST, 1, List.of(1L)))
        .toList());
    wait.begin(List.of(new KeyRange(key(0), key(regions))), routes);
  }

  @Override
  public void runInBatch(List<? extends RegionOperation> reads, Consumer<BitSet> then, Consumer<RegionFailure> failed) {
    for (RegionOperation read : reads) answer(read, keyOf(read) == LAGGING ? 2 : 3);
    BitSet all = new BitSet();
    all.set(0, reads.size());
    batches.add(() -> then.accept(all));
  }

  @Override
  public WaitHandle await(WaitingOperation operation) {
    waiting.add(operation);
    return null;
  }

  @Override
  public void submit(RegionOperation operation) { looks.add(operation); }

  @Override
  public void flush() {}

  @ParameterizedTest
  @ValueSource(ints = {100, 10_000})
  void onlyARegionWithTooFewCopiesGetsARequestOfItsOwn(int regions) {
    begin(regions);
    int sent = 0;
    for (; !batches.isEmpty(); sent++) batches.remove().run();
    assertEquals(Math.ceilDiv(regions, FanOut.BATCH_MAX), sent);
    assertEquals(List.of(LAGGING), waiting.stream().map(ReplicationWaitTest::keyOf).toList());
    assertEquals(List.of(), told);
    answer(waiting.getFirst(), 3);
    waiting.getFirst().completed();
    assertEquals(List.of(3), told);
    assertEquals(List.of(), looks);
    assertEquals(regions, wait.holders().size());
  }

  @Test
  void fewRegionsWaitAtOnce() {
    begin(16);
    assertEquals(16, waiting.size());
    assertEquals(List.of(), looks);
  }

  @Test
  void aClientThatHasLeftStartsNoWait() {
    begin(100);
    wait.leave();
    batches.remove().run();
    assertEquals(List.of(), waiting);
    assertEquals(List.of(), looks);
  }

  @Test
  void aBatchThatIsAnsweredAfterTheTimeTellsTheFewestCopiesOnce() {
    begin(100);
    wait.withdraw();
    wait.withdraw();
    batches.remove().run();
    wait.withdraw();
    time.pass(1_000);
    assertEquals(List.of(2), told);
    assertEquals(List.of(), waiting);
  }

  @Test
  void aRegionThatIsLookedForWhenTheTimeIsOverTellsItsCopiesAndIsNotWaitedFor() {
    begin(1);
    waiting.removeFirst().failed(new RegionFailure.NotLeader(0));
    wait.withdraw();
    answer(looks.getFirst(), 2);
    looks.getFirst().completed();
    assertEquals(List.of(2), told);
    assertEquals(List.of(), waiting);
  }

  @Test
  void aRegionThatHasSplitOffIsOnlyLookedAtWhenTheTimeIsOver() {
    wait.begin(List.of(new KeyRange(key(0), key(2))), new RouteCache());
    wait.withdraw();
    answer(waiting.getFirst(), 3);
    waiting.removeFirst().completed();
    assertEquals(List.of(), waiting);
    answer(looks.getFirst(), 1);
    looks.getFirst().completed();
    assertEquals(List.of(1), told);
  }

  @Test
  void aClientThatHasLeftIsNotToldWhenItsTimeIsOver() {
    begin(1);
    wait.leave();
    wait.withdraw();
    time.pass(1_000);
    assertEquals(List.of(), told);
  }

  @Test
  void writesThatHadEnoughCopiesAreNotLookedForInAllRegionsAgain() {
    Loop loop = time.loop();
    RegionLeader view = new RegionLeader();
    view.is(1);
    RouteCache routes = new RouteCache();
    routes.put(List.of(new RegionRoute(1, KeyRange.ALL, RegionEpoch.FIRST, 1, List.of(1L))));
    LocalReplica replica = new LocalReplica(1, 1, loop, this, null, null, view);
    RegionRouter router = new RegionRouter(loop, new RouteNetwork(time, _ -> null), _ -> replica, routes, (_, _) -> {},
        RouteConfig.defaults(), new Random(1));
    Lane lane = new Lane();
    lane.written().anywhere();
    router.awaitCopies(lane, 2, told::add);
    time.settle();
    looks.getFirst().codec().recall(new ByteWriter().u8(1).sized(KeyRange.ALL.end()).varint(1).varint(2).toByteArray());
    looks.getFirst().completed();
    time.settle();

    assertEquals(List.of(2), told);
    assertNotEquals(List.of(KeyRange.ALL), lane.written().ranges(2));
    assertEquals(List.of(KeyRange.ALL), lane.written().ranges(3));
  }
}
