package io.vertikv.proof.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.client.ChangePage;
import io.vertikv.client.Checksum;
import io.vertikv.client.ClientOptions;
import io.vertikv.client.FailureCode;
import io.vertikv.client.KeyValue;
import io.vertikv.client.RawClient;
import io.vertikv.client.RawRange;
import io.vertikv.client.Reply;
import io.vertikv.client.Transaction;
import io.vertikv.client.TransactionMode;
import io.vertikv.client.VertikvClient;
import io.vertikv.client.VertikvException;
import io.vertikv.example.ClusterBus;
import io.vertikv.example.Shop;
import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.Shape;
import io.vertikv.server.NodeAssembly;
import io.vertikv.server.config.ConfigReader;
import io.vertikv.server.config.ConfigSources;
import io.vertikv.server.config.DiscoveryConfig;
import io.vertikv.server.config.EffectiveConfig;
import io.vertikv.server.config.setting.Machine;
import io.vertikv.server.node.StartRefused;
import io.vertikv.server.shell.NodeShell;
import io.vertikv.tools.ctl.CtlCommand;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The example program and its client, with a node in this process, over the event bus that both have joined. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EventBusTest {
  private static final int WAIT_SECONDS = 60;

  private RunningNode node;
  private Vertx vertx;
  private VertikvClient client;
  private String discovery;

  @BeforeAll
  void start() throws Exception {
    int port = ChaosPorts.free(1).getFirst().node();
    discovery = "127.0.0.1:" + (port + DiscoveryConfig.PORT_OFFSET);
    node = RunningNode.start(Shape.BARE, Map.of("cluster", "shop", "node-port", "" + port, "join", "127.0.0.1:" + port,
        "server.event-bus", "true", "gc.retention", "60s", "limits.output-buffer", "4MiB"));
    vertx = await(ClusterBus.join("shop", "127.0.0.1", List.of(discovery)));
    client = VertikvClient.create(vertx);
    await(served());
  }

  /** The bus may hear of who listens a moment later. */
  private Future<Reply> served() {
    return client.command("PING").recover(failure -> ((VertikvException) failure).code() == FailureCode.NO_SERVER
        ? vertx.timer(50).compose(now -> served())
        : Future.failedFuture(failure));
  }

  @AfterAll
  void stop() throws Exception {
    if (vertx != null) await(vertx.close());
    if (node != null) node.close();
  }

  @Test
  void theShopSellsWhatItHasAndNoMore() throws Exception {
    Shop shop = new Shop(client);
    assertEquals(1, await(shop.visit()));
    assertEquals(2, await(shop.visit()));
    await(shop.stock("apple", 3));
    List<Future<Long>> sales = new ArrayList<>();
    for (String customer : List.of("ada", "bob", "eve")) sales.add(shop.sell("apple", customer));
    List<Long> orders = new ArrayList<>();
    for (Future<Long> sale : sales) orders.add(await(sale));
    assertEquals(List.of(1L, 2L, 3L), orders.stream().sorted().toList());
    assertEquals("apple is sold out", failure(shop.sell("apple", "joe")).getMessage());
    assertEquals("0", await(client.command("GET", "stock:apple")).text());
    assertEquals(3, await(client.command("LLEN", "orders")).integer());
    assertEquals(3, await(shop.lastReceipts(5)).size());
  }

  @Test
  @Tag("slow")
  void rawKeysOfSeveralRegionsAreOneMap() throws Exception {
    RawClient raw = client.raw();
    Map<Buffer, Buffer> entries = new LinkedHashMap<>();
    for (int i = 0; i < 1_000; i++) entries.put(Buffer.buffer("map:%04d".formatted(i)), Buffer.buffer("x".repeat(100)));
    await(raw.putAll(entries));
    RawRange range = RawRange.prefix(Buffer.buffer("map:"));
    Checksum before = await(raw.checksum(range));
    assertEquals("done\n", ctl("split", "--slot", "8192"));
    // Other tests leave large Redis values, among which the leader would cut.
    assertEquals("done\n", ctl("split", "--raw", "map:"));
    JsonArray regions = new JsonObject(ctl("regions", "--json")).getJsonArray("regions");
    long last = regions.getJsonObject(regions.size() - 1).getLong("region");
    assertEquals("done\n", ctl("split", "--region", "" + last));
    Reply first = await(client.command("RAW.SCAN", "map:", "map;", "COUNT", "10000"));
    assertTrue(first.items().get(0).bytes() != null, "the region was not cut between raw keys");

    await(client.command("FLUSHALL"));
    assertEquals(0, await(client.command("DBSIZE")).integer());
    assertEquals(before, await(raw.checksum(range)));
    List<Buffer> keys = List.copyOf(entries.keySet());
    assertEquals(keys, await(raw.scan(range, 2_000)).stream().map(KeyValue::key).toList());
    assertEquals(keys.reversed(), await(raw.scanBackwards(range, 2_000)).stream().map(KeyValue::key).toList());
    entries.replaceAll((key, value) -> key);
    await(raw.putAll(entries));
    assertEquals(keys, await(raw.getAll(keys)));
    assertEquals(2, await(raw.deleteAll(List.of(keys.getFirst(), keys.getLast()))));
    await(raw.deleteRange(range));
    assertEquals(List.of(), await(raw.scan(range, 10)));
  }

  @Test
  void programsThatComeAndGoDisturbNobody() throws Exception {
    AtomicBoolean over = new AtomicBoolean();
    Promise<Long> counted = Promise.promise();
    count(0, over, counted);
    for (int i = 0; i < 2; i++) await(await(ClusterBus.join("shop", "127.0.0.1", List.of(discovery))).close());
    over.set(true);
    assertEquals(await(counted.future()), Long.parseLong(await(client.command("GET", "steps")).text()));
  }

  /** One after the other, none of which may fail. */
  private void count(long done, AtomicBoolean over, Promise<Long> counted) {
    if (over.get()) counted.complete(done);
    else
      client.command("INCR", "steps").onFailure(counted::fail)
          .onSuccess(step -> count(step.integer(), over, counted));
  }

  @Test
  void whoLocksFirstNeedsNoSecondTryAlsoForRawKeys() throws Exception {
    AtomicInteger tries = new AtomicInteger();
    List<Future<Void>> all = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      all.add(client.transactions().run(TransactionMode.PESSIMISTIC, tx -> tx.command("LOCK", "turn")
          .compose(locked -> tx.command("RAW.GET", "turns"))
          .compose(read -> tx.command("RAW.SET", "turns", (read.isNil() ? "" : read.text()) + "x"))
          .onSuccess(written -> tries.incrementAndGet()).mapEmpty()));
    }
    for (Future<Void> each : all) await(each);
    assertEquals("x".repeat(10), await(client.raw().get(Buffer.buffer("turns"))).toString());
    assertEquals(10, tries.get());
  }

  @Test
  void whatOnlyReadsSeesOneMomentAndOthersCanSeeItToo() throws Exception {
    await(client.command("SET", "moment", "then"));
    Transaction first = await(client.transactions().begin(TransactionMode.READ_ONLY));
    await(client.command("SET", "moment", "now"));
    Transaction second = await(client.transactions().beginAsOf(first.timestamp()));
    for (Transaction each : List.of(first, second)) {
      assertEquals("then", await(each.get("moment")).toString());
      await(each.commit());
    }
  }

  @Test
  void changesAreReadFromWhereALeaseKeepsThem() throws Exception {
    long start = await(client.changes().create("index", Duration.ofMinutes(1)));
    await(client.command("HSET", "changed", "name", "ada"));
    ChangePage page = await(client.changes().read(start));
    assertTrue(page.commits().stream().flatMap(commit -> commit.changes().stream())
        .map(change -> change.database() + " " + change.words())
        .toList().contains("0 [HSET, changed, name, ada]"), page::toString);
    await(client.changes().acknowledge("index", page.untilTimestamp()));
    assertEquals(FailureCode.TOO_OLD, ((VertikvException) failure(client.changes().read(start))).code());
    await(client.changes().drop("index"));
  }

  @Test
  void eachShareOfTheChangesHasItsOwnKeys() throws Exception {
    long start = await(client.changes().create("shares", Duration.ofMinutes(1)));
    await(client.command("MSET", "{b}lower", "1", "{a}upper", "2"));
    for (int index = 0; index < 2; index++) {
      ChangePage page = await(client.changes().share(index, 2).read(start));
      assertEquals(List.of(index == 0 ? "[SET, {b}lower, 1]" : "[SET, {a}upper, 2]"), page.commits().stream()
          .flatMap(commit -> commit.changes().stream()).map(change -> change.words().toString()).toList());
    }
    await(client.changes().drop("shares"));
  }

  @Test
  void aCommitAboveTheLimitOfRepliesIsReadWhole() throws Exception {
    long start = await(client.changes().create("large", Duration.ofMinutes(1)));
    await(client.command("EVAL", "for i = 1, 30 do redis.call('SET', 'large' .. i, string.rep('x', 200000)) end", "0"));
    ChangePage page = await(client.changes().read(start));
    assertEquals(List.of(30), page.commits().stream().map(commit -> commit.changes().size()).toList());
    assertEquals(page.commits().getFirst().timestamp(), page.untilTimestamp());
    await(client.changes().drop("large"));
  }

  @Test
  void aProgramIsTheUserThatItNames() throws Exception {
    await(client.command("ACL", "SETUSER", "reader", "on", ">hers", "~open:*", "+get"));
    ClientOptions hers = ClientOptions.defaults().withUser("reader");
    VertikvClient reader = VertikvClient.create(vertx, hers.withPassword("hers"));
    await(client.command("SET", "open:door", "wide"));
    assertEquals("wide", await(reader.command("GET", "open:door")).text());
    assertTrue(failure(reader.command("GET", "closed")).getMessage().startsWith("NOPERM"));
    VertikvClient guesser = VertikvClient.create(vertx, hers.withPassword("his"));
    assertTrue(failure(guesser.command("GET", "open:door")).getMessage().startsWith("WRONGPASS"));
    await(client.command("ACL", "DELUSER", "reader"));
  }

  @Test
  void thePasswordGuardsTheBus() throws Exception {
    VertikvClient knowing = VertikvClient.create(vertx, ClientOptions.defaults().withPassword("secret"));
    await(client.command("CONFIG", "SET", "requirepass", "secret"));
    try {
      assertEquals(FailureCode.NOT_AUTHENTICATED, ((VertikvException) failure(client.command("FLUSHALL"))).code());
    } finally {
      await(knowing.command("CONFIG", "SET", "requirepass", ""));
    }
  }

  @Test
  void aSingleNodeHasNoEventBus(@TempDir Path data) {
    Map<String, String> flags = Map.of("server.event-bus", "true", "port", "0", "admin-port", "0", "data", "" + data);
    EffectiveConfig config = ConfigReader.read(new ConfigSources(flags, Map.of(), Optional.empty()),
        Machine.measured());
    StartRefused refused = assertThrows(StartRefused.class,
        () -> NodeShell.start(config, new NodeAssembly(), "test", new PrintWriter(Writer.nullWriter())));
    assertTrue(refused.getMessage().contains("a single node has no event bus"), refused.getMessage());
  }

  private String ctl(String... words) {
    StringWriter said = new StringWriter();
    PrintWriter to = new PrintWriter(said, true);
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("--admin", "127.0.0.1:" + node.adminPort()));
    new CommandLine(new CtlCommand()).setOut(to).setErr(to).execute(all.toArray(String[]::new));
    return said.toString();
  }

  private static Throwable failure(Future<?> future) throws Exception {
    try {
      await(future);
    } catch (ExecutionException failed) {
      return failed.getCause();
    }
    throw new AssertionError("it has succeeded");
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(WAIT_SECONDS, TimeUnit.SECONDS);
  }
}
