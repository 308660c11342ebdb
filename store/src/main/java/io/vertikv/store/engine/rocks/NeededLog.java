package io.vertikv.store.engine.rocks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.vertikv.store.file.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A note of RocksDB's newest log that has a durable batch, by which a start finds that this log was removed. The note may outlive its log,
 * because the MANIFEST says which logs a flush has released.
 *
 * <p>RocksDB has no such check. {@code track_and_verify_wals_in_manifest} leaves out the log that is being written.
 * {@code track_and_verify_wals} is experimental, and refuses every folder without a log, even if nothing is lost.
 */
final class NeededLog {
  private static final Logger LOG = LoggerFactory.getLogger(NeededLog.class);
  private static final String FILE = "NEEDED";

  private final Path folder;
  /** The logs of all batches that were written up to this version are handled. Guarded by this. */
  private long handledVersion = -1;
  /** The log's number at the last attempt. Guarded by this. */
  private long handledLog;

  NeededLog(Path folder) { this.folder = folder; }

  /**
   * After a durable write. It touches no file if the version shows that RocksDB has not begun a log since an earlier write. A full disk
   * must not fail a write that has succeeded, so a note that cannot be written leaves that log unchecked. Blocks. Any thread.
   *
   * @param versionBefore {@link RocksProperties#versionOfAll} before the write
   * @param versionAfter the same after it
   */
  synchronized void wrote(long versionBefore, long versionAfter) {
    if (versionAfter <= handledVersion) return;
    handledVersion = Math.max(handledVersion, versionBefore);
    long log = RocksLog.newestWrittenNumber(folder).orElse(0);
    if (log <= handledLog) return;
    handledLog = log;
    try {
      // Another thread's write may have begun that log, and a power cut must not keep the note without the log's name.
      AtomicFiles.sync(folder);
      AtomicFiles.replace(folder.resolve(FILE), (log + "\n").getBytes(ISO_8859_1));
    } catch (IOException failure) {
      LOG.warn("noting that {} is needed failed: {}", RocksLog.path(folder, log), failure.toString());
    }
  }

  /** The log's number. Empty if there is no sound note. */
  static OptionalLong of(Path folder) throws IOException {
    Path file = folder.resolve(FILE);
    if (!Files.isRegularFile(file)) return OptionalLong.empty();
    String note = Files.readString(file, ISO_8859_1);
    return note.matches("[0-9]{1,18}\n") ? OptionalLong.of(Long.parseLong(note.strip())) : OptionalLong.empty();
  }
}
