package io.vertikv.server.store;

import io.vertikv.server.config.ClusterEncryption;
import io.vertikv.server.config.ListenConfig;
import io.vertikv.server.config.NodeConfig;
import io.vertikv.server.core.StoreLinks;
import io.vertikv.server.core.StoreMembership;
import io.vertikv.server.node.Certificates;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.node.Ports;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.VertxLoop;
import io.vertikv.store.rpc.LoopPlacement;
import io.vertikv.store.rpc.Mailbox;
import io.vertikv.store.rpc.NoTransport;
import io.vertikv.store.rpc.RpcConfig;
import io.vertikv.store.rpc.RpcCounters;
import io.vertikv.store.rpc.StoreAddress;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.rpc.link.Exchange;
import io.vertikv.store.rpc.link.LoopTransport;
import io.vertikv.store.rpc.net.StoreNetwork;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.NodeVersion;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** The event loops of a node and their ways to other stores; to nobody when the node is alone. The first loop owns all groups. */
final class StoreWire implements StoreLinks {
  private final List<Loop> loops = new ArrayList<>();
  private final Optional<StoreNetwork> network;
  private final StoreMembership member;
  private final ListenConfig listen;
  /** Of a store that is alone. */
  private final RpcCounters silent = new RpcCounters();

  private StoreWire(List<Context> contexts, StoreMembership member, ListenConfig listen,
      Optional<StoreNetwork> network) {
    this.listen = listen;
    contexts.forEach(context -> loops.add(VertxLoop.of(context)));
    this.member = member;
    this.network = network;
  }

  /** Blocks where there are certificates to read. */
  static StoreWire open(NodeContext node, StoreMembership member, ClusterVersion version, long seed) {
    Vertx vertx = node.vertx();
    NodeConfig config = node.config();
    List<Context> contexts = member.isAlone() ? node.loops().subList(0, 1) : node.loops();
    if (member.isAlone()) return new StoreWire(contexts, member, config.listen(), Optional.empty());
    Exchange exchange = new Exchange(member.identity(), RpcConfig.defaults(), LoopPlacement.FIRST,
        contexts.size(), version, member.authentication());
    Optional<Certificates> certificates = node.certificates()
        .filter(any -> config.tls().cluster().encrypts());
    StoreNetwork.Listen listen = new StoreNetwork.Listen(
        new StoreAddress(config.listen().bind(), config.listen().nodePort()), certificates.map(Certificates::files),
        config.tls().cluster() == ClusterEncryption.OPTIONAL);
    StoreNetwork network = StoreNetwork.create(vertx, contexts, exchange, listen, new SplittableRandom(seed)).await();
    certificates.ifPresent(files -> files.renewedBetweenStores(network::use));
    return new StoreWire(contexts, member, config.listen(), Optional.of(network));
  }

  @Override
  public Loop home() { return loops.getFirst(); }

  @Override
  public Transport transport(Loop loop) {
    int index = loops.indexOf(loop);
    if (network.isEmpty()) return new NoTransport(loop);
    if (index < 0) throw new IllegalArgumentException("a loop that the wire does not know");
    return network.get().transport(index);
  }

  @Override
  public boolean reaches(long store) {
    return network.map(net -> net.transport(0)).map((LoopTransport home) -> home.reaches(store)).orElse(false);
  }

  @Override
  public Optional<NodeVersion> versionOf(long store) {
    return network.flatMap(net -> net.versionOf(store));
  }

  /** Why stores refuse this one, or are refused. Any thread. */
  List<String> troubles() {
    return network.map(StoreNetwork::troubles).orElse(List.of());
  }

  RpcCounters counters() { return network.map(StoreNetwork::counters).orElse(silent); }

  /** Listens, and connects to everybody known, now and later. What is not for the home loop nobody takes. */
  Future<Void> start(Mailbox home, Mailbox elsewhere) {
    if (network.isEmpty()) return Future.succeededFuture();
    List<Mailbox> mailboxes = new ArrayList<>(List.of(home));
    while (mailboxes.size() < loops.size()) mailboxes.add(elsewhere);
    return Ports.explain(network.get().start(mailboxes), "node-port", listen.bind(), listen.nodePort())
        .map(listening -> { // not onSuccess: an exception here must fail the start
          network.get().connectTo(member.addresses().get());
          member.watch().accept(network.get()::connectTo);
          return null;
        });
  }

  Future<Void> stop() { return network.map(StoreNetwork::stop).orElse(Future.succeededFuture()); }
}
