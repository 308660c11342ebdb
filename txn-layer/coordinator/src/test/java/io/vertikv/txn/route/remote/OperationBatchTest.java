package io.vertikv.txn.route.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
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
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import io.vertikv.txn.Tx;
import io.vertikv.txn.coordinate.SecondLoop;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.LocalReplica;
import io.vertikv.txn.route.OperationBatchSender;
import io.vertikv.txn.route.RegionLeader;
import io.vertikv.txn.route.RegionRouter;
import io.vertikv.txn.route.RouteConfig;
import io.vertikv.txn.route.RouteTime;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.wire.OperationBatchRequest;
import io.vertikv.txn.route.wire.OperationBatchRequest.Item;
import io.vertikv.txn.route.wire.OperationBatchRequest.Pace;
import io.vertikv.txn.route.wire.OperationBatchResponse;
import io.vertikv.txn.route.wire.OperationReader;
import io.vertikv.txn.route.wire.OperationRequest;
import io.vertikv.txn.route.wire.OperationResponse;
import io.vertikv.txn.route.wire.PortableOperation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Three stores with two loops each, and a sender on store 1. Region n has the key n, and is led by store n % 3 + 1. */
class OperationBatchTest implements Transport, RegionGateway {
  private static final RouteConfig ONE_OPERATION_OF_99_BYTES = new RouteConfig(true, 1_000_000_000, 1_000_000_000, 20,
      0, false,
      new RouteConfig.Limits(1, 99, 99, 99, 99, 1, 99, 1, 1));

  private final RouteTime time = new RouteTime();
  private final Loop home = time.loop();
  private final List<Loop> loops = List.of(time.loop(), time.loop());
  private final RouteCache routes = new RouteCache();
  private final Map<Long, OperationBatchServer> servers = new HashMap<>();
  private final Map<Long, RegionLeader> leaders = new HashMap<>();
  private final Set<Long> unreachable = new HashSet<>();
  private final List<RegionOperation> stuck = new ArrayList<>();
  private ClusterVersion version = ClusterVersion.newest();
  private RegionOperation.Mode mode = RegionOperation.Mode.READ;
  private RouteConfig config = RouteConfig.defaults();
  private boolean runsLong;
  /** The answers to batches are lost, after the stores have run them. */
  private boolean losesAnswers;
  /** Replaces the answers to batches; null: nothing does. */
  private byte[] garbage;
  /** With which the regions of {@link #fails} answer in a batch. */
  private RegionFailure failure = new RegionFailure.NotLeader(0);
  /** With which a leader answers a request for one region; null: with the outcome. */
  private RegionFailure failureOfRepetition;
  /** By key: the ids with which operations have come in a batch, and in a request for one region. */
  private final Map<Integer, RequestId> batchedIds = new TreeMap<>();
  private final Map<Integer, RequestId> repeatedIds = new TreeMap<>();
  private RegionFailure batchFailure;
  private IntPredicate fails = _ -> false;
  private IntPredicate sticks = _ -> false;
  private int operationBytes;
  private int outcomeBytes = Integer.BYTES;
  private int requests;
  private int runs;
  private List<KeyOperation> operations;
  private BitSet done;

  OperationBatchTest() {
    for (long store = 1; store <= 3; store++) {
      long here = store;
      OperationBatchServer server = new OperationBatchServer(store, home, this,
          region -> new LocalReplica(region, here, loops.get((int) region % 2), this, null, null, leaders.get(region)));
      for (Loop loop : loops) server.readWith(loop, in -> new KeyOperation(in.u32()));
      servers.put(store, server);
    }
  }

  /** An operation whose outcome begins with its key. */
  private final class KeyOperation implements PortableOperation {
    private final int key;
    private int recalled = -1;

    KeyOperation(int key) { this.key = key; }

    @Override
    public Mode mode() { return mode; }

    @Override
    public boolean is(OperationTrait trait) { return runsLong && trait == OperationTrait.MAY_RUN_LONG; }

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
    public void completed() { throw new AssertionError("an operation of a batch was completed"); }

