package io.vertikv.proof.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.server.store.StoreVolume;
import io.vertikv.tools.ctl.CtlCommand;
import io.vertikv.txn.region.TestLoggers;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** One founder and two nodes that join it, as an operator sees them. */
@Tag("slow")
class ReplicaNumberTest {
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(90);
  private static final int KEYS = 64;
  /** ctl takes a password only from the environment. */
  private static final Shape SHAPE = Shape.PRODUCTION.withoutPassword();

  @TempDir
  private Path folder;
  private final List<TestNode> nodes = new ArrayList<>();
  private final Queue<String> logged = new ConcurrentLinkedQueue<>();
  private final Logger log = TestLoggers.named("io.vertikv.placement.host.WarningLog");
  private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
    @Override
    protected void append(ILoggingEvent event) { logged.add(event.getFormattedMessage()); }
  };

  @AfterEach
  void close() {
    log.detachAppender(appender);
    nodes.parallelStream().forEach(TestNode::close);
  }

  private TestNode start(List<ChaosPorts> ports) {
    int index = nodes.size();
    nodes.add(TestNode.start(folder.resolve("node" + index), StoreVolume.FILES, SHAPE.settings(Map.of("sync", "never",
        "join", "127.0.0.1:" + ports.getFirst().node(), "node-port", Integer.toString(ports.get(index).node())))));
    return nodes.getLast();
  }

  @Test
  @Timeout(300)
  void theClusterGrowsToThreeCopiesAndALowerNumberOutlastsTheFounderAndIsUndone() throws Exception {
    appender.start();
    log.addAppender(appender);
    List<ChaosPorts> ports = ChaosPorts.free(3);
    TestNode founder = start(ports);
    SHAPE.establish(List.of(founder.port()), founder.adminPort());
    try (RespWire wire = SHAPE.login().connect(founder.port())) {
      for (int i = 0; i < KEYS; i++) wire.ask("SET", "k" + i, "v");
    }
    assertEquals("done\n", ctl(founder, "config", "set", "store-adds-per-minute", "6000"));
    TestNode asked = start(ports);
    TestNode third = start(ports);
    await("three voters everywhere", () -> isWhole(asked, SHAPE.regions()));
    aBlockedDrainIsNamedEverywhere(List.of(founder, asked, third));

    String said = ctl(asked, "config", "set", "replicas", "1");
    assertTrue(said.startsWith("done\nwarning: The setting `replicas` was lowered from 3 to 1. The surplus copies "
        + "will be deleted in 600 s. To keep them, run `vertikv ctl config set replicas 3`"), said);
    nodes.removeFirst().close();
    await("the console", () -> page(asked, "/console/api/overview").contains("replicas-lowered"));
    await("the new leader's metric", () -> (page(asked, "/metrics") + page(third, "/metrics"))
        .contains("vertikv_placement_replica_warning{kind=\"replicas-lowered\"} 1"));
    await("the log", () -> logged.stream().anyMatch(line -> line.startsWith("replicas-lowered: The setting")));
    try (RespWire wire = SHAPE.login().connect(asked.port())) {
      for (int i = 0; i < KEYS; i++) assertEquals(new WireReply.Text("v"), wire.ask("GET", "k" + i));
    }
    assertEquals("done\n", ctl(asked, "config", "set", "replicas", "3"));
    assertTrue(isWhole(asked, SHAPE.regions()));
  }

  /** The founder has led all regions, and keeps some or all of them. */
  private void aBlockedDrainIsNamedEverywhere(List<TestNode> all) throws Exception {
    TestNode asked = all.getLast();
    String store = new JsonObject(page(all.getFirst(), "/cluster")).getLong("store").toString();
    String blocked = "Placement cannot move the leaders off drained store " + store;
    ctl(asked, "schedulers", "pause", "evict-leaders");
    await("the waiting command", () -> ctl(asked, "stores", "drain", store, "--seconds", "1").lines()
        .anyMatch(line -> line.startsWith("warning: " + blocked) && line.contains("evict-leaders is paused")));
    await("the status", () -> ctl(asked, "status").contains(blocked));
    await("the console", () -> page(asked, "/console/api/overview").contains(blocked));
    await("the metrics", () -> {
      StringBuilder metrics = new StringBuilder();
      for (TestNode node : all) metrics.append(page(node, "/metrics"));
      return Stream.of("blocked_task{task=\"drain-store\"} 1", "blocked_cause{cause=\"paused\"} 1")
          .allMatch(metrics.toString()::contains);
    });
    await("the log",
        () -> logged.stream().anyMatch(line -> line.startsWith("placement-blocked (drain-store, paused): " + blocked)));
    assertEquals("done\n", ctl(asked, "stores", "undrain", store));
    assertEquals("done\n", ctl(asked, "schedulers", "resume", "evict-leaders"));
  }

  private static boolean isWhole(TestNode node, int regions) throws IOException, InterruptedException {
    List<JsonObject> groups = new JsonObject(page(node, "/cluster")).getJsonArray("groups").stream()
        .map(JsonObject.class::cast).toList();
    return groups.size() > regions && groups.stream().allMatch(group -> group.getJsonArray("members").stream()
        .filter(member -> ((JsonObject) member).getBoolean("votes")).count() == 3);
  }

  private static String page(TestNode node, String path) throws IOException, InterruptedException {
    try (AdminPort admin = new AdminPort(node.adminPort())) {
      return admin.page(path);
    }
  }

  private static void await(String what, Callable<Boolean> reached) throws Exception {
    long untilNanos = System.nanoTime() + PATIENCE_NANOS;
    while (!reached.call()) {
      assertTrue(System.nanoTime() - untilNanos < 0, what);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
    }
  }

  private static String ctl(TestNode node, String... words) {
    StringWriter said = new StringWriter();
    PrintWriter to = new PrintWriter(said, true);
    new CommandLine(new CtlCommand()).setOut(to).setErr(to)
        .execute(Stream.concat(Stream.of(words), Stream.of("--admin", "127.0.0.1:" + node.adminPort()))
            .toArray(String[]::new));
    return said.toString();
  }
}
