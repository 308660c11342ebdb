package io.vertikv.txn.route.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.LocalReplica;
import io.vertikv.txn.route.ReadBatchSender;
import io.vertikv.txn.route.RegionLeader;
import io.vertikv.txn.route.RegionRouter;
import io.vertikv.txn.route.RouteConfig;
import io.vertikv.txn.route.RouteTime;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.wire.PortableOperation;
import io.vertikv.txn.route.wire.ReadBatchRequest;
import io.vertikv.txn.route.wire.ReadBatchResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three stores with two loops each, and a sender on store 1. Region n has the key n, and is led by store n % 3 + 1. */
class ReadBatchTest implements Transport, RegionGateway {
  private final RouteTime time = new RouteTime();
  private final Loop home = time.loop();
  private final List<Loop> loops = List.of(time.loop(), time.loop());
  private final RouteCache routes = new RouteCache();
  private final Map<Long, ReadBatchServer> servers = new HashMap<>();
  private final Map<Long, RegionLeader> leaders = new HashMap<>();
  private final Set<Long> unreachable = new HashSet<>();
  private final List<RegionOperation> stuck = new ArrayList<>();
  private ClusterVersion version = ClusterVersion.newest();
  private RegionOperation.Mode mode = RegionOperation.Mode.READ;
  private IntPredicate fails = _ -> false;
  private IntPredicate sticks = _ -> false;
  private int operationBytes;
  private int outcomeBytes = Integer.BYTES;
  private int requests;
  private int runs;
  private List<Read> reads;
  private BitSet done;

  ReadBatchTest() {
    for (long store = 1; store <= 3; store++) {
      long here = store;
      ReadBatchServer server = new ReadBatchServer(store, home, this,
          region -> new LocalReplica(region, here, loops.get((int) region % 2), this, null, null, leaders.get(region)));
      for (Loop loop : loops) server.readWith(loop, in -> new Read(in.u32()));
      servers.put(store, server);
    }
  }

  /** A read whose outcome begins with its key. */
  private final class Read implements PortableOperation {
    private final int key;
    private int recalled = -1;

    Read(int key) { this.key = key; }

    @Override
    public Mode mode() { return mode; }

    @Override
    public void keys(Consumer<byte[]> each) { each.accept(key(key)); }

    @Override
    public void run(Tx tx) { runs++; }

    @Override
    public void writeTo(ByteWriter out) { out.u32(key).raw(new byte[operationBytes]); }

    @Override
    public byte[] outcome() { return Arrays.copyOf(key(key), outcomeBytes); }

    @Override
    public void recall(byte[] outcome) { recalled = new ByteReader(outcome).u32(); }

    @Override
    public void completed() { throw new AssertionError("a read of a batch was completed"); }

    @Override
    public void failed(RegionFailure failure) { throw new AssertionError("a read of a batch has failed"); }
  }

  private static byte[] key(int number) { return new ByteWriter().u32(number).toByteArray(); }

  private void regions(int count) {
    for (long region = 0; region < count; region++) {
      leaders.put(region, new RegionLeader());
      leaders.get(region).is(region % 3 + 1);
    }
    routes.put(IntStream.range(0, count).mapToObj(
        i -> new RegionRoute(i, new KeyRange(key(i), key(i + 1)), RegionEpoch.FIRST, i % 3 + 1, List.of(1L, 2L, 3L)))
        .toList());
  }

  private void readAll() {
    RegionRouter router = new RegionRouter(home, this, _ -> null, routes, (_, _) -> {}, RouteConfig.defaults(),
        new Random(1));
    router.sendBatches(
        new ReadBatchSender(new ReadBatchSender.Environment(home, this, routes, _ -> null, version, servers.get(1L))));
    reads = IntStream.range(0, leaders.size()).mapToObj(Read::new).toList();
    done = null;
    router.readInBatch(reads, indexes -> done = indexes);
    time.settle();
  }

  private List<Integer> gaps() {
    for (int i = 0; i < reads.size(); i++) assertEquals(done.get(i) ? i : -1, reads.get(i).recalled);
    return IntStream.range(0, reads.size()).filter(i -> !done.get(i)).boxed().toList();
  }

  @Override
  public void submit(RegionOperation operation) {
    int[] key = new int[1];
    operation.keys(bytes -> key[0] = new ByteReader(bytes).u32());
    if (sticks.test(key[0])) {
      stuck.add(operation);
    } else if (fails.test(key[0])) {
      operation.failed(new RegionFailure.NotLeader(0));
    } else {
      operation.run(null);
      operation.completed();
    }
  }

