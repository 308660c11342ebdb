package io.vertikv.proof.sim.node;

import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.cluster.StoreRecord;
import io.vertikv.placement.host.PlacementRequest;
import io.vertikv.placement.host.PlacementWire;
import io.vertikv.placement.version.StoreVersion;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.route.ActionOperation;
import io.vertikv.txn.route.Handover;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Which program each store runs, in runs in which the cluster is being upgraded: every start draws an earlier one or this one, as long as
 * the data folder lets it. The earlier one stands for release 1.0.0, at the floor of cluster versions; what it does not know must never reach it.
 */
public final class SimPrograms {
  /** The highest {@code RequestKind} that the earlier program knows. */
  static final int REQUEST_KIND_MAX = 32;
  private static final NodeVersion EARLIER = new NodeVersion("earlier", Feature.FLOOR);
  private static final NodeVersion NEWER = new NodeVersion("newer", Feature.NEWEST);
  /** One start of so many goes back to the earlier program. */
  private static final int STEPS_BACK = 6;
  private static final int LOOK_MILLIS = 20;

  /** A store's data folder and what runs on it. */
  private static final class Installed implements StoreVersion.Disk {
    private final SimTrace trace;
    private final long store;
    private NodeVersion program = EARLIER;
    private int format = Feature.FLOOR;
    private int remembered = Feature.FLOOR;
    /** Of the running program; null: nobody has asked yet. */
    private ClusterVersion running;

    Installed(SimTrace trace, long store) {
      this.trace = trace;
      this.store = store;
    }

    @Override
    public void refuseOlder(int version) {
      trace.note(store, "refuses earlier programs", version, 0);
      format = version;
    }

    @Override
    public void remember(int version) {
      trace.note(store, "knows of a newer cluster version", version, 0);
      remembered = version;
    }
  }

  private final SimCluster cluster;
  private final RandomGenerator random;
  private final boolean present;
  private final Map<Long, Installed> stores = new HashMap<>();
  private boolean finishing;
  private boolean upgraded;

  public SimPrograms(SimCluster cluster, RandomGenerator random) {
    this.cluster = cluster;
    this.random = random;
    present = cluster.has(SimFeature.UPGRADE);
  }

  /** The cluster is being upgraded in this run. */
  public boolean present() { return present; }

  /** No store of a risen cluster has to do with one that runs an earlier program. */
  public boolean greet(long one, long other) {
    return !present || accepts(one, other) && accepts(other, one);
  }

  private boolean accepts(long store, long other) {
    return told(other).map(program -> program.newest() >= stores.get(store).remembered).orElse(true);
  }

  /** A store starts: the first time with the earlier program, unless the upgrade is over. */
  void start(long store) {
    if (!present) return;
    Installed installed = stores.get(store);
    if (installed == null) {
      Installed fresh = new Installed(cluster.trace(), store);
      // A server waits for the cluster's version before it serves.
      if (upgraded) {
        fresh.program = NEWER;
        fresh.format = Feature.NEWEST;
        fresh.remembered = Feature.NEWEST;
      }
      stores.put(store, fresh);
      return;
    }
    installed.running = null;
    boolean back = !finishing && random.nextInt(STEPS_BACK) == 0 && installed.format == Feature.FLOOR;
    installed.program = back ? EARLIER : NEWER;
    cluster.acts(SimFeature.UPGRADE);
    cluster.trace().note(store, back ? "runs the earlier program" : "runs the newer program", 0, 0);
  }

  /** Runs the task once all stores know the newest cluster version: at once without an upgrade, and perhaps never. */
  public void whenUpgraded(Runnable task) {
    if (isUpgraded()) task.run();
    else cluster.time().after(LOOK_MILLIS * SimScheduler.MILLI, () -> whenUpgraded(task));
  }

  /** Once true, it stays so. */
  public boolean isUpgraded() {
    if (!upgraded)
      upgraded = !present
          || cluster.living().stream().allMatch(node -> stores.get(node.id()).remembered == Feature.NEWEST);
    return upgraded;
  }

  /** Somebody upgrades what is not upgraded yet, and nobody goes back any more. */
  public void finish() {
    finishing = true;
    for (SimNode node : cluster.nodes()) if (node.up() && earlier(node.id())) cluster.crash(node, false);
  }

  /**
   * Nothing holds the cluster's version back, so it must have risen, and every store must know, except one that is removed or refused.
   * A store that was lost may have run anything.
   */
  public boolean risen() {
    if (!present || cluster.living().size() < cluster.nodes().size()) return true;
    return cluster.nodes().stream()
        .allMatch(
            node -> stores.get(node.id()).remembered == Feature.NEWEST || isRemoved(node.id()) || isRefused(node));
  }

