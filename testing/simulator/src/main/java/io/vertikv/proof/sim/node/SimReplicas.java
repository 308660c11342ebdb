package io.vertikv.proof.sim.node;

import io.vertikv.placement.tso.PlacementState;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.server.core.PlacementPeer;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The replicas of one incarnation of a store, as the checks and the nemesis see them. */
public final class SimReplicas {
  /** See {@link SimReplica#copiedVersions}. */
  final Map<Bytes, Long> copiedVersions = new TreeMap<>();
  private final SimStore store;
  private final SortedMap<Long, SimReplica> held = new TreeMap<>();
  private final Map<RegionExecutor, SimReplica> unopened = new IdentityHashMap<>();
  /** Null: a replica has come or gone since the last {@link #snapshot}. */
  private List<SimReplica> snapshot;

  SimReplicas(SimStore store) { this.store = store; }

  SimReplica watch(RegionExecutor executor) {
    SimReplica replica = new SimReplica(store, executor);
    unopened.put(executor, replica);
    return replica;
  }

  void add(RegionHost.Hosted hosted) {
    SimReplica replica = unopened.remove(hosted.executor());
    replica.opened(hosted);
    held.put(hosted.id(), replica);
    snapshot = null;
    store.scope().opened(replica);
  }

  void remove(long region) {
    held.remove(region);
    snapshot = null;
  }

  /** Returns the same list until a replica comes or goes. */
  List<SimReplica> snapshot() {
    if (snapshot == null) snapshot = List.copyOf(held.values());
    return snapshot;
  }

  /** Null if the run has no placement. */
  public PlacementPeer oracle() { return store.core().placementPeer(); }

  /** Null if it is not here, or is being removed. */
  public SimReplica find(long region) { return held.get(region); }

  /** Null if no replica here has the key. */
  public SimReplica at(byte[] key) {
    RegionHost.Hosted hosted = store.core().store().host().regionOf(key);
    return hosted == null ? null : held.get(hosted.id());
  }

  public Collection<SimReplica> all() { return held.values(); }

  List<SimReplica> on(Loop loop) { return held.values().stream().filter(each -> each.loop() == loop).toList(); }

  /** Whether no replica is being destroyed. */
  public boolean isSettled() {
    return store.core().loops().isIdle() && store.core().store().host().count() == held.size();
  }

  /** One step of what the server's {@code LogCompactor} does. */
  void compact(boolean pressed) {
    if (oracle() != null)
      compact(store.loop(), oracle().group(), PlacementState.read(store.engine(), ReadTier.FLUSHED).index(), pressed);
    for (SimReplica each : held.values()) {
      long flushed = store.mutation() == Mutation.LOG_CUT_BEFORE_FLUSH
          ? RegionHost.appliedIndex(store.engine(), each.region())
          : RegionHost.flushedIndex(store.engine(), each.region());
      compact(each.loop(), each.group(), flushed, pressed);
    }
  }

  private void compact(Loop loop, RaftGroup group, long flushed, boolean pressed) {
    loop.execute(() -> group.compact(flushed, store.transfers().cutLimit(loop, group.id()), pressed));
  }
}
