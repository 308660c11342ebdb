package io.vertikv.transfer.replication;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.redis.rdb.ByteSource;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.CommandStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FullCopyTest {
  @TempDir
  Path scratch;

  private static ByteSource bytes(String text) {
    return new ByteSource(new ByteArrayInputStream(text.getBytes(ISO_8859_1)));
  }

  @Test
  void anErrorInsteadOfTheFileIsNamed() {
    assertFails("sends no data, but: -ERR no", () -> FullCopy.awaitFile(bytes("\r\n\n-ERR no\r\n")));
  }

  @Test
  void ofASecondMasterOnlyTheKeysAreStoredAlsoWithoutAFolderToSortIn() throws IOException {
    CannedServer cluster = CannedServer.cluster(1_000, 10_000).on("RESTORE-KEYS", 1);
    BitSet slots = new BitSet();
    slots.set(1, 9);
    ByteSource file = bytes("REDIS0010\u00fa\16repl-stream-db\0011\u00fa\16repl-stream-db\002-1\u00fa\3lua\3abc"
        + "\u00f5\4code\0\1k\1v\u00ff" + "\0".repeat(8));
    CommandStream stream = new CommandStream(file, 0);
    FullCopy.store(file, cluster, scratch.resolve("none"), new MasterShard(null, slots), stream, new Losses());
    assertEquals(1, stream.db());
    assertEquals(1, cluster.heard("RESTORE-KEYS").size());
    assertEquals(List.of(), cluster.heard("FUNCTION"));
    assertEquals(List.of(), cluster.heard("SCRIPT"));
  }
}
