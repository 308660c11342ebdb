package io.vertikv.resp.server;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.vertikv.resp.node.RegionFacts;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.client.CloseReason;
import io.vertikv.store.loop.LogThrottle;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.VertxLoop;
import io.vertikv.store.loop.WallClock;
import io.vertikv.txn.region.RegionGateway;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens for Redis clients on one event loop. Deploy one instance per loop, all with the same {@link FrontEnd}: they share
 * the port, and each connection stays on the loop that got it.
 *
 * <p>Vert.x accepts; the bytes go past it. Its handler sits behind ours in the channel's pipeline and learns only that a
 * channel has closed.
 */
public final class RespServer extends VerticleBase {
  private static final Logger LOG = LoggerFactory.getLogger(RespServer.class);
  private static final String VERTX_HANDLER = "handler";
  /** Beyond the drain, for Vert.x to notice that all is closed. */
  private static final long CLOSE_MILLIS = 1000;
  private static final long COMPLAINT_NANOS = 1_000_000_000;

  private final FrontEnd frontEnd;
  private final Function<Loop, RegionGateway> gateways;
  private final RegionFacts regions;
  private WallClock clock = VertxLoop.MACHINE;
  private Loop loop;
  private FrontLoop frontLoop;
  /** Null until the drain has begun. */
  private Future<?> sessionsClosed;
  private final Optional<SecurePort> secure;
  private final int clusterClientOffset;
  private final List<ClientListener> others;
  private final List<NetServer> servers = new ArrayList<>();
  private final KeepAlive keepAlive = new KeepAlive();
  private final LogThrottle handshakes = new LogThrottle(COMPLAINT_NANOS);

  /** @param gateways makes the loop's door to the regions; called once, on the loop, when the verticle starts */
  public RespServer(FrontEnd frontEnd, Function<Loop, RegionGateway> gateways, Optional<SecurePort> secure) {
    this(frontEnd, gateways, RegionFacts.one(), secure, 0, List.of());
  }

  /**
   * @param regions of the same gateways; any loop
   * @param clusterClientOffset each port has a twin for cluster clients this far above it; 0: none
   * @param others where it listens besides
   */
  public RespServer(FrontEnd frontEnd, Function<Loop, RegionGateway> gateways, RegionFacts regions,
      Optional<SecurePort> secure, int clusterClientOffset, List<ClientListener> others) {
    this.others = others;
    this.clusterClientOffset = clusterClientOffset;
    this.frontEnd = frontEnd;
    this.regions = regions;
    this.gateways = gateways;
    this.secure = secure;
  }

  /** Before the start: its loop uses this clock instead of the machine's. */
  public void useClock(WallClock ofNode) {
    clock = ofNode;
  }

  @Override
  public Future<?> start() {
    loop = VertxLoop.of(context, clock);
    frontLoop = new FrontLoop(frontEnd, loop, gateways.apply(loop), regions);
    frontLoop.barrier().acceptWith(this::afterAccepting);
    frontLoop.start();
    List<ClientListener> all = ports(0, ClientListener.Audience.PLAIN);
    if (clusterClientOffset != 0) all.addAll(ports(clusterClientOffset, ClientListener.Audience.CLUSTER_CLIENTS));
    all.addAll(others);
    return Future.all(all.stream().map(this::listen).toList());
  }

  /** Vert.x accepts on one thread of its own. Netty polls between a task and the timer that it sets. */
  private void afterAccepting(Runnable task) {
    EventLoop acceptor = ((VertxInternal) vertx).acceptorEventLoopGroup().next();
    acceptor.execute(() -> acceptor.schedule(task, 0, TimeUnit.NANOSECONDS));
  }

  private List<ClientListener> ports(int offset, ClientListener.Audience audience) {
    String host = frontEnd.config().host();
    int plain = frontEnd.config().port() + offset;
    List<ClientListener> ports = new ArrayList<>();
    if (secure.map(SecurePort::plainToo).orElse(true))
      ports.add(ClientListener.onPort(host, plain == 0 ? anyPort() : plain, audience, Optional.empty()));
    secure.ifPresent(tls -> ports.add(ClientListener.onPort(host, tls.port() + offset, audience, secure)));
    return ports;
  }

  private Future<NetServer> listen(ClientListener listener) {
    NetServerOptions options = listener.tls().map(tls -> new NetServerOptions(tls.options()))
        .orElseGet(NetServerOptions::new);
    NetServer server = vertx.createNetServer(
        options.setAcceptBacklog(frontEnd.config().backlog()).setTcpNoDelay(true).setReuseAddress(true));
    server.connectHandler(socket -> accept(socket, listener));
    server.exceptionHandler(this::refused);
    servers.add(server);
    Future<NetServer> listening = server.listen(listener.address());
    listener.tls().ifPresent(tls -> tls.renewals().accept(server::updateSSLOptions));
    return listening;
  }

  /**
   * To Vert.x 0 is any free port for each server, and a negative number one free port for all that say the same. Each front end
   * has its own number, because several nodes may run on one Vert.x.
   */
  private int anyPort() { return -1 - (System.identityHashCode(frontEnd) >>> 1); }

  /** A handshake that came to nothing. A line for each would let strangers fill the log. */
  private void refused(Throwable failure) {
    if (!handshakes.admits(loop.nanoTime())) return;
    Throwable cause = failure;
    while (cause.getCause() != null) cause = cause.getCause();
    LOG.warn("refused a TLS connection of a client: {}{}", cause.getMessage(), handshakes.takeSuffix());
  }

  /**
   * Accepts no new connection, and completes when the sessions have answered what they had read and are closed. The loop's timers go on running
   * until the verticle is undeployed. Any thread.
   */
  public Future<?> drain() {
    return Future.future(done -> context.runOnContext(_ -> stop().mapEmpty().onComplete(done)));
  }

  @Override
  public Future<?> stop() {
    if (sessionsClosed == null) sessionsClosed = closeSessions();
    return sessionsClosed;
  }

  private Future<?> closeSessions() {
    long drainMillis = frontEnd.config().drainMillis();
    Promise<Void> drained = Promise.promise();
    List<Future<Void>> closing = servers.stream()
        .map(server -> server.shutdown(drainMillis + CLOSE_MILLIS, TimeUnit.MILLISECONDS)).toList();
    frontLoop.drain(cutOff -> {
      if (cutOff > 0) LOG.warn("{} connections were cut off: not drained within {} ms", cutOff, drainMillis);
      drained.complete();
    });
    return Future.all(Future.all(closing), drained.future());
  }

  /** The port that is listened on, the plain one if there is one; of use when the configured one is 0. */
  public int port() {
    return servers.getFirst().actualPort();
  }

  /** Where other ways in than sockets open their sessions; once it has started, and only on its loop. */
  public FrontLoop frontLoop() {
    return frontLoop;
  }

  private void accept(NetSocket socket, ClientListener listener) {
    socket.exceptionHandler(failure -> {
      frontLoop.closeLog().closed(String.valueOf(socket.remoteAddress()), CloseReason.NETWORK, failure);
      socket.close();
    });
    // Vert.x would close it at once; its session knows better when.
    socket.shutdownHandler(shutdown -> {});
    ChannelHandlerContext last = ((NetSocketInternal) socket).channelHandlerContext();
    if (listener.unixSocket() == null) keepAlive.set(last.channel(), frontEnd.config().keepAliveSeconds());
    last.pipeline().addBefore(VERTX_HANDLER, "resp",
        new RespChannel(frontLoop, frontEnd.config().limits(), listener));
  }
}
