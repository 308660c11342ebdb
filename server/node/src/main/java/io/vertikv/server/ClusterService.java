package io.vertikv.server;

import io.vertikv.placement.ids.IdOutcome;
import io.vertikv.placement.ids.RequestKey;
import io.vertikv.resp.acl.Access;
import io.vertikv.server.cluster.BusEndpoint;
import io.vertikv.server.cluster.ClusterIdentity;
import io.vertikv.server.cluster.ClusterNode;
import io.vertikv.server.core.StoreMembership;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.node.Readiness;
import io.vertikv.server.node.Service;
import io.vertikv.server.node.StartRefused;
import io.vertikv.server.store.StoreService;
import io.vertikv.store.rpc.StoreAddress;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node as one of a cluster: who it is, where the others are, and the door for those who come later. */
final class ClusterService implements Service {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterService.class);
  private static final String CHECK = "cluster";
  /** Names the wishes for ids of stores, apart from all other wishes. */
  private static final long STORE_IDS = 0x73746f7265L;
  private static final long ADMISSION_MILLIS = 5_000;

  private final NodeContext context;
  private final ClusterNode node;
  private final BackgroundThreads background;

  private ClusterService(NodeContext context, ClusterNode node) {
    this.context = context;
    this.node = node;
    background = new BackgroundThreads(context.vertx());
  }

  static boolean wanted(NodeContext context) {
    return ClusterNode.wanted(context.config(), context.data());
  }

  /** Reads who this node is and, if it discovers, goes to find the others. Blocks for the disk. */
  static ClusterService open(NodeContext context, boolean discovers) {
    ClusterNode node = ClusterNode.open(context.config(), context.data(), context.fatal());
    ClusterService service = new ClusterService(context, node);
    service.background.start(context, node.identity().isComplete());
    if (discovers) node.start();
    context.readiness().check(CHECK, () -> membership(node));
    return context.lifetime().opened(service);
  }

  /** What is odd around a node that belongs to its cluster is told, and keeps no client away. */
  private static Readiness.Check membership(ClusterNode node) {
    String said = node.hindrance();
    if (!node.identity().isComplete())
      return Readiness.Check.fail(said.isEmpty() ? "looking for the other nodes" : said);
    return Readiness.Check.pass(said.isEmpty() ? "as it should be" : said);
  }

  /** Blocks until the cluster is founded or joined; at once for a node that was part of it before. */
  StoreMembership member() {
    if (!node.identity().isComplete())
      LOG.info("waiting at {} for the other nodes of the cluster {}", node.address(),
          context.config().cluster().name());
    try {
      ClusterIdentity identity = context.lifetime().await(node.identity());
      return new StoreMembership(identity.clusterName(), identity.store(), new TreeSet<>(identity.founders().keySet()),
          node.directory()::addresses, node.directory()::listen, node::forget,
          new StoreMembership.Clients(node.directory()::clients, node::serves), node.authentication(),
          identity.growing());
    } catch (CompletionException failed) {
      throw new StartRefused("cannot join or form the cluster: " + failed.getCause().getMessage(), failed);
    }
  }

  /** From now on others may join, with ids from the placement group. A former single node waits for {@link #grown}. */
  void admitThrough(StoreService store, Access access) {
    node.watch(access::hasOwnPassword);
    if (!store.startsAlone()) admitThrough(store);
  }

  private void admitThrough(StoreService store) {
    node.admitThrough((nodeId, address) -> admit(store, nodeId, address));
  }

  /** Lets others join a former single node. Fails if that cannot be recorded now. */
  Future<Void> grown(StoreService store) {
    return node.grown().onSuccess(_ -> admitThrough(store));
  }

  private static Future<Long> admit(StoreService store, long nodeId, StoreAddress address) {
    Promise<Long> promise = Promise.promise();
    store.allocateId(new RequestKey(STORE_IDS, nodeId), ADMISSION_MILLIS, outcome -> {
      String noId = "no id for the store at " + address + ": ";
      switch (outcome) {
        case IdOutcome.Allocated(long id) -> promise.complete(id);
        case IdOutcome.NotLeader _, IdOutcome.Unknown _ -> promise.fail(noId + "no placement leader has answered");
        case IdOutcome.Unavailable(String reason) -> promise.fail(noId + reason);
        case IdOutcome.Refused(String reason) -> promise.fail(noId + reason);
      }
    });
    return promise.future();
  }

  void open(BusEndpoint door) { node.open(door); }

  void close(BusEndpoint door) { node.close(door); }

  @Override
  public String name() { return "cluster"; }

  @Override
  public Future<?> start() { return Future.succeededFuture(); }

  @Override
  public Future<?> stop() {
    background.stop();
    return context.vertx().executeBlocking(Executors.callable(() -> node.close()));
  }
}
