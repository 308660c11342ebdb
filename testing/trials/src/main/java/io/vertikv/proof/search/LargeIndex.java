package io.vertikv.proof.search;

import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.TrialFailed;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Fills an index until it is larger than its node's memory, and checks its answers. Long flat vectors get there with the least CPU. */
final class LargeIndex {
  private static final String INDEX = "large";
  private static final int DIMENSIONS = 4_096;
  private static final int TAGS = 10;
  private static final int WORDS = 997;
  private static final int NEIGHBOURS = 10;
  private static final int VECTOR_QUERIES = 2;
  private static final int STEPS = 10;
  private static final double MIB = 1 << 20;

  private final LimitedNode node;
  private final PrintWriter out;
  private final int documents;
  private final List<float[]> centres = IntStream.rangeClosed(1, VECTOR_QUERIES)
      .mapToObj(query -> SearchWire.randomVector(-query, DIMENSIONS)).toList();
  /** By query and document. */
  private final double[][] distances;

  /** @param vectorBytes of all documents together */
  LargeIndex(LimitedNode node, long vectorBytes, PrintWriter out) {
    this.node = node;
    this.out = out;
    documents = Math.toIntExact(vectorBytes / (Float.BYTES * DIMENSIONS));
    distances = new double[VECTOR_QUERIES][documents];
  }

  /** @throws TrialFailed an answer is wrong */
  void run() throws IOException, InterruptedException {
    try (RespWire wire = node.connect()) {
      SearchWire.ask(wire,
          SearchWire.command("FT.CREATE " + INDEX + " PREFIX 1 " + INDEX + ": SCHEMA number NUMERIC tag TAG "
              + "text TEXT vector VECTOR FLAT 6 TYPE FLOAT32 DIM " + DIMENSIONS + " DISTANCE_METRIC L2"));
      fill(wire);
      for (int query = 0; query < VECTOR_QUERIES; query++) {
        expectNearest(wire, query, "*", _ -> true);
        expectNearest(wire, query, "(@tag:{t3})", document -> document % TAGS == 3);
      }
      expectMatches(wire, "w7", document -> document % WORDS == 7);
      expectMatches(wire, "@tag:{t4} (w11|w12)",
          document -> document % TAGS == 4 && (document % WORDS == 11 || document % WORDS == 12));
      expectMatches(wire, "@number:[" + (documents - 20) + " +inf]", document -> document >= documents - 20);
      int nearest = nearest(0, _ -> true).getFirst();
      SearchWire.ask(wire, List.of("DEL", INDEX + ":" + nearest));
      out.println("the nearest document is deleted");
      expectNearest(wire, 0, "*", document -> document != nearest);
    }
    long bytes = node.indexBytes();
    out.printf(Locale.ROOT, "all answers were right; the index has %,.0f MiB of files, %.2f times the node's memory%n",
        bytes / MIB,
        (double) bytes / node.memoryBytes());
  }

  private void fill(RespWire wire) throws IOException, InterruptedException {
    long beganNanos = System.nanoTime();
    for (int step = 0; step < STEPS; step++) {
      int to = (int) ((step + 1L) * documents / STEPS);
      node.clients().send((int) ((long) step * documents / STEPS), to, this::write);
      out.printf(Locale.ROOT, "%5.0f s  %,d documents, %,.0f MiB of index files%n",
          (System.nanoTime() - beganNanos) / 1e9, to,
          node.indexBytes() / MIB);
    }
    SearchWire.awaitDocuments(wire, INDEX, documents);
  }

  /** Also notes the document's true distances. */
  private List<String> write(int document) {
    float[] vector = SearchWire.randomVector(document, DIMENSIONS);
    for (int query = 0; query < VECTOR_QUERIES; query++) {
      float[] centre = centres.get(query);
      double sum = 0;
      for (int i = 0; i < DIMENSIONS; i++) sum += (double) (vector[i] - centre[i]) * (vector[i] - centre[i]);
      distances[query][document] = sum;
    }
    return List.of("HSET", INDEX + ":" + document, "number", Integer.toString(document), "tag", "t" + document % TAGS,
        "text",
        "a document about w" + document % WORDS, "vector", SearchWire.blob(vector));
  }

  private List<Integer> nearest(int query, IntPredicate filter) {
    return IntStream.range(0, documents).filter(filter).boxed()
        .sorted(Comparator.comparingDouble(document -> distances[query][document])).limit(NEIGHBOURS).toList();
  }

  private void expectNearest(RespWire wire, int query, String filterText, IntPredicate filter) throws IOException {
    expect(wire, nearest(query, filter), filterText + "=>[KNN " + NEIGHBOURS + " @vector $centre AS distance]",
        SearchWire.command("SORTBY distance PARAMS 2 centre", SearchWire.blob(centres.get(query))));
  }

  private void expectMatches(RespWire wire, String query, IntPredicate filter) throws IOException {
    expect(wire, IntStream.range(0, documents).filter(filter).boxed().toList(), query,
        SearchWire.command("SORTBY number LIMIT 0 10000"));
  }

  private void expect(RespWire wire, List<Integer> expected, String query, List<String> options) throws IOException {
    List<String> command = new ArrayList<>(List.of("FT.SEARCH", INDEX, query, "NOCONTENT", "DIALECT", "2"));
    command.addAll(options);
    long beganNanos = System.nanoTime();
    List<Integer> found = SearchWire.names(SearchWire.ask(wire, command)).stream().map(SearchWire::numberOf).toList();
    if (!found.equals(expected)) throw new TrialFailed(query + " finds " + found + ", not " + expected);
    out.printf(Locale.ROOT, "%,8.0f ms  %s: %d documents%n", (System.nanoTime() - beganNanos) / 1e6, query,
        found.size());
  }
}
