package io.vertikv.sql.storage;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/** The reads of raw keys, which are the same inside a {@link StorageTransaction} and outside of one, in a {@link Storage}. */
public interface StorageReader {
  /** The value is null if the key is absent. */
  Future<Buffer> get(Buffer key);

  /** The values are in the order of the keys, and null for an absent key. */
  Future<List<Buffer>> getAll(List<Buffer> keys);

  /** A page may be short or empty although the scan goes on. */
  Future<Scan.Page> page(Scan scan);

  /** Collects all pages in memory. */
  Future<List<KeyValue>> scan(Scan scan);

  Future<Long> count(RawRange range);
}
