package io.vertikv.proof.copy;

import static io.vertikv.proof.copy.LocalServer.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.Shape;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.tools.ctl.CtlCommand;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.FolderStorage;
import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/** Two single nodes in the production shape, as a primary and its standby. {@code trial standby} has the failovers. */
@Timeout(300)
@Tag("slow")
class StandbyTest {
  private static final String LIBRARY = "#!lua name=lib\nredis.register_function{function_name='f', "
      + "callback=function() return %d end, flags={'no-writes'}}";
  private static final String FOLLOWER = "follower";
  private static final String MEBIBYTE = "v".repeat(1 << 20);

  private static ToolRun follow(BackedUpNode standby, BackedUpNode primary, Object... options) throws IOException {
    // The rules of docs/operate/standby.md.
    if (!primary.run("ACL USERS").contains(FOLLOWER))
      primary.run("ACL SETUSER " + FOLLOWER + " on nopass +@admin +@connection +@transaction +acl|whoami ~*");
    return standby.ctl(Stream.concat(Stream.of("follow", primary.server(), "--standby", "--wait", "--seconds", 60,
        "--master-user", FOLLOWER), Stream.of(options)).toArray());
  }

  private static void catchUp(BackedUpNode standby, BackedUpNode primary) throws IOException {
    String mark = UUID.randomUUID().toString();
    primary.run("SELECT 0", "SET mark " + mark);
    MoveTrial.await(() -> standby.run("GET mark").equals(mark));
  }

  private static void assertSame(BackedUpNode standby, BackedUpNode primary) throws IOException {
    catchUp(standby, primary);
    // Users arrive outside of the order of commits.
    MoveTrial.await(() -> standby.run("ACL LIST").equals(primary.run("ACL LIST")));
    assertEquals(List.of(), ExactComparison.of(primary.server(), standby.server()).differences());
  }

  private static String refusal(BackedUpNode node, String... lines) {
    return assertThrows(Refusal.class, () -> node.run(lines)).getMessage();
  }

