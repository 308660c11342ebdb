package io.vertikv.proof.power;

import io.vertikv.proof.chaos.ReplicaComparison;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.load.LoadPlan;
import io.vertikv.proof.chaos.search.SearchClients;
import io.vertikv.proof.crash.AuditedWrites;
import io.vertikv.proof.power.disk.CutLosses;
import io.vertikv.proof.power.disk.DiskWork;
import io.vertikv.proof.power.disk.PowerSupply;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/**
 * Cuts the power of a cluster's nodes under the writes of the crash trial and the clients of the search trial. After each cut the nodes
 * must start by themselves, have every acknowledged write, and answer from their indexes as the rows do. The seed draws the cuts and
 * the losses; what is unsynced at that moment is up to the machine.
 */
final class PowerCutsTrial {
  /** The disks lie in the heap, and each audit reads all keys, so a new cluster begins after so many cuts. */
  private static final int CUTS_PER_CLUSTER = 25;
  /** Recording a start-up cache takes as long as it saves in about so many cuts. */
  private static final int CUTS_FOR_OWN_CACHE = 10;
  private static final int RECORDED_ACKNOWLEDGEMENTS = 2_000;
  private static final int CONNECTIONS = 3;
  private static final int SEARCH_CLIENTS = 2;
  private static final int SEARCH_REQUESTS_PER_SECOND = 60;
  private static final int PROBLEMS_SHOWN_MAX = 10;
  private static final Duration AIM_PATIENCE = Duration.ofSeconds(10);
  private static final Duration START_PATIENCE = Duration.ofMinutes(2);
  private static final Duration LOOK = Duration.ofMillis(100);
  /** Each commit of an index also writes RocksDB's log. */
  private static final String FREQUENT_COMMITS = "-Dvertikv.search.commit.seconds=1";

  private final Shape shape;
  private final String sync;
  private final Path folder;
  private final PrintWriter out;
  private final BooleanSupplier signalled;
  private final SplittableRandom random;
  private final CutTally tally = new CutTally();
  private final List<String> problems = new ArrayList<>();
  private final long beganNanos = System.nanoTime();
  private long lapNanos = beganNanos;
  private Program program = QuickStart.program();
  private int wanted;

  /** @param signalled whether a signal is ending this process */
  PowerCutsTrial(Shape shape, String sync, long seed, Path folder, PrintWriter out, BooleanSupplier signalled) {
    this.shape = shape;
    this.sync = sync;
    this.folder = folder;
    this.out = out;
    this.signalled = signalled;
    random = new SplittableRandom(seed);
  }

  /** Prints a line for each cut, and returns true if all held. */
  boolean run(int cuts) throws IOException {
    wanted = cuts;
    while (tally.cuts() < wanted && problems.isEmpty()) runCluster(Math.min(wanted, tally.cuts() + CUTS_PER_CLUSTER));
    tally.print(out);
    if (problems.isEmpty()) problems.addAll(tally.shortcomings());
    problems.stream().limit(PROBLEMS_SHOWN_MAX).forEach(out::println);
    if (problems.isEmpty()) print("nothing lost, and every node started by itself: %s", tally.summary());
    return problems.isEmpty();
  }

  private void runCluster(int untilCuts) throws IOException {
    Path place = Files.createDirectories(folder.resolve("cluster" + (tally.cuts() / CUTS_PER_CLUSTER + 1)));
    List<String> settings = new ArrayList<>(List.of("--sync", sync));
    settings.addAll(AuditedWrites.TIGHT_SETTINGS);
    ChaosCluster cluster = ChaosCluster.of(shape, PowerCut.NODES, Main.class, place, settings);
    try (PoweredCluster powered = new PoweredCluster(cluster)) {
      try {
        for (ChaosNode node : cluster.nodes()) {
          node.run(program);
          node.addJavaFlag(FREQUENT_COMMITS);
        }
        ReplicaComparison.prepare(cluster);
        powered.start();
        cutUnderLoad(cluster, powered, untilCuts);
        if (problems.isEmpty()) print("%s", ReplicaComparison.run(cluster, PowerCut.NODES));
      } catch (RuntimeException | IOException | InterruptedException failed) {
        noteFailure(failed);
      }
      if (!problems.isEmpty()) powered.keepData();
    }
  }

  private void noteFailure(Exception failure) {
    if (signalled.getAsBoolean()) {
      problems.add("a signal has stopped the trial after " + tally.cuts() + " cuts");
      return;
    }
    if (failure instanceof InterruptedException) Thread.currentThread().interrupt();
    problems.add("after " + tally.cuts() + " cuts: " + failure);
    failure.printStackTrace(out);
  }

  private void cutUnderLoad(ChaosCluster cluster, PoweredCluster powered, int untilCuts)
      throws IOException, InterruptedException {
    AuditedWrites writes = new AuditedWrites(key -> SearchClients.owns(key) || BulkWrites.owns(key));
    SearchClients search = SearchClients.start(cluster.endpoints(),
        new LoadPlan(SEARCH_CLIENTS, SEARCH_REQUESTS_PER_SECOND, List.of(), 0, random.nextLong(), folder));
    try {
      print("a new cluster with its indexes: %.0f s", lapSeconds());
      if (tally.cuts() == 0 && wanted >= CUTS_FOR_OWN_CACHE && QuickStart.canRecord())
        recordCache(cluster, powered, writes, search);
      while (problems.isEmpty()) {
        cutOnce(cluster, powered, writes, search);
        if (tally.cuts() == untilCuts) break;
        search.resume();
      }
      print("search: %s", search.progress());
    } finally {
      search.abandon();
    }
  }

