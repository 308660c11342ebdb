package io.vertikv.proof.search;

import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.trial.TrialCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial search-scale}. */
@Command(name = "search-scale",
    header = "Serve an index that is larger than a node's memory, and measure how indexing grows.",
    description = "The part large fills a flat index of vectors with 4,096 dimensions, and checks its answers. It needs about four "
        + "times --index-mib on the disk. The parts text and hnsw fail if ten times the documents take more than fifteen times "
        + "the node's CPU to index. The part many changes TTLs in many small indexes, and fails if the node's mappings, open files, "
        + "threads or live heap keep growing. Each part has a new node. Only on Linux.")
public final class SearchScaleCommand extends TrialCommand {
  private static final int MEMORY_MIB_MIN = 512;
  private static final int MIB_MAX = 1 << 17;
  private static final int DOCUMENTS_MAX = 10_000_000;
  private static final int INDEXES_MAX = 1000;
  /** The rule for leaks needs twelve samples. */
  private static final int MINUTES_MIN = 4;
  private static final int MINUTES_MAX = 24 * 60;

  /** The constants are the words of the command line. */
  enum Part {
    large, text, hnsw, many
  }

  @Option(names = "--only", paramLabel = "PARTS", split = ",", defaultValue = "large,text,hnsw,many",
      description = "Some of ${COMPLETION-CANDIDATES}. Default: all.")
  private List<Part> parts;

  @Option(names = "--memory-mib", paramLabel = "N", defaultValue = "1536",
      description = "The node's memory. Default: ${DEFAULT-VALUE}.")
  private int memoryMebibytes;

  @Option(names = "--index-mib", paramLabel = "N", defaultValue = "1800",
      description = "The size of the vectors in the large index. Default: ${DEFAULT-VALUE}.")
  private int indexMebibytes;

  @Option(names = "--texts", paramLabel = "N", defaultValue = "40000",
      description = "The smaller number of documents in the part text. Default: ${DEFAULT-VALUE}.")
  private int texts;

  @Option(names = "--vectors", paramLabel = "N", defaultValue = "5000",
      description = "The same in the part hnsw. Default: ${DEFAULT-VALUE}.")
  private int vectors;
  @Option(names = "--indexes", paramLabel = "N", defaultValue = "1000",
      description = "The number of indexes in the part many. Default: ${DEFAULT-VALUE}.")
  private int indexes;
  @Option(names = "--minutes", paramLabel = "N", defaultValue = "20",
      description = "How long that part runs. The counts settle within about two minutes, which should be at most a third of this time. "
          + "Default: ${DEFAULT-VALUE}.")
  private int minutes;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    checkRange("--memory-mib", memoryMebibytes, MEMORY_MIB_MIN, MIB_MAX);
    checkRange("--index-mib", indexMebibytes, 1, MIB_MAX);
    checkRange("--texts", texts, 1, DOCUMENTS_MAX);
    checkRange("--vectors", vectors, 1, DOCUMENTS_MAX);
    checkRange("--indexes", indexes, 1, INDEXES_MAX);
    checkRange("--minutes", minutes, MINUTES_MIN, MINUTES_MAX);
    boolean passed = true;
    for (Part part : parts) passed &= ScratchFolder.use("vertikv-search-scale", out, folder -> run(part, folder, out));
    out.println(passed ? "everything held" : "FAILED");
    return passed;
  }

  private boolean run(Part part, Path folder, PrintWriter out) throws IOException, InterruptedException {
    try (LimitedNode node = new LimitedNode(folder, memoryMebibytes)) {
      node.awaitServing();
      out.println(part + ": " + node.limits());
      return switch (part) {
        case large -> {
          new LargeIndex(node, (long) indexMebibytes << 20, out).run();
          yield true;
        }
        case text -> new IndexingCost(node, IndexingCost.Documents.TEXT, out).run(texts);
        case hnsw -> new IndexingCost(node, IndexingCost.Documents.HNSW, out).run(vectors);
        case many -> new ManyIndexes(node, indexes, out).run(Duration.ofMinutes(minutes));
      };
    } catch (TrialFailed | IOException failed) {
      out.println(part + " FAILED: " + failed.getMessage());
      return false;
    }
  }
}