  /** By any record of the cluster: nobody comes back from that. */
  private boolean isRemoved(long store) {
    return recordsOf(store).anyMatch(record -> record.life() == StoreLife.REMOVED);
  }

  /** The store was lost before it had registered, and its successor has registered under its name. Placement refuses such a store. */
  private boolean hasLostItsName(long store) {
    return recordsOf(store).findAny().isEmpty() && cluster.nodes().stream()
        .anyMatch(node -> node.predecessor() == store && recordsOf(node.id()).findAny().isPresent());
  }

  /** Placement refuses the second running store of a name, which is the predecessor or the successor. A refused store has no record. */
  public boolean isRefused(SimNode node) {
    return hasLostItsName(node.id()) || runsBesideHolderOfName(node);
  }

  /** The lost store has returned before the new one has replaced it. */
  private boolean runsBesideHolderOfName(SimNode node) {
    return recordsOf(node.id()).findAny().isEmpty() && recordsOf(node.predecessor()).findAny().isPresent()
        && recordsOf(node.predecessor()).allMatch(holder -> holder.life().stays())
        && cluster.node(node.predecessor()).up();
  }

  private Stream<StoreRecord> recordsOf(long store) {
    return cluster.living().stream().filter(SimNode::up)
        .map(node -> node.store().replicas().oracle().oracle().cluster().stores().get(store)).filter(Objects::nonNull);
  }

  /** All stores that run may send and get it, as far as they know. */
  public boolean supported(Feature feature) {
    return cluster.nodes().stream().filter(SimNode::up).allMatch(node -> version(node.id()).supports(feature));
  }

  public boolean earlier(long store) { return present && stores.get(store).program.newest() == Feature.FLOOR; }

  /** What others have heard of it when they connected. */
  Optional<NodeVersion> told(long store) {
    if (cluster.store(store) == null) return Optional.empty();
    return Optional.of(apparent(store));
  }

  private NodeVersion apparent(long store) {
    return !present || cluster.mutation() == Mutation.EARLIER_PROGRAMS_OVERLOOKED ? NEWER : stores.get(store).program;
  }

  /** As the running program knows it; the same one until the store starts again. */
  ClusterVersion version(long store) {
    if (!present) return new ClusterVersion(NEWER, Feature.NEWEST);
    Installed installed = stores.get(store);
    if (installed.running != null) return installed.running;
    installed.running = cluster.mutation() == Mutation.CLUSTER_VERSION_NOT_ASKED
        ? new ClusterVersion(NEWER, Feature.NEWEST)
        : new ClusterVersion(apparent(store), installed.remembered);
    return installed.running;
  }

  public int format(long store) { return present ? stores.get(store).format : Feature.NEWEST; }

  StoreVersion.Disk disk(long store) { return present ? stores.get(store) : new Installed(cluster.trace(), store); }

  /** An earlier program's: it knows no such request. */
  static RequestDispatcher.RequestHandler strange(long store) {
    return (from, payload, answer) -> {
      throw new SimViolation("store " + store + " runs an earlier program, and is asked by " + from
          + " what it does not know");
    };
  }

  /** An earlier program's handler of placement. */
  static RequestDispatcher.RequestHandler withoutTimelines(long store, RequestDispatcher.RequestHandler handler) {
    return (from, payload, answer) -> {
      PlacementRequest request = PlacementWire.request(payload);
      boolean newer = request instanceof PlacementRequest.Confirm || request instanceof PlacementRequest.Routes
          || request instanceof PlacementRequest.Leases;
      (newer ? strange(store) : handler).asked(from, payload, answer);
    };
  }

  /** Operations and steps of transactions are of kinds that the store's program knows. */
  void expectKnown(long store, RegionOperation operation) {
    if (earlier(store) && operation instanceof Handover handover)
      SimViolation.check(handover.members().size() == 1 && handover.mode() != RegionOperation.Mode.READ,
          "store %s runs an earlier program, and is handed %s, which is no lone writer", store, handover);
    Lock.Intent intent = earlier(store) ? lockIntentOf(operation) : null;
    SimViolation.check(intent == null || intent.compareTo(Lock.Intent.FREE) <= 0,
        "store %s runs an earlier program, and is asked for a lock with the intent %s", store, intent);
  }

  /** Null: the operation is no lock step. Steps reach a region in wrappers, and not every other operation has a codec. */
  static Lock.Intent lockIntentOf(RegionOperation operation) {
    return operation.toString().equals(Lock.class.getSimpleName()) && operation.codec() instanceof ActionOperation step
        && step.action() instanceof Lock lock ? lock.intent() : null;
  }
}
