package io.vertikv.proof.chaos.sick;

import io.vertikv.proof.chaos.BulkData;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.cluster.TableDamage;
import io.vertikv.server.shell.ExitCode;
import io.vertikv.store.health.StoreCondition;
import io.vertikv.tools.folder.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** The cases in which a node's data folder is older than it should be, or damaged. */
final class FolderFaults {
  /** The node acknowledges writes for so long after the copy was taken. */
  private static final Duration COPY_AGE = Duration.ofSeconds(4);
  private static final int TABLE_MEGABYTES = 4;

  private FolderFaults() {}

  static void oldFolder(SickRun run) throws IOException, InterruptedException {
    ChaosNode victim = run.victim();
    Path copy = victim.data().resolveSibling("older-copy");
    run.victimFallsSick(victim.name() + " is killed, and starts from a copy of its folder that is 4 s older");
    victim.pause();
    victim.copyData(copy);
    victim.resume();
    Thread.sleep(COPY_AGE);
    victim.kill();
    victim.restoreData(copy);
    Folders.delete(copy);
    victim.start();
    run.outcomes.expect("the node has ended", SickRun.RECOVERY_MAX, () -> !victim.isUp());
    run.hold();
    if (victim.isUp()) return;
    int code = victim.awaitEnd();
    boolean advises = Files.readString(victim.output()).contains("vertikv store reset");
    run.outcomes.require(code == ExitCode.NOT_STARTED && advises,
        "it ends with code 3 and says what to do; the code is " + code);
    run.expectReported(StoreCondition.DATA_ROLLED_BACK, run.others());
  }

  static void damagedTable(SickRun run) throws IOException, InterruptedException {
    ChaosNode victim = run.victim();
    BulkData data = new BulkData(TABLE_MEGABYTES);
    data.write(victim.redisPort());
    run.victimFallsSick(victim.name() + " is restarted, so that its data is in table files");
    victim.stop();
    victim.start();
    victim.awaitReady();
    run.prepare("the node is ready", () -> run.reports.failedChecks(victim).isEmpty());
    if (run.isAtLeader()) run.prepare("the node leads placement again", () -> leadsPlacement(run));
    awaitLastingTables(run);
    Path table = TableDamage.flipByte(victim.data());
    run.allMustServe("a byte changes in " + table.getFileName());
    run.outcomes.expect("the background check has found the table, and the node has discarded it", SickRun.RECOVERY_MAX,
        () -> {
          run.requireNodesRunning();
          return Files.readString(victim.output()).contains("damaged table " + table.getFileName() + " is discarded");
        });
    run.outcomes.awaitExpected();
    run.requireNodesRunning();
    run.outcomes.expect("all regions have their replicas again", SickRun.RECOVERY_MAX,
        () -> run.reports.failedChecks(victim).isEmpty() && run.reports.hasAllReplicas());
    run.hold();
    run.outcomes.require(data.wrong(victim.redisPort()) == 0, "all values in the table are right");
  }

  /**
   * The engine rewrites the tables of a clean stop when the first snapshot is released, which a check does. If that compaction met the
   * damage, it would end the node before the background check could find anything.
   */
  private static void awaitLastingTables(SickRun run) throws InterruptedException {
    ChaosNode victim = run.victim();
    run.prepare("all replicas are equal, and the tables outlast that check", () -> {
      Set<Path> before = TableDamage.tables(victim.data());
      return run.reports.areReplicasEqual(victim) && before.equals(TableDamage.tables(victim.data()));
    });
  }

  /** Asks for the transfer if it does not. The placement group is the first that a step moves, but returns to gathered leaders unless they all move. */
  private static boolean leadsPlacement(SickRun run) throws IOException, InterruptedException {
    boolean leads = run.isGathered()
        ? run.leadsAll(run.victim())
        : run.reports.placementLeader(run.cluster.nodes()).equals(Optional.of(run.victim()));
    if (leads) return true;
    run.reports.admin(run.victim()).step("transfer-leader", run.reports.store(run.victim()));
    return false;
  }
}
