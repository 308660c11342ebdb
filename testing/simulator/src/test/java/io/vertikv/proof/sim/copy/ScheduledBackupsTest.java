package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimThreads;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.Focus;
import io.vertikv.proof.sim.profile.Swarm;
import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.transfer.backup.BackupChain;
import io.vertikv.transfer.backup.BackupHistories;
import io.vertikv.transfer.backup.BackupHistory;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.BackupWriter;
import io.vertikv.transfer.backup.CopyPace;
import io.vertikv.transfer.backup.HistoryChoice;
import io.vertikv.transfer.backup.OwnBackups;
import io.vertikv.transfer.backup.Restore;
import io.vertikv.transfer.backup.RestorePlan;
import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyJob;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.job.Job;
import io.vertikv.transfer.job.JobClient;
import io.vertikv.transfer.job.JobsStatus;
import io.vertikv.transfer.job.ScheduleStep;
import io.vertikv.transfer.load.Report;
import io.vertikv.transfer.standby.StandbyStatus;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The backup schedule on simulated nodes: its checks, its pruning, and its way to a standby. */
class ScheduledBackupsTest {
  private static final String NEVER = "86400";
  private static final long HOLD_MILLIS = 60_000;

  private final SimRandom random = new SimRandom(1);
  private final SimScheduler time = new SimScheduler(random.of("ties"));
  private final SimThreads threads = new SimThreads(time, () -> {});
  private final CopyWorld world = new CopyWorld(random, time, threads, new SimTrace(time, false),
      new Swarm(random, Focus.NONE, Set.of(), Set.of(), true), Mutation.NONE);
  private final Histories histories = new Histories();
  private final CopiedBank bank = new CopiedBank(world, histories);
  private final SimProcess tool = new SimProcess(world, 1);
  private final MemoryBackups storage = new MemoryBackups(world, random.of("storage"));
  private final StringWriter said = new StringWriter();
  private final Report report = new Report(new PrintWriter(said), new PrintWriter(Writer.nullWriter()));
  /** How often each part was read. */
  private final Map<String, Integer> reads = new TreeMap<>();
  private int restores;
  private boolean holdsManifests;
  private int heldManifests;
  private LongPredicate isReadOnlyAt = _ -> false;
  private final String folder = world.mount(MountedStorage::new);

  private final class MountedStorage implements BackupStorage {
    private final long store;

    MountedStorage(long store) { this.store = store; }

    @Override
    public void put(String name, byte[] content) throws IOException {
      if (isReadOnlyAt.test(store)) throw new IOException("Read-only file system");
      if (holdsManifests && name.contains("/manifest-")) {
        heldManifests++;
        world.pass(HOLD_MILLIS);
      }
      storage.put(name, content);
    }

    @Override
    public byte[] get(String name) throws IOException {
      if (name.contains("/part-")) reads.merge(name, 1, Integer::sum);
      return storage.get(name);
    }

    @Override
    public NavigableMap<String, Long> list() { return storage.list(); }

    @Override
    public void delete(String name) { storage.delete(name); }

    @Override
    public void close() {}
  }

  @AfterEach
  void close() {
    threads.close();
    world.close();
  }

  private ClusterLink link(Site site) { return new ClusterLink(tool.to(site)); }

  private Site site(String name, boolean single) {
    Site site = new Site(world, name, single, Set.of());
    bank.read(site);
    return site;
  }

  private CheckedStandby standbyOf(Site primary) {
    CheckedStandby standby = new CheckedStandby(world, histories, bank, new Site(world, "standby", true, Set.of()),
        primary, false);
    standby.follow(false);
    standby.awaitCopy();
    return standby;
  }

  private void schedule(Site site, String fullSeconds, int keep, String... more) throws IOException {
    Map<String, String> options = new TreeMap<>(
        Map.of("full-every", fullSeconds, "keep", "" + keep, "cpu-percent", "100"));
    for (int i = 0; i < more.length; i += 2) options.put(more[i], more[i + 1]);
    new JobClient(link(site)).schedule(folder, options, report);
  }

  private void assertRefused(String cause, Executable order) {
    String message = assertThrows(IOException.class, order).getMessage();
    assertTrue(message.contains(cause), message);
  }

