package io.vertikv.server.cluster;

import com.hazelcast.config.Config;
import io.vertx.core.Future;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A cluster manager that repairs the event bus on request, because the event bus does not recover from a lost event or entry of
 * Hazelcast. Vert.x reads the subscribers of an address once and caches them. Only an entry event of Hazelcast updates that cache, and
 * Hazelcast neither acknowledges nor repeats such events. A node that misses one never publishes to the new subscriber.
 */
final class RefreshingClusterManager extends HazelcastClusterManager {
  private volatile RegistrationListener subscriberCache;

  RefreshingClusterManager(Config config) { super(config); }

  @Override
  public void registrationListener(RegistrationListener listener) {
    super.registrationListener(listener);
    subscriberCache = listener;
  }

  /** Reads the subscribers of an address into the cache of Vert.x, and returns the node ids of those that are members. */
  Future<Set<String>> refreshSubscribers(String address) {
    return Future.<List<RegistrationInfo>>future(read -> getRegistrations(address, read)).map(registrations -> {
      subscriberCache.registrationsUpdated(new RegistrationUpdateEvent(address, registrations));
      Set<String> members = Set.copyOf(getNodes());
      return registrations.stream().map(RegistrationInfo::nodeId).filter(members::contains).collect(Collectors.toSet());
    });
  }

  /** Stores this node's host and port again if Hazelcast has lost them. Other nodes cannot connect without them. */
  Future<Void> restoreNodeInfo() {
    return Future.<NodeInfo>future(read -> getNodeInfo(getNodeId(), read)).<Void>mapEmpty()
        .recover(missing -> Future.future(stored -> setNodeInfo(getNodeInfo(), stored)));
  }
}
