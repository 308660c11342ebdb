package io.vertikv.sql.login;

import io.vertikv.client.ClientOptions;
import io.vertikv.client.VertikvClient;
import io.vertikv.client.tcp.TcpOptions;
import io.vertikv.sql.storage.ClientStorage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import java.net.URI;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** The Redis ports of nodes, for a SQL server in a process of its own. */
public final class RemoteCluster implements ClusterAccess {
  private final Vertx vertx;
  private final TcpOptions tcp;
  private final ClientOptions account;
  private final NetClient sockets;

  /** @param account the server's own, with which it works for confined users */
  public RemoteCluster(Vertx vertx, TcpOptions tcp, ClientOptions account) {
    this.vertx = vertx;
    this.tcp = tcp;
    this.account = account;
    sockets = vertx.createNetClient(tcp.net());
  }

  @Override
  public int nodes() { return tcp.addresses().size(); }

  @Override
  public Future<NodeWire> open(int node, Consumer<Buffer> received, Runnable closed) {
    URI address = URI.create("redis://" + tcp.addresses().get(node));
    return sockets.connect(address.getPort(), address.getHost()).map(socket -> {
      socket.handler(received::accept).closeHandler(_ -> closed.run()).exceptionHandler(_ -> socket.close());
      return new NodeWire() {
        @Override
        public void write(Buffer bytes) { socket.write(bytes); }

        @Override
        public void close() { socket.close(); }
      };
    });
  }

  @Override
  public Future<SessionClient> connect(ClientOptions user, boolean confined, IntSupplier home) {
    Future<VertikvClient> connected = confined
        ? VertikvClient.connect(vertx, tcp, account)
        : VertikvClient.connect(vertx, tcp.withLoginFallback(home), user);
    return connected.map(client -> new SessionClient(new ClientStorage(client.raw()), client::command, client::close));
  }
}
