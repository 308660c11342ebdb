package io.vertikv.txn;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Rows with ascending keys in a few arrays. As objects, the rows of a load would be copied by the garbage collector, and then be encoded one
 * by one on an event loop. Not thread-safe.
 *
 * <pre>
 * chunk: (key sized | value sized)*
 * </pre>
 */
public final class PackedRows {
  private final List<byte[]> chunks = new ArrayList<>();
  private byte[] firstKey;
  private byte[] lastKey;
  private long sizeBytes;

  /** Adds one chunk. There must be a row, each must have a value, and the keys must ascend behind the earlier ones. */
  public PackedRows add(List<OverlayCursor.Entry> rows) {
    int bytes = 0;
    for (OverlayCursor.Entry row : rows) bytes = Math.addExact(bytes, sizedBytes(row.key()) + sizedBytes(row.value()));
    ByteWriter chunk = new ByteWriter(bytes);
    for (OverlayCursor.Entry row : rows) chunk.sized(row.key()).sized(row.value());
    chunks.add(chunk.finish());
    if (firstKey == null) firstKey = rows.getFirst().key();
    lastKey = rows.getLast().key();
    sizeBytes += bytes;
    return this;
  }

  private static int sizedBytes(byte[] bytes) { return ByteWriter.varintBytes(bytes.length) + bytes.length; }

  /** A copy that shares the chunks. */
  PackedRows copy() {
    PackedRows copy = new PackedRows();
    copy.chunks.addAll(chunks);
    copy.firstKey = firstKey;
    copy.lastKey = lastKey;
    copy.sizeBytes = sizeBytes;
    return copy;
  }

  public List<byte[]> chunks() { return chunks; }

  public long sizeBytes() { return sizeBytes; }

  /** The smallest range that has all keys. There must be a row. */
  public KeyRange range() {
    return new KeyRange(firstKey, Arrays.copyOf(lastKey, lastKey.length + 1));
  }

  /** The spans are valid during the call. */
  public void forEach(BiConsumer<Span, Span> row) {
    for (byte[] chunk : chunks) forEach(Span.whole(chunk), row);
  }

  /** Visits the rows of one chunk. */
  public static void forEach(Span chunk, BiConsumer<Span, Span> row) {
    Span key = new Span();
    Span value = new Span();
    ByteReader in = new ByteReader(chunk.bytes(), chunk.at(), chunk.length());
    while (in.remaining() > 0) row.accept(in.sized(key), in.sized(value));
  }
}
