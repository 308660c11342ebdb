package io.vertikv.proof.benchmark;

import io.vertikv.proof.benchmark.CrowdClients.Size;
import io.vertikv.proof.benchmark.ModestClients.Sample;
import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.search.SearchWire;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.server.admin.NodeQuestions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Background work beside SETs: a fourth node is filled at half of the peak, and is emptied again under a crowd. All methods block. */
final class CrowdedBackground {
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final int LOOK_MILLIS = 1_000;
  private static final int KEYS_PER_DOCUMENT = 10;
  private static final int DOCUMENTS_AT_ONCE = 500;
  private static final String INDEX = "documents";

  private final Contenders servers;
  private final Contender cluster;
  private final OverloadTrial.Settings settings;
  private final PrintWriter out;
  private final int documents;

  CrowdedBackground(Contenders servers, Contender cluster, OverloadTrial.Settings settings, PrintWriter out) {
    this.servers = servers;
    this.cluster = cluster;
    this.settings = settings;
    this.out = out;
    documents = Math.ceilDiv(settings.keys(), KEYS_PER_DOCUMENT);
  }

  /** Returns false after an error reply, or if some work does not finish. */
  boolean measure(Competitor build, Shape shape) throws IOException, InterruptedException {
    new BenchmarkLoad("", settings.keys()).run(cluster, "--load-only");
    writeDocuments();
    try (AdminPort admin = servers.admin(cluster, 0)) {
      boolean filled = fill(admin, build, shape);
      return finishUnderCrowd(admin) && filled;
    }
  }

  private void writeDocuments() throws IOException {
    try (RespWire wire = cluster.login().connect(cluster.port())) {
      for (int first = 0; first < documents; first += DOCUMENTS_AT_ONCE) {
        int end = Math.min(documents, first + DOCUMENTS_AT_ONCE);
        for (int i = first; i < end; i++) wire.write(List.of("HSET", "document:" + i, "text", "the document " + i));
        wire.flush();
        for (int i = first; i < end; i++) WireReply.number(wire.read());
      }
    }
  }

  private CrowdClients clients(int connections, double perSecond) throws IOException {
    return new CrowdClients(cluster, new Size(connections, OverloadTrial.PIPELINE, perSecond),
        CrowdRequest.SET.requestsTo(cluster, settings.keys()));
  }

  private boolean fill(AdminPort admin, Competitor build, Shape shape) throws IOException, InterruptedException {
    double peak;
    try (CrowdClients few = clients(ClusterWrites.CLIENTS, CrowdClients.UNLIMITED)) {
      TimeUnit.NANOSECONDS.sleep(SustainedTurns.nanos(settings.warmUpSeconds()));
      peak = few.perSecondFor(settings.stepSeconds());
    }
    try (CrowdClients half = clients(ClusterWrites.CLIENTS, peak / 2);
        ModestClients modest = new ModestClients(cluster)) {
      TimeUnit.NANOSECONDS.sleep(SustainedTurns.nanos(2 * settings.stepSeconds()));
      double beforeMillis = ModestClients.p99Millis(modest.take(), "SET");
      servers.addNode(build, cluster, shape);
      // On a machine of its own, the new node's start would cost the others nothing.
      modest.take();
      long startNanos = System.nanoTime();
      boolean filled = Poll.until(PATIENCE, LOOK_MILLIS, () -> isFilled(admin, shape.regions()));
      List<Sample> samples = modest.take();
      double millis = ModestClients.p99Millis(samples, "SET");
      out.println();
      out.println(
          String.format(Locale.ROOT, "At %,.0f SETs a second, half of the peak, a fourth node is %s after %.0f s.",
              peak / 2, filled ? "filled" : "NOT FILLED", SustainedTurns.secondsSince(startNanos)));
      out.println(
          String.format(Locale.ROOT, "The p99 of a SET is %.0f ms before and %.0f ms meanwhile, %.1f times as much.",
              beforeMillis, millis, millis / beforeMillis));
      return hasNoErrors(half) && filled;
    }
  }

