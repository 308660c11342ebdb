package io.vertikv.txn.coordinate;

import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.NearStores;
import io.vertikv.store.group.StoreDistances;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.region.CollectionKeys;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.RequestId;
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

  private class Write extends TestOperation implements PortableOperation {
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

  @Override
  public void submitAgain(RegionOperation operation, RequestId name) { sent.add(operation); }

  private Coordinator coordinator(NearStores near, RegionRoute... regions) {
    RouteCache routes = new RouteCache();
    routes.put(List.of(regions));
    Coordinator coordinator = new Coordinator(
        new Coordinator.Environment(loop, this, routes, new CollectionKeys(), null,
            new ReadTimestamps(), ClusterVersion.newest()),
        new SplittableRandom(1), 1, new TransactionCounters());
    coordinator.handOverFrom(1, _ -> null, near);
    return coordinator;
  }

  private static RegionRoute ledBy(long store, KeyRange range) {
    return new RegionRoute(store, range, RegionEpoch.FIRST, store, List.of(1L, 2L, 3L));
  }

  private Coordinator withOneRegion() { return coordinator(new NearStores(), ledBy(2, KeyRange.ALL)); }

  private int membersOfFirstHandover(Stream<Write> pipeline) {
    Coordinator coordinator = withOneRegion();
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
    assertEquals(handovers, handoversOfLoneWriter(clients, new NearStores()));
  }

  /** Store 2 is the collector. */
  private long handoversOfLoneWriter(int clients, NearStores near) {
    byte[] border = {'m'};
    Coordinator coordinator = coordinator(near, ledBy(2, new KeyRange(new byte[0], border)),
        ledBy(3, new KeyRange(border, new byte[0])));
    coordinator.claims().clients.set(clients);
    coordinator.run(new Write(1, 0), _ -> {});
    loop.elapse(1);
    return sent.stream().filter(Handover.class::isInstance).count();
  }

  @Test
  void smallBatchesStayHereIfTheCollectorIsFarAway() {
    assertEquals(0, handoversOfLoneWriter(30, StoreDistances.of(List.of(3L), List.of(2L))));
    assertEquals(0, handoversOfLoneWriter(30, StoreDistances.of(List.of(), List.of(2L, 3L))));
  }

  /** The batch that commits a member holds its anchor alone, which would stop all other users of the library. */
  @Test
  void aUnitThatIsReadMostlyIsNoAnchor() {
    withOneRegion().run(new Write(1, 0) {
      @Override
      public void keys(Consumer<byte[]> each) { Stream.of("library", "a").map(TestOperation::bytes).forEach(each); }
    }, _ -> {});
    loop.elapse(1);

    assertEquals("a", text(assertInstanceOf(Handover.class, sent.getFirst()).anchor()));
  }

  /** Returns the handover of so many members, whose ends go to the list. */
  private Handover handOver(int members, List<RegionFailure> ends) {
    Coordinator coordinator = withOneRegion();
    for (int i = 0; i < members; i++) coordinator.run(new Write(1, 0), ends::add);
    loop.elapse(1);
    return assertInstanceOf(Handover.class, sent.removeFirst());
  }

  @Test
  void membersFailWhenTheirHandoverHasFoundNoLeader() {
    List<RegionFailure> ends = new ArrayList<>();
    RegionFailure noLeader = new RegionFailure.Unavailable("no leader");
    handOver(2, ends).failed(noLeader);
    loop.elapse(1);

    assertEquals(List.of(noLeader, noLeader), ends);
    assertEquals(List.of(), sent);
  }

  @Test
  void aMemberRunsHereWhenTheOtherStoreRefusesItsHandover() {
    List<RegionFailure> ends = new ArrayList<>();
    handOver(1, ends).failed(new RegionFailure.Busy("too many operations"));
    loop.elapse(1);

    assertEquals(List.of(), ends);
    assertEquals(List.of("ReadUnits"), sent.stream().map(Object::toString).toList());
  }

  @Test
  void afterALostAnswerOnlyAMemberThatCertainlyWasNotRunRunsAgain() {
    List<RegionFailure> ends = new ArrayList<>();
    RegionFailure lost = new RegionFailure.Unknown("the connection was lost");
    Handover handover = handOver(3, ends);
    handover.name(new RequestId(7, 1, false));
    handover.failed(lost);
    sent.removeFirst().failed(lost);
    sent.removeFirst().completed();
    loop.elapse(1);

    assertEquals(List.of(lost, lost), ends);
    assertEquals(1, sent.size());
  }
}
