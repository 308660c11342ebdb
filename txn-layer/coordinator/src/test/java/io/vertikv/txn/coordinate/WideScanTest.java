package io.vertikv.txn.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.action.Action;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.action.RegionScan;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.ActionOperation;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A count over more regions than get a heartbeat each second. Each region is played by the test, and has one key. */
class WideScanTest implements RegionGateway {
  private static final int REGIONS = 1_030;
  /** Among the flags of a scan, which are its last byte but one. */
  private static final int LASTING = 4;

  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final RouteCache routes = new RouteCache();
  private final Set<Long> closed = new HashSet<>();
  private int lasting;

  private static byte[] border(int region) {
    return region % REGIONS == 0 ? new byte[0] : TestOperation.bytes("k" + (10_000 + region));
  }

  @Override
  public void submit(RegionOperation step) {
    step.routingKeys(key -> run(((ActionOperation) step).action(), routes.find(key)));
    loop.execute(step::completed);
  }

  private void run(Action action, RegionRoute route) {
    if (action instanceof Lock) closed.remove(route.region());
    if (!(action instanceof RegionScan scan)) return;
    byte[] sent = ByteWriter.measured(scan::writeTo);
    if (closed.add(route.region()) && (sent[sent.length - 2] & LASTING) != 0) lasting++;
    scan.readOutcome(
        new ByteReader(new ByteWriter().u64(7).u64(0).sized(route.range().start()).sized(route.range().end())
            .u64(1).sized(new byte[0]).varint(0).toByteArray()));
  }

  @Override
  public void flush() {}

  @Test
  void theFurtherRegionsGetLastingClosuresAndAllAreOpenedAtTheEnd() {
    routes.put(IntStream.range(0, REGIONS).mapToObj(
        i -> new RegionRoute(i + 1, new KeyRange(border(i), border(i + 1)), RegionEpoch.FIRST, 1, List.of(1L)))
        .toList());
    Coordinator coordinator = new Coordinator(new Coordinator.Environment(loop, this, routes, new SingleKeys(), null,
        new ReadTimestamps(), ClusterVersion.newest()), new SplittableRandom(1), 5_000_000_000L,
        new TransactionCounters());
    TestOperation count = new TestOperation(Mode.READ, null, tx -> tx.region().counter(0)) {
      @Override
      public boolean is(OperationTrait trait) { return trait == OperationTrait.MAY_CLOSE_REGIONS; }
    };
    List<RegionFailure> ends = new ArrayList<>();
    coordinator.run(count, ends::add);
    loop.until(() -> !ends.isEmpty());

    assertNull(ends.getFirst());
    assertEquals((long) REGIONS, count.result);
    assertEquals(REGIONS - 1_024, lasting);
    loop.elapse(1);
    assertEquals(Set.of(), closed);
  }
}
