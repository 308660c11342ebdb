package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;

class IteratorPoolTest {
  private static final RocksConfig CONFIG = RocksConfig.defaults(64 << 20);

  @Test
  void iteratorsThatThePoolHasNoRoomForAreClosed(@TempDir Path folder) throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, CONFIG, false); ReadOptions options = new ReadOptions()) {
      List<BoundedIterator> borrowed = new ArrayList<>();
      for (int i = 0; i < 6; i++)
        borrowed.add(bare.parts.pool.borrow(Family.WRITE, RandomRows.range(0, 1), ReadTier.DISK, options));
      for (BoundedIterator each : borrowed) bare.parts.pool.giveBack(Family.WRITE, ReadTier.DISK, each);
      assertEquals(4, borrowed.stream().filter(each -> each.iterator().isOwningHandle()).count());
    }
  }
}
