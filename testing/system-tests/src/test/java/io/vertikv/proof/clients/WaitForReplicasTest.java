package io.vertikv.proof.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.Shape;
import io.vertikv.tools.Main;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.UnblockType;
import redis.clients.jedis.util.KeyValue;

/** WAIT at all nodes of a cluster of three, while one of them is away. */
@Timeout(240)
@Tag("slow")
class WaitForReplicasTest {
  private static final int ANSWER_MILLIS = 60_000;
  private static final long LONG_MILLIS = 30_000;
  private static final int KEYS = 40;
  private static final List<String> SETTINGS = List.of("--sync", "interval", "--log-sync-interval", "100ms");
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

  @TempDir
  private Path folder;

  private static Jedis client(ChaosNode node) { return new Jedis("127.0.0.1", node.redisPort(), ANSWER_MILLIS); }

  private static CompletableFuture<Long> writeAndWait(ChaosNode node, String key) {
    CompletableFuture<Long> answer = new CompletableFuture<>();
    Thread.ofVirtual().start(() -> {
      try (Jedis client = client(node)) {
        client.set(key, "x");
        answer.complete(client.waitReplicas(2, 0));
      } catch (RuntimeException failure) {
        answer.completeExceptionally(failure);
      }
    });
    return answer;
  }

  private static void awaitBlocked(ChaosNode node, int count) {
    long untilNanos = System.nanoTime() + PATIENCE_NANOS;
    try (Jedis client = client(node)) {
      while (!client.info("clients").contains("blocked_clients:" + count + "\r\n")) {
        assertTrue(System.nanoTime() - untilNanos < 0, "so many wait: " + count);
        Thread.onSpinWait();
      }
    }
  }

  /** Writes to all regions, one after the other, and waits for all three nodes. */
  private static void writeAllAndWait(ChaosNode node) {
    try (Jedis client = client(node)) {
      for (int i = 0; i < KEYS; i++) client.set("k" + i, "x");
      assertEquals(2, client.waitReplicas(2, LONG_MILLIS), node.name());
      assertEquals(2, client.waitReplicas(2, LONG_MILLIS), "nothing was written since, at " + node.name());
      assertEquals(KeyValue.of(1L, 2L), client.waitAOF(1, 2, LONG_MILLIS), node.name());
    }
  }

  /** With a node away: its time passes, and one other replica has the write. */
  private static void waitInVain(ChaosNode node) {
    try (Jedis client = client(node)) {
      client.set("vain", "x");
      long sinceNanos = System.nanoTime();
      assertEquals(1, client.waitReplicas(1, LONG_MILLIS));
      assertEquals(1, client.waitReplicas(2, 100), node.name());
      long tookMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos);
      assertTrue(tookMillis >= 100, "it has waited for " + tookMillis + " ms");
      assertEquals(KeyValue.of(1L, 1L), client.waitAOF(1, 1, LONG_MILLIS));
    }
  }

  @Test
  void itWaitsUntilSoManyOthersHaveWhatWasWritten() throws Exception {
    try (ChaosCluster cluster = ChaosCluster.of(Shape.BARE, 3, Main.class, folder, SETTINGS)) {
      cluster.start();
      cluster.spreadLeaders();
      for (ChaosNode node : cluster.nodes()) writeAllAndWait(node);
      ChaosNode away = cluster.node((cluster.awaitLeader() + 1) % 3);
      List<ChaosNode> left = cluster.nodes().stream().filter(node -> node != away).toList();
      away.stop();
      left.forEach(WaitForReplicasTest::waitInVain);
      List<CompletableFuture<Long>> answers = left.stream().map(node -> writeAndWait(node, node.name())).toList();
      for (ChaosNode node : left) awaitBlocked(node, 1);
      unblock(left.getFirst());
      answers.forEach(answer -> assertFalse(answer.isDone(), "two others have it, and one of them is away"));
      cluster.split(4);
      away.start();
      away.awaitReady();
      for (CompletableFuture<Long> answer : answers) assertEquals(2, answer.get(60, TimeUnit.SECONDS));
      for (ChaosNode node : cluster.nodes()) writeAllAndWait(node);
    }
  }

  private static void unblock(ChaosNode node) throws Exception {
    try (Jedis waits = client(node); Jedis other = client(node)) {
      long id = waits.clientId();
      waits.set("unblocked", "x");
      CompletableFuture<Long> answer = CompletableFuture.supplyAsync(() -> waits.waitReplicas(2, 0));
      awaitBlocked(node, 2);
      assertEquals(1, other.clientUnblock(id, UnblockType.TIMEOUT));
      assertEquals(1, answer.get(60, TimeUnit.SECONDS));
    }
  }
}
