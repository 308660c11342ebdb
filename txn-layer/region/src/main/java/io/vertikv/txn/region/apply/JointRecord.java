package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;

/**
 * A region's answer about a joint commit, for other regions that are in doubt. The {@link AppliedState} keeps it from the part's entry until a later
 * entry forgets it. If the term ends before that, it becomes a row.
 *
 * <pre>
 * commit_ts u64 | key sized | record sized
 * </pre>
 *
 * @param commitTs of the part's entry, which names the record within its region
 * @param record an encoded {@link io.vertikv.txn.action.TransactionRecord} that is committed
 */
public record JointRecord(long commitTs, byte[] key, byte[] record) {
  void writeTo(ByteWriter out) {
    out.u64(commitTs).sized(key).sized(record);
  }

  static JointRecord readFrom(ByteReader in) {
    return new JointRecord(in.u64(), in.sized(), in.sized());
  }
}