  private static JsonObject consolePage(BackedUpNode node, String name) throws IOException {
    URLConnection page = URI.create("http://127.0.0.1:" + node.running().adminPort() + "/console/api/" + name).toURL()
        .openConnection();
    byte[] login = (BackedUpNode.OPERATOR + ":any").getBytes(StandardCharsets.UTF_8);
    page.setRequestProperty("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
    try (InputStream body = page.getInputStream()) {
      return new JsonObject(new String(body.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  private static BusyWriter mixedWrites(BackedUpNode node, long seed) {
    MixedWrites writes = new MixedWrites(seed, true);
    return new BusyWriter(node.server(), 0, link -> link.once(writes.next()));
  }

  @Test
  void allKindsOfWritesGoBothWays() throws IOException {
    try (BackedUpNode a = new BackedUpNode(); BackedUpNode b = new BackedUpNode()) {
      a.call(0, "FUNCTION", "LOAD", LIBRARY.formatted(1));
      a.run("ACL SETUSER early on >one +get ~a*", "RAW.SET early 1");
      try (BusyWriter writer = mixedWrites(a, 1)) {
        MoveTrial.await(() -> writer.turns() > 500);
        follow(b, a).expect(0, "following");
        MoveTrial.await(() -> writer.turns() > 1_500);
      }
      assertSame(b, a);
      a.call(0, "FUNCTION", "LOAD", "REPLACE", LIBRARY.formatted(2));
      a.run("MULTI", "SET x 1", "SWAPDB 0 9", "FLUSHDB", "MSET x 2 y 2", "RAW.SET late 1", "EXEC", "RAW.DELRANGE e f");
      a.run("ACL DELUSER early", "ACL SETUSER late on >two +@all ~*");
      b.ctl("switchover").expect(0, "the old primary is its standby");
      assertEquals(a.run("SQL.USERS"), b.run("SQL.USERS"));
      assertEquals("2", b.run("FCALL f 0"));
      assertEquals("[nil, 1]", b.run("RAW.MGET early late"));
      try (BusyWriter writer = mixedWrites(b, 2)) {
        MoveTrial.await(() -> writer.turns() > 1_000);
        a.ctl("switchover").expect(0);
      }
      assertSame(b, a);
      assertFalse(b.run("RETENTION LIST").contains("standby-"));
    }
  }

  @Test
  void theFenceStopsWritesThatAreUnderWay() throws IOException {
    try (BackedUpNode a = new BackedUpNode();
        BackedUpNode b = new BackedUpNode();
        RespLink open = a.server().open();
        RespLink blocked = a.server().open();
        RespLink overRegions = a.server().open();
        RespLink early = b.server().open()) {
      follow(b, a).expect(0);
      open.call("BEGIN");
      open.call("RAW.SET", "open", 1);
      blocked.tell("BLPOP", "list", 0);
      overRegions.tell("BLPOP", "a", "b", "c", 0);
      early.call("BEGIN");
      assertThrows(Refusal.class, () -> early.call("SET", "half", 1));
      b.ctl("switchover").expect(0);

      assertHas(assertThrows(Refusal.class, () -> open.call("COMMIT")).getMessage(), "CONFLICT");
      assertThrows(Refusal.class, () -> early.call("COMMIT"));
      for (RespLink waiting : List.of(blocked, overRegions)) assertTrue(waiting.in().reply().is(ErrorKind.READ_ONLY));
      b.run("MSET a 1 b 1 c 1");
      catchUp(a, b);
      for (String write : List.of("SET a 2", "MSET a 2 b 2 c 2", "DEL a b", "FLUSHALL", "FLUSHDB", "SWAPDB 0 1",
          "FUNCTION FLUSH",
          "RAW.SET a 1", "RAW.DELRANGE a b", "TIKV.DELRANGE a b", "ACL SETUSER x", "EVAL redis.call('del','a','b') 0",
          "REPLAY x a b 0 2 DEL a", "REPLAY standby a b"))
        assertHas(refusal(a, write), "READONLY");
      assertHas(
          refusal(a, "MIGRATE 127.0.0.1 " + b.running().port() + " a 1 5000 AUTH2 " + BackedUpNode.OPERATOR + " x"),
          "READONLY");
      assertEquals("0", b.run("SELECT 1", "EXISTS a"));
      assertHas(refusal(a, "MULTI", "GET a", "SET b 2", "EXEC"), "EXECABORT", "READONLY");
      for (String own : List.of("STANDBY WRITER 1", "STANDBY SET a 0 b", "STANDBY SETUSERS x", "REPLICAOF NO ONE"))
        assertHas(refusal(a, own), "vertikv ctl");
      assertEquals("[1, 1, 1]", a.run("EVAL return(redis.call('mget','a','b','c')) 0"));
      assertHas(a.run("INFO replication"), "role:slave", "vertikv_standby_lag_ms:");
      MoveTrial.await(() -> consolePage(a, "backups").getValue("standby") instanceof JsonObject role
          && role.getString("state").equals("following"));
      assertEquals("following", consolePage(a, "session").getString("role"));
      assertEquals("primary", consolePage(b, "session").getString("role"));
      MoveTrial.await(() -> b.run("INFO replication")
          .matches("(?s).*vertikv_standby0:id=cluster-\\w+,address=\\S+:" + a.running().port()
              + ",state=following,lag_ms=\\d.*"));
      b.ctl("standby", "status").expect(0, "this cluster is a primary", a.run("REPLAY " + BackupMarks.CLUSTER), " ms");
      MoveTrial.await(() -> consolePage(b, "backups").getJsonArray("standbys").size() == 1);
      assertSame(a, b);
    }
  }

  /** The refusal reads a key beside which no record of a transaction can lie, and a message makes the script hold what it has read. */
  @Test
  void aScriptOverSeveralRegionsMayPublishAfterARefusedWrite() throws IOException {
    try (BackedUpNode a = new BackedUpNode();
        BackedUpNode b = new BackedUpNode();
        RespLink subscriber = b.server().open()) {
      follow(b, a).expect(0);
      subscriber.call("SUBSCRIBE", "news");
      for (String read : List.of("", "redis.call('get','a');")) {
        assertEquals("1",
            b.run("EVAL " + read + "redis.pcall('set','a',1);return(redis.call('publish','news','m')) 3 a b c"));
      }
    }
  }

  @Test
  void whatASwitchoverNeedsIsCheckedAtTheStart() throws IOException {
    try (BackedUpNode a = new BackedUpNode(Shape.BARE, Map.of());
        BackedUpNode b = new BackedUpNode(Shape.ONE_REGION, Map.of())) {
      a.run("ACL SETUSER " + FOLLOWER + " on nopass +@all ~*");
      for (String user : b.run("ACL USERS").split("[^\\w-]+", -1))
        if (!user.isEmpty() && !user.equals("default")) a.run("ACL SETUSER " + user);
      ToolRun named = b.ctl("standby", "follow", a.server(), "--master-user", FOLLOWER);
      named.expect(0, "standby of");
      assertFalse(named.output().contains("warning"), named.output());
      b.ctl("standby", "check", "--address", a.server()).expect(1, "--address");

      b.run("CONFIG UNSET masteruser masterauth");
      b.ctl("standby", "follow", a.server(), "--wait").expect(0, "A switchover would fail", "CONFIG STORE masterauth");
      b.ctl("standby", "check").expect(1, "cannot log in");
      a.run("CONFIG STORE masteruser " + FOLLOWER + " masterauth any");
      b.ctl("standby", "check").expect(0);
      assertEquals("1", a.run("INCR still-writable"));
      b.ctl("standby", "switchover").expect(0);

      b.ctl("standby", "forget", "cluster-0").expect(1, "has no standby");
      b.ctl("standby", "forget", a.run("REPLAY " + BackupMarks.CLUSTER)).expect(0);
      assertFalse(b.run("RETENTION LIST").contains("standby-"));
    }
  }

  @Test
  void theBackupScheduleGoesOnAtTheNewPrimaryIfItsLoginIsAnAdministrators(@TempDir Path folder) throws IOException {
    String key = "5e5a3e".repeat(10) + "5e5a";
    List<Object> storage = List.of(folder.resolve("backups"), "--encryption-key-file",
        Files.writeString(folder.resolve("key"), key));
    try (BackedUpNode a = new BackedUpNode(); BackedUpNode b = new BackedUpNode()) {
      follow(b, a).expect(0);
      a.run("SET k old", "CONFIG SET slowlog-log-slower-than 0");
      List<Object> atA = List.of("-p", a.running().port(), "--user", BackedUpNode.OPERATOR);
      BackupRun.start("schedule", storage, atA, "--full-every", "1", "--keep", 2).expect(2, "s, m, h or d");
      BackupRun.start("schedule", storage, atA, "--full-every", "1d", "--incremental-every", "1h", "--keep", 2)
          .expect(0, "full every 1d, incremental every 1h, keep 2");
      BackupRun.start("schedule", storage, atA, "--full-every", "1d", "--keep", 1).expect(1, "would delete all but 1");
      MoveTrial.await(() -> b.ctl("jobs").output().contains("was not copied to this cluster: NOPERM"));
      assertHas(consolePage(b, "backups").getJsonObject("jobs").getString("copyProblem"), "+@all ~*");
      a.run("ACL SETUSER " + FOLLOWER + " +@all");
      MoveTrial.await(() -> b.ctl("jobs").output().contains("once it is the primary"));
      MoveTrial.await(() -> a.run("JOB STATUS").contains("\"hasBackup\":true"));
      assertFalse((a.run("JOB LIST") + a.run("JOB STATUS") + a.run("SLOWLOG GET -1")).contains(key));

      b.ctl("switchover").expect(0);
      MoveTrial.await(() -> b.ctl("status").output().contains("\"hasBackup\" : true"));
      MoveTrial.await(() -> !holdsAChainOf(a, folder.resolve("backups")));
      assertTrue(holdsAChainOf(b, folder.resolve("backups")));
      BackupRun.start("status", atA).expect(0, "once it is the primary");
      BackupRun.start("verify", storage).expect(0, "2 sets are whole");
      BackupRun.start("unschedule", "-p", b.running().port(), "--user", BackedUpNode.OPERATOR).expect(0, "has ended");
      MoveTrial.await(
          () -> !holdsAChainOf(b, folder.resolve("backups")) && a.ctl("jobs").output().contains("schedule: none"));
    }
  }

  /** The production shape has another backup's lease. */
  private static boolean holdsAChainOf(BackedUpNode node, Path storage) throws IOException {
    String leases = node.run("RETENTION LIST");
    return new FolderStorage(storage).list().keySet().stream().filter(file -> file.contains("-full-"))
        .anyMatch(file -> leases.contains(BackupSet.lease(BackupSet.chainOf(file))));
  }

  @Test
  void mistakenOrdersChangeNothing(@TempDir Path backups) throws IOException {
    try (BackedUpNode a = new BackedUpNode(); BackedUpNode b = new BackedUpNode()) {
      a.run("SET a 1");
      b.run("RAW.SET b 1", "ACL SETUSER own");
      follow(a, a, "--force").expect(1, "LOOP");
      follow(b, a).expect(1, "raw keys, users of its own", "Nothing was changed");
      follow(b, a, "--force").expect(0);
      assertEquals("nil", b.run("RAW.GET b"));
      follow(b, a).expect(0);
      follow(a, b, "--force").expect(1, "LOOP", "is a standby itself");
      a.ctl("switchover").expect(1, "send the command to its standby");
      b.ctl("switchover", "--address", a.server()).expect(1, "cancelled", "--address");
      b.ctl("promote").expect(1, "--yes");
      b.ctl("promote", "--yes").expect(1, "both would take writes");
      a.run("ACL SETUSER " + FOLLOWER + " off");
      b.ctl("promote", "--yes").expect(1, "both would take writes");
      a.run("ACL SETUSER " + FOLLOWER + " on");
      b.backUp(backups, "--incremental").expect(0);
      b.restore(backups, "--replace").expect(1, "follows another server");
      a.run("ACL SETUSER narrow on nopass ~* +@all -acl");
      ToolRun
          .of(new CtlCommand(), "--admin", "127.0.0.1:" + a.running().adminPort(), "--user", "narrow", "promote",
              "--yes")
          .expect(1, "+acl|setuser");
      assertSame(b, a);

      a.run("RETENTION DROP standby-" + b.run("REPLAY " + BackupMarks.CLUSTER), "FLUSHALL");
      MoveTrial.await(() -> b.ctl("follow").output().contains("has not kept the next changes"));
      b.ctl("promote", "--yes", "--force").expect(0, "commits up to");
      assertEquals("2", b.run("INCR a"));
    }
  }

  @Test
  void largeCommitsArriveWholeAndRoutineCommandsAreNotAudited(@TempDir Path logs) throws IOException {
    try (BackedUpNode a = new BackedUpNode(Shape.PRODUCTION, Map.of("acl.audit-log", logs + "/a"));
        BackedUpNode b = new BackedUpNode(Shape.PRODUCTION,
            Map.of("memory.work", "24MiB", "acl.audit-log", logs + "/b"))) {
      follow(b, a).expect(0);
      try (BusyWriter _ = new BusyWriter(b.server(), 1, link -> {
        if (ReplyParts.integer(link.call("EXISTS", "k0", "k1", "k2", "k3", "k4", "k5")) % 6 != 0)
          throw new IOException("a part of a transaction was read");
      })) {
        a.call(0, "MSET", IntStream.range(0, 6).mapToObj(i -> List.of("k" + i, MEBIBYTE)).toList());
        catchUp(b, a);
      }
      // More than the standby's memory.work, so it is applied in parts.
      a.call(0, "MSET", IntStream.range(0, 30).mapToObj(i -> List.of("k" + i, i + MEBIBYTE)).toList());
      assertSame(b, a);
      b.ctl("switchover").expect(0);
    }
    String audited = Files.readString(logs.resolve("a")) + Files.readString(logs.resolve("b"));
    assertHas(audited, "POST /standby/follow", "POST /standby/switchover", "standby|yield");
    for (String routine : List.of("changes", "replay", "retention|renew", "standby|checkpoint", "standby|get",
        "standby|nodes", "standby|users", "standby|writer"))
      assertFalse(audited.contains('"' + routine + '"'), routine);
  }

  @Test
  void aStandbyAnswersSqlAndGoesOnWithItsSequences() throws IOException, SQLException {
    int portOfA = ChaosPorts.free(1).getFirst().admin();
    int portOfB = ChaosPorts.free(1).getFirst().admin();
    try (BackedUpNode a = new BackedUpNode(Shape.PRODUCTION, Map.of("sql-port", "" + portOfA));
        BackedUpNode b = new BackedUpNode(Shape.PRODUCTION,
            Map.of("sql-port", "" + portOfB, "sql-read-committed", "true"))) {
      sql(portOfA,
          "create table t (id serial primary key, s text); create table gone as select 1 n; insert into t (s) values ('a')");
      assertEquals("1", sql(portOfB, "select 1"));
      follow(b, a).expect(0);
      sql(portOfA, "drop table gone; create index on t (s); insert into t (s) values ('b')");
      catchUp(b, a);
      assertEquals("2", sql(portOfB, "select id from t where s = 'b'"));
      assertRefusesWrites(portOfB);
      try (Connection atA = connect("primary", portOfB, portOfA);
          Connection atB = connect("secondary", portOfA, portOfB)) {
        awaitRole(atA, false);
        awaitRole(atB, true);
        assertEquals("0A000", assertThrows(SQLException.class, () -> sql(portOfB, "begin read write")).getSQLState());
        b.ctl("switchover").expect(0);
        awaitRole(atA, true);
        awaitRole(atB, false);
      }
      sql(portOfB, "insert into t (s) values ('c')");
      // A serializable reader of the table would conflict with the arriving row.
      catchUp(a, b);
      assertRefusesWrites(portOfA);
      assertEquals("abc", sql(portOfA, "select string_agg(s, '' order by id) from t"));
    }
  }

  private static Connection connect(String serverType, int firstPort, int secondPort) throws SQLException {
    return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + firstPort + ",127.0.0.1:" + secondPort
        + "/vertikv?hostRecheckSeconds=0&targetServerType=" + serverType, BackedUpNode.OPERATOR, "any");
  }

  /** In the parameter that libpq reads, and in the functions. */
  private static void awaitRole(Connection session, boolean standby) throws IOException {
    String on = standby ? "on" : "off";
    MoveTrial.await(() -> {
      try (Statement statement = session.createStatement();
          ResultSet row = statement
              .executeQuery("select pg_is_in_recovery(), current_setting('transaction_read_only')")) {
        return row.next() && row.getBoolean(1) == standby && row.getString(2).equals(on)
            && session.unwrap(PGConnection.class).getParameterStatus("in_hot_standby").equals(on);
      } catch (SQLException failure) {
        throw new IOException(failure);
      }
    });
  }

  private static void assertRefusesWrites(int port) throws SQLException {
    sql(port, "begin; select * from t; commit");
    for (String write : List.of("insert into t (s) values ('x')", "insert into t values (-1)", "update t set s = 'x'",
        "truncate t", "create table u (n int)", "listen news", "notify news", "select pg_notify('news', '')"))
      assertEquals("25006", assertThrows(SQLException.class, () -> sql(port, write)).getSQLState(), write);
  }

  /** The first value, if there is one. */
  private static String sql(int port, String text) throws SQLException {
    try (
        Connection connection = DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/vertikv",
            BackedUpNode.OPERATOR, "any");
        Statement statement = connection.createStatement()) {
      if (!statement.execute(text)) return "";
      ResultSet rows = statement.getResultSet();
      return rows.next() ? rows.getString(1) : "";
    }
  }
}
