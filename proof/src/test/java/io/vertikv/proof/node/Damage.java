package io.vertikv.proof.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.HealthListener;
import io.vertikv.store.engine.rocks.RocksConfig;
import io.vertikv.store.engine.rocks.RocksEngine;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What a bad disk does to a folder. */
final class Damage {
  private Damage() {}

  /** Of what has sunk below level 0: above it a compaction would soon meet the damage, and end the node. */
  static void flipBits(Path engine) throws IOException {
    try (RocksEngine data = RocksEngine.open(engine, RocksConfig.defaults(RocksConfig.MEMORY_BYTES_MIN),
        HealthListener.DEAF)) {
      data.compact(Family.WRITE, KeyRange.ALL);
    }
    List<Path> tables;
    try (Stream<Path> files = Files.list(engine)) {
      tables = files.filter(file -> file.toString().endsWith(".sst") && file.toFile().length() > 500_000).toList();
    }
    assertTrue(!tables.isEmpty());
    for (Path each : tables) {
      try (RandomAccessFile table = new RandomAccessFile(each.toFile(), "rw")) {
        table.seek(table.length() / 2);
        table.write(new byte[64]);
      }
    }
  }
}
