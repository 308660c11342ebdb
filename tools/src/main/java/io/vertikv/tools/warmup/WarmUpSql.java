package io.vertikv.tools.warmup;

import java.util.concurrent.Future;
import java.util.concurrent.Executors;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Callable;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.server.shell.NodeShell;
import io.vertikv.server.node.OpenPort;
import java.util.stream.IntStream;
import java.util.SplittableRandom;
import java.util.List;
import java.time.Duration;
import java.io.IOException;

/**
 * The SQL of the training: a load by COPY, a primary key, queries and short transactions, with and without prepared statements. Each
 * connection has a thread, because transactions must also wait for each other's locks.
 */
public final class WarmUpSql {
  private static final int CONNECTIONS = 8;
  private static final int ITEMS = 100_000;
  /** So few that their rows are often locked. */
  private static final int SHOPS = 6;
  private static final int QUERIES_PER_ROUND = 3;
  /** One round in so many has no prepared statements. */
  private static final int UNPREPARED_PART = 3;

  private final WarmUpSqlLink link;
  private final SplittableRandom random;
  private boolean prepares;

  private WarmUpSql(WarmUpSqlLink link, int seed) {
    this.link = link;
    random = new SplittableRandom(seed);
  }

  /** The flags of {@code vertikv start} that open a SQL port. */
  public static List<String> flags() throws IOException {
    return List.of("--sql-port=" + WarmUpCluster.freePorts(1).getFirst(), "--sql-read-committed=true");
  }

  /** Each connection runs at least one round. */
  public static void run(NodeShell node, Duration duration) throws IOException {
    OpenPort port = WarmUpTraffic.port(node, "SQL");
    try (WarmUpSqlLink link = new WarmUpSqlLink(port)) {
      load(link);
    }
    long endNanos = System.nanoTime() + duration.toNanos();
    try (ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS)) {
      List<Callable<Void>> clients = IntStream.range(0, CONNECTIONS)
          .<Callable<Void>>mapToObj(seed -> () -> runUntil(port, seed, endNanos)).toList();
      for (Future<Void> client : threads.invokeAll(clients)) client.get();
    } catch (ExecutionException failed) {
      throw new IOException(failed.getCause());
    } catch (InterruptedException interrupted) {
      throw ClusterLink.interrupted();
    }
  }

  private static void load(WarmUpSqlLink link) throws IOException {
    link.run("create table items (id int not null, shop int, stock int, note char(40))");
    link.run("create table shops (id int primary key, sold int, note text)");
    link.run("create table sales (item int, shop int, amount int, at timestamp, note varchar(20))");
    link.run("insert into shops select id, 0 from generate_series(1, " + SHOPS + ") id");
    link.run("begin; truncate items");
    link.copy("items", ITEMS, id -> id + "\t" + (1 + id % SHOPS) + "\t0\t");
    link.run("commit");
    link.run("alter table items add primary key (id)");
    link.run("select s.id, count(*) from shops s join items i on i.shop = s.id where i.id < 100 group by 1 order by 2");
  }

  private static Void runUntil(OpenPort port, int seed, long endNanos) throws IOException {
    try (WarmUpSqlLink link = new WarmUpSqlLink(port)) {
      WarmUpSql client = new WarmUpSql(link, seed);
      int rounds = seed;
      do
        client.round(rounds++ % UNPREPARED_PART != 0);
      while (System.nanoTime() - endNanos < 0);
    }
    return null;
  }

  private void round(boolean prepared) throws IOException {
    prepares = prepared;
    for (int i = 0; i < QUERIES_PER_ROUND; i++)
      send("select stock from items where id = $1", 1 + random.nextInt(ITEMS));
    int item = 1 + random.nextInt(ITEMS);
    int shop = 1 + random.nextInt(SHOPS);
    int amount = random.nextInt(-1_000, 1_000);
    send("begin");
    send("update items set stock = stock - $1 where id = $2", amount, item);
    send("select stock from items where id = $1", item);
    send("update shops set sold = sold + $1 where id = $2", amount, shop);
    send("insert into sales (item, shop, amount, at) values ($1, $2, $3, current_timestamp)", item, shop, amount);
    send("commit");
  }

  private void send(String sql, int... parameters) throws IOException {
    if (prepares) {
      link.runPrepared(sql, parameters);
      return;
    }
    String text = sql;
    for (int i = 0; i < parameters.length; i++) text = text.replace("$" + (i + 1), Integer.toString(parameters[i]));
    link.run(text);
  }
}
