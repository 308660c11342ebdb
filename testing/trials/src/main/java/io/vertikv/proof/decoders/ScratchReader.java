package io.vertikv.proof.decoders;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.sql.storage.StorageReader;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.NavigableMap;

/** The reads of a {@link ScratchStorage} and of its transactions. A scan has one page. */
abstract class ScratchReader implements StorageReader {
  final NavigableMap<Buffer, Buffer> keys;

  ScratchReader(NavigableMap<Buffer, Buffer> keys) { this.keys = keys; }

  final NavigableMap<Buffer, Buffer> within(RawRange range) {
    if (range.to().length() == 0) return keys.tailMap(range.from(), true);
    boolean isEmpty = keys.comparator().compare(range.from(), range.to()) >= 0;
    return keys.subMap(range.from(), true, isEmpty ? range.from() : range.to(), false);
  }

  @Override
  public Future<Buffer> get(Buffer key) { return Future.succeededFuture(keys.get(key)); }

  @Override
  public Future<List<Buffer>> getAll(List<Buffer> asked) {
    return Future.succeededFuture(asked.stream().map(keys::get).toList());
  }

  @Override
  public Future<Scan.Page> page(Scan scan) { return scan(scan).map(entries -> new Scan.Page(entries, null)); }

  @Override
  public Future<List<KeyValue>> scan(Scan scan) {
    List<KeyValue> entries = within(scan.range()).entrySet().stream()
        .map(entry -> new KeyValue(entry.getKey(), entry.getValue())).toList();
    return Future.succeededFuture(scan.isBackwards() ? entries.reversed() : entries);
  }

  @Override
  public Future<Long> count(RawRange range) { return Future.succeededFuture((long) within(range).size()); }
}
