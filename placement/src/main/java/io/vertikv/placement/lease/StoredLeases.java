package io.vertikv.placement.lease;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;

/**
 * The record of retention leases as the placement group replicates it. Each change replaces all of it.
 *
 * <pre>
 * {@link LeaseNotice} | content sized
 * </pre>
 *
 * @param notice  goes out with every timestamp; none while there is no lease
 * @param content the transaction layer's encoding, which differs after each change; empty: there is no record yet
 */
public record StoredLeases(LeaseNotice notice, Bytes content) {
  public static final StoredLeases NONE = new StoredLeases(LeaseNotice.NONE, Bytes.EMPTY);

  public boolean exists() { return content.length() > 0; }

  public void writeTo(ByteWriter out) {
    notice.writeTo(out);
    out.sized(content.array());
  }

  public static StoredLeases readFrom(ByteReader in) {
    return new StoredLeases(LeaseNotice.readFrom(in), Bytes.of(in.sized()));
  }
}
