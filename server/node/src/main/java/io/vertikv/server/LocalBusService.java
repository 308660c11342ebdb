package io.vertikv.server;

import io.vertikv.resp.bus.BusGateway;
import io.vertikv.server.node.Service;
import io.vertikv.server.node.StartRefused;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.shareddata.LocalMap;
import java.security.SecureRandom;
import java.util.List;
import java.util.UUID;

/**
 * Serves event bus clients on the Vert.x that the node runs on, for a program that embeds the node. Clients send to one fixed address, so a second node there
 * would get every other request, for other data. For the same reason other members of a clustered Vert.x do not reach this node.
 */
final class LocalBusService implements Service {
  private static final String OWNER = "owner";

  private final Vertx vertx;
  private final FrontEndService frontEnd;
  private final LocalMap<String, String> claims;
  private final String address = "vertikv.embedded." + UUID.randomUUID();
  private List<MessageConsumer<?>> consumers = List.of();

  LocalBusService(Vertx vertx, FrontEndService frontEnd) {
    this.vertx = vertx;
    this.frontEnd = frontEnd;
    this.claims = vertx.sharedData().getLocalMap("vertikv.event-bus");
  }

  @Override
  public String name() { return "local event bus"; }

  @Override
  public Future<?> start() {
    if (claims.putIfAbsent(OWNER, address) != null)
      return Future.failedFuture(
          new StartRefused(
              "server.event-bus = true: another node already serves the event bus of this Vert.x"));
    consumers = new BusGateway(address, frontEnd.loops(), true, new SecureRandom()).listenLocally(vertx.eventBus());
    return Future.all(consumers.stream().map(MessageConsumer::completion).toList());
  }

  @Override
  public Future<?> stop() {
    return Future.join(consumers.stream().map(MessageConsumer::unregister).toList())
        .andThen(_ -> claims.remove(OWNER, address));
  }
}
