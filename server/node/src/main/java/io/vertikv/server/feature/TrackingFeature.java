package io.vertikv.server.feature;

import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.tracking.ClusterTracking;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.version.Feature;
import java.util.Map;

/** Sends invalidations to clients that cache keys, on whichever node the keys change. */
final class TrackingFeature implements NodeFeature {

  private FeatureHost host;
  /** Null on a single node. */
  private ClusterTracking tracking;

  @Override
  public void attach(FrontEnd frontEnd, FeatureHost node) {
    host = node;
    frontEnd.tracking().follow(host.changes());
    if (host.isAlone()) return;
    tracking = new ClusterTracking(frontEnd.tracking(), host.background(), host.transports().apply(host.background()),
        host.identity().store(), host.identity().incarnation(), host.reaches());
  }

  @Override
  public Map<RequestKind, RequestDispatcher.RequestHandler> handlers() {
    return tracking == null ? Map.of() : Map.of(RequestKind.TRACKING, tracking, RequestKind.KEY_DIRECTORY, tracking);
  }

  @Override
  public void tick() {
    if (tracking != null) tracking.look(host.others().get(), host.version().supports(Feature.KEY_DIRECTORIES));
  }

  @Override
  public void connected(long store) { tracking.connected(store); }
}
