package io.vertikv.tools.warmup;

import io.vertikv.server.NodeAssembly;
import io.vertikv.server.cluster.FoundedCluster;
import io.vertikv.server.config.ConfigReader;
import io.vertikv.server.config.ConfigSources;
import io.vertikv.server.config.EffectiveConfig;
import io.vertikv.server.config.setting.Machine;
import io.vertikv.server.node.Lifetime;
import io.vertikv.server.shell.NodeShell;
import io.vertikv.store.rpc.StoreAddress;
import io.vertikv.transfer.copy.ClusterLink;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Three nodes in this process, since Java trains its cache in one process. They listen on free ports of the loopback address. They run without
 * discovery, whose classes would take the build longer than all the rest of this. For one thread.
 */
public final class WarmUpCluster implements AutoCloseable {
  private static final String HOST = "127.0.0.1";
  private static final int NODES = 3;
  private static final String NAME = "warm-up";
  private static final int PORTS_PER_NODE = 3;
  /** For starting and splitting, and for the single node's training meanwhile. A slower machine goes without the cluster's part. */
  private static final Duration PATIENCE = Duration.ofSeconds(75);
  private static final int CONNECTIONS_PER_NODE = 8;

  private final long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
  private final List<Lifetime> lifetimes = new ArrayList<>();
  private final List<CompletableFuture<NodeShell>> nodes = new ArrayList<>();

  /** Does not wait for the nodes. */
  public void start(Path data) throws IOException {
    List<Integer> ports = freePorts(NODES * PORTS_PER_NODE);
    Map<Path, StoreAddress> addresses = new HashMap<>();
    Machine whole = Machine.measured();
    Machine share = new Machine(whole.processors(), whole.memoryBytes() / NODES, whole.heapBytes() / NODES);
    List<EffectiveConfig> configs = new ArrayList<>();
    for (int at = 0; at < ports.size(); at += PORTS_PER_NODE) {
      Path folder = data.resolve("node-" + ports.get(at));
      addresses.put(folder, new StoreAddress(HOST, ports.get(at)));
      // A start checks that the ports for discovery are free.
      Map<String, String> settings = Map.of("bind", HOST, "port", "0", "admin-port", "0", "node-port",
          "" + ports.get(at),
          "discovery.port", "" + ports.get(at + 1), "discovery.bus-port", "" + ports.get(at + 2),
          "server.cluster-client-offset", "0", "server.event-loops", "2", "cluster", NAME, "data", folder.toString());
      configs.add(ConfigReader.read(new ConfigSources(settings, Map.of(), Optional.empty()), share));
    }
    FoundedCluster.write(NAME, addresses);
    for (EffectiveConfig config : configs) {
      Lifetime lifetime = new Lifetime(() -> {}, Throwable::printStackTrace);
      lifetimes.add(lifetime);
      nodes.add(CompletableFuture.supplyAsync(
          () -> NodeShell.embed(config, NodeAssembly.withoutDiscovery(), Optional.empty(), lifetime),
          WarmUpCluster::inNewThread));
    }
  }

  private static void inNewThread(Runnable task) { Thread.ofPlatform().name("warm-up").start(task); }

  /** All are open at the same time, so they differ. */
  static List<Integer> freePorts(int count) throws IOException {
    if (count == 0) return new ArrayList<>();
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
      List<Integer> ports = freePorts(count - 1);
      ports.add(socket.getLocalPort());
      return ports;
    }
  }

  /** Sends traffic to all nodes: until there are several regions, and then for so long. */
  public void exercise(Duration duration) throws IOException {
    try (WarmUpTraffic traffic = new WarmUpTraffic()) {
      for (CompletableFuture<NodeShell> node : nodes) traffic.connect(await(node), CONNECTIONS_PER_NODE);
      traffic.split(await(nodes.getFirst()), deadlineNanos);
      traffic.run(duration);
    }
  }

  private NodeShell await(CompletableFuture<NodeShell> node) throws IOException {
    try {
      return node.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException failed) {
      throw new IOException("a node of the cluster has not started: " + failed, failed);
    } catch (InterruptedException interrupted) {
      throw ClusterLink.interrupted();
    }
  }

  /** Stops all nodes at once, also those that still start. One whose start has failed has released everything. */
  @Override
  public void close() {
    lifetimes.forEach(Lifetime::shutDown);
    nodes.stream().map(node -> node.handleAsync((started, _) -> {
      if (started != null) started.stop();
      return null;
    }, WarmUpCluster::inNewThread)).toList().forEach(CompletableFuture::join);
  }
}
