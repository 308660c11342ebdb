package io.vertikv.server.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.server.config.ConfigReader;
import io.vertikv.server.config.ConfigSources;
import io.vertikv.server.config.DiscoveryConfig;
import io.vertikv.server.config.NodeConfig;
import io.vertikv.server.config.setting.Machine;
import io.vertikv.server.node.StartRefused;
import io.vertikv.server.store.GenerationsFile;
import io.vertikv.store.rpc.StoreAddress;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole nodes of this machine, found at the addresses of join. */
@Tag("slow")
class ClusterNodeTest {
  /**
   * Below the ports of outgoing connections, or the first nodes' would take a port of the fourth. No port is given twice, because classes run at
   * the same time, and a port looks free until its node has started.
   */
  private static final AtomicInteger NEXT_PORT = new AtomicInteger(
      20_000 + (int) (ProcessHandle.current().pid() % 9_000));
  private static final Machine MACHINE = new Machine(2, 1L << 30, 1L << 28);
  private static final int WAIT_SECONDS = 90;
  private static final long POLL_NANOS = 20_000_000;

  @TempDir
  private Path folder;
  private final List<ClusterNode> open = new ArrayList<>();
  private final CompletableFuture<Throwable> fatal = new CompletableFuture<>();

  @AfterEach
  void closeAll() {
    open.parallelStream().forEach(ClusterNode::close);
    assertEquals(Optional.empty(), Optional.ofNullable(fatal.getNow(null)));
  }

  @Test
  void threeNodesFormOneClusterTakeInAFourthAndKnowEachOtherAfterARestart() throws Exception {
    List<Integer> ports = freePorts(4);
    String join = ports.subList(0, 3).stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    List<ClusterNode> nodes = new ArrayList<>();
    for (int i = 0; i < 3; i++) nodes.add(start(i, ports.get(i), join));
    List<ClusterIdentity> identities = new ArrayList<>();
    for (ClusterNode node : nodes) identities.add(await(node.identity()));
    assertEquals(1, identities.stream().map(ClusterIdentity::clusterId).distinct().count());
    assertEquals(1, identities.stream().map(ClusterIdentity::founders).distinct().count());
    for (int i = 0; i < 3; i++)
      assertEquals(new StoreAddress("127.0.0.1", ports.get(i)),
          identities.get(i).founders().get(identities.get(i).storeId()));

    for (ClusterNode node : nodes) node.admitThrough((nodeId, address) -> Future.succeededFuture(44L));
    CompletableFuture<Map<Long, StoreAddress>> four = new CompletableFuture<>();
    nodes.getFirst().directory().listen(all -> {
      if (all.size() == 4) four.complete(all);
    });
    ClusterIdentity fourth = await(start(3, ports.get(3), join).identity());
    assertEquals(44, fourth.storeId());
    assertEquals(identities.getFirst().founders(), fourth.founders());
    StoreAddress address = new StoreAddress("127.0.0.1", ports.get(3));
    assertEquals(address, four.get(WAIT_SECONDS, TimeUnit.SECONDS).get(44L));
    ClientAddress clients = new ClientAddress("a.example", 6379, 0);
    nodes.get(1).serves(clients);
    long serving = identities.get(1).storeId();
    for (ClusterNode node : nodes) awaitClients(node, serving, clients);

    nodes.getFirst().close();
    ClusterNode again = ClusterNode.open(config(ports.getFirst(), ""), folder.resolve("0"), fatal::complete);
    open.add(again);
    assertTrue(again.identity().isComplete(), "a node that has a cluster waits for nobody");
    ClusterIdentity identity = await(again.identity());
    assertEquals(identities.getFirst().store().store(), identity.storeId());
    assertTrue(identity.incarnation() > 2, "also above the incarnations that a copy of the folder does not know");
    assertEquals(address, identity.addresses().get(44L));
  }

