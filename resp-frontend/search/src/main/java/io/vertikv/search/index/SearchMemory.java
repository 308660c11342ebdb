package io.vertikv.search.index;

/** The heap that queries, cursors and the buffers of indexes share with the store's other running commands ({@code memory.work}). Any thread. */
public interface SearchMemory {
  /** False: there is no room, and nothing was taken. */
  boolean take(long bytes);

  void giveBack(long bytes);

  long bytesMax();
}
