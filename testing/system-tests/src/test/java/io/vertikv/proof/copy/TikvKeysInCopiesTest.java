package io.vertikv.proof.copy;

import static io.vertikv.proof.copy.LocalServer.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.proof.clients.RunningNode;
import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.Shape;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.Span;
import io.vertikv.tikv.call.CallLimits;
import io.vertikv.tikv.keyspace.TikvKeySpace;
import io.vertikv.tikv.mvcc.KeyLock;
import io.vertikv.tikv.mvcc.TxnRows;
import io.vertikv.tools.backup.BackupCommand;
import io.vertikv.tools.backup.RestoreCommand;
import io.vertikv.tools.compare.CompareCommand;
import io.vertikv.tools.ctl.CtlCommand;
import io.vertikv.transfer.backup.BackupManifest;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.ClusterSettings;
import io.vertikv.transfer.backup.FolderStorage;
import io.vertikv.transfer.backup.PartFile;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.txn.lease.RetentionLease;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the tools and Redis' commands do with the keys of TiKV's transactions. */
@Tag("slow")
@Timeout(120)
class TikvKeysInCopiesTest {
  /** Of one key: more than a page of a snapshot, and than a batch of a restore. */
  private static final int VERSIONS = Integer.getInteger("versions", 4_500);
  private static final String SET = "TIKV.SET k v 2 NEWEST 1 0 0 0";
  private static final byte[] LOCK = {TxnRows.LOCK};

  @TempDir
  private Path folder;
  private final Map<LocalServer, RunningNode> nodes = new HashMap<>();

  @AfterEach
  void stop() { nodes.values().forEach(RunningNode::close); }

  private LocalServer node(Map<String, String> settings, String... cuts) {
    RunningNode node = RunningNode.start(Shape.BARE, settings);
    LocalServer server = new LocalServer(node);
    nodes.put(server, node);
    for (String cut : cuts) ToolRun.of(new CtlCommand(), "--admin", admin(server), "split", "--tikv", cut).expect(0);
    return server;
  }

  private String admin(LocalServer node) { return LocalServer.HOST + ":" + nodes.get(node).adminPort(); }

  private ToolRun backUp(LocalServer node) {
    return ToolRun.of(new BackupCommand(), "create", folder, "--incremental", "--port", node.port());
  }

  private ToolRun restore(LocalServer node, Object... options) {
    return ToolRun.of(new RestoreCommand(),
        Stream.concat(Stream.of(folder, "--port", node.port()), Stream.of(options)).toArray());
  }

  private static ToolRun compare(LocalServer one, LocalServer other, String... options) {
    return ToolRun.of(new CompareCommand(), Stream.concat(
        Stream.of(one.address(), other.address(), "--recheck-pause", 0, "--leave-out", "users"), Stream.of(options))
        .toArray());
  }

  /** A hash of each stored row. */
  private static List<Integer> rows(LocalServer node) throws IOException {
    List<Integer> rows = new ArrayList<>();
    try (ClusterLink link = new ClusterLink(node);
        LeaseKeeper lease = LeaseKeeper.create(node, "rows", LeaseKeeper.SHORT, RetentionLease.Kind.SNAPSHOT)) {
      PastReader.snapshot(link, lease.ts(), PastReader.ALL, page -> page.commands().stream()
          .filter(each -> each.name().startsWith("TIKV."))
          .forEach(each -> rows.add(Arrays.deepHashCode(each.words().toArray()))));
    }
    return rows;
  }

