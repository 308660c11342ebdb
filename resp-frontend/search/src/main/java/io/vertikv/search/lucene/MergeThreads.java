package io.vertikv.search.lucene;

import io.vertikv.search.index.SearchMemory;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads that merge the segments of all indexes, and the heap for the graphs that they build. Idle threads end. */
final class MergeThreads implements AutoCloseable {
  /** One long merge must not hold up all short ones. */
  private static final int THREADS_MIN = 2;
  private static final int THREADS_MAX = 8;
  private static final int PROCESSORS_PER_THREAD = 4;
  private static final int IDLE_SECONDS = 30;

  private final SearchMemory memory;
  private final int threads = Math.clamp(Runtime.getRuntime().availableProcessors() / PROCESSORS_PER_THREAD,
      THREADS_MIN, THREADS_MAX);
  /** Null: there was no merge yet. */
  private ThreadPoolExecutor executor;
  private boolean isClosed;
  private long graphBytes;

  MergeThreads(SearchMemory memory) { this.memory = memory; }

  /** Each index has at most one task in the queue. */
  synchronized void execute(Runnable task) {
    if (isClosed) return;
    if (executor == null) {
      executor = new ThreadPoolExecutor(threads, threads, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
          Thread.ofPlatform().daemon().name("search-merge-", 0).factory());
      executor.allowCoreThreadTimeOut(true);
    }
    executor.execute(task);
  }

  /** Of all graphs that are being merged. */
  long graphBytesMax() { return memory.bytesMax() / 4; }

  /** False: there is no room now. */
  synchronized boolean take(long bytes) {
    if (graphBytes + bytes > graphBytesMax() || !memory.take(bytes)) return false;
    graphBytes += bytes;
    return true;
  }

  synchronized void giveBack(long bytes) {
    graphBytes -= bytes;
    memory.giveBack(bytes);
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (executor != null) executor.shutdown();
  }
}
