package io.vertikv.proof.copy;

import static io.vertikv.proof.copy.LocalServer.HOST;
import static io.vertikv.proof.copy.LocalServer.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.Shape;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.rdb.ByteSource;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.tools.backup.BackupCommand;
import io.vertikv.transfer.backup.BackupSnapshot;
import io.vertikv.transfer.backup.Restore;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespInput;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.txn.lease.RetentionLease;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A cluster whose copy of a primary, of a master or of a backup is incomplete is no source. */
@Tag("slow")
@Timeout(300)
class IncompleteCopyTest {
  private static final String LOADING = "LOADING Redis is loading the dataset in memory";
  private static final List<String> NEED_REDIS_KEYS = List.of("GET k", "MGET k a b c", "DBSIZE", "SCAN 0",
      "KEYS *", "RANDOMKEY", "XREAD BLOCK 0 STREAMS s $", "EVAL return(1) 0",
      "FUNCTION LIST",
      "PING", "SAVE", "BGSAVE", "SYNC", "PSYNC ? -1", "CHANGES 1", "SNAPSHOT CURSORS", "RETENTION CREATE x 9 SNAPSHOT");
  private static final List<String> NEED_OTHER_KEYS = List.of("RAW.GET r", "RAW.SCAN a z", "TIKV.SCAN a z", "BEGIN");

  @TempDir
  private Path folder;

  private static void assertLoading(BackedUpNode node, List<String> lines) {
    for (String line : lines)
      assertHas(assertThrows(Refusal.class, () -> new LocalServer(node.running()).run(line), line).getMessage(),
          LOADING);
  }

  private static int readiness(BackedUpNode node) throws IOException {
    HttpURLConnection probe = (HttpURLConnection) URI
        .create("http://" + HOST + ":" + node.running().adminPort() + "/readyz").toURL().openConnection();
    try {
      return probe.getResponseCode();
    } finally {
      probe.disconnect();
    }
  }

  private void assertIsNoSource(BackedUpNode node, String cause) throws IOException {
    assertLoading(node, NEED_REDIS_KEYS);
    try (RespLink link = node.server().open()) {
      link.call("MULTI");
      assertHas(assertThrows(Refusal.class, () -> link.call("GET", "k")).getMessage(), LOADING);
    }
    assertHas(node.run("SELECT 0", "CONFIG GET databases", "PUBLISH c m", "ROLE", "INFO persistence"), "loading:1");
    assertEquals(503, readiness(node));
    node.backUp(folder.resolve("backups")).expect(1, cause);
    node.backUp(folder.resolve("backups"), "--incremental").expect(1, cause);
  }

  private static void emptyOut(BackedUpNode node) throws IOException {
    try (ClusterLink link = node.newLink()) {
      Restore.clear(link, KeySpaces.ORDERED);
    }
  }

  private static Connection sql(int port) throws SQLException {
    return DriverManager.getConnection("jdbc:postgresql://" + HOST + ":" + port + "/vertikv", BackedUpNode.OPERATOR,
        "any");
  }

