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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes whose Hazelcast loses what the event bus depends on. */
@Tag("slow")
class EventBusRepairTest {
  private static final String SUBSCRIPTIONS = "__vertx.subs";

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