  /** One node starts, and serves the load and the checks once, while Java records which classes it uses. */
  private void recordCache(ChaosCluster cluster, PoweredCluster powered, AuditedWrites writes, SearchClients search)
      throws IOException, InterruptedException {
    Path cache = folder.resolve("nodes.aot");
    ChaosNode node = cluster.node(0);
    node.stop();
    node.run(QuickStart.recording(cache));
    powered.start(List.of(node.index()));
    cluster.spreadLeaders();
    check(node, writes, search);
    search.resume();
    writes.write(List.of(node.redisPort()), CONNECTIONS, RECORDED_ACKNOWLEDGEMENTS, random.nextLong());
    writes.expectEnd();
    // Java builds the cache before the process ends, which may take longer than a node is given to stop.
    ProcessHandle.of(node.pid()).ifPresent(ProcessHandle::destroy);
    if (node.awaitEnd() != 0 || !Files.isRegularFile(cache))
      throw new TrialFailed("the node has not ended with a start-up cache, see " + node.output());
    program = QuickStart.using(cache);
    for (ChaosNode each : cluster.nodes()) each.run(program);
    powered.start(List.of(node.index()));
    check(node, writes, search);
    search.resume();
    print("a start-up cache for the nodes: %.0f s", lapSeconds());
  }

  private void cutOnce(ChaosCluster cluster, PoweredCluster powered, AuditedWrites writes, SearchClients search)
      throws IOException, InterruptedException {
    PowerCut cut = PowerCut.draw(tally.cuts(), random);
    SplittableRandom drops = random.split();
    writes.write(cut.nodes().stream().map(node -> cluster.node(node).redisPort()).toList(), CONNECTIONS,
        cut.acknowledgements(), random.nextLong());
    writes.expectEnd();
    int port = cluster.node(cut.nodes().getFirst()).redisPort();
    SplittableRandom values = random.split();
    Thread bulk = Thread.ofPlatform().daemon().name("bulk writes").unstarted(() -> BulkWrites.run(port, values));
    if (cut.needsBulk()) bulk.start();
    strike(powered, cut, drops);
    bulk.join();
    double loadSeconds = lapSeconds();
    if (cut.startSyncs() > 0) strikeDuringStart(powered, cut, drops);
    powered.start(cut.nodes());
    double startSeconds = lapSeconds();
    AuditedWrites.Outcome outcome = check(cluster.node(cut.nodes().getFirst()), writes, search);
    powered.requireRunning();
    tally.addWrites(outcome.acknowledged(), outcome.unknown());
    double minutes = (System.nanoTime() - beganNanos) / 60e9;
    print(
        "  %,d writes acknowledged, %d unknown, %,d keys; load %.1f s, start %.1f s, checks %.1f s; %.1f minutes so far",
        outcome.acknowledged(), outcome.unknown(), outcome.keys(), loadSeconds, startSeconds, lapSeconds(), minutes);
  }

  private void strike(PoweredCluster powered, PowerCut cut, SplittableRandom drops)
      throws IOException, InterruptedException {
    PowerSupply supply = powered.connect(cut.nodes());
    cut.aim().ifPresent(work -> supply.failBeforeSync(Set.of(work), cut.syncs()));
    Optional<DiskWork> met = cut.aim().isPresent() && supply.awaitFailure(AIM_PATIENCE) ? cut.aim() : Optional.empty();
    supply.fail();
    String name = "cut %d of %d, %s%s".formatted(tally.cuts() + 1, wanted, cut.whom(),
        cut.aim().map(work -> (met.isPresent() ? " during " : " after missing ") + work.title())
            .orElse(""));
    CutLosses lost = powered.cut(name, cut.nodes(), drops);
    tally.addCut(cut, met, lost);
    print("%s: %,d sectors dropped", name, lost.total().droppedSectors());
  }

  private void strikeDuringStart(PoweredCluster powered, PowerCut cut, SplittableRandom drops)
      throws IOException, InterruptedException {
    PowerSupply supply = powered.connect(cut.nodes());
    supply.failBeforeSync(EnumSet.allOf(DiskWork.class), cut.startSyncs());
    powered.launch(cut.nodes());
    Poll.until(START_PATIENCE, 0, () -> {
      powered.requireRunning();
      return supply.awaitFailure(LOOK);
    });
    supply.fail();
    String name = "another cut before sync " + cut.startSyncs() + " of the start";
    CutLosses lost = powered.cut(name, cut.nodes(), drops);
    tally.addStartCut(lost);
    print("  %s: %,d sectors dropped", name, lost.total().droppedSectors());
  }

  private AuditedWrites.Outcome check(ChaosNode reader, AuditedWrites writes, SearchClients search)
      throws IOException, InterruptedException {
    search.pauseAndCompare();
    AuditedWrites.Outcome outcome = writes.audit(reader.redisPort());
    problems.addAll(outcome.problems());
    problems.addAll(search.problems());
    return outcome;
  }

  /** The time since the last call. */
  private double lapSeconds() {
    long before = lapNanos;
    lapNanos = System.nanoTime();
    return (lapNanos - before) / 1e9;
  }

  private void print(String format, Object... values) { out.println(String.format(Locale.ROOT, format, values)); }
}