  private void await(Site site, Predicate<JobsStatus> condition) {
    assertTrue(world.eventually(() -> site.running().stream().map(SiteNode::jobsStatus).anyMatch(condition)),
        () -> site.running().getFirst().jobsStatus().toJson().encode());
  }

  /** Waits for the end of the next job of a kind, and returns that job. */
  private Job next(Site site, ScheduleStep step) {
    // A node that has just started does not know the earlier jobs yet.
    await(site, JobsStatus::isScheduled);
    Set<String> earlier = jobs(site).map(Job::id).collect(Collectors.toSet());
    Predicate<Job> isNext = job -> job.order().kind().equals(step.label()) && !job.isActive()
        && !earlier.contains(job.id());
    await(site, _ -> jobs(site).anyMatch(isNext));
    return jobs(site).filter(isNext).findFirst().orElseThrow();
  }

  private static Stream<Job> jobs(Site site) {
    return site.running().stream().flatMap(node -> node.jobBoard().jobs().stream());
  }

  private List<BackupSet> fullOf(Site site) throws IOException {
    return OwnBackups.of(BackupMarks.clusterId(link(site)), storage).full();
  }

  private List<String> chainLeases(Site site) throws IOException {
    return LeaseKeeper.all(link(site)).keySet().stream().filter(name -> name.matches("backup-\\p{XDigit}{8}")).toList();
  }

  private String restoredValue() throws IOException { return restoredValue(Long.MAX_VALUE, HistoryChoice.NONE); }

  private String restoredValue(long ts, HistoryChoice choice) throws IOException {
    Site restored = site("restored-" + ++restores, true);
    new Restore(new BackupMoment(storage, null, ts, choice, report), report, true, false).run(tool.to(restored));
    String value = ReplyParts.text(link(restored).call("GET", "k"));
    restored.stop(false);
    return value;
  }

  private HistoryChoice into(Site target) { return new HistoryChoice("", () -> tool.to(target)); }

  private String id(Site site) throws IOException { return BackupMarks.clusterId(link(site)); }

  /** Returns a moment at which the key has the value. */
  private long set(Site site, String value) throws IOException {
    link(site).call("SET", "k", value);
    return link(site).now();
  }

  private BackupChain command(Site site) { return command(tool.to(site)); }

  private BackupChain commandAt(Site site, int store) {
    RespLink.Opener node = () -> tool.connect(new RedisServer(site.name(), store, "", "", null), 0, 60_000);
    return command(node.in(tool));
  }

  private BackupChain command(RespLink.Opener cluster) {
    return new BackupChain(new BackupWriter(cluster, storage, 1, CopyPace.UNLIMITED, report), storage,
        new ClusterLink(cluster), Duration.ofDays(1), report);
  }

  private void awaitFailure(Site site, String cause) {
    await(site, status -> status.failures() > 0 && status.scheduleJson().encode().contains(cause));
  }

  @Test
  void aScheduleIsCheckedByAllNodesOutlastsItsCoordinatorAndEndsWithoutALease() throws IOException {
    Site site = site("site", false);
    isReadOnlyAt = store -> store == 2;
    assertRefused("Read-only file system", () -> schedule(site, NEVER, 2));
    assertEquals(Map.of(), storage.list());
    isReadOnlyAt = _ -> false;
    schedule(site, NEVER, 2, "incremental-every", "10");
    site.kill(next(site, ScheduleStep.FULL).claim().store());
    link(site).call("SET", "k", "last");
    assertEquals(Job.JobState.SUCCEEDED, next(site, ScheduleStep.INCREMENTAL).state());
    assertEquals(List.of(1, 1), List.of(fullOf(site).size(), chainLeases(site).size()));
    new JobClient(link(site)).unschedule();
    for (int looks = 0; !chainLeases(site).isEmpty(); world.pass(500)) assertTrue(++looks < 40, "the lease stays");
    assertEquals("last", restoredValue());
  }

