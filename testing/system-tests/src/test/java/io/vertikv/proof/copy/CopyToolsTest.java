package io.vertikv.proof.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.clients.RunningNode;
import io.vertikv.proof.run.Shape;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.server.shell.ExitCode;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.tools.backup.BackupCommand;
import io.vertikv.tools.backup.RestoreCommand;
import io.vertikv.tools.load.ImportCommand;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.RespLink;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.resps.StreamEntry;

/** Import, backup and restore as an operator types them. */
@Timeout(480)
@Tag("slow")
class CopyToolsTest {
  @TempDir
  private Path folder;

  private record Ran(int code, String said) {}

  private static Ran run(Object command, Object... arguments) {
    StringWriter said = new StringWriter();
    PrintWriter to = new PrintWriter(said, true);
    return new Ran(new CommandLine(command).setOut(to).setErr(to)
        .execute(Stream.of(arguments).map(Object::toString).toArray(String[]::new)), said.toString());
  }

  private static void expect(int code, String words, Ran ran) {
    assertEquals(code, ran.code, ran.said);
    assertTrue(ran.said.contains(words), ran.said);
  }

  private static Jedis client(RunningNode node) { return new Jedis(node.host(), node.port(), 60_000); }

  private static void fillLargeValues(RunningNode node) throws IOException {
    try (ClusterLink link = new ClusterLink(MoveTrial.local(node.port()))) {
      List<Integer> numbers = IntStream.range(0, 5_000).boxed().toList();
      for (String command : List.of("RPUSH", "SADD", "ZADD", "HSET")) link.call(command, "large:" + command, numbers);
      link.call("HPEXPIRE", "large:HSET", 3_600_000, "FIELDS", 1, 4_000);
      link.call("SET", "large:text", "t".repeat(3 << 20), "EX", 3_600);
      link.pipeline(
          numbers.stream().map(number -> WriteCommand.of(0, "XADD", "large:stream", number + 1, "f", number)).toList());
      link.call("XGROUP", "CREATE", "large:stream", "g", 0);
      link.call("XREADGROUP", "GROUP", "g", "c", "COUNT", 2_500, "STREAMS", "large:stream", ">");
      link.call("XTRIM", "large:stream", "MAXLEN", 4_000);
    }
  }

  @Test
  void whatSaveWritesIsImportedWholeOrByDatabasePatternAndType() throws IOException {
    Path file = folder.resolve("dump.rdb");
    try (RunningNode one = RunningNode.start(Shape.BARE, Map.of("replication.rdb-file", file.toString()));
        RunningNode other = RunningNode.start(Shape.BARE, Map.of());
        Jedis source = client(one);
        Jedis target = client(other)) {
      fillLargeValues(one);
      ReplicationTest.write(one, new MixedWrites(2, true), 300);
      assertEquals("OK", source.save());
      assertTrue(assertThrows(JedisDataException.class, target::save).getMessage().contains("replication.rdb-file"));
      expect(0, "2 keys",
          run(new ImportCommand(), "-p", other.port(), "--db", 0, "--match", "large:*", "--type", "LIST,set", file));
      assertEquals(Set.of("large:RPUSH", "large:SADD"), target.keys("*"));
      expect(0, "keys", run(new ImportCommand(), "-p", other.port(), file));
      ReplicationTest.assertSame(one, other);
      assertEquals(source.hpexpireTime("large:HSET", "4000", "2"), target.hpexpireTime("large:HSET", "4000", "2"));
      byte[] bytes = Files.readAllBytes(file);
      expect(1, "it ends after",
          run(new ImportCommand(), "-p", other.port(), Files.write(file, Arrays.copyOf(bytes, bytes.length / 2))));
      bytes[bytes.length - 1]++;
      expect(1, "checksum is wrong", run(new ImportCommand(), "-p", other.port(), Files.write(file, bytes)));
    }
  }

  private static byte[] commands(String... lines) {
    ByteWriter out = new ByteWriter();
    for (String line : lines) RespLink.encode(WriteCommand.of(0, List.of(line.split(" "))).words(), out);
    return out.toByteArray();
  }

