package io.vertikv.search.index;

/** The files of an index are not what was written. The store discards the index, and builds it again from the rows. */
public final class DamagedIndex extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public DamagedIndex(String message, Throwable cause) { super(message, cause); }
}
