package io.vertikv.txn.region.batch;

import io.vertikv.txn.WriteSize;
import io.vertikv.txn.region.RegionFailure;

/** What the writes of one entry may take. A larger entry costs the region its leader. */
public final class EntryLimit {
  /** Short keys and values take so many times more memory than bytes in the entry. */
  private static final int MEMORY_OF_ENTRY = 2;
  /** This part of an entry is kept for its head: timestamps, remembered requests, counters and leases. */
  private static final int HEAD_PART = 256;
  /** In an entry: what it is, the length of its key, and two due times. */
  private static final int REMINDER_BYTES = 21;
  /** A reminder's object, and the step that undoes it. */
  private static final int REMINDER_HEAP_BYTES = 64;

  private final long headBytes;
  private final long loggedBytesMax;
  private final long memoryBytesMax;

  public EntryLimit(int entryBytesMax) {
    headBytes = entryBytesMax / HEAD_PART;
    loggedBytesMax = entryBytesMax - headBytes;
    memoryBytesMax = (long) MEMORY_OF_ENTRY * entryBytesMax;
  }

  /** What a moved reminder takes in an entry. */
  public static long loggedBytesOfReminder(byte[] key) {
    return (long) REMINDER_BYTES + key.length;
  }

  /** What a moved reminder takes in memory while its operation runs. */
  public static long heapBytesOfReminder(byte[] key) {
    return (long) REMINDER_HEAP_BYTES + key.length;
  }

  public long loggedBytesMax() { return loggedBytesMax; }

  public long memoryBytesMax() { return memoryBytesMax; }

  /** Null: a later operation may write so much, and a few rows and ranges more. */
  public RegionFailure refusalOf(WriteSize size) {
    long bytes = headBytes + size.bytes() + size.reminders() * REMINDER_BYTES;
    long memoryBytes = bytes + size.rows() * KeyState.OVERHEAD_BYTES;
    if (memoryBytes > memoryBytesMax) return new RegionFailure.TooLarge(memoryBytes, memoryBytesMax);
    long loggedBytes = bytes + size.rows() * KeyState.ENTRY_BYTES;
    return loggedBytes > loggedBytesMax ? new RegionFailure.TooLarge(loggedBytes, loggedBytesMax) : null;
  }
}
