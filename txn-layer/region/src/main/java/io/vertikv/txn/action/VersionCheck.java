package io.vertikv.txn.action;

import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Version;
import java.util.List;

/**
 * Compares a region's units with how a {@link Prewrite} expects them.
 *
 * @param snapshotTs at which they were read; 0: they were read as of now
 */
record VersionCheck(Tx tx, List<byte[]> predecessors, long snapshotTs) {
  boolean isAsExpected(byte[] unit, Prewrite.Expected then) {
    if (!then.read()) return true;
    // The values of all units together may not fit into memory.
    long evictedTs = LeaderDuties.of(tx).evictedVersion(unit);
    boolean there = evictedTs != 0 || tx.get(unit) != null;
    if (there != then.there()) return false;
    if (then.kind() == Prewrite.Expected.Kind.WRITTEN_BY_PREDECESSOR)
      return isWrittenBy(unit, predecessors.get((int) then.commitTs()));
    if (there) return (evictedTs != 0 ? evictedTs : tx.version(unit).commitTs()) == then.commitTs();
    if (then.kind() == Prewrite.Expected.Kind.STAYED_ABSENT)
      return tx.execution().stayedAbsent(List.of(unit), new long[]{then.commitTs()});
    // Any other absent unit has no version. If it came and went since the snapshot, another transaction has written it first.
    return snapshotTs == 0 || !LeaderDuties.of(tx).mayHaveDeleted(unit, snapshotTs);
  }

  /** No later write shares the batch of a commit, so its record and its writes have a version that no other write of the unit has. */
  private boolean isWrittenBy(byte[] unit, byte[] predecessor) {
    TransactionRecord committed = TransactionRecord.find(tx, predecessor);
    if (committed == null || !committed.isAsCommitted()) return false;
    Version version = tx.version(unit);
    Version ofCommit = tx.version(predecessor);
    if (version.commitTs() == Version.UNDECIDED) return version.equals(ofCommit);
    return version.commitTs() == ofCommit.commitTs() || version.commitTs() == committed.commitTs();
  }
}
