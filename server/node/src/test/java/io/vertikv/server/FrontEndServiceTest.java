package io.vertikv.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.resp.server.RespServer;
import io.vertikv.server.cluster.FoundedCluster;
import io.vertikv.server.config.ConfigReader;
import io.vertikv.server.config.ConfigSources;
import io.vertikv.server.config.EffectiveConfig;
import io.vertikv.server.config.setting.Machine;
import io.vertikv.server.node.Lifetime;
import io.vertikv.server.node.Service;
import io.vertikv.server.shell.NodeShell;
import io.vertikv.server.store.StoreService;
import io.vertikv.store.rpc.StoreAddress;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.deployment.DeploymentContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class FrontEndServiceTest {
  private static final String HOST = "127.0.0.1";
  private static final String CLUSTER = "stopping";
  private static final Machine MACHINE = new Machine(2, 1L << 30, 1L << 28);

  @TempDir
  private Path folder;
  private StoreService store;

  /** The simulator shows what the store's wait achieves, but it has no {@link FrontEndService}. */
  @Test
  void theLoopsOfAStoppingNodeKeepTheirTimersUntilTheStoreHasGivenItsLastAnswers() throws IOException {
    NodeShell node = startMember();
    Future<Boolean> hasWaited;
    try {
      // A store has one wait, and this call returns it. If the front end has not begun it, it cannot have ended.
      hasWaited = endOfTimers(node).map(_ -> store.awaitLastAnswers(60_000).isComplete());
    } finally {
      node.stop();
    }
    assertTrue(hasWaited.await(), "the timers have ended before the store's last answers");
  }

  private static Future<Void> endOfTimers(NodeShell node) {
    return ((VertxInternal) node.vertx()).deploymentManager().deployments().stream().map(DeploymentContext::deployment)
        .filter(deployment -> deployment.instances().stream().anyMatch(RespServer.class::isInstance))
        .flatMap(deployment -> deployment.contexts().stream())
        .map(context -> ((ContextInternal) context).closeFuture().future()).findFirst().orElseThrow();
  }

  /** The only member of a cluster, because a single node has no other stores to answer. */
  private NodeShell startMember() throws IOException {
    EffectiveConfig config = configWithFreePorts();
    FoundedCluster.write(CLUSTER, Map.of(folder, new StoreAddress(HOST, config.node().listen().nodePort())));
    return NodeShell.embed(config, (context, admin) -> {
      List<Service> services = NodeAssembly.withoutDiscovery().assemble(context, admin);
      for (Service each : services) if (each instanceof StoreService found) store = found;
      return services;
    }, Optional.empty(), new Lifetime(() -> {}, Throwable::printStackTrace));
  }

  private EffectiveConfig configWithFreePorts() throws IOException {
    try (ServerSocket node = anyPort(); ServerSocket discovery = anyPort(); ServerSocket bus = anyPort()) {
      Map<String, String> settings = Map.of("bind", HOST, "port", "0", "admin-port", "0", "node-port",
          "" + node.getLocalPort(), "discovery.port", "" + discovery.getLocalPort(), "discovery.bus-port",
          "" + bus.getLocalPort(), "server.cluster-client-offset", "0", "server.event-loops", "1", "cluster", CLUSTER,
          "data", folder.toString());
      return ConfigReader.read(new ConfigSources(settings, Map.of(), Optional.empty()), MACHINE);
    }
  }

  private static ServerSocket anyPort() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getByName(HOST));
  }
}
