package io.vertikv.proof.power;

import io.vertikv.proof.chaos.ReplicaComparison;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.load.LoadPlan;
import io.vertikv.proof.chaos.search.SearchClients;
import io.vertikv.proof.crash.AuditedWrites;
import io.vertikv.proof.power.disk.FileKind;
import io.vertikv.proof.power.disk.CutLosses;
import io.vertikv.proof.power.disk.PowerSupply;
import io.vertikv.proof.run.Poll;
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
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Cuts the power of a cluster's nodes under the writes of the crash trial and the clients of the search trial. After each cut the nodes
 * must start by themselves, have every acknowledged write, and answer from their indexes as the rows do. The seed draws the cuts and
 * the losses; what is unsynced at that moment is up to the machine.
 */
final class PowerCutsTrial {
  /** The disks lie in the heap, and each audit reads all keys, so a new cluster begins after so many cuts. */
  private static final int CUTS_PER_CLUSTER = 25;
  /** From so many cuts on, each kind of file must have lost sectors. */
  private static final int CUTS_FOR_ALL_KINDS = 50;
  private static final int CUTS_FOR_CLASS_ARCHIVE = 4;
  private static final int CONNECTIONS = 3;
  private static final int SEARCH_CLIENTS = 2;
  private static final int SEARCH_REQUESTS_PER_SECOND = 60;
  private static final int PROBLEMS_SHOWN_MAX = 10;
  private static final Duration AIM_PATIENCE = Duration.ofSeconds(10);
  private static final Duration START_PATIENCE = Duration.ofMinutes(2);
  private static final Duration LOOK = Duration.ofMillis(100);
  /** Each commit of an index also writes RocksDB's log, and flushes the engine. */
  private static final String FREQUENT_COMMITS = "-Dvertikv.search.commit.seconds=3";

  private final Shape shape;
  private final String sync;
  private final Path folder;
  private final PrintWriter out;
  private final SplittableRandom random;
  private final CutLosses losses = new CutLosses();
  private final List<String> problems = new ArrayList<>();
  private int cuts;
  private int cutsOfAll;
  private int startCuts;
  private long acknowledged;

  PowerCutsTrial(Shape shape, String sync, long seed, Path folder, PrintWriter out) {
    this.shape = shape;
    this.sync = sync;
    this.folder = folder;
    this.out = out;
    random = new SplittableRandom(seed);
  }

  /** Prints a line for each cut, and returns true if all held. */
  boolean run(int wanted) throws IOException, InterruptedException {
    while (cuts < wanted && problems.isEmpty()) runCluster(Math.min(wanted, cuts + CUTS_PER_CLUSTER));
    printLosses();
    if (problems.isEmpty()) requireLosses();
    problems.stream().limit(PROBLEMS_SHOWN_MAX).forEach(out::println);
    if (!problems.isEmpty()) return false;
    print(
        "nothing lost, and every node started by itself: %d cuts under load, %d of them of all nodes, %d more during a start; "
            + "%,d writes acknowledged",
        cuts, cutsOfAll, startCuts, acknowledged);
    return true;
  }

  private void runCluster(int untilCuts) throws IOException, InterruptedException {
    Path place = Files.createDirectories(folder.resolve("cluster" + (cuts / CUTS_PER_CLUSTER + 1)));
    List<String> settings = new ArrayList<>(List.of("--sync", sync));
    settings.addAll(AuditedWrites.TIGHT_SETTINGS);
    ChaosCluster cluster = ChaosCluster.of(shape, PowerCut.NODES, Main.class, place, settings);
    try (PoweredCluster powered = new PoweredCluster(cluster)) {
      try {
        if (untilCuts - cuts >= CUTS_FOR_CLASS_ARCHIVE) cluster.shareClasses(place.resolve("classes.jsa"));
        for (ChaosNode node : cluster.nodes()) node.addJavaFlag(FREQUENT_COMMITS);
        ReplicaComparison.prepare(cluster);
        powered.start();
        cutUnderLoad(cluster, powered, untilCuts);
        if (problems.isEmpty()) print("%s", ReplicaComparison.run(cluster, PowerCut.NODES));
      } catch (TrialFailed | IOException failed) {
        problems.add("after " + cuts + " cuts: " + failed);
      }
      if (!problems.isEmpty()) powered.keepData();
    }
  }