    @Override
    public void failed(RegionFailure failure) { throw new AssertionError("an operation of a batch has failed"); }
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

  private void runAll() {
    RegionRouter router = new RegionRouter(home, this, _ -> null, routes, (_, _) -> {}, config,
        new Random(1));
    router.sendBatches(
        new OperationBatchSender(
            new OperationBatchSender.Environment(home, this, routes, _ -> null, version, servers.get(1L))));
    operations = IntStream.range(0, leaders.size()).mapToObj(KeyOperation::new).toList();
    done = null;
    router.runInBatch(operations, indexes -> done = indexes, why -> batchFailure = why);
    time.settle();
  }

  private List<Integer> gaps() {
    for (int i = 0; i < operations.size(); i++) assertEquals(done.get(i) ? i : -1, operations.get(i).recalled);
    return IntStream.range(0, operations.size()).filter(i -> !done.get(i)).boxed().toList();
  }

  @Override
  public void submit(RegionOperation operation) {
    int[] key = new int[1];
    operation.keys(bytes -> key[0] = new ByteReader(bytes).u32());
    batchedIds.put(key[0], operation.context().request());
    if (sticks.test(key[0])) {
      stuck.add(operation);
    } else if (fails.test(key[0])) {
      operation.failed(failure);
    } else {
      operation.run(null);
      operation.completed();
    }
  }

  @Override
  public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
    requests++;
    if (unreachable.contains(store)) home.execute(() -> reply.failed(RequestFailure.NOT_SENT));
    else if (payload[0] == RequestKind.OPERATIONS.code()) answerRepetition(OperationRequest.decode(payload), reply);
    else if (losesAnswers) servers.get(store).asked(1, payload, _ -> reply.failed(RequestFailure.LOST));
    else servers.get(store).asked(1, payload, answer -> reply.answered(garbage == null ? answer : garbage));
  }

  private void answerRepetition(OperationRequest request, ReplyTarget reply) {
    int key = request.operation().u32();
    repeatedIds.put(key, request.request());
    byte[] answer = failureOfRepetition == null
        ? OperationResponse.done(key(key))
        : OperationResponse.failed(failureOfRepetition);
    home.execute(() -> reply.answered(answer));
  }

  private void assertRepeatedUnderTheirIds(Integer... keys) {
    assertEquals(Set.of(keys), repeatedIds.keySet());
    for (int key : keys) {
      RequestId first = batchedIds.get(key);
      assertEquals(new RequestId(first.stream(), first.sequence(), true), repeatedIds.get(key));
    }
  }

  @Override
  public void send(long store, GroupMessage message) { throw new AssertionError("a Raft message"); }

  @Override
  public void flush() {}

  @ParameterizedTest
  @CsvSource({"16, READ", "2048, READ", "16, WRITE", "2048, EXCLUSIVE"})
  void oneRequestForEachOtherStoreReachesAllRegions(int count, RegionOperation.Mode ofAll) {
    mode = ofAll;
    regions(count);
    runAll();
    assertEquals(List.of(), gaps());
    assertEquals(2, requests);
    assertEquals(count, runs);
  }

  @ParameterizedTest
  @EnumSource(RegionOperation.Mode.class)
  void aRefusalAMovedLeaderAndAnUnreachableStoreCostOnlyTheirOwnRegions(RegionOperation.Mode ofAll) {
    mode = ofAll;
    regions(9);
    fails = key -> key == 1;
    leaders.get(3L).is(2);
    unreachable.add(3L);
    runAll();
    assertEquals(List.of(1, 2, 3, 5, 8), gaps());
    assertRepeatedUnderTheirIds();
  }

  @Test
  void aStuckRegionIsLeftOutAfterTheTimeLimit() {
    regions(100);
    sticks = key -> key == 50;
    runAll();
    assertNull(done);
    time.pass(Pace.SHORT_READS.waitMillisMax());
    stuck.getFirst().completed();
    time.settle();
    assertEquals(List.of(50), gaps());
  }

