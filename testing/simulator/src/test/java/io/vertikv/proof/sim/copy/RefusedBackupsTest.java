package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.backup.BackupChain;
import io.vertikv.transfer.backup.BackupHandover;
import io.vertikv.transfer.backup.BackupManifest;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.HistoryChoice;
import io.vertikv.transfer.backup.Restore;
import io.vertikv.transfer.backup.SnapshotPoint;
import io.vertikv.transfer.backup.StorageOutage;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyJob;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.TimelinePosition;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups from a cluster that refuses a request, or whose storage another process changes at a chosen request. */
@Tag("slow")
class RefusedBackupsTest extends SitesFixture {
  private static final String SCAN = "SNAPSHOT SCAN";
  private static final String TOO_OLD = ErrorKind.TOO_OLD.text("the lease has ended");
  private static final String NO_PERMISSION = ErrorKind.NO_PERMISSION.text("not for this user");

  private final Site site = site("site");
  private final InterceptedCluster cluster = new InterceptedCluster(threads, tool.to(site));

  @BeforeEach
  void fill() throws IOException { call(site, "SET k first"); }

  private List<BackupSet> complete() throws IOException {
    return BackupSet.allIn(storage).stream().filter(BackupSet::isComplete).toList();
  }

  private void assertRestores(String value) throws IOException {
    Site target = site("target");
    restore(tool.to(target), false);
    assertEquals(value, text(target, "GET k"));
  }

  private long count(String text) { return said().lines().filter(line -> line.contains(text)).count(); }

  @Test
  void aClusterWithAFullDiskIsBackedUpWithoutItsMarks() throws IOException {
    cluster.refuse("REPLAY backup:", ErrorKind.NO_ROOM.text("the disk is full"));
    chain(cluster).full();
    assertSaid("the backup will not name its cluster: MISCONF");
    assertSaid("metrics will not show this backup: MISCONF");
    assertRestores("first");
  }

  @Test
  void aSnapshotThatKeepsEndingIsTriedThreeTimesAndLeavesNoLease() throws IOException {
    cluster.refuse(SCAN, TOO_OLD);
    assertRefused(TOO_OLD, chain(cluster)::increment);
    assertEquals(2, count("the backup begins again"));
    assertEquals(List.of(), complete());
    assertEquals(Map.of(), LeaseKeeper.all(link(site)));
  }

  @Test
  void aSnapshotIsNotRepeatedAfterARefusalThatWouldStay() throws IOException {
    for (String error : List.of(NO_PERMISSION, ErrorKind.OTHER_TIMELINE.text())) {
      cluster.refuse(SCAN, error);
      assertRefused(error, chain(cluster)::full);
    }
    assertEquals(0, count("begins again"));
    assertEquals(List.of(), complete());
  }

  @Test
  void aClusterWithoutPartialSnapshotsIsScannedWithoutThemAlsoAtTheSecondTry() throws IOException {
    cluster.on("INFO server", () -> RespReply.bulk("vertikv_cluster_version:12"));
    cluster.refuse("SNAPSHOT SCAN-KEPT", ErrorKind.UNKNOWN_SUBCOMMAND.text(""));
    cluster.once("SNAPSHOT SCAN ", () -> RespReply.error(TOO_OLD));
    chain(cluster).full();
    assertEquals(1, count("begins again"));
    assertRestores("first");
  }

  @Test
  void aResumedBackupWhoseSnapshotHasEndedMustBeginAgain() throws IOException {
    ClusterLink link = new ClusterLink(cluster);
    SnapshotPoint snapshot = new SnapshotPoint("ended", CopyState.wholeMoment(link),
        TimelinePosition.now(link).timeline(), null);
    String id = BackupSet.newId(snapshot.ts(), true, "0000000a", tool);
    cluster.refuse(SCAN, NO_PERMISSION);
    assertRefused(NO_PERMISSION, () -> writer(cluster).resume(link, id, snapshot));
    cluster.refuse(SCAN, TOO_OLD);
    assertFalse(writer(cluster).resume(link, id, snapshot));
    assertEquals(List.of(), complete());
  }

