package io.vertikv.proof.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three node processes with single links cut. */
@Timeout(600)
@Tag("slow")
class CutLinkTest {

  private static final String LINK_DOWN = "vertikv_store_condition{condition=\"link-down\"}";
  private static final int KEYS = 48;
  private static final int PATIENCE_MILLIS = 90_000;
  private static final long POLL_NANOS = 50_000_000;
  /** Each waits in another place when its node is cut off. */
  private static final List<String> NEED_THE_CLUSTER = List.of("GET k1", "MGET k1 k2 k3", "MSET k1 a k2 b k3 c",
      "BEGIN READONLY", "BEGIN SNAPSHOT", "DBSIZE", "SCAN 0", "RETENTION LIST", "ACL SETUSER other");

  @TempDir
  private Path folder;
  private ChaosCluster cluster;

  @Test
  void everyNodeServesAllKeysUntilItIsCutOffFromAllOthers() throws Exception {
    try (ChaosCluster started = ChaosCluster.of(3, Main.class, folder, List.of())) {
      cluster = started;
      cluster.start();
      int placement = placementLeader();
      ChaosNode second = cluster.node((placement + 1) % 3);
      ChaosNode third = cluster.node((placement + 2) % 3);

      cluster.links().cutBetween(placement, second.index());
      allServe("first", cluster.node(placement), second);
      cluster.links().heal();
      for (ChaosNode node : cluster.nodes()) await("the link is back", () -> figure(node, LINK_DOWN) == 0);

      cluster.links().cut(second.index(), third.index());
      allServe("second", second, third);

      cluster.links().cutBetween(placement, second.index());
      await("a node without links names no master", () -> master(second) instanceof WireReply.Nil);
      refusesCommands(second);
      String info = WireReply.text(ask(second, "INFO"));
      assertTrue(info.contains("vertikv_keyspace_estimated:1\r\ndb0:keys="), info);
      await("it is not ready", () -> !isReady(second));
      await("and reports no relay", () -> figure(second, LINK_DOWN) == 0);
    }
  }

  private void allServe(String value, ChaosNode one, ChaosNode other) throws Exception {
    for (ChaosNode node : cluster.nodes()) servesAllKeys(node, value + node.index());
    for (ChaosNode end : List.of(one, other)) await("the link is reported", () -> figure(end, LINK_DOWN) == 1);
    for (ChaosNode node : cluster.nodes()) {
      await("all leaders are known", () -> figure(node, "vertikv_regions_leaderless") == 0 && isReady(node));
      await("no node is down", () -> !ask(node, "SENTINEL", "REPLICAS", "mymaster").toString().contains("s_down"));
    }
    await("all name one master", this::agreeOnMaster);
    try (RespWire subscriber = connect(one)) {
      subscriber.ask("SUBSCRIBE", value);
      FutureTask<WireReply> message = new FutureTask<>(subscriber::read);
      Thread.ofVirtual().start(message);
      await("a message arrives", () -> {
        ask(other, "PUBLISH", value, "news");
        return message.isDone();
      });
      assertTrue(message.get().toString().contains("news"));
    }
  }

  private void servesAllKeys(ChaosNode node, String value) throws Exception {
    try (RespWire client = connect(node)) {
      for (int i = 0; i < KEYS; i++) succeed(client, "SET", value + i, value);
      succeed(client, "MSET", "a", value, "b", value, "c", value, "d", value);
      succeed(client, "BEGIN", "READONLY");
      succeed(client, "ROLLBACK");
      succeed(client, "READONLY");
      for (int i = 0; i < KEYS; i++) assertEquals(new WireReply.Text(value), succeed(client, "GET", value + i));
    }
  }

  private void refusesCommands(ChaosNode node) throws IOException {
    List<RespWire> clients = new ArrayList<>();
    try {
      for (String command : NEED_THE_CLUSTER) {
        clients.add(connect(node));
        clients.getLast().write(List.of(command.split(" ")));
        clients.getLast().flush();
      }
      for (int i = 0; i < clients.size(); i++) {
        WireReply reply = clients.get(i).read();
        assertTrue(isTemporary(reply), NEED_THE_CLUSTER.get(i) + ": " + reply);
      }
    } finally {
      for (RespWire client : clients) client.close();
    }
  }

  private static WireReply succeed(RespWire client, String... command) throws Exception {
    WireReply[] reply = new WireReply[1];
    await(String.join(" ", command), () -> {
      reply[0] = client.ask(command);
      return !isTemporary(reply[0]);
    });
    assertFalse(reply[0] instanceof WireReply.Failure, command[0] + ": " + reply[0]);
    return reply[0];
  }

  private static boolean isTemporary(WireReply reply) {
    return reply instanceof WireReply.Failure(String text) && text.matches("(TRYAGAIN|UNKNOWN) .*");
  }

  private boolean agreeOnMaster() throws IOException {
    Set<WireReply> masters = new HashSet<>();
    for (ChaosNode node : cluster.nodes()) masters.add(master(node));
    return masters.size() == 1 && masters.iterator().next() instanceof WireReply.Items;
  }

  private WireReply master(ChaosNode node) throws IOException {
    return ask(node, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster");
  }

  /** Only the placement leader has the metrics of the cluster. */
  private int placementLeader() throws Exception {
    int[] asked = {0};
    await("a placement leader", () -> figure(cluster.node(++asked[0] % 3), "vertikv_placement_regions") > 0);
    return asked[0] % 3;
  }

  private RespWire connect(ChaosNode node) throws IOException {
    return cluster.login().connect(node.redisPort(), PATIENCE_MILLIS);
  }

  private WireReply ask(ChaosNode node, String... command) throws IOException {
    try (RespWire client = connect(node)) {
      return client.ask(command);
    }
  }

  private static double figure(ChaosNode node, String name) throws IOException, InterruptedException {
    try (AdminPort admin = node.admin()) {
      return admin.figure(name);
    }
  }

  private static boolean isReady(ChaosNode node) throws IOException, InterruptedException {
    try (AdminPort admin = node.admin()) {
      return admin.isReady();
    }
  }

  private static void await(String what, Callable<Boolean> condition) throws Exception {
    long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS);
    while (!condition.call()) {
      assertTrue(System.nanoTime() - deadlineNanos < 0, what);
      LockSupport.parkNanos(POLL_NANOS);
    }
  }
}
