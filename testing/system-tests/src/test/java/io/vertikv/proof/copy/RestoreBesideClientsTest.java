package io.vertikv.proof.copy;

import static io.vertikv.proof.copy.LocalServer.HOST;
import static io.vertikv.proof.copy.LocalServer.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.Shape;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.FolderStorage;
import io.vertikv.transfer.backup.Restore;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.job.JobClient;
import io.vertikv.transfer.load.Report;
import io.vertikv.txn.lease.RetentionLease;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What clients of each protocol, and operators, see of a whole restore at a real node. */
@Timeout(120)
@Tag("slow")
class RestoreBesideClientsTest {
  private static final String TIKV_WRITE = "TIKV.SET tikv value 2 NEWEST 1 0 0 0";

  @TempDir
  private Path folder;
  private BackedUpNode node;
  private Connection session;

  @BeforeEach
  void backUpAndEmpty() throws IOException, SQLException {
    int sqlPort = ChaosPorts.free(1).getFirst().admin();
    node = new BackedUpNode(Shape.BARE, Map.of("sql-port", "" + sqlPort));
    session = DriverManager.getConnection("jdbc:postgresql://" + HOST + ":" + sqlPort + "/vertikv",
        BackedUpNode.OPERATOR, "any");
    sql("create table old (n int)");
    node.run("SET n 41");
    node.backUp(folder).expect(0);
    emptyOut();
  }

  @AfterEach
  void close() throws IOException, SQLException {
    session.close();
    node.close();
  }

  private void emptyOut() throws IOException {
    try (ClusterLink link = node.newLink()) {
      Restore.clear(link, KeySpaces.ORDERED);
    }
  }

  /** Returns the SQLSTATE. */
  private String sql(String text) {
    try (Statement statement = session.createStatement()) {
      statement.execute(text);
      return "00000";
    } catch (SQLException failure) {
      return failure.getSQLState();
    }
  }

  /** A restore opens its second connection when it has checked the cluster. */
  private void restore(ClusterLink.Attempt<?> afterCheck) throws IOException {
    Report report = new Report(new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()));
    AtomicInteger opened = new AtomicInteger();
    new Restore(new BackupMoment(new FolderStorage(folder), null, Long.MAX_VALUE, report), report, false, false)
        .run(() -> {
          if (opened.incrementAndGet() == 2) afterCheck.run();
          return node.server().open();
        });
  }

  private void assertFailsRestore(ClusterLink.Attempt<?> write) {
    assertHas(assertThrows(IOException.class, () -> restore(write)).getMessage(),
        "after this restore had found it empty");
  }

  @Test
  void aWriteOfAnyKindAfterTheCheckFailsTheRestore() throws IOException {
    assertFailsRestore(() -> node.run("INCR n") + sql("create table fresh (n int)"));
    assertEquals(List.of("1", "00000"), List.of(node.run("GET n"), sql("insert into fresh values (1)")));
    emptyOut();
    assertFailsRestore(() -> sql("create table alone (n int)"));
    for (String write : List.of(TIKV_WRITE, "FT.CREATE i SCHEMA t TEXT")) {
      emptyOut();
      assertFailsRestore(() -> node.run(write));
    }
    emptyOut();
    assertFailsRestore(
        () -> node.call(0, "FUNCTION", "LOAD",
            "#!lua name=lib\nredis.register_function('f', function() return 1 end)"));
    node.restore(folder).expect(0, "the cluster has functions");
    assertEquals(List.of("41", "00000"), List.of(node.run("GET n"), sql("insert into old values (1)")));
  }

  @Test
  void theDataOfARestoreThatIsStillRunningIsNotAccepted() throws IOException {
    try (LeaseKeeper _ = LeaseKeeper.create(node.server(), "restore-1", LeaseKeeper.SHORT,
        RetentionLease.Kind.EXPIRED)) {
      BackupRun.start("accept-restore", node.address()).expect(1, "restore into this cluster is running");
    }
  }

  private String overview() throws IOException {
    try (InputStream page = URI.create("http://" + HOST + ":" + node.running().adminPort() + "/console/api/overview")
        .toURL().openStream()) {
      return new String(page.readAllBytes(), UTF_8);
    }
  }

  @Test
  void aJobThatLoadsAnswersLoadingAndIsAFinding() throws IOException {
    try (ClusterLink link = node.newLink()) {
      String id = new JobClient(link).submit(ClusterJobs.JobKind.RESTORE, folder.toString(),
          Map.of("bytes-per-second", "1"));
      MoveTrial.await(() -> overview().contains("restore-unfinished"));
      assertHas(overview(), "Not serving until the restore has finished.");
      for (String write : List.of("INCR n", "RAW.SET r 1", TIKV_WRITE, "FT.CREATE i SCHEMA t TEXT", "ACL SETUSER ann"))
        assertTrue(assertThrows(Refusal.class, () -> node.run(write)).is(ErrorKind.INCOMPLETE_COPY), write);
      assertEquals("57P03", sql("create table fresh (n int)"));
      node.restore(folder, "--replace").expect(1, "restore into this cluster is running");
      BackupRun.start("jobs", "cancel", id, node.address()).expect(0, "clients get LOADING");
      BackupRun.start("jobs", "follow", id, node.address()).expect(1, "was cancelled");
      node.restore(folder, "--replace").expect(0);
      MoveTrial.await(() -> !overview().contains("restore-unfinished"));
      assertEquals("00000", sql("insert into old values (1)"));
    }
  }
}
