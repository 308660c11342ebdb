package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimThreads;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.Focus;
import io.vertikv.proof.sim.profile.Swarm;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.backup.BackupChain;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.BackupWriter;
import io.vertikv.transfer.backup.CopyPace;
import io.vertikv.transfer.backup.OtherRestores;
import io.vertikv.transfer.backup.Restore;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyJob;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.IncompleteSpans;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.load.Report;
import io.vertikv.txn.fence.WriteFence;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.ordered.SqlRange;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A whole restore beside clients and other restores, on three nodes. */
class RestoreBesideOthersTest {
  private static final String WRITTEN_MEANWHILE = "written after this restore had found it empty. Nothing was done";

  private static final String TAKEN_OVER = "another restore or accept-restore has taken over";

  private final SimRandom random = new SimRandom(1);
  private final SimScheduler time = new SimScheduler(random.of("ties"));
  private final SimThreads threads = new SimThreads(time, () -> {});
  private final CopyWorld world = new CopyWorld(random, time, threads, new SimTrace(time, false),
      new Swarm(random, Focus.NONE, Set.of(), Set.of(), true), Mutation.NONE);
  private final Site site = new Site(world, "site", false, Set.of());
  private final SimProcess tool = new SimProcess(world, 1);
  private final SimJobs jobs = new SimJobs(world, tool, site);
  private final ClusterLink client = new ClusterLink(tool.to(site));
  private final MemoryBackups storage = new MemoryBackups(world, random.of("storage"));
  private final Report report = new Report(new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()));
  private boolean holdsLoad;
  private boolean isHeld;

  /** While {@link #holdsLoad} is set, a restore waits at the first file that it reads with the clients shut out. */
  private final class HoldingStorage implements BackupStorage {
    @Override
    public void put(String name, byte[] content) { storage.put(name, content); }

    @Override
    public byte[] get(String name) throws IOException {
      if (holdsLoad && name.contains("/part-")) {
        isHeld = true;
        if (!threads.await(() -> !holdsLoad, SimThreads.FOREVER, true)) throw ClusterLink.interrupted();
      }
      return storage.get(name);
    }

    @Override
    public NavigableMap<String, Long> list() { return storage.list(); }

    @Override
    public void delete(String name) { storage.delete(name); }

    @Override
    public void close() {}
  }

  @BeforeEach
  void backUpAndEmpty() throws IOException {
    new CopiedBank(world, new Histories()).read(site);
    client.call("SET", "n", 41);
    new BackupChain(new BackupWriter(tool.to(site), storage, 1, CopyPace.UNLIMITED, report), storage, client,
        Duration.ofDays(1), report).full();
    client.call("FLUSHALL");
  }

  @AfterEach
  void close() {
    threads.close();
    world.close();
  }

  private static RespReply send(ClusterLink link, String line) throws IOException {
    return link.once(List.of(WriteCommand.of(0, List.of(line.split(" ", -1))))).getFirst();
  }

  private void write(String line) {
    try {
      Refusal.unless(send(client, line));
    } catch (IOException failure) {
      throw new AssertionError(line, failure);
    }
  }

  /** The second connection of a local restore, and the second opening of a job's storage, follow the check that the cluster is empty. */
  private void restore(boolean asJob, boolean replaces, Runnable afterCheck) throws IOException {
    int[] opened = {0};
    Runnable opening = () -> { if (++opened[0] == 2) afterCheck.run(); };
    if (asJob) {
      jobs.follow(jobs.submitRestore(world.mount(_ -> {
        opening.run();
        return new HoldingStorage();
      }), replaces), report);
      return;
    }
    RespLink.Opener cluster = () -> {
      opening.run();
      return tool.to(site).open();
    };
    new Restore(new BackupMoment(new HoldingStorage(), null, Long.MAX_VALUE, report), report, replaces, false)
        .run(cluster.in(tool));
  }

  private CopyJob beginHeldRestore(boolean asJob) {
    holdsLoad = true;
    CopyJob restore = new CopyJob(tool, "restore", () -> restore(asJob, false, () -> {}));
    assertTrue(world.eventually(() -> isHeld));
    return restore;
  }

  private void finish(CopyJob restore) throws IOException {
    holdsLoad = false;
    restore.await();
    assertEquals(List.of("41", RespReply.integer(1)),
        List.of(ReplyParts.text(client.call("GET", "n")), client.call("DBSIZE")));
  }

  @ParameterizedTest
  @CsvSource({"true, INCR n, EXISTS n", "false, INCR n, EXISTS n", "true, RAW.SET r 1, RAW.DEL r",
      "false, RAW.SET r 1, RAW.DEL r"})
  void aWriteAfterTheCheckFailsTheRestoreAndStays(boolean asJob, String write, String count) throws IOException {
    String said = assertThrows(IOException.class, () -> restore(asJob, false, () -> write(write))).getMessage();
    assertTrue(said.contains(WRITTEN_MEANWHILE), said);
    assertEquals(RespReply.integer(1), send(client, count));
    CopyState.requireComplete(client);
    assertEquals(List.of(), IncompleteSpans.between(client, 0, Long.MAX_VALUE));
    assertEquals(Map.of(), LeaseKeeper.all(client));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void everyWriteGetsLoadingWhileTheRestoreLoads(boolean asJob) throws IOException {
    ClusterLink block = new ClusterLink(tool.to(site));
    for (String line : List.of("MULTI", "INCR n")) Refusal.unless(send(block, line));
    CopyJob restore = beginHeldRestore(asJob);
    for (String line : List.of("INCR n", "MSET a 1 b 1", "RAW.SET r 1", "FLUSHALL", "BLPOP l 0", "FUNCTION FLUSH",
        "EVAL redis.call('incr','n') 1 n", "REPLAY import  1 0 3 SET a 1")) {
      RespReply reply = send(client, line);
      assertTrue(reply.is(ErrorKind.INCOMPLETE_COPY), line + ": " + reply);
    }
    String refusal = assertThrows(Refusal.class, () -> Refusal.unless(send(block, "EXEC"))).getMessage();
    assertTrue(refusal.matches("EXECABORT .*LOADING .*"), refusal);
    finish(restore);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTransactionThatWroteBeforeTheRestoreDoesNotCommitDuringIt(boolean asJob) throws IOException {
    List<ClusterLink> open = new ArrayList<>();
    for (SiteNode node : site.running()) {
      // The node's own sessions stand for clients of a node that has not yet heard of the restore.
      open.add(new ClusterLink(tool.inside(node)));
      for (String line : List.of("BEGIN OPTIMISTIC", "INCR n")) Refusal.unless(send(open.getLast(), line));
    }
    CopyJob restore = beginHeldRestore(asJob);
    for (ClusterLink link : open) assertInstanceOf(RespReply.Failure.class, send(link, "COMMIT"));
    finish(restore);
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, true", "false, false"})
  void aSecondRestoreIsRefusedAndLeavesTheFirstAlone(boolean firstIsJob, boolean secondIsJob) throws IOException {
    CopyJob first = beginHeldRestore(firstIsJob);
    String said = assertThrows(IOException.class, () -> restore(secondIsJob, true, () -> {})).getMessage();
    assertTrue(said.startsWith("a restore into this cluster is running"), said);
    assertTrue(send(client, "GET n").is(ErrorKind.INCOMPLETE_COPY));
    finish(first);
  }

  @Test
  void theLeaseOfAKilledRestoreDoesNotKeepTheNextOneOut() throws IOException {
    LeaseKeeper.create(client, "restore-killed", LeaseKeeper.SHORT.minusSeconds(18), RetentionLease.Kind.EXPIRED);
    finish(new CopyJob(tool, "restore", () -> restore(false, false, () -> {})));
    assertEquals(Map.of(), LeaseKeeper.all(client));
  }

  @Test
  void aRestoreFailsIfItsPartialDataWasAcceptedMeanwhile() throws IOException {
    CopyJob restore = beginHeldRestore(false);
    ClusterLink operator = new ClusterLink(CopyState.restoring(tool.to(site)));
    assertTrue(assertThrows(Refusal.class, () -> CopyState.endRestore(operator)).is(ErrorKind.INCOMPLETE_COPY));
    dropLeases();
    new OtherRestores(operator, report).requireNone("");
    CopyState.endRestore(operator);
    write("SET n 7");
    String said = assertThrows(IOException.class, () -> finish(restore)).getMessage();
    assertTrue(said.contains(TAKEN_OVER), said);
    assertEquals("7", ReplyParts.text(client.call("GET", "n")));
  }

  /** As a restore does that has seen no renewal for 20 seconds. */
  private void dropLeases() throws IOException {
    for (String name : LeaseKeeper.all(client).keySet()) client.call("RETENTION", "DROP", name);
  }

  private void restoreThrough(RespLink.Opener cluster, boolean replaces) throws IOException {
    new Restore(new BackupMoment(new HoldingStorage(), null, Long.MAX_VALUE, report), report, replaces, false)
        .run(cluster);
  }

  private void backUpWithFunction() throws IOException {
    loadFunction(1);
    client.call("SET", "n", 41);
    new BackupChain(new BackupWriter(tool.to(site), storage, 1, CopyPace.UNLIMITED, report), storage, client,
        Duration.ofDays(1), report).full();
  }

  private void loadFunction(int result) throws IOException {
    client.call("FUNCTION", "LOAD", "REPLACE",
        "#!lua name=lib\nredis.register_function('f', function() return " + result + " end)");
  }

  @ParameterizedTest
  @CsvSource({"STANDBY SET .*, false", "FUNCTION RESTORE .*, false", "REPLAY restore .* unfinished, false",
      "FLUSHALL, true", "RESTORE-KEYS .*, false", "REPLAY incomplete .+ .+, false",
      "REPLAY restore unfinished .*, false"})
  void aRestoreThatWasTakenForDeadChangesNothingWhenItWakes(String request, boolean nextIsJob) throws IOException {
    backUpWithFunction();
    StallingProcess process = new StallingProcess(threads, tool.to(site), request);
    CopyJob stalled = new CopyJob(tool, "stalled", () -> restoreThrough(process, true));
    assertTrue(world.eventually(process::isStalled));
    dropLeases();
    restore(nextIsJob, true, () -> {});
    write("SET n 42");
    loadFunction(2);
    CopyState before = CopyState.wholeMoment(client).state();
    process.wake();
    String said = assertThrows(IOException.class, stalled::await).getMessage();
    assertTrue(said.contains(TAKEN_OVER) || said.contains("was dropped"), said);
    assertFalse(said.contains("restore again"), said);
    assertEquals(List.of("42", RespReply.integer(2), before), List.of(ReplyParts.text(client.call("GET", "n")),
        client.call("FCALL", "f", 0), CopyState.wholeMoment(client).state()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"STANDBY SET .*", "FLUSHALL", "STANDBY SET .* 0 .*"})
  void aRestoreThatWakesDuringTheNextOneLeavesItsFenceAlone(String request) throws IOException {
    StallingProcess process = new StallingProcess(threads, tool.to(site), request);
    CopyJob stalled = new CopyJob(tool, "stalled", () -> restoreThrough(process, true));
    assertTrue(world.eventually(process::isStalled));
    dropLeases();
    StallingProcess ofNext = new StallingProcess(threads, tool.to(site), "REPLAY restore unfinished finished.*");
    CopyJob next = new CopyJob(tool, "next", () -> restoreThrough(ofNext, true));
    assertTrue(world.eventually(ofNext::isStalled));
    WriteFence fence = WriteFence.of(CopyState.settings(client));
    process.wake();
    String said = assertThrows(IOException.class, stalled::await).getMessage();
    assertFalse(said.contains("restore again"), said);
    assertEquals(fence, WriteFence.of(CopyState.settings(client)));
    assertTrue(send(client, "GET n").is(ErrorKind.INCOMPLETE_COPY));
    ofNext.wake();
    finish(next);
  }

  @Test
  void aRestoreThatWasTakenForDeadGetsNoNewToken() throws IOException {
    InterceptedCluster cluster = new InterceptedCluster(threads, tool.to(site));
    cluster.once("RESTORE-KEYS", () -> {
      dropLeases();
      restore(false, true, () -> {});
      write("SET n 42");
      return RespReply.error("UNKNOWN perhaps");
    });
    String said = assertThrows(IOException.class, () -> restoreThrough(cluster, true)).getMessage();
    assertTrue(said.contains(TAKEN_OVER), said);
    assertEquals("42", ReplyParts.text(client.call("GET", "n")));
  }

  private RespLink.Opener userWith(String rules) {
    write("ACL SETUSER ann reset on nopass " + rules);
    return tool.to(site).beginningWith(_ -> true, "AUTH", "ann", "any");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-standby", "-sql.login", "-standby -sql.login -retention|renew"})
  void aUserWithFewPermissionsShutsClientsOutToo(String rules) throws IOException {
    RespLink.Opener ann = userWith("~* +@all " + rules);
    holdsLoad = true;
    CopyJob restore = new CopyJob(tool, "restore", () -> restoreThrough(ann, false));
    assertTrue(world.eventually(() -> isHeld));
    for (String line : List.of("INCR n", "RAW.SET r 1"))
      assertTrue(send(client, line).is(ErrorKind.INCOMPLETE_COPY), line);
    finish(restore);
  }

  @Test
  void theConnectionOfARestoreGetsNoOtherRights() throws IOException {
    for (String rules : List.of("~* +@all -standby -replay", "~a* +@all -standby", "~* +@all -sql.login -retention"))
      assertTrue(send(new ClusterLink(userWith(rules)), "STANDBY WRITER RESTORE").is(ErrorKind.NO_PERMISSION), rules);
    client.call("RAW.SET", SqlRange.versionKey(), 1);
    ClusterLink ann = new ClusterLink(userWith("~* +@all -standby -sql.login"));
    assertTrue(send(ann, "STANDBY GET").is(ErrorKind.NO_PERMISSION));
    ann.call("STANDBY", "WRITER", "RESTORE");
    assertFalse(ann.hasRows(KeySpaces.RAW));
    assertTrue(send(ann, "STANDBY USERS").is(ErrorKind.NO_PERMISSION));
    ann.call("STANDBY", "WRITER", -5);
    assertFalse(ann.hasRows(KeySpaces.RAW));
    long number = CopyState.settings(ann).number();
    for (String line : List.of("WRITER 5", "WRITER -1", "SET  -5 {\"restoring\":true}", "SET  -5  " + number,
        "SET  5 {\"restoring\":true} " + number, "SET  0 {\"phase\":\"COPYING\"} " + number))
      assertTrue(send(ann, "STANDBY " + line).toString().contains("only the node itself"), line);
  }
}
