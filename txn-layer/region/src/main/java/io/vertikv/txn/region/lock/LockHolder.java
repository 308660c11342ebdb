package io.vertikv.txn.region.lock;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.Participant.LockRank;
import io.vertikv.txn.Participant.Wait;
import io.vertikv.txn.region.wait.ParkedOperation;
import java.util.ArrayList;
import java.util.List;

/** What a transaction has locked in this region, or prepared with one record, and the operations that wait for it. */
final class LockHolder {
  /** Of the transaction, if it has locked; else of its record. */
  final Bytes name;
  /** Where the region remembers it; null: it does not, these are locks. */
  final byte[] record;
  /** It may yet change what it holds. */
  boolean prepared;
  /** Its commit will get a greater timestamp. */
  long aboveTs;
  /** Since when nothing was heard of it. */
  long silentSinceNanos;
  /** For so much longer than others it may be silent. */
  long extraSilenceNanos;
  /** What names its closure of the region, see {@link io.vertikv.txn.LeaderDuties#close}; 0: it has not closed it. */
  long closedSince;
  /** Of one that has locked: for whom it waits itself, as it has told last. */
  List<Wait> waits = List.of();
  /** The error for its waiters, as of its last heartbeat; null: they may wait. */
  String busy;
  LockRank rank = LockRank.ORDINARY;
  /** Rows of its units. */
  final List<LockableKey> rows = new ArrayList<>();
  List<ParkedOperation> waiters = new ArrayList<>(0);

  LockHolder(Bytes name, byte[] record, long nowNanos) {
    this.name = name;
    this.record = record;
    this.silentSinceNanos = nowNanos;
  }

  boolean isRemembered() { return record != null; }
}