  @Test
  void aStandbyIsNoSourceFromTheOrderUntilItsCopyIsComplete() throws IOException, SQLException {
    int sqlPort = ChaosPorts.free(1).getFirst().admin();
    Map<String, String> settings = Map.of("data", folder.resolve("b").toString(), "sql-port", "" + sqlPort);
    try (BackedUpNode a = new BackedUpNode(Shape.BARE, Map.of())) {
      a.run("SET k 1", "RAW.SET r 1");
      try (BackedUpNode b = new BackedUpNode(Shape.BARE, settings);
          Connection session = sql(sqlPort);
          Statement statement = session.createStatement();
          ClusterLink link = b.newLink()) {
        b.running().split(4);
        b.ctl("standby", "follow", a.server(), "--wait").expect(0, "following");
        b.backUp(folder.resolve("backups"), "--incremental").expect(0);
        try (BackupSnapshot running = BackupSnapshot.withChanges(b.server(), link)) {
          // The order does not check this right, so the copy stays incomplete.
          a.run("ACL SETUSER default -snapshot|databases");
          b.ctl("standby", "follow", a.server(), "--force").expect(0, "copying");
          assertTrue(assertThrows(Refusal.class, () -> running.scan(link, PastReader.ALL, _ -> {}))
              .is(ErrorKind.INCOMPLETE_COPY));
        }
        assertEquals("57P03", assertThrows(SQLException.class, () -> statement.execute("table t")).getSQLState());
        assertEquals("57P03", assertThrows(SQLException.class, () -> sql(sqlPort).close()).getSQLState());
        assertHas(new LocalServer(a.running()).refusal("REPLICAOF", HOST, b.running().port()), "LOOP ");
      }
      try (BackedUpNode b = BackedUpNode.restarted(settings)) {
        assertLoading(b, NEED_OTHER_KEYS);
        assertHas(new LocalServer(b.running()).refusal("SET", "k", 2), "READONLY ");
        assertIsNoSource(b, "this standby has no complete copy");
        a.run("ACL SETUSER default +@all", "SET k 3");
        b.ctl("standby", "follow", a.server(), "--wait").expect(0, "following");
        assertEquals("3", b.run("PING", "GET k"));
        assertEquals(200, readiness(b));
        b.backUp(folder.resolve("backups"), "--incremental").expect(0, "so this is a full one");
      }
    }
  }

  /** Answers a replica's greeting, and sends only the first bytes of its file. */
  private static void sendPartOfAFile(ServerSocket master) {
    while (!master.isClosed()) {
      try (Socket replica = master.accept()) {
        RespInput in = new RespInput(new ByteSource(replica.getInputStream()));
        for (String command = ""; !command.equals("PSYNC");) {
          command = ReplyParts.text(ReplyParts.items(in.reply()).getFirst());
          replica.getOutputStream().write(
              (command.equals("PSYNC") ? "+FULLRESYNC " + "1".repeat(40) + " 0\r\n$999\r\nREDIS0011" : "+OK\r\n")
                  .getBytes(UTF_8));
        }
      } catch (IOException closed) {
        LoggerFactory.getLogger(IncompleteCopyTest.class).debug("a connection of the master has ended", closed);
      }
    }
  }

  @Test
  void aFullSyncThatBreaksOffKeepsClientsFromTheRedisKeysUntilItIsRepeatedOrAccepted() throws IOException {
    Map<String, String> settings = Map.of("data", folder.resolve("node").toString());
    try (ServerSocket broken = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        BackedUpNode whole = new BackedUpNode(Shape.BARE, Map.of())) {
      Thread.ofVirtual().start(() -> sendPartOfAFile(broken));
      whole.run("SET k 2");
      try (BackedUpNode node = new BackedUpNode(Shape.BARE, settings)) {
        node.run("SET k 1", "RAW.SET r 1", "REPLICAOF " + HOST + " " + broken.getLocalPort());
        new LocalServer(node.running()).awaitInfo("persistence", "\nloading:1");
        assertLoading(node, List.of("GET k"));
      }
      try (BackedUpNode node = BackedUpNode.restarted(settings)) {
        LocalServer server = new LocalServer(node.running());
        assertIsNoSource(node, "the full copy of a master is incomplete");
        assertLoading(node, List.of("SET k 2", "FLUSHALL", "BLPOP a b 0"));
        assertEquals("1", node.run("BEGIN", "RAW.SET s 1", "COMMIT", "RAW.GET r"));
        server.follow(new LocalServer(whole.running()));
        assertEquals("2", node.run("GET k"));
        assertEquals(200, readiness(node));

        node.run("REPLICAOF " + HOST + " " + broken.getLocalPort());
        server.awaitInfo("persistence", "\nloading:1");
        assertHas(server.refusal("REPLICAOF", "NO", "ONE"), "INCOMPLETE ");
        assertLoading(node, List.of("GET k"));
        assertEquals("OK", node.run("REPLICAOF NO ONE FORCE", "SET k 3"));
      }
    }
  }

