package io.vertikv.store.bytes;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ByteWriterTest {
  @Test
  void aMeasuredRecordIsWrittenIntoTheArrayThatIsReturned() {
    AtomicReference<byte[]> firstBuffer = new AtomicReference<>();
    Consumer<ByteWriter> codec = out -> {
      firstBuffer.set(out.buffer());
      out.u8(1).sized(new byte[300]).u64(2).sized(new byte[]{3}).varint(4);
    };
    ByteWriter plain = new ByteWriter();
    codec.accept(plain);
    byte[] measured = ByteWriter.measured(codec);
    assertArrayEquals(plain.toByteArray(), measured);
    assertSame(firstBuffer.get(), measured);
  }

  @Test
  void aCutDoesNotBringBackBytesThatWereCutBefore() {
    ByteWriter out = new ByteWriter().u64(1);
    out.cutBack(2);
    assertThrows(IllegalArgumentException.class, () -> out.cutBack(3));
  }
}
