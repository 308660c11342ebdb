package io.vertikv.txn.coordinate;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.vertikv.placement.tso.TimestampRequest;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.coordinate.step.StepWindow;
import io.vertikv.txn.region.DividedRegion;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.route.cache.RouteCache;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One transaction with more parts than are sent at once. The coordinator's routes have a region for each key, and one region has them all. */
class WideTransactionTest implements RegionGateway {
  private static final List<String> KEYS = IntStream.range(0, StepWindow.STEPS_MAX + 6)
      .mapToObj(i -> "k" + (10_000 + i))
      .toList();

  @TempDir
  Path folder;
  private DividedRegion regions;
  private Coordinator coordinator;
  private int prewrites;
  /** Of the second prewrite; null: its region runs it. */
  private RegionFailure refusal;

  @BeforeEach
  void learnRoutes() throws IOException {
    regions = new DividedRegion(TestReplicas.single(folder));
    RouteCache routes = new RouteCache();
    routes.put(IntStream.range(0, KEYS.size()).mapToObj(
        i -> new RegionRoute(100 + i, KeyRange.prefix(bytes(KEYS.get(i))), RegionEpoch.FIRST, 1, List.of(1L)))
        .toList());
    coordinator = new Coordinator(
        new Coordinator.Environment(regions.replicas.loop, this, routes, new SingleKeys(),
            told -> TimestampRequest.of(regions.replicas.clock, told), new ReadTimestamps(), ClusterVersion.newest()),
        new SplittableRandom(1), DividedRegion.PATIENCE_NANOS, new TransactionCounters());
  }

  @Override
  public void submit(RegionOperation step) {
    if (step.toString().equals("Prewrite") && ++prewrites == 2 && refusal != null)
      regions.replicas.loop.execute(() -> step.failed(refusal));
    else regions.leader.region.submit(step);
  }

  @Override
  public void flush() { regions.leader.region.flush(); }

  private RegionFailure appendToAll() {
    List<RegionFailure> ends = new ArrayList<>();
    coordinator.run(new TestOperation(Mode.WRITE, null, tx -> {
      for (String key : KEYS) TestOperation.append(key, "+").run(tx);
      return "OK";
    }) {
      @Override
      public void keys(Consumer<byte[]> each) { KEYS.forEach(key -> each.accept(bytes(key))); }
    }, ends::add);
    regions.replicas.loop.until(() -> !ends.isEmpty());
    regions.replicas.loop.elapse(200);
    assertEquals(List.of(), regions.leader.region.runner().silentTransactions(0));
    return ends.getFirst();
  }

  private List<String> values() {
    Map<String, String> rows = JointCluster.rows(regions.leader);
    return KEYS.stream().map(key -> rows.getOrDefault(key, "absent")).distinct().toList();
  }

  @Test
  void allPartsAreCommitted() {
    assertNull(appendToAll());
    assertEquals(KEYS.size(), prewrites);
    assertEquals(List.of("+"), values());
  }

  @Test
  void afterARefusalThePartsThatWaitAreNotSentAndTheOthersAreRolledBack() {
    refusal = new RegionFailure.DiskFull("no room");
    assertEquals(refusal, appendToAll());
    assertEquals(StepWindow.STEPS_MAX, prewrites);
    assertEquals(List.of("absent"), values());
  }
}