  @Test
  void aPruneReadsEachBackupOnceAndKeepsAGoodOneInThePlaceOfADamagedOne() throws IOException {
    Site site = site("site", true);
    link(site).call("SET", "k", "v");
    schedule(site, "10", 2);
    for (int i = 0; i < 3; i++) next(site, ScheduleStep.PRUNE);
    List<BackupSet> intact = fullOf(site);
    assertEquals(List.of(2, Set.of(1)), List.of(intact.size(), Set.copyOf(reads.values())));
    next(site, ScheduleStep.FULL);
    storage.put(fullOf(site).getLast().files().getLast(), new byte[1]);
    assertEquals(Job.JobState.FAILED, next(site, ScheduleStep.PRUNE).state());
    assertEquals(intact, fullOf(site).subList(0, 2));
    await(site, status -> status.damaged() == 1 && status.failures() == 0);
    new JobClient(link(site)).unschedule();
    assertRefused("would delete all but 2", () -> schedule(site, NEVER, 2));
  }

  @Test
  void aScheduleThatIsSetJustBeforeASwitchoverGoesOnAtTheNewPrimaryOnly() throws IOException {
    Site old = site("primary", true);
    CheckedStandby standby = standbyOf(old);
    Site next = standby.site();
    assertRefused("is a standby", () -> schedule(next, NEVER, 1));
    schedule(old, NEVER, 1, "incremental-every", "10");
    next(old, ScheduleStep.FULL);
    List<BackupSet> ofOld = fullOf(old);
    schedule(old, NEVER, 1, "incremental-every", "11");
    standby.order(orders -> orders.switchOver(""));
    next(next, ScheduleStep.FULL);
    link(next).call("SET", "k", "at the new primary");
    next(next, ScheduleStep.INCREMENTAL);
    for (Site site : List.of(old, next)) {
      JsonObject status = new JobClient(link(site)).status();
      assertEquals(List.of(11, site.equals(next), ""),
          List.of(status.getJsonObject("schedule").getInteger("incrementalSeconds"),
              status.getJsonObject("schedule").getBoolean("runsHere"), status.getString("copyProblem")));
    }
    assertTrue(jobs(next).anyMatch(job -> job.order().kind().equals(ScheduleStep.PRUNE.label())));
    assertEquals(List.of(ofOld, List.of()), List.of(fullOf(old), chainLeases(old)));
    assertEquals("at the new primary", restoredValue());
  }

  @Test
  void aPromotedStandbyNamesATargetThatItCannotUseAndThenShutsOutTheOldPrimary() throws IOException {
    Site old = site("primary", true);
    schedule(old, NEVER, 1, "incremental-every", "10");
    CheckedStandby standby = standbyOf(old);
    Site next = standby.site();
    await(next, JobsStatus::isScheduled);
    world.cutLink(true);
    isReadOnlyAt = _ -> true;
    standby.order(orders -> orders.promote(true));
    String cause = next(next, ScheduleStep.TAKE_OVER).cause();
    assertTrue(cause.contains("has become the primary, but cannot use") && cause.contains("Read-only file system"),
        cause);
    link(next).call("SET", "k", "promoted");
    isReadOnlyAt = _ -> false;
    next(next, ScheduleStep.FULL);
    link(old).call("SET", "k", "stale");
    assertTrue(next(old, ScheduleStep.INCREMENTAL).cause().contains("has taken over the schedule"));
    assertRefused("belongs to the schedule of", () -> schedule(old, NEVER, 1, "incremental-every", "10"));
    assertRefused("choose one with --history", this::restoredValue);
    assertEquals("promoted", restoredValue(Long.MAX_VALUE, new HistoryChoice(id(standby.site()), null)));
  }

  private Site scheduledOriginal(boolean single, String fullSeconds, String... more) throws IOException {
    Site original = site("original", single);
    set(original, "original");
    schedule(original, fullSeconds, 1, more);
    next(original, ScheduleStep.PRUNE);
    return original;
  }

  private Site flushedCopy(Site original, boolean snapshot) throws IOException {
    // The first heartbeats of the nodes would give a copy away without any wait.
    world.pass(2_000);
    Site staging = original.startCopy("staging", snapshot);
    link(staging).call("FLUSHALL");
    set(staging, "staging");
    return staging;
  }

  private List<String> historyNames() throws IOException {
    return BackupHistories.in(storage).restorable().stream().map(BackupHistory::name).toList();
  }

