package io.vertikv.store.rpc.net;

import io.netty.channel.ChannelPipeline;
import io.vertikv.store.loop.VertxLoop;
import io.vertikv.store.rpc.Mailbox;
import io.vertikv.store.rpc.RpcCounters;
import io.vertikv.store.rpc.StoreAddress;
import io.vertikv.store.rpc.TimestampLink;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.rpc.codec.Hello;
import io.vertikv.store.rpc.link.Exchange;
import io.vertikv.store.rpc.link.LoopTransport;
import io.vertikv.store.version.NodeVersion;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.random.RandomGenerator.SplittableGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The wire of one store over sockets: listens on all its loops, which share one port, and gives each of them a
 * {@link Transport}. A thin shell around {@link LoopTransport}; the bytes go past Vert.x, which only accepts and dials.
 *
 * <pre>
 *   create → transport(i) for whoever needs it → start(mailboxes) → connectTo(addresses), again when they change → stop
 * </pre>
 */
public final class StoreNetwork {
  private static final Logger LOG = LoggerFactory.getLogger(StoreNetwork.class);

  /**
   * Where to listen, and how. The loops share the port, so it must have a number: 0 for any would give each its own.
   *
   * @param plainToo whether stores that do not encrypt are talked to as well, while a cluster changes over from one to the other
   */
  public record Listen(StoreAddress address, Optional<TlsFiles> tls, boolean plainToo) {
    public Listen {
      if (tls.isPresent() && tls.get().authority().isEmpty())
        throw new IllegalArgumentException("mutual TLS between stores needs a CA, and none is configured");
      if (plainToo && tls.isEmpty()) throw new IllegalArgumentException("nothing is encrypted without certificates");
    }
  }

  private final Vertx vertx;
  private final List<Context> contexts;
  private final Exchange exchange;
  private final Listen listen;
  /** The certificates in force. */
  private volatile Optional<TlsFiles.Contents> certificates;
  private final NetClient client;
  /** For stores that do not encrypt; empty: nobody dials them. */
  private final Optional<NetClient> plainClient;
  private final OptionalTls optional = new OptionalTls();
  private final List<LoopTransport> transports = new ArrayList<>();
  private final ContextInternal timestampContext;
  private final SocketTimestampLink timestampLink;
  private final List<NetServer> servers = new ArrayList<>();

  private StoreNetwork(Vertx vertx, List<Context> contexts, Exchange exchange, Listen listen,
      Optional<TlsFiles.Contents> contents, SplittableGenerator random) {
    this.vertx = vertx;
    this.contexts = List.copyOf(contexts);
    this.exchange = exchange;
    this.listen = listen;
    this.certificates = contents;
    NetClientOptions options = new NetClientOptions().setTcpNoDelay(true).setTcpKeepAlive(true)
        .setConnectTimeout(exchange.config().intervals().handshakeMillis());
    this.plainClient = listen.plainToo() ? Optional.of(vertx.createNetClient(options)) : Optional.empty();
    contents.ifPresent(files -> files.applyTo(options));
    // Kept: Vert.x closes a client that nobody holds.
    this.client = vertx.createNetClient(options);
    SocketDialer.Clients clients = new SocketDialer.Clients(client, contents.isPresent(), plainClient);
    for (int i = 0; i < contexts.size(); i++) {
      RandomGenerator own = random.split();
      transports.add(new LoopTransport(exchange, i, VertxLoop.of(contexts.get(i)),
          new SocketDialer(contexts.get(i), clients, exchange.counters()), own));
    }
    timestampContext = acceptorContext((ContextInternal) contexts.getFirst());
    timestampLink = new SocketTimestampLink(
        new LoopTransport(exchange.forTimestampLoop(), 0, VertxLoop.of(timestampContext),
            new SocketDialer(timestampContext, clients, exchange.counters()), random.split()));
  }

  /** Vert.x has one event loop that only accepts connections and passes them on. It runs no handler, and ends with the other loops. */
  private static ContextInternal acceptorContext(ContextInternal like) {
    return like.owner().contextBuilder().withThreadingModel(ThreadingModel.EVENT_LOOP)
        .withEventLoop(like.owner().acceptorEventLoopGroup().next()).withClassLoader(like.classLoader())
        .withCloseFuture(like.closeFuture()).build();
  }

  /**
   * Reads the certificates, if any, without blocking the caller; nothing listens yet.
   *
   * @param contexts of event loops, one for each loop of the exchange
   */
  public static Future<StoreNetwork> create(Vertx vertx, List<Context> contexts, Exchange exchange, Listen listen,
      SplittableGenerator random) {
    if (listen.tls().isEmpty()) {
      return Future.succeededFuture(new StoreNetwork(vertx, contexts, exchange, listen, Optional.empty(), random));
    }
    return vertx.executeBlocking(() -> listen.tls().get().read(vertx))
        .map(contents -> new StoreNetwork(vertx, contexts, exchange, listen, Optional.of(contents), random));
  }

  /** To be used on its loop only. */
  public LoopTransport transport(int loop) {
    return transports.get(loop);
  }

  public TimestampLink timestampLink() { return timestampLink; }

  public RpcCounters counters() { return exchange.counters(); }

  /** What another store has said of its program when it was met last; empty: it was not, since this one started. Any thread. */
  public Optional<NodeVersion> versionOf(long store) {
    return exchange.versionOf(store);
  }

  /** See {@link Exchange#wasDialedBy}. */
  public boolean wasDialedBy(long store) { return exchange.wasDialedBy(store); }

  /** See {@link Exchange#troubles}. */
  public List<String> troubles() { return exchange.troubles(); }

