package io.vertikv.transfer.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.NavigableMap;
import java.util.Optional;

/** Where backups lie: files by names with slashes. Any thread; blocks. */
public interface BackupStorage extends Closeable {
  /** When it returns the file is durable; nobody ever sees a part of it. */
  void put(String name, byte[] content) throws IOException;

  byte[] get(String name) throws IOException;

  /** Empty: there is no such file. */
  default Optional<byte[]> find(String name) throws IOException {
    try {
      return Optional.of(get(name));
    } catch (NoSuchFileException absent) {
      return Optional.empty();
    }
  }

  /** This storage without its encryption, for the files that belong to no set. */
  default BackupStorage plain() {
    return this;
  }

  /** All files, with their bytes. */
  NavigableMap<String, Long> list() throws IOException;

  void delete(String name) throws IOException;
}
