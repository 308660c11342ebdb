package io.vertikv.transfer.replication;

import static io.vertikv.transfer.copy.CannedServer.NIL;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.transfer.copy.CannedCluster;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.copy.Warnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
    }, null, null, folder, 1, Set.of(), null);
    String file = folder.resolve("dump.rdb").toString();
    RdbSaver saver = new RdbSaver(broken, file);
    CompletableFuture<RespReply> reply = new CompletableFuture<>();

    saver.save(RdbDialect.AUTO, reply::complete);

    assertEquals(RespReply.error("ERR " + file + " was not written; see the node's log"),
        reply.get(10, TimeUnit.SECONDS));
    assertFalse(saver.saves().running());
    assertFalse(saver.saves().lastSucceeded());
  }

  @Test
  void aSecondSaveIsRefusedWhileTheFirstRuns() throws Exception {
    CompletableFuture<List<FrontLoop>> loops = new CompletableFuture<>();
    RespLink.Opener waiting = () -> InternalLink.open(loops.join().getLast());
    RdbSaver saver = new RdbSaver(new ReplicationService.Host(waiting, null, null, folder, 1, Set.of(), null),
        folder.resolve("dump.rdb").toString());
    CompletableFuture<RespReply> first = new CompletableFuture<>();
    saver.save(RdbDialect.AUTO, first::complete);

    assertEquals("ERR Background save already in progress",
        assertThrows(CommandError.class, () -> saver.save(RdbDialect.AUTO, _ -> {})).text());

    loops.complete(List.of());
    first.get(10, TimeUnit.SECONDS);
    assertEquals(1, saver.saves().count());
  }

  @Test
  void aFailureOfTheFileSystemIsNamedByItsKind() throws Exception {
    RdbSaver saver = new RdbSaver(
        new ReplicationService.Host(new CannedServer(), null, null, folder, 1, Set.of(), null),
        folder.resolve("missing/dump.rdb").toString());
    CompletableFuture<RespReply> reply = new CompletableFuture<>();

    saver.save(RdbDialect.AUTO, reply::complete);

    String said = reply.get(10, TimeUnit.SECONDS).toString();
    assertTrue(said.contains("was not written: java.nio.file.NoSuchFileException"), said);
  }

  @Test
  void anExportIsTriedThreeTimesOnlyIfItsSnapshotHasEnded() {
    Map.of(ErrorKind.TOO_OLD.text("flushed"), 3, "ERR broken", 1).forEach((error, tries) -> {
      CannedServer cluster = new CannedServer().on("RETENTION LIST", List.of()).on("RETENTION CREATE", "-" + error);
      ReplicationService.Host node = new ReplicationService.Host(cluster, null, null, folder, 1, Set.of(), null);
      CannedServer.assertFails(error, () -> RdbExport.write(node, folder.resolve("dump.rdb"), RdbDialect.AUTO, true,
          RdbExport.REFUSE_DROPPED_TTLS, RdbExport.REFUSE_DROPPED_KEYS, () -> {}));
      assertEquals(tries, cluster.heard("RETENTION CREATE").size());
    });
  }

  @Test
  void anIndexOfAnotherDatabaseIsWarnedOfOnceAndKeepsItsAlias() throws IOException {
    // The first scan is for the indexes of database 0.
    CannedServer cluster = new CannedCluster("cccccccc").server.on("SNAPSHOT DATABASES", List.of()).on("SNAPSHOT SCAN",
        List.of(NIL, List.of()),
        List.of(NIL, List.of(List.of(1, CatalogCommands.CREATE, "index", "SCHEMA", "f", "TAG"),
            List.of(1, CatalogCommands.ADD_ALIAS, "alias", "index"))));
    Path file = folder.resolve("dump.rdb");
    try (Warnings warnings = new Warnings(RdbExport.class)) {
      RdbExport.write(CannedHosts.of(cluster, 1, folder), file, RdbDialect.AUTO, true, RdbExport.REFUSE_DROPPED_TTLS,
          RdbExport.REFUSE_DROPPED_KEYS, () -> {});
      assertEquals(List.of(ReplicaIndexes.omission(1, "index") + ". Only `vertikv import` finds it in the RDB file"),
          warnings.with(""));
    }
    assertTrue(Files.readString(file, ISO_8859_1).contains(CatalogCommands.ADD_ALIAS));
  }
}
