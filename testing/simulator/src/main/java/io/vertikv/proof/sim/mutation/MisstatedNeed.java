package io.vertikv.proof.sim.mutation;

import io.vertikv.txn.TimestampNeed;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.RegionOperation;

/** An operation that tells its region a wrong {@link TimestampNeed}; see {@link Mutation}. */
final class MisstatedNeed extends ForwardingOperation {
  private static final TransactionId ANY_TRANSACTION = new TransactionId(0, 0);

  private final TimestampNeed need;

  private MisstatedNeed(RegionOperation operation, TimestampNeed need) {
    super(operation);
    this.need = need;
  }

  /** An operation of this mode that needs a fresh timestamp says that it needs none. */
  static RegionOperation withoutFreshness(RegionOperation operation, Mode mode) {
    boolean misstates = operation.mode() == mode && operation.timestampNeed() instanceof TimestampNeed.Fresh;
    return misstates ? new MisstatedNeed(operation, TimestampNeed.NONE) : operation;
  }

  /** A step that ends a transaction says that any timestamp serves its batch. */
  static RegionOperation withoutCommitTs(RegionOperation operation) {
    boolean misstates = operation.timestampNeed() instanceof TimestampNeed.Above;
    return misstates ? new MisstatedNeed(operation, TimestampNeed.NONE) : operation;
  }

  /** All reads and prewrites name the same transaction. */
  static RegionOperation withoutTransaction(RegionOperation operation) {
    return switch (operation.timestampNeed()) {
      case TimestampNeed.BeforePrewrite _ ->
        new MisstatedNeed(operation, new TimestampNeed.BeforePrewrite(ANY_TRANSACTION));
      case TimestampNeed.AfterRead _ -> new MisstatedNeed(operation, new TimestampNeed.AfterRead(ANY_TRANSACTION));
      case TimestampNeed.Fresh _, TimestampNeed.Above _ -> operation;
    };
  }

  @Override
  public TimestampNeed timestampNeed() { return need; }
}
