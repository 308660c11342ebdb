package io.vertikv.txn.region.execute;

import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.OutcomeNotifier;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionTraffic;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.EntryLimit;
import io.vertikv.txn.region.execute.tx.RegionTx;
import io.vertikv.txn.region.execute.tx.WorkMemory;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.region.wait.Waiters;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes an operation that has run to its end on the region's transaction. Either undoes and refuses the operation, or makes it wait for the commit of the
 * batches that it has touched (R2). Belongs to the region's loop.
 */
final class OperationFinisher {
  private static final Logger LOG = LoggerFactory.getLogger(OperationFinisher.class);

  /** The parts of the region that learn of an accepted operation. */
  record Listeners(Deduplicator requests, AfterCommitQueue afterCommit, RegionTraffic traffic, RegionJournal journal,
      Waiters waiters, ParkedOperations parking) {}

  private final Loop loop;
  private final OutcomeNotifier outcomes;
  private final CommittedChanges changes;
  private final EntryLimit limit;
  private final WorkMemory memory;
  private final RegionTx tx;
  private final BatchQueue batches;
  private final Listeners listeners;
  private RaftGroup group;

  OperationFinisher(RegionExecutor.Parts parts, EntryLimit limit, WorkMemory memory, RegionTx tx, BatchQueue batches,
      Listeners listeners) {
    this.loop = parts.loop();
    this.outcomes = parts.outcomes();
    this.changes = parts.changes();
    this.limit = limit;
    this.memory = memory;
    this.tx = tx;
    this.batches = batches;
    this.listeners = listeners;
  }

  void bind(RaftGroup raft) { group = raft; }

  /**
   * Accepts the operation, unless its writes are too large or the disk is full.
   *
   * @return false: nothing was done, because the writes fit only into an entry of their own
   */
  boolean finish(RegionOperation operation) {
    long writtenBytes = tx.undo().writtenBytes();
    if (refuses(operation, writtenBytes)) return true;
    if (!fitsOpenBatch(writtenBytes)) return false;
    accept(operation, writtenBytes);
    return true;
  }

  /** As {@link #finish}, for the only writer of a batch. */
  void finishAlone(RegionOperation operation) {
    long writtenBytes = tx.undo().writtenBytes();
    if (!refuses(operation, writtenBytes)) accept(operation, writtenBytes);
  }

  private boolean refuses(RegionOperation operation, long writtenBytes) {
    RegionFailure refusal = writtenBytes == 0 ? null : refusalOf(operation, writtenBytes);
    if (refusal != null) refuse(operation, refusal);
    return refusal != null;
  }

  private boolean fitsOpenBatch(long writtenBytes) {
    if (writtenBytes == 0 || batches.openBytes() == 0) return true;
    long roomBytes = limit.loggedBytesMax() - batches.openBytes();
    return writtenBytes <= roomBytes || tx.undo().loggedBytes() <= roomBytes;
  }

  private void refuse(RegionOperation operation, RegionFailure why) {
    tx.rollbackOperation();
    outcomes.failed(operation, why);
  }

  /** Logs the defect, and returns the operation's failure. One command must not stop the region. */
  static RegionFailure reportDefect(RegionOperation operation, RuntimeException defect) {
    LOG.error("an operation failed: {}", operation, defect);
    return new RegionFailure.Defect(String.valueOf(defect.getMessage()));
  }

  /** Null: the writes may be proposed. */
  private RegionFailure refusalOf(RegionOperation operation, long writtenBytes) {
    // A commit needs only to fit into its real entry. An earlier release may have prepared it without an estimate.
    RegionFailure tooLarge = tx.duties().commits() ? null : refusalOfSize(operation, writtenBytes);
    if (tooLarge != null) return tooLarge;
    return group.diskFull() ? new RegionFailure.DiskFull("no space left on device") : null;
  }

  private RegionFailure refusalOfSize(RegionOperation operation, long writtenBytes) {
    long bytesMax = limit.loggedBytesMax();
    // A step of a transaction may come from a node with more memory.
    if (operation.is(OperationTrait.OF_CLIENT)) bytesMax = Math.min(bytesMax, memory.writeBytesMax());
    if (writtenBytes > limit.memoryBytesMax()) return new RegionFailure.TooLarge(writtenBytes, limit.memoryBytesMax());
    if (writtenBytes > bytesMax && tx.undo().loggedBytes() > bytesMax)
      return new RegionFailure.TooLarge(tx.undo().loggedBytes(), bytesMax);
    return null;
  }

  /** Keeps the operation's writes in the open batch, without a check of their size. */
  void accept(RegionOperation operation, long writtenBytes) {
    RequestId request = operation.context().request();
    // A repeated request is logged even if it wrote nothing: its first copy may still arrive, and might write.
    boolean isLogged = request != null && (tx.undo().wrote() || request.again());
    if (request != null && !rememberOutcome(request, operation, isLogged)) return;
    listeners.traffic.ran(operation, writtenBytes);
    batches.wrote(writtenBytes);
    listeners.journal.ran();
    Batch gate = isLogged ? batches.open() : tx.run().gate();
    if (request != null && !isLogged) gate = batches.gateOfNoOp(gate);
    completeAfter(gate, operation);
    if (tx.locks().acts()) {
      tx.duties().remembered().forEach(listeners.requests::noteDone);
      tx.locks().settle(loop.nanoTime()).forEach(listeners.parking::wake);
    }
    if (!listeners.waiters.isEmpty()) wakeBlockedClients();
  }

  /**
   * Returns false if the operation cannot encode its outcome, and was refused.
   *
   * @param inOpenBatch false: the next batch that is proposed records the request
   */
  private boolean rememberOutcome(RequestId request, RegionOperation operation, boolean inOpenBatch) {
    byte[] outcome;
    try {
      outcome = operation.codec().outcome();
    } catch (RuntimeException defect) {
      refuse(operation, reportDefect(operation, defect));
      return false;
    }
    listeners.requests.note(request, operation, outcome, inOpenBatch);
    return true;
  }

  /** A transaction's step also waits for the announcements of earlier operations, so that its own cannot overtake them. */
  private void completeAfter(Batch gate, RegionOperation operation) {
    AfterCommitQueue afterCommit = listeners.afterCommit;
    if (tx.following() != null) afterCommit.gate(gate, operation, tx.following(), tx.undo().wrote());
    else if (afterCommit.arePending() && isWritingStep(operation)) afterCommit.gate(gate, operation, List.of(), false);
    else batches.gate(gate, operation);
    CommittedChanges.Listener observer = changes.listener();
    if (observer != null && tx.undo().wrote())
      batches.gate(gate, new AfterCommitTask(List.of(tx.changes(operation.context().origin(), observer))));
  }

  private boolean isWritingStep(RegionOperation operation) {
    return tx.locks().acts() && operation.mode() != RegionOperation.Mode.READ;
  }

  /** The clients that wait for a key which the operation has written run next. */
  private void wakeBlockedClients() {
    Waiters waiters = listeners.waiters;
    // With other settings, a database's number may stand for other keys.
    if (tx.settled()) {
      waiters.sendBack((_, _) -> true);
      return;
    }
    Batch open = batches.open();
    open.deletedRanges.forEach(waiters::deleted);
    tx.undo().eachWritten(row -> waiters.written(row.key, row.value == null));
    // Bulk values have no rows in the table. Nothing runs until the engine has them, and then the waiters run first.
    if (!open.bulk.isEmpty()) open.bulk.forEachKey(key -> waiters.written(key, false));
  }
}
