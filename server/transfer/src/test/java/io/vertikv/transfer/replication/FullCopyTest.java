package io.vertikv.transfer.replication;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.rdb.ByteSource;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.BulkLoader;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.CommandStream;
import io.vertikv.transfer.copy.Warnings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @Test
  void onlyTheFirstMasterBringsTheCommandsOnIndexes() throws IOException {
    CannedServer cluster = CannedServer.cluster(1_000, 10_000);
    for (int slot = 0; slot < 2; slot++) {
      BitSet slots = new BitSet();
      slots.set(slot);
      try (BulkLoader loader = new BulkLoader(cluster, 1, 4 << 10, _ -> {})) {
        new FullCopy(new MasterShard(null, slots), loader, null, new Losses())
            .command(WriteCommand.of(0, CatalogCommands.CREATE, "of-" + slot));
        loader.finish();
      }
    }
    assertEquals(List.of(CatalogCommands.CREATE + " of-0"), cluster.heard("FT."));
  }

  @Test
  void allLossesAreCountedAndTheirNoteFitsIntoACheckpoint() {
    Losses losses = new Losses();
    losses.reset(1_000, "earlier");
    for (int i = 0; i < 100; i++) losses.add("a key with a long name");
    String checkpoint = FollowCheckpoint.position(1, "a".repeat(40), 2, 3) + losses.note();
    assertEquals(1_100, FollowCheckpoint.parse(checkpoint).orElseThrow().losses());
    assertTrue(checkpoint.length() <= 1_024, checkpoint);
  }

  @Test
  void aDumpedValueEndsBeforeItsFooter() throws IOException {
    ByteSource reply = bytes("v" + "f".repeat(10) + "\r\n+");
    DumpedValue value = new DumpedValue(reply, 11);
    assertEquals(List.of((int) 'v', -1), List.of(value.read(), value.read()));
    value.skipRest();
    assertEquals('+', reply.peek());
  }

  @ParameterizedTest
  @CsvSource({"TRYAGAIN later, 0", "UNKNOWN perhaps, 1"})
  void aTryThatMayRunLateIsWarnedOf(String refusal, int expected) throws IOException {
    CannedServer cluster = CannedServer.cluster(1_000, 10_000).on("RESTORE-KEYS", "-" + refusal, 1);
    ByteSource file = bytes("REDIS0010\0\1k\1v\u00ff" + "\0".repeat(8));
    try (Warnings warnings = new Warnings(FullCopy.class)) {
      FullCopy.store(file, cluster, scratch, new MasterShard(null, null), new CommandStream(file, 0), new Losses());
      assertEquals(expected, warnings.with("may still overwrite later writes").size());
    }
  }
}
