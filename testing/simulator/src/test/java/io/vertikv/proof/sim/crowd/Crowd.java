package io.vertikv.proof.sim.crowd;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.QuietCluster;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.node.SimStore;
import io.vertikv.proof.sim.profile.ClusterSize;
import io.vertikv.proof.sim.profile.Hardware;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.txn.route.RouteConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Stores with finite hardware, two loops each and a server's intervals, and clients at all of them. A client of the crowd sends its next request
 * when it has the replies to the last. One modest client sends a GET and a SET of its own keys to each store in turn, and rests in between.
 * No balancer runs, so the leaders stay where {@link Leaders} has put them unless a store counts as sick.
 */
final class Crowd implements AutoCloseable {
  private static final long MODEST_REST_NANOS = 5 * SimScheduler.MILLI;
  private static final int MODEST_KEYS = 100;
  private static final long TRANSFER_MILLIS = 200;
  private static final int TRANSFER_ROUNDS_MAX = 50;
  /** The stores have seen the new leaders after so long. */
  private static final long ROUTES_MILLIS = 1_500;
  private static final String ORDERED_TRANSFER = "obeys placement: TransferLeader";

  enum Leaders {
    /** The store with the oracle leads all regions. */
    GATHERED,
    /** The zones lead the regions in turns. */
    SPREAD
  }

  private final QuietCluster quiet;
  private final SimCluster cluster;
  private final RandomGenerator random = new SplittableRandom(1);
  private final List<Client> clients = new ArrayList<>();
  private final ModestClient modest;
  private final SortedMap<String, Long> errors = new TreeMap<>();
  private final List<Long> crowdNanos = new ArrayList<>();
  private long served;

  Crowd(Hardware hardware, int regions, Leaders leaders) { this(hardware, regions, leaders, Mutation.NONE); }

  Crowd(Hardware hardware, int regions, Leaders leaders, Mutation mutation) {
    this(new QuietCluster(regions, RouteConfig.defaults(), mutation, hardware), leaders);
  }

  /** With spread leaders. @param distanceMillis what each frame between two stores takes in addition */
  Crowd(Hardware hardware, ClusterSize size, long distanceMillis) {
    this(new QuietCluster(size, distanceMillis, RouteConfig.defaults(), Mutation.NONE, hardware), Leaders.SPREAD);
  }

  private Crowd(QuietCluster quiet, Leaders leaders) {
    this.quiet = quiet;
    cluster = quiet.cluster();
    cluster.network().calm();
    for (int round = 0; transferLeaders(leaders); round++) {
      assertTrue(round < TRANSFER_ROUNDS_MAX, "the leaders do not move");
      quiet.pass(TRANSFER_MILLIS);
    }
    quiet.pass(ROUTES_MILLIS);
    modest = new ModestClient();
    modest.send();
  }

  /** False: every region has the leader that it shall have. */
  private boolean transferLeaders(Leaders leaders) {
    long oracle = cluster.nodes().stream().filter(SimNode::leadsPlacement).findFirst().orElseThrow().id();
    int placed = 0;
    for (SimReplica replica : cluster.replicas()) {
      RaftGroup group = replica.group();
      if (!group.leads()) continue;
      long store = leaders == Leaders.GATHERED ? oracle : storeInTurn(replica.region());
      if (replica.store().id() == store) placed++;
      else group.transferLeader(group.addresses().peerOn(store, group.membership()));
    }
    return placed < cluster.ledger().all().size();
  }

  /** The store of the region's replica in the zone whose turn it is. */
  private long storeInTurn(long region) {
    return cluster.replicas().stream().filter(replica -> replica.region() == region)
        .mapToLong(replica -> replica.store().id())
        .filter(store -> (store - 1) % ClusterSize.ZONES == region % ClusterSize.ZONES).findFirst().orElseThrow();
  }

  /** For faults and for the stores' counters. */
  SimCluster cluster() {
    return cluster;
  }

  /** So many more clients begin to send the load. */
  void join(CrowdLoad load, int count) {
    for (int i = 0; i < count; i++) {
      Client client = new Client(load, 1 + clients.size() % cluster.nodes().size());
      clients.add(client);
      client.send();
    }
  }

  /** All clients but the modest one close their connections, without waiting for replies. */
  void leave() {
    clients.forEach(Client::leave);
    clients.clear();
  }

  /** All clients but the modest one close their sending sides, which is all that a server sees of a client that times out. */
  void endInputs() {
    clients.forEach(Client::endInput);
  }

