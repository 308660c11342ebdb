package io.vertikv.proof.copy;

import static io.vertikv.proof.copy.ModuleSamples.assertSame;
import static io.vertikv.proof.copy.ModuleSamples.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertikv.proof.run.Installed;
import io.vertikv.proof.run.PeerProgram;
import io.vertikv.proof.run.RedisProcess;
import io.vertikv.proof.run.Shape;
import io.vertikv.tools.load.ImportCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Time series with rules, and sketches, in every kind of copy. A copy must give the original's answers, also after both
 * have got further samples. The tests with the tag {@code long} need Redis' modules: {@code -Dmodules=FILE,FILE}.
 */
@Tag("slow")
@Timeout(180)
class ModuleCopiesTest {
  /** Redis 8.8 has saved it after step 0 of {@link ModuleSamples}; {@code -Drewrite=true} renews it. */
  private static final Path FILE_OF_REDIS = Path.of("src/test/resources/answers/modules.rdb");

  @TempDir
  private static Path saved;
  @AutoClose
  private static BackedUpNode sourceNode;
  @AutoClose
  private static BackedUpNode targetNode;
  private final LocalServer source = new LocalServer(sourceNode.running());
  private final LocalServer target = new LocalServer(targetNode.running());
  @TempDir
  private Path folder;

  @BeforeAll
  static void start() throws IOException {
    sourceNode = new BackedUpNode(Shape.OPEN, Map.of("replication.rdb-file", saved.resolve("dump.rdb").toString()));
    targetNode = new BackedUpNode(Shape.OPEN, Map.of());
  }

  @BeforeEach
  void empty() throws IOException {
    for (LocalServer server : List.of(source, target)) {
      server.call("REPLICAOF", "NO", "ONE");
      server.call("FLUSHALL");
    }
  }

  private static void importFile(BackedUpNode node, Path file) {
    ToolRun.of(new ImportCommand(), Stream.concat(node.address().stream(), Stream.of(file)).toArray()).expect(0);
  }

  private static void assertSameAndGoOn(LocalServer original, LocalServer copy, int step) throws IOException {
    assertSame(original, copy);
    write(original, step);
    write(copy, step);
    assertSame(original, copy);
  }

  private static void catchUp(LocalServer follower, LocalServer followed) throws IOException {
    long mark = followed.number("INCR", "mark");
    MoveTrial.await(() -> follower.shown("GET mark").equals("" + mark));
  }

  /** @param options FORCE for a node, which may have taken over in an earlier test */
  private static void assertFollowsAndTakesOver(LocalServer master, LocalServer replica, String... options)
      throws IOException {
    write(master, 0);
    replica.follow(master, options);
    write(master, 1);
    catchUp(replica, master);
    assertEquals("OK", replica.text("REPLICAOF", "NO", "ONE"));
    assertSameAndGoOn(master, replica, 2);
  }

  private static RedisProcess redis(String... options) throws IOException, InterruptedException {
    String files = System.getProperty("modules", "");
    assumeTrue(!files.isEmpty(), "-Dmodules names no files of RedisTimeSeries and RedisBloom");
    String[] loading = RedisProcess.loading(Stream.of(files.split(",", -1)).map(Path::of).toList());
    return RedisProcess.start(Installed.orSkip(PeerProgram.REDIS_8),
        Stream.of(loading, options).flatMap(Stream::of).toArray(String[]::new));
  }

  @Test
  void aFileOfRedisHoldsWhatItsCommandsGiveHere() throws IOException {
    write(source, 0);
    importFile(targetNode, FILE_OF_REDIS);
    assertSameAndGoOn(source, target, 1);
  }

  @Test
  void aSavedFileIsImported() throws IOException {
    write(source, 0);
    source.call("SAVE");
    importFile(targetNode, saved.resolve("dump.rdb"));
    assertSameAndGoOn(source, target, 1);
  }

  @Test
  void aRestoreContinuesTheRules() throws IOException {
    write(source, 0);
    sourceNode.backUp(folder, "--incremental").expect(0);
    write(source, 1);
    sourceNode.backUp(folder, "--incremental").expect(0, "changes");
    targetNode.restore(folder).expect(0);
    assertSame(source, target);
    targetNode.restore(folder, "--replace", "--on-nodes").expect(0);
    assertSameAndGoOn(source, target, 2);
  }

  @Test
  void aPromotedStandbyContinuesTheRules() throws IOException {
    write(source, 0);
    targetNode.ctl("follow", sourceNode.server(), "--standby", "--force", "--wait", "--seconds", 60).expect(0);
    write(source, 1);
    catchUp(target, source);
    assertSame(source, target);
    targetNode.ctl("promote", "--yes", "--force").expect(0);
    assertSameAndGoOn(source, target, 2);
  }

  @Test
  void aReplicaContinuesTheRules() throws IOException { assertFollowsAndTakesOver(source, target, "FORCE"); }

  @Test
  @Tag("long")
  void aFileComesFromRedisAndGoesBack() throws IOException, InterruptedException {
    try (RedisProcess process = redis()) {
      LocalServer redis = new LocalServer(process.port());
      write(redis, 0);
      redis.call("SAVE");
      Path file = process.folder().resolve("dump.rdb");
      if (Boolean.getBoolean("rewrite")) Files.copy(file, FILE_OF_REDIS, StandardCopyOption.REPLACE_EXISTING);
      importFile(sourceNode, file);
      assertSameAndGoOn(redis, source, 1);
      source.call("SAVE");
      try (RedisProcess second = redis("--dir", saved.toString())) {
        LocalServer back = new LocalServer(second.port());
        back.awaitInfo("persistence", "\nloading:0");
        assertSameAndGoOn(redis, back, 2);
      }
    }
  }

  @Test
  @Tag("long")
  void aNodeFollowsRedis() throws IOException, InterruptedException {
    try (RedisProcess redis = redis("--repl-diskless-sync-delay", "0")) {
      assertFollowsAndTakesOver(new LocalServer(redis.port()), target, "FORCE");
    }
  }

  @Test
  @Tag("long")
  void redisFollowsANode() throws IOException, InterruptedException {
    try (RedisProcess redis = redis()) {
      assertFollowsAndTakesOver(source, new LocalServer(redis.port()));
    }
  }
}
