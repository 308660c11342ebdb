package io.vertikv.proof.sim.workload;

import io.vertikv.proof.check.online.OnlineWorkload;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.ledger.ReferenceStore;
import io.vertikv.proof.wire.WireReply;
import java.util.List;
import java.util.random.RandomGenerator;

/** Drops the leases that the consumers have left, also those of a CREATE with unknown outcome, so that all history may go. */
final class LeaseRemoval implements OnlineWorkload {
  private final ReferenceStore reference;

  LeaseRemoval(ReferenceStore reference) { this.reference = reference; }

  @Override
  public int clients() { return 1; }

  @Override
  public Question next(int client, int node, RandomGenerator random) {
    return reference.anyLease().map(name -> new Question(List.of("RETENTION", "DROP", name),
        reply -> SimViolation.check(!(reply instanceof WireReply.Failure), "RETENTION DROP was answered %s", reply),
        _ -> {})).orElse(null);
  }

  @Override
  public void stop() {}

  @Override
  public boolean isOver() { return reference.anyLease().isEmpty(); }

  @Override
  public String summary() { return "a lease is left: " + reference.anyLease().orElse("none"); }
}
