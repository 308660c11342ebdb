package io.vertikv.placement.lease;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;

/**
 * Says in a few bytes what the cluster's retention leases keep. It comes with timestamps, so a store that has missed a new lease learns of
 * it before it writes, and it is part of a region's entry.
 *
 * <pre>
 * generation u64 | kinds u8
 * </pre>
 *
 * @param generation the timestamp at which the newest lease was put on record; 0: there is nothing to say
 * @param kinds      a bit for each kind of data that some lease keeps; the transaction layer defines them
 */
public record LeaseNotice(long generation, int kinds) {
  public static final LeaseNotice NONE = new LeaseNotice(0, 0);

  public boolean isNone() { return generation == 0; }

  public void writeTo(ByteWriter out) { out.u64(generation).u8(kinds); }

  public static LeaseNotice readFrom(ByteReader in) { return new LeaseNotice(in.u64(), in.u8()); }
}
