package io.vertikv.proof.sim.workload;

import io.vertikv.proof.sim.ledger.ReferenceStore;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.txn.lease.LeaseRecord;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds a lease that is left: in the newest record that a replica of the placement group has had, or else in the regions. */
final class LeftLeases implements Supplier<Optional<String>> {
  private final SimCluster cluster;
  private final ReferenceStore reference;
  private LeaseRecord newest = LeaseRecord.NONE;

  LeftLeases(SimCluster cluster, ReferenceStore reference) {
    this.cluster = cluster;
    this.reference = reference;
  }

  @Override
  public Optional<String> get() {
    for (SimNode node : cluster.nodes()) {
      if (!node.up() || node.store().replicas().oracle() == null) continue;
      LeaseRecord record = LeaseRecord.of(node.store().replicas().oracle().oracle().leases().stored());
      if (record.changedTs() > newest.changedTs()) newest = record;
    }
    // A region's own lease that has lapsed holds nothing, and stays in its state until the next change of its leases.
    if (!newest.exists()) return reference.anyLease(earliestMillis());
    return newest.leases().all().stream().findFirst()
        .map(lease -> new String(lease.name().array(), StandardCharsets.ISO_8859_1));
  }

  private long earliestMillis() {
    return cluster.nodes().stream().filter(SimNode::up).mapToLong(node -> node.store().loop().wallMillis()).min()
        .orElse(0);
  }
}
