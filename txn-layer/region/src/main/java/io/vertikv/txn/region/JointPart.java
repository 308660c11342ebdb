package io.vertikv.txn.region;

import io.vertikv.txn.action.TransactionRecord;

/**
 * One region's part in a replicated joint commit, as that region's leader sees the commit. The leader calls the methods on its loop. See "The joint
 * commit" in docs/internals/protocol.md.
 *
 * <pre>
 *   proposed ─► logged ─┬─ all parts are logged ─► confirmed ─► closed ─► forgotten
 *                       └─ the commit is given up ─► in doubt: the region begins a new term, and the part becomes a prepared record
 * </pre>
 */
public interface JointPart {
  /** Where the region keeps the transaction's record, if it comes to need one. */
  byte[] recordKey();

  /** As a prewrite would have stored it. Only until the part is proposed. */
  TransactionRecord prepared();

  /** Raft has committed the part's entry. */
  void logged();

  /** The region has lost its leadership, or has waited too long for the other parts. Does nothing once the commit is confirmed. */
  void giveUp();

  /** Raft has committed a later entry of the same term, so no leader of this region will be in doubt. */
  void closed();

  /** True when no other region can need this region's answer any more. */
  boolean mayForget();

  /** Raft has committed the entry in which the region forgets the part. */
  void forgotten();

  /** Makes all regions of the commit close and forget their parts as soon as they may. */
  void hurry();

  boolean isHurried();
}
