package io.vertikv.server.cluster;

import static io.vertikv.server.cluster.ClusterNodeTest.await;
import static io.vertikv.server.cluster.ClusterNodeTest.config;
import static io.vertikv.server.cluster.ClusterNodeTest.freePorts;
import static io.vertikv.server.cluster.ClusterNodeTest.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.multimap.MultiMap;
import com.hazelcast.multimap.impl.MultiMapService;
import com.hazelcast.spi.impl.eventservice.EventRegistration;
import com.hazelcast.spi.impl.eventservice.EventService;
import io.vertikv.server.config.DiscoveryConfig;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.spi.cluster.hazelcast.impl.HazelcastNodeInfo;
import io.vertx.spi.cluster.hazelcast.impl.HazelcastRegistrationInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes whose event bus loses a connection, or whose Hazelcast loses what the event bus depends on. */
@Tag("slow")
class EventBusRepairTest {
  private static final String SUBSCRIPTIONS = "__vertx.subs";
  private static final int ACCEPT_MILLIS_MAX = 60_000;

  @TempDir
  private Path folder;
  private final List<Integer> ports = freePorts(3);
  private final List<ClusterNode> nodes = new ArrayList<>();
  private final CompletableFuture<Throwable> fatal = new CompletableFuture<>();

  @AfterEach
  void closeAll() {
    nodes.parallelStream().forEach(ClusterNode::close);
    assertNull(fatal.getNow(null));
  }

  @Test
  void aFounderThatMissesTheEventOfANewSubscriberStillReachesIt() throws Exception {
    ClusterNode first = start(3);
    ClusterNode second = start(3);
    until(() -> second.hindrance().endsWith(first.address() + ", " + second.address()), second::hindrance);
    HazelcastInstance hazelcast = hazelcastOf(first).orElseThrow();
    EventService events = ((HazelcastInstanceProxy) hazelcast).getOriginal().node.getNodeEngine().getEventService();
    EventRegistration listener = events.getRegistrations(MultiMapService.SERVICE_NAME, SUBSCRIPTIONS).stream()
        .filter(each -> each.getSubscriber().equals(hazelcast.getCluster().getLocalMember().getAddress())).findAny()
        .orElseThrow();
    assertTrue(events.deregisterListener(MultiMapService.SERVICE_NAME, SUBSCRIPTIONS, listener.getId()));

    start(3);
    for (ClusterNode node : nodes) assertEquals(3, await(node.identity()).founders().size());
    // The founders can commit without the first node's messages to the third, but only the first node says where it serves.
    ClientAddress clients = new ClientAddress("a.example", 6379, 0);
    first.serves(clients);
    until(() -> nodes.getLast().directory().clients().containsValue(clients), () -> "the first node is not heard");
    assertSame(hazelcast, hazelcastOf(first).orElseThrow(), "the repair needs no restart of discovery");
  }

  @Test
  void aNodeRestoresItsLostSubscriptionAndAddress() throws Exception {
    ClusterNode node = start(1);
    await(node.identity());
    until(() -> hazelcastOf(node).isPresent(), () -> "discovery does not start");
    HazelcastInstance hazelcast = hazelcastOf(node).orElseThrow();
    MultiMap<String, Object> subscriptions = hazelcast.getMultiMap(SUBSCRIPTIONS);
    Map<String, Object> addresses = hazelcast.getMap("__vertx.nodeInfo");
    until(() -> subscriptions.size() > 0, () -> "the node does not subscribe");

    subscriptions.clear();
    addresses.clear();
    until(() -> subscriptions.size() > 0, () -> "the subscription stays lost");
    until(() -> !addresses.isEmpty(), () -> "the address stays lost");
  }

  @Test
  void aWriteToASubscriberThatHasJustEndedThrowsNoException() throws Exception {
    ClusterNode node = start(1);
    Promise<EventBus> opened = Promise.promise();
    Promise<Context> loop = Promise.promise();
    node.open(bus -> {
      MessageConsumer<?> consumer = bus.consumer("loop", _ -> loop.complete(Vertx.currentContext()));
      consumer.completion().map(bus).onComplete(opened);
      return List.of(consumer);
    });
    EventBus bus = await(opened.future()).send("loop", "");
    Context context = await(loop.future());
    List<Throwable> unhandled = new CopyOnWriteArrayList<>();
    context.owner().exceptionHandler(unhandled::add);

    try (ServerSocket subscriber = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      subscriber.setSoTimeout(ACCEPT_MILLIS_MAX);
      HazelcastInstance hazelcast = hazelcastOf(node).orElseThrow();
      hazelcast.getMap("__vertx.nodeInfo").put("other",
          new HazelcastNodeInfo(new NodeInfo("127.0.0.1", subscriber.getLocalPort(), null)));
      hazelcast.getMultiMap(SUBSCRIPTIONS).put("news",
          new HazelcastRegistrationInfo(new RegistrationInfo("other", 0, false)));
      bus.publish("news", "first");
      Socket connection = subscriber.accept();
      assertTrue(connection.getInputStream().read() >= 0);
      Promise<Void> written = Promise.promise();
      // In one task, so that the loop cannot read the reset before it writes.
      context.runOnContext(_ -> {
        reset(connection);
        bus.publish("news", "second");
        context.owner().timer(1).onComplete(written);
      });
      await(written.future());
    }
    assertEquals(List.of(), unhandled);
  }

  private static void reset(Socket connection) {
    try (connection) {
      connection.setSoLinger(true, 0);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private ClusterNode start(int founders) throws IOException {
    String join = ports.stream().limit(founders).map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    int port = ports.get(nodes.size());
    Path data = Files.createDirectory(folder.resolve(String.valueOf(port)));
    ClusterNode node = ClusterNode.open(config(port, join), data, fatal::complete);
    nodes.add(node);
    node.start();
    return node;
  }

  private static Optional<HazelcastInstance> hazelcastOf(ClusterNode node) {
    String address = "127.0.0.1:" + (node.address().port() + DiscoveryConfig.PORT_OFFSET);
    return Hazelcast.getAllHazelcastInstances().stream()
        .filter(each -> address.equals(each.getConfig().getNetworkConfig().getPublicAddress())).findAny();
  }
}
