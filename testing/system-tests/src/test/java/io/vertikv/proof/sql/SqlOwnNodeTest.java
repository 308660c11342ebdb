package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlNode.ask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.client.Reply;
import io.vertikv.embedded.Vertikv;
import io.vertikv.embedded.VertikvOptions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** A node's SQL layer reads rows on the threads of its connections. Whatever holds for a session must hold for those reads too. */
@Timeout(120)
@ExtendWith(SqlNodeExtension.class)
class SqlOwnNodeTest {
  private static final String READ = "select b from t where a = 1";
  private static final int READS = 50;

  private final SqlNode node;
  private final Connection sql;

  SqlOwnNodeTest(SqlNode node) throws SQLException {
    this.node = node;
    sql = node.connect();
    SqlNode.run(sql, "create table t (a int primary key, b text)", "insert into t values (1, 'one')");
  }

  private Reply redis(String command) { return node.store().command(command.split(" ", -1)); }

  private long figure(String name) {
    Matcher found = Pattern.compile(name + "(\\d+)").matcher(redis("INFO all").text());
    return found.find() ? Long.parseLong(found.group(1)) : 0;
  }

  private static void read(Connection connection) {
    for (int i = 0; i < READS; i++) assertEquals("one", ask(connection, READ));
  }

  @Test
  void aReadByPrimaryKeyOpensNoSessionAndIsCounted() {
    read(sql);
    long sessions = figure("total_connections_received:");
    long began = System.nanoTime();
    long calls = figure("cmdstat_raw.mget:calls=");
    read(sql);
    long otherCalls = figure("cmdstat_raw.mget:calls=") - calls - READS;
    // The lease on the schema reads the catalog's version with the same command, at most once a second.
    long leaseCallsMax = 1 + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
    assertTrue(otherCalls >= 0 && otherCalls <= leaseCallsMax, otherCalls + " calls besides the reads");
    // A read that meets a turn of the region goes through a session.
    assertTrue(figure("total_connections_received:") - sessions < READS / 2);
  }

  @Test
  void aReadNeedsTheRightsThatTheUserHasAtThatMoment() throws SQLException {
    redis("ACL SETUSER shop on >word ~* +@all");
    Connection shop = node.connect("&user=shop&password=word");
    read(shop);
    redis("ACL SETUSER shop -raw.mget");
    assertEquals("ERROR 42501", ask(shop, READ));
    redis("ACL SETUSER shop +raw.mget");
    read(shop);
  }

  @Test
  void aReadWaitsForClientPause() throws SQLException {
    read(sql);
    SqlNode.run(sql, "set statement_timeout = 100");
    redis("CLIENT PAUSE 2000 ALL");
    assertEquals("ERROR 57014", ask(sql, READ));
    SqlNode.run(sql, "reset statement_timeout");
    assertEquals("one", ask(sql, READ));
  }

  @Test
  void theSlowLogShowsARead() {
    read(sql);
    redis("SLOWLOG RESET");
    redis("CONFIG SET slowlog-log-slower-than 0");
    try {
      assertEquals("one", ask(sql, READ));
    } finally {
      redis("CONFIG SET slowlog-log-slower-than 10000");
    }
    assertTrue(redis("SLOWLOG GET -1").toString().contains("RAW.MGET"));
  }

  @Test
  void sqlDoesNotClaimTheEventBus() throws SQLException {
    int port = SqlNode.freePort();
    Vertikv second = Vertikv
        .start(node.node().vertx(), VertikvOptions.defaults().with("sql-port", Integer.toString(port)))
        .await();
    try (second; Connection other = SqlNode.connect(port, "")) {
      assertEquals("ERROR 42P01", ask(other, READ));
    }
  }
}
