package io.vertikv.transfer.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.transfer.copy.PastReader;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

  @Test
  void aPartOfALaterVersionIsNotGuessedAt() throws IOException {
    byte[] content = content(WriteCommand.of(0, "DEL", "key"));
    content[0] = 3;
    assertEquals("part was written by a later version of VertiKV", damage(gzip(content)));
  }

  @Test
  void theLastLengthOfSeveralJoinedFilesIsNotTakenForTheWhole() throws IOException {
    byte[] whole = gzip(content(WriteCommand.of(0, "DEL", "key")));
    assertEquals("part is damaged: it has another length than it says",
        damage(new ByteWriter().raw(whole).raw(whole).toByteArray()));
  }

  @Test
  void aCommitInSeveralPagesIsReadWhole(@TempDir Path folder) throws IOException {
    FolderStorage storage = new FolderStorage(folder);
    PartFile file = new PartFile(storage, "set", 0, false);
    for (String key : List.of("a", "b")) file.add(new PastReader.Commit(7, List.of(WriteCommand.of(0, "DEL", key))));
    byte[] stored = storage.get("set/" + file.finish().getFirst().name());
    assertEquals(2, PartGzip.unpack(stored)[0]);
    List<String> keys = new ArrayList<>();
    PartFile.read("part", stored, page -> keys.add(page.commands().getFirst().text(1)));
    assertEquals(List.of("a", "b"), keys);
  }

  @Test
  void bytesBehindTheFileAreNotTakenForItsLength() throws IOException {
    byte[] whole = gzip(content(WriteCommand.of(0, "DEL", "key")));
    assertEquals("part is damaged: it has another length than it says",
        damage(new ByteWriter().raw(whole).raw(new byte[]{100, 0, 0, 0}).toByteArray()));
  }
}
