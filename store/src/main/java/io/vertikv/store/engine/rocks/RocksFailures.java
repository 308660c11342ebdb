package io.vertikv.store.engine.rocks;

import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineFailure.Kind;
import io.vertikv.store.engine.NotInMemory;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.Status.Code;
import org.rocksdb.Status.SubCode;

/** RocksDB's statuses in the engine's words. */
final class RocksFailures {
  /** RocksDB's own words for {@link SubCode#NoSpace}, whatever the locale. */
  private static final String NO_SPACE = "No space left on device";

  /** Only these words tell a cursor that has skipped too much from one that needs the disk. */
  private static final String SKIPPED = "internal keys skipped";

  private RocksFailures() {}

  /** Of a read: a memory-only one that would have to touch the disk comes back as Incomplete. */
  static RuntimeException ofRead(RocksDBException e) {
    Status status = e.getStatus();
    if (status == null || status.getCode() != Code.Incomplete) return of("read", e);
    return String.valueOf(status.getState()).contains(SKIPPED) ? NotInMemory.TOMBSTONES : NotInMemory.INSTANCE;
  }

  static EngineFailure of(String what, RocksDBException e) {
    return new EngineFailure(kind(e.getStatus()), what + " failed: " + e.getMessage(), e);
  }

  /** Of a compaction that was asked for: there is no room for it, or its tables are being compacted. It may be asked for again. */
  static boolean passes(RocksDBException e) {
    Status status = e.getStatus();
    if (kind(status) == Kind.DISK_FULL) return true;
    // "Compaction too large" has no code of its own in RocksDB's Java API.
    return status != null
        && (status.getCode() == Code.Aborted || status.getCode() == Code.Busy || status.getCode() == Code.Undefined);
  }

  static Kind kind(Status status) {
    if (status == null) return Kind.OTHER;
    if (status.getSubCode() == SubCode.NoSpace) return Kind.DISK_FULL;
    // A failure to write the OPTIONS file is wrapped in a plain IOError, which keeps only the text of its cause.
    if (status.getCode() == Code.IOError && String.valueOf(status.getState()).contains(NO_SPACE)) return Kind.DISK_FULL;
    return switch (status.getCode()) {
      case Corruption -> Kind.CORRUPTION;
      case IOError -> Kind.IO;
      default -> Kind.OTHER;
    };
  }
}
