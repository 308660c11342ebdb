package io.vertikv.server.store;

import io.vertikv.server.config.StorageConfig;
import io.vertikv.store.group.LogBounds;
import io.vertikv.store.raftlog.LogUsage;

/** Derives the bounds of the Raft log from the settings, the heap and the disk. */
record LogRoom(StorageConfig storage, long heapBytes) {
  private static final int DISK_PART = 10;
  /** A restart reads the whole log, and the regions of the absent node have no majority meanwhile. */
  private static final long AUTO_BYTES_MAX = 32L << 30;
  /** Each segment is an open file. */
  private static final int RETAINED_SEGMENTS_MAX = 2048;
  private static final int HEAP_PART = 16;
  private static final int SPARED_SEGMENT_PART = 4;

  /**
   * The log never takes more than stays free above twice {@code disk.free-min}, so it has given way before the disk counts as full.
   *
   * @param exhausted the disk has no room for another segment. Old ones have to serve then: a log that cannot go on never comes to the deletes
   */
  LogBounds bounds(long diskBytes, long freeBytes, long logFileBytes, boolean exhausted) {
    long wanted = storage.logRetentionBytes() > 0
        ? storage.logRetentionBytes()
        : Math.min(diskBytes / DISK_PART, AUTO_BYTES_MAX);
    long allowed = storage.logTotalBytes() + Math.min(wanted, RETAINED_SEGMENTS_MAX * storage.logSegmentBytes());
    long room = (logFileBytes + freeBytes - 2 * storage.freeBytesMin()) / 2;
    return new LogBounds(exhausted ? storage.logSegmentBytes() : storage.logTotalBytes(), Math.clamp(room, 0, allowed),
        heapBytes / HEAP_PART / LogUsage.ENTRY_HEAP_BYTES, storage.logSegmentBytes() / SPARED_SEGMENT_PART, exhausted);
  }
}