  @Test
  void slowRegionsWasteOneReadForEachStore() {
    regions(100);
    sticks = _ -> true;
    runAll();
    time.pass(Pace.SHORT_READS.waitMillisMax());
    assertEquals(100, gaps().size());
    assertEquals(3, stuck.size());
  }

  @Test
  void readsThatOutliveTheirBatchesDoNotPileUp() {
    regions(1);
    sticks = _ -> true;
    for (int i = 0; i < OperationBatchServer.UNDER_WAY_MAX + 10; i++) runAll();
    assertEquals(OperationBatchServer.UNDER_WAY_MAX, stuck.size());
  }

  @ParameterizedTest
  @ValueSource(ints = {4 << 10, 1 << 20})
  void longOutcomesEndABatchEarly(int bytes) {
    regions(900);
    outcomeBytes = bytes;
    runAll();
    int fitting = (OperationBatchServer.BYTES_PER_BATCH + 300 * OperationBatchServer.BYTES_PER_ITEM) / bytes;
    assertEquals(900 - 3 * fitting, gaps().size());
    assertTrue(runs <= 3 * (fitting + Pace.SHORT_READS.window(fitting)), runs + " runs");
  }

  @Test
  void longOperationsEndABatchEarly() {
    regions(100);
    operationBytes = 100_000;
    runAll();
    assertEquals(90, gaps().size());
  }

  @Test
  void longReadsHaveFewWorkersAndMoreTime() {
    regions(100);
    runsLong = true;
    sticks = _ -> true;
    runAll();
    assertEquals(3 * Pace.LONG_READS.window(0), stuck.size());
    time.pass(Pace.LONG_READS.startMillisMax() / 2);
    sticks = _ -> false;
    stuck.forEach(RegionOperation::completed);
    time.settle();
    assertEquals(List.of(), gaps());
  }

  @Test
  void theWritesOfALostAnswerAreRepeatedUnderTheirIds() {
    regions(6);
    mode = RegionOperation.Mode.WRITE;
    losesAnswers = true;
    runAll();
    assertEquals(List.of(), gaps());
    assertEquals(6, Set.copyOf(batchedIds.values()).size());
    assertRepeatedUnderTheirIds(1, 2, 4, 5);
  }

  @Test
  void theReadsOfALostAnswerAreGaps() {
    regions(6);
    losesAnswers = true;
    runAll();
    assertEquals(List.of(1, 2, 4, 5), gaps());
    assertRepeatedUnderTheirIds();
  }

  @Test
  void aWriteThatIsLateOrWhoseLeaderDoesNotKnowIsRepeatedUnderItsId() {
    regions(6);
    mode = RegionOperation.Mode.WRITE;
    sticks = key -> key == 1;
    fails = key -> key == 2;
    failure = new RegionFailure.Unknown("deposed");
    runAll();
    assertNull(done);
    time.pass(Pace.WRITES.waitMillisMax());
    assertEquals(List.of(), gaps());
    assertRepeatedUnderTheirIds(1, 2);
  }

