package io.vertikv.proof.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeSampleTest {
  @TempDir
  private Path data;

  private void file(String name, long bytes) throws IOException {
    Path folder = Files.createDirectories(data.resolve("engine"));
    try (RandomAccessFile file = new RandomAccessFile(folder.resolve(name).toFile(), "rw")) {
      file.setLength(bytes);
    }
  }

  @Test
  void theTextLogsAndTheManifestOfRocksDbCountOnlyBeyondTheirBounds() throws IOException {
    file("000012.sst", 100);
    file("000013.log", 20);
    file("LOG", 16 << 20);
    file("MANIFEST-000005", 64 << 20);
    assertEquals(120, NodeSample.diskBytes(data));
    for (int i = 1; i <= 4; i++) file("LOG.old." + i, 16 << 20);
    assertEquals(120 + (16 << 20), NodeSample.diskBytes(data));
  }
}
