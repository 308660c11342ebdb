package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.kernel.SimThreads;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.shared.RecordAccess;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.transfer.backup.BackupChain;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.job.JobClient;
import io.vertikv.txn.lease.RetentionLease;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs and schedules whose node dies, or whose cluster refuses, at a chosen request. */
@Tag("slow")
class InterruptedJobsTest extends SitesFixture {
  private static final String NEVER = "86400";

  private final InterceptedSite intercepted = interceptedSite("site");
  private final Site site = intercepted.site();
  private final InterceptedCluster own = intercepted.jobs();
  private final JobClient client = new JobClient(link(site));
  private final String folder = world.mount(_ -> storage);
  private final StoredJournal journal = new StoredJournal(world, site);
  private boolean isHeld;

  /** The job stays at this request until its node dies. */
  private void holdAt(String request) {
    own.once(request, this::hold);
  }

  private RespReply hold() throws IOException {
    isHeld = true;
    threads.await(() -> false, SimThreads.FOREVER, true);
    throw ClusterLink.interrupted();
  }

  private void backUpList() throws IOException {
    BackupChain chain = chain(tool.to(site));
    call(site, "RPUSH list first");
    chain.increment();
    // A command that runs alone commits those before it.
    for (String line : List.of("RPUSH list second", "SWAPDB 1 2", "RPUSH list third")) call(site, line);
    chain.increment();
  }

  /** Submits a restore of the list into the emptied cluster, and returns its id when it is held. */
  private String heldRestore(String replaces) throws IOException {
    backUpList();
    call(site, "FLUSHALL");
    String id = text(site, "JOB RESTORE " + folder + " replace " + replaces);
    assertTrue(world.eventually(() -> isHeld));
    return id;
  }

  @ParameterizedTest
  @ValueSource(strings = {"yes", "no"})
  void aNewCoordinatorRepeatsOnlyTheChangesAfterTheCheckpoint(String replaces) throws IOException {
    holdAt("(?s)REPLAY restore-.*third");
    String id = heldRestore(replaces);
    assertEquals(RespReply.integer(2), new ClusterLink(CopyState.restoring(tool.to(site))).call("LLEN", "list"));
    site.kill(1);
    client.follow(id, report);
    assertEquals(RespReply.integer(3), call(site, "LLEN list"));
    assertEquals("third", text(site, "LINDEX list 2"));
  }

