package io.vertikv.txn.route.wire;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Span;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.role.OutcomeCodec;

/** An operation that a leader in another process can run: it travels as bytes, and its outcome comes back as bytes. */
public interface PortableOperation extends RegionOperation, OutcomeCodec {
  /** What {@link OperationReader} makes the same operation of, in another process of the same version or a later one. */
  void writeTo(ByteWriter out);

  /**
   * The same for an operation that can end with bytes which it already has, so that they need not be copied.
   *
   * @return what follows the written bytes, and does not change while the operation is under way; null: all was written
   */
  default Span writeStart(ByteWriter out) {
    writeTo(out);
    return null;
  }

  /** About the length of the encoded operation, without encoding it; 0: it is short. */
  default long argumentBytes() {
    return 0;
  }

  /**
   * Operations of one number and one channel run in the order of their submission: the number of their
   * {@link #lane}, since lanes do not travel.
   */
  default long laneNumber() {
    return 0;
  }

  /** A read that the replica of this store may answer; none of its lane that may write is on its way to the leader. */
  default boolean anyReplica() {
    return false;
  }

  /** How old the answer of that replica may be; 0: it misses nothing, Long.MAX_VALUE: however old. */
  default long staleNanosMax() {
    return 0;
  }
}
