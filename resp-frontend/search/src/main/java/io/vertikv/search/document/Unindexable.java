package io.vertikv.search.document;

/** A key's values cannot be indexed. The message is shown by FT.INFO. */
final class Unindexable extends Exception {
  private static final long serialVersionUID = 1L;

  Unindexable(String why) { super(why, null, false, false); }
}
