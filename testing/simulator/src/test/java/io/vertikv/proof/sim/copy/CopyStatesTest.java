package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.fault.SimNemesis;
import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimThreads;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.profile.Focus;
import io.vertikv.proof.sim.profile.Swarm;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.transfer.backup.BackupChain;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.BackupWriter;
import io.vertikv.transfer.backup.CopyPace;
import io.vertikv.transfer.backup.Restore;
import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.IncompleteSpans;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.load.Report;
import io.vertikv.transfer.standby.StandbyStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Restores and standbys in states that the drawn runs do not reach. */
class CopyStatesTest {
  private final SimRandom random = new SimRandom(1);
  private final SimScheduler time = new SimScheduler(random.of("ties"));
  private final SimThreads threads = new SimThreads(time, () -> {});
  private final CopyWorld world = new CopyWorld(random, time, threads, new SimTrace(time, false),
      new Swarm(random, Focus.NONE, Set.of(), Set.of(), true), Mutation.NONE);
  private final Histories histories = new Histories();
  private final CopiedBank bank = new CopiedBank(world, histories);
  private final Site primary = new Site(world, "primary", true, Set.of());
  private final SimProcess tool = new SimProcess(world, 1);
  private final MemoryBackups storage = new MemoryBackups(world, random.of("storage"));
  private final Report report = new Report(new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()));

  @AfterEach
  void close() {
    threads.close();
    world.close();
  }

  private ClusterLink link(Site site) { return new ClusterLink(tool.to(site)); }

  private CheckedStandby standby() {
    CheckedStandby standby = new CheckedStandby(world, histories, bank, new Site(world, "standby", true, Set.of()),
        primary, false);
    standby.follow(false);
    standby.awaitCopy();
    return standby;
  }

  private void backUp(Site site) throws IOException {
    RespLink.Opener cluster = tool.to(site);
    new BackupChain(new BackupWriter(cluster, storage, 1, CopyPace.UNLIMITED, report), storage, link(site),
        Duration.ofDays(1), report).increment();
  }

  private static String problem(CheckedStandby standby) {
    return standby.site().running().getFirst().status().problem();
  }

  private static ClusterLink beginRestore(RespLink.Opener cluster) throws IOException {
    ClusterLink restore = new ClusterLink(CopyState.restoring(cluster));
    assertEquals(Optional.empty(), CopyState.refuseClients(restore));
    CopyState.beginRestore(restore);
    return restore;
  }

  private void assertRefusesMoment(long ts) {
    String said = assertThrows(IOException.class, () -> new BackupMoment(storage, null, ts, report)).getMessage();
    assertTrue(said.contains("had only a part of"), said);
  }

  private static Optional<SimReplica> leaderOf(Site site, byte[] key) {
    return site.running().stream().flatMap(node -> node.store().replicas().all().stream())
        .filter(each -> !each.isEmpty() && each.executor().serving() && each.executor().region().range().contains(key))
        .findFirst();
  }

  /** The keys "a" and "b" come to lie in different regions. The first region has no place for keys, so new settings leave it out. */
  private void split(Site site) {
    for (byte[] cut : List.of(RedisKeys.databases().start(), RedisKeys.slot(0, 8_192).start())) {
      assertTrue(world.poll(50, () -> {
        Optional<SimReplica> leader = leaderOf(site, cut);
        leader.ifPresent(replica -> SimNemesis.split(site.cluster(), replica, new TreeSet<>(Set.of(Bytes.of(cut)))));
        return leader.filter(replica -> Arrays.equals(replica.executor().region().range().start(), cut)).isPresent();
      }));
    }
  }

  @Test
  void aStandbyRefusesWritesOverSeveralRegionsUntilItIsPromoted() throws IOException {
    bank.read(primary);
    link(primary).call("MSET", "a", 1, "b", 1);
    CheckedStandby standby = standby();
    split(standby.site());
    ClusterLink client = link(standby.site());
    for (String write : List.of("MSET a 2 b 2", "DEL a b", "RENAME a b", "EVAL redis.call('del','a','b') 2 a b",
        "SWAPDB 0 1",
        "FUNCTION FLUSH", "FLUSHDB", "FLUSHALL")) {
      Refusal refusal = assertThrows(Refusal.class, () -> client.call(List.of(write.split(" ", -1))), write);
      assertTrue(refusal.is(ErrorKind.READ_ONLY), refusal::getMessage);
    }
    assertEquals(link(primary).call("EXISTS", "a", "b"), client.call("EXISTS", "a", "b"));
    assertEquals(RespReply.integer(2), client.call("DBSIZE"));

    // The first region keeps the role of a standby.
    standby.order(orders -> orders.promote(true));
    client.call("FLUSHALL");
    assertEquals(RespReply.integer(0), client.call("DBSIZE"));
  }

  @Test
  void aNodeThatHasNotHeardOfARestoreRefusesAReadOverSeveralRegions() throws IOException {
    Site target = new Site(world, "target", false, Set.of());
    bank.read(target);
    split(target);
    CopyState.refuseClients(new ClusterLink(CopyState.restoring(tool.to(target))));
    assertTrue(target.running().stream().anyMatch(node -> node.incompleteCopy() == null));
    for (int i = 0; i < 10; i++)
      assertTrue(assertThrows(Refusal.class, () -> link(target).call("MGET", "a", "b")).is(ErrorKind.INCOMPLETE_COPY));
  }

  @Test
  void threeNodesRefuseClientsUntilTheRestoreIsRepeated() throws IOException {
    bank.transferAt(primary);
    backUp(primary);
    Site target = new Site(world, "target", false, Set.of());
    bank.read(target);
    beginRestore(tool.to(target)).call("SET", "account:0", 1);
    for (int i = 0; i < 10; i++) {
      assertTrue(assertThrows(Refusal.class, () -> link(target).call("GET", "k")).is(ErrorKind.INCOMPLETE_COPY));
      assertEquals(Optional.empty(), bank.tryRead(target));
    }
    new Restore(new BackupMoment(storage, null, Long.MAX_VALUE, report), report, true, false).run(tool.to(target));
    assertTrue(world.eventually(() -> target.running().stream().allMatch(node -> node.incompleteCopy() == null)));
    assertEquals(bank.read(primary), bank.read(target));
  }

  @Test
  void aRestoreChangesNothingInTheRoleButItsMark() throws IOException {
    bank.read(primary);
    ClusterLink restore = new ClusterLink(CopyState.restoring(tool.to(primary)));
    String mark = "{\"restoring\":true}";
    assertThrows(Refusal.class, () -> link(primary).call("STANDBY", "SET", "", 0, mark));
    assertThrows(Refusal.class, () -> restore.call("STANDBY", "SET", "", 7, mark));
    assertThrows(Refusal.class, () -> restore.call("STANDBY", "SET", "", 0, "{\"phase\":\"COPYING\"}"));
    ClusterLink atStandby = new ClusterLink(CopyState.restoring(tool.to(standby().site())));
    assertTrue(assertThrows(Refusal.class, () -> CopyState.refuseClients(atStandby)).is(ErrorKind.READ_ONLY));
  }

  @Test
  void aTimeWithinARestoreIsNotRestored() throws IOException {
    bank.transferAt(primary);
    backUp(primary);
    long before = link(primary).now();
    ClusterLink restore = beginRestore(tool.to(primary));
    restore.call("SET", "a", 1);
    long within = restore.now();
    restore.call("SET", "b", 1);
    assertTrue(CopyState.endRestore(restore));
    assertFalse(CopyState.endRestore(restore));
    long after = link(primary).now();
    backUp(primary);
    assertRefusesMoment(within);
    for (long whole : List.of(before, after))
      assertTrue(new BackupMoment(storage, null, whole, report).toString().endsWith("timestamp " + whole));
  }

  @Test
  void aStandbyIsPartialWhileItRepeatsARestoreThatBeganWithoutAFlush() throws IOException {
    bank.read(primary);
    CheckedStandby standby = standby();
    backUp(standby.site());
    ClusterLink restore = beginRestore(tool.to(primary));
    restore.call("SET", "a", 1);
    CopyState.endRestore(restore);
    bank.transferAt(primary);
    assertTrue(standby.catchUp(bank.read(primary)));
    backUp(standby.site());
    List<IncompleteSpans.Span> spans = IncompleteSpans.between(link(standby.site()), 0, Long.MAX_VALUE);
    assertEquals(1, spans.size());
    assertRefusesMoment(spans.getFirst().fromTs() + 1);
  }

  @Test
  void aTimeWithinACommitThatTheStandbyAppliedInPartsIsNotRestored() throws IOException {
    bank.read(primary);
    CheckedStandby standby = standby();
    backUp(standby.site());
    ClusterLink client = link(primary);
    // A standby cannot apply the deletion of a range in one transaction with other writes.
    for (String line : List.of("RAW.SET r 1", "MULTI", "SET a 1", "RAW.DELRANGE a z", "SET b 1", "EXEC"))
      client.call(List.of(line.split(" ", -1)));
    bank.transferAt(primary);
    assertTrue(standby.catchUp(bank.read(primary)));
    backUp(standby.site());
    List<IncompleteSpans.Span> spans = IncompleteSpans.between(link(standby.site()), 0, Long.MAX_VALUE);
    assertEquals(1, spans.size());
    assertRefusesMoment(spans.getFirst().untilTs() - 1);
    Site target = new Site(world, "target", true, Set.of());
    new Restore(new BackupMoment(storage, null, spans.getFirst().untilTs(), report), report, false, false)
        .run(tool.to(target));
    assertEquals(RespReply.integer(2), link(target).call("EXISTS", "a", "b"));
  }

  @Test
  void theOldestSpansAreJoinedSoThatNoneIsForgotten() throws IOException {
    bank.read(primary);
    ClusterLink link = link(primary);
    List<Long> within = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      IncompleteSpans.begin(link);
      within.add(link.now());
      IncompleteSpans.end(link);
    }
    List<IncompleteSpans.Span> spans = IncompleteSpans.between(link, 0, Long.MAX_VALUE);
    for (long ts : within) assertTrue(spans.stream().anyMatch(span -> span.contains(ts)));
  }

  @Test
  void aPrimaryThatHasNotYetLearnedOfACancelledSwitchoverIsNoLoop() throws IOException {
    bank.read(primary);
    CheckedStandby standby = standby();
    // The primary stays in this role, because the address that it asks for the decision is its own.
    String yielded = "{\"phase\":\"YIELDED\",\"switchover\":5,\"owner\":1,\"writer\":7,\"addresses\":\"primary:1\",\"peer\":\""
        + BackupMarks.clusterId(link(standby.site())) + "\"}";
    new ClusterLink(tool.inside(primary.running().getFirst()).beginningWith(_ -> true, "STANDBY", "WRITER", -1))
        .call("STANDBY", "SET", "", 7, yielded);
    world.pass(1_000);
    assertEquals(StandbyStatus.State.YIELDED, primary.running().getFirst().status().state());
    assertEquals("", problem(standby));
  }

  @Test
  void aPrimaryThatHasLostItsIdMakesTheStandbyAdviseANewCopy() {
    bank.transferAt(primary);
    List<SimNode.Folder> folders = primary.copyFolders();
    bank.read(primary);
    CheckedStandby standby = standby();
    primary.putBack(folders);
    assertTrue(world.eventually(() -> problem(standby).contains("--force")), () -> problem(standby));
    standby.follow(true);
    bank.transferAt(primary);
    assertTrue(standby.catchUp(bank.read(primary)));
  }
}
