package io.vertikv.transfer.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.redis.reply.RespReply;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RdbSaverTest {
  @TempDir
  Path folder;

  @Test
  void aSaveThatMeetsADefectIsAnswered() throws Exception {
    ReplicationService.Host broken = new ReplicationService.Host(() -> {
      throw new IllegalStateException("a defect");
    }, folder, 1, Set.of(), null);
    String file = folder.resolve("dump.rdb").toString();
    RdbSaver saver = new RdbSaver(broken, file);
    CompletableFuture<RespReply> reply = new CompletableFuture<>();

    saver.save(RdbDialect.AUTO, reply::complete);

    assertEquals(RespReply.error("ERR " + file + " was not written; see the node's log"),
        reply.get(10, TimeUnit.SECONDS));
    assertFalse(saver.saves().running());
    assertFalse(saver.saves().lastSucceeded());
  }
}
