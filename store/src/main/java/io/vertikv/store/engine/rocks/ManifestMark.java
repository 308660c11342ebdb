package io.vertikv.store.engine.rocks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.file.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The length up to which RocksDB's MANIFEST is known to be synced. A hole below that mark is damage, whatever it looks like. The mark
 * follows the edits whose loss nothing else would show: the list of all tables at a start, and the ingestion of a snapshot's tables,
 * after which the region's records go to RocksDB's log alone.
 */
final class ManifestMark {
  private static final String FILE = "SYNCED";
  private static final Pattern CONTENT = Pattern.compile("(MANIFEST-[0-9]+) ([0-9]{1,18})\n");

  private final Path folder;

  ManifestMark(Path folder) { this.folder = folder; }

  /** Puts the mark at the present end of an open database's MANIFEST. Blocks. Any thread. */
  synchronized void advance() {
    try {
      String name = Files.readString(folder.resolve("CURRENT"), ISO_8859_1).strip();
      long length = Files.size(folder.resolve(name));
      // The length may include a write of RocksDB that is under way.
      AtomicFiles.sync(folder.resolve(name));
      AtomicFiles.replace(folder.resolve(FILE), (name + " " + length + "\n").getBytes(ISO_8859_1));
    } catch (IOException failure) {
      throw new EngineFailure(EngineFailure.Kind.IO, "marking the MANIFEST in " + folder + " failed: " + failure,
          failure);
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
