package io.vertikv.txn.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.NearStores;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.route.Handover;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.wire.PortableOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pipeline of a client of store 1, whose keys lie in a region of store 2. */
class HandoversTest implements RegionGateway {
  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final List<RegionOperation> sent = new ArrayList<>();
  private final Lane lane = new Lane();

  private final class Write extends TestOperation implements PortableOperation {
    private final long bytes;
    private final long asOf;

    Write(long bytes, long asOf) {
      super(Mode.WRITE, lane, _ -> "OK");
      this.bytes = bytes;
      this.asOf = asOf;
    }

    @Override
    public void keys(Consumer<byte[]> each) { each.accept(new byte[]{'a'}); }

    @Override
    public void writeTo(ByteWriter out) { out.u8(0); }

    @Override
    public long argumentBytes() { return bytes; }

    @Override
    public long asOf() { return asOf; }
  }

  @Override
  public void submit(RegionOperation operation) { sent.add(operation); }

  @Override
  public void flush() {}

  private int membersOfFirstHandover(Stream<Write> pipeline) {
    RouteCache routes = new RouteCache();
    routes.put(List.of(new RegionRoute(2, KeyRange.ALL, RegionEpoch.FIRST, 2, List.of(1L, 2L, 3L))));
    Coordinator coordinator = new Coordinator(new Coordinator.Environment(loop, this, routes, new SingleKeys(), null,
        new ReadTimestamps(), ClusterVersion.newest()), new SplittableRandom(1), 1, new TransactionCounters());
    coordinator.handOverFrom(1, _ -> null, new NearStores());
    pipeline.forEach(write -> coordinator.run(write, _ -> {}));
    loop.elapse(1);
    assertEquals(1, sent.size(), "the others wait for their turn");
    return assertInstanceOf(Handover.class, sent.getFirst()).members().size();
  }

  @ParameterizedTest
  @CsvSource({"1, 256", "200000, 6"})
  void aHandoverEndsAtItsLimitOfMembersOrBytes(long bytesOfEach, int members) {
    assertEquals(members, membersOfFirstHandover(IntStream.range(0, 300).mapToObj(_ -> new Write(bytesOfEach, 0))));
  }

  @Test
  void aHandoverEndsBeforeAMemberThatReadsThePast() {
    assertEquals(1, membersOfFirstHandover(Stream.of(new Write(1, 0), new Write(1, 7), new Write(1, 0))));
  }

  @ParameterizedTest
  @CsvSource({"30, 1", "100000, 0"})
  void aLoneWriterGoesToTheCollectorOnlyWhileTheBatchesHereAreSmall(int clients, int handovers) {
    RouteCache routes = new RouteCache();
    byte[] border = {'m'};
    routes.put(List.of(new RegionRoute(2, new KeyRange(new byte[0], border), RegionEpoch.FIRST, 2, List.of(1L, 2L, 3L)),
        new RegionRoute(3, new KeyRange(border, new byte[0]), RegionEpoch.FIRST, 3, List.of(1L, 2L, 3L))));
    Coordinator coordinator = new Coordinator(new Coordinator.Environment(loop, this, routes, new SingleKeys(), null,
        new ReadTimestamps(), ClusterVersion.newest()), new SplittableRandom(1), 1, new TransactionCounters());
    coordinator.handOverFrom(1, _ -> null, new NearStores());
    coordinator.claims().clients.set(clients);
    coordinator.run(new Write(1, 0), _ -> {});
    loop.elapse(1);
    assertEquals(handovers, sent.stream().filter(Handover.class::isInstance).count());
  }
}
