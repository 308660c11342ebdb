package io.vertikv.proof.benchmark;

import io.vertikv.proof.benchmark.BenchmarkParts.Part;
import io.vertikv.proof.benchmark.BenchmarkTable.Column;
import io.vertikv.proof.benchmark.BenchmarkTable.Row;
import io.vertikv.proof.benchmark.Competitor.Kind;
import io.vertikv.proof.run.Executables;
import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.trial.TrialCommand;
import io.vertikv.server.node.ProductVersion;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vertikv trial compare}, and the scripts bin/compare-* that call it. */
@Command(name = "compare", header = "Measure this build beside Valkey, Redis and Kvrocks, or beside another build.",
    description = "Starts all servers on temporary data, loads them in turns, and prints a table of medians. "
        + "Takes about 10 minutes. docs/reference/performance.md explains the method.",
    footer = {"", "Parts with one node: plain, latency, pipelined, sync, import, large, idle.",
        "  Only if named: pubsub, queues, scripts, lua, types, users, hotkey, observed, tests, keys,",
        "    collections, splitting, lone, production.",
        "Parts with three nodes: set, regions.",
        "  Only if named: get, pubsub, queues, exec, production, writes, leaders.", "",
        "The pieces of production can be named alone:",
        "  commands      one node: GET, SET and transactions, and with a backup's lease",
        "  percentile    one node: p99 of SET at half of the peak",
        "  recovery      one node: the time from a start to serving, after kill -9",
        "  warming       three new nodes: the time until ready, and the rate in steps",
        "  transactions  three nodes: beside one peer, and a peer with two replicas",
        "  rolling       three nodes: a rolling restart under half of the peak", "",
        "So can those of writes, each on new nodes in the production shape:",
        "  sixteen       SET and three transactions, and the CPU of the busiest node",
        "  spread        the same with leaders that are made to spread",
        "  thousand      the same with 1,000 regions",
        "  trips         the round trips of a lone client's writes over delayed links",
        "  failover      the gap after kill -9 of the leading node", "",
        "And those of leaders, which fail unless this build's leaders:",
        "  busy          spread while the loops are busy, and gather afterwards",
        "  cache         spread while the data outgrows the row cache",
        "  steady        do not move back and forth under steady loads",
        "  fourth        are shared with a fourth node", "",
        "Exit codes: 0 all was measured; 1 a part failed; 2 command line refused."})
public final class BenchmarkCommand extends TrialCommand {
  private static final String WORDS = "[ ,]+";
  private static final String PAGE = "reference/performance.md";
  private static final String CHART = "reference/performance.svg";
  private static final int PAIRS_MIN = 5;
  private static final int FIRST_PORT_MAX = 65_000;