  private void assertKept(List<BackupSet> sets, String history) throws IOException {
    assertEquals(sets, OwnBackups.of(history, storage).sets());
    assertRefused("choose one with --history: " + history, this::restoredValue);
    assertEquals("original", restoredValue(Long.MAX_VALUE, new HistoryChoice(history, null)));
  }

  @Test
  void aCopyOfTheFoldersNeitherPrunesNorWritesBesideItsOriginal() throws IOException {
    Site original = scheduledOriginal(true, NEVER, "incremental-every", "10");
    Site staging = flushedCopy(original, false);
    awaitFailure(staging, "runs on a copy");
    // Before the schedule's next try, during which a plan with the same target is taken without a check.
    assertRefused("runs on a copy", () -> schedule(staging, NEVER, 1, "incremental-every", "10"));
    assertRefused("runs on a copy", () -> command(staging).increment());
    assertEquals("original", restoredValue());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aForcedScheduleAtACopyBeginsAHistoryBesideItsRunningOriginal(boolean hasFailed) throws IOException {
    Site original = scheduledOriginal(true, NEVER, "incremental-every", "10");
    List<BackupSet> full = fullOf(original);
    Site staging = flushedCopy(original, false);
    if (hasFailed) awaitFailure(staging, "runs on a copy");
    else await(staging, status -> status.running().isPresent() && status.failures() == 0);
    schedule(staging, NEVER, 1, "incremental-every", "10", "force", "yes");
    assertEquals(Job.JobState.SUCCEEDED, next(staging, ScheduleStep.INCREMENTAL).state());
    next(staging, ScheduleStep.PRUNE);
    assertEquals(Job.JobState.SUCCEEDED, next(original, ScheduleStep.INCREMENTAL).state());
    assertEquals(List.of(full, 2), List.of(fullOf(original), historyNames().size()));
    assertEquals("original", restoredValue(Long.MAX_VALUE, new HistoryChoice(id(original), null)));
    assertEquals("staging",
        restoredValue(Long.MAX_VALUE, new HistoryChoice(OwnBackups.of(link(staging), storage).history(), null)));
  }

  @Test
  void aCopyWhoseOriginalIsDownPrunesOnlyAHistoryOfItsOwnAndTheOriginalGoesOnLater() throws IOException {
    Site original = scheduledOriginal(true, "20");
    String history = id(original);
    Site staging = flushedCopy(original, false);
    original.stop(false);
    List<BackupSet> sets = BackupSet.allIn(storage);
    for (int round = 0; round < 2; round++)
      assertEquals(Job.JobState.SUCCEEDED, next(staging, ScheduleStep.PRUNE).state());
    assertKept(sets, history);
    original.start();
    assertEquals(Job.JobState.SUCCEEDED, next(original, ScheduleStep.FULL).state());
    assertEquals(history, OwnBackups.of(link(original), storage).history());
  }

  @Test
  void anExactSnapshotThatBacksUpAtOnceLeavesTheHistoryOfAnIdleOriginalAlone() throws IOException {
    Site original = scheduledOriginal(true, NEVER);
    List<BackupSet> sets = BackupSet.allIn(storage);
    Site staging = flushedCopy(original, true);
    new JobClient(link(staging)).unschedule();
    command(staging).increment();
    schedule(staging, "10", 1);
    for (int round = 0; round < 3; round++) next(staging, ScheduleStep.PRUNE);
    assertKept(sets, id(original));
  }

  @Test
  void anOriginalThatWasDownBesideItsSnapshotBeginsAHistoryAtOnceAndUntilThenARestoreNamesTheRestart()
      throws IOException {
    Site original = scheduledOriginal(true, NEVER, "incremental-every", "10");
    Site staging = flushedCopy(original, true);
    original.stop(false);
    long lastTs = BackupHistories.in(storage).all().getFirst().lastTs();
    next(staging, ScheduleStep.INCREMENTAL);
    assertEquals("staging", restoredValue());
    assertTrue(said.toString().contains("--at " + lastTs + " restores the original's last backup"), said::toString);
    assertEquals("original", restoredValue(lastTs, HistoryChoice.NONE));
    original.start();
    assertEquals(Job.JobState.SUCCEEDED, next(original, ScheduleStep.FULL).state());
    assertRefused("choose one with --history", this::restoredValue);
  }

  private void damageManifest(BackupSet set) throws IOException {
    for (String file : set.files()) if (file.contains("/manifest-")) storage.put(file, new byte[1]);
  }

  private String lastRestart() throws IOException {
    return BackupHistories.in(storage).all().getFirst().lastRestart(Long.MAX_VALUE, storage).orElse("");
  }

  @Test
  void aDamagedManifestNeitherPassesForARestartNorMovesOne() throws IOException {
    Site site = site("site", true);
    set(site, "v");
    command(site).increment();
    long lastTs = BackupSet.allIn(storage).getLast().untilTs();
    site.stop(false);
    site.start();
    for (int round = 0; round < 4; round++) {
      set(site, "v" + round);
      command(site).increment();
    }
    List<BackupSet> sets = BackupSet.allIn(storage);
    for (int at : List.of(2, 4)) {
      damageManifest(sets.get(at));
      assertTrue(lastRestart().contains("--at " + lastTs), lastRestart());
    }
  }

  @Test
  void aSnapshotThatHasTheJobOfItsOriginalNeitherFinishesNorDeletesThatBackup() throws IOException {
    Site original = scheduledOriginal(true, "20");
    holdsManifests = true;
    await(original, _ -> heldManifests > 0);
    holdsManifests = false;
    BackupSet begun = BackupSet.allIn(storage).getLast();
    Site staging = flushedCopy(original, true);
    assertEquals(Job.JobState.SUCCEEDED, next(staging, ScheduleStep.FULL).state());
    assertEquals(List.of(begun), BackupSet.allIn(storage).stream().filter(set -> !set.isComplete()).toList());
    assertEquals(2, historyNames().size());
  }

  @Test
  void aRestartAndNodesThatMoveOneByOneKeepTheHistoryAndAMoveOfAllNeedsNoOperator() throws IOException {
    Site site = scheduledOriginal(false, NEVER, "incremental-every", "10");
    site.stop(false);
    site.start();
    assertEquals(Job.JobState.SUCCEEDED, next(site, ScheduleStep.INCREMENTAL).state());
    site.moveFolders();
    for (long store = 1; store <= 3; store++) {
      site.kill(store);
      world.pass(4_000);
    }
    assertEquals(Job.JobState.SUCCEEDED, next(site, ScheduleStep.INCREMENTAL).state());
    assertEquals(List.of(List.of(id(site)), 1), List.of(historyNames(), fullOf(site).size()));

    site.stop(false);
    site.moveFolders();
    site.start();
    set(site, "moved");
    world.pass(8_000);
    assertEquals(Job.JobState.SUCCEEDED, next(site, ScheduleStep.INCREMENTAL).state());
    assertEquals("moved", restoredValue(Long.MAX_VALUE, into(site)));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void nodesThatMoveOneByOneWithinAPeriodOfTheHeartbeatKeepTheHistory(int first) throws IOException {
    Site site = scheduledOriginal(false, NEVER);
    world.pass(500);
    site.moveFolders();
    for (int moved = 0; moved < 3; moved++) {
      site.kill(1 + (first + moved) % 3);
      world.pass(1_500);
    }
    command(site).full();
    assertEquals(List.of(id(site)), historyNames());
  }

  @Test
  void aScheduleIsSetAgainWithoutForceAfterAllFoldersWereReplaced() throws IOException {
    Site site = scheduledOriginal(true, "10");
    new JobClient(link(site)).unschedule();
    site.stop(false);
    site.moveFolders();
    site.start();
    schedule(site, "10", 1);
    assertEquals(Job.JobState.SUCCEEDED, next(site, ScheduleStep.FULL).state());
  }

  @Test
  void aCopyWithoutAScheduleIsFoundThroughAnyStoreAndWhateverTheManifestsSay() throws IOException {
    Site original = site("original", false);
    set(original, "original");
    commandAt(original, 1).increment();
    List<BackupSet> sets = BackupSet.allIn(storage);
    Site staging = flushedCopy(original, false);
    for (int store : List.of(2, 3, 1)) commandAt(staging, store).increment();
    assertKept(sets, id(original));
    assertEquals(2, historyNames().size());
  }

  @Test
  void aSnapshotOfTheVolumesGetsAHistoryOfItsOwnAndBothClustersReportTheOther() throws IOException {
    Site original = site("original", true);
    set(original, "shared");
    schedule(original, "20", 1, "incremental-every", "10");
    next(original, ScheduleStep.PRUNE);
    Site staging = original.startCopy("staging", true);
    set(original, "original");
    link(staging).call("FLUSHALL");
    set(staging, "staging");
    world.pass(40_000);
    for (Site site : List.of(original, staging)) awaitFailure(site, "so one is a copy of the other");
    assertRefused("choose one with --history", this::restoredValue);
    for (Site site : List.of(original, staging)) {
      String chain = OwnBackups.of(link(site), storage).full().getLast().id();
      String history = BackupHistories.in(storage).all().stream()
          .filter(each -> each.sets().stream().anyMatch(set -> set.id().equals(chain))).findFirst().orElseThrow()
          .name();
      assertEquals(site.name(), restoredValue(Long.MAX_VALUE, new HistoryChoice(history, null)));
    }
  }

  @Test
  void anOriginalDoesNotTakeTheChangesOfItsCopyForItsOwn() throws IOException {
    Site original = site("original", true);
    set(original, "shared");
    command(original).increment();
    Site staging = original.startCopy("staging", true);
    set(original, "original");
    set(staging, "staging");
    command(staging).increment();
    long copied = RestorePlan.to(Long.MAX_VALUE, BackupSet.allIn(storage)).untilTs();
    assertRefused("not on this cluster's timeline", () -> restoredValue(copied, into(original)));
    command(original).increment();
    assertRefused("choose one with --history", () -> restoredValue(copied, HistoryChoice.NONE));
    assertEquals("original", restoredValue(Long.MAX_VALUE, into(original)));
    command(staging).increment();
    assertRefused("choose one with --history", this::restoredValue);
  }

  @Test
  void aCopyOfAClusterWithoutAScheduleBeginsAHistoryOfItsOwnThoughTheOriginalIsIdle() throws IOException {
    Site original = site("original", true);
    set(original, "original");
    command(original).increment();
    List<BackupSet> ofOriginal = BackupSet.allIn(storage);
    Site staging = original.startCopy("staging", false);
    long staged = set(staging, "staging");
    command(staging).increment();
    for (long ts : List.of(staged, Long.MAX_VALUE))
      assertRefused("choose one with --history: " + id(original), () -> restoredValue(ts, HistoryChoice.NONE));
    assertEquals("staging", restoredValue(Long.MAX_VALUE, into(staging)));

    Site scheduled = original.startCopy("scheduled", false);
    schedule(scheduled, "20", 1);
    for (int round = 0; round < 3; round++) next(scheduled, ScheduleStep.PRUNE);
    assertEquals(ofOriginal, OwnBackups.of(id(original), storage).sets());

    for (Site site : List.of(original, staging)) {
      command(site).increment();
      assertEquals(1, OwnBackups.of(link(site), storage).full().size());
    }
    assertEquals("original", restoredValue(Long.MAX_VALUE, new HistoryChoice(id(original), null)));
  }

  @Test
  void aPrimaryNeverGetsTheValueOfADrill() throws IOException {
    Site primary = site("primary", true);
    long before = set(primary, "before");
    schedule(primary, NEVER, 1, "incremental-every", "10");
    CheckedStandby standby = standbyOf(primary);
    Site drill = standby.site();
    await(drill, JobsStatus::isScheduled);
    world.cutLink(true);
    standby.order(orders -> orders.promote(true));
    next(drill, ScheduleStep.FULL);
    set(primary, "primary");
    long during = Math.max(set(drill, "drill"), link(primary).now());
    next(drill, ScheduleStep.INCREMENTAL);
    new JobClient(link(drill)).unschedule();
    assertRefused("The history of this cluster is " + id(primary), () -> restoredValue(during, into(primary)));
    assertRefused("choose one with --history", () -> restoredValue(Long.MAX_VALUE, into(primary)));
    for (long ts : List.of(during, Long.MAX_VALUE))
      assertRefused(id(primary), () -> restoredValue(ts, HistoryChoice.NONE));

    command(primary).increment();
    assertEquals("primary", restoredValue(during, into(primary)));
    assertRefused(id(drill), () -> restoredValue(during, HistoryChoice.NONE));
    assertEquals("drill", restoredValue(during, new HistoryChoice(id(drill), null)));
    assertEquals("before", restoredValue(Math.max(before, fullOf(primary).getFirst().untilTs()), HistoryChoice.NONE));

    Site target = site("target", true);
    JobClient jobs = new JobClient(link(target));
    jobs.follow(jobs.submit(ClusterJobs.JobKind.RESTORE, folder, Map.of("at", "" + during, "history", id(primary))),
        report);
    assertEquals("primary", ReplyParts.text(link(target).call("GET", "k")));
  }

  @Test
  void commandsAndJobsThatOverlapWriteOneChainWithoutAGap() throws IOException {
    Site site = site("site", true);
    Map<Long, String> moments = new TreeMap<>();
    List<BackupSet> firstFull = List.of();
    BackupChain archive = command(site);
    SimJobs jobs = new SimJobs(world, tool, site);
    for (int round = 0; round < 12; round++) {
      String job = jobs.submitBackup(folder, true);
      CopyJob other = new CopyJob(tool, "command", command(site)::increment);
      world.pass(3L * round);
      archive.increment();
      other.await();
      jobs.follow(job, report);
      moments.put(set(site, "v" + round), "v" + round);
      if (round == 0) firstFull = fullOf(site);
    }
    archive.increment();
    assertEquals(List.of(firstFull, 1), List.of(fullOf(site), chainLeases(site).size()));
    assertTrue(BackupSet.allIn(storage).stream().allMatch(BackupSet::isComplete));
    RestorePlan whole = RestorePlan.from(firstFull.getFirst(), BackupSet.allIn(storage), Long.MAX_VALUE);
    assertTrue(whole.untilTs() >= Collections.max(moments.keySet()));
    for (long ts : List.copyOf(moments.keySet()).subList(4, 7))
      assertEquals(moments.get(ts), restoredValue(ts, HistoryChoice.NONE));
  }

  @Test
  void eachMomentAroundTwoSwitchoversCanBeRestored() throws IOException {
    Site first = site("primary", true);
    schedule(first, NEVER, 5, "incremental-every", "10");
    CheckedStandby standby = standbyOf(first);
    Site second = standby.site();
    await(second, JobsStatus::isScheduled);
    next(first, ScheduleStep.INCREMENTAL);
    Map<Long, String> moments = new TreeMap<>();
    for (List<Site> roles : List.of(List.of(first, second), List.of(second, first))) {
      Site old = roles.getFirst();
      Site next = roles.getLast();
      moments.put(set(old, "last at " + old.name()), "last at " + old.name());
      new CheckedStandby(world, histories, bank, next, old, true).order(orders -> orders.switchOver(""));
      assertTrue(world.eventually(() -> next.running().getFirst().status().state() == StandbyStatus.State.PRIMARY));
      moments.put(set(next, "first at " + next.name()), "first at " + next.name());
      command(next).increment();
      moments.put(set(next, "second at " + next.name()), "second at " + next.name());
      next(next, ScheduleStep.FULL);
      assertEquals(Job.JobState.SUCCEEDED, next(next, ScheduleStep.INCREMENTAL).state());
      assertEquals("second at " + next.name(), restoredValue());
      assertEquals(List.of(), chainLeases(old));
    }
    for (Map.Entry<Long, String> moment : moments.entrySet())
      for (HistoryChoice choice : List.of(HistoryChoice.NONE, into(first)))
        assertEquals(moment.getValue(), restoredValue(moment.getKey(), choice));
  }

  @Test
  void theStatusOfJobsNamesTheStoreAndItsFolder() throws IOException {
    Site site = site("site", true);
    JsonObject status = new JobClient(link(site)).status();
    assertEquals(1, status.getLong("store"));
    assertTrue(status.getString("folder").matches("1,-?\\d+,\\p{XDigit}+"), status::encode);
  }
}
