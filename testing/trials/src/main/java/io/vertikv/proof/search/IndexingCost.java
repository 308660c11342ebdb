package io.vertikv.proof.search;

import io.vertikv.proof.run.RespWire;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** The CPU time that a node needs to index some documents, and ten times as many. Each time counts until the node is idle. */
final class IndexingCost {
  private static final int FACTOR = 10;
  private static final double RATIO_MAX = 15;
  /** Otherwise the compilers' work would flatter the ratio. */
  private static final int WARM_UP_FACTOR = 5;
  private static final int DIMENSIONS = 32;
  private static final int WORDS = 50_000;
  private static final int WORDS_PER_TEXT = 12;
  private static final int TAGS = 100;

  enum Documents {
    TEXT("text, tags and numbers", "text TEXT tag TAG number NUMERIC"),
    HNSW("HNSW of " + DIMENSIONS + " dimensions",
        "vector VECTOR HNSW 6 TYPE FLOAT32 DIM " + DIMENSIONS + " DISTANCE_METRIC L2");

    private final String title;
    private final String schema;

    Documents(String title, String schema) {
      this.title = title;
      this.schema = schema;
    }
  }

  /** @param writtenNanos with the cost of the writes themselves. @param builtNanos for a new index of the same rows */
  private record Cost(long writtenNanos, long builtNanos) {}

  private final LimitedNode node;
  private final Documents kind;
  private final PrintWriter out;

  IndexingCost(LimitedNode node, Documents kind, PrintWriter out) {
    this.node = node;
    this.kind = kind;
    this.out = out;
  }

  /** Returns whether both ratios are within their bound. */
  boolean run(int count) throws IOException, InterruptedException {
    measure("warm-up", WARM_UP_FACTOR * count);
    Cost few = measure("few", count);
    Cost many = measure("many", FACTOR * count);
    boolean written = judge("written into an index", count, few.writtenNanos, many.writtenNanos);
    return judge("indexed from their rows", count, few.builtNanos, many.builtNanos) && written;
  }

  private boolean judge(String how, int count, long fewNanos, long manyNanos) {
    double ratio = (double) manyNanos / fewNanos;
    out.printf(Locale.ROOT,
        "%s, %s: %,d documents take %.2f s of CPU and %,d take %.2f s, which is %.1f times of at most %.0f: %s%n",
        kind.title, how, count, fewNanos / 1e9, FACTOR * count, manyNanos / 1e9, ratio, RATIO_MAX,
        ratio <= RATIO_MAX ? "met" : "MISSED");
    return ratio <= RATIO_MAX;
  }

  private Cost measure(String size, int count) throws IOException, InterruptedException {
    String index = kind.name().toLowerCase(Locale.ROOT) + "-" + size;
    List<String> create = SearchWire.command("FT.CREATE " + index + " PREFIX 1 " + index + ": SCHEMA " + kind.schema);
    try (RespWire wire = node.connect()) {
      SearchWire.ask(wire, create);
      SearchWire.awaitDocuments(wire, index, 0);
      long before = node.cpuNanosWhenIdle();
      node.clients().send(0, count, document -> write(index + ":" + document, document));
      SearchWire.awaitDocuments(wire, index, count);
      long writtenNanos = node.cpuNanosWhenIdle() - before;
      SearchWire.ask(wire, List.of("FT.DROPINDEX", index));
      before = node.cpuNanosWhenIdle();
      SearchWire.ask(wire, create);
      SearchWire.awaitDocuments(wire, index, count);
      long builtNanos = node.cpuNanosWhenIdle() - before;
      // A build reads the headers of all keys, so the next one must not meet these.
      SearchWire.ask(wire, List.of("FLUSHALL"));
      return new Cost(writtenNanos, builtNanos);
    }
  }

  /** A word's frequency is about inverse to its rank, as in a language. */
  private List<String> write(String key, int document) {
    if (kind == Documents.HNSW)
      return List.of("HSET", key, "vector", SearchWire.blob(SearchWire.randomVector(document, DIMENSIONS)));
    SplittableRandom random = new SplittableRandom(document);
    String text = random.doubles(WORDS_PER_TEXT).mapToObj(share -> "w" + (int) Math.pow(WORDS, share))
        .collect(Collectors.joining(" "));
    return List.of("HSET", key, "text", text, "tag", "t" + random.nextInt(TAGS), "number",
        Integer.toString(random.nextInt()));
  }
}
