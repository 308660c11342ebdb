package io.vertikv.proof.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.cluster.TableDamage;
import io.vertikv.proof.run.NodeProcess;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.tools.Main;
import io.vertikv.tools.ctl.CtlCommand;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A byte changes in a table file that all regions of a real node share. */
@Tag("slow")
class ConsistencyCheckTest {
  private static final Shape SHAPE = Shape.OPEN.withRegions(8);
  private static final int KEYS = 400;
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(180);
  /** The engine cannot compress it, so the rows fill the largest table. */
  private static final String PADDING = new Random(1).ints(8_000, 'A', 'z').mapToObj(Character::toString)
      .collect(Collectors.joining());

  @TempDir
  private Path folder;

  private record Said(int code, String out, String err) {}

  @Test
  @Timeout(600)
  void inAClusterItIsFoundAndRepairedInTheBackground() throws Exception {
    try (ChaosCluster cluster = ChaosCluster.of(SHAPE, 3, Main.class, folder, List.of("--check-interval", "2s"))) {
      cluster.start();
      ChaosNode victim = cluster.node(2);
      write(cluster.node(0));
      await(victim, "all replicas are equal", () -> check(cluster.node(0).adminPort()).code == 0);
      victim.stop();
      victim.start();
      victim.awaitReady();
      awaitLastingTables(victim.data(), victim.adminPort());

      Path table = TableDamage.flipByte(victim.data());
      await(victim, table + " is discarded", () -> !Files.exists(table));
      await(victim, "all regions have three equal replicas", () -> {
        Said said = check(victim.adminPort());
        return said.code == 0 && said.out.lines().skip(1).allMatch(line -> line.contains("equal   3 replicas"));
      });
      assertTrue(Files.readString(victim.output()).contains("damaged table " + table.getFileName() + " is discarded"));
      for (ChaosNode sound : cluster.nodes().subList(0, 2))
        assertFalse(Files.readString(sound.output()).contains("is broken here"));
      try (RespWire wire = victim.connect()) {
        for (int i = 0; i < KEYS; i++) assertEquals(new WireReply.Text(PADDING + i), ask(wire, "GET", "key:" + i));
      }
    }
  }

  @Test
  @Timeout(300)
  void aReplicaWithADamagedBlobFileIsRebuiltAndItsNodeGoesOn() throws Exception {
    try (ChaosCluster cluster = ChaosCluster.of(Shape.BARE, 3, Main.class, folder,
        List.of("--check-interval", "3s", "--engine-blobs-from", "0"))) {
      cluster.start();
      ChaosNode victim = cluster.node(2);
      write(cluster.node(0));
      await(victim, "all replicas are equal", () -> check(cluster.node(0).adminPort()).code == 0);
      victim.stop();
      Path blobs = TableDamage.flipByteOfValue(victim.data());
      victim.start();
      victim.awaitReady();

      await(victim, blobs + " is freed", () -> !Files.exists(blobs));
      await(victim, "the region has three equal replicas",
          () -> check(victim.adminPort()).out.contains("equal   3 replicas"));
      assertTrue(Files.readString(victim.output()).contains("which was broken, is deleted here"));
      assertTrue(victim.isUp());
    }
  }

  @Test
  @Timeout(300)
  void aSingleNodeReportsItAndGoesOn() throws Exception {
    Path data = folder.resolve("data");
    Path log = folder.resolve("node.log");
    try (NodeProcess node = NodeProcess.start(SHAPE, List.of(), data, log, List.of());
        RespWire wire = SHAPE.login().connect(node.awaitPort())) {
      write(wire);
      assertEquals(0, node.terminate());
    }
    try (NodeProcess node = NodeProcess.launch(Main.class, data, log, SHAPE.flags(List.of()));
        RespWire wire = SHAPE.login().connect(node.awaitPort());
        AdminPort admin = new AdminPort(node.adminPort())) {
      awaitLastingTables(data, node.adminPort());
      assertEquals(1, check(node.adminPort(), "--region", "999999").code);

      Path table = TableDamage.flipByte(data);
      Said said = check(node.adminPort(), "--json");
      JsonArray regions = new JsonObject(said.out).getJsonArray("regions");
      assertEquals(SHAPE.regions(), regions.size());
      assertEquals(1, said.code);
      assertTrue(said.err.contains(": faulty") && said.out.contains(table.getFileName().toString()), said::toString);
      await("the condition is exported",
          () -> admin.page("/metrics").lines().anyMatch(line -> line.matches(".*replicas-differ.* 1(\\.0)?")));
      assertEquals(new WireReply.Text("OK"), ask(wire, "SET", "after", "the check"));
      assertEquals(0, node.terminate());
    }
  }

  /**
   * The engine rewrites the tables of a clean stop when the first snapshot is released, and a compaction that meets the
   * damage before the check does ends the node.
   */
  private static void awaitLastingTables(Path data, int adminPort) throws Exception {
    await("all regions are checked", () -> check(adminPort).code == 0);
    await("the tables outlast a check", () -> {
      Set<Path> before = TableDamage.tables(data);
      return check(adminPort).code == 0 && before.equals(TableDamage.tables(data));
    });
  }

  private static void write(ChaosNode node) throws IOException {
    try (RespWire wire = node.connect()) {
      write(wire);
    }
  }

  private static void write(RespWire wire) throws IOException {
    for (int i = 0; i < KEYS; i++) assertEquals(new WireReply.Text("OK"), ask(wire, "SET", "key:" + i, PADDING + i));
  }

  /** Repeats the command while there is no leader. */
  private static WireReply ask(RespWire wire, String... command) throws IOException {
    WireReply reply = wire.ask(command);
    while (reply instanceof WireReply.Failure(String text) && text.matches("(TRYAGAIN|UNKNOWN).*"))
      reply = wire.ask(command);
    return reply;
  }

  private static Said check(int adminPort, String... options) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code = new CommandLine(new CtlCommand()).setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true))
        .execute(Stream.concat(Stream.of("check", "--admin", "127.0.0.1:" + adminPort), Stream.of(options))
            .toArray(String[]::new));
    return new Said(code, out.toString(), err.toString());
  }

  private static void await(ChaosNode running, String what, Callable<Boolean> condition) throws Exception {
    await(what, () -> {
      assertTrue(running.isUp(), "the node has ended");
      return condition.call();
    });
  }

  private static void await(String what, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + PATIENCE_NANOS;
    while (!condition.call()) {
      assertTrue(System.nanoTime() < deadline, "timed out before " + what);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
    }
  }
}
