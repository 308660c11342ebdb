package io.vertikv.search.lucene;

import io.vertikv.search.index.SearchMemory;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** The heap that the changes of all indexes take until they are in files: at most a third of the {@link SearchMemory}. Any thread. */
final class WriterBuffers {
  /** More would make a query wait longer for a refresh, and gain little. */
  private static final long BYTES_MAX = 256 << 20;
  private static final long GRANT_BYTES = 32 << 10;
  /** So much is used even while other commands fill the memory, since a file for each write would take more. */
  private static final long BYTES_MIN = 1 << 20;

  interface Holder {
    /** Writes the changes to files, and {@linkplain #release releases} their memory. Does not throw. */
    void makeRoom();
  }

  private final SearchMemory memory;
  private final Map<Holder, Long> granted = new LinkedHashMap<>();
  private long grantedBytes;
  private long takenBytes;

  WriterBuffers(SearchMemory memory) { this.memory = memory; }

  /** Notes what a holder has now. If that is too much, the largest holders make room. The caller must hold no lock of an index. */
  void grow(Holder holder, LongSupplier bytes) {
    Holder largest;
    while ((largest = refusal(holder, bytes.getAsLong())) != null) largest.makeRoom();
  }

  /** Null: the bytes are granted. */
  private synchronized Holder refusal(Holder holder, long bytes) {
    long own = granted.getOrDefault(holder, 0L);
    if (bytes <= own) return null;
    long wanted = Math.ceilDiv(bytes, GRANT_BYTES) * GRANT_BYTES;
    long total = grantedBytes + wanted - own;
    boolean fits = total <= Math.min(BYTES_MAX, memory.bytesMax() / 3);
    if (fits && memory.take(total - takenBytes)) takenBytes = total;
    if (takenBytes == total || fits && total <= BYTES_MIN) {
      granted.put(holder, wanted);
      grantedBytes = total;
      return null;
    }
    return granted.entrySet().stream().filter(other -> other.getValue() > bytes).max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey).orElse(holder);
  }

  synchronized void release(Holder holder) {
    if (granted.remove(holder) instanceof Long bytes) grantedBytes -= bytes;
    if (takenBytes <= grantedBytes) return;
    memory.giveBack(takenBytes - grantedBytes);
    takenBytes = grantedBytes;
  }
}
