package io.vertikv.proof.chaos;

import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.merge.PlacementRequests;
import io.vertikv.proof.run.Poll;
import io.vertikv.server.store.StoreDisk;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Kills nodes while they send, receive and ingest snapshots, under load and with blob files. A placement rule keeps all replicas off one
 * node, which changes in each round, so regions move all the time. The moment of a kill is read from the nodes' folders of snapshots.
 * What it has hit is read afterwards: from the folders that the node has left, and from what its next start completes.
 */
final class SnapshotKills {
  private static final int VICTIMS_MAX = 3;
  private static final int REQUESTS_PER_ROUND = 100;
  private static final Duration RECOVERY = Duration.ofMinutes(1);
  private static final int LOOK_MILLIS = 20;
  private static final Duration SEARCH = Duration.ofSeconds(4);
  private static final int SEARCHES_MAX = 30;
  private static final String COMPLETED = "was being installed when this store stopped";

  /** With the end of the name of a snapshot's folder. */
  private enum Moment {
    INGESTING(".ready"), RECEIVING(".in"), SENDING(".out");

    private final String suffix;

    Moment(String suffix) { this.suffix = suffix; }
  }

  /** What a node has left when it was killed. */
  private record Remains(ChaosNode node, boolean transfer, long completedIngestions) {}

  private static final List<Moment> TURNS = List.of(Moment.INGESTING, Moment.RECEIVING, Moment.INGESTING,
      Moment.SENDING);

  private final TrialRun stage;
  private final List<ChaosNode> nodes;
  private final PlacementRequests placement;
  private int rules;
  private int killed;
  private int transfers;
  private int ingestions;

  private SnapshotKills(TrialRun stage) {
    this.stage = stage;
    nodes = stage.cluster().nodes();
    placement = new PlacementRequests(stage.cluster());
  }

  /** True when all held. */
  static boolean run(TrialPlan plan, int megabytes, int kills, PrintWriter out)
      throws IOException, InterruptedException {
    return TrialRun.play(plan.withHistory().with(List.of("--engine-blobs-from", "0")), 1, out, stage -> {
      stage.say("%d kills during snapshots, with %d MB in %d regions: %d clients, in %s", kills, megabytes,
          plan.shape().regions(),
          plan.load().clients(), plan.folder());
      for (ChaosNode node : stage.cluster().nodes()) node.configure("--store-labels", "node=n" + node.index());
      ReplicaComparison.prepare(stage.cluster());
      stage.cluster().shareClasses(plan.folder().resolve("classes.jsa"));
      stage.open();
      return stage.finish(new SnapshotKills(stage).run(new BulkData(megabytes), kills, plan.nodes()));
    });
  }

  /** Returns what is wrong. */
  private List<String> run(BulkData bulk, int kills, int replicas) throws IOException, InterruptedException {
    bulk.write(nodes.getFirst().redisPort());
    stage.cluster().startSpares();
    // Placement must not take seconds to go on after a kill.
    placement.change("config?resend-millis=500&patrol-millis=1000&collect-millis-max=1000");
    for (int round = 0; killed < kills && stage.problems().isEmpty(); round++) {
      moveReplicas();
      kill(TURNS.get(round % TURNS.size()), kills - killed);
      awaitService();
    }
    placement.change("rules/remove?name=away&force=true");
    stage.say("of %d kills, %d hit a transfer and %d an ingestion", killed, transfers, ingestions);
    stage.say("%s", ReplicaComparison.run(stage.cluster(), replicas));
    List<String> problems = new ArrayList<>();
    if (kills >= 2 * TURNS.size() && (transfers == 0 || ingestions == 0))
      problems.add("the kills have missed the snapshots");
    int wrong = bulk.wrong(nodes.getLast().redisPort());
    stage.say("of %,d values loaded, %,d are not as written", bulk.values(), wrong);
    if (wrong > 0) problems.add(wrong + " values are lost");
    return problems;
  }

  /** Transfers resume before clients are served again, so without this wait a kill would find no new writes to lose. */
  private void awaitService() throws InterruptedException {
    long goal = stage.meter().acknowledged() + REQUESTS_PER_ROUND;
    if (!Poll.until(RECOVERY, LOOK_MILLIS, () -> stage.meter().acknowledged() >= goal))
      throw new ChaosFailed(
          "fewer than " + REQUESTS_PER_ROUND + " requests were acknowledged in the minute after a restart");
  }