  /** Two keys with a value, one that is deleted, and one that is only locked. */
  private static void fill(ClusterLink link, String prefix) throws IOException {
    List<WriteCommand> commands = new ArrayList<>();
    for (int ts = 1; ts <= VERSIONS; ts++)
      commands.add(
          WriteCommand.of(0, "TIKV.SET", prefix + "hot", ts, ts, ts < VERSIONS ? "OLDER" : "NEWEST", ts, ts - 1, 0, 0));
    for (int at = 0; at < VERSIONS; at += 500)
      for (RespReply reply : link.pipeline(commands.subList(at, Math.min(VERSIONS, at + 500)))) Refusal.unless(reply);
    byte[] large = new byte[CallLimits.VALUE_BYTES_MAX];
    link.call("TIKV.SET", prefix + "large", large, 2, "NEWEST", 1, 0, 0, 0);
    link.call("TIKV.DEL", prefix + "deleted", 2, "NEWEST", 1, 0, 0, 7);
    link.call("TIKV.ROW", prefix + "deleted", "\3\0\0\0\0\0\0\0\7", "\1\0\0\0\0\0\0\0\0");
    link.call("TIKV.ROW", prefix + "large", LOCK, emptyLock(), large);
    link.call("TIKV.ROW", prefix + "locked", LOCK, emptyLock());
  }

  private static byte[] emptyLock() {
    return new KeyLock(KeyLock.Intent.PUT, 8, 3000, 0, 0, 1, Bytes.utf8("k"), null, Span.whole(new byte[0])).encode();
  }

  @Test
  void backupsKeepEveryRowOfEveryMoment() throws IOException {
    LocalServer source = node(Map.of(), "a:i");
    LocalServer target = node(Map.of(), "", "b:i");
    try (ClusterLink link = new ClusterLink(source)) {
      fill(link, "a:");
      backUp(source).expect(0, "2 keys");
      link.call("TIKV.ROW", "a:large", LOCK);
      List<Integer> earlier = rows(source);
      assertEquals(VERSIONS + 4, earlier.size());
      long moment = link.now();
      fill(link, "b:");
      link.deleteRange(new TikvKeySpace(), Bytes.utf8("a:e").array(), Bytes.utf8("b").array());
      ToolRun.of(new CtlCommand(), "--admin", admin(source), "rules", "set", "r", "--tikv", "--prefix", "c",
          "--replicas", 1).expect(0);
      backUp(source).expect(0);
      ToolRun.of(new BackupCommand(), "verify", folder).expect(0);

      restore(target).expect(0);
      ToolRun.of(new CtlCommand(), "--admin", admin(target), "rules").expect(0, "tikv prefix \"c\"");
      assertEquals(rows(source), rows(target));
      compare(source, target).expect(0, "2 keys compared");
      restore(target, "--replace", "--at", moment).expect(0);
      assertEquals(earlier, rows(target));
      compare(source, target).expect(4, "tikv key \"b:hot\": only at the source",
          "tikv key \"a:hot\": only at the target");
    }
  }

  /** The collector finds locks and garbage only by their reminders. It also writes the row of the safe points. */
  @Test
  void theCollectorFindsRestoredLocksAndVersions() throws IOException {
    LocalServer source = node(Map.of());
    for (String key : List.of("full", "incremental")) {
      source.run("TIKV.SET " + key + " v 2 OLDER 1 0 0 0", "TIKV.DEL " + key + " 4 NEWEST 3 2 0 0");
      source.call("TIKV.ROW", key + ":locked", LOCK, emptyLock());
      backUp(source).expect(0);
    }
    LocalServer target = node(
        Map.of("tikv.port", "" + ChaosPorts.free(1).getFirst().admin(), "tikv.gc-life-time", "1s"), "g");
    restore(target).expect(0, "3 commands");
    MoveTrial.await(() -> rows(target).isEmpty());
    restore(target).expect(0);
  }

