package io.vertikv.proof.copies;

import io.vertikv.proof.benchmark.StringDump;
import io.vertikv.proof.run.Median;
import io.vertikv.proof.run.NodeProcess;
import io.vertikv.proof.run.PeerProgram;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.RedisProcess;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.server.shell.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The part {@code million}: the import of short strings into a new single node, beside the start of Redis on the same file. */
final class MillionKeys {
  private static final int KEYS = 1_000_000;
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int LOOK_MILLIS = 5;
  private static final int IDLE_SECONDS_MAX = 60;

  private final CopyFixtures fixtures;

  MillionKeys(CopyFixtures fixtures) { this.fixtures = fixtures; }

  void run(int rounds) throws IOException, InterruptedException {
    fixtures.discardLoaded();
    Optional<Path> redis = PeerProgram.REDIS_8.installed();
    if (redis.isEmpty()) redis = PeerProgram.REDIS_7_2.installed();
    fixtures.report().say("%s", redis.map(Path::toString).orElse(PeerProgram.REDIS_8.missing()));
    Path file = fixtures.newFolder("million").resolve("dump.rdb");
    StringDump.write(file, KEYS);
    double[] loads = new double[rounds];
    double[] bare = new double[rounds];
    double[] shaped = new double[rounds];
    for (int round = 0; round < rounds; round++) {
      loads[round] = redis.isPresent() ? loadSeconds(redis.get(), file) : Double.NaN;
      bare[round] = importSeconds(Shape.ONE_REGION, file);
      shaped[round] = importSeconds(fixtures.plan().shape(), file);
      fixtures.report().say("Redis loads in %.2f s; the import takes %.2f s into one region, and %.2f s with %s",
          loads[round], bare[round], shaped[round], fixtures.plan().shape());
    }
    double load = Median.of(Arrays.stream(loads));
    fixtures.report().judge(CopyFigure.MILLION_BARE, Median.of(Arrays.stream(bare)) / load);
    fixtures.report().judge(CopyFigure.MILLION_SHAPED, Median.of(Arrays.stream(shaped)) / load);
  }

  private static double loadSeconds(Path program, Path file) throws IOException, InterruptedException {
    long beganNanos = System.nanoTime();
    try (RedisProcess redis = RedisProcess.start(program, "--dir", file.getParent().toString());
        RespWire wire = RespWire.connect(redis.port())) {
      if (!Poll.until(PATIENCE, LOOK_MILLIS, () -> hasAllKeys(wire)))
        throw new TrialFailed("Redis does not load the file");
      return CopiesReport.secondsSince(beganNanos);
    }
  }

  /** The time includes the start of the command's Java, but not that of the node, nor the compiling that follows it. */
  private double importSeconds(Shape shape, Path file) throws IOException, InterruptedException {
    Path folder = fixtures.newFolder("single");
    try (NodeProcess node = NodeProcess.start(shape, List.of(), folder.resolve("data"), folder.resolve("node.log"),
        List.of("--sync", "always")); RespWire wire = shape.login().connect(node.awaitPort())) {
      node.awaitIdle(IDLE_SECONDS_MAX);
      long beganNanos = System.nanoTime();
      ToolProcess.start(fixtures.own(), folder, "import", file, "--port", node.awaitPort()).await(ExitCode.OK);
      double seconds = CopiesReport.secondsSince(beganNanos);
      if (!hasAllKeys(wire) || !wire.ask("GET", "key:" + (KEYS - 1)).equals(new WireReply.Text("value:" + (KEYS - 1))))
        throw new TrialFailed("the node lacks keys of the file");
      node.kill();
      return seconds;
    }
  }

  private static boolean hasAllKeys(RespWire wire) throws IOException {
    return wire.ask("DBSIZE").equals(new WireReply.Number(KEYS));
  }
}
