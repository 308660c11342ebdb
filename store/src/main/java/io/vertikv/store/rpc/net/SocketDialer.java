package io.vertikv.store.rpc.net;

import io.vertikv.store.rpc.RpcCounters;
import io.vertikv.store.rpc.StoreAddress;
import io.vertikv.store.rpc.link.Dialer;
import io.vertx.core.Context;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects one loop through Vert.x: the socket lives on the event loop of the context.
 *
 * <p>While a cluster changes over to encryption, some stores encrypt and some do not: each is asked for it first, and talked to
 * in plain text when that fails. A certificate that the other side does not believe shows only after the handshake, so
 * who hangs up without a word is dialed in plain text the next time.
 */
final class SocketDialer implements Dialer {
  static final String VERTX_HANDLER = "handler";

  private static final Logger LOG = LoggerFactory.getLogger(SocketDialer.class);
  private static final int REASON_CHARS_MAX = 100;

  /**
   * The ways to connect.
   *
   * @param first  encrypts where this store does
   * @param plain  for those that do not, if they are to be talked to
   */
  record Clients(NetClient first, boolean encrypts, Optional<NetClient> plain) {}

  private final Context context;
  private final Clients clients;
  private final RpcCounters counters;
  /** Who hung up on an encrypted connection; on the loop. */
  private final Set<StoreAddress> silent = new HashSet<>();

  SocketDialer(Context context, Clients clients, RpcCounters counters) {
    this.context = context;
    this.clients = clients;
    this.counters = counters;
  }

  @Override
  public void dial(StoreAddress address, Attempt attempt) {
    // Always a task of its own: whoever dials must not hear of it within the call.
    context.runOnContext(now -> {
      if (!clients.encrypts()) dialPlain(clients.first(), address, attempt);
      else if (silent.remove(address)) fallBack(address, attempt, "it closes encrypted connections");
      else dialEncrypted(address, attempt);
    });
  }

  private void dialEncrypted(StoreAddress address, Attempt attempt) {
    clients.first().connect(address.port(), address.host())
        .onComplete(socket -> use(socket, address, attempt, hungUp -> {
          if (hungUp && clients.plain().isPresent()) silent.add(address);
        }), failure -> {
          if (clients.plain().isEmpty() || isAbsent(failure)) attempt.failed(reason(failure));
          else fallBack(address, attempt, reason(failure));
        });
  }

  private void fallBack(StoreAddress address, Attempt attempt, String why) {
    LOG.info("no encrypted connection with {}, trying a plain one: {}", address, why);
    dialPlain(clients.plain().orElseThrow(), address, attempt);
  }

  private void dialPlain(NetClient by, StoreAddress address, Attempt attempt) {
    by.connect(address.port(), address.host()).onComplete(socket -> {
      counters.plainLinks.increment();
      use(socket, address, attempt, hungUp -> counters.plainLinks.decrement());
    }, failure -> attempt.failed(reason(failure)));
  }

  private static void use(NetSocket socket, StoreAddress address, Attempt attempt, Consumer<Boolean> ended) {
    socket.exceptionHandler(failure -> socket.close());
    ((NetSocketInternal) socket).channelHandlerContext().pipeline().addBefore(VERTX_HANDLER, "rpc",
        new SocketChannel(address.toString(), attempt::opened, ended));
  }

  /** Nobody listens there, or the network is down: the other way would fail as well. */
  static boolean isAbsent(Throwable failure) {
    return failure instanceof ConnectException || failure instanceof UnknownHostException
        || failure instanceof NoRouteToHostException;
  }

  /** The first cause says more than what is wrapped around it; some quote all that they met. */
  static String reason(Throwable failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) cause = cause.getCause();
    if (cause instanceof ClosedChannelException) return "the connection was closed";
    String reason = cause.getMessage() == null ? cause.toString() : cause.getMessage();
    return reason.length() <= REASON_CHARS_MAX ? reason : reason.substring(0, REASON_CHARS_MAX) + "…";
  }
}
