package io.vertikv.sql.ddl;

import io.vertikv.sql.store.IndexLayout;

/** A statement needs an index on a table that has rows. It can run again when that has been {@linkplain IndexBuild built}. */
public final class IndexNeeded extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final long tableId;
  private final transient IndexLayout shape;

  IndexNeeded(long tableId, IndexLayout shape) {
    super(null, null, false, false);
    this.tableId = tableId;
    this.shape = shape;
  }

  public long tableId() { return tableId; }

  /** It has no id yet. */
  public IndexLayout shape() { return shape; }
}
