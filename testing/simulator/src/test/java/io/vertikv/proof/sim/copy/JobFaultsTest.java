package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.proof.sim.fault.SimNemesis;
import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimThreads;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.profile.Focus;
import io.vertikv.proof.sim.profile.Swarm;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.transfer.backup.BackupChain;
import io.vertikv.transfer.backup.BackupManifest;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.BackupWriter;
import io.vertikv.transfer.backup.CopyPace;
import io.vertikv.transfer.backup.Restore;
import io.vertikv.transfer.backup.RestorePlan;
import io.vertikv.transfer.backup.StorageOutage;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.job.Job;
import io.vertikv.transfer.job.JobBoard;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs on three nodes, with faults at chosen moments that the drawn runs seldom meet. */
class JobFaultsTest {
  private static final int REGIONS = 6;
  private static final int KEYS = 60;

  /** Sees a store's access to a file before it happens, and may refuse it or make it wait. */
  @FunctionalInterface
  private interface Fault {
    void before(long store, String file) throws IOException;
  }

  private final SimRandom random = new SimRandom(1);
  private final SimScheduler time = new SimScheduler(random.of("ties"));
  private final SimThreads threads = new SimThreads(time, () -> {});
  private final CopyWorld world = new CopyWorld(random, time, threads, new SimTrace(time, false),
      new Swarm(random, Focus.NONE, Set.of(), Set.of(), true), Mutation.NONE);
  private final CopiedBank bank = new CopiedBank(world, new Histories());
  private final Site site = new Site(world, "site", false, Set.of());
  private final SimProcess tool = new SimProcess(world, 1);
  private final SimJobs jobs = new SimJobs(world, tool, site);
  private final ClusterLink link = new ClusterLink(tool.to(site));
  private final MemoryBackups storage = new MemoryBackups(world, random.of("storage"));
  private final StringWriter said = new StringWriter();
  private final Report report = new Report(new PrintWriter(said), new PrintWriter(said));
  private Fault fault = (_, _) -> {};
  private Fault beforeManifestRead = (_, _) -> {};
  private final String folder = world.mount(WatchedStorage::new);
  /** While this is not null, a manifest goes here and its writer waits, as with a request that is on its way to S3. */
  private Map<String, byte[]> delayedManifests;
  /** Null: the writer of a delayed manifest waits until it is interrupted. */
  private IOException manifestFailure;

  private final class WatchedStorage implements BackupStorage {
    private final long store;

    WatchedStorage(long store) { this.store = store; }

    @Override
    public void put(String name, byte[] content) throws IOException {
      if (name.contains("/part-")) fault.before(store, name);
      if (delayedManifests != null && name.contains("/manifest")) {
        delayedManifests.put(name, content);
        if (manifestFailure != null) throw manifestFailure;
        threads.await(() -> false, SimThreads.FOREVER, true);
        throw ClusterLink.interrupted();
      }
      storage.put(name, content);
    }

