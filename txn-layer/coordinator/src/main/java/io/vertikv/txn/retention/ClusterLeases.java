package io.vertikv.txn.retention;

import java.util.function.Consumer;

/** How a front end runs commands on the cluster's record of leases. Any thread; no method blocks. */
public interface ClusterLeases {
  /** What has become of a command. */
  sealed interface Outcome {}

  /** @param allStoresKnow every store has confirmed the record of the answer; always false for a read */
  record Answered(LeaseAnswer answer, boolean allStoresKnow) implements Outcome {}

  /** The command may still take effect. */
  record Unanswered(String reason) implements Outcome {}

  /** False while, as far as this node knows, the cluster's version is too old for the record. */
  boolean isSupported();

  /** {@link io.vertikv.txn.lease.LeaseRecord#releasedTs} of this store's copy. */
  long releasedTs();

  /** @param done is called once, on any thread */
  void run(LeaseCommand command, Consumer<Outcome> done);
}
