package io.vertikv.proof.chaos;

import static io.vertikv.proof.chaos.merge.PlacementRequests.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.tools.Main;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes, and one slot that has replicas on only two of them. */
@Tag("slow")
class LostRegionTest {
  private static final int PATIENCE_MILLIS = 60_000;

  @Test
  @Timeout(600)
  void aRegionWithoutAMajorityFailsOnlyItsKeys(@TempDir Path folder) throws Exception {
    try (ChaosCluster cluster = ChaosCluster.of(Shape.ONE_REGION, 3, Main.class, folder,
        List.of("--region-leader-wait", "6s"))) {
      for (ChaosNode node : cluster.nodes()) node.configure("--store-labels", "zone=z" + node.index());
      cluster.start();
      ChaosNode survivor = cluster.node(1);
      try (AdminPort admin = survivor.admin()) {
        admin.change("config?replica-removal-delay-millis=0");
        admin.change("rules/put?name=pair&tag=lost&replicas=2&on=zone%21%3Dz0&force=true");
        await("the slot has two replicas", () -> admin.page("/placement/rules").contains("\"met\""));
        cluster.node(2).kill();
        await("the metric counts the region", () -> admin.figure("vertikv_regions_leaderless") == 1);

        try (RespWire client = cluster.login().connect(survivor.redisPort(), PATIENCE_MILLIS)) {
          // The command waits for longer than readiness bears a fault.
          await("the key fails", () -> client.ask("GET", "{lost}") instanceof WireReply.Failure);
          await("other keys are served", () -> !(client.ask("SET", "other", "1") instanceof WireReply.Failure));
          assertTrue(admin.isReady(), admin.page("/readyz"));
          assertTrue(admin.page("/readyz").contains("whose keys are not served"));
          for (String command : List.of("HELLO 2", "CLUSTER SLOTS", "CONFIG GET maxmemory", "ACL WHOAMI",
              "ACL SETUSER other",
              "SCRIPT LOAD return", "EVAL return 1 other"))
            assertFalse(client.ask(command.split(" ")) instanceof WireReply.Failure, command);
          assertTrue(client.ask("CLUSTER", "INFO").toString().contains("cluster_state:ok"));
        }
        await("the diagnosis names the region", () -> admin.page("/console/api/overview").contains("no-quorum"));
        assertEquals(1, admin.figure("vertikv_ready"));
      }
    }
  }
}
