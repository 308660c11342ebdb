package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.search.ParallelClients;
import io.vertikv.proof.search.SearchWire;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** Inserts and queries of vectors, beside Redis' vector set. Where Redis has an option for its threads, it gets the faster choice. */
final class VectorBench {
  static final double RECALL_MIN = 0.95;
  private static final int CLIENTS = 8;
  private static final int EFFORT_MAX = 1_000;
  /** The warm-up inserts this part of the images into a collection that is then dropped. */
  private static final int WARM_UP_PART = 10;

  /** @param indexed until a query has seen all vectors. @param settledNanos until the server was idle as well */
  private record Inserted(Figure indexed, long settledNanos, long cpuNanos) {}

  private record Tuned(VectorCollection collection, int effort) {}

  private final FashionImages images;
  private final TimedTurns turns;
  private final RatioReport report;

  VectorBench(FashionImages images, TimedTurns turns, RatioReport report) {
    this.images = images;
    this.turns = turns;
    this.report = report;
  }

  void measure(List<VectorCollection> ours, VectorCollection redis) throws IOException, InterruptedException {
    List<VectorCollection> all = new ArrayList<>(ours);
    for (VectorCollection each : ours) warmUpInserts(each);
    VectorCollection threaded = redis.withInsertFlag("CAS");
    all.add(warmUpInserts(threaded) > warmUpInserts(redis) ? threaded : redis);
    inserts(all);
    queries(all);
  }

  /** Returns the inserts a second. */
  private double warmUpInserts(VectorCollection collection) throws IOException, InterruptedException {
    VectorCollection other = collection.named("warm-up");
    other.create();
    double rate = insert(other, 0, images.count() / WARM_UP_PART).indexed.value();
    other.drop();
    TimedTurns.awaitIdle(other.server());
    return rate;
  }

  /** Each round adds an equal part of the images to every collection. The last collection is Redis'. */
  private void inserts(List<VectorCollection> all) throws IOException, InterruptedException {
    Map<VectorCollection, List<Inserted>> parts = new LinkedHashMap<>();
    for (VectorCollection each : all) each.create();
    for (int round = 0; round < turns.rounds(); round++) {
      for (VectorCollection each : all) {
        Inserted part = insert(each, images.count() * round / turns.rounds(),
            images.count() * (round + 1) / turns.rounds());
        parts.computeIfAbsent(each, _ -> new ArrayList<>()).add(part);
        report.progress(each.insertTitle(), part.indexed);
      }
    }
    Function<VectorCollection, Figure> median = each -> TimedTurns
        .median(parts.get(each).stream().map(Inserted::indexed).toList());
    Function<VectorCollection, Figure> whole = each -> TimedTurns.figure(each.server(), images.count(),
        parts.get(each).stream().mapToLong(Inserted::settledNanos).sum(),
        parts.get(each).stream().mapToLong(Inserted::cpuNanos).sum());
    VectorCollection redis = all.getLast();
    for (VectorCollection each : all.subList(0, all.size() - 1)) {
      // A query compares the vectors that a graph still lacks, so its answer does not show that the work is done.
      report.judge("inserts a second by " + each.insertTitle(), RatioReport.INSERTS, whole.apply(each),
          whole.apply(redis));
      report.show("  only until a query finds them", median.apply(each), median.apply(redis));
    }
  }

  private Inserted insert(VectorCollection collection, int from, int to) throws IOException, InterruptedException {
    Contender server = collection.server();
    long cpuBefore = server.cpuNanos();
    long beganNanos = System.nanoTime();
    new ParallelClients(server.port(), server.login(), CLIENTS).send(from, to,
        image -> collection.insert(image, images.stored(image)));
    collection.awaitAll(to, images.stored(from));
    long indexedNanos = System.nanoTime() - beganNanos;
    long lateNanos = TimedTurns.awaitLateWork(server);
    long cpuNanos = server.cpuNanos() - cpuBefore;
    return new Inserted(TimedTurns.figure(server, to - from, indexedNanos, cpuNanos), indexedNanos + lateNanos,
        cpuNanos);
  }

