package io.vertikv.proof.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.clients.RunningNode;
import io.vertikv.proof.run.Shape;
import io.vertikv.tools.backup.BackupCommand;
import io.vertikv.tools.backup.RestoreCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy of accepted values may need arguments above limits.bulk-length. A cluster with the same limit takes them. */
@Tag("slow")
class LongElementsTest {
  private static final Map<String, String> LIMIT = Map.of("limits.bulk-length", "64KiB");
  private static final String LONGEST = "x".repeat(64 << 10);

  private static void write(LocalServer node, String prefix) throws IOException {
    node.call("HSET", prefix + "hash", LONGEST, LONGEST);
    node.call("XADD", prefix + "stream", "1", "f", LONGEST, "g", LONGEST);
    for (int i = 0; i < 3; i++) node.call("APPEND", prefix + "string", LONGEST);
    node.call("EVAL", "return redis.call('RPUSH', KEYS[1], ARGV[1] .. ARGV[1])", 1, prefix + "list", LONGEST);
  }

  /** A page of a snapshot ends within each of these values, so its cursor has the long name in hexadecimal. */
  private static void writeLongNames(LocalServer node) throws IOException {
    for (int i = 0; i < 20; i++) node.call("HSET", LONGEST, i, LONGEST);
    node.call("XGROUP", "CREATE", "groups", LONGEST, "0", "MKSTREAM");
    node.call("EVAL", "for i = 1, 5000 do redis.call('XADD', KEYS[1], i, 'f', 'v') end", 1, "groups");
    node.call("XREADGROUP", "GROUP", LONGEST, "consumer", "STREAMS", "groups", ">");
  }

  /** In hexadecimal, each of these names exceeds a request. */
  @Test
  void aBackupHoldsNamesThatFillHalfARequest(@TempDir Path folder, @TempDir Path ofJob) throws IOException {
    String name = "x".repeat(550_000);
    String value = "v".repeat(300_000);
    Map<String, String> limits = Map.of("limits.bulk-length", "1MiB", "limits.pipeline-bytes", "1MiB");
    try (RunningNode running = RunningNode.start(Shape.BARE.withoutPassword(), limits);
        RunningNode second = RunningNode.start(Shape.BARE.withoutPassword(), Map.of())) {
      LocalServer node = new LocalServer(running.port());
      for (int i = 0; i < 5; i++) {
        node.call("HSET", name, i, value);
        node.call("RAW.SET", i + name, i);
        node.call("VADD", "vectors", "VALUES", 1, 1, i + name);
      }
      node.call("XGROUP", "CREATE", "groups", name, "0", "MKSTREAM");
      node.call("EVAL", "for i = 1, 5000 do redis.call('XADD', KEYS[1], i, 'f', 'v') end", 1, "groups");
      node.call("XREADGROUP", "GROUP", name, "consumer", "STREAMS", "groups", ">");
      ToolRun.of(new BackupCommand(), "create", folder, "--port", running.port()).expect(0);
      ToolRun.of(new BackupCommand(), "create", ofJob, "--on-nodes", "--port", running.port()).expect(0);
      LocalServer target = new LocalServer(second.port());
      for (Path storage : List.of(folder, ofJob)) {
        ToolRun.of(new RestoreCommand(), storage, "--replace", "--port", second.port()).expect(0);
        target.assertSameAs(node);
        for (int i = 0; i < 5; i++) assertEquals("" + i, target.text("RAW.GET", i + name));
      }
    }
  }

  @Test
  void backupsAndAReplicaHoldThem(@TempDir Path folder, @TempDir Path ofJob) throws IOException {
    Shape shape = Shape.PRODUCTION.withoutPassword();
    try (RunningNode first = RunningNode.start(shape, LIMIT); RunningNode second = RunningNode.start(shape, LIMIT)) {
      LocalServer source = new LocalServer(first.port());
      LocalServer target = new LocalServer(second.port());
      write(source, "full:");
      writeLongNames(source);
      ToolRun.of(new BackupCommand(), "create", folder, "--incremental", "--port", first.port()).expect(0);
      target.follow(source);
      write(source, "later:");
      assertEquals("OK", target.text("REPLICAOF", "NO", "ONE"));
      target.assertSameAs(source);
      ToolRun.of(new BackupCommand(), "create", folder, "--incremental", "--port", first.port()).expect(0);
      ToolRun.of(new BackupCommand(), "create", ofJob, "--on-nodes", "--port", first.port()).expect(0);
      ToolRun.of(new BackupCommand(), "verify", folder).expect(0);
      ToolRun.of(new RestoreCommand(), folder, "--replace", "--port", second.port()).expect(0);
      target.assertSameAs(source);
    }
  }
}
