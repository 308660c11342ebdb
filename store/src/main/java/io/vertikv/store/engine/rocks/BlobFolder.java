package io.vertikv.store.engine.rocks;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** The blob files in the engine's folder, for one pass over the tables: it remembers what it has seen. One thread at a time. */
final class BlobFolder {
  static final long NONE = Long.MAX_VALUE;
  private static final int REMEMBERED_MAX = 1 << 17;

  private final Path folder;
  private final Map<Long, Long> sizes = new HashMap<>();
  private long oldest = -1;

  BlobFolder(Path folder) { this.folder = folder; }

  /** The lowest number of a blob file, or {@link #NONE}. */
  long oldest() {
    if (oldest >= 0) return oldest;
    oldest = NONE;
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder,
        file -> file.getFileName().toString().matches("[0-9]{1,18}\\.blob"))) {
      for (Path file : files) oldest = Math.min(oldest, LiveTable.numberOf(file.toString()));
    } catch (IOException | DirectoryIteratorException newOrUnreadable) {
      // Opening the database creates the folder, or says what is wrong with it.
      return NONE;
    }
    return oldest;
  }

  /** 0 if there is no blob file with this number. */
  long size(long number) {
    if (sizes.size() == REMEMBERED_MAX) sizes.clear();
    return sizes.computeIfAbsent(number, _ -> path(folder, number).toFile().length());
  }

  static Path path(Path folder, long number) {
    return folder.resolve(String.format(Locale.ROOT, "%06d.blob", number));
  }
}
