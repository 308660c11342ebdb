package io.vertikv.proof.volume;

import java.io.File;
import java.nio.file.Path;

/** The files of a data folder. @param engineBytes of the tables and blob files */
public record FolderUse(long bytes, long engineBytes, int tables, int blobFiles) {
  private static final String TABLE = ".sst";
  private static final String BLOB_FILE = ".blob";

  public static FolderUse of(Path folder) { return of(folder.toFile()); }

  /** True for a table or blob file. RocksDB never changes such a file. */
  static boolean isImmutable(String name) {
    return name.endsWith(TABLE) || name.endsWith(BLOB_FILE);
  }

  /** The node deletes files meanwhile; {@link File} gives those a length of 0, where {@code Files.walk} would throw. */
  private static FolderUse of(File file) {
    File[] children = file.listFiles();
    if (children == null) {
      String name = file.getName();
      long bytes = file.length();
      return new FolderUse(bytes, isImmutable(name) ? bytes : 0, name.endsWith(TABLE) ? 1 : 0,
          name.endsWith(BLOB_FILE) ? 1 : 0);
    }
    FolderUse sum = new FolderUse(0, 0, 0, 0);
    for (File child : children) sum = sum.plus(of(child));
    return sum;
  }

  private FolderUse plus(FolderUse other) {
    return new FolderUse(bytes + other.bytes, engineBytes + other.engineBytes, tables + other.tables,
        blobFiles + other.blobFiles);
  }
}
