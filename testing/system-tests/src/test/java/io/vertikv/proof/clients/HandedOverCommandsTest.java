package io.vertikv.proof.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.chaos.KeyLeaders;
import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.Shape;
import io.vertikv.store.version.Feature;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.KeyValue;

/** Commands over several regions at a node that leads nothing, in a cluster whose leaders are on one node. */
@Timeout(240)
@Tag("slow")
class HandedOverCommandsTest {
  private static final int REGIONS = 4;
  private static final int ANSWER_MILLIS = 60_000;
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final int LOOK_MILLIS = 50;

  @TempDir
  private Path folder;
  private int writes;

  private ChaosCluster cluster(int version) throws IOException {
    return ChaosCluster.of(Shape.BARE.withRegions(REGIONS), 3, Main.class, folder,
        List.of("--cluster-version-max", Integer.toString(version), "--slowlog-threshold-micros", "0"));
  }

  /** Starts the cluster, and returns when node 0 leads all regions. */
  private static void gather(ChaosCluster cluster, int version) throws IOException, InterruptedException {
    // A new folder would have the newest format, which no setting holds back.
    for (ChaosNode node : cluster.nodes())
      Files.writeString(Files.createDirectories(node.data()).resolve("VERSION"), "vertikv data " + version + "\n");
    cluster.startFounders(version);
    try (AdminPort admin = cluster.node(0).admin()) {
      for (int node = 1; node < 3; node++) admin.change("stores/drain?store=" + cluster.node(node).storeId());
    }
    assertTrue(Poll.until(PATIENCE, LOOK_MILLIS, () -> KeyLeaders.of(cluster.nodes(), REGIONS)
        .filter(leaders -> leaders.ledBy(cluster.node(0)) == REGIONS).isPresent()));
  }

  private static Jedis client(ChaosNode node) { return new Jedis("127.0.0.1", node.redisPort(), ANSWER_MILLIS); }

  private static double handedOver(ChaosNode node) throws IOException, InterruptedException {
    try (AdminPort admin = node.admin()) {
      return admin.figure("vertikv_transactions_handed_over_total");
    }
  }

  /** The tags lie in three regions. The keys are new, because a writer of a contended key is handed over in any version. */
  private boolean handsOver(ChaosNode node, Jedis client) throws IOException, InterruptedException {
    double before = handedOver(node);
    writes++;
    client.mset("{a}" + writes, "1", "{b}" + writes, "1", "{c}" + writes, "1");
    return handedOver(node) > before;
  }

  @Test
  void theClientsNodeCountsLogsAwaitsAndKillsThem() throws Exception {
    try (ChaosCluster cluster = cluster(Feature.NEWEST)) {
      gather(cluster, Feature.NEWEST);
      ChaosNode node = cluster.node(1);
      try (Jedis client = client(node)) {
        assertTrue(Poll.until(PATIENCE, LOOK_MILLIS, () -> handsOver(node, client)));
        client.configResetStat();
        client.slowlogReset();

        assertTrue(handsOver(node, client));
        assertEquals(2, client.waitReplicas(2, ANSWER_MILLIS / 2));
        assertEquals(KeyValue.of(1L, 2L), client.waitAOF(1, 2, ANSWER_MILLIS / 2));
        assertTrue(client.info("commandstats").contains("cmdstat_mset:calls=1,"));
        assertEquals(1, client.slowlogGet().stream().filter(each -> each.getArgs().contains("MSET")).count());
        killEndlessScript(node, client);
      }
    }
  }

  private static void killEndlessScript(ChaosNode node, Jedis killer) throws InterruptedException {
    CompletableFuture<JedisDataException> ended = CompletableFuture.supplyAsync(() -> {
      try (Jedis client = client(node)) {
        return assertThrows(JedisDataException.class, () -> client.eval("while true do end", 2, "a", "b"));
      }
    });
    assertTrue(Poll.until(PATIENCE, LOOK_MILLIS, () -> kills(killer)));
    assertTrue(ended.join().getMessage().contains("killed"), ended.join()::getMessage);
  }

  private static boolean kills(Jedis client) {
    try {
      return client.scriptKill().equals("OK");
    } catch (JedisDataException refused) {
      assertTrue(refused.getMessage().startsWith("NOTBUSY"), refused::getMessage);
      return false;
    }
  }

  @Test
  void theyStayAtTheirNodeDuringAnUpgrade() throws Exception {
    int version = Feature.PIPELINE_HANDOVERS.since() - 1;
    try (ChaosCluster cluster = cluster(version)) {
      gather(cluster, version);
      try (Jedis client = client(cluster.node(1))) {
        // The first commands teach the node where the leaders are.
        for (int i = 0; i < 20; i++) assertFalse(handsOver(cluster.node(1), client));
      }
    }
  }
}
