package io.vertikv.txn.region;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Tx;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * One unit of work for a region: a command, or a whole MULTI block. Exactly one of {@link #completed} and
 * {@link #failed} is called, once, on the loop it was submitted from.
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

  /** The key that it will probably read first, if that is cheap to tell; else null. Only a hint. On the region's loop. */
  default byte[] firstKey() {
    return null;
  }

  /**
   * The same for a key that depends on the first one's value, such as that of a hash's field.
   *
   * @param values gives the value of a key if that is short and in memory, else null; it may be uncommitted
   */
  default byte[] secondKey(UnaryOperator<byte[]> values) {
    return null;
  }

  /**
   * The keys that decide which region runs it, the same at every call. None: it can only be sent where all keys are in one
   * region, or to a region that the sender names.
   */
  default void routingKeys(Consumer<byte[]> each) {
    keys(each);
  }

  /** True when it may need keys that it does not name, in any region: nothing else of its lane is under way at the same time. */
  default boolean mayNeedOtherKeys() {
    return false;
  }

  /** True if it reads or deletes a range of keys, of which {@link #keys} names only one end. Asked where it is submitted. */
  default boolean coversRange() {
    return false;
  }

  /**
   * Asked right before it is run. True: one that it must not overtake was sent back from this region, and so is this one, with
   * {@link RegionFailure.NotLeader}.
   */
  default boolean wouldOvertake() {
    return false;
  }

  /**
   * Does the work and keeps the outcome to itself. May be run again from the start, as long as it was not completed.
   * A failed command is an outcome, not an exception; it must leave no writes (see {@link io.vertikv.txn.Execution#rollbackTo}).
   */
  void run(Tx tx);

  /** Everything that it read or wrote is committed: the outcome may leave now. */
  void completed();

  /** For measuring, on the region's loop, right before it is completed: when the batch that it waited for came how far. */
  default void released(CommitTimes times) {}

  void failed(RegionFailure failure);

  /** Under which name its outcome is remembered by all replicas; null: not remembered. */
  default RequestId request() {
    return null;
  }

  /** The outcome of the last run, for {@link #recall}; asked for when there is a {@link #request} and something was written. */
  default byte[] outcome() {
    throw new IllegalStateException("an operation with a request id must encode its outcome");
  }

  /** The head and then the {@link #outcome}, in one array. An operation with long outcomes writes them there directly. */
  default byte[] outcomeAfter(byte[] head) {
    return new ByteWriter(head.length).raw(head).followedBy(outcome());
  }

  /**
   * Requests of its lane that were answered before it, and that no replica remembers: refused ones, most of all. They are remembered with this
   * one. Else such a one whose answer was lost would be done behind it when it is asked for again.
   */
  default void forgottenBefore(Consumer<RequestId> each) {}

  /** It was done before, at this leader or an earlier one, with this outcome; {@link #completed} follows. */
  default void recall(byte[] outcome) {
    throw new IllegalStateException("an operation with a request id must decode its outcome");
  }

  /** The same for the rest of a message, which does not change any more. An operation with long outcomes may keep parts of it. */
  default void recall(ByteReader outcome) {
    recall(outcome.rest());
  }

  /**
   * False for one that only looks for work to do, in other operations: it may see what is no longer so, and neither wakes
   * a sleeping group nor keeps it from sleep.
   */
  default boolean wantsProof() {
    return true;
  }

  /** False: of the keys that it names it needs only the versions, see {@link io.vertikv.txn.LeaderDuties#evictedVersion}. */
  default boolean needsValues() {
    return true;
  }

  /**
   * One that reads may want the state at a timestamp that was given out before it was submitted; 0: the newest. If it names no {@link #keys}, it
   * may read all of the region.
   */
  default long asOf() {
    return 0;
  }

  /**
   * For one that runs over several regions and wants to see all of them at one moment: nobody else writes in those that it looks at as a whole, until it
   * has ended. False: then it is refused with {@link RegionFailure.SeveralRegions}.
   */
  default boolean mayCloseRegions() {
    return false;
  }

  /**
   * True if it runs a user's program, which may take any time. Off the loop it gets threads of its own, and no timeout applies to its run.
   */
  default boolean mayRunLong() {
    return false;
  }

  /** True if its work is limited, but may be too much for an event loop. A coordinator then continues it on a worker. */
  default boolean mayComputeMuch() {
    return false;
  }

  /**
   * True if it replaces all of its {@link #keys}, and neither the new values nor its outcome depend on the old ones. Over several regions it may then
   * run without reading them.
   */
  default boolean onlyOverwrites() {
    return false;
  }

  /** How many rows its scan will probably pass; 0: not known. Sizes the first page that an open transaction fetches. */
  default int expectedRows() {
    return 0;
  }

  /** Null: nobody's in particular. */
  default Origin origin() {
    return null;
  }

  /** True for what a client waits for: it may be refused with {@link RegionFailure.Busy} while another operation takes too long. */
  default boolean isOfClient() {
    return false;
  }

  /** Operations of one lane run in the order of their submission, whatever has to be loaded for them; null: no lane. */
  default Lane lane() {
    return null;
  }
}
