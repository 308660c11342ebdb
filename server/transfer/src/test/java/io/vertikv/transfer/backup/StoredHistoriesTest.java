package io.vertikv.transfer.backup;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.TimelinePosition;
import io.vertikv.transfer.load.Report;
import io.vertikv.txn.fence.WriteFence;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which sets of a storage belong to a cluster, lead to a moment, or may go. The cluster is on the branch b, and f is foreign. */
class StoredHistoriesTest {
  private static final String CHAIN = "0000000a";
  private static final String OTHER = "0000000b";
  private static final String FORK = "c-fork-" + OTHER;

  @TempDir
  private Path folder;
  private final Report report = new Report(new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()));
  private final CannedServer cluster = new CannedServer().on("STANDBY CHECKPOINT", "c").on("REPLAY", "c")
      .on("RETENTION TIMELINE", List.of(99, "b")).answering("RETENTION TIMELINE ",
          line -> line.endsWith(" f") ? "-" + ErrorKind.OTHER_TIMELINE.text() : "+OK");

  private BackupStorage storage() { return new FolderStorage(folder); }

  private static String id(long fromTs, boolean full, String chain) {
    return BackupSet.newId(fromTs, full, chain, CopyRuntime.SYSTEM);
  }

  private String write(String chain, long fromTs, long untilTs, String history, String timeline, SetOrigin origin)
      throws IOException {
    String id = id(fromTs, fromTs == untilTs, chain);
    new BackupManifest(id, untilTs, new BackupManifest.Source(history, 0, timeline, List.of(), origin), List.of(),
        List.of(), List.of(), ClusterSettings.NONE).writeTo(storage());
    return id;
  }

  private String write(String chain, long fromTs, long untilTs, String timeline) throws IOException {
    return write(chain, fromTs, untilTs, "c", timeline, SetOrigin.UNKNOWN);
  }

  private void fork(long sharedTs, long fullTs) throws IOException {
    write(OTHER, fullTs, fullTs, FORK, "a", new SetOrigin(new SetOrigin.Fork(sharedTs, sharedTs), 0, false));
  }

  private String begin(long fromTs, boolean full, String chain) throws IOException {
    String id = id(fromTs, full, chain);
    storage().put(id + "/part-00000-00000.gz", new byte[1]);
    return id;
  }

  private long moment(long ts, HistoryChoice choice) throws IOException {
    return new BackupMoment(storage(), null, ts, choice, report).ts();
  }

  private long latestForCluster() throws IOException {
    return moment(Long.MAX_VALUE, new HistoryChoice("", () -> cluster));
  }

  @Test
  void anUnfinishedSetAloneHasNoMomentAndContradictsNoCluster() throws IOException {
    begin(10, true, CHAIN);
    assertFails("there is no complete full backup", this::latestForCluster);
    assertTrue(BackupHistories.in(storage()).around(CHAIN).continuesIn(cluster.link(), storage()));
  }

  @Test
  void aHistoryWithoutANameCanBeChosen() throws IOException {
    write(CHAIN, 10, 10, "", "a", SetOrigin.UNKNOWN);
    assertEquals(10, moment(Long.MAX_VALUE, new HistoryChoice("unnamed", null)));
  }

  @Test
  void anErrorIsNoAnswerAboutTheWriterOfABackup() throws IOException {
    write(CHAIN, 10, 10, "a");
    cluster.on("RETENTION TIMELINE", "-ERR broken");
    assertFails("ERR broken", this::latestForCluster);
  }

  @Test
  void aUserWhoMayNotReadTheTimelineMustChooseBetweenAHistoryAndItsFork() throws IOException {
    write(CHAIN, 10, 10, "f");
    fork(5, 40);
    assertEquals(40, latestForCluster());
    cluster.on("RETENTION TIMELINE", "-NOPERM no");
    assertFails("choose one with --history", this::latestForCluster);
  }

  @Test
  void theLastBackupOfAFormerPrimaryIsTheLatestMomentOfItsSuccessor() throws IOException {
    write(CHAIN, 10, 10, "a");
    write(CHAIN, 10, 50, "", "a", new SetOrigin(SetOrigin.Fork.NONE, 0, true));
    write(OTHER, 30, 30, "successor", "e", new SetOrigin(SetOrigin.Fork.NONE, 30, false));
    assertEquals(50, moment(Long.MAX_VALUE, HistoryChoice.NONE));
  }

  @Test
  void aForkCountsFromTheLastSetThatItSharesAlsoBeforeItsFirstBackup() throws IOException {
    write(CHAIN, 10, 10, "c", "a", new SetOrigin(SetOrigin.Fork.NONE, 5, false));
    write(CHAIN, 10, 50, "a");
    fork(20, 40);
    assertEquals(20, moment(20, HistoryChoice.NONE));
    assertFails("choose one with --history", () -> moment(21, HistoryChoice.NONE));
  }

  @Test
  void anUnfinishedSetOfAnEarlierBranchIsTheClustersOwnUnlessItPrecedesItsFork() throws IOException {
    write(CHAIN, 10, 10, "a");
    assertTrue(BackupHistories.in(storage()).isWrittenBy(cluster.link(), id(5, true, CHAIN), "a"));
    write(CHAIN, 10, 20, "f");
    fork(10, 40);
    assertFalse(BackupHistories.in(storage()).isWrittenBy(cluster.link(), id(30, true, CHAIN), "a"));
    assertTrue(BackupHistories.in(storage()).isWrittenBy(cluster.link(), id(50, true, OTHER), "a"));
  }

  @ParameterizedTest
  @CsvSource({"20, 19", "10, 10"})
  void aHistoryIsSharedOnlyUpToAForeignSetBetweenTheClustersOwn(long fromTs, long sharedTs) throws IOException {
    write(CHAIN, 10, 10, "a");
    write(CHAIN, fromTs, 20, "f");
    write(CHAIN, 10, 30, "a");
    write(CHAIN, 30, 40, "a");
    assertEquals(sharedTs, BackupHistories.in(storage()).named("c").sharedTs(cluster.link(), storage()));
  }

  @Test
  void anEndWithoutAnIdDoesNotVouchForEarlierOnes() throws IOException {
    write(CHAIN, 10, 10, TimelinePosition.UNKNOWN);
    write(CHAIN, 20, 20, TimelinePosition.UNKNOWN);
    cluster.on("RETENTION TIMELINE 10 ", "-" + ErrorKind.OTHER_TIMELINE.text());
    assertFalse(BackupHistories.in(storage()).named("c").continuesIn(cluster.link(), storage()));
  }

  @Test
  void aHeartbeatOfAnotherNodeIsLeftAloneUnlessItsPeriodIsOutdated() throws IOException {
    HistoryHeartbeat own = HistoryHeartbeat.write(cluster.link(), storage(), "c", 5);
    cluster.answering("RETENTION TIMELINE", line -> line.endsWith("TIMELINE") ? List.of(100, "b") : "+OK");
    HistoryHeartbeat other = HistoryHeartbeat.write(cluster.link(), storage(), "c", 5);
    cluster.answering("RETENTION TIMELINE", line -> line.endsWith("TIMELINE") ? List.of(101, "b") : "+OK");
    assertEquals(other, HistoryHeartbeat.renew(cluster.link(), storage(), 5, own));
    assertEquals(new HistoryHeartbeat(new TimelinePosition(101, "b"), 60),
        HistoryHeartbeat.renew(cluster.link(), storage(), 60, own));
  }

  @Test
  void aPruneKeepsTheWholeWayToChangesBeyondItsOldestBackup() throws IOException {
    Set<String> needed = Set.of(write(CHAIN, 10, 10, "a"), write(CHAIN, 10, 20, "a"), write(CHAIN, 20, 40, "a"),
        begin(40, false, CHAIN), write(OTHER, 30, 30, "a"));
    begin(5, false, "0000000c");
    write("0000000c", 5, 8, "a");
    BackupPrune.run(storage(), 1, report);
    assertEquals(needed, BackupSet.allIn(storage()).stream().map(BackupSet::id).collect(Collectors.toSet()));
  }

  @Test
  void changesThatAnotherWriterHasReleasedLeaveNoUnfinishedSetAndNoOtherSetIsTouched() throws IOException {
    String other = write(CHAIN, 10, 10, "a");
    String own = begin(10, false, CHAIN);
    cluster.on("CHANGES", "-TOOOLD released");
    assertFails("TOOOLD", () -> new LocalBackupWork(cluster, storage(), 1, CopyPace.UNLIMITED, report)
        .storeChanges(cluster.link(), own, TimelinePosition.withoutId(10), 20));
    assertEquals(List.of(other), BackupSet.allIn(storage()).stream().map(BackupSet::id).toList());
  }

  @Test
  void aSwitchoverBeginsItsChainOnlyOnce() throws IOException {
    cluster.on("STANDBY GET", CannedServer.settings(WriteFence.CLIENTS, "{\"switchover\":11,\"handover\":30}"))
        .on("BEGIN", 50).on("ROLLBACK", "+OK");
    write(CHAIN, 10, 10, "a");
    begin(29, true, OTHER);
    write(OTHER, 30, 30, "a");
    assertFalse(new BackupWriter(cluster, storage(), 1, CopyPace.UNLIMITED, report).beginAtHandover(cluster.link(),
        BackupSet.allIn(storage())));
  }

  @Test
  void theLeasesOfASwitchoverAreDroppedOnlyIfItsMomentIsGone() throws IOException {
    BackupHandover handover = new BackupHandover(11, TimelinePosition.withoutId(30));
    cluster.on("RETENTION LIST", Stream.of(handover.snapshotLease(), BackupHandover.chainLease(11))
        .map(name -> List.of("name", name, "kinds", "", "from", 1)).toList())
        .on("SNAPSHOT DATABASES", "-NOPERM no", "-TOOOLD gone").on("RETENTION DROP", 1);
    assertFails("NOPERM", () -> handover.snapshot(cluster.link(), new CopyState("", "")));
    assertEquals(List.of(), cluster.heard("RETENTION DROP"));
    assertEquals(Optional.empty(), handover.snapshot(cluster.link(), new CopyState("", "")));
    assertEquals(2, cluster.heard("RETENTION DROP").size());
  }

  @Test
  void aRefusalAfterATryWithoutAnAnswerDoesNotShowThatNothingWasWritten() {
    IOException refused = new IOException("HTTP 403");
    refused.addSuppressed(new StorageOutage("no answer", null));
    assertTrue(StorageOutage.mayStillHappen(refused));
  }
}
