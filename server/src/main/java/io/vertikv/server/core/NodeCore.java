package io.vertikv.server.core;

import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.server.feature.NodeFeature;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Mailbox;
import io.vertikv.txn.coordinate.ReadTimestamps;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A node, built from ports. It has four parts: the {@link SharedStore}, the {@link StoreLoop}, placement ({@link PlacementPeer},
 * {@link StorePlacement}) and the front end ({@link StoreRouting}, {@link NodeFrontEnd}). A server has them all. A simulation may
 * leave out placement or the front end, whose accessors then return null.
 *
 * <p>The shell constructs it, opens the front end, and then calls {@link #start}, {@link #everySecond}, {@link #collectGarbage} and
 * {@link #stop} on the home loop. It also passes what other stores send to this {@link Mailbox}, on that loop.
 */
public final class NodeCore implements Mailbox {

  private final NodePorts ports;
  private final SharedStore store;
  private final StoreLoop home;
  private final PlacementPeer peer;
  private final StorePlacement placement;
  private final StoreRouting routing;
  private NodeFrontEnd frontEnd;
  private Runnable regionsChanged = () -> {};
  private long seconds;
  private long collections;

  /** Recovers the store and opens its replicas, but replays nothing yet. Blocks. */
  public NodeCore(NodePorts ports) {
    this.ports = ports;
    Optional<TimestampSource> external = ports.probe().timestampsWithoutPlacement();
    ReadTimestamps reads = new ReadTimestamps();
    store = new SharedStore(ports, external.isEmpty());
    home = new StoreLoop(store, ports.links().home());
    peer = external.isEmpty() ? new PlacementPeer(store, home) : null;
    TimestampSource timestamps = external.orElseGet(() -> peer.timestamps());
    routing = ports.config().frontEnd().map(front -> new StoreRouting(store, front.route(), timestamps, reads))
        .orElse(null);
    home.open(timestamps, peer, routing == null ? null : routing.replicas());
    placement = peer == null ? null : new StorePlacement(store, home, peer, reads);
    if (routing == null) return;
    routing.replicas().onNews(this::changed);
    routing.replicas().look();
  }

  /** Builds the front end from its features. Once, before the start; may block. */
  public FrontEnd openFrontEnd(List<NodeFeature> features) {
    frontEnd = new NodeFrontEnd(store, routing, ports.config().frontEnd().orElseThrow(), features);
    return frontEnd.frontEnd();
  }

  /** Before the start. The listener runs on the home loop when a local replica has a new leader, range or membership. */
  public void onRegionsChanged(Runnable listener) {
    regionsChanged = listener;
  }

  private void changed(List<RegionHost.Hosted> regions) {
    if (placement != null) placement.changed(regions);
    regionsChanged.run();
  }

  /**
   * Starts all groups, which elect and replay.
   *
   * @throws IllegalStateException if a complete node of a cluster has no handler for a kind of request
   */
  public void start() {
    if (placement != null && routing != null && !ports.member().isAlone()) store.dispatcher().requireAllKinds();
    home.start();
  }

  /** For a new store in a cluster: waits a few seconds at most for the cluster version to rise; see {@link FirstVersion}. */
  public void awaitFirstVersion(Runnable then) {
    new FirstVersion(home.loop(), ports.version(), placement::upgrade).await(() -> {
      frontEnd.tick();
      then.run();
    });
  }

  public void everySecond() {
    if (seconds++ % secondsPerPass() == 0) checkAllRegions();
    if (peer != null) peer.followRegion();
    store.quarantine().everySecond();
    List<RegionHost.Hosted> regions = home.everySecond();
    if (placement != null) placement.everySecond(regions);
    if (routing == null) return;
    frontEnd.tick();
    routing.everySecond(regions);
  }

  /** How long one pass over all regions takes. Work that visits them all at once runs only this often. */
  public int secondsPerPass() {
    return 1 + store.host().count() / StoreLoop.GROUPS_PER_SECOND;
  }

  private void checkAllRegions() {
    if (placement != null) placement.lookAtAll();
    if (routing != null) routing.refreshRoutes();
    home.trimCaches();
  }

  /** Drops old request ids and replaced versions. Call it at the interval of garbage collection. */
  public void collectGarbage() {
    if (collections++ % secondsPerPass() == 0) home.collectGarbage();
  }

  /** Stops the expiry of keys; the first step of a shutdown. */
  public void stopHousekeeping() {
    frontEnd.stopHousekeeping();
  }

  public void stop() {
    home.stop();
    if (peer != null) peer.stop();
  }

  /** Whether this store was removed from the cluster and holds no replica any more. */
  public boolean isRemoved() {
    boolean placing = !peer.group().isRetired() && peer.group().membership().isInitialised();
    return !store.tombstones().isEmpty() && !placing && store.host().all().isEmpty()
        && store.quarantine().all().isEmpty();
  }

  @Override
  public void received(long fromStore, List<GroupMessage> messages) { home.groups().received(fromStore, messages); }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    home.groups().asked(fromStore, payload, answer);
  }

  @Override
  public void connected(long other) {
    home.groups().connected(other);
    if (frontEnd != null) frontEnd.connected(other);
  }

  @Override
  public void disconnected(long other) { home.groups().disconnected(other); }

  public SharedStore store() { return store; }

  public StoreLoop home() { return home; }

  public PlacementPeer placementPeer() { return peer; }

  public StorePlacement placement() { return placement; }

  public StoreRouting routing() { return routing; }
}