  private void queries(List<VectorCollection> all) throws IOException, InterruptedException {
    List<Tuned> tuned = new ArrayList<>();
    for (VectorCollection each : all) tuned.add(new Tuned(each, lowestEffort(each)));
    List<Tuned> ours = List.copyOf(tuned.subList(0, tuned.size() - 1));
    for (Tuned each : ours) query(each, turns.warmUpSeconds());
    Tuned threaded = tuned.getLast();
    Tuned inline = new Tuned(threaded.collection.withQueryFlag("NOTHREAD"), threaded.effort);
    tuned.add(inline);
    Map<Tuned, List<Figure>> figures = new LinkedHashMap<>();
    for (int round = 0; round < turns.rounds(); round++) {
      for (Tuned each : tuned) {
        Figure figure = query(each, turns.seconds());
        figures.computeIfAbsent(each, _ -> new ArrayList<>()).add(figure);
        report.progress(each.collection.queryTitle(), figure);
      }
    }
    Figure usual = TimedTurns.median(figures.get(threaded));
    Figure unthreaded = TimedTurns.median(figures.get(inline));
    for (Tuned each : ours) {
      Figure figure = TimedTurns.median(figures.get(each));
      report.judge("queries a second by " + each.collection.queryTitle(), RatioReport.QUERIES, figure,
          unthreaded.value() > usual.value() ? unthreaded : usual);
      report.show("  beside Redis' VSIM with NOTHREAD", figure, unthreaded);
      report.show("  beside Redis' VSIM as it is by default", figure, usual);
    }
  }

  private Figure query(Tuned tuned, double seconds) throws InterruptedException {
    List<List<String>> commands = images.queries().stream().map(vector -> tuned.collection.query(vector, tuned.effort))
        .toList();
    Figure figure = TimedTurns.rate(tuned.collection.server(), CLIENTS, seconds, (wire, number) -> {
      int found = SearchWire.names(SearchWire.ask(wire, commands.get(number % commands.size()))).size();
      if (found != FashionImages.NEIGHBOURS) throw new TrialFailed("a query has found " + found + " neighbours");
    });
    TimedTurns.awaitIdle(tuned.collection.server());
    return figure;
  }

  /** Doubles the effort until the recall suffices, and then bisects. */
  private int lowestEffort(VectorCollection collection) throws IOException {
    int tooLow = FashionImages.NEIGHBOURS - 1;
    int enough = FashionImages.NEIGHBOURS;
    for (double recall = recall(collection, enough); recall < RECALL_MIN; recall = recall(collection, enough)) {
      if (enough > EFFORT_MAX)
        throw new TrialFailed(
            String.format(Locale.ROOT, "%s of %s has a recall of only %.3f with the effort %d; try --no-quantization",
                collection.queryTitle(), collection.server().name(), recall, enough));
      tooLow = enough;
      enough *= 2;
    }
    while (enough - tooLow > 1) {
      int middle = (enough + tooLow) / 2;
      if (recall(collection, middle) < RECALL_MIN) tooLow = middle;
      else enough = middle;
    }
    report.note(String.format(Locale.ROOT, "%s, %s and %s: recall %.3f with the effort %d", collection.server().name(),
        collection.insertTitle(), collection.queryTitle(), recall(collection, enough), enough));
    return enough;
  }

  private double recall(VectorCollection collection, int effort) throws IOException {
    double sum = 0;
    try (RespWire wire = collection.server().login().connect(collection.server().port())) {
      for (int i = 0; i < images.queries().size(); i++)
        sum += images.recall(i,
            SearchWire.names(SearchWire.ask(wire, collection.query(images.queries().get(i), effort))));
    }
    return sum / images.queries().size();
  }
}
