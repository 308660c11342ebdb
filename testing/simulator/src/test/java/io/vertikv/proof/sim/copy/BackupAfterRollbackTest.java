package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimThreads;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.profile.Focus;
import io.vertikv.proof.sim.profile.Swarm;
import io.vertikv.transfer.backup.BackupChain;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.BackupWriter;
import io.vertikv.transfer.backup.CopyPace;
import io.vertikv.transfer.backup.RestorePlan;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyJob;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node's clock goes back with its folder, so the last backup of the lost history has later timestamps than the next one would. */
class BackupAfterRollbackTest {
  private final SimRandom random = new SimRandom(1);
  private final SimScheduler time = new SimScheduler(random.of("ties"));
  private final SimThreads threads = new SimThreads(time, () -> {});
  private final SimTrace trace = new SimTrace(time, false);
  private final CopyWorld world = new CopyWorld(random, time, threads, trace,
      new Swarm(random, Focus.NONE, Set.of(), Set.of(), true), Mutation.NONE);
  private final Histories histories = new Histories();
  private final CopiedBank bank = new CopiedBank(world, histories);
  private final Site site = new Site(world, "primary", true, Set.of());
  private final CheckedBackups backups = new CheckedBackups(world, histories, bank, site);

  @AfterEach
  void close() {
    threads.close();
    world.close();
  }

  private void transferAndBackUp() throws IOException {
    bank.transferAt(site);
    backups.begin();
    backups.check();
  }

  private void loseABackedUpTransfer(long afterMillis) throws IOException {
    transferAndBackUp();
    long copiedAt = histories.now();
    List<SimNode.Folder> copy = site.copyFolders();
    site.shiftClocks(afterMillis);
    transferAndBackUp();
    site.shiftClocks(-afterMillis);
    site.putBack(copy);
    histories.beginWithCopy(bank.read(site), copiedAt);
  }

  @Test
  void theNextBackupWaitsForTheClockAndIsTheOneThatARestoreTakes() throws IOException {
    loseABackedUpTransfer(5_000);
    transferAndBackUp();
    assertEquals(3, trace.counts().entrySet().stream().filter(each -> each.getKey().endsWith("is restored"))
        .mapToLong(each -> each.getValue()).sum());
  }

  @Test
  void aRollbackBetweenTheWaitForTheClockAndTheSnapshotMakesTheBackupWaitAgain() throws IOException {
    MemoryBackups storage = new MemoryBackups(world, random.of("storage"));
    SimProcess process = new SimProcess(world, 1);
    RespLink.Opener cluster = process.to(site);
    bank.transferAt(site);
    List<SimNode.Folder> copy = site.copyFolders();
    site.shiftClocks(5_000);
    bank.transferAt(site);
    chain(storage, cluster, cluster).increment();
    BackupSet lost = BackupSet.allIn(storage).getLast();

    AtomicBoolean snapshotBegins = new AtomicBoolean();
    AtomicBoolean rolledBack = new AtomicBoolean();
    RespLink.Opener ofSnapshot = () -> {
      snapshotBegins.set(true);
      world.eventually(rolledBack::get);
      return cluster.open();
    };
    CopyJob backup = new CopyJob(process, "backup", chain(storage, cluster, ofSnapshot.in(process))::full);
    assertTrue(world.eventually(snapshotBegins::get));
    site.shiftClocks(-5_000);
    site.putBack(copy);
    rolledBack.set(true);
    backup.await();
    assertNotEquals(lost.id(), RestorePlan.to(Long.MAX_VALUE, BackupSet.allIn(storage)).full().id());
  }

  /** Returns the full backup of a new chain. The chain before it has lost a commit, and still has its lease. */
  private BackupSet beginChainAfterLoss(MemoryBackups storage, RespLink.Opener cluster) throws IOException {
    bank.transferAt(site);
    chain(storage, cluster, cluster).increment();
    List<SimNode.Folder> copy = site.copyFolders();
    bank.transferAt(site);
    chain(storage, cluster, cluster).increment();
    site.putBack(copy);
    bank.transferAt(site);
    chain(storage, cluster, cluster).fullBeforeIncrements();
    bank.transferAt(site);
    return BackupSet.allIn(storage).getLast();
  }

  @Test
  void theLastChangesBeforeASwitchoverPassTheLeasedChainOfALostHistory() throws IOException {
    MemoryBackups storage = new MemoryBackups(world, random.of("storage"));
    RespLink.Opener cluster = new SimProcess(world, 1).to(site);
    beginChainAfterLoss(storage, cluster);
    chain(storage, cluster, cluster).finish();
    assertEquals(1, RestorePlan.to(Long.MAX_VALUE, BackupSet.allIn(storage)).changes().size());
  }

  @Test
  void anIncrementPassesTheLeasedChainOfALostHistoryAndExtendsTheNextOne() throws IOException {
    MemoryBackups storage = new MemoryBackups(world, random.of("storage"));
    RespLink.Opener cluster = new SimProcess(world, 1).to(site);
    BackupSet base = beginChainAfterLoss(storage, cluster);

    chain(storage, cluster, cluster).increment();

    RestorePlan plan = RestorePlan.to(Long.MAX_VALUE, BackupSet.allIn(storage));
    assertEquals(base.id(), plan.full().id());
    assertEquals(1, plan.changes().size());
    assertEquals(Set.of(BackupSet.lease(base.chain())), LeaseKeeper.all(new ClusterLink(cluster)).keySet());
  }

  private static BackupChain chain(MemoryBackups storage, RespLink.Opener cluster, RespLink.Opener ofSnapshot) {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    Report report = new Report(nowhere, nowhere);
    return new BackupChain(new BackupWriter(ofSnapshot, storage, 1, CopyPace.UNLIMITED, report), storage,
        new ClusterLink(cluster), Duration.ofDays(1), report);
  }

  @Test
  void theNextBackupIsRefusedWhileTheClockIsFarBehind() throws IOException {
    loseABackedUpTransfer(100_000);
    String said = assertThrows(SimViolation.class, this::transferAndBackUp).getCause().getMessage();
    assertTrue(said.contains("ahead of the cluster's clock, so a restore would prefer it to a new backup"), said);
    site.shiftClocks(100_000);
    transferAndBackUp();
  }
}