  /** The node finds these threads by their names, to lower their priority. */
  @Test
  void discoveryHasThreadsOfEachAnnouncedName() throws Exception {
    int port = freePorts(1).getFirst();
    await(start(0, port, "127.0.0.1:" + port).identity());
    for (String prefix : ClusterNode.DISCOVERY_THREADS)
      until(() -> Thread.getAllStackTraces().keySet().stream().anyMatch(thread -> thread.getName().startsWith(prefix)),
          () -> "no thread's name begins with " + prefix);
  }

  /** Hazelcast waits five minutes for the vote of a listed port that is open and silent, and the other founders wait with it. */
  @Test
  void aFounderDoesNotSeekItselfBesideItsAdvertisedPort() throws Exception {
    List<Integer> ports = freePorts(4);
    String join = "127.0.0.1:" + ports.get(0) + ",127.0.0.1:" + ports.get(1);
    int advertised = ports.get(3);
    try (ServerSocket otherProgram = new ServerSocket(advertised + DiscoveryConfig.PORT_OFFSET, 50,
        InetAddress.getLoopbackAddress())) {
      List<ClusterNode> founders = List.of(
          start(0, ports.get(0), join, Map.of("founders", "3", "advertise", "127.0.0.1:" + advertised)),
          start(1, ports.get(1), join, Map.of("founders", "3")), start(2, ports.get(2), join, Map.of("founders", "3")));
      for (ClusterNode founder : founders) assertEquals(3, await(founder.identity()).founders().size());
      otherProgram.setSoTimeout(1);
      assertThrows(SocketTimeoutException.class, otherProgram::accept);
    }
  }

  @Test
  void onlyANodeWithTheSecretAndAPasswordJoins() throws Exception {
    List<Integer> ports = freePorts(5);
    String join = "127.0.0.1:" + ports.getFirst();
    Map<String, String> right = Map.of("server.requirepass", "secret");
    ClusterNode member = start(0, ports.getFirst(), join, right);
    await(member.identity());
    List<Integer> asked = new CopyOnWriteArrayList<>();
    member.admitThrough((nodeId, address) -> {
      asked.add(address.port());
      return Future.succeededFuture(44L);
    });
    Map<String, ClusterNode> turnedAway = Map.of(
        "requires a cluster secret, and this node has none", start(1, ports.get(1), join, Map.of()),
        "has another cluster secret", start(2, ports.get(2), join, Map.of("server.requirepass", "other")),
        "asks its clients for a password", start(3, ports.get(3), join, Map.of("cluster-secret", "secret")));
    turnedAway.forEach((why, node) -> until(
        () -> node.hindrance().startsWith("cannot join the cluster test; " + join + " " + why), node::hindrance));
    await(start(4, ports.get(4), join, right).identity());
    assertEquals(Set.of(ports.get(4)), Set.copyOf(asked));
    turnedAway.values().forEach(node -> assertFalse(node.identity().isComplete()));
  }

  @Test
  void aMemberDoesNotStartWithoutItsPasswordUnlessThatIsIntended() throws Exception {
    int port = freePorts(1).getFirst();
    String join = "127.0.0.1:" + port;
    ClusterNode member = start(0, port, join, Map.of("server.requirepass", "secret"));
    await(member.identity());
    member.close();
    Path data = folder.resolve("0");
    String refusal = assertThrows(StartRefused.class,
        () -> ClusterNode.open(config(port, join), data, fatal::complete)).getMessage();
    assertTrue(refusal.contains("set server.requirepass or cluster-secret"), refusal);
    ClusterNode
        .open(config(port, join, Map.of("server.requirepass", "secret", "cluster-secret-optional", "true")), data,
            fatal::complete)
        .close();
    ClusterNode.open(config(port, join), data, fatal::complete).close();
  }

