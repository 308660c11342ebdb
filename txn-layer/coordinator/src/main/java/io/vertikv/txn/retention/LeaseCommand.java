package io.vertikv.txn.retention;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;

/** What the placement leader is asked to do with the record of leases. A command may be sent again, and has its effect only once. */
public sealed interface LeaseCommand {
  /** @param lease its timestamp is a fresh one, which identifies the command; its time counts from when the leader runs that */
  record Create(RetentionLease lease) implements LeaseCommand {}

  /** @param ts what is older is released; 0: nothing */
  record Renew(Bytes name, long ts) implements LeaseCommand {}

  /** @param issuedTs a fresh timestamp, which identifies the command. A delayed command leaves a lease alone that is newer. */
  record Drop(Bytes name, long issuedTs) implements LeaseCommand {}

  /** Creates the record from the sealed leases of the first region, unless it exists. */
  record Adopt(RetentionLeases leases) implements LeaseCommand {}

  /**
   * Asks for the record. The leader takes a timestamp only if it must, because that keeps the placement group awake.
   *
   * @param asOfTs the answer should be at least so recent
   */
  record Read(long asOfTs) implements LeaseCommand {
    /** The read whose answer has every change that was acknowledged before. */
    public static final Read LATEST = new Read(Long.MAX_VALUE);
  }
}
