package io.vertikv.transfer.backup;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a check and a restore make of a storage with missing or unfinished sets. */
class BackupCheckTest {
  @TempDir
  private Path folder;
  private final StringWriter said = new StringWriter();
  private final Report report = new Report(new PrintWriter(said), new PrintWriter(said));

  private BackupStorage storage() { return new FolderStorage(folder); }

  private static String id(long fromTs, boolean full) {
    return BackupSet.newId(fromTs, full, "0000000a", CopyRuntime.SYSTEM);
  }

  private void write(long fromTs, long untilTs) throws IOException {
    new BackupManifest(id(fromTs, fromTs == untilTs), untilTs, BackupManifest.Source.UNKNOWN, List.of(), List.of(),
        List.of(), ClusterSettings.NONE).writeTo(storage());
  }

  private void assertSaid(String text) { assertTrue(said.toString().contains(text), said::toString); }

  private void assertCheckFails(String cause) {
    String message = assertThrows(IOException.class, () -> BackupCheck.run(storage(), report)).getMessage();
    assertTrue(message.contains(cause), message);
  }

  @Test
  void anUnfinishedSetIsNamedButIsNoFaultBesideAFullBackup() throws IOException {
    storage().put(id(20, true) + "/part-00000-00000.gz", new byte[1]);
    assertCheckFails("has no complete full backup");
    assertThrows(IOException.class, () -> RestorePlan.to(Long.MAX_VALUE, BackupSet.allIn(storage())));
    write(10, 10);
    BackupCheck.run(storage(), report);
    assertSaid("is incomplete");
    assertEquals(10, new BackupMoment(storage(), null, Long.MAX_VALUE, report).ts());
    assertSaid("is later, but has no manifest");
  }

  @Test
  void aGapBetweenTwoSetsOfChangesIsAFault() throws IOException {
    write(10, 10);
    write(10, 20);
    write(30, 40);
    assertCheckFails("faults in");
    assertSaid("are missing");
    List<BackupSet> all = BackupSet.allIn(storage());
    RestorePlan plan = RestorePlan.to(20, all);
    assertEquals(List.of(false, false, true), Stream.of(20, 30, 31).map(ts -> plan.gap(all, ts).isPresent()).toList());
  }

  @Test
  void aJobDoesNotGoOnWithOtherBackupsThanItHasBegunWith() throws IOException {
    write(10, 10);
    write(10, 20);
    BackupMoment.Pin pin = new BackupMoment(storage(), null, Long.MAX_VALUE, report).pin();
    storage().delete(BackupSet.allIn(storage()).getFirst().files().getFirst());
    write(10, 20);
    assertTrue(assertThrows(IOException.class, () -> BackupMoment.of(pin, storage(), report)).getMessage()
        .contains("does not have the backups with which the restore has begun"));
  }

  @Test
  void changesWithoutTheirFullBackupAreOneFault() throws IOException {
    write(10, 10);
    for (long fromTs : List.of(20L, 30L))
      new BackupManifest(BackupSet.newId(fromTs, false, "0000000b", CopyRuntime.SYSTEM), fromTs + 10,
          BackupManifest.Source.UNKNOWN, List.of(), List.of(), List.of(), ClusterSettings.NONE).writeTo(storage());
    assertCheckFails(": 1");
    assertSaid("the full backup before");
  }

  @Test
  void aManifestOfALaterVersionIsNotGuessedAt() throws IOException {
    storage().put(BackupSet.manifestName(id(10, true), 10), "{\"version\": 3}".getBytes(StandardCharsets.UTF_8));
    assertCheckFails("faults in");
    assertSaid("was written by a later version");
  }

  @Test
  void otherFilesInTheFolderAreIgnored() throws IOException {
    write(10, 10);
    Files.writeString(folder.resolve("notes"), "text");
    Files.writeString(Files.createDirectory(folder.resolve("lost+found")).resolve("file"), "text");
    assertEquals(1, storage().list().size());
  }

  @Test
  void aCheckBesideEndlessPrunesEndsWithoutAVerdict() throws IOException {
    for (long ts = 10; ts <= 50; ts += 10) write(ts, ts);
    BackupStorage pruned = new BackupStorage() {
      @Override
      public void put(String name, byte[] content) throws IOException { storage().put(name, content); }

      @Override
      public byte[] get(String name) throws IOException {
        delete(name);
        return storage().get(name);
      }

      @Override
      public NavigableMap<String, Long> list() throws IOException { return storage().list(); }

      @Override
      public void delete(String name) throws IOException { storage().delete(name); }

      @Override
      public void close() {}
    };
    assertFails("not all were checked", () -> BackupCheck.run(pruned, report));
  }

  @Test
  @Tag("slow")
  void anArgumentAboveTheHardLimitIsAFaultAlsoWhereTheClustersLimitIsNotKnown() throws IOException {
    String id = id(10, true);
    PartFile file = new PartFile(storage(), id, 0, true);
    byte[] value = new byte[(int) RespConfig.BULK_BYTES_HARD + 1];
    file.add(new PastReader.Commit(10, List.of(WriteCommand.of(0, "RAW.SET", "k", value))));
    new BackupManifest(id, 10, BackupManifest.Source.UNKNOWN, file.finish(), List.of(), List.of(), ClusterSettings.NONE)
        .writeTo(storage());
    assertCheckFails("faults in");
    assertSaid(value.length + " bytes, which no cluster takes");
  }
}
