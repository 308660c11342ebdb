package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.PeerProgram;
import io.vertikv.proof.run.RedisProcess;
import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.trial.TrialCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial series-bench}. */
@Command(name = "series-bench", header = "Measure time series on one node, beside Redis 8 with its module.",
    description = "One node with 16 regions and Redis sync every write. Measures TS.ADD to 10,000 series, a range of a "
        + "million samples in 1,000 buckets, the costs at a tenth of the samples, and the bytes of a sample on disk. "
        + "Fails if a ratio is below its floor, or a regular series takes more than 4 bytes a sample.")
public final class SeriesBenchCommand extends TrialCommand {
  private static final String APPENDS = "appends";
  private static final String RANGE = "range";
  private static final String GROWTH = "growth";
  private static final String DISK = "disk";
  private static final int ROUNDS_MAX = 50;

  @Option(names = "--only", paramLabel = "PARTS", split = ",",
      defaultValue = APPENDS + "," + RANGE + "," + GROWTH + "," + DISK,
      description = "Some of appends, range, growth and disk. The last two need no Redis. Default: all.")
  private List<String> parts;

  @Option(names = "--module", paramLabel = "FILE",
      description = "RedisTimeSeries, for the redis-server 8 on the PATH.")
  private Path module;

  @Option(names = "--rounds", paramLabel = "N", defaultValue = "5",
      description = "The turns of each row, whose median counts. Default: ${DEFAULT-VALUE}.")
  private int rounds;

  @Option(names = "--seconds", paramLabel = "S", defaultValue = "2",
      description = "How long a turn lasts. Default: ${DEFAULT-VALUE}.")
  private double seconds;

  @Option(names = "--warm-up", paramLabel = "S", defaultValue = "15",
      description = "How long the appends run on the node before their turns; other requests run a third of it. "
          + "Default: ${DEFAULT-VALUE}.")
  private double warmUpSeconds;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    for (String part : parts)
      check(List.of(APPENDS, RANGE, GROWTH, DISK).contains(part),
          "--only: there is no " + part + "; --help names them");
    checkRange("--rounds", rounds, 1, ROUNDS_MAX);
    check(seconds > 0 && warmUpSeconds > 0, "--seconds and --warm-up must be more than 0");
    check(!needsRedis() || PeerProgram.REDIS_8.installed().isPresent(), PeerProgram.REDIS_8.missing());
    check(!needsRedis() || (module != null && Files.isRegularFile(module)),
        "--module: must name the file of RedisTimeSeries");
    return ScratchFolder.use("vertikv-series-bench", out, folder -> {
      Contenders servers = new Contenders(folder, 0, 0);
      try {
        return measure(servers, out);
      } catch (TrialFailed failed) {
        out.println("FAILED: " + failed.getMessage());
        return false;
      } finally {
        servers.stopAll();
      }
    });
  }

  private boolean needsRedis() { return parts.contains(APPENDS) || parts.contains(RANGE); }

  private boolean measure(Contenders servers, PrintWriter out) throws IOException, InterruptedException {
    boolean met = !(needsRedis() || parts.contains(GROWTH)) || measureSpeed(servers, new RatioReport(out));
    servers.stopAll();
    return (!parts.contains(DISK) || SeriesOnDisk.measure(servers, out)) && met;
  }

  private boolean measureSpeed(Contenders servers, RatioReport report) throws IOException, InterruptedException {
    report.note(
        "One node with " + ProductionRun.SHAPE + "; each server syncs every write; medians of " + rounds + " turns");
    SeriesBench bench = new SeriesBench(servers.withPassword(Competitor.thisBuild(), ProductionRun.SHAPE),
        new TimedTurns(rounds, seconds, warmUpSeconds), report);
    if (needsRedis()) {
      Contender redis = Contenders.requireLogin(servers.single(
          Competitor.peer(PeerProgram.REDIS_8.installed().orElseThrow()), "always",
          RedisProcess.loading(List.of(module))));
      if (parts.contains(APPENDS)) bench.compareAppends(redis);
      if (parts.contains(RANGE)) bench.compareRanges(redis);
    }
    if (parts.contains(GROWTH)) bench.compareSizes();
    return report.print();
  }
}
