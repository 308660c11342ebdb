package io.vertikv.proof.benchmark;

import io.vertikv.proof.benchmark.VectorFile.Metric;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.search.ParallelClients;
import io.vertikv.proof.search.SearchWire;
import io.vertikv.proof.trial.TrialCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial vector-recall}. */
@Command(name = "vector-recall", header = "Measure how many of the ten nearest vectors of a file one node finds.",
    description = "Stores the vectors in an HNSW index of each metric, and in a vector set, all with default settings. Of equally "
        + "near vectors, any counts. Fails if a recall is below 0.9.")
public final class VectorRecallCommand extends TrialCommand {
  private static final double RECALL_MIN = 0.9;
  private static final int CLIENTS = 4;
  private static final long FILE_BYTES_MAX = 1L << 30;

  @Option(names = "--file", paramLabel = "FILE", required = true,
      description = "Vectors in the format fvecs: each has its dimensions as an integer, and then its floats, all in 32 bits and little-endian.")
  private Path file;

  @Option(names = "--queries", paramLabel = "N", defaultValue = "200",
      description = "So many vectors at the file's end are the queries, and are not stored. Default: ${DEFAULT-VALUE}.")
  private int queries;

  @Option(names = "--no-quantization", description = "VADD gets NOQUANT.")
  private boolean noQuantization;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    check(Files.isRegularFile(file) && Files.size(file) <= FILE_BYTES_MAX,
        "--file = " + file + ": must be a file of at most 1 GiB");
    checkAtLeast("--queries", queries, 1);
    return ScratchFolder.use("vertikv-vector-recall", out, folder -> {
      Contenders servers = new Contenders(folder, 0, 0);
      try {
        VectorFile vectors = VectorFile.read(file, queries);
        out.printf(Locale.ROOT, "%,d vectors of %d dimensions%n", vectors.stored().size(), vectors.dimensions());
        return measure(servers.withPassword(Competitor.thisBuild(), ProductionRun.SHAPE), vectors, out);
      } catch (TrialFailed failed) {
        out.println("FAILED: " + failed.getMessage());
        return false;
      } finally {
        servers.stopAll();
      }
    });
  }

  private boolean measure(Contender node, VectorFile vectors, PrintWriter out)
      throws IOException, InterruptedException {
    boolean passed = true;
    for (Metric metric : Metric.values()) {
      node.ask(SearchWire
          .command("FT.CREATE " + metric + " PREFIX 1 " + metric + ": SCHEMA vector VECTOR HNSW 6 TYPE FLOAT32 DIM "
              + vectors.dimensions() + " DISTANCE_METRIC " + metric)
          .toArray(String[]::new));
      store(node, vectors, (number, blob) -> List.of("HSET", metric + ":" + number, "vector", blob));
      passed &= report(out, "FT.SEARCH with " + metric, recall(node, vectors, metric, List.of("FT.SEARCH",
          metric.name(), "*=>[KNN 10 @vector $centre]", "NOCONTENT", "DIALECT", "2", "PARAMS", "2", "centre")));
    }
    store(node, vectors,
        (number, blob) -> List.of("VADD", "set", "FP32", blob, number.toString(), noQuantization ? "NOQUANT" : "Q8"));
    return report(out, "VSIM", recall(node, vectors, Metric.COSINE, List.of("VSIM", "set", "FP32"))) && passed;
  }

  /** Returns when the graphs are built, since a query compares all vectors that a graph lacks. */
  private static void store(Contender node, VectorFile vectors, BiFunction<Integer, String, List<String>> command)
      throws InterruptedException {
    new ParallelClients(node.port(), node.login(), CLIENTS).send(0, vectors.stored().size(),
        number -> command.apply(number, SearchWire.blob(vectors.stored().get(number))));
    TimedTurns.awaitIdle(node);
  }

  /** @param words of a query, but for the vector at its end */
  private static double recall(Contender node, VectorFile vectors, Metric metric, List<String> words)
      throws IOException, InterruptedException {
    double sum = 0;
    try (RespWire wire = node.login().connect(node.port())) {
      // The first query of an index makes a segment of the last vectors, which is then merged.
      SearchWire.askPatiently(wire, query(words, vectors.queries().getFirst()));
      TimedTurns.awaitIdle(node);
      for (float[] query : vectors.queries())
        sum += vectors.recall(metric, query, SearchWire.names(SearchWire.ask(wire, query(words, query))));
    }
    return sum / vectors.queries().size();
  }

  private static List<String> query(List<String> words, float[] vector) {
    return Stream.concat(words.stream(), Stream.of(SearchWire.blob(vector))).toList();
  }

  private static boolean report(PrintWriter out, String title, double recall) {
    out.printf(Locale.ROOT, "%s: recall %.3f%s%n", title, recall, recall < RECALL_MIN ? ", BELOW " + RECALL_MIN : "");
    return recall >= RECALL_MIN;
  }
}