  @Test
  void aWriteWhoseOutcomeDoesNotFitIsRepeatedUnderItsId() {
    regions(2);
    leaders.get(0L).is(2);
    mode = RegionOperation.Mode.WRITE;
    outcomeBytes = 1 << 20;
    runAll();
    assertEquals(List.of(0), gaps());
    assertRepeatedUnderTheirIds(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLostWriteWhoseRepetitionIsRefusedHasAnUnknownOutcome(boolean byOwnRouter) {
    regions(6);
    mode = RegionOperation.Mode.WRITE;
    losesAnswers = true;
    operationBytes = 60;
    if (byOwnRouter) config = ONE_OPERATION_OF_99_BYTES;
    else failureOfRepetition = new RegionFailure.Busy("full");
    runAll();
    assertNull(done);
    assertInstanceOf(RegionFailure.Unknown.class, batchFailure);
  }

  @Test
  void aRouterThatIsFullOfOperationsStillFindsTheOutcomesOfLostWrites() {
    regions(6);
    mode = RegionOperation.Mode.WRITE;
    losesAnswers = true;
    config = ONE_OPERATION_OF_99_BYTES;
    runAll();
    assertNull(batchFailure);
    assertEquals(List.of(), gaps());
    assertRepeatedUnderTheirIds(1, 2, 4, 5);
  }

  @Test
  void aStoreStartsNoFurtherWriteOnceItsSenderIsDisconnected() {
    regions(300);
    mode = RegionOperation.Mode.WRITE;
    sticks = key -> key % 3 == 1;
    runAll();
    servers.get(2L).disconnected(1);
    sticks = _ -> false;
    stuck.forEach(RegionOperation::completed);
    time.settle();
    assertEquals(200 + Pace.WRITES.window(0), batchedIds.size());
  }

  @Test
  void aWriteWithoutARequestIdIsNeitherSentNorRun() {
    regions(2);
    mode = RegionOperation.Mode.WRITE;
    config = config.withRequestIds(false);
    runAll();
    assertEquals(List.of(0, 1), gaps());
    assertEquals(0, requests);
    List<OperationBatchResponse> answers = new ArrayList<>();
    servers.get(1L).run(new OperationBatchRequest(Pace.WRITES, List.of(new Item(0, null, Bytes.of(key(0))))), home,
        answers::add);
    time.settle();
    assertEquals(List.of(OperationBatchResponse.NOTHING_DONE), answers);
    assertEquals(0, runs);
  }

  @Test
  void noStoreIsAskedBelowItsClusterVersion() {
    version = new ClusterVersion(new NodeVersion("", Feature.NEWEST), Feature.OPERATION_BATCHES.since() - 1);
    regions(10);
    runAll();
    assertEquals(10, gaps().size());
    assertEquals(0, requests);
  }

  @Test
  void theBytesOfRequestAndResponseArePinned() {
    regions(8);
    fails = key -> key == 4;
    failure = new RegionFailure.Unknown("deposed");
    byte[] request = new OperationBatchRequest(Pace.WRITES, List.of(new Item(6, null, Bytes.of(key(6))),
        new Item(7, null, Bytes.of(key(7))), new Item(4, new RequestId(9, 5, false), Bytes.of(key(4))))).encode();
    assertEquals("29010203" + "06000400000006" + "07000400000007" + "040500000000000000090400000004",
        HexFormat.of().formatHex(request));
    List<byte[]> answers = new ArrayList<>();
    servers.get(2L).asked(1, Arrays.copyOf(request, request.length + 1), answers::add);
    servers.get(2L).asked(1, request, answers::add);
    time.settle();
    assertEquals(List.of("010000", "01010104000000070102"), answers.stream().map(HexFormat.of()::formatHex).toList());
    assertThrows(MalformedBytes.class, () -> OperationBatchResponse.decode(answers.getLast(), 2));
  }

  /** Bytes that are no answer, an answer for an operation that was not sent, and an outcome that is too short. */
  @ParameterizedTest
  @ValueSource(strings = {"63", "0101090000", "0101ffffffffffffffffff010000", "0101000000"})
  void theWritesOfAnAnswerThatCannotBeReadAreRepeatedUnderTheirIds(String answer) {
    regions(6);
    mode = RegionOperation.Mode.WRITE;
    garbage = HexFormat.of().parseHex(answer);
    runAll();
    assertEquals(List.of(), gaps());
    assertRepeatedUnderTheirIds(1, 2, 4, 5);
  }

  @Test
  void aWriteWhoseOutcomeWasReadBeforeTheGarbageIsNotRepeated() {
    regions(3);
    mode = RegionOperation.Mode.WRITE;
    unreachable.add(3L);
    garbage = HexFormat.of().parseHex("0102" + "000400000001" + "0000" + "00");
    runAll();
    assertEquals(List.of(2), gaps());
    assertRepeatedUnderTheirIds();
  }

  @Test
  void aRequestOfAnUnknownPaceOrWithTooManyOperationsIsRefused() {
    assertThrows(MalformedBytes.class, () -> OperationBatchRequest.decode(HexFormat.of().parseHex("29016300")));
    List<Item> items = Collections.nCopies(OperationBatchRequest.ITEMS_MAX + 1, new Item(1, null, Bytes.EMPTY));
    byte[] request = new OperationBatchRequest(Pace.WRITES, items).encode();
    assertThrows(MalformedBytes.class, () -> OperationBatchRequest.decode(request));
  }

  @Test
  void anOperationOfAnUnknownRegionOrThatCannotTravelIsAGap() {
    regions(2);
    RegionRouter router = new RegionRouter(home, this, _ -> null, routes, (_, _) -> {}, config, new Random(1));
    router.sendBatches(new OperationBatchSender(
        new OperationBatchSender.Environment(home, this, routes, _ -> null, version, servers.get(1L))));
    TestOperation bound = new TestOperation(RegionOperation.Mode.READ, null, _ -> "") {
      @Override
      public void keys(Consumer<byte[]> each) { each.accept(key(1)); }
    };
    router.runInBatch(List.of(new KeyOperation(7), bound, new KeyOperation(1)), indexes -> done = indexes, _ -> {});
    time.settle();
    assertEquals(List.of(2), done.stream().boxed().toList());
  }

  @Test
  void theLossOfAnotherStoreEndsNoBatchOfThisSender() {
    regions(300);
    sticks = key -> key % 3 == 1;
    runAll();
    servers.get(2L).disconnected(3);
    sticks = _ -> false;
    stuck.forEach(RegionOperation::completed);
    time.settle();
    assertEquals(List.of(), gaps());
  }

  @ParameterizedTest
  @ValueSource(strings = {"closed", "moved", "refused"})
  void aWriteThatItsLoopDoesNotAdmitIsNeitherRunNorUncertain(String why) {
    regions(1);
    mode = RegionOperation.Mode.WRITE;
    int[] looks = {0};
    OperationBatchServer server = new OperationBatchServer(1, home, this, region -> {
      boolean first = looks[0]++ == 0;
      if (!first && why.equals("closed")) return null;
      return new LocalReplica(region, 1, loops.get(!first && why.equals("moved") ? 1 : 0), this, null, null,
          leaders.get(region));
    });
    server.readWith(loops.getFirst(), new OperationReader() {
      @Override
      public RegionOperation read(ByteReader in) { return new KeyOperation(in.u32()); }

      @Override
      public RegionFailure refusal(RegionOperation operation) {
        return why.equals("refused") ? new RegionFailure.DiskFull("no room") : null;
      }
    });
    List<OperationBatchResponse> answers = new ArrayList<>();
    Item write = new Item(0, new RequestId(9, 5, false), Bytes.of(key(0)));
    server.run(new OperationBatchRequest(Pace.WRITES, List.of(write)), home, answers::add);
    time.settle();
    assertEquals(List.of(OperationBatchResponse.NOTHING_DONE), answers);
    assertEquals(0, runs);
  }

  @Test
  void aQuestionForCopiesReachesItsRegionPastTheReaderOfCommands() {
    regions(1);
    sticks = _ -> true;
    Item question = new Item(0, null, Bytes.of(HexFormat.of().parseHex("a8010400000000" + "00")));
    servers.get(1L).run(new OperationBatchRequest(Pace.SHORT_READS, List.of(question)), home, _ -> {});
    time.settle();
    assertEquals(Set.of(0), batchedIds.keySet());
  }

  @Test
  void aBatchWhoseTimeIsOverBeforeItsLoopGetsToItIsAnsweredOnceAndStartsNothing() {
    regions(1);
    VirtualRegionLoop clock = new VirtualRegionLoop();
    SecondLoop caller = new SecondLoop(clock);
    caller.busy = true;
    List<OperationBatchResponse> answers = new ArrayList<>();
    servers.get(1L).run(new OperationBatchRequest(Pace.SHORT_READS, List.of(new Item(0, null, Bytes.of(key(0))))),
        caller,
        answers::add);
    clock.elapse(Pace.SHORT_READS.waitMillisMax());
    caller.goOn();
    clock.elapse(1);
    time.settle();

    assertEquals(List.of(OperationBatchResponse.NOTHING_DONE), answers);
    assertEquals(0, runs);
  }
}