  /** An equal share is three quarters of the regions. */
  private static boolean isFilled(AdminPort admin, int regions) throws IOException, InterruptedException {
    return fourthStore(admin).filter(store -> 3 * store.getLong("regions") >= 2L * regions).isPresent();
  }

  /** Empty also while placement does not answer. */
  private static Optional<JsonObject> fourthStore(AdminPort admin) throws IOException, InterruptedException {
    List<JsonObject> stores = NodeQuestions.objects(new JsonObject(admin.page("/placement/stores")), "stores");
    if (stores.size() <= ClusterWrites.NODES) return Optional.empty();
    return stores.stream().max(Comparator.comparing(store -> store.getLong("store")));
  }

  private boolean finishUnderCrowd(AdminPort admin) throws IOException, InterruptedException {
    long store = fourthStore(admin).orElseThrow(() -> new TrialFailed("no fourth store is known")).getLong("store");
    try (CrowdClients crowd = clients(settings.connections(), CrowdClients.UNLIMITED)) {
      double perSecond = crowd.perSecondFor(settings.stepSeconds());
      long startNanos = System.nanoTime();
      long servedBefore = crowd.served();
      Map<String, Poll.Condition<IOException>> unfinished = start(admin, store);
      out.println(String.format(Locale.ROOT, "Under a crowd that gets %,.0f SETs a second:", perSecond));
      Poll.until(PATIENCE, LOOK_MILLIS, () -> {
        for (String work : List.copyOf(unfinished.keySet())) {
          if (!unfinished.get(work).holds()) continue;
          unfinished.remove(work);
          out.println(String.format(Locale.ROOT, "  " + work + " has finished after %.0f s",
              SustainedTurns.secondsSince(startNanos)));
        }
        return unfinished.isEmpty();
      });
      for (String work : unfinished.keySet()) out.println("  " + work + " has NOT FINISHED");
      out.println(String.format(Locale.ROOT, "Meanwhile the crowd had %.2f of its rate.",
          (crowd.served() - servedBefore) / SustainedTurns.secondsSince(startNanos) / perSecond));
      return hasNoErrors(crowd) && unfinished.isEmpty();
    }
  }

  /** Returns what tells the end of each piece of work, by its name. */
  private Map<String, Poll.Condition<IOException>> start(AdminPort admin, long store)
      throws IOException, InterruptedException {
    Map<String, Poll.Condition<IOException>> ends = new LinkedHashMap<>();
    String job = WireReply.text(cluster.ask("JOB", "BACKUP", servers.newFolder().toAbsolutePath().toString()));
    ends.put("a backup", () -> hasSucceeded(job));
    cluster.ask("FT.CREATE", INDEX, "PREFIX", "1", "document:", "SCHEMA", "text", "TEXT");
    ends.put("an index build", this::isIndexed);
    admin.change("stores/remove?store=" + store);
    ends.put("the transfer of the fourth node's replicas",
        () -> fourthStore(admin).filter(row -> row.getLong("regions") == 0).isPresent());
    return ends;
  }

  private boolean hasSucceeded(String id) throws IOException {
    JsonObject job = new JsonArray(WireReply.text(cluster.ask("JOB", "LIST", id))).getJsonObject(0);
    if (job.getBoolean("active")) return false;
    if (!job.getString("state").equals("succeeded")) throw new TrialFailed("the backup has ended so: " + job);
    return true;
  }

  private boolean isIndexed() throws IOException {
    try (RespWire wire = cluster.login().connect(cluster.port())) {
      WireReply info = wire.ask("FT.INFO", INDEX);
      return !SearchWire.isRefusal(info) && WireReply.number(SearchWire.field(info, "indexing")) == 0
          && WireReply.number(SearchWire.field(info, "num_docs")) == documents;
    }
  }

  private boolean hasNoErrors(CrowdClients clients) {
    Map<String, Long> errors = clients.takeErrors();
    errors.forEach((text, count) -> out.println(count + " times: " + text));
    return errors.isEmpty();
  }
}
