package io.vertikv.proof.decoders;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.vertikv.store.bytes.ByteWriter;
import java.util.random.RandomGenerator;

/** The ways in which formats write a length or a count. */
enum LengthForm {
  DECIMAL, BIG_ENDIAN, LITTLE_ENDIAN, VARINT, RDB;

  private static final int RDB_64_BITS = 0x81;

  /** Writes the number in the place of the one at this position, or of the next one in a text. Characters stand for bytes. */
  void replace(StringBuilder bytes, int at, long number, RandomGenerator random) {
    switch (this) {
      case DECIMAL -> replaceDigits(bytes, at, number, random);
      case BIG_ENDIAN, LITTLE_ENDIAN -> {
        int width = 1 << random.nextInt(4);
        StringBuilder field = bigEndian(number, width);
        bytes.replace(at, at + width, (this == BIG_ENDIAN ? field : field.reverse()).toString());
      }
      case VARINT -> bytes.replace(at, at + 1, new String(new ByteWriter().varint(number).toByteArray(), ISO_8859_1));
      case RDB -> bytes.replace(at, at + 1, bigEndian(number, Long.BYTES).insert(0, (char) RDB_64_BITS).toString());
    }
  }

  private static void replaceDigits(StringBuilder bytes, int at, long number, RandomGenerator random) {
    int start = at;
    while (start < bytes.length() && !Character.isDigit(bytes.charAt(start))) start++;
    if (start == bytes.length()) start = at;
    int end = start;
    while (end < bytes.length() && Character.isDigit(bytes.charAt(end))) end++;
    bytes.replace(start, end, random.nextInt(4) == 0 ? Long.toUnsignedString(number) : Long.toString(number));
  }

  private static StringBuilder bigEndian(long number, int width) {
    StringBuilder field = new StringBuilder();
    for (int i = width - 1; i >= 0; i--) field.append((char) ((number >>> (Byte.SIZE * i)) & 0xFF));
    return field;
  }
}
