package io.vertikv.resp.admin.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.Unpooled;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.cluster.ClusterMap;
import io.vertikv.resp.cluster.ClusterMap.Node;
import io.vertikv.resp.cluster.ClusterMap.Range;
import io.vertikv.resp.cluster.SentinelPorts;
import io.vertikv.resp.cluster.SlotTable;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.resp.script.RespText;
import io.vertikv.resp.server.TestServer;
import io.vertikv.resp.server.Wire;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What clients read of several nodes, seen from the first; and what one node says over a socket. */
class ClusterHandlersTest {
  private static final String A = "a".repeat(40);
  private static final String B = "b".repeat(40);
  private static final String C = "c".repeat(40);
  private static final Node ONE = new Node(1, A, "10.0.0.1", 6379, 6380, 16379, true, 7, 0, 0, SentinelPorts.NONE);
  private static final Node TWO = new Node(2, B, "10.0.0.2", 6379, 6380, 16379, true, 9, 0, 0, SentinelPorts.NONE);
  private static final Node THREE = new Node(3, C, "three.example", 6379, 0, 16379, true, 0, 0, 0, SentinelPorts.NONE);

  private static ClusterMap map(Range... ranges) {
    return new ClusterMap(4, 1, List.of(ONE, TWO, THREE), List.of(ranges));
  }

  private static ClusterMap oneRegion(long leader) {
    return map(new Range(0, 16383, leader, List.of(1L, 2L, 3L).stream().filter(store -> store != leader).toList()));
  }

  private static String shown(RespReply reply, int version) throws IOException {
    ByteBuf bytes = Unpooled.buffer();
    RespEncoder.write(reply, version, bytes);
    return String.join("\n", RespText.read(new ByteBufInputStream(bytes)));
  }

  @Test
  void theLeaderOfTheOnlyRegionIsAMasterAndTheOthersAreItsReplicas() {
    assertEquals(A + " 10.0.0.1:6379@16379 myself,slave " + B + " 0 0 4 connected\n"
        + B + " 10.0.0.2:6379@16379 master - 0 0 4 connected 0-16383\n"
        + C + " three.example:6379@16379,three.example slave " + B + " 0 0 4 connected\n",
        ClusterText.nodes(oneRegion(2), false, ClientView.ANYBODY));
  }

  @Test
  void slotsNameTheLeaderFirst() throws IOException {
    assertEquals("""
        1) 1) (integer) 0
           2) (integer) 16383
           3) 1) "10.0.0.2"
              2) (integer) 6379
              3) "%s"
              4) (empty array)
           4) 1) "10.0.0.1"
              2) (integer) 6379
              3) "%s"
              4) (empty array)
           5) 1) "three.example"
              2) (integer) 6379
              3) "%s"
              4) (empty array)""".formatted(B, A, C),
        shown(ShardReplies.slots(oneRegion(2), false, ClientView.ANYBODY), 2));
    assertTrue(shown(ShardReplies.slots(oneRegion(2), false, ClientView.ANYBODY), 3).contains("4) (empty hash)"));
  }

  @Test
  void whoComesOverTlsIsToldThatPortWhereThereIsOne() throws IOException {
    String slots = shown(ShardReplies.slots(oneRegion(2), true, ClientView.ANYBODY), 2);
    assertEquals(2, slots.split("6380", -1).length - 1, slots);
    assertEquals(1, slots.split("6379", -1).length - 1, slots);
    assertTrue(ClusterText.nodes(oneRegion(2), true, ClientView.ANYBODY).contains(B + " 10.0.0.2:6380@16379 "));
  }

