package io.vertikv.store.engine;

/**
 * What a {@link ReadTier#MEMORY} read throws instead of touching the disk. Preallocated and without a stack
 * trace: it is control flow on the read path, not an error.
 */
public final class NotInMemory extends RuntimeException {
  private static final long serialVersionUID = 1L;
  public static final NotInMemory INSTANCE = new NotInMemory();
  /** A step of a cursor gave up in a long run of deleted entries, which takes as long as a disk would. Also of {@link ReadTier#DISK_BOUNDED}. */
  public static final NotInMemory TOMBSTONES = new NotInMemory();

  private NotInMemory() { super("not in memory", null, false, false); }
}