  @Test
  void redisCommandsLeaveThemAloneAndCopiesForRedisNameThem() throws IOException {
    LocalServer node = node(Map.of("replication.rdb-file", folder.resolve("dump.rdb").toString()), "m");
    node.run(SET, "TIKV.DEL gone 2 NEWEST 1 0 0 0");
    for (String key : List.of("k", "z")) node.call("TIKV.ROW", key, LOCK, emptyLock());
    List<Integer> before = rows(node);
    assertEquals(0, node.number("DBSIZE"));
    node.run("SET k v PX 1");
    node.awaitInfo("stats", "expired_keys:1");
    node.run("SET k v", "FLUSHALL", "MULTI", "SET k v", "FLUSHALL", "SWAPDB 0 1", "EXEC");
    node.call("RAW.DELRANGE", "", "");
    node.run("SET k " + "v".repeat(100_000), "CONFIG SET maxmemory 70kb maxmemory-policy allkeys-random");
    node.awaitInfo("stats", "evicted_keys:1");
    assertEquals(before, rows(node));

    assertHas(node.refusal("SAVE"), "tikv key \"k\"", "add tikv-keys to");
    String follower = admin(node(Map.of()));
    assertHas(LocalServer.ctlFollow(follower, node.address()), "1 ", "tikv keys (\"k\")", "--leave-out tikv-keys");
    assertTrue(LocalServer.ctlFollow(follower, node.address(), "--leave-out", "tikv-keys", "--wait").startsWith("0 "));
    for (String begin : List.of("BEGIN", "BEGIN READONLY", "MULTI"))
      assertHas(assertThrows(Refusal.class, () -> node.run(begin, "TIKV.SCAN a z")).getMessage(), "transaction");
  }

  @Test
  void onlyAdminsWriteThemAndEarlierPermissionsStillServeTheTools() throws IOException {
    LocalServer node = node(Map.of());
    backUp(node).expect(0);
    for (String rules : List.of("+@write +@slow +@dangerous +@keyspace", "+@all -@write", "+@all -@dangerous")) {
      node.run("ACL SETUSER u reset on nopass ~* " + rules + " +replay");
      for (String line : List.of(SET, "TIKV.DELRANGE a b", "REPLAY n  1 0 9 " + SET))
        assertHas(assertThrows(Refusal.class, () -> node.run("AUTH u any", line)).getMessage(), "NOPERM");
    }
    node.run("ACL SETUSER u +@all -tikv.delrange");
    restore(node, "--replace", "--user", "u").expect(0);
    node.run("ACL SETUSER admin on nopass ~* +@admin", "AUTH admin any", "TIKV.DEL k 2 NEWEST 1 0 0 0");
    restore(node).expect(1, "the cluster has keys");
    restore(node, "--replace", "--user", "u").expect(1, "NOPERM", "Nothing was deleted");
    node.run("ACL SETUSER u -tikv.scan");
    restore(node, "--replace", "--user", "u").expect(0, "if the cluster has tikv keys, they stay");
    LocalServer other = node(Map.of());
    compare(node, other, "--source-user", "u").expect(0, "not compared: tikv-keys");
    compare(other, node, "--user", "u").expect(0, "not compared: tikv-keys");
    backUp(node).expect(0);
    restore(node, "--user", "u").expect(1, "needs permission for TIKV.SCAN", "Nothing was done");
  }

  @Test
  void aRestoreEndsOnlyAfterTheTimeOfItsVersions() throws IOException {
    LocalServer node = node(Map.of());
    try (ClusterLink link = new ClusterLink(node)) {
      long soon = link.now() + Timestamps.of(1_500, 0);
      writeBackup(soon, SET);
      restore(node).expect(0);
      assertTrue(link.now() > soon);
      writeBackup(soon + Timestamps.of(3_600_000, 0), SET);
      restore(node, "--replace").expect(1, "s ahead of the cluster's clock", "Nothing was done");
      assertEquals(1, rows(node).size());
      writeBackup(soon + Timestamps.of(7_200_000, 0), "RAW.SET k v");
      restore(node, "--replace").expect(0);
    }
  }

  private void writeBackup(long ts, String command) throws IOException {
    try (BackupStorage storage = new FolderStorage(folder)) {
      String id = BackupSet.newId(ts, true, "00000000", CopyRuntime.SYSTEM);
      PartFile part = new PartFile(storage, id, 0, true);
      part.add(
          new PastReader.Commit(ts, List.of(WriteCommand.of(WriteCommand.NO_DATABASE, List.of(command.split(" "))))));
      new BackupManifest(id, ts, BackupManifest.Source.UNKNOWN, part.finish(), List.of(), List.of(),
          ClusterSettings.NONE)
          .writeTo(storage);
    }
  }
}
