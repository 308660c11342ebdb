package io.vertikv.proof.sim.invariant;

import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.ledger.RegionLedger;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.txn.SharedSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A store never forgets the shared settings that it has learned, so it may only learn settings that a region has committed. */
final class KnownSettingsAreCommitted implements Check {
  private record Commit(RegionLedger region, long index) {}

  /** Settings that no replica has applied yet, and how far the regions were committed when a store first knew them. */
  private final Map<SharedSettings, List<Commit>> unproven = new HashMap<>();

  @Override
  public void look(SimCluster cluster) {
    for (SimNode node : cluster.scope().nodes()) {
      if (!node.up()) continue;
      SharedSettings known = node.store().knownSettings();
      if (known.number() != 0 && !cluster.ledger().reference().hasHad(known))
        unproven.computeIfAbsent(known,
            _ -> cluster.ledger().all().stream().map(each -> new Commit(each, each.highest())).toList());
    }
    if (unproven.isEmpty()) return;
    unproven.keySet().removeIf(cluster.ledger().reference()::hasHad);
    unproven.forEach((settings, commits) -> SimViolation.check(
        commits.stream().anyMatch(each -> !each.region.hasBeenApplied(each.index)),
        "a store has learned shared settings of number %s before any region committed them", settings.number()));
  }
}
