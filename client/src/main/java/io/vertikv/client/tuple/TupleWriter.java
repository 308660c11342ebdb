package io.vertikv.client.tuple;

import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Writes the encoding that {@link TupleReader} describes. */
final class TupleWriter {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  private TupleWriter() {}

  static byte[] pack(byte[] prefix, Object[] values) {
    TupleWriter writer = new TupleWriter();
    writer.out.writeBytes(prefix);
    // Java passes a lone null as the array itself.
    if (values == null) writer.write(null);
    else for (Object value : values) writer.write(value);
    return writer.out.toByteArray();
  }

  private void write(Object value) {
    if (value == null) out.write(TupleReader.NULL);
    else if (value instanceof Boolean truth) out.write(truth ? TupleReader.TRUE : TupleReader.FALSE);
    else if (isInteger(value)) integer(((Number) value).longValue());
    else if (value instanceof Double || value instanceof Float) floating(((Number) value).doubleValue());
    else if (value instanceof String text) escaped(TupleReader.STRING, utf8(text));
    else if (value instanceof byte[] bytes) escaped(TupleReader.BYTES, bytes);
    else if (value instanceof Buffer bytes) escaped(TupleReader.BYTES, bytes.getBytes());
    else if (value instanceof UUID id) uuid(id);
    else throw new IllegalArgumentException("a tuple cannot hold a " + value.getClass().getName());
  }

  private static boolean isInteger(Object value) {
    return value instanceof Long || value instanceof Integer || value instanceof Short || value instanceof Byte;
  }

  private static byte[] utf8(String text) {
    if (text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)) {
      throw new IllegalArgumentException("a string with an unpaired surrogate has no UTF-8 form");
    }
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private void integer(long value) {
    int length = TupleReader.lengthOf(value);
    out.write(TupleReader.ZERO + (value < 0 ? -length : length));
    bigEndian(value < 0 ? value - 1 : value, length);
  }

  private void floating(double value) {
    long bits = Double.doubleToLongBits(value);
    out.write(TupleReader.DOUBLE);
    bigEndian(bits < 0 ? ~bits : bits ^ Long.MIN_VALUE, Long.BYTES);
  }

  private void uuid(UUID id) {
    out.write(TupleReader.UUID_CODE);
    bigEndian(id.getMostSignificantBits(), Long.BYTES);
    bigEndian(id.getLeastSignificantBits(), Long.BYTES);
  }

  private void escaped(int code, byte[] bytes) {
    out.write(code);
    for (byte b : bytes) {
      out.write(b);
      if (b == 0) out.write(TupleReader.ESCAPE);
    }
    out.write(0);
  }

  private void bigEndian(long bits, int length) {
    for (int i = length - 1; i >= 0; i--) out.write((int) (bits >>> 8 * i));
  }
}
