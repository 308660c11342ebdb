package io.vertikv.proof.chaos.cluster;

import io.vertikv.proof.chaos.load.Endpoints;
import io.vertikv.proof.chaos.net.FaultProxy;
import io.vertikv.proof.chaos.net.Links;
import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.ClassArchive;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.EvenSplit;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.Shape;
import io.vertikv.server.admin.PlacementQuestion;
import io.vertikv.store.version.Feature;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/** Node processes in a {@link Shape}, each reached by the others through its proxy. */
public final class ChaosCluster implements AutoCloseable {
  /** Where the settings have it, the cluster's own requests to its nodes carry the password. */
  public static final String PASSWORD_FLAG = "--server-requirepass";
  private static final long LEADER_SECONDS = 60;
  private static final Duration READY_PATIENCE = Duration.ofMinutes(2);
  private static final int LOOK_MILLIS = 20;

  private final Shape shape;
  private final Links links;
  private final Endpoints endpoints;
  private final List<ChaosNode> nodes = new ArrayList<>();

  private final int founders;

  private ChaosCluster(Shape shape, int founders, int count) {
    this.shape = shape;
    this.founders = founders;
    links = new Links(count);
    links.usualDelay(shape.delayMillis());
    endpoints = new Endpoints(count);
  }

  /** In the production shape. The main class is the one that understands {@code start}. Nothing runs yet. */
  public static ChaosCluster of(int count, Class<?> mainClass, Path folder, List<String> settings) throws IOException {
    return of(Shape.PRODUCTION, count, mainClass, folder, settings);
  }

  public static ChaosCluster of(Shape shape, int count, Class<?> mainClass, Path folder, List<String> settings)
      throws IOException {
    return of(shape, count, 0, mainClass, folder, settings);
  }

  /** @param spares start after the cluster was founded, and hold nothing until placement or an operator gives it to them */
  public static ChaosCluster of(Shape shape, int founders, int spares, Class<?> mainClass, Path folder,
      List<String> settings) throws IOException {
    int count = founders + spares;
    ChaosCluster cluster = new ChaosCluster(shape, founders, count);
    List<ChaosPorts> ports = ChaosPorts.free(count);
    NodeLauncher launcher = NodeLauncher.of(shape, ports.subList(0, founders), settings);
    for (int i = 0; i < count; i++) {
      FaultProxy proxy = FaultProxy.open(i, ports.get(i).node(), cluster.links);
      cluster.nodes.add(new ChaosNode(i, ports.get(i), folder, proxy, launcher, Program.own(mainClass)));
    }
    return cluster;
  }

  /** The data of this node lies on a disk that can be filled. Before {@link #start}. */
  public void giveSmallDisk(int node) throws IOException, InterruptedException {
    nodes.get(node).on(SmallDisk.mount(nodes.get(node).data()));
  }

  /** Lets {@link ChaosNode#faults} delay the syncs and shift the clock of every node. Before {@link #start}. */
  public void preloadFaults(FaultLibrary library) throws IOException {
    for (ChaosNode node : nodes) node.preload(library);
  }

  /** For a trial with many restarts: the nodes load their classes from a {@link ClassArchive}, which is written to this file. */
  public void shareClasses(Path archive) throws IOException, InterruptedException {
    if (Program.own(ClassArchive.class).hasStartUpCache()) return;
    ClassArchive.write(archive);
    List<String> flags = new ArrayList<>(NodeLauncher.JAVA_FLAGS);
    flags.add("-XX:SharedArchiveFile=" + archive);
    for (ChaosNode node : nodes) node.useJavaFlags(flags);
  }

  /** Gives each node a SQL port, and returns these in the order of the nodes. Before {@link #start}. */
  public List<Integer> serveSql() throws IOException {
    return givePorts("--sql-port");
  }

  /** The same for any flag that names a port. */
  public List<Integer> givePorts(String flag) throws IOException {
    List<Integer> ports = ChaosPorts.free(nodes.size()).stream().map(ChaosPorts::admin).toList();
    for (ChaosNode node : nodes) node.configure(flag, ports.get(node.index()).toString());
    return ports;
  }

  /** Starts all and waits until they are ready, so that a fault meets no store that is still catching up. */
  public void start() throws IOException, InterruptedException {
    startFounders();
    startSpares();
    awaitReadiness();
  }

