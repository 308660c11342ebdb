package io.vertikv.store.proto;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class ProtoMessageLimitsTest {
  /** Field 1 with the number 8, so many times. */
  private static byte[] fields(int count) {
    byte[] bytes = new byte[2 * count];
    Arrays.fill(bytes, (byte) 8);
    return bytes;
  }

  private static ProtoMessage packed(int count) {
    return ProtoMessage
        .of(new ByteWriter().u8(1 << ProtoMessage.TYPE_BITS | ProtoMessage.SIZED).sized(new byte[count]).toByteArray());
  }

  @Test
  void onlyANodesOwnMessageMayHaveAnyNumberOfFields() {
    assertEquals(8, ProtoMessage.of(fields(ProtoMessage.FIELDS_MAX)).number(1));
    assertThrows(MalformedBytes.class, () -> ProtoMessage.of(fields(ProtoMessage.FIELDS_MAX + 1)));
    assertEquals(8, ProtoMessage.ofOwn(fields(ProtoMessage.FIELDS_MAX + 1)).number(1));
  }

  @Test
  void aPackedFieldHasTheSameLimit() {
    assertEquals(ProtoMessage.FIELDS_MAX, packed(ProtoMessage.FIELDS_MAX).numbers(1).length);
    assertThrows(MalformedBytes.class, () -> packed(ProtoMessage.FIELDS_MAX + 1).numbers(1));
  }
}
