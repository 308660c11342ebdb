package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.client.tuple.Tuple;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.NodeProcess;
import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.Shape;
import io.vertikv.tools.Main;
import io.vertikv.tools.backup.BackupCommand;
import io.vertikv.tools.backup.RestoreCommand;
import io.vertikv.tools.ctl.CtlCommand;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * A bank in SQL on three nodes and a server of its own, while nodes are killed, regions split and merge, an index is built, and columns change. Then its
 * backup is restored. The nodes run transfers at all three levels, and the server has only SERIALIZABLE. {@code -Dsql.bank.rounds=N} makes it longer.
 */
@Tag("slow")
class SqlBankTest {
  private static final int ACCOUNTS = 200;
  private static final int TOTAL = ACCOUNTS * 100;
  private static final int CLIENTS = 4;
  private static final List<String> LEVELS = List.of("read committed", "read committed", "repeatable read",
      "serializable");
  private static final int TRANSFERS_PER_STEP = 30;
  /** So that kills meet a change of the schema in different steps. */
  private static final int KILL_DELAY_MILLIS_MAX = 500;
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(90);
  /** A conflict, a lost connection or leader, a lock that a dead node holds. */
  private static final Pattern EXPECTED = Pattern.compile("40...|08...|57P0.|55P03");

  @TempDir
  private Path folder;
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final Set<String> unknown = ConcurrentHashMap.newKeySet();
  private final AtomicLong audits = new AtomicLong();
  private final List<FutureTask<Void>> clients = new ArrayList<>();
  private final List<Integer> ports = new ArrayList<>();
  private final SplittableRandom killDelays = new SplittableRandom(1);
  private volatile boolean going = true;

  @Test
  void theSumIsExactAndIndexesEqualTheirTables() throws Exception {
    int rounds = Integer.getInteger("sql.bank.rounds", 1);
    try (ChaosCluster cluster = ChaosCluster.of(Shape.BARE, 3, Main.class, folder,
        List.of("--sync", "always", "--sql-read-committed", "true"))) {
      ports.addAll(cluster.serveSql());
      cluster.start();
      cluster.spreadLeaders();
      ports.add(SqlNode.freePort());
      String nodes = cluster.nodes().stream().map(node -> "127.0.0.1:" + node.redisPort())
          .collect(Collectors.joining(","));
      try (NodeProcess server = NodeProcess.launch(Program.own(Main.class).command(List.of(),
          List.of("sql-server", "--nodes", nodes, "--port", ports.getLast().toString())),
          folder.resolve("sql-server.log"))) {
        define("create table if not exists accounts (id int primary key, balance int not null);"
            + "create index if not exists by_balance on accounts (balance);"
            + "create table if not exists transfers (id text primary key, payer int references accounts, payee int, amount int);"
            + "insert into accounts select g, 100 from generate_series(1, " + ACCOUNTS + ") g on conflict do nothing");
        for (int i = 0; i < CLIENTS; i++) startClient(i);
        try {
          for (int round = 0; round < rounds; round++) disturb(cluster, round);
        } finally {
          going = false;
        }
        for (FutureTask<Void> client : clients) client.get();
        String state = check(ports.getLast());
        assertEquals(0, server.terminate());
        assertEquals(state, restored(cluster.node(0).redisPort()));
      }
      checkWithVertx();
    }
    System.out.printf(
        "%d rounds of kills, changes of the schema, splits and merges: %,d transfers acknowledged, %d of unknown outcome, %,d audits%n",
        rounds,
        acknowledged.size(), unknown.size(), audits.get());
  }

  private void disturb(ChaosCluster cluster, int round) throws Exception {
    // Ids count from 1, so these lie within and between the tables and their indexes.
    List<String> borders = IntStream.of(6, 4, 2).mapToObj(id -> Tuple.of("sql", id, ACCOUNTS / 2).pack().toString())
        .toList();
    for (String border : borders) ctl(cluster, "split", "--raw", border);
    awaitTransfers();
    ChaosNode victim = cluster.node(round % 3);
    killDuring(victim,
        () -> define("drop index if exists by_payee", "create index if not exists by_payee on transfers (payee)"));
    // Both changes copy their tables.
    killDuring(victim, () -> {
      alter(victim, "alter table accounts alter balance type " + (round % 2 == 0 ? "numeric(12)" : "int"));
      return alter(victim, "alter table transfers drop if exists mark, add mark float8 default random()");
    });
    for (String border : borders) ctl(cluster, "merge", "--raw", border, "--unpin");
    awaitTransfers();
  }

  private void killDuring(ChaosNode victim, Callable<Void> change) throws Exception {
    FutureTask<Void> changing = SqlNode.inBackground(change);
    TimeUnit.MILLISECONDS.sleep(killDelays.nextInt(KILL_DELAY_MILLIS_MAX));
    victim.kill();
    awaitTransfers();
    victim.start();
    victim.awaitReady();
    changing.get();
  }

  /** The first try is at the victim, and later ones at the next node. */
  private Void alter(ChaosNode victim, String statement) throws Exception {
    int[] tries = {0};
    await(() -> failureOf(ports.get((victim.index() + Math.min(tries[0]++, 1)) % 3), statement));
    return null;
  }

  private void awaitTransfers() throws Exception {
    int wanted = acknowledged.size() + TRANSFERS_PER_STEP;
    await(() -> acknowledged.size() >= wanted ? "" : "only " + acknowledged.size() + " transfers");
  }

