package io.vertikv.proof.benchmark;

import io.vertikv.proof.benchmark.BenchmarkTable.Unit;
import io.vertikv.proof.benchmark.Competitor.Kind;
import io.vertikv.proof.benchmark.ProductionRun.Case;
import io.vertikv.proof.chaos.KeyLeaders;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The round trips between nodes that a lone client's writes take, on three nodes with delayed links. */
final class ClusterRoundTrips {
  private static final int ROUND_TRIP_MILLIS = 100;
  private static final String SECTION = "Round trips of a lone client; three nodes with " + ROUND_TRIP_MILLIS
      + " ms between them";
  private static final int SAMPLES_PER_ROUND = 5;
  private static final int SQL_TIMEOUT_SECONDS = 60;

  private final ProductionRun run;
  private final Shape shape;
  private final LoneClient client;
  /** Makes each sample's keys new, so that no sample waits for the locks of an earlier one. */
  private int keysUsed;

  ClusterRoundTrips(ProductionRun run) {
    this.run = run;
    shape = run.settings().clusterShape();
    client = new LoneClient(ROUND_TRIP_MILLIS, SAMPLES_PER_ROUND * run.settings().rounds());
  }

  void measure() throws IOException, InterruptedException {
    run.measureEach(run.competitors(Kind.THIS_BUILD, Kind.OTHER_BUILD), this::cluster);
    run.report();
  }

  private void cluster(Competitor build) throws IOException, InterruptedException {
    try (ChaosCluster cluster = ChaosCluster.of(shape, ClusterWrites.NODES, Main.class, run.servers().newFolder(),
        List.of("--sync", "always"))) {
      cluster.links().latencyOfAll(ROUND_TRIP_MILLIS / 2);
      List<Integer> sqlPorts = cluster.serveSql();
      for (ChaosNode node : cluster.nodes()) node.runCommand(build.program());
      cluster.startFounders(build.clusterVersion());
      try (LeaderWatch leaders = new LeaderWatch(cluster.node(0).admin())) {
        LeaderCounts usual = leaders.awaitSettled();
        ChaosNode leading = cluster.nodes().stream().filter(node -> node.storeId() == usual.centralStore()).findFirst()
            .orElseThrow();
        ChaosNode other = cluster.node((leading.index() + 1) % ClusterWrites.NODES);
        List<String> tags = tagsLedBy(leading, keyLeaders(cluster));
        commands(build, " at the leading node", leading, tags);
        commands(build, " at another node", other, tags);
        updates(build, sqlPorts.get(leading.index()), sqlPorts.get(other.index()));
        leaders.forceSpread();
        LeaderCounts spread = leaders.awaitSettled();
        spreadScripts(build, cluster);
        run.note("%s, round trips: %s, then %s (%s)".formatted(build.name(), usual, spread, LeaderWatch.LEGEND));
      }
    }
  }

  /** @param tags of regions that the leading node leads */
  private void commands(Competitor build, String where, ChaosNode at, List<String> tags) throws IOException {
    String first = tags.getFirst();
    String second = tags.getLast();
    put(build, "SET" + where, roundTrips(client, at, first, second, (key, _) -> List.of("SET\t" + key + "\tv")));
    put(build, "script on two keys" + where, roundTrips(client, at, first, second, LoneClient::script));
    put(build, "MULTI of two SETs" + where, roundTrips(client, at, first, second,
        (one, two) -> List.of("MULTI", "SET\t" + one + "\tv", "SET\t" + two + "\tv", "EXEC")));
  }

  /** The count depends on the client's node and on the two leaders, so each of the nine combinations is measured. */
  private void spreadScripts(Competitor build, ChaosCluster cluster) throws IOException, InterruptedException {
    KeyLeaders leaders = keyLeaders(cluster);
    List<String> tags = cluster.nodes().stream().map(node -> tagsLedBy(node, leaders).getFirst()).toList();
    LoneClient brief = new LoneClient(ROUND_TRIP_MILLIS, SAMPLES_PER_ROUND);
    DoubleSummaryStatistics all = new DoubleSummaryStatistics();
    for (ChaosNode at : cluster.nodes()) {
      for (int i = 0; i < tags.size(); i++)
        all.accept(roundTrips(brief, at, tags.get(i), tags.get((i + 1) % tags.size()), LoneClient::script));
    }
    put(build, "script on keys of two spread leaders: mean", all.getAverage());
    put(build, "script on keys of two spread leaders: most", all.getMax());
  }

  /** @param pipeline gets a new key for each of the two tags */
  private double roundTrips(LoneClient lone, ChaosNode at, String firstTag, String secondTag,
      BiFunction<String, String, List<String>> pipeline) throws IOException {
    try (RespWire wire = at.connect()) {
      return lone.roundTrips(_ -> LoneClient.send(wire, pipeline.apply(newKey(firstTag), newKey(secondTag))));
    }
  }

  private String newKey(String tag) { return "{" + tag + "}" + keysUsed++; }

  private void updates(Competitor build, int leadingPort, int otherPort) {
    try (Connection leading = connect(leadingPort); Connection other = connect(otherPort)) {
      try (Statement sql = leading.createStatement()) {
        sql.execute("CREATE TABLE counters (id integer PRIMARY KEY, n integer NOT NULL)");
        sql.execute(IntStream.range(0, 2 * client.samples()).mapToObj(id -> "(" + id + ", 0)")
            .collect(Collectors.joining(", ", "INSERT INTO counters VALUES ", "")));
      }
      put(build, "SQL UPDATE by key at the leading node", updateRoundTrips(leading, 0));
      put(build, "SQL UPDATE by key at another node", updateRoundTrips(other, client.samples()));
    } catch (SQLException failed) {
      throw new TrialFailed("a SQL statement has failed: " + failed.getMessage(), failed);
    }
  }

  private double updateRoundTrips(Connection connection, int firstId) throws SQLException {
    try (PreparedStatement update = connection.prepareStatement("UPDATE counters SET n = n + 1 WHERE id = ?")) {
      return client.roundTrips(number -> {
        update.setInt(1, firstId + number);
        if (update.executeUpdate() != 1) throw new TrialFailed("UPDATE has not found the row " + (firstId + number));
      });
    }
  }

  private Connection connect(int port) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + port + "/vertikv?socketTimeout=" + SQL_TIMEOUT_SECONDS, shape.login().user(),
        shape.login().password());
  }

  private KeyLeaders keyLeaders(ChaosCluster cluster) throws InterruptedException {
    return KeyLeaders.of(cluster.nodes(), shape.regions())
        .orElseThrow(() -> new TrialFailed("placement does not know the leaders of all regions"));
  }

  /** One hash tag for each region that the node leads. */
  private static List<String> tagsLedBy(ChaosNode node, KeyLeaders leaders) {
    return leaders.byKey().keySet().stream().filter(key -> leaders.of(key).index() == node.index()).toList();
  }

  private void put(Competitor build, String title, double roundTrips) {
    run.put(new Case(SECTION, title, Unit.ROUND_TRIPS), new Figure(build.name(), roundTrips, Double.NaN));
  }
}
