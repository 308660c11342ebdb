package io.vertikv.server.feature;

import io.vertikv.resp.events.SharedPause;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.version.Feature;
import java.util.Map;

/** Stops expiry and eviction on all nodes during a CLIENT PAUSE at any of them. */
final class ClientPauseFeature implements NodeFeature {
  private SharedPause pause;

  @Override
  public void attach(FrontEnd frontEnd, FeatureHost host) {
    pause = new SharedPause(frontEnd.events().removals(),
        new SharedPause.Ports(host.identity().store(), host.loop(), host.transport(),
            () -> host.peers(Feature.SHARED_PAUSES), () -> frontEnd.clients().pauseMillisLeft(host.loop().nanoTime())));
  }

  @Override
  public Map<RequestKind, RequestDispatcher.RequestHandler> handlers() {
    return Map.of(RequestKind.CLIENT_PAUSE, pause);
  }

  @Override
  public void tick() { pause.tick(); }

  @Override
  public void connected(long store) { pause.connected(store); }
}
