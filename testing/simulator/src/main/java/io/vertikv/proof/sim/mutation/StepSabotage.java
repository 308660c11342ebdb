package io.vertikv.proof.sim.mutation;

import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.txn.Tx;
import io.vertikv.txn.UnitCondition;
import io.vertikv.txn.Version;
import io.vertikv.txn.action.Decision;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.action.NamedLockStep;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.action.RegionScan;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.named.NamedLockRequest;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.route.ActionOperation;
import java.util.Arrays;
import java.util.List;

/** A step of a transaction that does not do what it should at its region; see {@link Mutation}. */
final class StepSabotage extends ForwardingOperation {
  enum Fault {
    /** Whatever the region says, the coordinator hears that it is prepared. */
    ALWAYS_PREPARED(Prewrite.class, "", null),
    /** The region remembers the transaction, and lets everybody pass. */
    NOTHING_HELD(Prewrite.class, "hold", null),
    /** What others have locked is locked all the same. */
    NOT_AWAITED(Lock.class, "awaitUnlocked", null),
    /** Every request for named locks is granted. */
    NAMES_GRANTED(NamedLockStep.class, "lockNames",
        new NamedLockRequest.Response(NamedLockRequest.Status.GRANTED, 1, 1, List.of())),
    /** No lock on a row stops a prewrite. */
    ROW_LOCKS_PASSED(Prewrite.class, "passRowLock", true),
    /** A unit with a condition has the value that the condition assumes. */
    CONDITIONS_BELIEVED(Prewrite.class, "get", null),
    /** Every version counts as committed before the read was sent, so no unit is read a second time. */
    ALWAYS_STABLE(ReadUnits.class, "isCommittedBefore", true),
    /** A commit takes the timestamp of its batch, and does not say so. */
    NOT_BACKDATED(Decision.class, "writeAsOf", null),
    /** The record of a committed predecessor has whatever version was asked for before it. */
    PREDECESSOR_BELIEVED(Prewrite.class, "version", null),
    /** No request that the prewrite commits was answered before. */
    REQUESTS_ALWAYS_NEW(Prewrite.class, "isNew", true),
    /** Others may write in a region that is said to be closed. */
    NEVER_CLOSED(RegionScan.class, "close", 1L),
    /** What was said to be closed is said to have been so all the time. */
    CLOSURE_BELIEVED(Prewrite.class, "isClosedSince", true);

    private final String step;
    /** What the region does not do; empty: it does all. */
    private final String dropped;
    /** What it answers instead. */
    private final Object answer;

    Fault(Class<?> step, String dropped, Object answer) {
      this.step = step.getSimpleName();
      this.dropped = dropped;
      this.answer = answer;
    }
  }

  private static final byte[] PREPARED = {0};

  private final Fault fault;

  private StepSabotage(RegionOperation step, Fault fault) {
    super(step);
    this.fault = fault;
  }

  static RegionOperation of(RegionOperation operation, Fault fault) {
    return operation.toString().equals(fault.step) ? new StepSabotage(operation, fault) : operation;
  }

  @Override
  public void run(Tx tx) { operation.run(fault.dropped.isEmpty() ? tx : sabotaged(tx)); }

  private Tx sabotaged(Tx tx) {
    if (fault == Fault.CONDITIONS_BELIEVED)
      return InterceptedTx.of(tx, fault.dropped, arguments -> assumed(tx, (byte[]) arguments[0]));
    if (fault != Fault.PREDECESSOR_BELIEVED) return InterceptedTx.of(tx, fault.dropped, _ -> fault.answer);
    Version[] last = new Version[1];
    return InterceptedTx.of(tx, fault.dropped, arguments -> {
      byte[] key = (byte[]) arguments[0];
      boolean isRecord = !Arrays.equals(KeySpaces.UNITS.startOf(key), key);
      if (!isRecord || TransactionRecord.decode(tx.get(key)).state() != TransactionRecord.State.COMMITTED)
        last[0] = tx.version(key);
      return last[0];
    });
  }

  private byte[] assumed(Tx tx, byte[] key) {
    byte[] stored = tx.get(key);
    if (!(operation.codec() instanceof ActionOperation step && step.action() instanceof Prewrite prewrite))
      return stored;
    for (UnitCondition condition : prewrite.conditions())
      if (Arrays.equals(condition.unit(), key)) return condition.assumedValue();
    return stored;
  }

  @Override
  public void completed() {
    if (fault == Fault.ALWAYS_PREPARED) operation.codec().recall(PREPARED);
    operation.completed();
  }
}
