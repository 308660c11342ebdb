package io.vertikv.txn.retention;

import io.vertikv.txn.lease.DatedLeases;

/**
 * The placement leader's answer to a {@link LeaseCommand}.
 *
 * @param leases    the record after the command
 * @param nowMillis the time of the leader, by which leases lapse
 */
public record LeaseAnswer(Verdict verdict, DatedLeases leases, long nowMillis) {
  /** The order is on the wire. */
  public enum Verdict {
    DONE, NO_SUCH_LEASE, NAME_TAKEN, TOO_MANY,
    /** The regions still have their own leases, which must be {@linkplain LeaseCommand.Adopt adopted} first. */
    NO_RECORD
  }
}
