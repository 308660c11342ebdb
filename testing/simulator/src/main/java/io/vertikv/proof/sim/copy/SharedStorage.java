package io.vertikv.proof.sim.copy;

import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.transfer.backup.BackupChain;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.BackupPrune;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.BackupWriter;
import io.vertikv.transfer.backup.CopyPace;
import io.vertikv.transfer.backup.HistoryChoice;
import io.vertikv.transfer.backup.OwnBackups;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyJob;
import io.vertikv.transfer.job.JobClient;
import io.vertikv.transfer.load.Report;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The end of some runs: a copy of the primary's folders, or the standby after a promotion as a drill, gets data that the primary never
 * had, and backs up into the primary's storage. Both write in any order, also at once, and the storage is pruned. A restore into the
 * primary must then give a state of the primary or be refused, and the primary's last backup must stay and be restored.
 * While the primary is idle, a restore into an empty cluster must not give the copy's data either, if the primary has a schedule or the
 * copy is no exact snapshot.
 */
final class SharedStorage {
  private static final int ROUNDS_MAX = 3;
  private static final int OFFSET_MILLIS_MAX = 60;
  private static final int BACKUPS_PER_FULL_ONE = 3;
  private static final int COPIES_PER_SCHEDULE = 3;

  /** @param at on the clock of {@link Histories#now} */
  private record Moment(long ts, long at) {}

  private final CopyWorld world;
  private final Histories histories;
  private final CopiedBank bank;
  private final Site primary;
  private final CheckedBackups backups;
  private final RandomGenerator random;
  private final SimProcess tool;
  private final Report report = new Report(new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()));

  SharedStorage(CopyWorld world, Histories histories, CopiedBank bank, Site primary, CheckedBackups backups) {
    this.world = world;
    this.histories = histories;
    this.bank = bank;
    this.primary = primary;
    this.backups = backups;
    random = world.random.of("shared storage");
    tool = new SimProcess(world, random.nextLong());
  }

  void withCopy() throws IOException {
    boolean isScheduled = random.nextInt(COPIES_PER_SCHEDULE) == 0;
    boolean isSnapshot = isScheduled || random.nextBoolean();
    backups.kill();
    long at = histories.now();
    if (isScheduled) schedule();
    else backUp(primary, false);
    Site copy = primary.startCopy(primary.name() + "-staging", isSnapshot);
    if (isScheduled || !isSnapshot) {
      diverge(copy);
      backUp(copy, false);
      restoreOrRefuse(Long.MAX_VALUE, at, HistoryChoice.NONE);
      world.note(isScheduled ? "a snapshot has backed up beside a schedule" : "a copy has backed up first", 0);
    }
    if (isScheduled) for (Site site : List.of(primary, copy)) unschedule(site);
    if (random.nextBoolean()) backUp(primary, false);
    play(copy);
    world.note("a copy of the primary has shared its storage", 0);
  }

  private void schedule() throws IOException {
    new SimJobs(world, tool, primary).awaitNone();
    try (ClusterLink link = link(primary)) {
      new JobClient(link).schedule(backups.folder(),
          Map.of("full-every", "86400", "incremental-every", "10", "keep", "1", "cpu-percent", "100", "force", "yes"),
          report);
    }
    SimViolation.check(world.eventually(() -> primary.running().stream().anyMatch(SharedStorage::hasBackup)),
        "the schedule takes no backup");
  }

  private static boolean hasBackup(SiteNode node) {
    JsonObject schedule = node.jobsStatus().toJson().getJsonObject("schedule");
    return schedule != null && schedule.getBoolean("hasBackup", false);
  }

  private void unschedule(Site site) throws IOException {
    try (ClusterLink link = link(site)) {
      new JobClient(link).unschedule();
    }
    new SimJobs(world, tool, site).awaitNone();
  }

  /** The balances of a state of the primary add up to 0. */
  private void diverge(Site other) throws IOException {
    try (ClusterLink link = link(other)) {
      link.call("INCRBY", CopiedBank.FIRST_ACCOUNT, 1_000_000);
    }
  }

  void withDrill(CheckedStandby standby) throws IOException {
    world.cutLink(true);
    standby.order(orders -> orders.promote(true));
    backups.kill();
    backUp(primary, false);
    play(standby.site());
    world.note("a drill has shared the primary's storage", 0);
  }

  private void play(Site other) throws IOException {
    List<Moment> moments = new ArrayList<>();
    for (int left = 1 + random.nextInt(ROUNDS_MAX); left > 0; left--) {
      diverge(other);
      try (ClusterLink here = link(primary)) {
        bank.transferAt(primary);
        long at = histories.now();
        moments.add(new Moment(here.now(), at));
      }
      backUpBoth(other);
    }
    Moment moment = moments.get(random.nextInt(moments.size()));
    restoreOrRefuse(moment.ts, moment.at);
    long at = histories.now();
    backUp(primary, false);
    long lastTs;
    try (ClusterLink link = link(primary)) {
      lastTs = OwnBackups.of(link, backups.storage()).sets().stream().mapToLong(BackupSet::untilTs).max().orElse(0);
    }
    backUp(other, true);
    BackupPrune.run(backups.storage(), 1, report);
    SimViolation.check(restoreOrRefuse(lastTs, at), "the primary's last backup cannot be restored beside %s",
        other.name());
    restoreOrRefuse(Long.MAX_VALUE, at);
  }

  private ClusterLink link(Site site) { return new ClusterLink(tool.to(site).allowingOom()); }

  private void backUpBoth(Site other) throws IOException {
    List<CopyJob> running = new ArrayList<>();
    for (Site site : random.nextBoolean() ? List.of(primary, other) : List.of(other, primary)) {
      if (site.equals(primary) && random.nextBoolean()) continue;
      boolean full = random.nextInt(BACKUPS_PER_FULL_ONE) == 0;
      running.add(new CopyJob(tool, "backup", () -> backUp(site, full)));
      world.pass(random.nextInt(OFFSET_MILLIS_MAX));
    }
    for (CopyJob job : running) job.await();
  }

  private void backUp(Site site, boolean full) throws IOException {
    try (ClusterLink link = link(site)) {
      BackupChain chain = new BackupChain(
          new BackupWriter(tool.to(site).allowingOom(), backups.storage(), 1, CopyPace.UNLIMITED, report),
          backups.storage(), link, Duration.ofDays(1), report);
      if (full) chain.full();
      else chain.increment();
    }
  }

  /** False: the restore is refused. */
  private boolean restoreOrRefuse(long ts, long at) {
    return restoreOrRefuse(ts, at, new HistoryChoice("", () -> tool.to(primary)));
  }

  private boolean restoreOrRefuse(long ts, long at, HistoryChoice choice) {
    BackupMoment moment;
    try {
      moment = new BackupMoment(backups.storage(), null, ts, choice, report);
    } catch (IOException refused) {
      world.trace.remark("a restore is refused: " + refused.getMessage());
      return false;
    }
    histories.require("the backup from a shared storage", backups.restore(moment), histories.present(), at);
    return true;
  }
}