  @Test
  void shardsAreMapsInTheNewerProtocolAndFlatInTheOlder() throws IOException {
    assertEquals("""
        1) 1# "slots" => 1) (integer) 0
              2) (integer) 16383
           2# "nodes" => 1) 1# "id" => "%s"
                 2# "port" => (integer) 6379
                 3# "tls-port" => (integer) 6380
                 4# "ip" => "10.0.0.2"
                 5# "endpoint" => "10.0.0.2"
                 6# "role" => "master"
                 7# "replication-offset" => (integer) 9
                 8# "health" => "online"
              2) 1# "id" => "%s"
                 2# "port" => (integer) 6379
                 3# "tls-port" => (integer) 6380
                 4# "ip" => "10.0.0.1"
                 5# "endpoint" => "10.0.0.1"
                 6# "role" => "replica"
                 7# "replication-offset" => (integer) 7
                 8# "health" => "online"
              3) 1# "id" => "%s"
                 2# "port" => (integer) 6379
                 3# "ip" => "three.example"
                 4# "endpoint" => "three.example"
                 5# "hostname" => "three.example"
                 6# "role" => "replica"
                 7# "replication-offset" => (integer) 0
                 8# "health" => "online\"""".formatted(B, A, C), shown(ShardReplies.shards(oneRegion(2)), 3));
    assertTrue(shown(ShardReplies.shards(oneRegion(2)), 2).startsWith("1) 1) \"slots\"\n   2) 1) (integer) 0\n"));
  }

  @Test
  void whileNoLeaderIsKnownThisNodeStandsForIt() throws IOException {
    ClusterMap map = oneRegion(ClusterMap.NOBODY);
    assertTrue(
        ClusterText.nodes(map, false, ClientView.ANYBODY).contains(" myself,master - 0 0 4 connected 0-16383\n"));
    assertTrue(shown(ShardReplies.slots(map, false, ClientView.ANYBODY), 2).contains("3) 1) \"10.0.0.1\""));
    String info = ClusterText.info(map);
    assertTrue(info.startsWith("cluster_state:fail\r\ncluster_slots_assigned:16384\r\ncluster_slots_ok:0\r\n"), info);
    assertTrue(info.contains("cluster_slots_fail:16384\r\n"), info);
  }

  @Test
  void slotsWithoutALeaderFailTheClusterOnlyForANodeThatIsCutOff() {
    List<Range> ranges = List.of(new Range(0, 99, ClusterMap.NOBODY, List.of()),
        new Range(100, 16383, 1, List.of(2L, 3L)));
    Node silent = new Node(3, C, "10.0.0.3", 6379, 0, 16379, false, 0, 0, 0, SentinelPorts.NONE);
    String info = ClusterText.info(new ClusterMap(4, 1, List.of(ONE, TWO, silent), ranges));
    assertTrue(info.startsWith("cluster_state:ok\r\n") && info.contains("cluster_slots_fail:100\r\n"), info);
    assertTrue(
        ClusterText.info(new ClusterMap(4, 1, List.of(ONE, silent), ranges)).startsWith("cluster_state:fail\r\n"));
  }

  @Test
  void whoIsNotHeardOfIsDoubtedAndNoReplicaToReadFrom() throws IOException {
    Node silent = new Node(3, C, "10.0.0.3", 6379, 0, 16379, false, 0, 0, 0, SentinelPorts.NONE);
    ClusterMap follows = new ClusterMap(4, 1, List.of(ONE, TWO, silent),
        List.of(new Range(0, 16383, 2, List.of(1L, 3L))));
    assertTrue(
        ClusterText.nodes(follows, false, ClientView.ANYBODY).contains(" slave,fail? " + B + " 0 0 4 disconnected\n"));
    assertTrue(!shown(ShardReplies.slots(follows, false, ClientView.ANYBODY), 2).contains("10.0.0.3"));
    assertTrue(shown(ShardReplies.shards(follows), 2).contains("\"fail\""));
    ClusterMap leads = new ClusterMap(4, 1, List.of(ONE, TWO, silent),
        List.of(new Range(0, 16383, 3, List.of(1L, 2L))));
    assertTrue(ClusterText.info(leads).contains("cluster_state:ok\r\n"));
    assertTrue(ClusterText.info(leads).contains("cluster_slots_pfail:16384\r\n"));
    assertTrue(shown(ShardReplies.slots(leads, false, ClientView.ANYBODY), 2).contains("3) 1) \"10.0.0.3\""));
  }

