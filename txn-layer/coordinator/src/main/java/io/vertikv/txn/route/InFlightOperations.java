package io.vertikv.txn.route;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.OutcomeNotifier;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.role.OperationTrait;
import java.util.function.Consumer;

/**
 * What a front-end loop has taken on and has no outcome of, for all regions together: within its limits, and each with a time
 * by which it must have set out.
 */
public final class InFlightOperations {
  private final Loop loop;
  private final RouteConfig config;
  private final Consumer<PendingOperation> ended;
  private long submissions;
  private int count;
  private long formBytes;
  private long nowNanos;
  private boolean clockRead;

  /** @param ended hears of each that was told its outcome */
  public InFlightOperations(Loop loop, RouteConfig config, Consumer<PendingOperation> ended) {
    this.loop = loop;
    this.config = config;
    this.ended = ended;
  }

  /**
   * Null: it is refused. Steps of transactions are not: who takes part in one was let in, and has a few for each region.
   * Nor are the parts of a fan-out, of which a connection has one window: the command's own parts could fill the limit at each attempt,
   * and a flush would end half done.
   */
  PendingOperation take(RegionOperation operation) {
    if (count >= config.limits().operationsMax() && !(operation instanceof ActionOperation)
        && !operation.is(OperationTrait.PART_OF_FAN_OUT)) {
      loop.execute(
          () -> operation.failed(new RegionFailure.Busy("too many operations wait for the leader of the data")));
      return null;
    }
    return admit(operation);
  }

  /**
   * Takes an operation that may have run already, even beyond the limit on operations: a refusal would say that it has not run, and only
   * its repetition finds its outcome. There is at most one for each blocked client and each write of a batch.
   */
  PendingOperation takeAgain(RegionOperation operation, RequestId name) {
    PendingOperation pending = admit(operation);
    pending.name(name.stream(), name.sequence());
    pending.uncertain = true;
    return pending;
  }

  private PendingOperation admit(RegionOperation operation) {
    count++;
    if (operation.lane() != null) operation.lane().begins();
    return new PendingOperation(operation, this, ++submissions, now() + config.leaderWaitNanos());
  }

  /** It has waited for others of its lane, and looks for a leader only now. */
  void beginsLate(PendingOperation pending) {
    pending.deadlineNanos = now() + config.leaderWaitNanos();
  }

  /** One reading serves all that is submitted before the next flush. */
  private long now() {
    if (!clockRead) nowNanos = loop.nanoTime();
    clockRead = true;
    return nowNanos;
  }

  void turnEnds() { clockRead = false; }

  /** Encodes it, unless it is; why it may not wait or travel, or null. */
  RegionFailure form(PendingOperation pending) {
    formBytes += pending.encode();
    RegionFailure tooLong = tooLong(pending);
    if (tooLong != null) return tooLong;
    return formBytes > config.limits().waitingBytesMax()
        ? new RegionFailure.Busy("operations of too many bytes wait for the leader of the data")
        : null;
  }

  /** The same for one that was let in before it had to be encoded. */
  RegionFailure formLate(PendingOperation pending) {
    formBytes += pending.encode();
    return tooLong(pending);
  }

  private RegionFailure tooLong(PendingOperation pending) {
    int bytesMax = config.limits().operationBytesMax();
    return pending.formBytes() > bytesMax ? new RegionFailure.TooLarge(pending.formBytes(), bytesMax) : null;
  }

  /** It is about to be told its outcome, and may submit more. */
  void over(PendingOperation pending) {
    count--;
    formBytes -= pending.formBytes();
    if (pending.lane() != null) pending.lane().ends();
  }

  /** @param defect what it has thrown then, or null: its own affair, from which nobody else is to suffer */
  void told(PendingOperation pending, RuntimeException defect) {
    ended.accept(pending);
    if (defect != null) OutcomeNotifier.throwLater(loop, defect);
  }
}
