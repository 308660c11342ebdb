package io.vertikv.tools.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.tools.folder.Folders;
import io.vertikv.transfer.backup.BackupCheck;
import io.vertikv.transfer.backup.BackupManifest;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.BackupPrune;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.ClusterSettings;
import io.vertikv.transfer.backup.FolderStorage;
import io.vertikv.transfer.backup.HistoryChoice;
import io.vertikv.transfer.backup.PartFile;
import io.vertikv.transfer.backup.RestorePlan;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.TimelinePosition;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What list, verify, prune and restore make of a storage with faults. Times are seconds since 1970. */
class StoredBackupsTest {
  private static final String A = "aaaaaaaa";
  private static final String B = "bbbbbbbb";
  private static final String C = "cccccccc";
  private static final String PART = "part-00000-00000.gz";

  @TempDir
  private Path folder;

  private static long ts(long seconds) { return Timestamps.of(1000 * seconds, 0); }

  private String full(long at, String chain, String cluster) throws IOException {
    return write(at, at, true, chain, cluster);
  }

  private String full(long at, String chain) throws IOException { return full(at, chain, "ours"); }

  private String changes(long from, long until, String chain) throws IOException {
    return write(from, until, false, chain, "");
  }

  private String write(long from, long until, boolean full, String chain, String cluster) throws IOException {
    FolderStorage storage = new FolderStorage(folder);
    String id = BackupSet.newId(ts(from), full, chain, CopyRuntime.SYSTEM);
    PartFile file = new PartFile(storage, id, 0, full);
    file.add(new PastReader.Commit(ts(until), List.of(WriteCommand.of(0, "RAW.SET", "k", until))));
    new BackupManifest(id, ts(until), new BackupManifest.Source(cluster, 0, TimelinePosition.UNKNOWN, List.of()),
        file.finish(),
        List.of(), List.of(),
        ClusterSettings.NONE).writeTo(storage);
    return id;
  }

  private void dropManifest(String id, long until) throws IOException {
    Files.delete(folder.resolve(BackupSet.manifestName(id, ts(until))));
  }

  private void expect(int code, String words, Object... arguments) {
    StringWriter said = new StringWriter();
    PrintWriter to = new PrintWriter(said, true);
    assertEquals(code, new CommandLine(new BackupCommand()).setOut(to).setErr(to)
        .execute(Stream.of(arguments).map(Object::toString).toArray(String[]::new)), said::toString);
    assertTrue(said.toString().contains(words), said::toString);
  }

  private void expectLeft(String... ids) throws IOException {
    assertEquals(Stream.of(ids).sorted().toList(),
        BackupSet.allIn(new FolderStorage(folder)).stream().map(BackupSet::id).toList());
  }

  @Test
  void pruneKeepsTheNewestBackupsAndTheChangesAfterThem() throws IOException {
    full(10, A);
    changes(10, 15, A);
    String across = changes(15, 25, A);
    String kept = full(20, A);
    expect(2, "at least 1", "prune", folder, "--keep", 0);
    expect(0, "0 sets deleted", "prune", folder, "--keep", 2);
    expect(0, "2 sets deleted", "prune", folder, "--keep", 1);
    expectLeft(across, kept);
    expect(0, "2 sets are whole", "verify", folder);
  }

  @Test
  void aBackupThatLacksAFileDoesNotDisplaceTheLastGoodOne() throws IOException {
    full(10, A);
    String good = full(20, B);
    String bad = full(30, C);
    Files.delete(folder.resolve(bad).resolve(PART));
    expect(0, "damaged", "list", folder);
    expect(1, PART + " is missing", "prune", folder, "--keep", 1);
    expectLeft(good, bad);
  }

  @Test
  void norDoesOneWithADamagedFileOrManifest() throws IOException {
    String good = full(10, A);
    String badPart = full(20, B);
    String badManifest = full(30, C);
    Path part = folder.resolve(badPart).resolve(PART);
    Files.write(part, new byte[(int) Files.size(part)]);
    Files.writeString(folder.resolve(BackupSet.manifestName(badManifest, ts(30))), "{");
    expect(1, "did not count: 2", "prune", folder, "--keep", 1);
    expectLeft(good, badPart, badManifest);
    String mended = full(40, A);
    expect(0, "3 sets deleted", "prune", folder, "--keep", 1);
    expectLeft(mended);
  }

  @Test
  void norDoesOneWhoseChangesHaveAGapOrDamage() throws IOException {
    String[] all = {full(10, A), full(20, B), changes(20, 21, B), changes(22, 23, B), full(30, C), changes(30, 31, C)};
    Files.delete(folder.resolve(all[5]).resolve(PART));
    expect(1, "the changes from 1970-01-01T00:00:21Z to 1970-01-01T00:00:22Z are missing", "prune", folder, "--keep",
        1);
    expectLeft(all);
  }

  @Test
  void pruneLeavesARunningBackupAndDeletesAnAbandonedOne() throws IOException {
    long now = System.currentTimeMillis() / 1000;
    dropManifest(full(5, C), 5);
    String good = full(10, A);
    String runningChanges = changes(10, now, A);
    String runningFull = full(now, B);
    dropManifest(runningChanges, now);
    dropManifest(runningFull, now);
    expect(0, "1 sets deleted", "prune", folder, "--keep", 1);
    expectLeft(good, runningChanges, runningFull);
  }

  @Test
  void anotherClustersBackupsDoNotDisplaceOurs() throws IOException {
    full(5, "dddddddd", "");
    full(10, A);
    String ours = full(20, B);
    String theirs = full(30, C, "theirs");
    expect(0, "2 clusters", "prune", folder, "--keep", 1);
    expectLeft(ours, theirs);
    expect(0, "theirs", "list", folder);
  }

