package io.vertikv.txn.coordinate;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.tso.TimestampRequest;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.message.AppendRequest;
import io.vertikv.raft.message.RaftMessage;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.Tx;
import io.vertikv.txn.action.EndedRecords;
import io.vertikv.txn.action.TransactionRecord.State;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.coordinate.joint.JointCommits;
import io.vertikv.txn.mvcc.CommitRecord;
import io.vertikv.txn.region.DividedRegion;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionLogEntry;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.Rows;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.apply.AppliedState;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.route.cache.RouteCache;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Two regions with three replicas each, which the store {@link #home} leads at first. Keys from "m" on lie in the second, whose part of a joint commit
 * runs on a loop of its own. The keys "a" and "z" have the value "0". A cleaner visits all leaders once a second, as in a server.
 */
final class JointCluster {
  static final long FIRST = TestReplicas.REGION;
  static final long SECOND = DividedRegion.CHILD;
  private static final long ROUTER_RETRY_MILLIS = 5;
  /** The cleaner waits three seconds for a coordinator, and may need a second visit. */
  private static final long CLEANED_MILLIS = 10_000;

  final TestReplicas replicas;
  final VirtualRegionLoop loop;
  final SecondLoop second;
  final TestReplica home;
  final TransactionCounters counters = new TransactionCounters();
  /** The names of the steps that the coordinator at {@link #home} has sent. */
  final List<String> steps = new ArrayList<>();
  boolean replicasAreNear = true;
  private final RouteCache routes = new RouteCache();
  private final Coordinator coordinator;
  private final TransactionCleaner cleaner;
  /** By region: the last index after the setup. */
  private final Map<Long, Long> setupIndex = new HashMap<>();
  /** The regions whose replicas at {@link #home} no other store reaches. */
  private final Set<Long> isolated = new HashSet<>();
  private boolean coordinatorIsLost;

  JointCluster(Path folder) throws IOException { this(new TestReplicas(folder)); }

  JointCluster(TestReplicas replicas) {
    this.replicas = replicas;
    loop = replicas.loop;
    second = new SecondLoop(loop);
    DividedRegion regions = new DividedRegion(replicas);
    home = regions.leader;
    home.run(put("a", "0"), put("z", "0"));
    regions.split("m");
    loop.elapse(200);
    for (long region : List.of(FIRST, SECOND)) {
      assertTrue(home.executor(region).serving());
      routes.put(List.of(home.executor(region).route()));
      setupIndex.put(region, group(region).status().lastIndex());
    }
    coordinator = coordinator(new Router(true), counters);
    coordinator.commitThrough(JointCommits.ofCluster(this::leaderAtHome, () -> replicasAreNear));
    cleaner = new TransactionCleaner(coordinator(new Router(false), new TransactionCounters()));
    cleanEverySecond();
  }

  static TestReplicas atVersion(Path folder, int version) throws IOException {
    return new TestReplicas(folder, RegionConfig.defaults(),
        new ClusterVersion(ClusterVersion.newest().node(), version));
  }

  private Coordinator coordinator(Router router, TransactionCounters counted) {
    Coordinator.Environment environment = new Coordinator.Environment(loop, router, routes, new SingleKeys(),
        told -> TimestampRequest.of(replicas.clock, told), new ReadTimestamps(), replicas.version);
    return new Coordinator(environment, new SplittableRandom(1), DividedRegion.PATIENCE_NANOS, counted);
  }

  private JointCommits.Replica leaderAtHome(byte[] key) {
    RegionHost.Hosted hosted = home.host.regionOf(key);
    if (leader(hosted.id()) != home) return null;
    return new JointCommits.Replica(hosted.id() == SECOND ? second : loop, hosted.joint());
  }

  private void cleanEverySecond() {
    loop.schedule(1_000, this::cleanEverySecond);
    for (long region : List.of(FIRST, SECOND)) {
      if (leader(region) == null) continue;
      RegionExecutor executor = leader(region).executor(region);
      cleaner.settle(executor.runner().silentTransactions(TransactionCleaner.SILENCE_NANOS_MAX));
      if (executor.applied().remembersEndedTransactions()) cleaner.clean(executor);
    }
  }

  /** Sends a step to its region's leader once there is one, and again if that has not run it. */
  private final class Router implements RegionGateway {
    private final boolean atHome;

    Router(boolean atHome) { this.atHome = atHome; }

    @Override
    public void submit(RegionOperation step) {
      if (atHome) steps.add(step.toString());
      send(step);
    }

    private void send(RegionOperation step) {
      if (atHome && coordinatorIsLost) return;
      List<byte[]> keys = new ArrayList<>();
      step.routingKeys(keys::add);
      long region = routes.find(keys.getFirst()).region();
      if (leader(region) == null) {
        loop.schedule(ROUTER_RETRY_MILLIS, () -> send(step));
        return;
      }
      RegionExecutor executor = leader(region).executor(region);
      executor.submit(new ForwardingOperation(step) {
        @Override
        public void failed(RegionFailure failure) {
          if (failure instanceof RegionFailure.NotLeader) loop.schedule(ROUTER_RETRY_MILLIS, () -> send(step));
          else step.failed(failure);
        }
      });
      executor.flush();
    }

    @Override
    public void flush() {}
  }

  // ---- clients

  /** Gives the coordinator an operation that writes, and names these keys. */
  TestOperation start(List<String> keys, Function<Tx, Object> body) {
    return coordinate(new TestOperation(Mode.WRITE, null, body) {
      @Override
      public void keys(Consumer<byte[]> each) { keys.forEach(key -> each.accept(bytes(key))); }
    });
  }

  TestOperation coordinate(TestOperation operation) {
    coordinator.run(operation, failure -> {
      if (failure == null) operation.completed();
      else operation.failed(failure);
    });
    return operation;
  }

  TestOperation submit(long region, TestOperation operation) {
    RegionExecutor executor = leader(region).executor(region);
    executor.submit(operation);
    executor.flush();
    return operation;
  }

  Object result(TestOperation operation) {
    loop.until(operation::isDone);
    assertNull(operation.failure);
    return operation.result;
  }

  // ---- faults

  /** The region's new entries reach no follower until the messages are released. Its heartbeats do. */
  void holdEntries(long region) {
    hold(region, message -> message instanceof AppendRequest append && !append.entries().isEmpty());
  }

  void hold(long region, Predicate<RaftMessage> which) {
    replicas.holds = replicas.holds.or(message -> message.group() == region && which.test(message.message()));
  }

  /** Cuts the region's replica at {@link #home} off from the other two. The store's other region and its coordinator go on. */
  void isolate(long region) {
    long peer = group(region).peer();
    isolated.add(region);
    replicas.holds = message -> message.group() == region
        && (message.toPeer() == peer || message.message().from() == peer);
  }

  /** The coordinator ends with its store. */
  void crashHome() {
    coordinatorIsLost = true;
    replicas.holds = _ -> false;
    replicas.cutOff(home);
    home.crash();
  }

  void heal() throws IOException {
    for (TestReplica each : replicas.all()) if (!each.alive()) each.start();
    isolated.clear();
    replicas.heal();
    replicas.release();
  }

  // ---- looking at it

  /** The store that serves the region and can be reached; null: none does. */
  TestReplica leader(long region) {
    return replicas.all().stream().filter(each -> each != home || !isolated.contains(region))
        .filter(each -> each.executor(region) != null && each.executor(region).serving())
        .max(Comparator.comparingLong(each -> each.host.region(region).group().term())).orElse(null);
  }

  TestReplica awaitLeader(long region) {
    loop.until(() -> leader(region) != null);
    return leader(region);
  }

  TestReplica follower() { return replicas.others(home).getFirst(); }

  /** At {@link #home}. */
  RaftGroup group(long region) { return home.host.region(region).group(); }

  /** Since the setup. */
  List<LogEntry> logged(TestReplica store, long region) {
    return store.logged(region, setupIndex.get(region));
  }

  /** The kinds of the entries at {@link #home} since the setup. */
  List<String> kinds(long region) {
    return logged(home, region).stream().map(entry -> RegionLogEntry.of(entry).getClass().getSimpleName()).toList();
  }

  /** The joint commits that the store's applied state remembers. */
  static int rememberedParts(TestReplica store, long region) {
    return AppliedState.read(store.engine, region, ReadTier.DISK).jointRecords.size();
  }

  /** The rows in the store's engine. A transaction's record appears as "record of" its unit, with its state as the value. */
  static Map<String, String> rows(TestReplica store) {
    Map<String, String> rows = new TreeMap<>();
    try (EngineCursor cursor = store.engine.cursor(Family.WRITE, KeyRange.ALL, ReadTier.DISK)) {
      while (cursor.next()) {
        byte[] unit = new SingleKeys().startOf(cursor.key());
        byte[] value = CommitRecord.value(cursor.value());
        if (Arrays.equals(unit, cursor.key())) rows.put(text(unit), text(value));
        else rows.put("record of " + text(unit), TransactionRecord.decode(value).state().name());
      }
    }
    return rows;
  }

  /** All stores have exactly these rows with equal versions, and nothing of any transaction. */
  void assertOnlyRows(Map<String, String> expected) {
    for (TestReplica each : replicas.all()) {
      assertEquals(expected, rows(each), "store " + each.store);
      assertEquals(home.engine.fingerprint(Family.WRITE, KeyRange.ALL),
          each.engine.fingerprint(Family.WRITE, KeyRange.ALL), "versions");
      assertEquals(0, Rows.count(each.engine, Family.TTL, KeyRange.ALL), "reminders of records");
      for (RegionHost.Hosted region : each.host.all()) assertEquals(0, rememberedParts(each, region.id()));
    }
  }

  /** Heals all faults. The cleaner ends each transaction within seconds, and deletes the ended records when they are old. */
  void assertCleanedTo(Map<String, String> expected) throws IOException {
    heal();
    loop.elapse(CLEANED_MILLIS);
    for (TestReplica each : replicas.all()) {
      Map<String, String> rows = rows(each);
      assertFalse(rows.containsValue(State.PREPARED.name()), rows::toString);
      rows.keySet().removeIf(key -> key.startsWith("record of "));
      assertEquals(expected, rows, "store " + each.store);
    }
    loop.elapse(EndedRecords.KEPT_MILLIS);
    assertOnlyRows(expected);
  }
}
