package io.vertikv.search.lucene;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Second names for the files that are open without a mapping or a descriptor. Lucene deletes files that a merge or a
 * closed writer's view still reads, and a new build uses the names of the old files. Any thread.
 */
final class FileLinks {
  private final Path folder;
  private final AtomicLong count = new AtomicLong();

  /** @param folder empty or missing, and on the file system of the indexes */
  FileLinks(Path folder) {
    this.folder = folder;
  }

  /** A new name of the file, or a copy where there are no links. The caller deletes it. */
  Path to(Path file) throws IOException {
    Path link = Files.createDirectories(folder).resolve(Long.toString(count.incrementAndGet()));
    try {
      return Files.createLink(link, file);
    } catch (FileSystemException | UnsupportedOperationException noLinks) {
      return Files.copy(file, link);
    }
  }
}
