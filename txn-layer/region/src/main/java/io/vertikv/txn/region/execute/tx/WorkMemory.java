package io.vertikv.txn.region.execute.tx;

import io.vertikv.txn.Tx;
import io.vertikv.txn.named.LockQuota;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.batch.HeapBytes;
import io.vertikv.txn.region.role.OperationTrait;

/**
 * What one running operation of a client holds of the {@link WorkBudget}. It is counted while it grows: a limit that is checked at the end
 * comes too late. The whole operation is refused, so that no block and no script is done in part. For the thread that runs the operation.
 */
public final class WorkMemory {
  /** Ends the operation. */
  public static final class Lacking extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient RegionFailure failure;

    Lacking(RegionFailure failure) {
      super(null, null, false, false);
      this.failure = failure;
    }

    public RegionFailure failure() { return failure; }
  }

  /** So much may be held without asking: only a few threads run operations. */
  private static final long FREE_BYTES = 256 << 10;
  private static final RegionFailure BUSY = new RegionFailure.Busy(
      "Other commands fill the memory for running them (memory.work).");

  private final WorkBudget budget;
  private long heldBytes;
  /** The part that is not written. */
  private long keptBytes;
  private long takenBytes;
  private long askAtBytes = Long.MAX_VALUE;

  public WorkMemory(WorkBudget budget) { this.budget = budget; }

  /**
   * Steps of transactions and background work have no limit here: they are bounded by themselves, and others wait for them.
   *
   * @param tx tells this what it keeps and writes
   */
  public void run(RegionOperation operation, Tx tx) {
    heldBytes = 0;
    keptBytes = 0;
    if (operation.is(OperationTrait.OF_CLIENT)) askAtBytes = FREE_BYTES;
    try {
      operation.run(tx);
    } finally {
      if (takenBytes != 0) budget.giveBack(takenBytes);
      takenBytes = 0;
      askAtBytes = Long.MAX_VALUE;
    }
  }

  public void write(long bytes) {
    heldBytes += HeapBytes.ofArray(bytes);
    if (heldBytes > askAtBytes) ask();
  }

  public void keep(long bytes) {
    keptBytes += HeapBytes.ofArray(bytes);
    write(bytes);
  }

  public void dropKept() {
    heldBytes -= keptBytes;
    keptBytes = 0;
  }

  public long writeBytesMax() { return budget.writeBytesMax(); }

  LockQuota rowLocks() { return budget.rowLocks(); }

  long bytesAtOnceMax() { return budget.bytesAtOnceMax(); }

  private void ask() {
    if (heldBytes > budget.bytesMax()) throw new Lacking(new RegionFailure.TooLarge(heldBytes, budget.bytesMax()));
    boolean fits = budget.take(takenBytes, heldBytes - takenBytes);
    takenBytes = fits ? heldBytes : 0;
    if (!fits) throw new Lacking(BUSY);
    askAtBytes = heldBytes + FREE_BYTES;
  }
}
