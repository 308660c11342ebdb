package io.vertikv.txn.region.apply;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.Versioned;
import io.vertikv.txn.region.RegionLogEntry;
import io.vertikv.txn.region.batch.RequestGroup;
import java.util.List;
import java.util.function.BiConsumer;

/** Reads from a log entry the newest versions that {@link RegionApplier} gives its keys, for a cache that is kept without running commands. */
public final class WrittenVersions implements RegionWrite.Visitor {
  private final BiConsumer<byte[], Versioned> each;
  private long entryTs;
  private long writtenTs;
  private boolean deletesRange;

  private WrittenVersions(BiConsumer<byte[], Versioned> each) { this.each = each; }

  /**
   * Passes on each key that the entry writes or deletes, unless the applier has {@linkplain RegionApplier#takeDerivedWrites derived} a write from it.
   *
   * @return false: the entry may change other rows too, as a deleted range, a table, a split or a merge does
   */
  public static boolean read(LogEntry entry, BiConsumer<byte[], Versioned> each) {
    return switch (RegionLogEntry.of(entry)) {
      case RegionLogEntry.Write write -> !write.isTable() && read(RegionLogEntry.bytesOf(entry), each);
      case RegionLogEntry.Part part -> !part.isInDoubt() && read(RegionLogEntry.bytesOf(entry), each);
      case RegionLogEntry.Closing _, RegionLogEntry.Check _, RegionLogEntry.PeerChange _, RegionLogEntry.NoOp _ -> true;
      case RegionLogEntry.CopyingWrite _, RegionLogEntry.Split _, RegionLogEntry.Division _, RegionLogEntry.Merge _,
          RegionLogEntry.Unknown _ ->
        false;
    };
  }

  /** Reads the payload of an entry that is a {@link RegionWrite}. */
  public static boolean read(Bytes write, BiConsumer<byte[], Versioned> each) {
    WrittenVersions versions = new WrittenVersions(each);
    RegionWrite.decode(write.array(), versions);
    return !versions.deletesRange;
  }

  @Override
  public void begin(long commitTs, long clockMillis, KeptHistory kept) {
    entryTs = commitTs;
    writtenTs = commitTs;
  }

  @Override
  public void asOf(long commitTs) { writtenTs = commitTs == 0 ? entryTs : commitTs; }

  @Override
  public void put(Span key, Span value) {
    each.accept(key.toByteArray(), new Versioned(value.toByteArray(), writtenTs));
  }

  @Override
  public void delete(Span key) { each.accept(key.toByteArray(), Versioned.ABSENT); }

  @Override
  public void deleteRange(KeyRange range) { deletesRange = true; }

  @Override
  public void regionVersion(long version) {}

  @Override
  public void requests(List<RequestGroup> done, Span encoded) {}

  @Override
  public void count(int counter, long delta) {}

  @Override
  public void remind(byte[] key, long oldDueMillis, long newDueMillis) {}

  @Override
  public void settle(SharedSettings settings) {}

  @Override
  public void retain(RetentionLeases leases) {}
}