  @Test
  void settingsThatTheUserMayNotReadAreNamedOnceAndTheUsersComeWithoutTheirKeys() throws IOException {
    call(site, "ACL SETUSER app on >secret +get");
    cluster.refuse("CONFIG STORED|SQL.USERS", NO_PERMISSION);
    BackupChain chain = chain(cluster);
    chain.increment();
    chain.increment();
    assertEquals(1, report.losses());
    assertSaid("left out: the stored directives");
    assertContains("user app on", BackupManifest.of(complete().getLast(), storage).users().toString());
    cluster.refuse("CONFIG STORED|SQL.USERS", "ERR broken");
    assertRefused("ERR broken", chain::increment);
  }

  @Test
  void anIdleArchiveWritesASetOnlyForAChangeOfUsersOrSettings() throws IOException {
    assertTrue(world.eventually(node(site).store().placement()::hasDrawnSettings));
    BackupChain chain = chain(cluster);
    for (int round = 0; round < 4; round++) chain.increment();
    assertEquals(2, complete().size());
    call(site, "ACL SETUSER app on");
    chain.increment();
    assertEquals(3, complete().size());
    cluster.on("CONFIG STORED", () -> RespReply.array(RespReply.bulk("timeout"), RespReply.bulk("9")));
    chain.increment();
    assertEquals(Map.of("timeout", "9"), BackupManifest.of(complete().getLast(), storage).settings().directives());
  }

  @Test
  void anArchiveEndsAtAFailureOfItsFirstRoundAndOutlastsLaterOnes() throws IOException {
    cluster.once(SCAN, () -> RespReply.error(NO_PERMISSION));
    assertRefused(NO_PERMISSION, () -> chain(cluster).archive(Duration.ofSeconds(1)));
    CopyJob archive = new CopyJob(tool, "archive", () -> chain(cluster).archive(Duration.ofSeconds(1)));
    assertTrue(world.eventually(() -> count("changes ") > 0));
    cluster.once("CHANGES", () -> RespReply.error(NO_PERMISSION));
    assertTrue(world.eventually(() -> count("the archive is behind") == 1));
    call(site, "SET k second");
    assertTrue(world.eventually(() -> count(": 1 commands") > 0), this::said);
    archive.interrupt();
    archive.join();
    assertRestores("second");
  }

  @Test
  void theLastChangesOfAFormerPrimaryNeedItsLease() throws IOException {
    chain(cluster).increment();
    cluster.refuse("CHANGES .* CURSOR", TOO_OLD);
    assertRefused(TOO_OLD, chain(cluster)::finish);
    cluster.refuse("CHANGES .* CURSOR", NO_PERMISSION);
    assertRefused(NO_PERMISSION, chain(cluster)::finish);
    call(site, "RETENTION DROP " + BackupSet.lease(complete().getFirst().chain()));
    assertRefused("the changes before the switchover are not stored: the cluster has not kept", chain(cluster)::finish);
    assertEquals(1, complete().size());
  }