  @Test
  void aNewCoordinatorWarnsOfFunctionsThatItCannotCompareWithThoseOfTheCheck() throws IOException {
    link(site).call("FUNCTION", "LOAD", "#!lua name=own\nredis.register_function('f', function() return 1 end)");
    holdAt("STANDBY SET");
    String id = heldRestore("no");
    site.kill(1);
    client.follow(id, report);
    assertSaid("the cluster has functions. If the backup has any");
    assertEquals(RespReply.integer(3), call(site, "LLEN list"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClientsKeyIsNotTakenForOneThatACoordinatorOfTheLastReleaseHasLoaded(boolean hasTakenFence) throws IOException {
    own.once("STANDBY SET", () -> {
      call(site, "SET k client");
      if (!hasTakenFence) return hold();
      holdAt("INFO keyspace");
      return null;
    });
    String id = heldRestore("no");
    journal.forgetMilestone("FENCING");
    site.kill(1);
    assertRefused("which were written after this restore had found it empty", () -> client.follow(id, report));
    assertEquals(RespReply.integer(1), call(site, "DBSIZE"));
  }

  @Test
  void aRestoreThatACoordinatorOfTheLastReleaseHasWrittenEndsBesideOneThatIsOnlyBeginning() throws IOException {
    own.once("REPLAY restore unfinished finished", () -> {
      holdAt("SQL.USERS");
      return null;
    });
    String id = heldRestore("no");
    for (String milestone : List.of("FENCING", "CLEARED")) journal.forgetMilestone(milestone);
    LeaseKeeper other = LeaseKeeper.create(tool.to(site), "restore-other", LeaseKeeper.SHORT,
        RetentionLease.Kind.EXPIRED);
    site.kill(1);
    client.follow(id, report);
    other.leave();
    assertEquals(RespReply.integer(3), call(site, "LLEN list"));
  }

  @Test
  void aFailedRestoreEndsThoughItsCheckpointCannotBeRemoved() throws IOException {
    backUpList();
    own.refuse("REPLAY restore-", "NOPERM no");
    assertRefused("NOPERM no", () -> client.follow(text(site, "JOB RESTORE " + folder + " replace yes"), report));
    assertSaid("of REPLAY stays: NOPERM no");
  }

  @Test
  void aJournalWhoseErasureWasInterruptedIsErasedAndNotActedOn() throws IOException {
    call(site, "SET k v");
    holdAt("RETENTION DROP backup-snapshot");
    String id = text(site, "JOB BACKUP " + folder + " incremental yes cpu-percent 100");
    assertTrue(world.eventually(() -> isHeld));
    int entries = 20;
    journal.inTransaction(entries, (tx, keys) -> {
      RecordAccess.put(tx, keys.getFirst(), new ByteWriter().u8(1).text(id).u8(8).varint(entries).toByteArray());
      RecordAccess.put(tx, keys.getLast(), new ByteWriter().u8(1).text(id).u8(1).text("lease").toByteArray());
      // The second entry names the chain's lease, which a cleanup without the set's entry would drop.
      RecordAccess.put(tx, keys.get(1), new ByteWriter().u8(1).text(id).u8(1).text(chainLease()).toByteArray());
      tx.delete(keys.get(2));
      return true;
    });
    site.kill(1);
    client.follow(id, report);
    assertEquals(0L,
        journal.<Long>inTransaction(entries, (tx, keys) -> keys.stream().filter(key -> tx.get(key) != null).count()));
    assertTrue(LeaseKeeper.find(link(site), chainLease()).isPresent());
  }

  private String chainLease() { return BackupSet.lease(BackupSet.chainOf(storage.list().firstKey())); }

  @Test
  void theLeaseOfAnEndedScheduleIsDroppedOnceTheClusterAllowsIt() throws IOException {
    client.schedule(folder, Map.of("full-every", NEVER, "incremental-every", "3600", "keep", "2"), report);
    assertTrue(world.eventually(() -> node(site).jobBoard().jobs().size() > 2));
    AtomicInteger refusals = new AtomicInteger();
    own.on("RETENTION DROP " + chainLease(),
        () -> refusals.incrementAndGet() <= 2 ? RespReply.error("ERR broken") : null);
    client.unschedule();
    for (int looks = 0; LeaseKeeper.find(link(site), chainLease()).isPresent(); world.pass(1_000))
      assertTrue(++looks < 30, "the lease stays");
    assertEquals(3, refusals.get());
  }

  @Test
  void aScheduleThatWouldPruneOlderBackupsOfTheClusterNeedsForce() throws IOException {
    chain(tool.to(site)).full();
    site.shiftClocks(Duration.ofHours(2).toMillis());
    world.pass(200);
    assertRefused("has backups of this cluster since",
        () -> client.schedule(folder, Map.of("full-every", "10", "keep", "2"), report));
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "1000, 1"})
  void theCheckOfATargetWaitsAMomentForANodeAndThenNamesIt(int outages, int losses) throws IOException {
    Site three = serving(new Site(world, "three", false, Set.of()));
    AtomicInteger left = new AtomicInteger(outages);
    AtomicLong late = new AtomicLong();
    String shared = world.mount(store -> {
      // The coordinator opens the storage first.
      late.compareAndSet(0, store % 3 + 1);
      if (store == late.get() && left.getAndDecrement() > 0)
        throw new IllegalStateException(new Refusal(ErrorKind.TRY_AGAIN, "it is starting"));
      return storage;
    });
    new JobClient(link(three)).schedule(shared, Map.of("full-every", NEVER, "keep", "2"), report);
    assertEquals(losses, report.losses());
    assertSaid("delete files in " + shared + ": " + (3 - losses));
  }
}
