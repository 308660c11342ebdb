package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class RocksFamiliesTest {
  @TempDir
  Path folder;

  @Test
  void aFamilyWithRowsUnderAWrongIdIsRefusedAndNotDropped() throws RocksDBException {
    try (RocksDB db = RocksDB.open(folder.toString())) {
      for (Family family : List.of(Family.WRITE, Family.HISTORY, Family.TTL)) {
        try (ColumnFamilyHandle handle = db
            .createColumnFamily(new ColumnFamilyDescriptor(Bytes.utf8(family.label()).array()))) {
          db.put(handle, new byte[1], new byte[1]);
        }
      }
    }
    for (int start = 0; start < 2; start++) {
      EngineFailure refusal = assertThrows(EngineFailure.class,
          () -> RocksEngine.open(folder, RocksConfig.defaults(64 << 20)).close());
      assertEquals("family ttl has id 3, expected 6", refusal.getMessage());
    }
  }
}
