package io.vertikv.store.rpc.net;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.os.SystemError;
import io.vertikv.store.rpc.RpcCounters;
import io.vertikv.store.rpc.StoreAddress;
import io.vertikv.store.rpc.link.Dialer;
import io.vertikv.store.rpc.link.LinkConnection;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class SocketDialerTest {
  /** The test holds the port without listening. An attempt in plain text would fail for another reason, because that client is closed. */
  @Test
  void aStoreThatIsNotThereIsNotDialedAgainInPlainText(Vertx vertx) throws IOException {
    NetClient plain = vertx.createNetClient();
    SocketStore.await(plain.close());
    SocketDialer dialer = new SocketDialer(vertx.getOrCreateContext(),
        new SocketDialer.Clients(vertx.createNetClient(), true, Optional.of(plain)), new RpcCounters());
    CompletableFuture<String> failure = new CompletableFuture<>();
    try (Socket notListening = new Socket()) {
      notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

      dialer.dial(new StoreAddress(notListening.getLocalAddress().getHostAddress(), notListening.getLocalPort()),
          new Dialer.Attempt() {
            @Override
            public LinkConnection.Events opened(
                LinkConnection connection) {
              throw new AssertionError("the port has no listener");
            }

            @Override
            public void failed(String reason) { failure.complete(reason); }
          });

      String reason = SocketStore.await(failure);
      assertTrue(SystemError.CONNECTION_REFUSED.isIn(reason), reason);
    }
  }
}