  @Test
  void anAppendOnlyFolderIsReplayedAsRedisWouldLoadIt() throws IOException {
    Files.writeString(folder.resolve("a.aof.manifest"),
        "\ufefffile \"a 1.aof\" seq 1 type b\r\n\r\nfile old.aof seq 1 type h\r\nfile a.2.aof seq 2 type i\r\n");
    Files.write(folder.resolve("a 1.aof"),
        commands("SET gone 1", "FLUSHALL", "SET session x PXAT 1000", "SELECT 2", "RPUSH list a"));
    Files.write(folder.resolve("a.2.aof"),
        commands("PERSIST session", "SELECT 2", "XADD s MAXLEN = 5 idmp p 1 1-1 IDMP v", "XADD s IDMPAUTO p 2-1 f v",
            "XADD s IDMPAUTO p * f v", "XADD s 3-1 IDMP a b c", "MULTI", "RPUSH list b",
            "OTHER.ADD j 1 1", "EXEC", "MULTI", "RPUSH list c"));
    try (RunningNode node = RunningNode.start(Shape.BARE, Map.of()); Jedis target = client(node)) {
      Ran ran = run(new ImportCommand(), "-p", node.port(), folder);
      expect(ExitCode.INCOMPLETE, "left out: \"OTHER.ADD\" \"j\"", ran);
      expect(ExitCode.INCOMPLETE, "an unfinished command or block", ran);
      assertEquals(Set.of("session"), target.keys("*"));
      expect(1, "see --merge", run(new ImportCommand(), "-p", node.port(), folder));
      expect(1, "its FLUSHALL would meet keys", run(new ImportCommand(), "-p", node.port(), "--merge", folder));
      target.select(2);
      assertEquals(List.of("a", "b"), target.lrange("list", 0, -1));
      assertEquals(List.of(Map.of("IDMP", "v"), Map.of("f", "v"), Map.of("IDMP", "a", "b", "c")),
          target.xrange("s", "-", "+").stream().map(StreamEntry::getFields).toList());
    }
  }

  @Test
  void backupsAreRestoredCheckedAndPruned() throws IOException {
    MixedWrites writes = new MixedWrites(3, true);
    try (RunningNode one = RunningNode.start(Shape.BARE, Map.of());
        RunningNode other = RunningNode.start(Shape.BARE, Map.of());
        Jedis source = client(one);
        Jedis target = client(other);
        ClusterLink raw = new ClusterLink(MoveTrial.local(one.port()))) {
      one.split(3);
      fillLargeValues(one);
      source.aclSetUser("ann", "on", ">hers", "(~a* +get)");
      raw.call("RAW.MSET", "a", 1, "b", 2, "c", 3);
      expect(0, "full backup", run(new BackupCommand(), "create", folder, "--incremental", "-p", one.port()));
      for (int i = 0; i < 2; i++) {
        ReplicationTest.write(one, writes, 300);
        raw.deleteRange(KeySpaces.RAW, new byte[]{'b'}, new byte[]{'c'});
        expect(0, "changes", run(new BackupCommand(), "create", folder, "--incremental", "-p", one.port()));
      }
      expect(0, "3 sets are whole", run(new BackupCommand(), "verify", folder));
      expect(0, "restored", run(new RestoreCommand(), folder, "-p", other.port()));
      ReplicationTest.assertSame(one, other);
      assertEquals(source.aclList(), target.aclList());
      assertEquals(2,
          ((List<?>) ((List<?>) target.sendCommand(() -> "RAW.SCAN".getBytes(StandardCharsets.US_ASCII), "", ""))
              .getLast()).size() / 2);
      expect(1, "the cluster has keys", run(new RestoreCommand(), folder, "-p", other.port()));
      expect(1, "is not in the backups",
          run(new RestoreCommand(), folder, "-p", other.port(), "--at", "2999-01-01 03:00:00 utc"));
      expect(2, "with its zone", run(new RestoreCommand(), folder, "-p", other.port(), "--at", "2027-01-01T03:00:00"));
      damageIsFoundAndCostsNothing(other, target);
      expect(0, "full backup", run(new BackupCommand(), "create", folder, "-p", one.port()));
      expect(0, "3 sets deleted", run(new BackupCommand(), "prune", folder, "--keep", 1));
      expect(0, "changes", run(new BackupCommand(), "create", folder, "--incremental", "-p", one.port()));
      expect(0, "2 sets are whole", run(new BackupCommand(), "verify", folder));
    }
  }

  private void damageIsFoundAndCostsNothing(RunningNode node, Jedis target) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      Path part = files.filter(file -> file.toString().matches(".*-changes-.*\\.gz")).min(Path::compareTo)
          .orElseThrow();
      Files.write(part, new byte[1], StandardOpenOption.APPEND);
    }
    expect(1, "is damaged", run(new BackupCommand(), "verify", folder));
    long keys = target.dbSize();
    expect(1, "is damaged", run(new RestoreCommand(), folder, "-p", node.port(), "--replace"));
    assertEquals(keys, target.dbSize());
  }

  @Test
  void aBackupUnderLoadOutlastsTheNodeThatItTalksTo() throws Exception {
    StringWriter said = new StringWriter();
    assertEquals(List.of(),
        new BackupTrial(new BackupTrial.Plan(5_000, 9, 2, List.of(1)), folder, new PrintWriter(said, true)).run(),
        said::toString);
  }
}