  @Test
  void anOlderChainThatReachesFurtherStaysAndIsRestored() throws IOException {
    String[] all = {full(10, A, ""), changes(10, 40, A), full(20, B, "")};
    expect(0, "0 sets deleted", "prune", folder, "--keep", 1);
    expectLeft(all);
    assertEquals(ts(40), RestorePlan.to(Long.MAX_VALUE, BackupSet.allIn(new FolderStorage(folder))).untilTs());
  }

  @Test
  void restoreRefusesToStopAtAMissingIncrementUnlessItIsToldTo() throws IOException {
    full(10, A);
    changes(10, 11, A);
    changes(12, 13, A);
    expect(1, "--at " + ts(11) + " restores the last moment before the gap", "restore", folder, "-p", 0);
    expect(0, "are missing", "list", folder);
    assertEquals(ts(11), RestorePlan.to(ts(11), BackupSet.allIn(new FolderStorage(folder))).untilTs());
  }

  @Test
  void restoreAndVerifyNoticeChangesWhoseFullBackupIsMissing() throws IOException {
    full(10, A);
    Folders.delete(folder.resolve(full(20, B)));
    String orphan = changes(20, 21, B);
    expect(1, "before " + orphan + " are missing", "restore", folder, "-p", 0);
    expect(1, "the full backup before " + orphan + " is missing", "verify", folder);
  }

  @Test
  void restoreNamesTheHistoriesThatOverlapAndVerifyReportsEach() throws IOException {
    full(10, A);
    changes(10, 30, A);
    full(20, B, "drill");
    changes(20, 40, B);
    for (long ts : List.of(Long.MAX_VALUE, ts(25), ts(35)))
      assertTrue(assertThrows(IOException.class, () -> moment(ts, "")).getMessage().contains("--history: ours ("));
    assertEquals(List.of(ts(30), ts(15), ts(35)),
        List.of(moment(Long.MAX_VALUE, "ours").ts(), moment(ts(15), "").ts(), moment(ts(35), "drill").ts()));
    expect(1, "has no history typo, only ours (", "restore", folder, "--history", "typo", "-p", 0);
    expect(0, "ours: 2 sets are whole; the last moment is 1970-01-01T00:00:30Z", "verify", folder);
    expect(0, "restore --history chooses one", "list", folder);
  }

  @Test
  void aHistoryThatBeganAfterTheLastBackupOfAnotherMayBeADrill() throws IOException {
    full(10, A);
    full(20, B, "drill");
    changes(20, 40, B);
    for (long ts : List.of(Long.MAX_VALUE, ts(30)))
      assertTrue(assertThrows(IOException.class, () -> moment(ts, "")).getMessage().contains("--history: ours ("));
    assertEquals(List.of(ts(10), ts(40)),
        List.of(moment(Long.MAX_VALUE, "ours").ts(), moment(Long.MAX_VALUE, "drill").ts()));
  }

  private BackupMoment.Pin moment(long ts, String history) throws IOException {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    return new BackupMoment(new FolderStorage(folder), null, ts, new HistoryChoice(history, null),
        new Report(nowhere, nowhere)).pin();
  }

  @Test
  void aChainThatNamesNoClusterDisplacesNoneOfSeveral() throws IOException {
    String[] all = {full(10, A), full(20, B, "theirs"), full(30, C, "")};
    expect(0, "0 sets deleted", "prune", folder, "--keep", 1);
    expectLeft(all);
  }

  @Test
  void aPlanTakesTheChangesThatItsLastSetHasContinued() throws IOException {
    full(10, A);
    changes(10, 20, A);
    changes(20, 22, A);
    List<String> way = List.of(changes(10, 21, A), changes(21, 30, A));
    assertEquals(way, RestorePlan.to(Long.MAX_VALUE, BackupSet.allIn(new FolderStorage(folder))).changes().stream()
        .map(BackupSet::id).toList());
  }

  @Test
  void listEndsTheTimeOfABackupBeforeDamagedChanges() throws IOException {
    full(10, A);
    changes(10, 11, A);
    Files.delete(folder.resolve(changes(11, 12, A)).resolve(PART));
    changes(12, 13, A);
    String orphan = changes(20, 21, B);
    for (String words : List.of(PART + " is missing", "00:00:11Z  1", "before " + orphan + " is missing"))
      expect(0, words, "list", folder);
  }

  @Test
  void verifyAndPruneReportNoDamageBesideAnotherPrune() throws IOException {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    String kept = full(20, B);
    BackupCheck.run(losing(full(10, A)), new Report(nowhere, nowhere));
    BackupPrune.run(losing(full(10, A)), 2, new Report(nowhere, nowhere));
    expectLeft(kept);
  }

  /** The set is deleted just before its part is read. */
  private BackupStorage losing(String id) {
    FolderStorage stored = new FolderStorage(folder);
    return new BackupStorage() {
      @Override
      public void put(String name, byte[] content) throws IOException { stored.put(name, content); }

      @Override
      public byte[] get(String name) throws IOException {
        if (name.equals(id + "/" + PART)) Folders.delete(folder.resolve(id));
        return stored.get(name);
      }

      @Override
      public NavigableMap<String, Long> list() throws IOException { return stored.list(); }

      @Override
      public void delete(String name) throws IOException { stored.delete(name); }

      @Override
      public void close() {}
    };
  }

  @Test
  void aMistypedFolderIsAnError() {
    for (Path wrong : List.of(folder, folder.resolve("typo"))) {
      for (String command : List.of("list", "verify")) expect(1, "there are no backups in " + wrong, command, wrong);
      expect(1, "there are no backups in " + wrong, "restore", wrong, "-p", 0);
      expect(1, "there are no backups in " + wrong, "prune", wrong, "--keep", 1);
    }
  }
}
