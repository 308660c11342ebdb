package io.vertikv.search.store;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.search.document.DocumentReader;
import io.vertikv.search.index.SearchMemory;
import java.util.concurrent.Semaphore;

/**
 * The heap of the large documents that a store is indexing. Whether a key is indexed must not depend on the node's load,
 * so a document is refused only if it is larger than the whole {@link SearchMemory}, and could end the node at each
 * start. Those that find no room now are indexed one at a time. Any thread.
 */
final class DocumentMemory {
  /** The number of indexers bounds the sum of such documents. */
  private static final long UNCOUNTED_BYTES_MAX = 1 << 20;

  private final SearchMemory memory;
  private final Semaphore withoutRoom = new Semaphore(1, true);

  DocumentMemory(SearchMemory memory) { this.memory = memory; }

  /** Of one document. For one thread. */
  final class Claim implements AutoCloseable {
    private long keptBytes;
    private long takenBytes;
    private boolean lacksRoom;

    /**
     * May wait for another document, so the caller must hold no lock of an index.
     *
     * @throws CommandError {@link DocumentReader#TOO_LARGE}
     */
    void keep(long bytes) {
      keptBytes += bytes;
      if (keptBytes <= UNCOUNTED_BYTES_MAX) return;
      if (keptBytes > memory.bytesMax()) throw DocumentReader.TOO_LARGE;
      if (lacksRoom) return;
      lacksRoom = keptBytes > memory.bytesMax() / 2 || !memory.take(keptBytes - takenBytes);
      if (lacksRoom) withoutRoom.acquireUninterruptibly();
      else takenBytes = keptBytes;
    }

    @Override
    public void close() {
      if (takenBytes > 0) memory.giveBack(takenBytes);
      if (lacksRoom) withoutRoom.release();
    }
  }
}
