package io.vertikv.proof.chaos.cluster;

import io.vertikv.tools.folder.Folders;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Damages the search indexes of a node that is down. */
public final class IndexDamage {
  /** In a node's data folder. */
  public static final String FOLDER = "search";

  private IndexDamage() {}

  public static void deleteAll(Path data) throws IOException {
    if (Files.exists(data.resolve(FOLDER))) Folders.delete(data.resolve(FOLDER));
  }

  /** Changes one byte of one file, if the node has any. */
  public static void changeByte(Path data, RandomGenerator random) throws IOException {
    if (!Files.exists(data.resolve(FOLDER))) return;
    List<Path> files;
    try (Stream<Path> all = Files.walk(data.resolve(FOLDER))) {
      files = all.filter(file -> Files.isRegularFile(file) && file.toFile().length() > 0).sorted().toList();
    }
    if (files.isEmpty()) return;
    try (RandomAccessFile file = new RandomAccessFile(files.get(random.nextInt(files.size())).toFile(), "rw")) {
      long position = random.nextLong(file.length());
      file.seek(position);
      int before = file.read();
      file.seek(position);
      file.write(~before);
    }
  }
}
