package io.vertikv.sql.table;

/** The rows of COPY FROM in one of its formats. */
sealed interface CopyRows permits CopyReader, BinaryCopyReader {
  /** The values of the copied columns, before their modifiers are applied. Null after the last row. */
  Object[] next();

  /** The number of the line or row that was read last, from 1. */
  long line();
}
