package io.vertikv.transfer.partial;

import static io.vertikv.transfer.copy.CannedServer.NIL;
import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.transfer.backup.BackupManifest;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.ClusterSettings;
import io.vertikv.transfer.backup.FolderStorage;
import io.vertikv.transfer.backup.PartFile;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a scratch node is sent of the raw keys of a backup. */
class ScratchReplayTest {
  private static final KeyRange WANTED = new KeyRange("c".getBytes(UTF_8), "f".getBytes(UTF_8));

  @TempDir
  private Path folder;
  private final Report report = new Report(new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()));
  private final CannedServer scratch = CannedServer.cluster(1_000, 10_000).on("RETENTION LIST", List.of())
      .on("RETENTION CREATE", 1).on("RAW.DELRANGE", NIL)
      .answering("REPLAY", line -> line.matches("REPLAY \\S+") ? "" : List.of());

  private void replay(String... changes) throws IOException {
    String id = BackupSet.newId(1, true, "0000000a", CopyRuntime.SYSTEM);
    FolderStorage storage = new FolderStorage(folder);
    PartFile file = new PartFile(storage, id, 0, false);
    file.add(new PastReader.Commit(2, Stream.of(changes)
        .map(line -> WriteCommand.of(WriteCommand.NO_DATABASE, List.of(line.split(" ", -1)))).toList()));
    new BackupManifest(id, 2, BackupManifest.Source.UNKNOWN, List.of(), file.finish(), List.of(), ClusterSettings.NONE)
        .writeTo(storage);
    new ScratchReplay(new BackupMoment(storage, null, Long.MAX_VALUE, report), scratch, report).rawKeys(WANTED);
  }

  @Test
  void aDeletedRangeIsCutToTheWantedOne() throws IOException {
    replay("RAW.DELRANGE a c", "RAW.DELRANGE a d", "RAW.DELRANGE e ", "RAW.DELRANGE f ", "RAW.SET b v", "RAW.SET c v");
    assertEquals(List.of("RAW.DELRANGE c d", "RAW.DELRANGE e f"), scratch.heard("RAW"));
    String sent = scratch.heard("REPLAY").toString();
    assertTrue(sent.contains("RAW.SET c") && !sent.contains("RAW.SET b"), sent);
  }

  @Test
  void aReplayThatIsNotExactFails() {
    assertFails("has refused a part of the backup", () -> replay("RAW.SET c " + "v".repeat(1_001)));
  }
}
