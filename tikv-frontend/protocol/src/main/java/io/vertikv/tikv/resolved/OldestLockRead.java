package io.vertikv.tikv.resolved;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.tikv.mvcc.KeyLock;
import io.vertikv.tikv.mvcc.TxnRows;
import io.vertikv.tikv.percolator.LockScan;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Tx;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertikv.txn.fence.WriteFence;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import java.util.function.Consumer;

/**
 * Finds the newest timestamp at which a read passes all locks of one region. As an operation, it ends only when the rows that it has seen are
 * committed and its leader is confirmed. So it misses no lock whose removal is lost in a failover.
 */
final class OldestLockRead implements RegionOperation {
  /** The rows of all keys. */
  static final KeyRange ROWS = TxnRows.KEYS.range(new byte[0], new byte[0]);

  /**
   * @param rows       the region's part of {@link #ROWS}
   * @param passableTs {@link Long#MAX_VALUE}: no lock stops a read
   */
  record Finding(KeyRange rows, long passableTs) {}

  private final long knownTs;
  private final Consumer<Finding> done;
  private Finding found;

  /**
   * @param knownTs a timestamp that is resolved already
   * @param done    gets null if the region could not answer
   */
  OldestLockRead(long knownTs, Consumer<Finding> done) {
    this.knownTs = knownTs;
    this.done = done;
  }

  @Override
  public Mode mode() { return Mode.READ; }

  @Override
  public void keys(Consumer<byte[]> each) {}

  @Override
  public void run(Tx tx) {
    // A worker has a snapshot, in which no reminder is being moved.
    tx.execution().takeTime();
    KeyRange rows = ROWS.intersect(tx.region().range());
    found = rows.isEmpty() ? null : new Finding(rows, receivesCopies(tx) ? 0 : passableTs(tx, rows));
  }

  /** A standby and a restore write versions with the timestamps of another cluster, so no timestamp is resolved there. */
  private static boolean receivesCopies(Tx tx) {
    IncompleteCopy copy = IncompleteCopy.of(tx.region().settings());
    return !WriteFence.admits(tx, WriteFence.CLIENTS) || (copy != null && copy.affectsAllKeySpaces());
  }

  /** The search ends at a lock that allows no progress, so the locks of a large transaction are not read for each survey. */
  private long passableTs(Tx tx, KeyRange rows) {
    long leastTs = Long.MAX_VALUE;
    try (Cursor listed = LockScan.listed(tx, rows)) {
      while (leastTs > knownTs && listed.next()) {
        byte[] row = listed.key();
        if (!rows.contains(row)) break;
        KeyLock lock = KeyLock.decode(tx.get(row));
        if (lock != null) leastTs = Math.min(leastTs, lock.passableTs());
      }
    }
    return leastTs;
  }

  @Override
  public void completed() { done.accept(found); }

  /** The survey notices that the region is missing, and asks again. */
  @Override
  public void failed(RegionFailure failure) {
    done.accept(null);
  }
}
