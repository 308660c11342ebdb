package io.vertikv.store.engine.rocks;

import org.rocksdb.RocksDBException;

/** Work that calls RocksDB and has no result. */
interface RocksCall {
  void run() throws RocksDBException;
}
