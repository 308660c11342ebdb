package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.txn.region.RegionLogEntry;
import java.util.List;

/**
 * The entry with which a region that has no write closes its last {@link PartEntry}, and forgets earlier ones. It has no timestamp, so a read that waits
 * for it does not depend on the oracle.
 *
 * <pre>
 * u8 = 0x51 | count varint | commit_ts u64* of the {@link JointRecord}s that the region drops
 * </pre>
 */
public final class ClosingEntry {
  private ClosingEntry() {}

  public static EntryBytes payload(List<Long> forgotten) {
    ByteWriter out = new ByteWriter().u8(RegionLogEntry.CLOSING).varint(forgotten.size());
    forgotten.forEach(out::u64);
    return new EntryBytes(out.toBytes());
  }

  static List<Long> forgottenBy(byte[] entry) {
    ByteReader in = new ByteReader(entry, 1, entry.length - 1);
    List<Long> forgotten = in.list(in.count(), ByteReader::u64);
    in.expectEnd();
    return forgotten;
  }
}