  /** Starts to listen on all loops; {@code mailboxes} in the order of the loops. */
  public Future<Void> start(List<? extends Mailbox> mailboxes) {
    List<Future<Void>> started = new ArrayList<>();
    for (int i = 0; i < contexts.size(); i++) {
      Mailbox mailbox = mailboxes.get(i);
      started.add(onLoop(i, transport -> transport.start(mailbox)));
    }
    started.add(on(timestampContext, () -> timestampLink.links().start(timestampLink)));
    Future<Void> ready = listen.plainToo() ? optional.use(vertx, certificates.orElseThrow()) : Future.succeededFuture();
    return ready.compose(able -> Future.all(started)).compose(done -> listen());
  }

  private Future<Void> listen() {
    List<Future<Void>> listening = new ArrayList<>();
    for (int i = 0; i < contexts.size(); i++) {
      NetServer server = newServer(transports.get(i));
      servers.add(server);
      Promise<Void> promise = Promise.promise();
      // The loop that asks to listen is the one that gets the connections.
      contexts.get(i).runOnContext(now -> server.listen().<Void>mapEmpty().onComplete(promise));
      listening.add(promise.future());
    }
    return Future.all(listening).mapEmpty();
  }

  private NetServer newServer(LoopTransport transport) {
    NetServerOptions options = new NetServerOptions().setHost(listen.address().host()).setPort(listen.address().port())
        .setTcpNoDelay(true).setTcpKeepAlive(true).setReuseAddress(true);
    if (!listen.plainToo()) certificates.ifPresent(files -> files.applyTo(options, ClientAuth.REQUIRED));
    NetServer server = vertx.createNetServer(options);
    server.connectHandler(socket -> accept(transport, socket));
    server.exceptionHandler(
        failure -> transport.loop().execute(() -> transport.refused("an unknown peer", SocketDialer.reason(failure))));
    return server;
  }

  private void accept(LoopTransport transport, NetSocket socket) {
    socket.exceptionHandler(failure -> socket.close());
    String remote = String.valueOf(socket.remoteAddress());
    ChannelPipeline pipeline = ((NetSocketInternal) socket).channelHandlerContext().pipeline();
    if (listen.plainToo()) optional.addTo(pipeline, reason -> transport.refused(remote, reason));
    IntFunction<SocketChannel.Destination> destinations = dialingLoop -> destinationOf(dialingLoop, transport);
    pipeline.addBefore(SocketDialer.VERTX_HANDLER, "rpc", new SocketChannel(remote, transport::accept, destinations));
  }

  /**
   * Stores prefer the same loop for a region. So the loop with the dialer's number has most groups of a frame, and need not wake another one.
   * A loop that is late with its heartbeats gets no connection, because the dialer would end that connection and lose its way to the other loops too.
   */
  private SocketChannel.Destination destinationOf(int dialingLoop, LoopTransport accepting) {
    if (dialingLoop == Hello.TIMESTAMP_LOOP)
      return new SocketChannel.Destination(timestampContext.nettyEventLoop(), timestampLink.links()::accept);
    int preferred = dialingLoop % contexts.size();
    int loop = transports.get(preferred).isLateWithHeartbeats() ? transports.indexOf(accepting) : preferred;
    return new SocketChannel.Destination(((ContextInternal) contexts.get(loop)).nettyEventLoop(),
        transports.get(loop)::accept);
  }

  /** Where the other stores are, all of them. */
  public void connectTo(Map<Long, StoreAddress> stores) {
    Map<Long, StoreAddress> copy = Map.copyOf(stores);
    for (int i = 0; i < contexts.size(); i++) onLoop(i, transport -> transport.connectTo(copy));
    on(timestampContext, () -> timestampLink.locate(copy));
  }

  /**
   * Uses certificates that have been read and checked, for the connections that come; those that are open go on. True when
   * something has changed.
   */
  public Future<Boolean> use(TlsFiles.Contents contents) {
    if (certificates.filter(contents::equals).isPresent()) return Future.succeededFuture(false);
    List<Future<Boolean>> updates = new ArrayList<>(List.of(client.updateSSLOptions(contents.forClient())));
    if (listen.plainToo()) updates.add(optional.use(vertx, contents).map(true));
    else
      for (NetServer server : servers) updates.add(server.updateSSLOptions(contents.forServer(ClientAuth.REQUIRED)));
    return Future.all(updates).map(done -> {
      certificates = Optional.of(contents);
      LOG.info("certificates of connections between stores reloaded");
      return true;
    });
  }

  /** Ends all connections and stops listening. */
  public Future<Void> stop() {
    List<Future<?>> stopped = new ArrayList<>();
    for (NetServer server : servers) stopped.add(server.close());
    for (int i = 0; i < contexts.size(); i++) stopped.add(onLoop(i, LoopTransport::stop));
    stopped.add(on(timestampContext, timestampLink.links()::stop));
    return Future.join(stopped).eventually(client::close)
        .eventually(() -> plainClient.map(NetClient::close).orElse(Future.succeededFuture())).mapEmpty();
  }

  private Future<Void> onLoop(int loop, Consumer<LoopTransport> task) {
    return on(contexts.get(loop), () -> task.accept(transports.get(loop)));
  }

  private static Future<Void> on(Context context, Runnable task) {
    Promise<Void> done = Promise.promise();
    context.runOnContext(now -> {
      try {
        task.run();
        done.complete();
      } catch (RuntimeException defect) {
        // A start or a stop would wait for ever. Vert.x logs it.
        done.tryFail(defect);
        throw defect;
      }
    });
    return done.future();
  }
}
