package io.vertikv.proof.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.clients.RunningNode;
import io.vertikv.proof.run.Shape;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.version.Feature;
import io.vertikv.tools.backup.BackupCommand;
import io.vertikv.tools.backup.RestoreCommand;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.Refusal;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code restore} brings back, and what {@code --replace} finds out before it deletes anything. */
@Timeout(180)
@Tag("slow")
class RestoreTest {
  /** So that limits.bulk-length also binds the tools, as it does at a node of an earlier release. */
  private static final String WITHOUT_LONG_ARGUMENTS = "ACL SETUSER " + BackedUpNode.OPERATOR
      + " -allow-long-arguments";
  private static final String VALUE = "v".repeat(1_000);
  private static final String REFUSED = "Nothing was deleted";
  private static final Shape SMALL = Shape.ONE_REGION;

  @TempDir
  private Path folder;
  @TempDir
  private Path dataFolders;

  private static void awaitInfo(BackedUpNode node, String field, Predicate<Long> wanted) throws IOException {
    MoveTrial.await(() -> node.run("INFO").lines().filter(line -> line.startsWith(field + ":"))
        .anyMatch(line -> wanted.test(Long.parseLong(line.substring(field.length() + 1)))));
  }

  @Test
  void aCacheAboveItsLimitRestoresItsOwnBackups() throws IOException {
    try (BackedUpNode node = new BackedUpNode()) {
      for (int i = 0; i < 300; i++) node.run("RPUSH list" + i + " " + VALUE + " " + VALUE);
      node.backUp(folder, "--incremental").expect(0);
      // These fail on a key that the restore has evicted.
      for (int i = 0; i < 300; i++) node.run("LSET list" + i + " 1 " + i + VALUE);
      node.run("FUNCTION FLUSH", "RAW.SET raw 1");
      node.backUp(folder, "--incremental").expect(0);
      List<String> backedUp = node.contents();
      for (String policy : List.of("noeviction", "volatile-lru", "allkeys-lru")) {
        node.run("CONFIG SET maxmemory 100kb maxmemory-policy " + policy);
        awaitInfo(node, "used_memory_dataset", bytes -> bytes > 0);
        node.restore(folder, "--replace").expect(0, "300 keys");
        if (!policy.equals("allkeys-lru")) assertEquals(backedUp, node.contents());
      }
      MoveTrial.await(() -> Long.parseLong(node.run("DBSIZE")) <= 55);
    }
  }

  @Test
  void aFullCacheRestoresTheBackupsThatItTookUnderWrites() throws Exception {
    try (BackedUpNode node = new BackedUpNode(); ClusterLink writes = node.newLink()) {
      node.run("RAW.SET raw 1", "CONFIG SET maxmemory 200kb maxmemory-policy allkeys-lru");
      AtomicBoolean over = new AtomicBoolean();
      FutureTask<Void> writer = new FutureTask<>(() -> {
        for (int i = 0; !over.get(); i++) writes.call("SET", "key" + i, VALUE);
        return null;
      });
      Thread.ofVirtual().start(writer);
      try {
        for (int evicted : List.of(100, 400)) {
          awaitInfo(node, "evicted_keys", keys -> keys > evicted || writer.isDone());
          node.backUp(folder, "--incremental").expect(0);
        }
      } finally {
        over.set(true);
      }
      writer.get();
      node.run("RAW.SET raw 2");
      node.restore(folder, "--replace").expect(0, "restored");
      assertEquals("1", node.run("RAW.GET raw"));
      assertEquals(VALUE, node.run("GET " + node.run("RANDOMKEY")));
    }
  }

  @Test
  void aFullCacheNamesItselfInItsBackupAndStillRefusesClients() throws IOException {
    try (BackedUpNode node = new BackedUpNode(SMALL, Map.of())) {
      node.run("SET big " + VALUE.repeat(100), "CONFIG SET maxmemory 70kb");
      awaitInfo(node, "used_memory_dataset", bytes -> bytes > 0);
      assertTrue(assertThrows(Refusal.class, () -> node.run("SET a b")).is(ErrorKind.OOM));
      assertFalse(node.backUp(folder).output().contains("OOM"));
      assertEquals("OK", node.run("ALLOW-OOM", "SET a b"));
      node.run("RESET", "AUTH " + BackedUpNode.OPERATOR + " any");
      assertTrue(assertThrows(Refusal.class, () -> node.run("SET a b")).is(ErrorKind.OOM));
    }
  }

