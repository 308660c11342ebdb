package io.vertikv.proof.chaos.cluster;

import io.vertikv.server.store.StoreDisk;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Damages the engine of a node, which may be running. */
public final class TableDamage {
  private TableDamage() {}

  /** The table files of a node, also one that a compaction is writing. */
  public static Set<Path> tables(Path data) throws IOException {
    return files(data, ".sst");
  }

  private static Set<Path> files(Path data, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(data.resolve(StoreDisk.ENGINE_FOLDER))) {
      return files.filter(file -> file.toString().endsWith(suffix)).collect(Collectors.toSet());
    }
  }

  /**
   * Changes a byte among the rows of the largest table file, and returns that file. A node has tables after a clean
   * stop.
   */
  public static Path flipByte(Path data) throws IOException { return flipByte(data, ".sst"); }

  /** Changes a byte of the largest blob file, and returns that file. */
  public static Path flipByteOfValue(Path data) throws IOException {
    return flipByte(data, ".blob");
  }

  private static Path flipByte(Path data, String suffix) throws IOException {
    Path table = files(data, suffix).stream().max(Comparator.comparingLong(file -> file.toFile().length()))
        .orElseThrow(() -> new IOException(data + " has no " + suffix + " file"));
    try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
      file.seek(file.length() / 2);
      int before = file.read();
      file.seek(file.length() / 2);
      file.write(before ^ 1);
    }
    return table;
  }
}
