package io.vertikv.transfer.backup;

import io.vertikv.store.file.AtomicFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Backups in a folder, one level of folders deep. */
public record FolderStorage(Path root) implements BackupStorage {
  /** A backup's file that reached the disk at once would delay the syncs of the Raft log. */
  private static final int BYTES_PER_SYNC = 1 << 20;

  @Override
  public void put(String name, byte[] content) throws IOException {
    Path file = root.resolve(name);
    if (!Files.isDirectory(file.getParent())) {
      Files.createDirectories(file.getParent());
      AtomicFiles.sync(root);
    }
    // Several nodes may write one file at a time, such as the heartbeat.
    Path draft = Files.createTempFile(file.getParent(), file.getFileName() + ".", AtomicFiles.DRAFT);
    try (Closeable _ = () -> Files.deleteIfExists(draft)) {
      AtomicFiles.replace(file, draft, content, BYTES_PER_SYNC);
    }
  }

  @Override
  public byte[] get(String name) throws IOException { return Files.readAllBytes(root.resolve(name)); }

  /** A folder that is not there is an empty one. */
  @Override
  public NavigableMap<String, Long> list() throws IOException {
    NavigableMap<String, Long> files = new TreeMap<>();
    if (!Files.exists(root)) return files;
    for (Path folder : entries(root)) {
      String name = folder.getFileName().toString();
      boolean isOurs = BackupSet.isId(name) || EncryptedStorage.isFolder(name) || name.equals(StorageOwner.FOLDER);
      if (!Files.isDirectory(folder) || !isOurs) continue;
      // A length of 0 for a draft that has just been renamed.
      for (Path file : entries(folder))
        files.put(folder.getFileName() + "/" + file.getFileName(), file.toFile().length());
    }
    return files;
  }

  /** Another node may just have deleted the folder with its last file. */
  private static List<Path> entries(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.toList();
    } catch (NoSuchFileException deleted) {
      return List.of();
    }
  }

  @Override
  public void delete(String name) throws IOException {
    Path file = root.resolve(name);
    Files.deleteIfExists(file);
    if (entries(file.getParent()).isEmpty()) Files.deleteIfExists(file.getParent());
  }

  @Override
  public void close() {}

  @Override
  public String toString() { return root.toString(); }
}