  /** Until every node says on its admin port that it is ready. */
  public void awaitReadiness() throws IOException, InterruptedException {
    for (ChaosNode node : nodes) awaitReadiness(node);
  }

  private static void awaitReadiness(ChaosNode node) throws IOException, InterruptedException {
    try (AdminPort admin = node.admin()) {
      if (!Poll.until(READY_PATIENCE, LOOK_MILLIS, admin::isReady))
        throw new ChaosFailed(node.name() + " is " + admin.page("/readyz"));
    }
  }

  /** Until they serve, have a leader, and have their shape. */
  public void startFounders() throws IOException, InterruptedException {
    startFounders(Feature.NEWEST);
  }

  /** The same for an earlier program: waits only for this cluster version. */
  public void startFounders(int clusterVersion) throws IOException, InterruptedException {
    List<ChaosNode> first = nodes.subList(0, founders);
    start(first);
    awaitLeader();
    shape.establish(first.stream().map(ChaosNode::redisPort).toList(), node(0).adminPort(), clusterVersion);
    try (AdminPort admin = node(0).admin()) {
      // The nodes share this machine's disk. If it were nearly full, other programs' files would make placement move replicas.
      admin.change("config?low-space-permille=0");
      if (shape.regions() > 1) awaitFoundersReports(admin);
    }
  }

  /** A split needs only the store that leads, so placement may not know the other stores yet. */
  private void awaitFoundersReports(AdminPort admin) throws IOException, InterruptedException {
    boolean known = Poll.until(Duration.ofSeconds(LEADER_SECONDS), LOOK_MILLIS, () -> {
      JsonObject page = new JsonObject(admin.page("/placement/stores"));
      return page.getJsonArray("stores", new JsonArray()).size() >= founders
          && !page.containsKey(PlacementQuestion.Answer.AWAITS_REPORTS);
    });
    if (!known) throw new ChaosFailed("placement has not heard from all founders, for " + LEADER_SECONDS + " s");
  }

  /** Splits into so many regions of equal numbers of slots, and waits for them. Asks the first node that is up. */
  public void split(int regions) throws InterruptedException {
    ChaosNode asked = nodes.stream().filter(ChaosNode::isUp).findFirst().orElseThrow();
    EvenSplit.into(regions, asked.adminPort(), asked.defaultLogin());
  }

  /** See {@link AdminPort#spreadLeaders}. Asks the first node that is up. */
  public void spreadLeaders() throws IOException, InterruptedException {
    try (AdminPort admin = nodes.stream().filter(ChaosNode::isUp).findFirst().orElseThrow().admin()) {
      admin.spreadLeaders();
    }
  }

  /** Until they serve. */
  public void startSpares() throws IOException, InterruptedException {
    start(nodes.subList(founders, nodes.size()));
  }

  private void start(List<ChaosNode> some) throws IOException, InterruptedException {
    for (ChaosNode node : some) node.start();
    ChaosNode.awaitReady(some);
    for (ChaosNode node : some) endpoints.open(node.index(), node.redisPort());
  }

  public Shape shape() { return shape; }
  public Credentials login() { return shape.login(); }
  public List<ChaosNode> nodes() { return nodes; }

  public ChaosNode node(int index) { return nodes.get(index); }

  public Links links() { return links; }

  public Endpoints endpoints() { return endpoints; }

  public int awaitLeader() throws InterruptedException {
    long beganNanos = System.nanoTime();
    while (System.nanoTime() - beganNanos < TimeUnit.SECONDS.toNanos(LEADER_SECONDS)) {
      OptionalInt leader = leader();
      if (leader.isPresent()) return leader.getAsInt();
      Thread.sleep(LOOK_MILLIS);
    }
    throw new ChaosFailed("no node says that it leads, for " + LEADER_SECONDS + " s");
  }

  /** The node that leads; of several that believe so, the one of the latest term. Empty when none does. */
  public OptionalInt leader() {
    OptionalInt leader = OptionalInt.empty();
    long term = -1;
    for (ChaosNode node : nodes) {
      Optional<NodeState> state = node.state();
      if (state.isEmpty() || !state.get().leads() || state.get().term() <= term) continue;
      leader = OptionalInt.of(node.index());
      term = state.get().term();
    }
    return leader;
  }

  @Override
  public void close() throws IOException {
    links.close();
    ChaosNode.closeAll(nodes);
  }
}