  private void cutUnderLoad(ChaosCluster cluster, PoweredCluster powered, int untilCuts)
      throws IOException, InterruptedException {
    AuditedWrites writes = new AuditedWrites(SearchClients::owns);
    SearchClients search = SearchClients.start(cluster.endpoints(),
        new LoadPlan(SEARCH_CLIENTS, SEARCH_REQUESTS_PER_SECOND, List.of(), 0, random.nextLong(), folder));
    try {
      while (true) {
        long beganNanos = System.nanoTime();
        PowerCut cut = PowerCut.draw(cuts, random);
        writes.write(cut.nodes().stream().map(node -> cluster.node(node).redisPort()).toList(), CONNECTIONS,
            cut.acknowledgements(), random.nextLong());
        writes.expectEnd();
        String struck = strike(powered, cut, random.split());
        AuditedWrites.Outcome outcome = check(cluster.node(cut.nodes().getFirst()), writes, search);
        powered.requireRunning();
        print("cut %d, %s: %,d writes acknowledged, %d unknown, %,d keys; %.0f s", cuts, struck, outcome.acknowledged(),
            outcome.unknown(), outcome.keys(), (System.nanoTime() - beganNanos) / 1e9);
        if (cuts == untilCuts || !problems.isEmpty()) break;
        search.resume();
      }
      print("search: %s", search.progress());
    } finally {
      search.abandon();
    }
  }

  /** Returns when the nodes are ready again, and says what was done. */
  private String strike(PoweredCluster powered, PowerCut cut, SplittableRandom drops)
      throws IOException, InterruptedException {
    long droppedBefore = losses.total().droppedSectors();
    PowerSupply supply = powered.connect(cut.nodes());
    cut.aim().ifPresent(kind -> supply.failBeforeSync(Set.of(kind), cut.syncs()));
    boolean met = cut.aim().isPresent() && supply.awaitFailure(AIM_PATIENCE);
    supply.fail();
    powered.cut(cut.nodes(), drops, losses);
    cuts++;
    if (cut.nodes().size() == PowerCut.NODES) cutsOfAll++;
    if (cut.startSyncs() > 0) cutDuringStart(powered, cut, drops);
    powered.launch(cut.nodes());
    powered.awaitReady(cut.nodes());
    return cut.whom() + (met ? " before a sync of " + cut.aim().orElseThrow().title() : "")
        + (cut.startSyncs() > 0 ? ", and before sync " + cut.startSyncs() + " of the start" : "") + ", "
        + (losses.total().droppedSectors() - droppedBefore) + " sectors dropped";
  }

  private void cutDuringStart(PoweredCluster powered, PowerCut cut, SplittableRandom drops)
      throws IOException, InterruptedException {
    PowerSupply supply = powered.connect(cut.nodes());
    supply.failBeforeSync(EnumSet.allOf(FileKind.class), cut.startSyncs());
    powered.launch(cut.nodes());
    Poll.until(START_PATIENCE, 0, () -> {
      powered.requireRunning();
      return supply.awaitFailure(LOOK);
    });
    supply.fail();
    powered.cut(cut.nodes(), drops, losses);
    startCuts++;
  }

  private AuditedWrites.Outcome check(ChaosNode reader, AuditedWrites writes, SearchClients search)
      throws IOException, InterruptedException {
    search.pauseAndCompare();
    AuditedWrites.Outcome outcome = writes.audit(reader.redisPort());
    acknowledged += outcome.acknowledged();
    problems.addAll(outcome.problems());
    problems.addAll(search.problems());
    return outcome;
  }

  private void printLosses() {
    print("%-14s %16s %13s %17s %22s", "unsynced", "sectors dropped", "sectors kept", "files with holes",
        "folder changes undone");
    for (FileKind kind : FileKind.values()) {
      CutLosses.Counts counts = losses.of(kind);
      print("%-14s %,16d %,13d %,17d %,22d", kind.title(), counts.droppedSectors(), counts.keptSectors(),
          counts.holes(),
          counts.folderChanges());
    }
  }

  /** RocksDB's text log is never synced, so its losses show nothing. */
  private void requireLosses() {
    List<FileKind> spared = EnumSet.complementOf(EnumSet.of(FileKind.OTHERS)).stream()
        .filter(kind -> losses.of(kind).droppedSectors() == 0).toList();
    if (spared.size() == FileKind.values().length - 1 || (cuts >= CUTS_FOR_ALL_KINDS && !spared.isEmpty()))
      problems.add(
          "the cuts show too little, since they dropped nothing of " + spared.stream().map(FileKind::title).toList());
  }

  private void print(String format, Object... values) { out.println(String.format(Locale.ROOT, format, values)); }
}
