package io.vertikv.store.bytes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class ByteReaderCountTest {
  private static ByteReader beforeTwoBytes(long count) {
    return new ByteReader(new ByteWriter().varint(count).raw(new byte[2]).toByteArray());
  }

  @Test
  void aCountIsRefusedIfTheRestCannotHoldItsItems() {
    assertEquals(2, beforeTwoBytes(2).count());
    for (long count : new long[]{3, 1L << 32, -1}) assertThrows(MalformedBytes.class, beforeTwoBytes(count)::count);
  }

  @Test
  void aTextIsUtf8() {
    assertEquals("größe", new ByteReader(new ByteWriter().sized("größe".getBytes(UTF_8)).toByteArray()).text());
  }
}
