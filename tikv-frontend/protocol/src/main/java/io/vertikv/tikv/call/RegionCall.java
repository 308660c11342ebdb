package io.vertikv.tikv.call;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.function.Consumer;

/** A decoded request, as its region's leader runs it. It may run several times, on the region's loop or on a worker. */
public interface RegionCall {
  Mode mode();

  /** The timestamp of the open snapshot that it reads; 0: it reads the newest rows. It never comes from a client. */
  default long asOf() {
    return 0;
  }

  /** The stored rows that it names. They are loaded together, and must lie in the region. */
  default void rows(Consumer<byte[]> each) {}

  /** True if it is refused while the disk is nearly full. */
  default boolean addsData() { return false; }

  /** True if it can commit a transaction. A full disk then refuses it only if it writes, so that a repeat gets the first answer. */
  default boolean commitsEarly() {
    return false;
  }

  /** Runs in place of a refused {@linkplain #commitsEarly early commit}, so that no other copy of the request commits later. */
  default void abort(Tx tx) {}

  /** True if it limits its own work, and must never be refused for good: locks end by such calls. */
  default boolean isBounded() {
    return false;
  }

  /** True if the outcome of a prepared transaction depends on it. Where it cannot write, its client is told to try again. */
  default boolean decidesLocks() {
    return isBounded();
  }

  /** True if it must not take the workers that read the disk for other clients. */
  default boolean mayRunLong() {
    return false;
  }

  /** What a user can do if the call exceeds a limit of memory. */
  default String sizeAdvice() {
    return "use fewer keys at once";
  }

  /** Its place, if it {@linkplain RegionSender#await waits} for a write; else null. */
  default Waiter waiter() {
    return null;
  }

  /**
   * Returns the response.
   *
   * @param bounds the stored rows of the region as the client knows it, all of which are here. Ranges must be cut to them
   * @throws CallEnded to end without writes
   */
  ProtoWriter run(Tx tx, KeyRange bounds);
}
