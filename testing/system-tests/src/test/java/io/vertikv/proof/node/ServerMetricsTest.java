package io.vertikv.proof.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.clients.RunningNode;
import io.vertikv.proof.monitoring.MonitoringFiles;
import io.vertikv.proof.run.Shape;
import io.vertikv.resp.session.stats.Stage;
import io.vertikv.store.rpc.net.TestAuthority;
import io.vertikv.store.rpc.net.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;

/** A whole node under some load, as its metrics show it. */
class ServerMetricsTest {
  private static final Path PAGE = Path.of("../../docs/reference/metrics.md");
  private static final Pattern SERIES = Pattern.compile("\\b((?:vertikv|jvm|process|system)_\\w+)(\\{[^}]*})?");
  private static final Pattern LABEL_MATCHER = Pattern.compile("(\\w+)(?:=|=~|!=)\"([^\"]*)\"");
  /** In a grouping, an annotation or a legend. */
  private static final Pattern LABEL_USE = Pattern.compile("(?:by \\(|\\$labels\\.|\\{\\{)(\\w+(?:, \\w+)*)");
  /** Prometheus adds these. */
  private static final Set<String> TARGET_LABELS = Set.of("vertikv_cluster", "namespace", "instance");
  private static final String MERGE_PAUSED = "vertikv_placement_scheduler_paused{scheduler=\"merge\"}";
  private static final int ROUNDS = 40;
  private static final int PER_ROUND = 16;

  private static RunningNode node;
  private static Scrape scrape;
  /** From sending the first byte to reading the last, as the clients saw it, times the operations that were under way. */
  private static double seenByClients;

  @BeforeAll
  @Timeout(120)
  static void work(@TempDir Path certificates) throws IOException, InterruptedException {
    TlsFiles files = new TestAuthority("ours").writeTo(certificates, true);
    node = RunningNode.start(Shape.BARE, Map.of("sync", "always", "tls.cluster", "true", "tls.cert-file",
        files.certificate().toString(), "tls.key-file", files.key().toString(), "tls.ca-cert-file",
        files.authority().orElseThrow().toString()));
    try (Jedis one = new Jedis(node.host(), node.port(), 60_000);
        Jedis two = new Jedis(node.host(), node.port(), 60_000)) {
      one.aclSetUser("limited", "max-connections=1");
      for (int round = 0; round < ROUNDS; round++) seenByClients += round(one, two, round);
      one.sendCommand(() -> "NOSUCH".getBytes(java.nio.charset.StandardCharsets.US_ASCII));
    } catch (redis.clients.jedis.exceptions.JedisDataException expected) {
      assertTrue(expected.getMessage().startsWith("ERR unknown command"), expected.getMessage());
    }
    // Those of the Java process are added after the ports are open, and those of placement after its first reports.
    do
      scrape = Scrape.of(node.adminPort());
    while (!scrape.has("vertikv_netty_heap_bytes")
        || scrape.figures().getOrDefault("vertikv_placement_regions", 0.0) == 0
        || scrape.figure("vertikv_placement_stores{state=\"serving\"}") == 0
        || scrape.figure(MERGE_PAUSED) == 1);
    // Not earlier: a new cluster starts this scheduler when its version rises.
    try (AdminPort admin = new AdminPort(node.adminPort())) {
      admin.change("schedulers/pause?name=merge");
    }
    do
      scrape = Scrape.of(node.adminPort());
    while (scrape.figure(MERGE_PAUSED) == 0);
  }

  private static double round(Jedis one, Jedis two, int round) {
    long start = System.nanoTime();
    Pipeline writes = one.pipelined();
    Pipeline reads = two.pipelined();
    for (int i = 0; i < PER_ROUND; i++) {
      writes.set("key" + i, "value" + round);
      reads.get("key" + 2 * i);
    }
    writes.sync();
    reads.sync();
    return 2 * PER_ROUND * (System.nanoTime() - start) / 1e9;
  }

