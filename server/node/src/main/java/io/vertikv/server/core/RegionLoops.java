package io.vertikv.server.core;

import io.vertikv.placement.tso.TimestampRequest;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.Region;
import io.vertikv.store.rpc.LoopPlacement;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.txn.region.replica.EmptyReplicas;
import io.vertikv.txn.region.replica.MergeQuestions;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.replica.ReplicaAbsorber;
import io.vertikv.txn.region.replica.ReplicaDestroyer;
import io.vertikv.txn.region.replica.ReplicaFactory;
import io.vertikv.txn.region.replica.ReplicaMover;
import io.vertikv.txn.region.replica.ReplicaQuarantine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * The loops of a store, and which of them runs each replica. A replica changes its loop only by being closed and opened again. What
 * arrives for an unknown group goes to the home loop. Any thread.
 */
public final class RegionLoops implements LoopPlacement {

  /** 2^64 divided by the golden ratio. Its multiples spread ids evenly that rise in equal steps, as those of a split's children do. */
  private static final long GOLDEN_STEP = 0x9E3779B97F4A7C15L;
  private static final double BUSY_GAP_MAX = 0.25;
  /** The preferred loop may have so many replicas more than the least loaded one, or one in {@link #SURPLUS_PART} more. */
  private static final int SURPLUS_MIN = 2;
  private static final int SURPLUS_PART = 8;

  private final SharedStore store;
  private final RegionHost host;
  private final List<StoreLoop> loops = new ArrayList<>();
  private final Map<Loop, StoreLoop> byLoop = new HashMap<>();
  private final Lifecycle lifecycle = new Lifecycle();
  private final ReplicaDestroyer destroyer;
  private final ReplicaMover mover;
  private final ReplicaAbsorber absorber;
  private final LoopBalancer balancer;
  /** By loop: its replicas, including those that are being opened. */
  private final int[] assigned;

  RegionLoops(SharedStore store) {
    this.store = store;
    host = store.host();
    destroyer = new ReplicaDestroyer(host, store.tombstones(), lifecycle);
    absorber = new ReplicaAbsorber(host, destroyer, lifecycle, store.tombstones(), store.quarantine()::holds);
    NodePorts ports = store.ports();
    MergeQuestions questions = new MergeQuestions(new MergeQuestions.Environment(ports.store(), ports.links().home(),
        ports.links()::transport, () -> ports.member().addresses().get().keySet()), host);
    store.handle(RequestKind.MERGE, questions);
    host.mergeThrough(replica -> ports.probe().mergeHost(questions.hostOf(replica, absorber)));
    for (Loop loop : ports.links().loops()) {
      loops.add(new StoreLoop(store, loops.size(), loop, destroyer, absorber, questions));
      byLoop.put(loop, loops.getLast());
    }
    assigned = new int[loops.size()];
    mover = new ReplicaMover(host, destroyer, lifecycle);
    balancer = new LoopBalancer(this);
    home().createPeersWith(new EmptyReplicas(host, lifecycle, store.tombstones(), home().loop()));
    store.quarantine()
        .serve(new ReplicaQuarantine.Store(host, destroyer, store.tombstones(), home().notices()::broken));
  }

  /** Opens the replicas that the engine holds. Blocks. */
  void openFound() {
    for (RegionHost.Hosted hosted : host.openFound(lifecycle, store.quarantine(), store.ports().storage()::runAll))
      of(hosted).add(hosted);
  }

  public List<StoreLoop> all() { return loops; }

  public StoreLoop home() { return loops.getFirst(); }

  /** The home loop for one that runs no regions. */
  StoreLoop of(Loop loop) {
    return byLoop.getOrDefault(loop, home());
  }

  StoreLoop of(RegionHost.Hosted replica) { return byLoop.get(replica.loop()); }

  /** Runs the task on each loop. Call it on the home loop, where it runs at once. */
  public void onEach(Consumer<StoreLoop> task) {
    for (StoreLoop each : loops.subList(1, loops.size())) each.loop().execute(() -> task.accept(each));
    task.accept(home());
  }

