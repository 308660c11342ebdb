package io.vertikv.store.engine.rocks;

import io.vertikv.store.engine.Family;
import java.nio.file.Path;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** A database without an engine around it, for tests that pause RocksDB's threads or call the parts directly. */
final class BareDatabase implements AutoCloseable {
  final RocksOptions options;
  final RocksDatabase parts;

  BareDatabase(Path folder, RocksConfig config, boolean compacting) throws RocksDBException {
    RocksDB.loadLibrary();
    options = new RocksOptions(config, compacting, false);
    parts = new RocksDatabase(folder, options, () -> Long.MAX_VALUE);
  }

  void put(Family family, int row, int bytes) throws RocksDBException {
    parts.db.put(parts.handle(family), options.write(), RandomRows.key(row), RandomRows.value(row, 0, bytes));
  }

  @Override
  public void close() {
    parts.close();
    options.close();
  }
}
