package io.vertikv.proof.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.backup.BackupManifest;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.ClusterSettings;
import io.vertikv.transfer.backup.FolderStorage;
import io.vertikv.transfer.backup.PartFile;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.load.Report;
import io.vertikv.transfer.partial.KeyMerge;
import io.vertikv.transfer.partial.MergeTally;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Some keys come back beside live data, by the commands of the manual. */
@Timeout(240)
@Tag("slow")
class PartialRestoreTest {
  /** For the tests that leave only keys behind. An incremental backup also leaves its lease. */
  @AutoClose
  private static BackedUpNode shared;

  @TempDir
  private Path folder;
  @TempDir
  private Path secrets;
  @TempDir
  private Path scratch;

  @BeforeAll
  static void startNode() throws IOException { shared = new BackedUpNode(); }

  private static BackedUpNode emptiedNode() throws IOException {
    // This also selects database 0: the connection stays in the one that the last test has used.
    shared.call(0, "FLUSHALL");
    shared.run("RAW.DELRANGE a z");
    return shared;
  }

  private String keyOption(String digits) throws IOException {
    return "--encryption-key-file=" + Files.writeString(secrets.resolve(digits), digits.repeat(32) + "\n");
  }

  private static long now(BackedUpNode node) throws IOException {
    try (ClusterLink link = node.newLink()) {
      return link.now();
    }
  }

  private List<String> files() throws IOException { return List.copyOf(new FolderStorage(folder).list().keySet()); }

  @Test
  void seriesOfSeveralPartsKeepTheirRule() throws IOException {
    BackedUpNode node = emptiedNode();
    node.run("TS.CREATE t:{a}raw", "TS.CREATE t:{a}sums", "TS.CREATERULE t:{a}raw t:{a}sums AGGREGATION sum 2");
    for (int from = 0; from < 80_000; from += 4_000) {
      node.call(0, "TS.MADD",
          IntStream.range(from, from + 4_000).mapToObj(time -> List.<Object>of("t:{a}raw", time, 1)).toList());
    }
    node.backUp(folder).expect(0);
    node.run("DEL t:{a}raw t:{a}sums");
    node.restore(folder, "--match", "t:*", "--scratch-folder", scratch).expect(0, ": 2 keys");
    assertEquals("[79998, 2]", node.run("TS.ADD t:{a}raw 80000 1", "TS.GET t:{a}sums"));
  }

  @Test
  void aDeletedPrefixComesBackFromAnEncryptedBackupAndNewerWritesStay() throws IOException {
    String key = keyOption("ab");
    try (BackedUpNode node = new BackedUpNode()) {
      node.run("SET user:1 first EX 9000", "JSON.SET user:2 $ {\"a\":[1.50]}", "BF.ADD user:3 x", "XADD user:4 1-1 a b",
          "XGROUP CREATE user:4 g 0", "XREADGROUP GROUP g c STREAMS user:4 >", "SET order:1 old", "SET order:2 old",
          "SETRANGE user:5 3000000 end", "EXPIRE user:5 9000", "BF.RESERVE user:6 0.001 1000000",
          "ACL SETUSER gone on");
      node.call(0, "RPUSH", "user:7", Collections.nCopies(3_000, "v".repeat(1_000)));
      node.backUp(folder, "--incremental", key).expect(0);
      node.run("APPEND user:1 +second", "HSET user:8 a 1", "HEXPIRE user:8 9000 FIELDS 1 a", "BF.ADD user:6 y");
      long before = now(node);
      node.run("SET order:1 new", "DEL order:2", "SET order:3 new", "RAW.SET user:raw new", "ACL DELUSER gone");
      List<String> wanted = node.contents();
      node.run("DEL user:1 user:2 user:3 user:4 user:5 user:6 user:7 user:8");
      node.backUp(folder, "--incremental", key).expect(0);

      List<String> damaged = node.contents();
      node.restore(folder, "--match", "user:*", "--at", before, keyOption("cd")).expect(1, "wrong key");
      Path last = folder.resolve(files().getLast());
      flipByte(last);
      node.restore(folder, "--match", "user:*", "--at", before, key).expect(1, "is damaged");
      node.restore(folder, "--replace", key).expect(1, "is damaged");
      flipByte(last);
      node.restore(folder, "--match", "user:*", key).expect(1, "no such keys", "--at");
      assertEquals(damaged, node.contents());

      node.restore(folder, "--match", "user:*", "--at", before, key, "--scratch-folder", scratch).expect(0, ": 8 keys");
      assertEquals(wanted, node.contents());
      assertEquals("nil", node.run("ACL GETUSER gone"));
      assertEquals(0, scratch.toFile().list().length);

      // The chain goes on through the restore.
      node.backUp(folder, "--incremental", key).expect(0, "changes");
      node.restore(folder, "--replace", key).expect(0);
      // Changes do not have the time at which a stream's consumer was last seen.
      assertEquals("[1, 1-1, 1-1, [[c, 1]]]", node.run("XPENDING user:4 g"));
      node.run("DEL user:4");
      assertEquals(wanted.stream().filter(line -> !line.contains("user:4")).toList(), node.contents());
    }
  }

  private static void flipByte(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
  }

  @Test
  void aWrongKeyWritesNoFileAndADamagedFileNoKey() throws IOException {
    try (BackedUpNode node = new BackedUpNode()) {
      for (int i = 0; i < 2; i++) {
        node.run("INCR n");
        node.backUp(folder, "--incremental", keyOption("ab")).expect(0);
      }
      List<String> stored = files();
      for (List<String> command : List.of(List.of("create"), List.of("create", "--incremental"), List.of("archive"))) {
        BackupRun.start(command, folder, node.address()).expect(1, "has encrypted backups");
        BackupRun.start(command, folder, node.address(), keyOption("cd")).expect(1, "wrong key");
      }
      assertEquals(stored, files());
      node.run("FLUSHALL");
      flipByte(folder.resolve(stored.getLast()));
      node.restore(folder, keyOption("ab")).expect(1, "is damaged");
      assertEquals("0", node.run("DBSIZE"));
    }
  }