  /** An open transaction keeps the key locked while so much time passes. */
  void holdLock(String key, long millis) {
    CrowdConnection holder = new CrowdConnection(cluster, 1, this::countError);
    holder.send(List.of(List.of("BEGIN", "PESSIMISTIC"), List.of("INCR", key)),
        () -> cluster.time().handOverAfter(millis * SimScheduler.MILLI, holder::close));
  }

  /** Lets virtual time pass, and returns the figures of that period. */
  CrowdFigures run(long millis) {
    served = 0;
    errors.clear();
    crowdNanos.clear();
    modest.getNanos.clear();
    modest.setNanos.clear();
    long termsBefore = terms();
    long orderedBefore = orderedTransfers();
    Map<SimStore, Long> busyBefore = busyNanos();
    long beganNanos = now();
    quiet.pass(millis);
    double nanos = (double) (now() - beganNanos);
    for (Client client : clients) crowdNanos.add(now() - client.sentNanos);
    modest.countUnanswered();
    long busiestNanos = busyNanos().entrySet().stream()
        .mapToLong(each -> each.getValue() - busyBefore.getOrDefault(each.getKey(), 0L)).max().orElseThrow();
    return new CrowdFigures(served * (TimeUnit.SECONDS.toNanos(1) / nanos), new TreeMap<>(errors),
        terms() - termsBefore,
        orderedTransfers() - orderedBefore, busiestNanos / nanos, ReplyTimes.of(crowdNanos),
        ReplyTimes.of(modest.getNanos), ReplyTimes.of(modest.setNanos));
  }

  private List<SimStore> stores() { return cluster.nodes().stream().filter(SimNode::up).map(SimNode::store).toList(); }

  private Map<SimStore, Long> busyNanos() {
    return stores().stream().collect(Collectors.toMap(store -> store, SimStore::meanLoopBusyNanos));
  }

  /** The sum of the highest term of each group. */
  private long terms() {
    Map<Long, Long> byRegion = new HashMap<>();
    for (SimReplica replica : cluster.replicas()) byRegion.merge(replica.region(), replica.group().term(), Math::max);
    return byRegion.values().stream().mapToLong(Long::longValue).sum()
        + stores().stream().mapToLong(store -> store.replicas().oracle().group().term()).max().orElseThrow();
  }

  private long orderedTransfers() { return cluster.trace().counts().getOrDefault(ORDERED_TRANSFER, 0L); }

  private long now() { return cluster.time().nowNanos(); }

  /** Returns whether the reply is an error. */
  private boolean countError(WireReply reply) {
    if (!(reply instanceof WireReply.Failure(String message))) return false;
    errors.merge(message.split(" ", 2)[0], 1L, Long::sum);
    return true;
  }

  @Override
  public void close() { quiet.close(); }

  private final class Client {
    private final CrowdLoad load;
    private final CrowdConnection connection;
    private long sentNanos;
    private boolean left;

    Client(CrowdLoad load, long store) {
      this.load = load;
      connection = new CrowdConnection(cluster, store, reply -> {
        if (!countError(reply)) served++;
      });
    }

    void send() {
      if (left) return;
      sentNanos = now();
      connection.send(load.draw(random), () -> {
        crowdNanos.add(now() - sentNanos);
        send();
      });
    }

    void endInput() {
      left = true;
      connection.endInput();
    }

    void leave() {
      left = true;
      connection.close();
    }
  }

  private final class ModestClient {
    private final List<CrowdConnection> connections = cluster.nodes().stream()
        .map(node -> new CrowdConnection(cluster, node.id(), Crowd.this::countError)).toList();
    private final List<Long> getNanos = new ArrayList<>();
    private final List<Long> setNanos = new ArrayList<>();
    private int requests;
    private long sentNanos;
    /** Takes the latency of the request that is under way; null: the client rests. */
    private LongConsumer latency;

    void send() {
      boolean reads = requests % 2 == 0;
      CrowdConnection connection = connections.get(requests++ / 2 % connections.size());
      String key = "modest:" + random.nextInt(MODEST_KEYS);
      sentNanos = now();
      latency = (reads ? getNanos : setNanos)::add;
      connection.send(List.of(reads ? List.of("GET", key) : List.of("SET", key, "1")), () -> {
        latency.accept(now() - sentNanos);
        latency = null;
        cluster.time().handOverAfter(MODEST_REST_NANOS, this::send);
      });
    }

    void countUnanswered() {
      if (latency != null) latency.accept(now() - sentNanos);
    }
  }
}