  @AfterAll
  static void stop() throws IOException { node.close(); }

  @Test
  void theStagesAddUpToTheWhole() {
    double sum = 0;
    for (Stage stage : Stage.values()) sum += scrape.figure("vertikv_stage_seconds_sum{stage=\"" + name(stage) + "\"}");
    double whole = scrape.figure("vertikv_operation_seconds_sum");
    assertEquals(whole, sum, whole / 100);
    assertTrue(whole <= seenByClients, whole + " s in the server, " + seenByClients + " s as clients saw it");
    assertEquals(2 * ROUNDS * PER_ROUND, scrape.figure("vertikv_operation_seconds_count"));
  }

  @Test
  void writesPassEveryStageAndReadsThoseOfTheLogOnlyWhereTheyWait() {
    double writes = ROUNDS * PER_ROUND;
    for (Stage stage : Stage.values()) {
      double count = scrape.figure("vertikv_stage_seconds_count{stage=\"" + name(stage) + "\"}");
      assertTrue(count >= writes && count <= 2 * writes, stage + ": " + count);
      assertTrue(scrape.figure("vertikv_stage_seconds_sum{stage=\"" + name(stage) + "\"}") > 0,
          stage + " took no time");
    }
    double logWrite = scrape.figure("vertikv_stage_seconds_sum{stage=\"log_write\"}");
    assertTrue(logWrite > 0 && scrape.figure("vertikv_log_sync_seconds_count") > 0);
  }

  private static String name(Stage stage) { return stage.name().toLowerCase(Locale.ROOT); }

  @Test
  void commandsAreCountedByName() {
    assertEquals(ROUNDS * PER_ROUND, scrape.figure("vertikv_command_calls_total{command=\"set\"}"));
    assertEquals(ROUNDS * PER_ROUND, scrape.figure("vertikv_command_calls_total{command=\"get\"}"));
    assertEquals(ROUNDS * PER_ROUND, scrape.figure("vertikv_keyspace_hits_total")
        + scrape.figure("vertikv_keyspace_misses_total"));
    double executed = scrape.figure("vertikv_command_seconds_total{command=\"set\"}")
        + scrape.figure("vertikv_command_seconds_total{command=\"get\"}");
    assertEquals(executed, scrape.figure("vertikv_stage_seconds_sum{stage=\"execute\"}"), 1e-6);
    assertEquals(1, scrape.figure("vertikv_error_replies_total{code=\"ERR\"}"));
    // The alert falls back to all replies TRYAGAIN where this series is missing.
    assertEquals(0, scrape.figure("vertikv_outage_errors_total{code=\"TRYAGAIN\"}"));
    assertTrue(scrape.figure("vertikv_network_input_bytes_total") > 0);
  }

  /** Writes that wait for each other cannot share one. The figure is read once a second. */
  @Test
  @Timeout(60)
  void eachRoundOfWritesHasTakenATimestamp() {
    double given = scrape.figure("vertikv_timestamps_total");
    while (given < ROUNDS) given = Scrape.of(node.adminPort()).figure("vertikv_timestamps_total");
    // A batch takes one, and has at least one write; so does a leader's start.
    assertTrue(given <= ROUNDS * PER_ROUND + 1, given + " timestamps");
  }

  @Test
  void aSingleNodeIsAHealthyClusterOfOneStore() {
    assertEquals(1, scrape.figure("vertikv_ready"));
    assertEquals(1, scrape.figure("vertikv_store_info{store=\"1\"}"));
    assertEquals(0, scrape.figure("vertikv_placement_store_draining{store=\"1\"}"));
    assertEquals(0, scrape.figure("vertikv_placement_regions_unavailable"));
    assertEquals(0, scrape.figure("vertikv_placement_unreported_ranges"));
    assertEquals(0, scrape.figure("vertikv_placement_regions_in_state{state=\"missing-peer\"}"));
    assertEquals(0, scrape.figure("vertikv_placement_scheduler_paused{scheduler=\"replica-repair\"}"));
    assertEquals(1, scrape.figure(MERGE_PAUSED));
  }

