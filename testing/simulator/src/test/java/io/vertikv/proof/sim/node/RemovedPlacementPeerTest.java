package io.vertikv.proof.sim.node;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.vertikv.placement.tso.PlacementState;
import io.vertikv.proof.sim.QuietCluster;
import io.vertikv.server.core.StoreGroups;
import io.vertikv.store.engine.ReadTier;
import java.util.List;
import org.junit.jupiter.api.Test;

class RemovedPlacementPeerTest {
  private static long appliedIndex(SimStore store) { return PlacementState.read(store.held(), ReadTier.DISK).index(); }

  @Test
  void itsStateAndItsLogAreDeletedOnceTheDiskHasRoom() {
    try (QuietCluster quiet = new QuietCluster(1)) {
      List<SimStore> stores = quiet.cluster().nodes().stream().map(SimNode::store).toList();
      SimStore leader = stores.stream().filter(each -> each.replicas().oracle().group().leads()).findAny()
          .orElseThrow();
      SimStore removed = stores.stream().filter(each -> each.id() != leader.id()).findAny().orElseThrow();
      leader.loop().execute(() -> leader.replicas().oracle().members().remove(removed.id()));
      quiet.runUntil(() -> removed.replicas().oracle().group().isRetired());
      removed.engine().full(true);
      quiet.pass(3_000);
      assertNotEquals(0, appliedIndex(removed));
      removed.engine().full(false);
      quiet.runUntil(
          () -> appliedIndex(removed) == 0 && removed.log().group(StoreGroups.PLACEMENT_GROUP).lastIndex() == 0);
    }
  }
}