  @Override
  public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
    requests++;
    if (unreachable.contains(store)) home.execute(() -> reply.failed(RequestFailure.NOT_SENT));
    else servers.get(store).asked(1, payload, reply::answered);
  }

  @Override
  public void send(long store, GroupMessage message) { throw new AssertionError("a Raft message"); }

  @Override
  public void flush() {}

  @ParameterizedTest
  @ValueSource(ints = {16, ReadBatchRequest.READS_MAX})
  void oneRequestForEachOtherStoreReadsAllRegions(int count) {
    regions(count);
    readAll();
    assertEquals(List.of(), gaps());
    assertEquals(2, requests);
    assertEquals(count, runs);
  }

  @Test
  void aFailedReadAMovedLeaderAndALostStoreCostOnlyTheirOwnRegions() {
    regions(9);
    fails = key -> key == 1;
    leaders.get(3L).is(2);
    unreachable.add(3L);
    readAll();
    assertEquals(List.of(1, 2, 3, 5, 8), gaps());
  }

  @Test
  void aStuckRegionIsLeftOutAfterTheTimeLimit() {
    regions(100);
    sticks = key -> key == 50;
    readAll();
    assertNull(done);
    time.pass(ReadBatchServer.WAIT_MILLIS_MAX);
    stuck.getFirst().completed();
    time.settle();
    assertEquals(List.of(50), gaps());
  }

  @Test
  void slowRegionsWasteOneReadForEachStore() {
    regions(100);
    sticks = _ -> true;
    readAll();
    time.pass(ReadBatchServer.WAIT_MILLIS_MAX);
    assertEquals(100, gaps().size());
    assertEquals(3, stuck.size());
  }

  @Test
  void readsThatOutliveTheirBatchesDoNotPileUp() {
    regions(1);
    sticks = _ -> true;
    for (int i = 0; i < ReadBatchServer.UNDER_WAY_MAX + 10; i++) readAll();
    assertEquals(ReadBatchServer.UNDER_WAY_MAX, stuck.size());
  }

  @ParameterizedTest
  @ValueSource(ints = {4 << 10, 1 << 20})
  void longOutcomesEndABatchEarly(int bytes) {
    regions(900);
    outcomeBytes = bytes;
    readAll();
    int fitting = (ReadBatchServer.BYTES_PER_BATCH + 300 * ReadBatchServer.BYTES_PER_READ) / bytes;
    assertEquals(900 - 3 * fitting, gaps().size());
    assertTrue(runs <= 3 * (fitting + Math.clamp(fitting, 1, ReadBatchServer.WINDOW_MAX)), runs + " runs");
  }

  @Test
  void longOperationsEndABatchEarly() {
    regions(100);
    operationBytes = 100_000;
    readAll();
    assertEquals(90, gaps().size());
  }

  @Test
  void aStoreRunsNoWriteOfABatch() {
    regions(2);
    mode = RegionOperation.Mode.WRITE;
    readAll();
    assertEquals(List.of(0, 1), gaps());
    assertEquals(0, runs);
  }

  @Test
  void noStoreIsAskedBelowItsClusterVersion() {
    version = new ClusterVersion(new NodeVersion("", Feature.NEWEST), Feature.READ_BATCHES.since() - 1);
    regions(10);
    readAll();
    assertEquals(10, gaps().size());
    assertEquals(0, requests);
  }

  @Test
  void theBytesOfRequestAndResponseArePinned() {
    regions(8);
    byte[] request = new ReadBatchRequest(List.of(new ReadBatchRequest.Read(6, Bytes.of(key(6))),
        new ReadBatchRequest.Read(7, Bytes.of(key(7))))).encode();
    assertEquals("290102060400000006070400000007", HexFormat.of().formatHex(request));
    List<byte[]> answers = new ArrayList<>();
    servers.get(2L).asked(1, Arrays.copyOf(request, request.length + 1), answers::add);
    servers.get(2L).asked(1, request, answers::add);
    time.settle();
    assertEquals(List.of("0100", "0101010400000007"), answers.stream().map(HexFormat.of()::formatHex).toList());
    assertThrows(MalformedBytes.class, () -> ReadBatchResponse.decode(answers.getLast(), 1));
  }
}
