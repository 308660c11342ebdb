package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlClients.assertCanceledBy;
import static io.vertikv.proof.sql.SqlClients.awaitEnd;
import static io.vertikv.proof.sql.SqlClients.cancelRequest;
import static io.vertikv.proof.sql.SqlClients.heard;
import static io.vertikv.proof.sql.SqlClients.processId;
import static io.vertikv.proof.sql.SqlClients.warning;
import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.inBackground;
import static io.vertikv.proof.sql.SqlNode.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.client.tuple.Tuple;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.run.NodeProcess;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.Shape;
import io.vertikv.tools.Main;
import io.vertikv.tools.ctl.CtlCommand;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Notifications and signals between three nodes and a sql-server, before and after the death of a node. */
@Tag("slow")
class SqlNotifyClusterTest {
  private static final int ROWS = 15;
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  @TempDir
  private Path folder;
  private final List<Integer> ports = new ArrayList<>();
  private final List<Connection> opened = new ArrayList<>();

  @AfterEach
  void closeConnections() throws SQLException {
    for (Connection connection : opened) connection.close();
  }

  @Test
  void nothingIsLostAndSignalsReachEveryServer() throws Exception {
    try (ChaosCluster cluster = ChaosCluster.of(Shape.BARE, 3, Main.class, folder,
        List.of("--sql-read-committed", "true"))) {
      ports.addAll(cluster.serveSql());
      cluster.start();
      ports.add(SqlNode.freePort());
      String nodes = cluster.nodes().stream().map(node -> "127.0.0.1:" + node.redisPort())
          .collect(Collectors.joining(","));
      try (NodeProcess server = NodeProcess.launch(Program.own(Main.class).command(List.of(),
          List.of("sql-server", "--nodes", nodes, "--port", ports.getLast().toString())),
          folder.resolve("sql-server.log"))) {
        List<Connection> listeners = List.of(connect(1), connect(2), connect(3));
        for (Connection listener : listeners)
          assertTrue(Poll.until(PATIENCE, 100, () -> ask(listener, "listen rows").startsWith("OK")));
        run(listeners.getFirst(), "create table t (sender int, n int, primary key (sender, n))");
        splitOutboxFromLogAndRows(cluster);
        signalInACircle(List.of(0, 1, 2, 3));
        // The sql-server lists its sessions at the first node, so this one has to move.
        Connection moved = connect(3);
        notifyWhileANodeDies(cluster, listeners);
        assertCanceledBy(moved, () -> ask(listeners.getFirst(), "select pg_cancel_backend(" + processId(moved) + ")"));
        assertEquals("f could not send signal to process 1: a node does not answer",
            warning(listeners.getFirst(), "select pg_cancel_backend(1)"));
        signalInACircle(List.of(1, 2, 3));
        Set<Integer> ids = new HashSet<>();
        for (Connection connection : opened) assertTrue(connection.isClosed() || ids.add(processId(connection)));
        assertEquals(0, server.terminate());
      }
    }
  }

  private Connection connect(int server) throws InterruptedException {
    List<SQLException> failures = new ArrayList<>();
    assertTrue(Poll.until(PATIENCE, 100, () -> {
      try {
        return opened.add(SqlNode.connect(ports.get(server), ""));
      } catch (SQLException failure) {
        failures.add(failure);
        return false;
      }
    }), () -> failures.getLast().toString());
    return opened.getLast();
  }

  private static void splitOutboxFromLogAndRows(ChaosCluster cluster) throws InterruptedException {
    for (Tuple border : List.of(Tuple.of("sql", "notify", "outbox"), Tuple.of("sql", "unused"))) {
      assertTrue(Poll.until(PATIENCE, 100, () -> new CommandLine(new CtlCommand()).execute("split", "--raw",
          border.pack().toString(), "--admin", cluster.node(0).adminAddress()) == 0));
    }
  }

  private void signalInACircle(List<Integer> servers) throws Exception {
    for (int i = 0; i < servers.size(); i++) {
      Connection target = connect(servers.get(i));
      int next = servers.get((i + 1) % servers.size());
      int process = processId(target);
      int secret = SqlClients.secret(target);
      assertCanceledBy(target, () -> {
        cancelRequest(ports.get(next), process, secret);
        return null;
      });
      assertEquals("t", ask(connect(next), "select pg_terminate_backend(" + process + ")"));
      assertEquals("57P01", awaitEnd(target).getSQLState());
    }
  }

  /** Each committed row must be announced exactly once, in its sender's order, whatever its sender has heard of the commit. */
  private void notifyWhileANodeDies(ChaosCluster cluster, List<Connection> listeners) throws Exception {
    CountDownLatch begun = new CountDownLatch(ROWS);
    CountDownLatch killed = new CountDownLatch(1);
    List<FutureTask<Void>> senders = new ArrayList<>();
    for (int i = 0; i < ports.size(); i++) {
      Connection sql = connect(i);
      int sender = i;
      senders.add(inBackground(() -> {
        for (int n = 0, left = ROWS; left > 0; n++, left -= killed.getCount() == 0 ? 1 : 0) {
          ask(sql,
              "insert into t values (%d, %d) returning pg_notify('rows', sender || '|' || n)".formatted(sender, n));
          if (sender == 0) begun.countDown();
        }
        return null;
      }));
    }
    begun.await();
    cluster.node(0).kill();
    killed.countDown();
    for (FutureTask<Void> sender : senders) sender.get();
    Connection reader = connect(1);
    assertTrue(Poll.until(PATIENCE, 100, () -> ask(reader, "insert into t values (9, 0) on conflict do nothing")
        .startsWith("OK")));
    List<String> rows = ask(reader, "select 'rows:' || sender || '|' || n from t where sender < 9 order by sender, n")
        .lines().toList();
    assertTrue(rows.size() >= ROWS, rows::toString);
    for (Connection listener : listeners)
      assertEquals(rows, heard(listener, rows.size()).stream()
          .sorted(Comparator.comparing(each -> each.substring(0, each.indexOf('|')))).toList());
  }
}