  @Test
  void manyRegionsMakeEveryLeaderAMasterAndGapsAreNotAssigned() {
    ClusterMap map = map(new Range(0, 99, 1, List.of(2L, 3L)), new Range(100, 100, 2, List.of(1L, 3L)),
        new Range(200, 16383, 1, List.of(2L, 3L)));
    String nodes = ClusterText.nodes(map, false, ClientView.ANYBODY);
    assertTrue(nodes.contains(" myself,master - 0 0 4 connected 0-99 200-16383\n"), nodes);
    assertTrue(nodes.contains(" master - 0 0 4 connected 100\n"), nodes);
    assertTrue(nodes.contains(" slave " + A + " 0 0 4 connected\n"), nodes);
    String info = ClusterText.info(map);
    assertTrue(info.startsWith("cluster_state:fail\r\ncluster_slots_assigned:16285\r\ncluster_slots_ok:16285\r\n"),
        info);
    assertTrue(info.contains("cluster_size:2\r\n") && info.contains("cluster_known_nodes:3\r\n"), info);
  }

  /** Each leads a part and follows the others; and a fourth only follows. */
  private static ClusterMap mixed() {
    Node four = new Node(4, "d".repeat(40), "10.0.0.4", 6379, 0, 16379, true, 0, 0, 0, SentinelPorts.NONE);
    return new ClusterMap(4, 1, List.of(ONE, TWO, THREE, four), List.of(new Range(0, 99, 1, List.of(2L, 3L)),
        new Range(100, 199, 2, List.of(1L, 4L)), new Range(200, 16383, 3, List.of(1L, 2L))));
  }

  /** Store 2 leads everything. Store 3 has served longest, after store 4, which is gone. Store 2 has found its port taken. */
  private static ClusterMap withClusterClientPorts() {
    return new ClusterMap(4, 1, List.of(new Node(1, A, "10.0.0.1", 6379, 6380, 16379, true, 0, 5000, 30,
        SentinelPorts.NONE),
        new Node(2, B, "10.0.0.2", 6379, 6380, 16379, true, 0, 0, 40, SentinelPorts.NONE),
        new Node(3, C, "10.0.0.3", 6379, 6380, 16379, true, 0, 5000, 20, SentinelPorts.NONE),
        new Node(4, "d".repeat(40), "10.0.0.4", 6379, 0, 16379, false, 0, 5000, 10, SentinelPorts.NONE)),
        List.of(new Range(0, 16383, 2, List.of(1L, 3L))));
  }

  @Test
  void withPortsForClusterClientsEveryReachableNodeIsAMasterAndTheSeniorComesFirst() {
    ClusterMap map = withClusterClientPorts().shown();
    assertEquals(3, map.senior().store());
    assertEquals(List.of(A + " 10.0.0.1:11379@16379 myself,master - 0 0 4 connected 1",
        B + " 10.0.0.2:6379@16379 master - 0 0 4 connected 2-16383",
        C + " 10.0.0.3:11379@16379 master - 0 0 4 connected 0"),
        ClusterText.nodes(map, false, ClientView.ANYBODY).lines().limit(3).toList());
    assertTrue(ClusterText.nodes(map, true, ClientView.ANYBODY).contains(" 10.0.0.3:11380@"));
    assertTrue(ClusterText.nodes(map, false, ClientView.LETTUCE).contains(" 10.0.0.1:6379@16379 slave " + C));
  }

  /** Stores 1, 2 and 3 have served longest in that order, and each leads a third of the slots. */
  private static ClusterMap thirds(long offset) {
    List<Node> nodes = Stream.of(ONE, TWO, THREE)
        .map(node -> new Node(node.store(), node.id(), node.host(), 6379, 0, 16379, true, offset,
            5000, node.store(), SentinelPorts.NONE))
        .toList();
    return new ClusterMap(4, 1, nodes,
        List.of(new Range(0, 5460, 2, List.of(1L, 3L)), new Range(5461, 10922, 1, List.of(2L, 3L)),
            new Range(10923, 16383, 3, List.of(1L, 2L))));
  }

