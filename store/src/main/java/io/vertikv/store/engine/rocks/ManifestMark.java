package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RocksManifest.BLOCK_BYTES;
import static io.vertikv.store.engine.rocks.RocksManifest.HEADER_BYTES;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.file.AtomicFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The length up to which RocksDB's MANIFEST is known to be synced. A hole below that mark is damage, whatever it looks like. The mark
 * passes an edit before the store relies on it: the list of all tables at a start; the ingestion of a snapshot's tables, after which the
 * region's records go to RocksDB's log alone; and a flush, after which the Raft log gives up its entries.
 */
final class ManifestMark {
  private static final Logger LOG = LoggerFactory.getLogger(ManifestMark.class);
  private static final String FILE = "SYNCED";
  private static final Pattern CONTENT = Pattern.compile("(MANIFEST-[0-9]+) ([0-9]{1,18})\n");

  private final Path folder;
  /** The MANIFEST's name and length at the last attempt. Guarded by this. */
  private String handled = "";
  /** The largest version that {@link #advanceFor} has handled. Guarded by this. */
  private long handledVersion = -1;

  ManifestMark(Path folder) { this.folder = folder; }

  /**
   * Puts the mark at the present end of an open database's MANIFEST, unless it is there. A full disk must not keep the store from starting
   * or from cutting its log, so a mark that cannot be written is removed. The next start then cuts nothing off. Blocks. Any thread.
   */
  synchronized void advance() {
    String state = "";
    try {
      String name = Files.readString(folder.resolve("CURRENT"), ISO_8859_1).strip();
      long length = Files.size(folder.resolve(name));
      state = name + " " + length;
      if (state.equals(handled)) return;
      String mark = name + " " + wholeBytes(folder.resolve(name), length) + "\n";
      // The length may include a write of RocksDB that is under way.
      AtomicFiles.sync(folder.resolve(name));
      AtomicFiles.replace(folder.resolve(FILE), mark.getBytes(ISO_8859_1));
    } catch (IOException failure) {
      remove(failure);
    }
    handled = state;
  }

  /**
   * As {@link #advance}, but touches no file if the mark has passed this version. The Raft log asks for each region's flushed state.
   *
   * @param version see {@link RocksProperties#versionOfAll}
   */
  synchronized void advanceFor(long version) {
    if (version <= handledVersion) return;
    advance();
    handledVersion = version;
  }

  /** Leaves out a fragment that RocksDB is still appending, because a power cut may yet take its rest. */
  private static long wholeBytes(Path manifest, long length) throws IOException {
    byte[] block = new byte[(int) (length % BLOCK_BYTES)];
    try (RandomAccessFile file = new RandomAccessFile(manifest.toFile(), "r")) {
      file.seek(length - block.length);
      file.readFully(block);
    }
    LogFragments fragments = new LogFragments(block);
    int last = fragments.firstUnsound();
    boolean unfinished = last + HEADER_BYTES > block.length || fragments.end(last) > block.length;
    return unfinished ? length - block.length + last : length;
  }

  private void remove(IOException cause) {
    String message = "marking the MANIFEST in " + folder + " failed: " + cause;
    try {
      if (Files.deleteIfExists(folder.resolve(FILE))) LOG.warn("{}", message);
      AtomicFiles.sync(folder);
    } catch (IOException failure) {
      failure.addSuppressed(cause);
      throw new EngineFailure(EngineFailure.Kind.IO, message, failure);
    }
  }

  /** Empty if this MANIFEST has no mark, as when an earlier release has written it. */
  static OptionalLong of(Path manifest) throws IOException {
    Path file = manifest.resolveSibling(FILE);
    if (!Files.isRegularFile(file)) return OptionalLong.empty();
    Matcher mark = CONTENT.matcher(Files.readString(file, ISO_8859_1));
    return mark.matches() && mark.group(1).equals(manifest.getFileName().toString())
        ? OptionalLong.of(Long.parseLong(mark.group(2)))
        : OptionalLong.empty();
  }
}
