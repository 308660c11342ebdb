package io.vertikv.store.engine;

/**
 * The column families of a store (store/README.md, "Storage"). Ids are on disk, and between stores: one that was given is never given again, also
 * when its family is no more.
 */
public enum Family {
  /** RocksDB's default family; also the store's own records: applied index, region descriptors, counters. */
  META(0, "default"),
  /** The newest committed version of each key, under the key. */
  WRITE(1, "write"),
  /** Versions that were replaced and can still be read: escaped key | timestamp of what replaced them. */
  HISTORY(2, "history"),
  /** Index of due times: partition | due time | key. */
  TTL(6, "ttl");

  private static final Family[] BY_ID = new Family[7];

  static {
    for (Family family : values()) BY_ID[family.id] = family;
  }

  private final int id;
  private final String label;

  Family(int id, String label) {
    this.id = id;
    this.label = label;
  }

  /** The one with this id; null: there is none. */
  public static Family of(long id) {
    return id >= 0 && id < BY_ID.length ? BY_ID[(int) id] : null;
  }

  /** What it is called by in RocksDB's batches and in snapshots. */
  public int id() { return id; }

  /** The name in RocksDB. */
  public String label() { return label; }
}
