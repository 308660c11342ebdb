package io.vertikv.store.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;

/** Files that are replaced as a whole. */
public final class AtomicFiles {
  public static final String DRAFT = ".new";

  private AtomicFiles() {}

  /** Written aside, synced and renamed, so that a crash leaves the old one or the new one. Only its owner may read it. Blocks. */
  public static void replace(Path file, byte[] content) throws IOException {
    replace(file, file.resolveSibling(file.getFileName() + DRAFT), content, Integer.MAX_VALUE);
  }

  /**
   * Like {@link #replace(Path, byte[])}, with a sync after each {@code bytesPerSync} of the content.
   *
   * @param draft in the file's folder; no other writer may use it meanwhile
   */
  public static void replace(Path file, Path draft, byte[] content, int bytesPerSync) throws IOException {
    try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
        StandardOpenOption.TRUNCATE_EXISTING)) {
      keepPrivate(draft);
      for (int at = 0; at < content.length; at += Math.min(bytesPerSync, content.length - at)) {
        if (at > 0) channel.force(false);
        ByteBuffer slice = ByteBuffer.wrap(content, at, Math.min(bytesPerSync, content.length - at));
        while (slice.hasRemaining()) channel.write(slice);
      }
      channel.force(true);
    }
    publish(draft, file);
  }

  /** A draft that is on disk takes the file's place. Blocks. */
  public static void publish(Path draft, Path file) throws IOException {
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    sync(file.toAbsolutePath().getParent());
  }

  /** Makes a file durable, or the entries of a folder. Blocks. */
  public static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /** Where the file system knows of such things. */
  public static void keepPrivate(Path file) throws IOException {
    PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    if (view != null) view.setPermissions(PosixFilePermissions.fromString("rw-------"));
  }
}
