package io.vertikv.txn.region;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.placement.tso.TimestampRequest;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.TimeTrust;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.coordinate.Coordinator;
import io.vertikv.txn.coordinate.ReadTimestamps;
import io.vertikv.txn.coordinate.TransactionCounters;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.split.SplitChild;
import io.vertikv.txn.region.split.SplitListener;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.split.KeyUnits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiFunction;

/** A region with three replicas that can be split in two, and a coordinator whose operations find both. A unit is a single key here. */
public final class DividedRegion {
  public static final long PATIENCE_NANOS = 5_000_000_000L;
  /** What splits off. */
  public static final long CHILD = 10;

  public final TestReplicas replicas;
  public final TransactionCounters counters = new TransactionCounters();
  public final Coordinator coordinator;
  /** The names of the steps that the coordinator has sent. */
  public final List<String> steps = new ArrayList<>();
  /** Steps of this name stay under way until {@link #deliverDelayed}; null: none does. */
  private String delayedName;
  private boolean delaysOne;
  /** So do all steps for this region; null: for none. */
  private RegionRoute silent;
  private final List<Runnable> delayed = new ArrayList<>();
  /** Gives the failure that the coordinator hears for a step, by its name and first key; null: none. Only an unknown step runs. */
  public BiFunction<String, String, RegionFailure> faults = (_, _) -> null;
  private final RouteCache routes = new RouteCache();
  /** Of the first region. */
  public TestReplica leader;

  public DividedRegion(Path folder) throws IOException { this(new TestReplicas(folder)); }

  public DividedRegion(TestReplicas replicas) { this(replicas, new SingleKeys()); }

  /** @param units of the coordinator; the regions have {@link SingleKeys} */
  public DividedRegion(TestReplicas replicas, KeyUnits units) {
    this.replicas = replicas;
    leader = replicas.leader();
    routes.put(List.of(leader.region.route()));
    coordinator = coordinatorOn(replicas.loop, units);
  }

  public Coordinator coordinatorOn(Loop loop, KeyUnits units) {
    return new Coordinator(
        new Coordinator.Environment(loop, new ToTheLeader(), routes, units,
            told -> TimestampRequest.of(replicas.clock, told), new ReadTimestamps(), ClusterVersion.newest()),
        new SplittableRandom(1), PATIENCE_NANOS, counters);
  }

  /** After a split, the coordinator then has no route for the keys of the other region. */
  public void learnOnlyTheFirstRoute() {
    routes.put(List.of(leader.region.route()));
  }

  /** The coordinator's loop does not know whether its wall time is right. */
  public void distrustTime() {
    replicas.loop.trust = TimeTrust.UNKNOWN;
  }

  /** To the region of the first key. */
  private final class ToTheLeader implements RegionGateway {
    @Override
    public void submit(RegionOperation operation) {
      steps.add(operation.toString());
      byte[][] first = new byte[1][];
      operation.routingKeys(key -> { if (first[0] == null) first[0] = key; });
      RegionFailure fault = faults.apply(operation.toString(), TestOperation.text(first[0]));
      if (fault != null) {
        fail(first[0], operation, fault);
        return;
      }
      boolean named = operation.toString().equals(delayedName);
      if (named && delaysOne) delayedName = null;
      if (named || silent != null && routes.find(first[0]).equals(silent))
        delayed.add(() -> submitTo(first[0], operation));
      else submitTo(first[0], operation);
    }

    @Override
    public void flush() {}
  }

  private void fail(byte[] key, RegionOperation step, RegionFailure fault) {
    if (!(fault instanceof RegionFailure.Unknown)) {
      replicas.loop.schedule(1, () -> step.failed(fault));
      return;
    }
    submitTo(key, new ForwardingOperation(step) {
      @Override
      public void completed() { step.failed(fault); }
    });
  }

  /** Runs the loop until the coordinator sends a step of this name, and keeps that from its region. */
  public void delay(String step) {
    delayedName = step;
    replicas.loop.until(() -> !delayed.isEmpty());
    delayedName = null;
  }

  /** The same, but later steps of that name pass even in the same turn. */
  public void delayOne(String step) {
    delaysOne = true;
    delay(step);
    delaysOne = false;
  }

  /** Keeps all steps from the region of this key. */
  public void silence(String key) {
    silent = routes.find(bytes(key));
  }

  public void deliverDelayed() {
    silent = null;
    delayed.forEach(Runnable::run);
    delayed.clear();
  }

  /** To the region that has the key. */
  public void submitTo(byte[] key, RegionOperation operation) {
    RegionExecutor split = replicas.serving(CHILD);
    RegionExecutor region = split != null && split.region().range().contains(key) ? split : leader.region;
    region.submit(operation);
    region.flush();
  }

  /** The coordinator is not told. */
  public void split(String key) { split(bytes(key)); }

  private void split(byte[] key) {
    SplitOutcome outcome = new SplitOutcome();
    split(leader, key, outcome);
    replicas.loop.until(() -> outcome.told != null);
    assertEquals("split", outcome.told);
    replicas.loop.until(() -> replicas.serving(CHILD) != null);
  }

  public static void split(TestReplica leader, String key, SplitListener told) { split(leader, bytes(key), told); }

  private static void split(TestReplica leader, byte[] key, SplitListener told) {
    Map<Long, Long> peers = leader.group.membership().peers().size() == 1
        ? Map.of(1L, 11L)
        : Map.of(1L, 11L, 2L, 12L, 3L, 13L);
    leader.region.reconfiguration().split(leader.region.region().epoch(),
        List.of(new SplitChild(CHILD, key, peers)), told);
  }

  public void splitKnown(String key) { splitKnown(bytes(key)); }

  public void splitKnown(byte[] key) {
    split(key);
    routes.put(List.of(leader.region.route(), replicas.serving(CHILD).route()));
  }
}