  @Parameters(arity = "0..1", paramLabel = "OTHER",
      description = "The bin/vertikv of another checkout or distribution. It replaces the peers, and the default part is tests.")
  private Path other;
  @Option(names = "--with-peers", description = "Keep the peers beside OTHER, which then gets a column of its own.")
  private boolean withPeers;
  @Option(names = "--peer", paramLabel = "PROGRAM",
      description = "A Redis, Valkey or Kvrocks server; may be repeated. Default: the newest Redis, the newest Valkey and "
          + "the first Kvrocks on the PATH. Only the part production with one node measures Kvrocks.")
  private List<Path> peers = List.of();
  @Option(names = "--only", paramLabel = "PART", split = WORDS, splitSynopsisLabel = ",",
      description = "Only these parts.")
  private List<String> only = List.of();
  @Option(names = "--nodes", paramLabel = "N", description = "Only parts with so many nodes: 1 or 3.")
  private Integer nodes;
  @Option(names = "--quick", description = "Small defaults, to check that everything runs. The figures mean nothing.")
  private boolean quick;
  @Option(names = "--write", paramLabel = "FOLDER",
      description = "Replace the run's table in " + PAGE
          + " in this folder, usually docs. The part production also replaces "
          + CHART + ".")
  private Path docs;
  @Option(names = "--json", paramLabel = "FILE", description = "Write every turn to this file.")
  private Path json;
  @Option(names = "--rounds", paramLabel = "N",
      description = "Turns of each server in a case. Default: 3; with OTHER 9, unless production or writes is "
          + "measured. In lone, sixteen, spread and thousand the default is at least 5.")
  private Integer rounds;
  @Option(names = "--seconds", paramLabel = "S",
      description = "Average length of a turn. Default: 1; 1.5 if production or writes is measured.")
  private Double seconds;
  @Option(names = "--warm-up", paramLabel = "S",
      description = "Seconds of a case's load before its turns; in production, a peer's whole warm-up. Default: 3.")
  private Double warmUp;
  @Option(names = "--prepare", paramLabel = "S",
      description = "Seconds of load on a new cluster; a single node gets a sixth. "
          + "In production and writes, a build's whole warm-up is twice as long. "
          + "In writes, it includes half of the turns. "
          + "In leaders, spread-after-millis is a third. Default: 30.")
  private Double prepare;
  @Option(names = "--steps", paramLabel = "N", defaultValue = "7",
      description = "Steps of the piece warming, each a third of the warm-up. The last gives the final rate. "
          + "Default: ${DEFAULT-VALUE}.")
  private int steps;
  @Option(names = "--without-lease", description = "The clusters of writes and leaders have no backup's lease.")
  private boolean withoutLease;
  @Option(names = "--keys", paramLabel = "N", description = "Size of the key space. Default: 1000000.")
  private Integer keys;
  @Option(names = "--large-keys", paramLabel = "N", description = "Keys in the part large. Default: 2000000.")
  private Integer largeKeys;
  @Option(names = "--import-keys", paramLabel = "N", description = "Keys in the part import. Default: 10000000.")
  private Integer importKeys;
  @Option(names = "--connections", paramLabel = "N",
      description = "In the part idle, also measure so many idle connections.")
  private int connections;
  @Option(names = "--clients", paramLabel = "N", split = WORDS, splitSynopsisLabel = ",", defaultValue = "1,256",
      description = "Clients in the part set. Default: ${DEFAULT-VALUE}.")
  private List<Integer> clients;
  @Option(names = "--tests", paramLabel = "TEST", split = WORDS, splitSynopsisLabel = ",",
      defaultValue = "get,set,hset",
      description = "The tests of `vertikv bench` in the part tests. Default: ${DEFAULT-VALUE}.")
  private List<String> tests;
  @Option(names = "--pipelines", paramLabel = "N", split = WORDS, splitSynopsisLabel = ",", defaultValue = "1,16",
      description = "Their pipeline depths. Default: ${DEFAULT-VALUE}.")
  private List<Integer> pipelines;
  @Option(names = "--sync", paramLabel = "MODE", defaultValue = "never",
      description = "Their setting sync. Default: ${DEFAULT-VALUE}.")
  private String sync;
  @Option(names = "--port", paramLabel = "N", description = "Use consecutive ports from N on. Default: free ports.")
  private int port;
  @Option(names = "--large", hidden = true, description = "Add the part large, for bin/compare-redis.")
  private boolean large;
  @Option(names = "--builds", hidden = true, description = "Require OTHER, for bin/compare-builds.")
  private boolean builds;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    List<Part> parts = parts();
    List<Part> sustained = parts.stream().filter(Part::isSustained).toList();
    BenchmarkSettings settings = settings(!sustained.isEmpty());
    List<Competitor> competitors = competitors(sustained.stream().anyMatch(part -> part.nodes() == 1));
    Optional<Path> client = redisBenchmark(competitors);
    if (docs != null) checkWriting(competitors, client);
    BenchmarkTurns turns = new BenchmarkTurns(settings, client);
    String preface = preface(settings, competitors, client)
        + (parts.stream().anyMatch(Part::isPaired) ? pairsNote(settings) : "");
    BenchmarkTable table = new BenchmarkTable(out, preface, columns(competitors));
    boolean measured = ScratchFolder.use("vertikv-compare", out, folder -> {
      Contenders servers = new Contenders(folder, port, connections);
      BenchmarkParts run = new BenchmarkParts(settings, competitors, servers, turns, table, out);
      return servers.stoppingAfter(() -> measure(parts, run, out));
    });
    if (json != null)
      Files.writeString(json,
          new JsonObject().put("date", Instant.now().toString()).put("vertikv", ProductVersion.number())
              .put("rounds", settings.rounds()).put("seconds", settings.turnSeconds()).put("keys", settings.keys())
              .put("turns", turns.log()).encodePrettily());
    if (docs != null && measured) write(table, competitors);
    else if (docs != null) out.println("nothing was written to " + docs);
    return measured;
  }

  /** A part that fails is reported, and the others still run. */
  private static boolean measure(List<Part> parts, BenchmarkParts run, PrintWriter out)
      throws IOException, InterruptedException {
    boolean measured = true;
    try {
      for (Part part : parts) {
        try {
          part.cases().measure(run);
        } catch (TrialFailed | IOException failed) {
          out.println("the part " + part.name() + " failed: " + failed.getMessage());
          measured = false;
          run.stopServers();
        }
      }
    } finally {
      run.stopServers();
    }
    return measured;
  }

  private BenchmarkSettings settings(boolean isSustained) {
    checkAtLeast("--rounds", rounds, 1);
    check(seconds == null || seconds > 0, "--seconds = " + seconds + ": must be above 0");
    check(warmUp == null || warmUp >= 0, "--warm-up = " + warmUp + ": must be at least 0");
    check(prepare == null || prepare >= 0, "--prepare = " + prepare + ": must be at least 0");
    checkAtLeast("--steps", steps, ProductionCluster.WARM_UP_STEPS + 1);
    checkAtLeast("--keys", keys, 1);
    checkAtLeast("--large-keys", largeKeys, 1);
    checkAtLeast("--import-keys", importKeys, 1);
    checkAtLeast("--connections", connections, 0);
    for (int count : clients) checkAtLeast("--clients", count, 1);
    for (int depth : pipelines) checkAtLeast("--pipelines", depth, 1);
    checkRange("--port", port, 0, FIRST_PORT_MAX);
    checkSync(sync);
    int usualRounds = other == null || isSustained ? 3 : 9;
    return new BenchmarkSettings(choose(rounds, usualRounds, 1), choose(rounds, Math.max(PAIRS_MIN, usualRounds), 1),
        choose(seconds, isSustained ? 1.5 : 1.0, 0.1),
        choose(warmUp, 3.0, 0.1),
        choose(prepare, 30.0, 0.5), choose(keys, 1_000_000, 10_000), choose(largeKeys, 2_000_000, 50_000),
        choose(importKeys, 10_000_000, 50_000), connections, clients, tests, pipelines, sync, steps, only,
        withoutLease ? Shape.PRODUCTION.withoutLease() : Shape.PRODUCTION);
  }

  private <T> T choose(T given, T usual, T small) { return Objects.requireNonNullElse(given, quick ? small : usual); }

  private List<Part> parts() {
    check(nodes == null || nodes == 1 || nodes == 3, "--nodes = " + nodes + ": must be 1 or 3");
    List<Part> possible = BenchmarkParts.ALL.stream().filter(part -> nodes == null || part.nodes() == nodes).toList();
    List<String> names = possible.stream().flatMap(Part::names).distinct().toList();
    List<String> wanted = only.isEmpty() && other != null && names.contains("tests") ? List.of("tests") : only;
    for (String name : wanted)
      check(names.contains(name), "--only = " + name + ": must be one of " + String.join(", ", names));
    return possible.stream()
        .filter(part -> (wanted.isEmpty() ? part.byDefault() : part.names().anyMatch(wanted::contains))
            || large && part.name().equals("large"))
        .toList();
  }

  private List<Competitor> competitors(boolean withKvrocks) throws IOException, InterruptedException {
    check(other != null || !builds, "OTHER is missing: the bin/vertikv of the build to compare with");
    List<Competitor> all = new ArrayList<>(List.of(Competitor.thisBuild()));
    try {
      if (other != null) all.add(Competitor.otherBuild(other));
      if (peers.isEmpty() && (other == null || withPeers)) all.addAll(Competitor.peersIn(Executables.searchPath()));
      for (Path peer : peers) all.add(Competitor.peer(peer));
    } catch (TrialFailed | IOException unusable) {
      check(false, unusable.getMessage());
    }
    if (!withKvrocks) all.removeIf(each -> each.kind() == Kind.KVROCKS);
    return all;
  }

  private static boolean hasRedis(List<Competitor> competitors) {
    return competitors.stream().anyMatch(each -> each.kind() == Kind.REDIS);
  }

  /** Another build is the baseline only if no Redis or Valkey runs. The manual has no figures of other builds. */
  private static List<Column> columns(List<Competitor> competitors) {
    return competitors.stream()
        .filter(each -> each.kind() == Kind.KVROCKS || each.kind() == Kind.OTHER_BUILD && hasRedis(competitors))
        .map(each -> new Column(each.name(), each.isPeer())).toList();
  }

  /** The one that came with a peer, or the first on the PATH. */
  private static Optional<Path> redisBenchmark(List<Competitor> competitors) {
    List<Path> folders = new ArrayList<>();
    for (Competitor each : competitors)
      if (each.isPeer()) folders.add(Path.of(each.program().getFirst()).resolveSibling(""));
    folders.addAll(Executables.searchPath());
    return Executables.find(folders, "redis-benchmark", "valkey-benchmark").stream().findFirst()
        .map(Path::toAbsolutePath);
  }

  private void checkWriting(List<Competitor> competitors, Optional<Path> client) throws IOException {
    check((only.isEmpty() && other == null || isOfProduction()) && nodes == null,
        "--write needs a whole run without OTHER, or --only production or production,collections; and no --nodes");
    Path page = docs.resolve(PAGE);
    check(Files.isRegularFile(page) && place().isIn(Files.readString(page)),
        "--write = " + docs + ": " + PAGE + " must be there, with " + place().begin() + " and " + place().end());
    check(hasRedis(competitors) && client.isPresent(),
        "--write needs redis-benchmark, and Redis or Valkey; see --peer and --with-peers");
  }

  private boolean isOfProduction() {
    return only.contains(BenchmarkParts.PRODUCTION)
        && Set.of(BenchmarkParts.PRODUCTION, BenchmarkParts.COLLECTIONS).containsAll(only);
  }

  private BenchmarkTable.Place place() {
    return isOfProduction() ? BenchmarkTable.Place.PRODUCTION : BenchmarkTable.Place.WHOLE;
  }

  private static String preface(BenchmarkSettings settings, List<Competitor> competitors, Optional<Path> client)
      throws IOException, InterruptedException {
    String others = competitors.stream().skip(1).filter(each -> each.isPeer() || !hasRedis(competitors))
        .map(Competitor::name).collect(Collectors.joining(", "))
        .replaceFirst(", ([^,]*)$", " and $1");
    return String.format(Locale.ROOT,
        "VertiKV %s beside %s, on %d processors, with %s and %,d keys. Turns: %d of about %s s.",
        ProductVersion.number(),
        others.isEmpty() ? "nothing (no redis-server or valkey-server is on the PATH)" : others,
        Runtime.getRuntime().availableProcessors(), client.isEmpty()
            ? "vertikv bench (no redis-benchmark is on the PATH)"
            : Executables.output(List.of(client.get().toString(), "--version")).replaceFirst(" \\(.*", ""),
        settings.keys(), settings.rounds(), settings.turnSeconds());
  }

  private static String pairsNote(BenchmarkSettings settings) {
    return " A ratio with a range is the median of " + settings.pairs() + " pairs of turns.";
  }

  private void write(BenchmarkTable table, List<Competitor> competitors) throws IOException {
    List<String> names = competitors.stream().map(Competitor::name).toList();
    List<Row> besidePeers = table.rows().stream().filter(row -> row.unit() == BenchmarkTable.Unit.PER_SECOND
        && row.baseline().map(Figure::name).filter(names::contains).isPresent()).toList();
    Files.writeString(docs.resolve(PAGE), table.into(Files.readString(docs.resolve(PAGE)), place()));
    if (isOfProduction()) Files.writeString(docs.resolve(CHART), BenchmarkChart.of(besidePeers));
  }
}