  private void moveReplicas() throws IOException, InterruptedException {
    placement.change("rules/put?name=away&all=true&force=true&on=node!%3Dn" + rules++ % nodes.size());
  }

  /** Other nodes with a transfer die too, if so many kills are left. Their starts and the elections then overlap. */
  private void kill(Moment moment, int left) throws IOException, InterruptedException {
    long beganNanos = System.nanoTime();
    ChaosNode first = await(moment);
    long foundNanos = System.nanoTime();
    first.kill();
    stage.say("%s was %s after %.1f s", first.name(), moment.name().toLowerCase(Locale.ROOT),
        TrialRun.seconds(foundNanos - beganNanos));
    List<ChaosNode> victims = new ArrayList<>(List.of(first));
    for (ChaosNode other : nodes) {
      if (other.index() == first.index() || victims.size() == Math.min(left, VICTIMS_MAX) || !transfers(other))
        continue;
      other.kill();
      victims.add(other);
    }
    List<Remains> remains = new ArrayList<>();
    for (ChaosNode victim : victims) {
      stage.cluster().endpoints().shut(victim.index());
      remains.add(new Remains(victim, transfers(victim), completedIngestions(victim)));
      victim.start();
    }
    for (Remains each : remains) count(each);
  }

  private void count(Remains remains) throws IOException, InterruptedException {
    ChaosNode victim = remains.node;
    victim.awaitReady();
    stage.cluster().endpoints().open(victim.index(), victim.redisPort());
    boolean ingestion = completedIngestions(victim) > remains.completedIngestions;
    if (remains.transfer) transfers++;
    if (ingestion) ingestions++;
    String hit = remains.transfer
        ? ingestion ? "a transfer and an ingestion" : "a transfer"
        : ingestion ? "an ingestion" : "no snapshot";
    stage.progress("kill %d, of %s, hit %s".formatted(++killed, victim.name(), hit));
  }

  private static boolean transfers(ChaosNode node) throws IOException {
    return !folders(node, Moment.RECEIVING).isEmpty() || !folders(node, Moment.SENDING).isEmpty();
  }

  /** Returns a node as soon as it is at that moment. */
  private ChaosNode await(Moment moment) throws IOException, InterruptedException {
    List<ChaosNode> found = new ArrayList<>();
    for (int search = 0; search < SEARCHES_MAX; search++) {
      if (Poll.until(SEARCH, 1, () -> find(moment).map(found::add).isPresent())) return found.getFirst();
      moveReplicas();
    }
    throw new ChaosFailed(
        "no node was " + moment + " a snapshot for " + SEARCH.multipliedBy(SEARCHES_MAX).toSeconds() + " s");
  }

  private Optional<ChaosNode> find(Moment moment) throws IOException {
    for (ChaosNode node : nodes) {
      if (node.hasEndedByItself()) throw new ChaosFailed(node.name() + " has ended by itself, see " + node.output());
      for (Path folder : folders(node, moment))
        if (moment != Moment.INGESTING || isBeingIngested(folder)) return Optional.of(node);
    }
    return Optional.empty();
  }

  /** The engine gets a second name of each table that it ingests. */
  private static boolean isBeingIngested(Path folder) throws IOException {
    try {
      return (int) Files.getAttribute(folder.resolve("000001-write.table"), "unix:nlink") > 1;
    } catch (NoSuchFileException emptyOrDone) {
      return false;
    }
  }

  private static List<Path> folders(ChaosNode node, Moment moment) throws IOException {
    try (Stream<Path> folders = Files.list(node.data().resolve(StoreDisk.SNAPSHOT_FOLDER))) {
      return folders.filter(folder -> folder.toString().endsWith(moment.suffix)).toList();
    }
  }

  private static long completedIngestions(ChaosNode node) throws IOException {
    try (Stream<String> lines = Files.lines(node.output(), StandardCharsets.ISO_8859_1)) {
      return lines.filter(line -> line.contains(COMPLETED)).count();
    }
  }
}
