package io.vertikv.store.group;

/**
 * What a store's log may take at the moment.
 *
 * @param flushBytes  the engine is flushed when the log has grown by so much, and is larger than that
 * @param fileBytes   nothing is kept for peers once the segments take so much
 * @param entries     the limit of the index on the heap
 * @param sparedBytes the cheapest logs are kept up to this sum in any case, because healthy followers are often a few entries behind
 * @param exhausted   the disk has no room for another segment
 */
public record LogBounds(long flushBytes, long fileBytes, long entries, long sparedBytes, boolean exhausted) {
  private static final int LAST_PART = 8;

  /** From this size of the segments on, logs are cut and their segments rewritten, so that the size stays below {@link #fileBytes}. */
  public long pressureBytes() {
    return fileBytes - fileBytes / LAST_PART;
  }
}
