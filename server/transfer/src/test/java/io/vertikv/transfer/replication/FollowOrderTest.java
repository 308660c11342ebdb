package io.vertikv.transfer.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.copy.CannedServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How an order to follow reaches its master, which refuses it before anything is changed. */
class FollowOrderTest {
  @AutoClose
  private final CannedServer master = new CannedServer().on("", "-WRONGPASS no");
  @TempDir
  private Path folder;

  private String follow(boolean tlsOfNode, boolean tlsOfOrder, String password) throws IOException {
    ReplicationService service = new ReplicationService(null,
        new TestSettings("node", "stored", tlsOfNode, folder.resolve("missing.pem").toString(), "", "", "dump.rdb",
            RdbDialect.AUTO, Set.of()),
        folder, 1, List::of, Optional::empty, Optional::empty, () -> 1);
    CompletableFuture<RespReply> reply = new CompletableFuture<>();
    service.follow(new ReplicationService.FollowOrder(master.listen().toString(), "", password, tlsOfOrder, false,
        false, Set.of()), reply::complete);
    return reply.join().toString();
  }

  @Test
  void aPasswordWithoutAUserReplacesTheWholeLoginOfTheNode() throws IOException {
    for (String password : List.of("given", "")) assertTrue(follow(false, false, password).contains("WRONGPASS"));
    assertEquals(List.of("AUTH given", "AUTH node stored"), master.heard(""));
  }

  @Test
  void noPasswordIsSentInTheClearIfTheOrderOrTheNodeAsksForTls() throws IOException {
    assertTrue(follow(true, false, "given").contains("missing.pem"));
    assertTrue(follow(false, true, "given").contains("missing.pem"));
    assertEquals(List.of(), master.heard(""));
  }
}