  @Test
  void theLastChangesOfAFormerPrimaryGoOnAfterThoseOfAFasterWriter() throws IOException {
    chain(cluster).increment();
    cluster.once("CHANGES .* CURSOR", () -> {
      chain(tool.to(site)).increment();
      call(site, "SET k last");
      return RespReply.error(TOO_OLD);
    });
    chain(cluster).finish();
    List<BackupSet> changes = complete().stream().filter(set -> !set.full()).toList();
    assertEquals(changes.getFirst().untilTs(), changes.getLast().fromTs());
    assertRestores("last");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFullBackupThatIsDeletedDuringAnIncrementIsReplacedUnlessANewerOneExists(boolean hasNewer) throws IOException {
    chain(cluster).increment();
    BackupSet base = complete().getFirst();
    cluster.once("RETENTION RENEW " + BackupSet.lease(base.chain()), () -> {
      if (hasNewer) chain(tool.to(site)).full();
      base.files().forEach(storage::delete);
      return null;
    });
    chain(cluster).increment();
    assertEquals(hasNewer ? 0 : 1, count("so a full backup follows"));
    assertEquals(1, complete().stream().filter(BackupSet::full).count());
    assertRestores("first");
  }

  @Test
  void aRepeatedPreparationOfASwitchoverKeepsItsLeases() throws IOException {
    BackupHandover.prepare(link(site), 5, Duration.ofHours(1));
    Map<String, Long> leases = LeaseKeeper.all(link(site));
    BackupHandover.prepare(link(site), 5, Duration.ofHours(1));
    assertEquals(2, leases.size());
    assertEquals(leases, LeaseKeeper.all(link(site)));
  }

  @Test
  void theLastChangesAreNotAddedToTheChainOfALostHistory() throws IOException {
    chain(cluster).increment();
    cluster.refuse("RETENTION TIMELINE \\d", ErrorKind.OTHER_TIMELINE.text());
    assertRefused("not stored: the last backup is not on the cluster's timeline", chain(cluster)::finish);
    assertEquals(1, complete().size());
  }

  @Test
  void anArchiveLeavesAChainInWhichAnotherProcessHasLeftAFullBackupOfALostHistory() throws IOException {
    BackupChain archive = chain(tool.to(site));
    archive.increment();
    List<SimNode.Folder> copy = site.copyFolders();
    call(site, "SET k lost");
    chain(tool.to(site)).full();
    site.putBack(copy);
    call(site, "APPEND k -kept");
    archive.increment();
    assertSaid("the last backup is not on the cluster's timeline");
    call(site, "DEL k");
    HistoryChoice own = new HistoryChoice("", () -> tool.to(site));
    new Restore(new BackupMoment(storage, null, Long.MAX_VALUE, own, report), report, true, false).run(tool.to(site));
    assertEquals("first-kept", text(site, "GET k"));
  }

  @Test
  void aLeaseThatLapsesJustAfterItWasListedBeginsANewChain() throws IOException {
    chain(cluster).increment();
    AtomicInteger listings = new AtomicInteger();
    String lease = BackupSet.lease(complete().getFirst().chain());
    cluster.on("RETENTION LIST", () -> {
      if (listings.incrementAndGet() == 2) call(site, "RETENTION DROP " + lease);
      return null;
    });
    chain(cluster).increment();
    assertSaid("the cluster has not kept the changes");
    assertEquals(2, complete().stream().map(BackupSet::chain).distinct().count());
  }

  @Test
  void aChainWithoutItsLatestChangesIsNotExtended() throws IOException {
    BackupChain chain = chain(cluster);
    chain.increment();
    call(site, "SET k second");
    chain.increment();
    for (BackupSet set : complete()) if (!set.full()) set.files().forEach(storage::delete);
    chain(cluster).increment();
    assertSaid("the cluster has not kept the changes");
    assertRestores("second");
  }

  @Test
  void anArchiveListsTheStorageAgainAfterFiveMinutesAndMarksAnIdleHour() throws IOException {
    BackupChain chain = chain(cluster);
    chain.increment();
    chain.increment();
    site.shiftClocks(Duration.ofHours(2).toMillis());
    world.pass(200);
    chain.increment();
    assertEquals(3, complete().size());
    for (BackupSet set : complete()) set.files().forEach(storage::delete);
    tool.pause(Duration.ofMinutes(5).toMillis());
    chain.increment();
    assertRestores("first");
  }

  @Test
  void aResumedBackupThatHasItsManifestIsNotWrittenAgain() throws IOException {
    chain(cluster).full();
    chain(cluster).full();
    List<BackupSet> written = complete();
    ClusterLink link = new ClusterLink(cluster);
    cluster.refuse(SCAN, TOO_OLD);
    assertTrue(writer(cluster).resume(link, written.getLast().id(),
        new SnapshotPoint("ended", CopyState.wholeMoment(link), TimelinePosition.now(link).timeline(), null)));
    assertEquals(written, complete());
  }

  @Test
  void aSetOfAnotherWriterThatIsNotOnTheTimelineIsNotContinued() throws IOException {
    chain(cluster).increment();
    cluster.once("CHANGES .* CURSOR", () -> {
      chain(tool.to(site)).increment();
      cluster.refuse("RETENTION TIMELINE \\d", ErrorKind.OTHER_TIMELINE.text());
      return RespReply.error(TOO_OLD);
    });
    assertRefused(TOO_OLD, chain(cluster)::finish);
    assertEquals(2, complete().size());
  }

  @Test
  void aSnapshotThatNeverBeginsFailsTheBackupAndLeavesNoLease() throws IOException {
    for (String error : List.of(NO_PERMISSION, TOO_OLD)) {
      // A second attempt takes a snapshot without the changes.
      cluster.refuse("SNAPSHOT (DATABASES|SCAN)", error);
      assertRefused(error, chain(cluster)::full);
    }
    assertEquals(Map.of(), LeaseKeeper.all(link(site)));
  }

  @Test
  void noBackupIsWrittenWhileSnapshotsLieBeforeTheLastOne() throws IOException {
    chain(cluster).full();
    cluster.on("BEGIN", () -> RespReply.integer(1));
    InterceptedCluster withTrueClock = new InterceptedCluster(threads, tool.to(site));
    withTrueClock.on("SNAPSHOT DATABASES", () -> RespReply.EMPTY_ARRAY);
    assertRefused("timestamps have gone back behind the last backup. Nothing was done",
        new BackupChain(writer(cluster), storage, new ClusterLink(withTrueClock), Duration.ofDays(1), report)::full);
    assertEquals(1, BackupSet.allIn(storage).size());
  }

  @Test
  void aLeaseThatEndsJustAfterItsChangesWereReadBeginsANewChain() throws IOException {
    chain(cluster).increment();
    String lease = BackupSet.lease(complete().getFirst().chain());
    cluster.once("RETENTION RENEW " + lease, () -> {
      call(site, "RETENTION DROP " + lease);
      call(site, "SET k second");
      return null;
    });
    chain(cluster).increment();
    assertSaid("the cluster has not kept the changes");
    assertRestores("second");
  }

  @Test
  void anArchiveOutlastsAnOutageOfTheStorageInItsFirstRound() throws IOException {
    BackupStorage late = new BackupStorage() {
      private boolean hasAnswered;

      @Override
      public void put(String name, byte[] content) { storage.put(name, content); }

      @Override
      public byte[] get(String name) throws IOException { return storage.get(name); }

      @Override
      public NavigableMap<String, Long> list() throws IOException {
        if (hasAnswered) return storage.list();
        hasAnswered = true;
        throw new StorageOutage("no answer", null);
      }

      @Override
      public void delete(String name) { storage.delete(name); }

      @Override
      public void close() {}
    };
    BackupChain chain = new BackupChain(writer(cluster), late, link(site), Duration.ofDays(1), report);
    CopyJob archive = new CopyJob(tool, "archive", () -> chain.archive(Duration.ofSeconds(1)));
    assertTrue(world.eventually(() -> count("changes ") > 0), this::said);
    archive.interrupt();
    archive.join();
    assertSaid("the archive is behind");
    assertRestores("first");
  }

  @Test
  void aBackupDuringWhichARestoreHasRunEndsAfterThatRestore() throws IOException {
    cluster.once(SCAN, () -> {
      CopyState.beginRestore(link(site));
      for (String line : List.of("FLUSHALL", "SET k restored")) call(site, line);
      CopyState.endRestore(link(site));
      return null;
    });
    chain(cluster).full();
    assertRestores("restored");
  }

  @Test
  void aBackupBeginsAgainIfACopiedValueStemsFromADatabaseThatWasFlushedMeanwhile() throws IOException {
    for (int i = 0; i < 10; i++) link(site).call("RPUSH", "large", Collections.nCopies(100, "v".repeat(1_000)));
    cluster.once(SCAN, () -> {
      for (String line : List.of("COPY large copy DB 1", "FLUSHDB", "SET k later")) call(site, line);
      return null;
    });
    chain(cluster).full();
    assertSaid("has taken a large value out of database 0");
    assertRestores("later");
  }

  @Test
  void neitherAnOlderFullBackupNorThatOfAnotherChainReplacesADeletedOne() throws IOException {
    chain(cluster).full();
    chain(cluster).increment();
    chain(cluster).fullBeforeIncrements();
    chain(cluster).fullBeforeIncrements();
    BackupSet base = complete().getLast();
    cluster.once("RETENTION RENEW " + BackupSet.lease(base.chain()), () -> {
      base.files().forEach(storage::delete);
      return null;
    });
    long before = count("so a full backup follows");
    chain(cluster).increment();
    assertEquals(before + 1, count("so a full backup follows"));
    assertRestores("first");
  }
}
