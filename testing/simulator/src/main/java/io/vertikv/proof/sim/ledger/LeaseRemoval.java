package io.vertikv.proof.sim.ledger;

import io.vertikv.proof.check.online.OnlineWorkload;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.wire.WireReply;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Drops the leases that the consumers have left, also those of a CREATE with unknown outcome, so that all history may go. RETENTION LIST must show
 * each of them first, even if only some regions hold it.
 */
public final class LeaseRemoval implements OnlineWorkload {
  private final Supplier<Optional<String>> anyLease;
  /** The lease that is dropped next. */
  private String name;
  /** The reply of RETENTION LIST since that lease was chosen; null: there is none yet. */
  private WireReply listing;

  /** @param anyLease gives the name of a lease that the cluster has */
  public LeaseRemoval(Supplier<Optional<String>> anyLease) {
    this.anyLease = anyLease;
  }

  @Override
  public int clients() { return 1; }

  @Override
  public Question next(int client, int node, RandomGenerator random) {
    if (listing != null) return drop();
    name = anyLease.get().orElse(null);
    return name == null ? null : new Question(List.of("RETENTION", "LIST"), reply -> listing = reply, _ -> {});
  }

  private Question drop() {
    WireReply listed = listing;
    listing = null;
    return new Question(List.of("RETENTION", "DROP", name), reply -> {
      SimViolation.check(reply instanceof WireReply.Number, "RETENTION DROP was answered %s", reply);
      SimViolation.check(reply.equals(new WireReply.Number(0)) || shows(listed),
          "the cluster had the lease %s, but RETENTION LIST was %s", name, listed);
    }, _ -> {});
  }

  private boolean shows(WireReply listed) {
    return listed instanceof WireReply.Items(List<WireReply> leases) && leases.stream()
        .anyMatch(lease -> ((WireReply.Items) lease).values().get(1).equals(new WireReply.Text(name)));
  }

  @Override
  public void stop() {}

  @Override
  public boolean isOver() { return anyLease.get().isEmpty(); }

  /** A CREATE of unknown outcome may take effect after the last lease was dropped. */
  @Override
  public boolean mayResume() { return true; }

  @Override
  public String summary() { return "a lease is left: " + anyLease.get().orElse("none"); }
}