  static void until(BooleanSupplier reached, Supplier<String> otherwise) {
    long untilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
    while (!reached.getAsBoolean()) {
      assertTrue(System.nanoTime() - untilNanos < 0, otherwise);
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  @Test
  void aSingleNodeGrowsAcrossRestartsAndASecondOneStaysSingle() throws Exception {
    List<Integer> ports = freePorts(2);
    String join = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    for (String name : List.of("0/log", "1/log")) Files.createDirectories(folder.resolve(name));
    ClusterNode first = start(0, ports.getFirst(), join);
    assertEquals(Set.of(1L), await(first.identity()).founders().keySet());

    ClusterNode second = start(1, ports.get(1), join);
    String refusal = assertThrows(ExecutionException.class, () -> await(second.identity())).getMessage();
    assertTrue(refusal.contains("the cluster test exists already"), refusal);
    assertFalse(ClusterNode.wanted(config(ports.get(1), ""), folder.resolve("1")));

    first.close();
    for (boolean growing : List.of(true, false)) {
      try (ClusterNode again = ClusterNode.open(config(ports.getFirst(), ""), folder.resolve("0"), fatal::complete)) {
        assertEquals(growing, await(again.identity()).growing());
        await(again.grown());
      }
    }
  }

  @Test
  void dataThatBelongsElsewhereIsRefused() throws IOException {
    NodeConfig config = config(17001, "127.0.0.1:17001");
    Files.createDirectories(folder.resolve("single/log"));
    assertTrue(refusal(config(17001, "127.0.0.1:17002"), "single").contains("join does not list this node"));
    assertTrue(refusal(config(17001, "127.0.0.1:17002", Map.of("roles", "gateway")), "single")
        .contains("a gateway holds none"));
    Files.createFile(folder.resolve("single").resolve(GenerationsFile.NAME));
    assertTrue(refusal(config, "single").contains("its file CLUSTER is lost"));
    Files.createDirectories(folder.resolve("0"));
    new ClusterFile(folder.resolve("0"))
        .write(new ClusterRecord(1, 1, "other", new FormationState.Unformed(), new TreeMap<>(), false));
    assertTrue(refusal(config, "0").contains("belongs to the cluster other, not to test: set cluster = other"));
  }

  private String refusal(NodeConfig config, String name) {
    return assertThrows(StartRefused.class, () -> ClusterNode.open(config, folder.resolve(name), fatal::complete))
        .getMessage();
  }

  private ClusterNode start(int number, int port, String join) throws IOException {
    return start(number, port, join, Map.of());
  }

  private ClusterNode start(int number, int port, String join, Map<String, String> more) throws IOException {
    ClusterNode node = ClusterNode.open(config(port, join, more),
        Files.createDirectories(folder.resolve(String.valueOf(number))),
        fatal::complete);
    open.add(node);
    node.start();
    return node;
  }

  static NodeConfig config(int nodePort, String join) { return config(nodePort, join, Map.of()); }

  private static NodeConfig config(int nodePort, String join, Map<String, String> more) {
    Map<String, String> flags = new HashMap<>(
        Map.of("cluster", "test", "node-port", String.valueOf(nodePort), "port", "0", "admin-port", "0"));
    flags.putAll(more);
    if (!join.isEmpty()) flags.put("join", join);
    return ConfigReader.read(new ConfigSources(flags, Map.of(), Optional.empty()), MACHINE).node();
  }

  private static void awaitClients(ClusterNode node, long store, ClientAddress clients) {
    until(() -> clients.equals(node.directory().clients().get(store)),
        () -> "nobody said where store " + store + " serves clients");
  }

  static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(WAIT_SECONDS, TimeUnit.SECONDS);
  }

  /** Node ports, each with the two that follow from it free as well. */
  static List<Integer> freePorts(int count) {
    List<Integer> free = new ArrayList<>();
    while (free.size() < count) {
      int port = NEXT_PORT.getAndIncrement();
      if (free(port) && free(port + 1_000) && free(port + 2_000)) free.add(port);
    }
    return free;
  }

  private static boolean free(int port) {
    try (ServerSocket socket = new ServerSocket(port)) {
      return socket.isBound();
    } catch (IOException taken) {
      return false;
    }
  }
}