  @Test
  void limitsOfTheTargetAreFoundBeforeAnythingIsDeleted() throws IOException {
    try (BackedUpNode source = new BackedUpNode(SMALL, Map.of())) {
      source.call(9, "SET", "far", "away");
      source.call(0, "SET", "long", VALUE.repeat(20));
      source.call(0, "JSON.SET", "document", "$", "[]");
      source.backUp(folder, "--incremental").expect(0);
      source.call(0, "SADD", "set", IntStream.range(0, 100).boxed().toList());
      source.run("SWAPDB 1 12");
      source.backUp(folder, "--incremental").expect(0);
    }
    Map<String, String> limits = Map.of("server.databases", "4", "limits.bulk-length", "16KiB",
        "limits.multibulk-count", "64");
    try (BackedUpNode target = new BackedUpNode(Shape.BARE, limits)) {
      target.run("SET precious 1", WITHOUT_LONG_ARGUMENTS);
      target.restore(folder, "--replace").expect(1, REFUSED, "server.databases is 4, and \"SWAPDB\" \"1\" needs 13",
          "limits.bulk-length is 16384, and \"RESTORE-PART\" \"long\" needs", "limits.multibulk-count");
      assertEquals("1", target.run("GET precious"));
    }
  }

  @Test
  void rightsAndRolesAreFoundBeforeAnythingIsDeleted() throws IOException {
    try (BackedUpNode node = new BackedUpNode()) {
      node.run("ACL SETUSER ann on >hers ~a* +get", "CONFIG SET maxmemory-samples 7", "SET old 1");
      node.call(0, "FUNCTION", "LOAD", "#!lua name=lib\nredis.register_function('f', function() return 1 end)");
      node.backUp(folder, "--incremental").expect(0);
      node.run("HSET hash field 1");
      node.backUp(folder, "--incremental").expect(0);
      node.run("ACL DELUSER ann", "CONFIG UNSET maxmemory-samples", "SET precious 1", "RAW.SET precious 1");
      node.call(0, "FUNCTION", "LOAD", "REPLACE",
          "#!lua name=lib\nredis.register_function('f', function() return 2 end)");
      List<String> before = node.contents();
      assertEquals("2", node.run("FCALL f 0"));
      for (String rule : List.of("-restore-part", "-replay", "-hset", "-raw.delrange", "-function|restore",
          "-function|flush", "-acl|setuser", "-config|set", "-multi", "resetkeys ~o*", "resetkeys %R~*")) {
        node.run("ACL SETUSER narrow reset on nopass ~* +@all " + rule);
        node.restore(folder, "--replace", "--user", "narrow").expect(1, "NOPERM");
        assertEquals(before, node.contents(), rule);
      }
      node.run("RETENTION CREATE follow 60 EXPIRED");
      node.restore(folder, "--replace").expect(1, "follows another server");
      assertEquals(before, node.contents());
      node.run("RETENTION DROP follow");
      node.restore(folder, "--replace").expect(0);
      assertEquals("1", node.run("FCALL f 0"));
      assertEquals("[ann, app, default, narrow, operator]", node.run("ACL USERS"));
    }
  }

  @Test
  void aFullDiskIsFoundBeforeAnythingIsDeleted() throws IOException {
    try (BackedUpNode source = new BackedUpNode(SMALL, Map.of())) {
      source.run("SET key 1");
      source.backUp(folder).expect(0);
    }
    try (RunningNode full = RunningNode.start(Shape.BARE, Map.of("disk.free-min", "1024GiB"))) {
      LocalServer server = new LocalServer(full.port());
      MoveTrial.await(() -> {
        try (ClusterLink link = new ClusterLink(server)) {
          return link.once(List.of(WriteCommand.of(0, "SET", "a", 1))).getFirst() instanceof RespReply.Failure;
        }
      });
      ToolRun.of(new RestoreCommand(), folder, "-p", full.port(), "--replace").expect(1, REFUSED, "MISCONF");
    }
  }

  @Test
  void verifyNamesAValueThatItsOwnClusterWouldLeaveOut() throws IOException {
    try (BackedUpNode node = new BackedUpNode(SMALL, Map.of("limits.bulk-length", "16KiB"))) {
      node.run(WITHOUT_LONG_ARGUMENTS, "SET grown " + VALUE.repeat(10), "APPEND grown " + VALUE.repeat(10));
      node.backUp(folder).expect(0);
      ToolRun.of(new BackupCommand(), "verify", folder).expect(1, "\"grown\" can only be restored with");
      node.restore(folder, "--replace").expect(1, REFUSED);
      assertEquals("20000", node.run("STRLEN grown"));
    }
  }

