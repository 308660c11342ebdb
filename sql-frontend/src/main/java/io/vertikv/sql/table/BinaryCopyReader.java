package io.vertikv.sql.table;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.memory.RunningWork;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.text.CopyFormat;
import io.vertikv.sql.type.BinaryForm;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** Reads the rows of COPY FROM in the binary format: a header, and then each row as a count and fields with their lengths. */
final class BinaryCopyReader implements CopyRows {
  /** A reader must understand each flag in the upper half. PostgreSQL 15 accepts none. */
  private static final int CRITICAL_FLAGS = 0xFFFF_0000;
  private static final int END_MARKER = -1;
  private static final int NULL_LENGTH = -1;

  private final CopyBytes bytes;
  private final List<ColumnDefinition> columns;
  private long line;

  BinaryCopyReader(CopyBytes bytes, List<ColumnDefinition> columns) {
    this.bytes = bytes;
    this.columns = columns;
    byte[] signature = CopyFormat.signature();
    if (!Arrays.equals(signature, bytes.next(signature.length)))
      throw CopyBytes.malformed("COPY file signature not recognized");
    if ((integer() & CRITICAL_FLAGS) != 0) throw CopyBytes.malformed("unrecognized critical flags in COPY file header");
    int extension = integer();
    if (extension < 0 || !bytes.skip(extension)) throw CopyBytes.malformed("invalid COPY file header (wrong length)");
  }

  @Override
  public long line() { return line; }

  @Override
  public Object[] next() {
    line++;
    byte[] start = bytes.next(Short.BYTES);
    if (start == null) return null;
    int count = ByteBuffer.wrap(start).getShort();
    if (count == END_MARKER) {
      if (bytes.peek() >= 0) throw CopyBytes.malformed("received copy data after EOF marker");
      return null;
    }
    if (count != columns.size())
      throw CopyBytes.malformed("row field count is " + count + ", expected " + columns.size());
    Object[] values = new Object[count];
    long rowBytes = 0;
    for (int i = 0; i < count; i++) {
      int length = integer();
      if (length == NULL_LENGTH) continue;
      if (length < 0) throw CopyBytes.malformed("invalid field size");
      rowBytes += length;
      if (rowBytes > CopyBytes.ROW_BYTES_MAX)
        throw SqlState.PROGRAM_LIMIT_EXCEEDED.error("a row is longer than " + CopyBytes.ROW_BYTES_MAX + " bytes");
      RunningWork.scratch(CopyBytes.ROW_COPIES * rowBytes);
      values[i] = BinaryForm.read(columns.get(i).type(), take(length));
    }
    return values;
  }

  private int integer() { return ByteBuffer.wrap(take(Integer.BYTES)).getInt(); }

  private byte[] take(int length) {
    byte[] taken = bytes.next(length);
    if (taken == null) throw CopyBytes.malformed("unexpected EOF in COPY data");
    return taken;
  }
}
