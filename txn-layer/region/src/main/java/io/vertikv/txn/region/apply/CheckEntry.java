package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.txn.region.RegionLogEntry;

/**
 * The entry that marks where the replicas of a region are compared. It changes nothing.
 *
 * <pre>
 * u8 = 0x47
 * </pre>
 */
public final class CheckEntry {
  private CheckEntry() {}

  public static EntryBytes payload() { return new EntryBytes(Bytes.of(new byte[]{RegionLogEntry.CHECK})); }
}