  @Test
  void storedSettingsAndRulesComeBackExceptThoseThatCouldDoHarm() throws IOException {
    String rules;
    try (BackedUpNode source = new BackedUpNode()) {
      source.run("SET key 1", "CONFIG SET maxmemory 1gb maxmemory-policy allkeys-lfu");
      source.backUp(folder, "--incremental").expect(0);
      source.run("CONFIG SET timeout 300 masterauth secret masteruser copier protected-mode no", "CONFIG REWRITE",
          "PLACEMENT SET CONFIG merge-region-keys 77",
          "PLACEMENT SET RULE name bytes prefix a\\xff\\x00 replicas 1 priority 7 force true",
          "PLACEMENT SET RULE name slots slots 5-9 replicas 1 force true");
      rules = ranges(source);
      source.run("PLACEMENT SET RULE name zoned all true on zone=a replicas 1 force true");
      source.backUp(folder, "--incremental").expect(0);
    }
    try (BackedUpNode target = new BackedUpNode()) {
      target.run("CONFIG SET slowlog-max-len 5", "CONFIG SET lfu-decay-time 9", "PLACEMENT SET CONFIG replicas 1");
      target.restore(folder, "--keep-settings").expect(0, "the directive timeout is not applied (--keep-settings)");
      assertEquals("[lfu-decay-time, 9]", target.run("CONFIG STORED"));
      ToolRun restore = target.restore(folder, "--replace");
      restore.expect(0, "masterauth is not applied", "masteruser is not applied", "protected-mode is not applied",
          "the placement rule zoned is not applied");
      assertFalse(restore.output().contains("secret"));
      assertEquals("[lfu-decay-time, 9, maxmemory, 1gb, maxmemory-policy, allkeys-lfu, timeout, 300]",
          target.run("CONFIG STORED"));
      assertEquals("[maxmemory, 1073741824]", target.run("CONFIG GET maxmemory"));
      LocalServer.assertHas(target.run("PLACEMENT GET CONFIG"), "\"merge-region-keys\",\"value\":77,");
      assertEquals(rules, ranges(target));
      target.run("ACL SETUSER " + BackedUpNode.OPERATOR + " -config|set");
      for (String change : List.of("PLACEMENT SET CONFIG replicas 2", "CONFIG STORE timeout 1"))
        assertTrue(assertThrows(Refusal.class, () -> target.run(change)).is(ErrorKind.NO_PERMISSION));
    }
  }

  private static String ranges(BackedUpNode node) throws IOException {
    return new JsonObject(node.run("PLACEMENT GET RULES")).getJsonArray("rules").stream().map(JsonObject.class::cast)
        .map(rule -> rule.getString("rule") + rule.getString("keys") + rule.getLong("priority")).sorted().toList()
        .toString();
  }

  /** The node is not asked for anything before the restore, so its cluster version has not risen yet. */
  private ToolRun restoreIntoNewNode(Map<String, String> settings, String... options) {
    try (RunningNode node = RunningNode.start(Shape.BARE, settings)) {
      return ToolRun.of(new RestoreCommand(),
          Stream.concat(Stream.of(folder, "-p", node.port()), Stream.of(options)).toArray());
    }
  }

  /** The setting holds only a folder that an older program has made. */
  private Map<String, String> heldAt(int version) throws IOException {
    Path data = Files.createDirectory(dataFolders.resolve("held-" + version));
    Files.writeString(data.resolve("VERSION"), "vertikv data " + version + "\n");
    return Map.of("data", data.toString(), "cluster-version-max", Integer.toString(version));
  }

  @Test
  void aNewClusterTakesWhatNeedsItsRisingVersionAndAHeldClusterNamesIt() throws IOException {
    try (BackedUpNode source = new BackedUpNode(SMALL, Map.of())) {
      MoveTrial.await(
          () -> new JsonObject(source.run("PLACEMENT GET STORES")).getInteger("clusterVersion") == Feature.NEWEST);
      source.run("TS.ADD series 1 1", "PLACEMENT SET CONFIG gather-leaders 0");
      source.backUp(folder).expect(0);
    }
    String applied = "the placement setting gather-leaders is set to: 0";
    restoreIntoNewNode(Map.of()).expect(0, applied);
    restoreIntoNewNode(Map.of(), "--replace").expect(0, applied);
    restoreIntoNewNode(Map.of(), "--on-nodes").expect(0, applied);
    restoreIntoNewNode(Map.of(), "--match", "series").expect(0);
    restoreIntoNewNode(heldAt(31)).expect(4, "left out: the placement setting gather-leaders 0");
    restoreIntoNewNode(heldAt(21), "--on-nodes").expect(1, "jobs need cluster version 25");
  }
}
