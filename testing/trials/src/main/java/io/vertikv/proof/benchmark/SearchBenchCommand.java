package io.vertikv.proof.benchmark;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import io.vertikv.proof.run.PeerProgram;
import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.trial.TrialCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** {@code vertikv trial search-bench}. */
@Command(name = "search-bench",
    header = "Measure vector and text search on one node, beside the vector sets of Redis 8.",
    description = "One node with 16 regions and Redis sync every write. Both index Fashion-MNIST, and are queried with the lowest "
        + "effort that finds 95 %% of the ten nearest images. Needs redis-server 8 on the PATH, and Debian's dataset-fashion-mnist "
        + "and wordnet-base. Fails if a ratio is below its floor.")
public final class SearchBenchCommand extends TrialCommand {
  private static final String SET = "vector-set";
  private static final String INDEX = "vector-index";
  private static final String TEXT = "text";
  private static final int VECTORS_MIN = 1_000;
  private static final int ROUNDS_MAX = 50;

  @Option(names = "--only", paramLabel = "PARTS", split = ",", defaultValue = SET + "," + INDEX + "," + TEXT,
      description = "Some of vector-set (VADD and VSIM), vector-index (HSET and FT.SEARCH) and text. Default: all.")
  private List<String> parts;

  @Option(names = "--vectors", paramLabel = "N", defaultValue = "60000",
      description = "How many images are stored. Default: ${DEFAULT-VALUE}.")
  private int vectors;

  @Option(names = "--definitions", paramLabel = "N",
      description = "How many texts are stored at most. Default: all of WordNet.")
  private int definitions = Integer.MAX_VALUE;

  @Option(names = "--no-quantization", description = "Both servers get VADD with NOQUANT.")
  private boolean noQuantization;

  @Option(names = "--rounds", paramLabel = "N", defaultValue = "5",
      description = "The turns of each row, whose median counts. Default: ${DEFAULT-VALUE}.")
  private int rounds;

  @Option(names = "--seconds", paramLabel = "S", defaultValue = "3",
      description = "How long a turn of queries lasts. Default: ${DEFAULT-VALUE}.")
  private double seconds;

  @Option(names = "--warm-up", paramLabel = "S", defaultValue = "12",
      description = "How long each kind of query runs on the node before its turns. Default: ${DEFAULT-VALUE}.")
  private double warmUpSeconds;

  @Option(names = "--images", paramLabel = "FOLDER", defaultValue = "/usr/share/datasets/fashion-mnist",
      description = "The files of Fashion-MNIST. Default: ${DEFAULT-VALUE}.")
  private Path images;

  @Option(names = "--wordnet", paramLabel = "FOLDER", defaultValue = "/usr/share/wordnet",
      description = "The files of WordNet. Default: ${DEFAULT-VALUE}.")
  private Path wordnet;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    for (String part : parts)
      check(List.of(SET, INDEX, TEXT).contains(part), "--only: there is no " + part + "; --help names them");
    checkRange("--vectors", vectors, VECTORS_MIN, FashionImages.IMAGES_MAX);
    checkAtLeast("--definitions", definitions, 1);
    checkRange("--rounds", rounds, 1, ROUNDS_MAX);
    check(seconds > 0 && warmUpSeconds > 0, "--seconds and --warm-up must be more than 0");
    check(!wantsVectors() || PeerProgram.REDIS_8.installed().isPresent(), PeerProgram.REDIS_8.missing());
    check(!wantsVectors() || Files.exists(images.resolve(FashionImages.STORED_FILE)),
        "--images = " + images + ": has no " + FashionImages.STORED_FILE + "; install dataset-fashion-mnist");
    check(!parts.contains(TEXT) || Files.exists(wordnet.resolve(TextBench.FILES.getFirst())),
        "--wordnet = " + wordnet + ": has no " + TextBench.FILES.getFirst() + "; install wordnet-base");
    return ScratchFolder.use("vertikv-search-bench", out, folder -> {
      Contenders servers = new Contenders(folder, 0, 0);
      try {
        return measure(servers, new RatioReport(out));
      } catch (TrialFailed failed) {
        out.println("FAILED: " + failed.getMessage());
        return false;
      } finally {
        servers.stopAll();
      }
    });
  }

  private boolean wantsVectors() {
    return parts.contains(SET) || parts.contains(INDEX);
  }

  private boolean measure(Contenders servers, RatioReport report) throws IOException, InterruptedException {
    TimedTurns turns = new TimedTurns(rounds, seconds, warmUpSeconds);
    Contender node = servers.withPassword(Competitor.thisBuild(), ProductionRun.SHAPE);
    report.note(
        "One node with " + ProductionRun.SHAPE + "; each server syncs every write; medians of " + rounds + " turns");
    if (wantsVectors()) {
      Contender redis = servers.withPassword(Competitor.peer(PeerProgram.REDIS_8.installed().orElseThrow()),
          ProductionRun.SHAPE);
      List<String> flags = noQuantization ? List.of("NOQUANT") : List.of();
      List<VectorCollection> ours = new ArrayList<>();
      if (parts.contains(SET)) ours.add(new VectorCollection(node, true, "set", flags, List.of()));
      if (parts.contains(INDEX)) ours.add(new VectorCollection(node, false, "images", List.of(), List.of()));
      report.note(String.format(Locale.ROOT, "%,d vectors of %d dimensions", vectors, FashionImages.DIMENSIONS));
      new VectorBench(FashionImages.read(images, vectors), turns, report).measure(ours,
          new VectorCollection(redis, true, "set", flags, List.of()));
    }
    if (parts.contains(TEXT)) new TextBench(node, wordnet, definitions).measure(turns, report);
    return report.print();
  }
}
