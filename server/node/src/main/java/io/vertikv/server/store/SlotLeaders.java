package io.vertikv.server.store;

import io.vertikv.raft.RaftStatus;
import io.vertikv.resp.cluster.ClusterMap;
import io.vertikv.resp.cluster.ClusterMap.Node;
import io.vertikv.server.cluster.ClientAddress;
import io.vertikv.server.core.ReplicaObserver;
import io.vertikv.server.core.StoreLoop;
import io.vertikv.server.core.StoreMembership;
import io.vertikv.store.bytes.Digest;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.Succession;
import io.vertikv.store.rpc.StoreAddress;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.route.cache.RouteMap;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;

/**
 * Who leads which slots, as cluster-aware clients are told by this node. Looked at on the home loop, once a second and with
 * every change of a leader; read by all loops.
 */
final class SlotLeaders implements ReplicaObserver {
  /** What one loop's replicas know. Only that loop writes it. */
  private static final class Positions {
    /** The highest index that each store has been seen to reach. */
    final Map<Long, Long> offsets = new ConcurrentHashMap<>();
    final AtomicLong terms = new AtomicLong();
    private final Map<Long, Long> termByRegion = new HashMap<>();

    /** @param term 0: the replica has left */
    void setTerm(long region, long term) {
      Long former = term == 0 ? termByRegion.remove(region) : termByRegion.put(region, term);
      terms.addAndGet(former == null ? term : term - former);
    }
  }

  /** Longer than the stall that moves leaders, because a new senior makes clients reconnect. */
  static final int STALL_SECONDS = 5;

  private final StoreMembership member;
  private final Map<StoreLoop, Positions> positions = new ConcurrentHashMap<>();
  private final RouteSlots slots = new RouteSlots();
  private volatile ClientAddress own;
  private volatile ClusterMap map;
  private volatile boolean stopping;
  /** The seniority of the last other node that was the senior. */
  private long predecessorMillis = Long.MAX_VALUE;

  /** @param own where clients reach this node, until {@link #openTo} says it better */
  SlotLeaders(StoreMembership member, ClientAddress own) {
    this.member = member;
    this.own = own;
  }

  /** Clients are served there from now on; the other nodes are told. */
  void openTo(ClientAddress clients) {
    own = clients;
    member.clients().open().accept(clients);
  }

  /** The other nodes stop sending clients here. This node's own map stays, so that it goes on answering as the senior while it drains. */
  void close() {
    stopping = true;
    if (own.serves()) member.clients().open().accept(own.with(own.clusterClientOffset(), ClientAddress.NOT_SERVING));
  }

  /**
   * Leaves out stores with a stalled disk or loop, but only while a majority works: clients gain nothing by moving from a fault that
   * all nodes share.
   *
   * @param stalledSeconds by store, of those that answer probes
   */
  static LongPredicate unstalled(Map<Long, Integer> stalledSeconds, int stores) {
    if (2 * stalledSeconds.values().stream().filter(seconds -> seconds == 0).count() <= stores) return _ -> true;
    return store -> stalledSeconds.getOrDefault(store, 0) < STALL_SECONDS;
  }

  ClusterMap map() { return map; }

  @Override
  public void visit(StoreLoop loop, List<RegionHost.Hosted> replicas) {
    Positions ofLoop = positions.computeIfAbsent(loop, _ -> new Positions());
    for (RegionHost.Hosted region : replicas) {
      offsets(region.group(), region.group().leaderStore(), ofLoop.offsets);
      ofLoop.setTerm(region.id(), region.group().term());
    }
  }

  @Override
  public void gone(StoreLoop loop, RegionHost.Hosted replica) {
    positions.computeIfAbsent(loop, _ -> new Positions()).setTerm(replica.id(), 0);
  }

  /**
   * @param plan names the master of Sentinel clients. The successor is named as soon as the leading store is lost, so that clients move
   *     only once
   */
  void look(RouteMap known, LongPredicate reaches, Succession.Plan plan) {
    slots.follow(known);
    Map<Long, Long> offsets = new HashMap<>();
    long terms = 0;
    for (Positions each : positions.values()) {
      each.offsets.forEach((store, index) -> offsets.merge(store, index, Long::max));
      terms += each.terms.get();
    }
    // Below cluster version 23 routes have no terms, and only the replicas here tell of new leaders.
    long epoch = slots.versions() + Math.max(terms, slots.terms());
    map = new ClusterMap(epoch, member.store(), nodes(offsets, reaches), slots.table(),
        List.of(plan.lastLeading(), plan.successor()));
    keepSeniority();
  }

  /**
   * A senior that was paused or cut off must not be the senior again when it returns: clients that fetched their map meanwhile do not
   * know it, and would find no keys at any master. So its successor ranks itself first, unless it may be the one that is cut off.
   */
  private void keepSeniority() {
    Node senior = map.senior();
    if (senior.store() != member.store()) {
      predecessorMillis = senior.sinceMillis();
      return;
    }
    if (map.reachesMajority() && own.serves() && !stopping && predecessorMillis <= own.sinceMillis())
      openTo(own.with(own.clusterClientOffset(), predecessorMillis - 1));
  }

  /** A store that holds nothing and is not heard of may have been removed long ago. */
  private List<Node> nodes(Map<Long, Long> offsets, LongPredicate reaches) {
    Map<Long, ClientAddress> doors = new TreeMap<>(member.clients().known().get());
    doors.put(member.store(), own);
    Map<Long, StoreAddress> addresses = member.addresses().get();
    List<Node> nodes = new ArrayList<>();
    doors.forEach((store, door) -> {
      boolean reached = store == member.store() || reaches.test(store) && door.serves();
      if (!reached && !slots.holdsSlots(store)) return;
      int busPort = addresses.containsKey(store) ? addresses.get(store).port() : 0;
      nodes.add(new Node(store, id(store), door.host(), door.port(), door.tlsPort(), busPort, reached,
          offsets.getOrDefault(store, 0L), door.clusterClientOffset(), door.sinceMillis(), door.sentinel()));
    });
    return nodes;
  }

  /** What a follower knows of others is only that the leader has at least what it has itself. */
  private void offsets(RaftGroup group, long leader, Map<Long, Long> offsets) {
    long committed = group.commitIndex();
    offsets.merge(member.store(), committed, Long::max);
    offsets.merge(leader, committed, Long::max);
    if (!group.leads() || !tellsMore(group, committed, offsets)) return;
    for (RaftStatus.PeerStatus peer : group.status().peers())
      offsets.merge(group.addresses().storeOf(peer.peer()), peer.matched(), Long::max);
  }

  /** Of thousands of regions few do. */
  private static boolean tellsMore(RaftGroup group, long committed, Map<Long, Long> offsets) {
    for (long store : group.addresses().storeOfPeer().values())
      if (offsets.getOrDefault(store, -1L) < committed) return true;
    return false;
  }

  /** The same on every node and after every restart, without a word between them. */
  private String id(long store) {
    byte[] named = ByteBuffer.allocate(2 * Long.BYTES).putLong(member.identity().cluster()).putLong(store).array();
    return Digest.SHA_1.hex(named);
  }
}
