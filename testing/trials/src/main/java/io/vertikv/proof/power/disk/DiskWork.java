package io.vertikv.proof.power.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What a node is doing when it asks for a sync. */
public enum DiskWork {
  LOG_APPEND("an append to the Raft log"),
  LOG_ROLL("a roll of the Raft log"),
  ROCKSDB_LOG("a write to RocksDB's log"),
  FLUSH("a flush"),
  COMPACTION("a compaction"),
  MANIFEST("an edit of the manifest"),
  INDEX_COMMIT("a commit of an index"),
  OTHERS("another file's sync");

  private final String title;

  DiskWork(String title) { this.title = title; }

  public String title() { return title; }

  /** @param thread the kernel's id of the thread that waits for this sync */
  static DiskWork of(Inode synced, int thread) {
    return switch (synced.kind()) {
      case RAFT_LOG -> synced.isFolder() || !synced.wasSynced ? LOG_ROLL : LOG_APPEND;
      case ROCKSDB_LOG -> ROCKSDB_LOG;
      case TABLES -> ofTableWriter(thread);
      case MANIFEST -> MANIFEST;
      case LUCENE -> INDEX_COMMIT;
      case OTHERS -> OTHERS;
    };
  }

  /** Flushes and compactions write the same kind of file, but RocksDB runs them in pools of different names. */
  private static DiskWork ofTableWriter(int thread) {
    try {
      String name = Files.readString(Path.of("/proc", Integer.toString(thread), "comm"), ISO_8859_1);
      if (!name.startsWith("rocksdb:")) return OTHERS;
      return name.startsWith("rocksdb:high") ? FLUSH : COMPACTION;
    } catch (IOException killed) {
      return OTHERS;
    }
  }
}
