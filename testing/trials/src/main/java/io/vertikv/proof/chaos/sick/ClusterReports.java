package io.vertikv.proof.chaos.sick;

import io.vertikv.proof.chaos.PlacementView;
import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.store.health.StoreCondition;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** What the nodes tell an operator. Each method blocks, and throws IOException if a node does not answer. Thread-safe. */
final class ClusterReports implements AutoCloseable {
  private static final Pattern CONDITION = Pattern
      .compile("^vertikv_store_condition\\{condition=\"([^\"]+)\",?} 1", Pattern.MULTILINE);
  private static final int ANSWER_MILLIS = 10_000;

  /** A Raft group as one of its replicas sees it. @param leaderStore 0: none is known */
  record Group(long id, boolean placement, long leaderStore, long term) {}

  private final ChaosCluster cluster;
  private final List<AdminPort> admins;
  private final List<Long> stores;
  private final AtomicLong tickets = new AtomicLong();

  ClusterReports(ChaosCluster cluster) {
    this.cluster = cluster;
    stores = cluster.nodes().stream().map(ChaosNode::storeId).toList();
    admins = cluster.nodes().stream().map(ChaosNode::admin).toList();
  }

  long store(ChaosNode node) { return stores.get(node.index()); }

  AdminPort admin(ChaosNode node) { return admins.get(node.index()); }

  /** The labels of the conditions whose metric is 1. */
  List<String> conditions(ChaosNode node) throws IOException, InterruptedException {
    return CONDITION.matcher(admin(node).page("/metrics")).results().map(found -> found.group(1)).toList();
  }

  /** How many conditions have begun at the node since its start. */
  long conditionsBegun(ChaosNode node) throws IOException, InterruptedException {
    List<String> counters = admin(node).page("/metrics").lines()
        .filter(line -> line.startsWith("vertikv_store_conditions_total{")).toList();
    if (counters.isEmpty()) throw new ChaosFailed(node.name() + " does not count its conditions");
    return counters.stream().mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ')))).sum();
  }

  /** The checks of /readyz that fail; none if the node is ready. */
  List<String> failedChecks(ChaosNode node) throws IOException, InterruptedException {
    return admin(node).page("/readyz").lines().filter(line -> line.startsWith("[-]")).toList();
  }

  /** The sentences of the console's verdict at {@code asked} that say that this node has the condition. */
  List<String> findings(ChaosNode asked, ChaosNode about, StoreCondition condition)
      throws IOException, InterruptedException {
    return rows(asked, "/console/api/overview", "findings").stream()
        .filter(finding -> finding.getString("id").equals(condition.label()) && finding.getJsonArray("stores").stream()
            .anyMatch(store -> ((Number) store).longValue() == store(about)))
        .map(finding -> finding.getString("text")).toList();
  }

  /** The groups of which these nodes have replicas, each as the best informed replica sees it. */
  Collection<Group> groups(List<ChaosNode> asked) throws IOException, InterruptedException {
    Map<Long, Group> groups = new TreeMap<>();
    Comparator<Group> informed = Comparator.comparingLong(Group::term).thenComparingLong(Group::leaderStore);
    for (ChaosNode node : asked) {
      for (JsonObject row : rows(node, "/cluster", "groups")) {
        Group seen = new Group(row.getLong("group"), row.getString("name").equals("placement"),
            row.getLong("leaderStore"), row.getLong("term"));
        groups.merge(seen.id, seen, BinaryOperator.maxBy(informed));
      }
    }
    return groups.values();
  }

  Optional<ChaosNode> placementLeader(List<ChaosNode> asked) throws IOException, InterruptedException {
    return groups(asked).stream().filter(Group::placement).findAny()
        .flatMap(group -> cluster.nodes().stream().filter(node -> store(node) == group.leaderStore).findAny());
  }

  /** The node that Sentinel names as the master. */
  Optional<ChaosNode> master(ChaosNode asked) throws IOException {
    try (RespWire wire = cluster.login().connect(asked.redisPort(), ANSWER_MILLIS)) {
      WireReply reply = wire.ask("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster");
      return cluster.nodes().stream().filter(node -> reply instanceof WireReply.Items(List<WireReply> address)
          && address.getLast().equals(new WireReply.Text(Integer.toString(node.redisPort())))).findAny();
    }
  }

  /** Whether every region has three voters that are up to date. */
  boolean hasAllReplicas() throws InterruptedException {
    return PlacementView.of(cluster.nodes(), 3).filter(view -> view.known() && view.whole()).isPresent();
  }

  /** Checks all regions now. False if one is not found equal, also because its leader changes meanwhile. */
  boolean areReplicasEqual(ChaosNode asked) throws IOException, InterruptedException {
    long ticket = tickets.incrementAndGet();
    for (Group group : groups(List.of(asked)))
      if (!group.placement && !admin(asked).check(group.id, ticket).equals("equal")) return false;
    return true;
  }

  private List<JsonObject> rows(ChaosNode node, String path, String name) throws IOException, InterruptedException {
    String page = admin(node).page(path);
    try {
      JsonArray rows = new JsonObject(page).getJsonArray(name);
      if (rows == null) throw new IOException(path + " of " + node.name() + ": " + page);
      return IntStream.range(0, rows.size()).mapToObj(rows::getJsonObject).toList();
    } catch (DecodeException refused) {
      throw new IOException(path + " of " + node.name() + ": " + page, refused);
    }
  }

  @Override
  public void close() {
    admins.forEach(AdminPort::close);
  }
}
