package io.vertikv.txn.region;

import io.vertikv.store.bytes.KeyRange;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * A loop's door to the regions. Operations submitted between two flushes and bound for the same leader travel together.
 * Their {@link RegionOperation#run} happens on the region's loop, {@link RegionOperation#completed} and
 * {@link RegionOperation#failed} on the loop of this gateway. Use it on that loop only.
 */
public interface RegionGateway {
  void submit(RegionOperation operation);

  /** A router treats the operation as one over several regions, even if its keys lie in one, so that it walks. */
  default void submitWalk(RegionOperation operation) {
    submit(operation);
  }

  /**
   * Runs the read within this call, if this store leads the regions of its keys and has their rows in memory and committed. Nothing else of its client
   * may be under way.
   *
   * @return false: whatever it has found is void, and it is to be submitted
   */
  default boolean readNow(DirectRead read) { return false; }

  /** Makes a {@link #readNow} for one thread that is no loop. Any thread. @param random belongs to that thread */
  default Predicate<DirectRead> readerForThread(RandomGenerator random) {
    return _ -> false;
  }

  /**
   * Runs operations of one kind with one request for each store, and gives them their outcomes through their {@link RegionOperation#codec}.
   * None of them is completed or failed. Each names one routing key and stands in no lane. Any may be left out: then it has had no effect,
   * will have none, and is to be submitted. One of the two handlers runs, perhaps within this call.
   *
   * @param then   gets the indexes of the operations that have an outcome
   * @param failed gets {@link RegionFailure.Unknown} if a write may have taken effect, and asking again did not help
   */
  default void runInBatch(List<? extends RegionOperation> operations, Consumer<BitSet> then,
      Consumer<RegionFailure> failed) {
    then.accept(new BitSet());
  }

  /** The range of the key's region if this store leads it, as far as is known; else null. */
  default KeyRange ledHere(byte[] key) {
    return null;
  }

  /** The end of a socket read, or of a turn of the loop. */
  void flush();

  /**
   * Sends an operation to where its keys were led a moment ago, to wait there; call it when a run of the same work has found nothing. It is no operation
   * under way: it takes no place of those, and nothing waits for it. Its end is one of these:
   * <ul>
   * <li>it completes with something;
   * <li>it completes with nothing: it was withdrawn, or its place is gone, and whoever still wants something submits the work anew;
   * <li>it fails and was not done: the same;
   * <li>it fails with {@link RegionFailure.Unknown}: the work is submitted anew with {@link #submitAgain}.
   * </ul>
   */
  default WaitHandle await(WaitingOperation operation) {
    throw new IllegalStateException("this gateway does not support blocking operations");
  }

  /**
   * Waits until all that was acknowledged to a lane is on so many stores, one of them the leader's; nothing else of the lane may be under way until it is told.
   *
   * @param told once: on how many it is at least; 0: that is not known
   */
  default ReplicationWaitHandle awaitCopies(Lane lane, int wanted, IntConsumer told) {
    throw new IllegalStateException("this gateway does not track the replication to other stores");
  }

  /** The same for disks, where stores acknowledge before they sync. */
  default ReplicationWaitHandle awaitDisks(Lane lane, int wanted, IntConsumer told) {
    throw new IllegalStateException("this gateway does not track the disk syncs of other stores");
  }

  /**
   * Submits a write that may have been done under this name: then it has the outcome that it had. It fails only with
   * {@link RegionFailure.Unknown}, because any other failure would say that it was not done.
   */
  default void submitAgain(RegionOperation operation, RequestId name) {
    throw new IllegalStateException("nothing has a name here");
  }

  /** The door for steps of transactions, which wait for no operation that has come before them. */
  default RegionGateway steps() {
    return this;
  }

  /** A transaction that stays open, over all that this door leads to. */
  default OpenTransaction begin() {
    throw new IllegalStateException("no transactions can be opened here");
  }
}
