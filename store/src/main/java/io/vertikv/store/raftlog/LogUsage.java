package io.vertikv.store.raftlog;

/**
 * What the log takes at one moment.
 *
 * @param fileBytes     all segments on the disk, with their garbage
 * @param liveBytes     the part of them that groups still need
 * @param liveEntries   each of which has a slot in the index on the heap
 * @param appendedBytes all entries since the log was opened
 * @param appendedEntries the number of those
 */
public record LogUsage(long fileBytes, long liveBytes, long liveEntries, long appendedBytes, long appendedEntries) {
  /** The most heap that the index takes for one entry. */
  public static final int ENTRY_HEAP_BYTES = 30;
}
