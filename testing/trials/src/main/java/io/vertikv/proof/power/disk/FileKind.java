package io.vertikv.proof.power.disk;

import java.util.Arrays;
import java.util.regex.Pattern;

/** The kinds of files in a node's data folder. */
public enum FileKind {
  RAFT_LOG("Raft log", "/log(/.*)?"),
  ROCKSDB_LOG("RocksDB's log", "/engine/\\d+\\.log"),
  TABLES("tables", "/(engine|snapshots)/.*\\.(sst|blob|run)"),
  MANIFEST("manifest", "/engine/(MANIFEST-\\d+|CURRENT)"),
  LUCENE("Lucene", "/search(/.*)?"),
  OTHERS("others", ".*");

  private final String title;
  private final Pattern paths;

  FileKind(String title, String paths) {
    this.title = title;
    this.paths = Pattern.compile(paths, Pattern.DOTALL);
  }

  public String title() { return title; }

  /** The path begins at the data folder, with a slash. */
  static FileKind of(String path) {
    return Arrays.stream(values()).filter(kind -> kind.paths.matcher(path).matches()).findFirst().orElseThrow();
  }
}