    @Override
    public byte[] get(String name) throws IOException {
      if (name.contains("/part-")) fault.before(store, name);
      else if (name.contains("/manifest")) beforeManifestRead.before(store, name);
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

  private Optional<SimReplica> leaderOf(byte[] key) {
    return site.running().stream().flatMap(node -> node.store().replicas().all().stream())
        .filter(each -> !each.isEmpty() && each.executor().serving() && each.executor().region().range().contains(key))
        .findFirst();
  }

  private void fill() throws IOException {
    bank.read(site);
    for (int i = 1; i < REGIONS; i++) {
      byte[] cut = RedisKeys.slot(0, i * KeyHash.SLOTS / REGIONS).start();
      assertTrue(world.poll(50, () -> {
        leaderOf(cut)
            .ifPresent(leader -> SimNemesis.split(site.cluster(), leader, new TreeSet<>(Set.of(Bytes.of(cut)))));
        return leaderOf(cut).filter(leader -> Arrays.equals(leader.executor().region().range().start(), cut))
            .isPresent();
      }));
    }
    for (int i = 0; i < KEYS; i++) link.call("RPUSH", "list:" + i, "first");
  }

  /** A full backup with a file for each region, and changes that must not be repeated twice. */
  private void backUpChain() throws IOException {
    fill();
    BackupChain chain = new BackupChain(new BackupWriter(tool.to(site), storage, 1, CopyPace.UNLIMITED, report),
        storage,
        link, Duration.ofDays(1), report);
    chain.increment();
    for (int i = 0; i < KEYS; i++) link.call("RPUSH", "list:" + i, "second");
    chain.increment();
    link.call("RETENTION", "DROP", BackupSet.lease(BackupSet.allIn(storage).getFirst().chain()));
    link.call("SET", "later", 1);
  }

  /**
   * The oracle's milliseconds stand still for a while after placement has got a new leader. A restore within the backup's millisecond
   * reads all files before it changes anything, to look for versions of TiKV's transactions.
   */
  private void awaitMillisecondAfterBackups() throws IOException {
    long lastMillis = Timestamps.millis(BackupSet.allIn(storage).getLast().untilTs());
    for (int looks = 0; Timestamps.millis(link.now()) <= lastMillis; world.pass(100))
      assertTrue(++looks < 100, "the oracle stands still");
  }

  private String lastFileOfSnapshot() throws IOException {
    return RestorePlan.to(Long.MAX_VALUE, BackupSet.allIn(storage)).full().files().getLast();
  }

  private void assertLists(long length) throws IOException {
    assertTrue(world.eventually(() -> site.running().stream().allMatch(node -> node.incompleteCopy() == null)));
    assertEquals(RespReply.integer(KEYS), link.call("DBSIZE"));
    for (int i = 0; i < KEYS; i++) assertEquals(RespReply.integer(length), link.call("LLEN", "list:" + i));
  }

  private Job latestJob() {
    return site.running().stream().map(SiteNode::jobBoard).max(Comparator.comparingLong(JobBoard::number)).orElseThrow()
        .jobs().getFirst();
  }

  private void assertFails(String id, String cause) throws IOException {
    String message = assertThrows(IOException.class, () -> jobs.follow(id, report)).getMessage();
    assertTrue(message.contains(cause), message);
    assertEquals(Map.of(), LeaseKeeper.all(link));
  }

  /** Holds each store that comes to a file, until the returned list is cleared or the store's thread is stopped. */
  private List<Long> holdAtFiles() {
    List<Long> held = new ArrayList<>();
    fault = (store, _) -> {
      held.add(store);
      if (!threads.await(held::isEmpty, SimThreads.FOREVER, true)) throw ClusterLink.interrupted();
    };
    return held;
  }

  @Test
  void aBackupSurvivesTheLossOfAWorkerAndOfItsCoordinator() throws IOException {
    fill();
    List<Long> held = holdAtFiles();
    String id = jobs.submitBackup(folder, true);
    assertTrue(world.eventually(() -> !held.isEmpty()));
    link.call("SET", "later", 1);
    site.kill(held.getFirst());
    world.pass(500);
    site.kill(latestJob().claim().store());
    fault = (_, _) -> {};
    held.clear();
    jobs.follow(id, report);
    BackupSet set = BackupSet.allIn(storage).getFirst();
    assertEquals(BackupManifest.of(set, storage).files().size() + 1, storage.list().size(), storage.list()::toString);
    assertEquals(Set.of(BackupSet.lease(set.chain())), LeaseKeeper.all(link).keySet());
    jobs.follow(jobs.submitRestore(folder, true), report);
    assertLists(1);
  }

  @Test
  void aFolderThatIsNotSharedFailsByNameBeforeAnyDataMoves() throws IOException {
    backUpChain();
    MemoryBackups own = new MemoryBackups(world, random.of("own"));
    String split = world.mount(store -> store == 2 ? own : new WatchedStorage(store));
    Set<String> before = storage.list().keySet();
    fault = (_, file) -> { throw new IOException(file + " is touched"); };
    assertFails(jobs.submitBackup(split, false), "All nodes need the same folder");
    assertEquals(List.of(before, Set.of()), List.of(storage.list().keySet(), own.list().keySet()));
    link.call("FLUSHALL");
    assertThrows(IOException.class, () -> jobs.follow(jobs.submitRestore(split, false), report));
    assertEquals(RespReply.integer(0), link.call("DBSIZE"));
  }

  @Test
  void aFullTargetEndsABackupWithTheCauseAndLeavesNothing() throws IOException {
    fill();
    fault = (_, _) -> { throw new IOException("No space left on device"); };
    assertFails(jobs.submitBackup(folder, true), "No space left on device");
    assertEquals(Map.of(), storage.list());
  }

  @Test
  void aPausedBackupKeepsItsLeaseAndRefusesOtherJobsUntilItIsCancelled() throws IOException {
    fill();
    List<Long> held = holdAtFiles();
    String id = jobs.submitBackup(folder, true);
    assertTrue(world.eventually(() -> !held.isEmpty()));
    jobs.client().control(ClusterJobs.Control.PAUSE, id);
    assertTrue(assertThrows(Refusal.class, () -> jobs.submitRestore(folder, true)).getMessage().contains(id));
    site.kill(latestJob().claim().store());
    fault = (_, _) -> {};
    held.clear();
    world.pass(1_500);
    assertEquals(Job.JobState.PAUSED, latestJob().state());
    assertEquals(2, LeaseKeeper.all(link).size());
    jobs.client().control(ClusterJobs.Control.CANCEL, id);
    assertFails(id, "was cancelled");
    assertEquals(Map.of(), storage.list());
  }

  @Test
  void aManifestThatArrivesAfterTheCleanupOfItsJobFindsAllItsFiles() throws IOException {
    fill();
    Map<String, byte[]> delayed = new TreeMap<>();
    delayedManifests = delayed;
    String id = jobs.submitBackup(folder, true);
    assertTrue(world.eventually(() -> !delayed.isEmpty()));
    jobs.client().control(ClusterJobs.Control.CANCEL, id);
    assertFails(id, "was cancelled");
    delayedManifests = null;
    for (Map.Entry<String, byte[]> manifest : delayed.entrySet()) storage.put(manifest.getKey(), manifest.getValue());
    jobs.follow(jobs.submitRestore(folder, true), report);
    assertLists(1);
  }

  @Test
  void aManifestThatArrivesAfterItsTimeoutFindsAllItsFiles() throws IOException {
    fill();
    Map<String, byte[]> delayed = new TreeMap<>();
    delayedManifests = delayed;
    manifestFailure = new StorageOutage("no progress for 30 s", null);
    assertFails(jobs.submitBackup(folder, true), "no progress for 30 s");
    delayedManifests = null;
    for (Map.Entry<String, byte[]> manifest : delayed.entrySet()) storage.put(manifest.getKey(), manifest.getValue());
    jobs.follow(jobs.submitRestore(folder, true), report);
    assertLists(1);
  }

  @Test
  void aRefusedManifestLeavesNoFile() throws IOException {
    fill();
    delayedManifests = new TreeMap<>();
    manifestFailure = new IOException("HTTP 403");
    assertFails(jobs.submitBackup(folder, true), "HTTP 403");
    assertEquals(Map.of(), storage.list());
  }

  @Test
  void aRestoreClearsOnceAndRepeatsOnlyUnfinishedFilesAfterTheLossOfItsCoordinator() throws IOException {
    backUpChain();
    String lastFile = lastFileOfSnapshot();
    Map<String, Integer> loads = new TreeMap<>();
    AtomicBoolean mayGoOn = new AtomicBoolean();
    fault = (_, file) -> {
      if (!isRestoring()) return;
      loads.merge(file, 1, Integer::sum);
      if (file.equals(lastFile) && !threads.await(mayGoOn::get, SimThreads.FOREVER, true))
        throw ClusterLink.interrupted();
    };
    String id = jobs.submitRestore(folder, true);
    assertTrue(world.eventually(() -> loads.size() == REGIONS));
    world.pass(1_000);
    site.kill(latestJob().claim().store());
    world.pass(1_500);
    mayGoOn.set(true);
    jobs.follow(id, report);
    assertLists(2);
    loads.keySet().removeIf(file -> file.contains("-changes-"));
    assertTrue(loads.remove(lastFile) > 1);
    assertEquals(Set.of(1), Set.copyOf(loads.values()), loads::toString);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRestoreGoesOnFromTheKeysThatACoordinatorOfTheLastReleaseHasLoaded(boolean keepsFencing) throws IOException {
    backUpChain();
    link.call("FLUSHALL");
    String lastFile = lastFileOfSnapshot();
    AtomicBoolean mayGoOn = new AtomicBoolean();
    fault = (_, file) -> {
      if (isRestoring() && file.equals(lastFile) && !threads.await(mayGoOn::get, SimThreads.FOREVER, true))
        throw ClusterLink.interrupted();
    };
    String id = jobs.submitRestore(folder, false);
    assertTrue(world.eventually(this::isRestoring));
    world.pass(1_000);
    assertTrue(new ClusterLink(CopyState.restoring(tool.to(site))).hasRedisKeys());
    StoredJournal journal = new StoredJournal(world, site);
    journal.forgetMilestone("CLEARED");
    // With this milestone, the coordinator of 1.1.0 has followed a newer one.
    if (!keepsFencing) journal.forgetMilestone("FENCING");
    site.kill(latestJob().claim().store());
    world.pass(1_500);
    mayGoOn.set(true);
    jobs.follow(id, report);
    assertLists(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewCoordinatorDoesNotTakeTheKeysOfAnotherUnfinishedRestoreForItsOwn(boolean hasTakenFence) throws IOException {
    backUpChain();
    link.call("FLUSHALL");
    awaitMillisecondAfterBackups();
    // The workers read the manifests after the job's check of the cluster, and before it shuts out the clients.
    List<Long> held = new ArrayList<>();
    beforeManifestRead = (store, _) -> {
      if (store == latestJob().claim().store()) return;
      held.add(store);
      if (!threads.await(held::isEmpty, SimThreads.FOREVER, true)) throw ClusterLink.interrupted();
    };
    String id = jobs.submitRestore(folder, false);
    assertTrue(world.eventually(() -> !held.isEmpty()));
    CopyState.beginRestore(link);
    link.call("SET", "foreign", 1);
    beforeManifestRead = (_, _) -> {};
    held.clear();
    if (hasTakenFence) assertTrue(threads.await(this::isRestoring, 10_000 * SimScheduler.MILLI, false));
    site.kill(latestJob().claim().store());
    assertFails(id, "the cluster has keys");
  }

  private boolean isRestoring() { return site.running().stream().anyMatch(node -> node.incompleteCopy() != null); }

  @Test
  void theRegionsRefuseAWriteOrAFenceOfAnEarlierClaim() throws IOException {
    backUpChain();
    AtomicLong token = new AtomicLong();
    fault = (_, _) -> { if (isRestoring()) token.set(latestJob().claim().token()); };
    jobs.follow(jobs.submitRestore(folder, true), report);
    ClusterLink late = new ClusterLink(CopyState.restoring(tool.inside(site.running().getFirst()))
        .beginningWith(_ -> true, "STANDBY", "WRITER", token.get()), Duration.ZERO);
    assertTrue(assertThrows(Refusal.class, () -> late.call("DEL", "list:1")).is(ErrorKind.READ_ONLY));
    assertTrue(assertThrows(Refusal.class, () -> late.call("FLUSHALL")).is(ErrorKind.READ_ONLY));
    String refusal = assertThrows(Refusal.class,
        () -> late.call("STANDBY", "SET", "", token.get(), "{\"restoring\":true}"))
        .getMessage();
    assertTrue(refusal.contains("another node coordinates"), refusal);
    assertLists(2);
  }

  @Test
  void aDamagedFileEndsARestoreAndTheClientsRestoreCanFollow() throws IOException {
    backUpChain();
    String file = lastFileOfSnapshot();
    byte[] intact = storage.get(file);
    storage.put(file, new byte[1]);
    assertFails(jobs.submitRestore(folder, true), file + " is damaged");
    assertEquals(RespReply.integer(1), link.call("EXISTS", "later"));
    link.call("FLUSHALL");
    awaitMillisecondAfterBackups();
    assertFails(jobs.submitRestore(folder, false), "restore again, with --replace");
    assertTrue(assertThrows(Refusal.class, () -> link.call("GET", "k")).is(ErrorKind.INCOMPLETE_COPY));
    storage.put(file, intact);
    new Restore(new BackupMoment(storage, null, Long.MAX_VALUE, report), report, true, false).run(tool.to(site));
    assertLists(2);
  }

  @Test
  @Tag("slow")
  void aRestoreShutsOutAnAttemptThatGaveUpWhileItLoadedBeforeItRepeatsTheUnit() throws IOException {
    backUpChain();
    String lastFile = lastFileOfSnapshot();
    List<Long> tokens = new ArrayList<>();
    fault = (_, file) -> {
      if (!isRestoring() || !file.equals(lastFile)) return;
      tokens.add(latestJob().claim().token());
      if (tokens.size() == 1) throw new Refusal(ErrorKind.TRY_AGAIN, "no leader");
    };
    jobs.follow(jobs.submitRestore(folder, true), report);
    assertNotEquals(tokens.get(0), tokens.get(1));
    assertLists(2);
  }

  @Test
  @Tag("slow")
  void aUnitThatMeetsAnOutageOfTheClusterIsRepeated() throws IOException {
    fill();
    AtomicBoolean isOut = new AtomicBoolean(true);
    fault = (_, _) -> { if (isOut.getAndSet(false)) throw new Refusal(ErrorKind.TRY_AGAIN, "no leader"); };
    jobs.backUp(folder, false, report);
    assertTrue(said.toString().contains("so the other nodes do its share"), said::toString);
    isOut.set(true);
    jobs.follow(jobs.submitRestore(folder, true), report);
    assertLists(1);
  }
}
