package io.vertikv.transfer.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteWriter;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/** Parts that match the checksum in their manifest, and are still no parts. */
class PartFileTest {
  private static byte[] gzip(byte[] content) throws IOException {
    PartGzip gzip = new PartGzip();
    gzip.add(content, content.length);
    return gzip.end();
  }

  private static byte[] content(WriteCommand command) {
    ByteWriter content = new ByteWriter().u8(1).u64(7).varint(1);
    command.writeTo(content);
    return content.toByteArray();
  }

  private static String damage(byte[] file) {
    return assertThrows(DamagedBackup.class, () -> PartFile.read("part", file, _ -> {})).getMessage();
  }

  @Test
  void aCommitThatBreaksOffIsDamage() throws IOException {
    byte[] whole = content(WriteCommand.of(0, "DEL", "key"));
    assertEquals("part is damaged: need 1 bytes, have 0", damage(gzip(new byte[0])));
    for (int length = 2; length < whole.length; length++) damage(gzip(Arrays.copyOf(whole, length)));
  }

  @Test
  void aCommandWithoutWordsIsDamage() throws IOException {
    assertEquals("part is damaged: a command without a name", damage(gzip(content(WriteCommand.of(0)))));
  }

  @Test
  void gzipThatBreaksOffIsDamage() throws IOException {
    byte[] whole = gzip(content(WriteCommand.of(0, "DEL", "key")));
    for (int length = 0; length < whole.length; length++) damage(Arrays.copyOf(whole, length));
  }

  @Test
  void aLengthThatTheFileCannotHoldIsNotAllocated() throws IOException {
    byte[] file = gzip(content(WriteCommand.of(0, "DEL", "key")));
    file[file.length - 1] = 1;
    assertEquals("part is damaged: it is too short for the length that it says", damage(file));
  }

  @Test
  void theBestCompressionIsStillRead() throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(file)) {
      gzip.write(new byte[8 << 20]);
    }
    assertEquals(8 << 20, PartGzip.unpack(file.toByteArray()).length);
  }

  @Test
  void aFailureOfTheSinkIsNoDamage() throws IOException {
    byte[] file = gzip(content(WriteCommand.of(0, "DEL", "key")));
    assertThrows(EOFException.class, () -> PartFile.read("part", file, _ -> {
      throw new EOFException("the cluster has closed the connection");
    }));
  }
}