  /** redis-benchmark 7 uses only the first slot of each line. */
  @Test
  void eachMastersListOfSlotsBeginsWithOneWhoseKeysItLeads() {
    ClusterMap map = thirds(0);
    SlotTable.Editor divided = map.slots().edit();
    divided.set(10923, new SlotTable.Holders(3, List.of(1L, 2L), false));
    String nodes = ClusterText.nodes(new ClusterMap(4, 1, map.nodes(), divided.done()).shown(), false,
        ClientView.ANYBODY);
    assertEquals(List.of("5461-10922 0", "1 3-5460", "10924-16383 2 10923"),
        nodes.lines().map(line -> line.replaceAll(".* connected ", "")).toList());
  }

  @Test
  void repliesAreKeptUntilSomethingChangesThatTheyShow() {
    CachedReplies replies = new CachedReplies();
    ClusterMap map = thirds(0);
    RespReply slots = replies.slots(map, false, ClientView.ANYBODY);
    RespReply nodes = replies.nodes(map, false, ClientView.ANYBODY);
    RespReply shards = replies.shards(map);
    assertSame(shards, replies.shards(new ClusterMap(4, 1, map.nodes(), map.slots())));
    ClusterMap written = new ClusterMap(4, 1, thirds(9).nodes(), map.slots());
    assertSame(slots, replies.slots(written, false, ClientView.ANYBODY));
    assertSame(nodes, replies.nodes(written, false, ClientView.ANYBODY));
    assertNotSame(shards, replies.shards(written));
    assertNotSame(slots,
        replies.slots(new ClusterMap(4, 1, map.nodes(), oneRegion(2).slots()), false, ClientView.ANYBODY));
    assertNotSame(nodes,
        replies.nodes(new ClusterMap(4, 1, map.nodes().subList(0, 2), map.slots()), false, ClientView.ANYBODY));
  }

  @Test
  void slotsAndShardsNameThePortsForClusterClientsAndEachNodeFirstAsAMaster() {
    try (TestServer server = TestServer.in(withClusterClientPorts()); Wire wire = server.connect()) {
      List<String> slots = wire.command("CLUSTER", "SLOTS").replyLines().stream()
          .filter(line -> line.matches(".*(integer|10\\.0).*")).map(line -> line.replaceAll(".* |\"", "")).toList();
      assertEquals(
          "0 0 10.0.0.3 11379 1 1 10.0.0.1 11379 10.0.0.3 11379 2 16383 10.0.0.2 6379 10.0.0.1 11379 10.0.0.3 11379",
          String.join(" ", slots));
      String shards = wire.ask("CLUSTER", "SHARDS");
      assertTrue(shards.contains("(integer) 11379") && shards.contains("(integer) 11380"), shards);
    }
  }

  @Test
  void nodeRedisIsToldOfNoNodeThatIsBothMasterAndReplica() throws IOException {
    String slots = shown(ShardReplies.slots(mixed(), false, ClientView.NODE_REDIS), 2);
    for (String master : List.of("10.0.0.1", "10.0.0.2", "three.example"))
      assertEquals(2, slots.split(master, -1).length, slots);
    assertTrue(slots.contains("4) 1) \"10.0.0.4\""), slots);
  }

  @Test
  void lettuceFindsReplicasOfEveryMasterInTheListOfNodes() {
    String nodes = ClusterText.nodes(mixed(), false, ClientView.LETTUCE);
    assertTrue(nodes.startsWith(ClusterText.nodes(mixed(), false, ClientView.ANYBODY)), nodes);
    List<String> more = nodes.lines().skip(4).toList();
    String ofOne = "a".repeat(20);
    assertEquals(List.of(
        "b".repeat(20) + ofOne + " 10.0.0.2:6379@16379 slave " + A + " 0 0 4 connected",
        "c".repeat(20) + ofOne + " three.example:6379@16379,three.example slave " + A + " 0 0 4 connected",
        ofOne + "b".repeat(20) + " 10.0.0.1:6379@16379 slave " + B + " 0 0 4 connected",
        ofOne + "c".repeat(20) + " 10.0.0.1:6379@16379 slave " + C + " 0 0 4 connected",
        "b".repeat(20) + "c".repeat(20) + " 10.0.0.2:6379@16379 slave " + C + " 0 0 4 connected"), more);
  }

