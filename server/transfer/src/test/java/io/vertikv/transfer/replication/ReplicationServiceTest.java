package io.vertikv.transfer.replication;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.transfer.copy.BareFrontEnds;
import io.vertikv.transfer.copy.CannedCluster;
import io.vertikv.transfer.copy.CannedServer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The start, the stop and the orders of a service whose front end passes its requests to a {@link CannedCluster}. */
@Timeout(60)
class ReplicationServiceTest {
  private static final String ID = "a".repeat(40);

  private final Vertx vertx = Vertx.vertx();
  private final CannedCluster cluster = new CannedCluster("cccccccc");
  private final FrontLoop loop = BareFrontEnds.forwardingTo(cluster.server, vertx, RespConfig.defaults());
  @AutoClose
  private final CannedServer master = new CannedServer().on("", "+OK").on("INFO", "-NOPERM no");
  @AutoClose
  private final CannedServer silent = new CannedServer();
  @TempDir
  private Path folder;

  @AfterEach
  void stopLoops() { vertx.close().await(); }

  private ReplicationService service(boolean tls) {
    return new ReplicationService(vertx,
        new TestSettings("", "", tls, folder.resolve("missing.pem").toString(), "", "", "dump.rdb", RdbDialect.AUTO,
            Set.of()),
        folder, 1, () -> List.of(loop), Optional::empty, Optional::empty, () -> 1);
  }

  private static ReplicationService.FollowOrder orderToFollow(CannedServer source, boolean tls) throws IOException {
    return new ReplicationService.FollowOrder(source.listen().toString(), "", "secret", tls, false, false, Set.of());
  }

  @Test
  void theFilesOfAnEarlierProcessAreDeletedAtTheStart() throws IOException {
    Path left = Files.createFile(Files.createDirectory(folder.resolve("replication")).resolve("left.rdb"));
    ReplicationService service = service(false);
    service.start().await();
    service.stop().await();
    assertFalse(Files.exists(left));
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, true"})
  @Tag("slow")
  void aStandbySendsNoUnencryptedPasswordIfTheOrderOrTheNodeAsksForTls(boolean ofNode, boolean ofOrder) {
    assertFails("missing.pem", () -> service(ofNode).followAsStandby(orderToFollow(master, ofOrder)));
    assertEquals(List.of(), master.heard(""));
  }

  @Test
  @Tag("slow")
  void followingEndsWithTheNodeThoughAnOrderWaitsForASilentMaster() throws Exception {
    cluster.server.on("RETENTION LIST", FollowGuardTest.LEASES);
    cluster.store(MasterShard.OF_ALL_KEYS, "1 " + ID + " 100 0");
    CompletableFuture<Void> followed = new CompletableFuture<>();
    cluster.answerWindows(_ -> {
      followed.complete(null);
      return RespReply.EMPTY_ARRAY;
    });
    master.on("PSYNC", "+CONTINUE").on("REPLCONF ACK", List.of("SET", "k", "v"));
    ReplicationService service = service(false);
    service.start().await();
    service.follow(orderToFollow(master, false), _ -> {});
    followed.get();

    CompletableFuture<Void> asked = new CompletableFuture<>();
    CompletableFuture<Object> answer = new CompletableFuture<>();
    CompletableFuture<RespReply> reply = new CompletableFuture<>();
    silent.answering("", _ -> {
      asked.complete(null);
      return answer.join();
    });
    service.follow(orderToFollow(silent, false), reply::complete);
    asked.get();
    service.stop().await();
    FollowRecord atStop = FollowRecord.parse(cluster.checkpoint(FollowRecord.NAME));
    answer.complete("+OK");
    assertEquals(0, atStop.heartbeatMillis());
    assertEquals(RespReply.error("ERR it was stopped"), reply.get());
    assertEquals(atStop.text(), cluster.checkpoint(FollowRecord.NAME));
  }

  @Test
  void anOrderThatItsMasterAnswersAfterTheStopBeginsNoFollowing() throws Exception {
    ReplicationService service = service(false);
    CompletableFuture<Future<?>> stop = new CompletableFuture<>();
    // The order's last question to a master that refuses INFO.
    master.answering("RAW.SCAN", _ -> {
      if (!stop.isDone()) stop.complete(service.stop());
      return "-ERR unknown command";
    });
    service.follow(orderToFollow(master, false), _ -> {});
    stop.get().await();
    assertFalse(service.isFollowing());
  }

  @Test
  void anOrderThatIsStoppedWithdrawsItsAnnouncement() throws Exception {
    ReplicationService service = service(false);
    CompletableFuture<Future<?>> stop = new CompletableFuture<>();
    master.answering("INFO replication", _ -> {
      if (!cluster.checkpoint("ancestry-order").isEmpty() && !stop.isDone()) stop.complete(service.stop());
      return "master_replid:" + ID;
    });
    service.follow(orderToFollow(master, false), _ -> {});
    stop.get().await();
    assertEquals("", cluster.checkpoint("ancestry-order"));
  }
}
