package io.vertikv.tools.folder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Whole folders. */
public final class Folders {
  private Folders() {}

  /** Copies a file or a folder with times and permissions; what is not there is not copied. */
  public static void copy(Path from, Path to) throws IOException {
    if (!Files.exists(from)) return;
    for (Path each : everything(from)) {
      Path copy = to.resolve(from.relativize(each).toString());
      if (Files.isDirectory(each)) Files.createDirectories(copy);
      else Files.copy(each, copy, StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS);
    }
  }

  /** With all that is in it; what is not there is gone already. */
  public static void delete(Path folder) throws IOException {
    if (!Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) return;
    for (Path each : everything(folder).stream().sorted(Comparator.reverseOrder()).toList()) Files.delete(each);
  }

  /** For large temporary files. In a container, a file in memory counts against the limit of the node. */
  public static Path temporaryOnDisk() {
    Path usual = Path.of(System.getProperty("java.io.tmpdir"));
    try {
      return Files.getFileStore(usual).type().equals("tmpfs") ? Path.of("/var/tmp") : usual;
    } catch (IOException missing) {
      // The first use of the folder reports it.
      return usual;
    }
  }

  private static List<Path> everything(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.toList();
    }
  }
}
