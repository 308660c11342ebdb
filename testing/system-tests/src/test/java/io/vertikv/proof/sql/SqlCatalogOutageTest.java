package io.vertikv.proof.sql;

import java.time.Duration;
import io.vertikv.proof.run.Poll;
import java.io.IOException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.JsonArray;
import io.vertikv.proof.chaos.cluster.AdminPort;
import picocli.CommandLine;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Tag;
import java.util.stream.Stream;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.FutureTask;
import java.util.List;
import java.util.ArrayList;
import java.sql.Connection;
import java.nio.file.Path;
import java.io.StringWriter;
import java.io.PrintWriter;
import io.vertikv.tools.ctl.CtlCommand;
import io.vertikv.tools.Main;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.client.tuple.Tuple;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static io.vertikv.proof.sql.SqlNode.run;
import static io.vertikv.proof.sql.SqlNode.ask;

/** Placement rules put the catalog's only replica on a fourth node, whose links are then cut. */
@Tag("slow")
@Tag("long")
class SqlCatalogOutageTest {
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  /** Longer than a lease that is not renewed. */
  private static final Duration OUTAGE = Duration.ofSeconds(7);
  private static final int LONE_NODE = 3;
  private static final String CATALOG = Tuple.packed("sql").toString();
  private static final String TABLES = Tuple.packed("sql", 1).toString();

  private ChaosCluster cluster;
  private Connection sql;
  private int rows;

  @Test
  void writesToTablesGoOnForTheTimeOfTheLease(@TempDir Path folder) throws Exception {
    try (ChaosCluster started = ChaosCluster.of(Shape.BARE, LONE_NODE, 1, Main.class, folder,
        List.of("--sql-read-committed", "true"))) {
      cluster = started;
      int port = cluster.serveSql().getFirst();
      cluster.start();
      try (Connection connection = SqlNode.connect(port, "")) {
        sql = connection;
        run(sql, "create table t (id int primary key, v int)", "create index on t (v)");
        ctl("config", "set", "replica-removal-delay-millis", "0");
        ctl("stores", "labels", Long.toString(cluster.node(LONE_NODE).storeId()), "lone=yes");
        ctl("rules", "set", "tables", "--from", TABLES, "--on", "!lone", "--force");
        ctl("rules", "set", "catalog", "--from", CATALOG, "--to", TABLES, "--replicas", "1", "--on", "lone", "--force");
        ctl("rules", "set", "rest", "--all", "--on", "!lone", "--force");
        awaitRegionsOnlyAtLoneNode(1);
        Duration withLease = writeDuringOutage();
        assertTrue(withLease.compareTo(OUTAGE) >= 0, "the writes ended after " + withLease);

        // The first region gives the lease.
        ctl("rules", "set", "rest", "--all", "--replicas", "1", "--on", "lone", "--force");
        awaitRegionsOnlyAtLoneNode(2);
        Duration withoutRenewal = writeDuringOutage();
        assertTrue(withoutRenewal.isPositive() && withoutRenewal.compareTo(OUTAGE) < 0,
            "the writes ended after " + withoutRenewal);
        assertEquals(rows + "|" + rows, ask(sql, "select count(*), (select count(*) from t where v > 0) from t"));
        System.out.printf(
            "writes went on for %d ms without the catalog's region, and for %d ms without the first region too%n",
            withLease.toMillis(), withoutRenewal.toMillis());
      }
    }
  }

  /** Returns the time from the cut to the last write that was acknowledged during the outage. */
  private Duration writeDuringOutage() throws Exception {
    // The lease has the catalog's version once writes have followed each other for a while.
    for (long until = System.nanoTime() + Duration.ofSeconds(2).toNanos(); System.nanoTime() - until < 0;) write();
    for (int node = 0; node < LONE_NODE; node++) cluster.links().cutBetween(node, LONE_NODE);
    long cutNanos = System.nanoTime();
    AtomicLong lastNanos = new AtomicLong(cutNanos);
    FutureTask<Void> writer = SqlNode.inBackground(() -> {
      while (lastNanos.get() - cutNanos < OUTAGE.toNanos()) {
        write();
        lastNanos.set(System.nanoTime());
      }
      return null;
    });
    Poll.until(OUTAGE.plusSeconds(5), 50, writer::isDone);
    Duration written = Duration.ofNanos(lastNanos.get() - cutNanos);
    cluster.links().heal();
    writer.get();
    return written;
  }

  /** Repeats the write until it is acknowledged. */
  private void write() throws InterruptedException {
    rows++;
    String upsert = "insert into t values (%d, 1) on conflict (id) do update set v = 2".formatted(rows);
    assertTrue(Poll.until(PATIENCE, 20, () -> ask(sql, upsert).equals("OK 1")));
  }

  private void awaitRegionsOnlyAtLoneNode(int least) throws InterruptedException {
    long store = cluster.node(LONE_NODE).storeId();
    List<List<Long>> regions = new ArrayList<>();
    assertTrue(Poll.until(PATIENCE, 200, () -> {
      regions.clear();
      regions.addAll(storesOfRegions());
      return regions.stream().filter(List.of(store)::equals).count() >= least
          && regions.stream().allMatch(stores -> !stores.contains(store) || stores.size() == 1);
    }), regions::toString);
  }

  /** Empty if the node does not answer. */
  private List<List<Long>> storesOfRegions() throws InterruptedException {
    try (AdminPort admin = cluster.node(0).admin()) {
      return new JsonObject(admin.page("/placement/regions")).getJsonArray("regions", new JsonArray()).stream()
          .map(region -> ((JsonObject) region).getJsonArray("peers").stream()
              .map(peer -> ((JsonObject) peer).getLong("store")).toList())
          .toList();
    } catch (IOException unanswered) {
      return List.of();
    }
  }

  private void ctl(String... words) throws InterruptedException {
    StringWriter said = new StringWriter();
    PrintWriter to = new PrintWriter(said, true);
    String[] all = Stream.concat(Stream.of(words), Stream.of("--admin", cluster.node(0).adminAddress()))
        .toArray(String[]::new);
    assertTrue(
        Poll.until(PATIENCE, 500, () -> new CommandLine(new CtlCommand()).setOut(to).setErr(to).execute(all) == 0),
        said::toString);
  }
}