  @Test
  void librariesAreKnownByWhatTheyTellOfThemselves() {
    try (TestServer server = TestServer.in(mixed()); Wire wire = server.connect()) {
      String nodes = wire.ask("CLUSTER", "NODES");
      String slots = wire.ask("CLUSTER", "SLOTS");
      assertEquals("OK", wire.ask("CLIENT", "SETNAME", "lettuce#ClusterTopologyRefresh"));
      assertTrue(wire.ask("CLUSTER", "NODES").length() > nodes.length());
      assertEquals(slots, wire.ask("CLUSTER", "SLOTS"));
      assertEquals("RESET", wire.ask("RESET"));
      assertEquals("OK", wire.ask("CLIENT", "SETINFO", "LIB-NAME", "node-redis(shop)"));
      assertEquals(nodes, wire.ask("CLUSTER", "NODES"));
      assertTrue(wire.ask("CLUSTER", "SLOTS").length() < slots.length());
    }
  }

  /** redis-py asks for the one; others do not SELECT, or refuse commands over slots, where they read the other. */
  @Test
  void aNodeOfAClusterSaysThatItIsOneAndNotThatItsClientsAreBoundToSlots() {
    try (TestServer server = TestServer.in(mixed()); Wire wire = server.connect()) {
      String info = wire.ask("INFO");
      assertTrue(info.contains("cluster_enabled:1") && info.contains("redis_mode:standalone"), info);
      assertTrue(wire.ask("HELLO", "2").contains("\"mode\"\n10) \"standalone\""));
      assertTrue(wire.ask("CONFIG", "GET", "cluster-enabled").endsWith("\"yes\""));
      assertEquals("OK", wire.ask("SELECT", "1"));
    }
  }

  @Test
  void aNodeThatHoldsNothingIsAMasterWithoutSlots() {
    ClusterMap map = map(new Range(0, 16383, 2, List.of(1L)));
    assertTrue(ClusterText.nodes(map, false, ClientView.ANYBODY).endsWith(" master - 0 0 4 connected\n"));
    assertEquals(2, Shard.of(map).size());
  }

  @Test
  void oneNodeTellsOfItselfAndOfItsReplicas() {
    try (TestServer server = TestServer.start(); Wire wire = server.connect()) {
      String id = wire.ask("CLUSTER", "MYID").replace("\"", "");
      assertEquals("(empty array)", wire.ask("CLUSTER", "REPLICAS", id));
      assertEquals("(empty array)", wire.ask("CLUSTER", "SLAVES", id));
      assertEquals("(integer) 0", wire.ask("CLUSTER", "COUNT-FAILURE-REPORTS", id));
      assertEquals("\"" + id + " 127.0.0.1:6379@16379 myself,master - 0 0 3 connected 0-16383\\n\"",
          wire.ask("CLUSTER", "NODES"));
    }
  }

  @Test
  void inClusterModeTheServerSaysSo() {
    RespConfig d = TestServer.config();
    RespConfig config = new RespConfig(d.host(), d.port(), d.backlog(), d.databases(), d.password(), d.idleSeconds(),
        d.drainMillis(), d.slowMicros(), d.limits(), true, d.keepAliveSeconds());
    try (TestServer server = TestServer.start(config, 0, 1);
        Wire wire = server.connect()) {
      assertTrue(wire.ask("INFO", "cluster").contains("cluster_enabled:1"));
      assertTrue(wire.ask("INFO", "server").contains("redis_mode:cluster"));
      assertTrue(wire.ask("HELLO", "2").contains("\"mode\"\n10) \"cluster\""));
      assertTrue(wire.ask("CONFIG", "GET", "cluster-enabled").endsWith("\"yes\""));
      assertEquals("OK", wire.ask("SELECT", "1"));
    }
  }
}
