package io.vertikv.proof.soak;

import com.hazelcast.config.Config;
import com.hazelcast.config.NetworkConfig;
import io.vertikv.client.ClientOptions;
import io.vertikv.client.FailureCode;
import io.vertikv.client.Reply;
import io.vertikv.client.Transaction;
import io.vertikv.client.VertikvClient;
import io.vertikv.client.VertikvException;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.workload.RequestOutcome;
import io.vertikv.server.config.DiscoveryConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.spi.cluster.hazelcast.ConfigUtil;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;

/** A program on the cluster's event bus. It stays a member for the whole run, while nodes leave and join. */
final class BusMember implements AutoCloseable {
  private static final String HOST = "127.0.0.1";
  private static final long ANSWER_MILLIS = 15_000;

  private final Vertx vertx;
  private final VertikvClient client;
  private final List<Integer> redisPorts;

  /** Blocks until the program has joined. */
  BusMember(ChaosCluster cluster) throws IOException {
    redisPorts = cluster.nodes().stream().map(ChaosNode::redisPort).toList();
    vertx = Vertx.builder()
        .with(new VertxOptions().setEventLoopPoolSize(1).setEventBusOptions(new EventBusOptions().setHost(HOST)))
        .withClusterManager(new HazelcastClusterManager(discovery(cluster))).buildClustered().await();
    client = VertikvClient.create(vertx,
        new ClientOptions(Credentials.APP.user(), Credentials.APP.password(), ANSWER_MILLIS));
  }

  /** As docs/use/java-client.md asks of a program. The member looks only at the nodes' ports, and listens only on the loopback. */
  private static Config discovery(ChaosCluster cluster) throws IOException {
    System.setProperty("hazelcast.internal.override.version", "5.6.0");
    System.setProperty("hazelcast.logging.type", "slf4j");
    Config config = ConfigUtil.loadConfig().setClusterName("vertikv-" + SoakNodes.CLUSTER).setLiteMember(true)
        .setProperty("hazelcast.partition.count", "13").setProperty("hazelcast.phone.home.enabled", "false")
        .setProperty("hazelcast.socket.bind.any", "false")
        // A step of a clock may split Hazelcast's cluster, and by default a member looks for the other half only after minutes.
        .setProperty("hazelcast.merge.first.run.delay.seconds", "1")
        .setProperty("hazelcast.merge.next.run.delay.seconds", "3");
    NetworkConfig network = config.getNetworkConfig().setPort(ChaosPorts.free(1).getFirst().node())
        .setPortAutoIncrement(false);
    network.getInterfaces().setEnabled(true).setInterfaces(List.of(HOST));
    network.getJoin().getAutoDetectionConfig().setEnabled(false);
    network.getJoin().getMulticastConfig().setEnabled(false);
    network.getJoin().getTcpIpConfig().setEnabled(true).setMembers(
        cluster.nodes().stream().map(node -> HOST + ":" + (node.nodePort() + DiscoveryConfig.PORT_OFFSET)).toList());
    return config;
  }

  /** Returns a client that increments this new key in transactions, at the nodes that the bus chooses. */
  RepeatedSteps.Step counter(String key) {
    return new Counter(key);
  }

  private record Increment(int node, long value) {}

  private final class Counter implements RepeatedSteps.Step {
    private final String key;
    private long lastValue;
    private long unknown;

    Counter(String key) { this.key = key; }

    @Override
    public OptionalInt run() throws InterruptedException {
      try {
        Increment done = client.transactions().run(this::increment).toCompletionStage().toCompletableFuture().get();
        long others = done.value - lastValue - 1;
        if (others < 0 || others > unknown)
          throw new TrialFailed(
              key + " has risen from " + lastValue + " to " + done.value + ", with " + unknown + " unknown commits");
        lastValue = done.value;
        unknown -= others;
        return OptionalInt.of(done.node);
      } catch (ExecutionException failed) {
        if (!(failed.getCause() instanceof VertikvException refusal) || !isExplained(refusal))
          throw new TrialFailed("no fault explains " + failed.getCause(), failed);
        if (!refusal.code().nothingDone()) unknown++;
        return OptionalInt.empty();
      }
    }

    /** All commands of a transaction go to one node. */
    private Future<Increment> increment(Transaction transaction) {
      return transaction.command("CONFIG", "GET", "port").compose(
          port -> transaction.command("INCR", key).map(value -> new Increment(nodeOf(port), value.integer())));
    }
  }

  private int nodeOf(Reply setting) { return redisPorts.indexOf(Integer.valueOf(setting.items().getLast().text())); }

  private static boolean isExplained(VertikvException refusal) {
    return refusal.code() == FailureCode.NO_SERVER || refusal.code().worthRepeating()
        || !(RequestOutcome.ofError(refusal.getMessage()) instanceof RequestOutcome.Strange);
  }

  @Override
  public void close() { vertx.close().await(); }
}
