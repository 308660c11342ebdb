package io.vertikv.sql.storage;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawRange;
import io.vertikv.client.RawReader;
import io.vertikv.client.Scan;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/** The reads that a {@link ClientStorage} and its transactions have in common. */
abstract class ClientReader implements StorageReader {
  private final RawReader reader;

  ClientReader(RawReader reader) { this.reader = reader; }

  @Override
  public Future<Buffer> get(Buffer key) { return reader.get(key); }

  @Override
  public Future<List<Buffer>> getAll(List<Buffer> keys) { return reader.getAll(keys); }

  @Override
  public Future<Scan.Page> page(Scan scan) { return reader.page(scan); }

  @Override
  public Future<List<KeyValue>> scan(Scan scan) { return reader.scan(scan); }

  @Override
  public Future<Long> count(RawRange range) { return reader.count(range); }
}
