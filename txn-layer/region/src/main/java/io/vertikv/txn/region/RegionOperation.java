package io.vertikv.txn.region;

import io.vertikv.txn.TimestampNeed;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.region.role.OutcomeCodec;
import io.vertikv.txn.region.role.ReadHints;
import java.util.List;
import java.util.function.Consumer;

/**
 * One unit of work for a region: a command, or a whole MULTI block. Exactly one of {@link #completed} and
 * {@link #failed} is called, once, on the loop it was submitted from.
 *
 * <p>
 * The five abstract methods make a whole operation. It may also have {@link OperationTrait}s, and take a role by implementing
 * {@link ReadHints}, {@link RequestContext} or {@link OutcomeCodec}. Get a role from its method here and not by a cast, because
 * the operation may be inside a {@link ForwardingOperation}.
 */
public interface RegionOperation {
  /** How it wants to be run. */
  enum Mode {
    /** Never writes. */
    READ,
    /** May write. */
    WRITE,
    /** Runs alone: everything before it is applied, nothing after it has started. For {@link io.vertikv.txn.RegionAccess#deleteRange}. */
    EXCLUSIVE
  }

  Mode mode();

  /** The keys it will read first, as far as they are known beforehand; asked for only when something was missing. */
  void keys(Consumer<byte[]> each);

  /**
   * Does the work and keeps the outcome to itself. May be run again from the start, as long as it was not completed.
   * A failed command is an outcome, not an exception; it must leave no writes (see {@link io.vertikv.txn.Execution#rollbackTo}).
   */
  void run(Tx tx);

  /** Everything that it read or wrote is committed: the outcome may leave now. */
  void completed();

  void failed(RegionFailure failure);

  /**
   * The keys that decide which region runs it, the same at every call. None: it can only be sent where all keys are in one
   * region, or to a region that the sender names.
   */
  default void routingKeys(Consumer<byte[]> each) { keys(each); }

  /** The keys whose {@link io.vertikv.txn.Execution#absentVersions} it may need; asked for only when it moves to a worker. */
  default void watchedKeys(Consumer<byte[]> each) {}

  /** Operations of one lane run in the order of their submission, whatever has to be loaded for them; null: no lane. */
  default Lane lane() {
    return null;
  }

  /**
   * One that reads may want the state at a timestamp that was given out before it was submitted; 0: the newest. If it names no {@link #keys}, it
   * may read all of the region.
   */
  default long asOf() { return 0; }

  /** The units of a prewrite that writes only a new record now, and only these units at its commit. Null for all other operations. */
  default List<byte[]> unitsToPrepare() {
    return null;
  }

  /** A read that only looks for work may see a stale state, so it needs no order with any timestamp. */
  default TimestampNeed timestampNeed() {
    return is(OperationTrait.NEEDS_NO_PROOF) && mode() == Mode.READ ? TimestampNeed.NONE : TimestampNeed.FRESH;
  }

  /** For measuring, on the region's loop, right before it is completed: when the batch that it waited for came how far. */
  default void released(CommitTimes times) {}

  default boolean is(OperationTrait trait) { return false; }

  default ReadHints hints() { return this instanceof ReadHints own ? own : ReadHints.NONE; }

  default RequestContext context() { return this instanceof RequestContext own ? own : RequestContext.NONE; }

  /** Asked only of an operation that has a request id or crosses nodes. */
  default OutcomeCodec codec() {
    if (this instanceof OutcomeCodec own) return own;
    throw new IllegalStateException("an operation with a request id must encode its outcome");
  }
}
