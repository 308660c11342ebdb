package io.vertikv.txn.route;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.HexFormat;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The bytes of a question for copies and of its answer. */
class CopiesWireTest {
  private static final String QUESTION = "a8 01 01 61 03";
  private static final String ANSWER = "01 01 62 07";

  private static byte[] hex(String text) { return HexFormat.of().parseHex(text.replace(" ", "")); }

  private static ReplicationOperation read(String text) { return ReplicationOperation.read(new ByteReader(hex(text))); }

  @Test
  void itIsWrittenLikeThis() {
    ByteWriter out = new ByteWriter();
    new ReplicationOperation(new byte[]{'a'}, 3, failure -> {}).writeTo(out);
    assertArrayEquals(hex(QUESTION), out.toByteArray());
    assertTrue(ReplicationOperation.isNext(new ByteReader(hex(QUESTION))));
    read(QUESTION).keys(key -> assertArrayEquals(new byte[]{'a'}, key));
  }

  @Test
  void theAnswerNamesTheEndOfTheRegionAndTheStores() {
    ReplicationOperation asked = read(QUESTION);
    asked.recall(hex(ANSWER));
    assertEquals(Set.of(7L), asked.stores());
    assertArrayEquals(new byte[]{'b'}, asked.rangeEnd());
    assertArrayEquals(hex(ANSWER), asked.outcome());
  }

  @Test
  void whatNobodyWroteIsRefused() {
    for (String text : new String[]{"a8 01 01 61 8080808008", "a8 02 01 61 03", "a8 01 01 61 03 00", "a8 01 05 61"})
      assertThrows(MalformedBytes.class, () -> read(text), text);
    assertThrows(MalformedBytes.class, () -> read(QUESTION).recall(hex("02 01 62")));
  }
}
