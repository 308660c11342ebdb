package io.vertikv.proof.clients;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.resp.script.TcpTarget;
import io.vertikv.store.version.Feature;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Nodes that have just met refuse what older programs would not understand, until each has heard that there are none. */
final class YoungCluster {
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

  private YoungCluster() {}

  static void awaitVersion(ChaosCluster cluster) throws IOException {
    long deadline = System.nanoTime() + PATIENCE_NANOS;
    for (ChaosNode node : cluster.nodes()) {
      try (TcpTarget server = new TcpTarget("127.0.0.1", node.redisPort())) {
        while (!knows(server)) assertTrue(System.nanoTime() < deadline, node.name() + " does not know the others");
      }
    }
  }

  private static boolean knows(TcpTarget server) throws IOException {
    return String.join("\n", server.send(0, List.of("INFO".getBytes(), "server".getBytes())))
        .contains("vertikv_cluster_version:" + Feature.NEWEST);
  }
}
