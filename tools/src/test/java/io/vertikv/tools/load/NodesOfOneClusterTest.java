package io.vertikv.tools.load;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.copy.TimelinePosition;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NodesOfOneClusterTest {
  private static final String HOST = "127.0.0.1";
  /** Too slow for nodes that can be compared. */
  private static final int SLOW_MILLIS = 2_500;

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() { vertx.close().await(); }

  /** Answers each request with this text; an empty one stands for a frozen process. */
  private RedisServer node(String reply) {
    return node(socket -> socket.handler(_ -> socket.write(Buffer.buffer(reply.getBytes(US_ASCII)))));
  }

  private RedisServer node(Handler<NetSocket> connections) {
    NetServer server = vertx.createNetServer().connectHandler(connections).listen(0, HOST).await();
    return new RedisServer(HOST, server.actualPort(), "", "", null);
  }

  private static String replyOfCluster(RedisServer... nodes) throws IOException {
    return replyOf(
        new NodesOfOneCluster(List.of(nodes), new NodesOfOneCluster.Reference(nodes[0], new TimelinePosition(1, "a"))));
  }

  private static String replyOf(RespLink.Opener nodes) throws IOException {
    try (RespLink link = nodes.open()) {
      link.tell("GET", "k");
      return link.in().reply().toString();
    }
  }

  @Test
  void aNodeThatAcceptsConnectionsButDoesNotAnswerIsPassedOver() throws IOException {
    RedisServer running = node("+second\r\n");
    assertEquals(replyOf(running), replyOfCluster(node(""), running));
  }

  @Test
  void aSlowNodeIsKeptIfTheOthersCannotBeCompared() throws IOException {
    AtomicInteger connections = new AtomicInteger();
    RedisServer slow = node(socket -> {
      // Only the first connection is slow: that of the PING.
      long millis = connections.incrementAndGet() == 1 ? SLOW_MILLIS : 1;
      socket.handler(_ -> vertx.setTimer(millis, _ -> socket.write("+first\r\n")));
    });
    assertEquals(replyOf(node("+first\r\n")), replyOf(new NodesOfOneCluster(List.of(slow, node("+second\r\n")))));
  }

  @Test
  void aFrozenNodeIsPassedOverEvenIfTheOthersCannotBeCompared() throws IOException {
    RedisServer running = node("+second\r\n");
    assertEquals(replyOf(running), replyOf(new NodesOfOneCluster(List.of(node(""), running), null, SLOW_MILLIS)));
  }

  @Test
  void aRefusalIsAnAnswer() throws IOException {
    RedisServer refusing = node("-NOPERM first\r\n");
    assertEquals(replyOf(refusing), replyOfCluster(refusing, node("+second\r\n")));
  }
}
