package io.vertikv.store.bytes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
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
  void aListReadsItsItemsInOrderAndAFalseCountEndsWithTheBytes() {
    assertEquals(List.of(7, 8), new ByteReader(new byte[]{7, 8, 9}).list(2, ByteReader::u8));
    assertThrows(MalformedBytes.class, () -> new ByteReader(new byte[2]).list(Integer.MAX_VALUE, ByteReader::u8));
  }

  @Test
  void anotherVersionIsRefusedWithTheNameOfTheFormat() {
    ByteReader in = new ByteReader(new byte[]{1, (byte) 200});
    in.expectVersion(1, "order");
    assertEquals("order of version 200",
        assertThrows(MalformedBytes.class, () -> in.expectVersion(1, "order")).getMessage());
  }

  @Test
  void aTextIsUtf8() {
    assertEquals("größe", new ByteReader(new ByteWriter().text("größe").toByteArray()).text());
    assertEquals("größe", new ByteReader(new ByteWriter().sized("größe".getBytes(UTF_8)).toByteArray()).text());
  }
}
