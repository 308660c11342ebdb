package io.vertikv.proof.chaos.cluster;

import io.vertikv.tools.folder.Folders;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Damages the search indexes and the graphs of vector sets of a node that is down. */
public final class IndexDamage {
  /** In a node's data folder. */
  public static final String FOLDER = "search";
  private static final List<String> FOLDERS = List.of(FOLDER, "graphs");

  private IndexDamage() {}

  public static void deleteAll(Path data) throws IOException {
    for (String name : FOLDERS) if (Files.exists(data.resolve(name))) Folders.delete(data.resolve(name));
  }

  /** Changes one byte of one file in each of the two folders, if it has any. */
  public static void changeByte(Path data, RandomGenerator random) throws IOException {
    for (String name : FOLDERS) if (Files.exists(data.resolve(name))) changeByteIn(data.resolve(name), random);
  }

  private static void changeByteIn(Path folder, RandomGenerator random) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(folder)) {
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