  @Test
  void infoHasTheEnginesFiguresOnlyOnRequest() {
    assertTrue(scrape.figure("vertikv_engine_open_files_max") >= 256);
    try (Jedis redis = new Jedis(node.host(), node.port(), 60_000)) {
      String section = redis.info("rocksdb");
      assertTrue(section.matches("(?s)# RocksDB\r\n.*\nall_mem_tables:[1-9].*\nvertikv_blob_file_bytes:0\r\n.*"),
          section);
      assertFalse(redis.info().contains("# RocksDB"));
    }
  }

  @Test
  void certificatesShowTheirExpiry() {
    for (String file : List.of("cert-file", "ca-cert-file"))
      assertEquals(Instant.parse("2120-01-01T00:00:00Z").getEpochSecond(),
          scrape.figure("vertikv_certificate_expiry_timestamp_seconds{file=\"" + file + "\"}"));
  }

  /** Prometheus adds suffixes to a histogram's name; families are what is documented. */
  @Test
  void thePageListsEveryMetricOfOursWithItsMeaning() throws IOException {
    String page = Files.readString(PAGE);
    List<String> silent = new ArrayList<>();
    scrape.help().forEach((name, help) -> {
      if (name.startsWith("vertikv_") && !page.contains("`" + name + "`"))
        silent.add("| `" + name + "` | " + help + " |");
    });
    assertEquals(List.of(), silent);
    SortedSet<String> gone = new TreeSet<>();
    Matcher named = Pattern.compile("`(vertikv_[a-z0-9_]+)`").matcher(page);
    while (named.find()) if (!scrape.help().containsKey(named.group(1))) gone.add(named.group(1));
    assertEquals(new TreeSet<>(), gone);
  }

  /** An alert on a series that no node has never fires. */
  @Test
  void alertsAndDashboardsNameOnlySeriesAndLabelsThatExist() throws IOException {
    MonitoringFiles files = MonitoringFiles.ofCheckout();
    List<String> texts = new ArrayList<>(List.of(files.rules().split("- alert: ")));
    for (MonitoringFiles.BoardQuery query : files.queries()) texts.add(query.expression() + " " + query.legend());
    assertTrue(texts.size() > 100, texts.size() + " rules and queries");
    assertEquals(List.of(), texts.stream().flatMap(text -> unknownNames(text).stream()).toList());
  }

  @Test
  void aWrongNameLabelOrValueIsFound() {
    assertEquals(List.of("vertikv_raft_term{group=\"region\"}", "vertikv_missing", "the label state"),
        unknownNames("max by (group, state) (vertikv_raft_term{group=~\"data|region\"} + vertikv_missing)"));
  }

  private static List<String> unknownNames(String text) {
    List<String> unknown = new ArrayList<>();
    List<MatchResult> named = SERIES.matcher(text).results().filter(each -> !TARGET_LABELS.contains(each.group(1)))
        .toList();
    for (MatchResult series : named) {
      if (!scrape.has(series.group(1))) unknown.add(series.group(1));
      for (MatchResult matcher : LABEL_MATCHER.matcher(series.group()).results().toList()) {
        // An error code has no series before its first error.
        if (TARGET_LABELS.contains(matcher.group(1)) || matcher.group(1).equals("code")) continue;
        for (String value : matcher.group(2).split("\\|")) {
          String label = matcher.group(1) + "=\"" + value + "\"";
          if (!scrape.hasLabel(series.group(1), label)) unknown.add(series.group(1) + "{" + label + "}");
        }
      }
    }
    LABEL_USE.matcher(text).results().flatMap(use -> Stream.of(use.group(1).split(", ")))
        .filter(label -> !TARGET_LABELS.contains(label)
            && named.stream().noneMatch(series -> scrape.hasLabel(series.group(1), label + "=")))
        .forEach(label -> unknown.add("the label " + label));
    return unknown;
  }
}
