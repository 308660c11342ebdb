package io.vertikv.transfer.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.resp.node.RespConfig;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.Session;
import io.vertikv.transfer.copy.BareFrontEnds;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import io.vertx.core.Vertx;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A session of a node's own thread at a front end that takes one session. */
@Timeout(60)
class InternalLinkTest {
  private final Vertx vertx = Vertx.vertx();
  private final FrontLoop loop = BareFrontEnds.forwardingTo(new CannedServer().on("PING", "+PONG"), vertx,
      RespConfig.defaults().withLimits(RespConfig.Limits.defaults().withConnectionsMax(1)));

  @AfterEach
  void stopLoops() { vertx.close().await(); }

  @Test
  void aFullNodeAdmitsItsOwnSessions() throws IOException {
    try (RespLink _ = InternalLink.open(loop); RespLink second = InternalLink.open(loop)) {
      assertEquals("PONG", ReplyParts.text(second.call("PING")));
    }
  }

  @Test
  void aClosedSessionHearsOnlyItsEnd() throws IOException {
    try (RespLink link = InternalLink.open(loop)) {
      loop.loop().execute(() -> List.copyOf(loop.sessions()).forEach(Session::close));
      for (int i = 0; i < 2; i++) assertThrows(EOFException.class, () -> link.call("PING"));
    }
  }

  @Test
  void anEmptyPieceOfOutputIsNotTakenForTheEnd() throws IOException {
    try (RespLink link = InternalLink.open(loop)) {
      loop.loop().execute(() -> loop.sessions().forEach(session -> session.sendUnasked(new byte[0])));
      assertEquals("PONG", ReplyParts.text(link.call("PING")));
    }
  }
}