  /** Whether no replica is being destroyed, moved or taken over. */
  public boolean isIdle() {
    return destroyer.isIdle() && mover.isIdle() && absorber.isIdle();
  }

  /** Tries to move a leader to the loop with that index. Call it on the replica's loop. */
  public void move(RegionHost.Hosted replica, int index) {
    mover.move(replica, (region, identity) -> take(index).assign(region, identity));
  }

  LoopBalancer balancer() { return balancer; }

  /** For each loop, the share of the last few seconds in which it was busy. */
  public double[] busyShares() {
    return loops.stream().mapToDouble(each -> each.busyTime().share()).toArray();
  }

  @Override
  public int loopOfGroup(long group) {
    RegionHost.Hosted replica = loops.size() == 1 ? null : host.region(group);
    return replica == null ? 0 : of(replica).index();
  }

  @Override
  public int loopOfRequest(byte[] payload) {
    return loops.size() == 1 ? 0 : loopOfGroup(store.dispatcher().groupOf(payload));
  }

  /** The first region shares the home loop with the placement group, whose leader follows it while there is no other region. */
  private synchronized StoreLoop choose(long region) {
    if (region == StoreGroups.FIRST_REGION) return take(0);
    return take(store.ports().member().isAlone()
        ? leastLoaded(busyShares(), assigned)
        : inCluster(region, busyShares(), assigned));
  }

  /**
   * All stores prefer the same loop for a region, unless that loop has clearly more load than another one. The Raft messages of one frame then wake one loop
   * at the receiver, share one sync, and are answered in one frame.
   */
  static int inCluster(long region, double[] busyShares, int[] replicas) {
    int preferred = (int) Math.unsignedMultiplyHigh(region * GOLDEN_STEP, replicas.length);
    int least = leastLoaded(busyShares, replicas);
    boolean busier = busyShares[preferred] - busyShares[least] > BUSY_GAP_MAX;
    boolean fuller = replicas[preferred] > replicas[least] + Math.max(SURPLUS_MIN, replicas[least] / SURPLUS_PART);
    return busier || fuller ? least : preferred;
  }

  private synchronized StoreLoop take(int index) {
    assigned[index]++;
    return loops.get(index);
  }

  private synchronized void release(StoreLoop loop) { assigned[loop.index()]--; }

  /**
   * A loop's load is its busy share plus its share of the replicas. The second term spreads idle replicas, and those that are opened
   * together, before their work shows. Of equal loops the last wins, since the home loop has other duties.
   */
  static int leastLoaded(double[] busyShares, int[] replicas) {
    double all = 1 + Arrays.stream(replicas).sum();
    int best = 0;
    for (int i = 1; i < replicas.length; i++) {
      if (busyShares[i] + replicas[i] / all <= busyShares[best] + replicas[best] / all) best = i;
    }
    return best;
  }

  /** Passes each step of a replica's creation and removal to its loop. */
  private final class Lifecycle implements ReplicaFactory, ReplicaDestroyer.Listener {

    @Override
    public long store() { return store.ports().store(); }

    @Override
    public Assignment assign(Region region, RaftGroup.Identity identity) {
      return choose(region.id()).assign(region, identity);
    }

    @Override
    public void opened(RegionHost.Hosted replica) { of(replica).opened(replica); }

    @Override
    public void silenced(RaftGroup group) { of(host.region(group.id())).silenced(group); }

    @Override
    public void still(RaftGroup group) { of(host.region(group.id())).snapshots().forget(group.id()); }

    @Override
    public void gone(RegionHost.Hosted replica) {
      of(replica).gone(replica);
      release(of(replica));
    }
  }

  /** Runs the task on the home loop, once the batches that have run so far have their timestamps. A loop serves such needs in order. */
  void afterTimestamps(Runnable task) {
    AtomicInteger open = new AtomicInteger(all().size());
    onEach(each -> TimestampRequest.of(each.timestamps(), _ -> {
      if (open.decrementAndGet() == 0) home().loop().execute(task);
    }));
  }
}
