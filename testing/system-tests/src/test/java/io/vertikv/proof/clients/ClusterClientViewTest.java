package io.vertikv.proof.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lettuce.core.RedisURI;
import io.lettuce.core.ScanArgs;
import io.lettuce.core.ScanIterator;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode;
import io.lettuce.core.cluster.pubsub.RedisClusterPubSubAdapter;
import io.lettuce.core.cluster.pubsub.StatefulRedisClusterPubSubConnection;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.copy.ExactComparison;
import io.vertikv.proof.copy.MoveTrial;
import io.vertikv.proof.run.Shape;
import io.vertikv.server.cluster.ClusterClientPorts;
import io.vertikv.tools.Main;
import io.vertikv.tools.load.ClusterOptions;
import io.vertikv.transfer.copy.RedisServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.params.SetParams;

/** Cluster clients and plain clients of a new cluster with default settings. Lettuce keeps the map from before the regions were split. */
@Tag("slow")
@Timeout(240)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClusterClientViewTest {
  private static final List<String> KEYS = IntStream.range(0, 47).mapToObj(i -> (i < 3 ? "{t}" : "key:") + i).sorted()
      .toList();
  private static final int PATIENCE_SECONDS = 60;

  private ChaosCluster cluster;
  private RedisClusterClient lettuce;
  private RedisAdvancedClusterCommands<String, String> commands;

  @BeforeAll
  @Timeout(240)
  void start(@TempDir Path folder) throws Exception {
    cluster = ChaosCluster.of(Shape.BARE, 3, Main.class, folder, List.of("--sync", "never"));
    cluster.start();
    awaitSameSenior();
    lettuce = RedisClusterClient.create(RedisURI.create("127.0.0.1", cluster.node(0).redisPort()));
    lettuce.setOptions(ClusterClientOptions.builder()
        .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder().disableAllAdaptiveRefreshTriggers().build())
        .build());
    commands = lettuce.connect().sync();
    for (String key : KEYS) commands.set(key, "v");
    cluster.split(8);
  }

  @AfterAll
  void stop() throws IOException {
    if (lettuce != null) lettuce.shutdown(0, PATIENCE_SECONDS, TimeUnit.SECONDS);
    cluster.close();
  }

  private static Jedis plain(ChaosNode node) {
    return new Jedis(new HostAndPort("127.0.0.1", node.redisPort()), DefaultJedisClientConfig.builder()
        .autoNegotiateProtocol(false).socketTimeoutMillis(PATIENCE_SECONDS * 1000).build());
  }

  @Test
  void compareRefusesAPortThatMayHideKeysAndTwoNodesOfOneCluster() {
    assertTrue(compare(clusterClientPort(cluster.node(1))).contains("name the node's ordinary port"));
    assertTrue(compare(cluster.node(1).redisPort()).contains("the same server or cluster"));
  }

  private String compare(int sourcePort) {
    return assertThrows(IllegalArgumentException.class,
        () -> ExactComparison.of(MoveTrial.local(sourcePort), MoveTrial.local(cluster.node(0).redisPort())))
        .getMessage();
  }

  private static int clusterClientPort(ChaosNode node) { return node.redisPort() + ClusterClientPorts.DEFAULT_OFFSET; }

  /** Until all nodes list all three as masters, and the same one for slot 0; returns that one. */
  private ChaosNode awaitSameSenior() throws Exception {
    List<ChaosNode> named = new ArrayList<>();
    await("the same senior at all nodes", () -> {
      named.clear();
      for (ChaosNode asked : cluster.nodes()) try (Jedis jedis = plain(asked)) {
        List<String> masters = jedis.clusterNodes().lines().filter(line -> line.matches(".* connected .+")).toList();
        if (masters.size() < 3) return false;
        for (ChaosNode node : cluster.nodes())
          if (masters.stream()
              .anyMatch(line -> line.matches(".*:" + clusterClientPort(node) + "@.* connected( .+)? 0\\b.*")))
            named.add(node);
      }
      return named.size() == 3 && named.stream().distinct().count() == 1;
    });
    return named.getFirst();
  }

  private static void await(String what, Callable<Boolean> condition) throws Exception {
    long untilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    while (!condition.call()) assertTrue(System.nanoTime() - untilNanos < 0, "timed out waiting for " + what);
  }

  private static List<String> sorted(Iterable<String> keys) {
    List<String> all = new ArrayList<>();
    keys.forEach(all::add);
    return all.stream().sorted().toList();
  }

  private void lettuceSeesEachKeyOnce() {
    assertEquals(KEYS.size(), commands.dbsize());
    assertEquals(KEYS, sorted(commands.keys("*")));
    assertEquals(KEYS, sorted(() -> ScanIterator.scan(commands, ScanArgs.Builder.limit(5))));
  }

  @Test
  void lettuceSeesEachKeyOnceAlsoAfterTheSeniorHasRestarted() throws Exception {
    lettuceSeesEachKeyOnce();
    ChaosNode senior = awaitSameSenior();
    senior.kill();
    senior.start();
    senior.awaitReady();
    await("another senior", () -> awaitSameSenior() != senior);
    lettuceSeesEachKeyOnce();
  }

  @Test
  void jedisSeesEachKeyOnce() {
    HostAndPort seed = new HostAndPort("127.0.0.1", cluster.node(1).redisPort());
    try (redis.clients.jedis.RedisClusterClient jedis = redis.clients.jedis.RedisClusterClient.builder()
        .nodes(Set.of(seed)).clientConfig(ClientLogins.jedisConfig(cluster.login()).build()).build()) {
      assertEquals(KEYS.size(), jedis.dbSize());
      assertEquals(KEYS, sorted(jedis.keys("*")));
      assertEquals(KEYS, sorted(jedis.scanIteration(5, "*").collect(new ArrayList<>())));
      assertEquals(List.of("{t}0", "{t}1", "{t}2"),
          sorted(jedis.scan("0", new ScanParams().match("{t}*").count(10_000)).getResult()));
    }
  }

  @Test
  void plainClientsAndToolsSeeAllKeysAtAnyNode() throws IOException {
    for (ChaosNode node : cluster.nodes()) try (Jedis jedis = plain(node)) {
      assertEquals(KEYS.size(), jedis.dbSize());
      assertEquals(KEYS, sorted(jedis.keys("*")));
      assertFalse(ClusterOptions.isEmpty(new RedisServer("127.0.0.1", clusterClientPort(node), "", "", null)));
    }
  }

  @Test
  void aListenerAtAllMastersHearsEachExpiryOnceAndPlainClientsCountIt() throws Exception {
    String channel = "__keyevent@0__:expired";
    BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    try (StatefulRedisClusterPubSubConnection<String, String> listener = lettuce.connectPubSub();
        Jedis jedis = plain(cluster.node(2))) {
      listener.setNodeMessagePropagation(true);
      listener.addListener(new RedisClusterPubSubAdapter<>() {
        @Override
        public void message(RedisClusterNode node, String from, String message) { heard.add(message); }
      });
      listener.sync().upstream().commands().subscribe(channel, "end");
      await("the count of all nodes", () -> jedis.pubsubNumSub("end").get("end") == 3);
      jedis.configSet("notify-keyspace-events", "Ex");
      List<String> keys = List.of("a", "b", "c");
      for (String key : keys) jedis.set(key, "v", SetParams.setParams().px(1));
      List<String> messages = new ArrayList<>();
      while (!messages.containsAll(keys)) messages.add(next(heard));
      // Further messages to all masters give duplicates the time to arrive.
      for (ChaosNode node : cluster.nodes()) try (Jedis other = plain(node)) {
        await("the count at " + node.name(), () -> other.pubsubNumSub("end").get("end") == 3);
        assertEquals(3L, other.eval("return redis.call('PUBLISH', 'end', 'end')"));
      }
      while (messages.stream().filter("end"::equals).count() < 9) messages.add(next(heard));
      messages.removeIf("end"::equals);
      assertEquals(keys, sorted(messages));
    }
  }

  private static String next(BlockingQueue<String> heard) throws InterruptedException {
    String message = heard.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
    assertTrue(message != null, "nothing is heard");
    return message;
  }
}