  @Test
  void aStandbyIsPartialUntilItHasRepeatedAllOfItsPrimarysRestore() throws IOException {
    try (BackedUpNode a = new BackedUpNode(Shape.BARE, Map.of());
        BackedUpNode b = new BackedUpNode(Shape.BARE, Map.of());
        ClusterLink link = a.newLink()) {
      a.run("SET k 1");
      b.ctl("standby", "follow", a.server(), "--wait").expect(0, "following");
      // The end of this restore lies ahead, as it does for a standby that lags.
      long endTs = Timestamps.of(Timestamps.millis(link.now()) + 4_000, 0);
      a.call(0, "REPLAY", "restore", "", "finished " + endTs);
      a.run("FLUSHALL");
      MoveTrial.await(() -> b.run("GET k").equals("nil"));
      try (ClusterLink standby = b.newLink()) {
        CopyState.wholeMoment(standby);
        assertTrue(link.now() >= endTs, "a backup could have ended within the restore");
      }
    }
  }

  @Test
  void aRestoreThatHasFailedLeavesNoSourceUntilItIsRepeatedOrAccepted() throws IOException {
    Path damaged = folder.resolve("damaged");
    Path good = folder.resolve("good");
    try (BackedUpNode node = new BackedUpNode(Shape.BARE,
        Map.of("replication.rdb-file", folder + "/dump.rdb", "server.cluster-mode", "true"))) {
      node.run("ACL SETUSER bystander on nopass +auth +standby +sql.login");
      try (ClusterLink bystander = node.newLink()) {
        bystander.call("AUTH", "bystander", "any");
        assertHas(assertThrows(Refusal.class, () -> bystander.call("STANDBY", "WRITER", "RESTORE")).getMessage(),
            "NOPERM");
      }
      node.run("SET k 1", "RAW.SET r 1", "ACL SETUSER narrow on nopass ~* +@all -standby",
          "ACL SETUSER blind on nopass ~* +@all -standby -replay", "CONFIG SET maxmemory-samples 7");
      node.running().split(3);
      node.backUp(good, "--user", "blind").expect(1, "needs +standby|checkpoint");
      node.backUp(good).expect(0);
      node.backUp(damaged).expect(0);
      try (Stream<Path> files = Files.walk(damaged)) {
        for (Path part : files.filter(Files::isRegularFile)
            .filter(file -> !file.getFileName().toString().contains("manifest")).toList())
          Files.write(part, new byte[(int) Files.size(part)]);
      }
      String cause = "a restore into this cluster has not finished";
      emptyOut(node);
      node.restore(damaged).expect(1, "only a part of the data");
      MoveTrial.await(() -> readiness(node) == 503);
      assertIsNoSource(node, cause);
      assertLoading(node, NEED_OTHER_KEYS);
      assertLoading(node, List.of("SET k 2"));
      try (LeaseKeeper _ = LeaseKeeper.create(CopyState.restoring(node.server()), "restore-1", LeaseKeeper.SHORT,
          RetentionLease.Kind.EXPIRED)) {
        MoveTrial.await(() -> readiness(node) == 200);
      }
      node.restore(good, "--replace").expect(0);
      assertEquals("1", node.run("PING", "RAW.GET r", "GET k"));
      assertEquals(200, readiness(node));
      node.backUp(good, "--user", "narrow").expect(0, "2 keys");

      emptyOut(node);
      node.restore(damaged).expect(1, "only a part of the data");
      ToolRun.of(new BackupCommand(), "accept-restore", "-p", node.running().port()).expect(0, "is accepted");
      assertEquals("nil", node.run("PING", "GET k"));

      node.restore(damaged, "--user", "narrow").expect(1, "only a part of the data");
      assertLoading(node, List.of("SET k 2"));
      node.backUp(good, "--user", "narrow").expect(1, cause);
      assertHas(assertThrows(Refusal.class, () -> node.run("SAVE")).getMessage(), cause);
    }
  }
}
