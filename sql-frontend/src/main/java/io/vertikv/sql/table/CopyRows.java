package io.vertikv.sql.table;

import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.text.CopyFormat;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Supplier;

/** The rows of COPY FROM in one of its formats. */
public sealed interface CopyRows permits CopyReader, BinaryCopyReader {
  /** @param pieces gives the client's messages, and then null */
  static CopyRows of(Supplier<byte[]> pieces, CopyFormat format, List<ColumnDefinition> columns, ZoneId zone) {
    CopyBytes bytes = new CopyBytes(pieces);
    return format.isBinary() ? new BinaryCopyReader(bytes, columns) : new CopyReader(bytes, format, columns, zone);
  }

  /** The values of the copied columns, before their modifiers are applied. Null after the last row. */
  Object[] next();

  /** The number of the line or row that was read last, from 1. */
  long line();
}
