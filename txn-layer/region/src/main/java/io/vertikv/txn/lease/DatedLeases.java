package io.vertikv.txn.lease;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;

/**
 * The record as the placement leader had it at a timestamp. A lease that it lacks has ended, or is of a later generation.
 *
 * <pre>
 * as of ts u64 | {@link LeaseRecord}
 * </pre>
 */
public record DatedLeases(long asOfTs, LeaseRecord record) {
  /** What a store knows at its start. */
  public static final DatedLeases UNKNOWN = new DatedLeases(0, LeaseRecord.NONE);

  public void writeTo(ByteWriter out) { record.writeTo(out.u64(asOfTs)); }

  public static DatedLeases readFrom(ByteReader in) { return new DatedLeases(in.u64(), LeaseRecord.readFrom(in)); }
}
