package io.vertikv.proof.scale.cluster;

import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.scale.load.CheckedClient;
import io.vertikv.proof.scale.load.ErrorTally;
import io.vertikv.proof.scale.load.SlotPorts;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** The last step of {@code trial scale nodes}: kills two nodes, asks the others what they still serve, and starts the two again. */
final class TwoNodesDown {
  /** The floor for a gap in service. It is also longer than /readyz overlooks a region without a leader. */
  private static final Duration SETTLING = Duration.ofSeconds((long) ScaleCost.GAP.limit().floor());
  /** A key that is not served takes seconds to fail, so a node's remaining keys count as not served after this time. */
  private static final Duration KEYS_PATIENCE = Duration.ofMinutes(3);

  private interface Question {
    /** Returns what this survivor adds to the count. */
    int ask(ChaosNode survivor, CheckedClient client) throws InterruptedException;
  }

  private final MeasuredCluster cluster;
  private final List<ChaosNode> survivors;

  TwoNodesDown(MeasuredCluster cluster) {
    this.cluster = cluster;
    survivors = new ArrayList<>(cluster.processes().nodes());
  }

  void run() throws IOException, InterruptedException {
    ReplicaLayout layout = fixLayout();
    Set<Long> stores = layout.worstPair();
    List<ReplicaLayout.Region> lost = layout.lostWithout(stores);
    List<ChaosNode> victims = survivors.stream().filter(node -> stores.contains(node.storeId())).toList();
    survivors.removeAll(victims);
    for (ChaosNode victim : victims) victim.kill();
    cluster.say("%s and %s are killed, and %d of %d regions have no majority: slots %s", victims.getFirst().name(),
        victims.getLast().name(), lost.size(), layout.regions().size(),
        lost.stream().map(region -> region.firstSlot() + "-" + region.lastSlot()).toList());

    try (ExecutorService background = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<Integer> asking = background.submit(() -> askForLostKeys(lost));
      Thread.sleep(SETTLING);
      countService(lost);
      cluster.say("%d GETs of keys without a majority have failed", result(asking));
    }

    for (ChaosNode victim : victims) victim.start();
    for (ChaosNode victim : victims) cluster.awaitReady(victim);
    cluster.readBack(victims.getFirst());
  }

  private void countService(List<ReplicaLayout.Region> lost) throws InterruptedException {
    count("other nodes are ready", survivors.size(), (node, _) -> {
      try (AdminPort admin = node.admin()) {
        return admin.isReady() ? 1 : 0;
      }
    });
    count("other nodes answer INFO", survivors.size(),
        (node, client) -> client.info(node.redisPort(), "redis_version:") ? 1 : 0);
    List<Integer> keys = keys().filter(key -> lost.stream().noneMatch(region -> region.has(SlotPorts.slot(key))))
        .boxed().toList();
    count("keys with a majority are read and written", keys.size(), (node, client) -> serveShare(node, client, keys));
  }

  /** Stops the moves of replicas, so that the layout still holds when the nodes are killed. */
  private ReplicaLayout fixLayout() throws IOException, InterruptedException {
    cluster.pauseSchedulers("balance-regions", "hot-regions");
    cluster.awaitNoOperators();
    try (AdminPort admin = cluster.processes().node(0).admin()) {
      return ReplicaLayout.of(new JsonObject(admin.page("/cluster?replicas=all&limit=1")),
          new JsonObject(admin.page("/placement/regions")));
    }
  }

  private IntStream keys() { return IntStream.range(0, cluster.plan().keys()); }

  /**
   * Applications go on asking for the lost keys, and a node may notice only then that a region has no leader. Returns the number of
   * GETs that failed.
   */
  private int askForLostKeys(List<ReplicaLayout.Region> lost) throws InterruptedException {
    List<Integer> oneOfEach = lost.stream()
        .flatMap(region -> keys().filter(key -> region.has(SlotPorts.slot(key))).limit(1).boxed()).toList();
    return sum(new ErrorTally(), (node, client) -> client.get(node.redisPort(), oneOfEach).size());
  }

  /** Reads and writes this node's share of the keys, which lies in all regions, without a second attempt. */
  private int serveShare(ChaosNode node, CheckedClient client, List<Integer> keys) {
    int place = survivors.indexOf(node);
    List<List<Integer>> batches = IntStream.range(0, keys.size()).filter(i -> i % survivors.size() == place)
        .mapToObj(keys::get).gather(Gatherers.windowFixed(MeasuredCluster.PIPELINE)).toList();
    long beganNanos = System.nanoTime();
    int served = 0;
    for (List<Integer> batch : batches) {
      if (System.nanoTime() - beganNanos > KEYS_PATIENCE.toNanos()) break;
      List<Integer> read = new ArrayList<>(batch);
      read.removeAll(client.get(node.redisPort(), batch));
      served += read.size() - client.set(node.redisPort(), read).size();
    }
    return served;
  }

  private void count(String what, int wanted, Question question) throws InterruptedException {
    ErrorTally errors = new ErrorTally();
    int found = sum(errors, question);
    cluster.requireNoCrash();
    cluster.say("%,d of %,d %s: %s; %s", found, wanted, what, found == wanted ? "met" : "MISSED", errors);
  }

  /** Asks all survivors at the same time. */
  private int sum(ErrorTally errors, Question question) throws InterruptedException {
    List<Callable<Integer>> tasks = survivors.stream().<Callable<Integer>>map(node -> () -> {
      try (CheckedClient client = cluster.newClient(errors)) {
        return question.ask(node, client);
      }
    }).toList();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      int sum = 0;
      for (Future<Integer> answer : threads.invokeAll(tasks)) sum += result(answer);
      return sum;
    }
  }

  private static int result(Future<Integer> task) throws InterruptedException {
    try {
      return task.get();
    } catch (ExecutionException failed) {
      throw new TrialFailed("with two nodes down", failed.getCause());
    }
  }
}
