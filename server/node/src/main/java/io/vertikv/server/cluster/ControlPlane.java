package io.vertikv.server.cluster;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import io.vertikv.server.config.NodeConfig;
import io.vertikv.store.rpc.StoreAddress;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.impl.VertxThread;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.VertxThreadFactory;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A clustered Vert.x, and on its event bus the address where the nodes of one cluster name talk. It is an instance of its
 * own, with two threads, beside the one that serves: Hazelcast may take its time or fail, and neither the start of a node
 * nor a request ever waits for it. What is published may be lost.
 *
 * <p>After a split of Hazelcast has healed, registrations of the event bus may be gone (vertx-hazelcast issues 90 and 109);
 * this class registers anew whenever the members have changed. Not so what others listen to ({@link BusEndpoint}): a consumer that goes
 * drops what was on its way to it, and somebody waits for an answer. The cluster manager publishes those again by itself.
 *
 * <p>Hazelcast may also lose an entry or an event without a later change of members, so {@link #tick} checks the event bus periodically.
 */
final class ControlPlane {
  /** Tells the threads of this Vert.x from those of the one that serves. */
  static final String THREAD_PREFIX = "discovery-";
  private static final Logger LOG = LoggerFactory.getLogger(ControlPlane.class);
  private static final int WORKERS = 2;
  /** The event bus is refreshed at each of so many ticks after a change of members, when losses are likely, and then once in so many. */
  private static final int REFRESH_TICKS = 10;

  /** What happens here, told on threads of Vert.x and Hazelcast. */
  interface Listener {
    /** @throws IllegalArgumentException when it is not understood */
    void received(JsonObject message);

    void membersChanged();
  }

  private static final class NamedThreads implements VertxThreadFactory {
    @Override
    public VertxThread newVertxThread(Runnable task, String name, boolean worker, long timeMax, TimeUnit unit) {
      return new VertxThread(task, THREAD_PREFIX + name, worker, timeMax, unit);
    }
  }

  private final Vertx vertx;
  private final RefreshingClusterManager manager;
  private final String address;
  private final Listener listener;
  private MessageConsumer<JsonObject> consumer;
  private volatile Cluster members;
  private final Map<BusEndpoint, List<MessageConsumer<?>>> doors = new ConcurrentHashMap<>();
  private final AtomicLong ticksSinceChange = new AtomicLong();
  private Future<?> refresh = Future.succeededFuture();
  private volatile int subscribers;

  private ControlPlane(Vertx vertx, RefreshingClusterManager manager, String address, Listener listener) {
    this.vertx = vertx;
    this.manager = manager;
    this.address = address;
    this.listener = listener;
  }

  /** May ask the name service, and so block for a moment; does not wait for other nodes. */
  static Future<ControlPlane> open(NodeConfig config, StoreAddress self, Collection<StoreAddress> known,
      Listener listener) {
    HazelcastProtocol.choose();
    RefreshingClusterManager hazelcast;
    try {
      hazelcast = new RefreshingClusterManager(HazelcastSettings.of(config, self, known));
    } catch (UnknownHostException unknown) {
      return Future.failedFuture(unknown);
    }
    EventBusOptions bus = new EventBusOptions().setHost(config.listen().bind()).setPort(config.busPort())
        .setClusterPublicHost(self.host()).setClusterPublicPort(config.busPort()).setReconnectAttempts(0);
    VertxOptions options = new VertxOptions().setEventBusOptions(bus).setEventLoopPoolSize(1)
        .setWorkerPoolSize(WORKERS).setInternalBlockingPoolSize(WORKERS).setDisableTCCL(true)
        .setBlockedThreadCheckInterval(Long.MAX_VALUE / 2) // its workers wait for Hazelcast, which is as it should be
        .setFileSystemOptions(new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false));
    return VertxBootstrap.create().options(options).clusterManager(hazelcast).threadFactory(new NamedThreads()).init()
        .clusteredVertx().map(vertx -> {
          UnconfirmedSends.install(vertx);
          ControlPlane plane = new ControlPlane(vertx, hazelcast, "vertikv." + config.cluster().name() + ".nodes",
              listener);
          plane.register();
          plane.follow(hazelcast.getHazelcastInstance());
          return plane;
        });
  }

  /** Tells everybody; may be lost. */
  void publish(JsonObject message) {
    vertx.eventBus().publish(address, message);
  }

  /** Something more is listened to; once, however often it is said. */
  void open(BusEndpoint door) {
    doors.computeIfAbsent(door, opened -> opened.open(vertx.eventBus()));
  }

  void close(BusEndpoint door) {
    List<MessageConsumer<?>> consumers = doors.remove(door);
    if (consumers != null) consumers.forEach(ControlPlane::unregister);
  }

  Future<Void> close() { return vertx.close(); }

  /** How many nodes and clients of the event bus take part, with this node. */
  int nodes() {
    return members.getMembers().size();
  }

  /** How many members listened to {@link #publish} at the last refresh, with this node and without clients; 0 before the first. */
  int subscribers() {
    return subscribers;
  }

  /**
   * Refreshes the subscribers to which this node publishes, and restores the entries by which other nodes reach it. Does not block.
   * For one thread, which must not call it after {@link #close()}.
   */
  void tick() {
    long ticks = ticksSinceChange.incrementAndGet();
    if (ticks > REFRESH_TICKS && ticks % REFRESH_TICKS != 0 || !refresh.isComplete()) return;
    refresh = manager.refreshSubscribers(address).compose(nodeIds -> {
      subscribers = nodeIds.size();
      if (!nodeIds.contains(manager.getNodeId())) register();
      return manager.restoreNodeInfo();
    }).onFailure(failure -> LOG.debug("refreshing the event bus failed; a later tick tries again", failure));
  }

  private void follow(HazelcastInstance hazelcast) {
    members = hazelcast.getCluster();
    members.addMembershipListener(new MembershipListener() {
      @Override
      public void memberAdded(MembershipEvent event) { changed(); }

      @Override
      public void memberRemoved(MembershipEvent event) { changed(); }
    });
    hazelcast.getLifecycleService().addLifecycleListener(event -> {
      if (event.getState() == LifecycleState.MERGED) changed();
    });
  }

  private void changed() {
    ticksSinceChange.set(0);
    register();
    listener.membersChanged();
  }

  /** The new registration comes before the old one goes; what arrives twice does no harm. */
  private synchronized void register() {
    MessageConsumer<JsonObject> before = consumer;
    consumer = vertx.eventBus().consumer(address, this::received);
    if (before != null) unregister(before);
  }

  private static void unregister(MessageConsumer<?> consumer) {
    consumer.unregister()
        .onFailure(failure -> LOG.debug("an event bus consumer could not be unregistered", failure));
  }

  private void received(Message<JsonObject> message) {
    try {
      listener.received(message.body());
    } catch (IllegalArgumentException notUnderstood) {
      LOG.warn("a message of another node is not understood and was dropped: {}", notUnderstood.getMessage());
    }
  }
}