  /** @param obstacle empty: there is none */
  private void await(Callable<String> obstacle) throws Exception {
    long untilNanos = System.nanoTime() + PATIENCE_NANOS;
    for (String why; !(why = obstacle.call()).isEmpty(); TimeUnit.MILLISECONDS.sleep(100)) {
      for (FutureTask<Void> client : clients) if (client.isDone()) client.get();
      assertTrue(System.nanoTime() - untilNanos < 0, why);
    }
  }

  private void ctl(ChaosCluster cluster, String... words) throws Exception {
    String[] all = Stream.concat(Stream.of(words), Stream.of("--admin", cluster.node(0).adminAddress()))
        .toArray(String[]::new);
    await(() -> tool(new CtlCommand(), all));
  }

  /** What it has printed if it has failed; else empty. */
  private static String tool(Object command, String... arguments) {
    StringWriter said = new StringWriter();
    PrintWriter to = new PrintWriter(said, true);
    return new CommandLine(command).setOut(to).setErr(to).execute(arguments) == 0 ? "" : "failed: " + said;
  }

  private Void define(String... statements) throws Exception {
    await(() -> failureOf(ports.getLast(), statements));
    return null;
  }

  /** Empty if all have succeeded. */
  private static String failureOf(int port, String... statements) {
    try (Connection sql = SqlNode.connect(port, "")) {
      run(sql, statements);
      return "";
    } catch (SQLException failure) {
      return failure.toString();
    }
  }

  private void startClient(int client) {
    SplittableRandom random = new SplittableRandom(client);
    clients.add(SqlNode.inBackground(() -> {
      for (int number = 0; going; TimeUnit.MILLISECONDS.sleep(20)) {
        try (Connection sql = SqlNode.connect(ports.get(random.nextInt(ports.size())), "")) {
          for (int i = 0; going && i < 20; i++) transfer(sql, client + "-" + number++, random);
          audit(sql);
        } catch (SQLException failure) {
          if (!EXPECTED.matcher(failure.getSQLState()).matches()) throw failure;
        }
      }
      return null;
    }));
  }

  private void transfer(Connection sql, String id, SplittableRandom random) throws SQLException {
    int payer = 1 + random.nextInt(ACCOUNTS);
    int payee = 1 + random.nextInt(ACCOUNTS);
    int amount = 1 + random.nextInt(20);
    run(sql, "begin isolation level " + LEVELS.get(random.nextInt(LEVELS.size())),
        "update accounts set balance = balance - %d where id = %d".formatted(amount, payer),
        "update accounts set balance = balance + %d where id = %d".formatted(amount, payee),
        "insert into transfers (id, payer, payee, amount) values ('%s', %d, %d, %d)".formatted(id, payer, payee,
            amount));
    try {
      run(sql, "commit");
      acknowledged.add(id);
    } catch (SQLException failure) {
      if (!failure.getSQLState().matches("40001|40P01|55P03")) unknown.add(id);
      throw failure;
    }
  }

  private void audit(Connection sql) throws SQLException {
    try (Statement statement = sql.createStatement()) {
      assertEquals(List.of(ACCOUNTS + "|" + TOTAL),
          SqlNode
              .lines(statement.executeQuery("select count(*), sum(balance) from accounts where balance > -1000000")));
      audits.incrementAndGet();
    }
  }

  /** Returns all rows. */
  private String check(int port) throws SQLException {
    try (Connection sql = SqlNode.connect(port, "")) {
      audit(sql);
      assertEquals("0", ask(sql, "select count(*) from accounts a where balance <> 100 "
          + "+ (select coalesce(sum(amount), 0) from transfers where payee = a.id) - (select coalesce(sum(amount), 0) from transfers where payer = a.id)"));
      Set<String> stored = new HashSet<>(ask(sql, "select id from transfers").lines().toList());
      assertTrue(stored.containsAll(acknowledged), "an acknowledged transfer is missing");
      stored.removeAll(acknowledged);
      assertTrue(unknown.containsAll(stored), "a refused transfer is there");
      StringBuilder rows = new StringBuilder();
      for (String indexed : List.of("accounts where balance", "transfers where payer", "transfers where payee")) {
        String scanned = ask(sql, "select * from " + indexed + " + 0 > -1000000 order by id");
        String byIndex = "select * from " + indexed + " > -1000000 order by id || ''";
        assertTrue(ask(sql, "explain " + byIndex).contains(": " + indexed.replaceFirst(".* ", "") + " > "), byIndex);
        assertEquals(scanned.lines().sorted().toList(), ask(sql, byIndex).lines().sorted().toList());
        rows.append(scanned);
      }
      return rows.toString();
    }
  }

  private String restored(int redisPort) throws SQLException {
    String backups = folder.resolve("backups").toString();
    assertEquals("", tool(new BackupCommand(), "create", backups, "--port", Integer.toString(redisPort)));
    try (SqlNode node = new SqlNode()) {
      assertEquals("", tool(new RestoreCommand(), backups, "--port", Integer.toString(node.node().port())));
      return check(node.port());
    }
  }

  private void checkWithVertx() {
    Vertx vertx = Vertx.vertx();
    try {
      PgConnection sql = PgConnection.connect(vertx,
          new PgConnectOptions().setHost("127.0.0.1").setPort(ports.getFirst()).setUser("default")
              .setDatabase("vertikv"))
          .await();
      assertEquals(TOTAL,
          sql.preparedQuery("select sum(balance) from accounts where id > $1").execute(io.vertx.sqlclient.Tuple.of(0))
              .await()
              .iterator().next().getLong(0));
    } finally {
      vertx.close().await();
    }
  }
}
