package io.vertikv.server.store;

import io.vertikv.server.config.ListenConfig;
import io.vertikv.server.config.NodeConfig;
import io.vertikv.server.config.choice.ClusterEncryption;
import io.vertikv.server.core.NodeCore;
import io.vertikv.server.core.StoreLinks;
import io.vertikv.server.core.StoreMembership;
import io.vertikv.server.node.Certificates;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.node.Ports;
import io.vertikv.store.health.ClusterClock;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.VertxLoop;
import io.vertikv.store.rpc.LoopPlacement;
import io.vertikv.store.rpc.Mailbox;
import io.vertikv.store.rpc.NoTransport;
import io.vertikv.store.rpc.RpcConfig;
import io.vertikv.store.rpc.RpcCounters;
import io.vertikv.store.rpc.StoreAddress;
import io.vertikv.store.rpc.TimestampLink;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.rpc.link.Exchange;
import io.vertikv.store.rpc.net.StoreNetwork;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.NodeVersion;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The event loops of a node and their ways to other stores; to nobody when the node is alone. Regions run on the first
 * {@code server.event-loops} loops; the Vert.x of an embedding program may have more.
 */
final class StoreWire implements StoreLinks {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final List<Loop> loops = new ArrayList<>();
  private final List<Loop> regionLoops;
  private final ClusterClock clock;
  private final Delivery delivery;
  private final Optional<StoreNetwork> network;
  private final StoreMembership member;
  private final ListenConfig listen;
  /** Of a store that is alone. */
  private final RpcCounters silent = new RpcCounters();

  private StoreWire(NodeContext node, StoreMembership member, Delivery delivery, Optional<StoreNetwork> network) {
    listen = node.config().listen();
    clock = new ClusterClock(System::currentTimeMillis, VertxLoop.of(node.loops().getFirst())::nanoTime);
    node.loops().forEach(context -> loops.add(VertxLoop.of(context, clock)));
    regionLoops = List.copyOf(loops.subList(0, Math.min(loops.size(), node.config().server().eventLoops())));
    this.delivery = delivery;
    this.member = member;
    this.network = network;
  }

  /** Blocks where there are certificates to read. */
  static StoreWire open(NodeContext node, StoreMembership member, ClusterVersion version, long seed) {
    Vertx vertx = node.vertx();
    NodeConfig config = node.config();
    List<Context> contexts = node.loops();
    Delivery delivery = new Delivery();
    if (member.isAlone()) return new StoreWire(node, member, delivery, Optional.empty());
    Exchange exchange = new Exchange(member.identity(), RpcConfig.defaults(), delivery,
        contexts.size(), version, member.authentication());
    Optional<Certificates> certificates = node.certificates()
        .filter(any -> config.tls().cluster().encrypts());
    StoreNetwork.Listen listen = new StoreNetwork.Listen(
        new StoreAddress(config.listen().bind(), config.listen().nodePort()), certificates.map(Certificates::files),
        config.tls().cluster() == ClusterEncryption.OPTIONAL);
    StoreNetwork network = StoreNetwork.create(vertx, contexts, exchange, listen, new SplittableRandom(seed)).await();
    certificates.ifPresent(files -> files.renewedBetweenStores(network::use));
    return new StoreWire(node, member, delivery, Optional.of(network));
  }

  @Override
  public List<Loop> loops() { return regionLoops; }

  @Override
  public ClusterClock clock() { return clock; }

  @Override
  public Transport transport(Loop loop) {
    int index = loops.indexOf(loop);
    if (network.isEmpty()) return new NoTransport(loop);
    if (index < 0) throw new IllegalArgumentException("a loop that the wire does not know");
    return network.get().transport(index);
  }

  @Override
  public boolean reaches(Loop loop, long store) {
    return network.isPresent() && network.get().transport(loops.indexOf(loop)).reaches(store);
  }

  @Override
  public Optional<TimestampLink> timestampLink() { return network.map(StoreNetwork::timestampLink); }

  @Override
  public long busyNanos(Loop loop) { return Math.max(0, THREADS.getCurrentThreadCpuTime()); }

  @Override
  public Optional<NodeVersion> versionOf(long store) {
    return network.flatMap(net -> net.versionOf(store));
  }

  /** Why stores refuse this one, or are refused. Any thread. */
  List<String> troubles() {
    return network.map(StoreNetwork::troubles).orElse(List.of());
  }

  boolean wasDialedBy(long store) { return network.isPresent() && network.get().wasDialedBy(store); }

  RpcCounters counters() { return network.map(StoreNetwork::counters).orElse(silent); }

  /** Listens, and connects to everybody known, now and later. */
  Future<Void> start(NodeCore core) {
    if (network.isEmpty()) return Future.succeededFuture();
    delivery.to = core.loops();
    List<Mailbox> mailboxes = IntStream.range(0, loops.size())
        .mapToObj(i -> i < regionLoops.size() ? core.mailbox(i) : Mailbox.NONE).toList();
    return Ports.explain(network.get().start(mailboxes), "node-port", listen.bind(), listen.nodePort())
        .map(listening -> { // not onSuccess: an exception here must fail the start
          network.get().connectTo(member.addresses().get());
          member.watch().accept(network.get()::connectTo);
          return null;
        });
  }

  Future<Void> stop() { return network.map(StoreNetwork::stop).orElse(Future.succeededFuture()); }

  /** The network is built before the node core that knows the loops of the groups. */
  private static final class Delivery implements LoopPlacement {
    private volatile LoopPlacement to = LoopPlacement.FIRST;

    @Override
    public int loopOfGroup(long group) { return to.loopOfGroup(group); }

    @Override
    public int loopOfRequest(byte[] payload) { return to.loopOfRequest(payload); }
  }
}