  @Test
  void existingKeysAreOverwrittenOnlyOnRequest() throws IOException {
    BackedUpNode node = emptiedNode();
    node.run("MSET a old b old", "SETRANGE large 3000000 x", "RAW.MSET r:1 old r:2 old s old",
        "RAW.SET r:3 old EX 9000");
    node.backUp(folder).expect(0);
    node.run("MSET a new large new later new", "DEL b", "RAW.DEL r:2 r:3 s", "RAW.SET r:1 new");
    node.restore(folder, "--db", 0, "--replace").expect(2, "whole cluster");
    node.restore(folder, "--overwrite").expect(2, "need --match");
    node.restore(folder, "--db", 0, "--to-db", 16).expect(1, "no database 16");
    node.restore(folder, "--raw-prefix", "\\x02sql\\x00").expect(2, "see --table");
    node.restore(folder, "--db", 0).expect(4, "\"a\" of database 0 exists", "2 keys that exist");
    assertEquals("[new, old, new]", node.run("MGET a b large"));
    node.restore(folder, "--db", 0, "--overwrite").expect(0, "3 of them overwritten");
    assertEquals("[old, new] 3000001 -1",
        String.join(" ", node.run("MGET a later"), node.run("STRLEN large"), node.run("TTL large")));
    node.restore(folder, "--raw-prefix", "r\\x3a", "--keep-existing").expect(0, ": 2 keys (1 more");
    assertEquals("[new, old, old, nil]", node.run("RAW.MGET r:1 r:2 r:3 s"));
    assertTrue(Long.parseLong(node.run("RAW.PTTL r:3")) > 0);
  }

  @Test
  void aLargeValueWhoseDraftIsEvictedIsLeftOutAndReplacesNothing() throws IOException {
    StringWriter said = new StringWriter();
    Report report = new Report(new PrintWriter(said), new PrintWriter(said));
    BackedUpNode node = emptiedNode();
    try (KeyMerge merge = new KeyMerge(node.server(), new MergeTally(MergeTally.IfExists.OVERWRITE, report))) {
      node.run("SADD s live");
      for (byte i = 0; i < 2; i++)
        merge.add(new KeyPart(0, new byte[]{'s'}, i == 0 ? KeyPart.NEW : i, 0,
            RdbPayload.encode(new RdbValue.SetOf(List.of(new byte[]{i})))));
      node.call(0, "DEL", ReplyParts.bytes(ReplyParts.items(node.call(0, "KEYS", "vertikv-restore*")).getFirst()));
      merge.finish();
      assertEquals("[s] [live]", node.run("KEYS *") + " " + node.run("SMEMBERS s"));
      assertTrue(said.toString().contains("evicted or deleted"), said::toString);
    }
  }

  /** A cluster gives COPY and SUNIONSTORE only for very large values, so this writes the changes itself. */
  @Test
  void keysThatWereMadeOfOthersAreExactAndNoFlushReachesTheCluster() throws IOException {
    BackedUpNode node = emptiedNode();
    node.call(1, "MSET", "w:swapped", "1", "other", "1");
    node.call(2, "MSET", "source", "2", "w:elsewhere", "2");
    node.call(1, "SADD", "left", "x");
    node.call(0, "MSET", "w:flushed", "0", "live", "0");
    node.backUp(folder).expect(0);
    addChanges("0 FLUSHDB", "0 SWAPDB 0 1", "2 APPEND source +", "2 COPY source step DB 3 REPLACE", "2 FLUSHDB",
        "3 COPY step w:copied DB 0 REPLACE", "0 SADD right y", "0 SUNIONSTORE w:union left right", "0 DEL left",
        "0 SET w:expired 1 PXAT 1", "0 SET w:extended 1 PXAT 1", "0 PERSIST w:extended");
    node.call(5, "SET", "old:w:expired", "live");
    List<String> before = node.contents();
    node.restore(folder, "--db", 0, "--match", "w:*", "--to-db", 5, "--add-prefix", "old:", "--overwrite").expect(0,
        ": 4 keys");
    assertEquals("2+", ReplyParts.text(node.call(5, "GET", "old:w:copied")));
    assertEquals(RespReply.integer(2), node.call(5, "SCARD", "old:w:union"));
    assertEquals(RespReply.integer(4),
        node.call(5, "DEL", "old:w:copied", "old:w:union", "old:w:swapped", "old:w:extended"));
    assertEquals(before, node.contents());
  }

  /** @param lines each is a database and a command */
  private void addChanges(String... lines) throws IOException {
    FolderStorage storage = new FolderStorage(folder);
    BackupSet full = BackupSet.allIn(storage).getFirst();
    long ts = full.untilTs();
    String id = BackupSet.newId(ts, false, full.chain(), CopyRuntime.SYSTEM);
    PartFile file = new PartFile(storage, id, 0, false);
    for (String line : lines)
      file.add(new PastReader.Commit(++ts,
          List.of(WriteCommand.of(line.charAt(0) - '0', List.of(line.substring(2).split(" ", -1))))));
    new BackupManifest(id, ts, BackupManifest.Source.UNKNOWN, file.finish(), List.of(), List.of(), ClusterSettings.NONE)
        .writeTo(storage);
  }
}
