package io.vertikv.sql.pg;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.type.BinaryForm;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.TextForm;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/** What follows the two names in a Bind message: the parameters, and the formats that the client wants for the result. */
public final class BindValues {
  private final Formats formats;
  /** An element is null for NULL. */
  private final List<byte[]> values = new ArrayList<>();
  private final Formats resultFormats;

  /** Reads to the end of the message. */
  public BindValues(PgMessage message) {
    formats = Formats.read(message);
    for (int left = message.count(); left > 0; left--) {
      int length = message.integer();
      values.add(length == -1 ? null : message.bytes(length));
    }
    formats.requireFor(values.size());
    resultFormats = Formats.read(message);
    message.end();
  }

  List<byte[]> values() { return values; }

  Formats resultFormats() { return resultFormats; }

  /** Decodes a parameter, whose type is known only after the analysis of the statement. @param index from 0 */
  public Object value(int index, ColumnType type, ZoneId zone) {
    if (index >= values.size()) throw SqlState.UNDEFINED_PARAMETER.error("there is no parameter $" + (index + 1));
    byte[] bytes = values.get(index);
    if (bytes == null) return null;
    return formats.isBinary(index) ? BinaryForm.read(type, bytes) : TextForm.read(type, TextForm.utf8(bytes), zone);
  }
}
