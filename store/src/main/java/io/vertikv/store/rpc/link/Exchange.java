package io.vertikv.store.rpc.link;

import io.vertikv.store.rpc.LoopPlacement;
import io.vertikv.store.rpc.RpcConfig;
import io.vertikv.store.rpc.RpcCounters;
import io.vertikv.store.rpc.StoreIdentity;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import java.util.Optional;

/**
 * What the loops of one store share: who they are, and how to hand one another what arrived on the wrong loop. All transports
 * are attached before the first of them starts; nothing changes afterwards but the counters and the lives.
 */
public final class Exchange {
  private final StoreIdentity self;
  private final RpcConfig config;
  private final LoopPlacement placement;
  private final RpcCounters counters = new RpcCounters();
  private final Incarnations lives = new Incarnations();
  private final ClusterVersion version;
  private final LoopTransport[] loops;

  /** Of a store that has not heard of any version. */
  public Exchange(StoreIdentity self, RpcConfig config, LoopPlacement placement, int loops) {
    this(self, config, placement, loops, ClusterVersion.unheard(new NodeVersion("", Feature.NEWEST)));
  }

  public Exchange(StoreIdentity self, RpcConfig config, LoopPlacement placement, int loops, ClusterVersion version) {
    if (loops < 1 || loops > 0xFFFF) throw new IllegalArgumentException("loops must be 1 to 65535: " + loops);
    this.self = self;
    this.config = config;
    this.placement = placement;
    this.version = version;
    this.loops = new LoopTransport[loops];
  }

  public StoreIdentity self() { return self; }

  public RpcConfig config() { return config; }

  public RpcCounters counters() { return counters; }

  LoopPlacement placement() { return placement; }

  Incarnations lives() { return lives; }

  ClusterVersion version() { return version; }

  /** What another store has said of its program when it was met last; empty: it was not met since this one started. Any thread. */
  public Optional<NodeVersion> versionOf(long store) {
    return lives.version(store);
  }

  void attach(LoopTransport transport) { loops[transport.index()] = transport; }

  LoopTransport loop(int index) {
    return loops[index];
  }

  int loops() { return loops.length; }

  /** The store has connected with one of the loops: all of them learn that it lives. Any thread. */
  void greeted(StoreIdentity other) {
    for (LoopTransport each : loops) each.loop().execute(() -> each.greeted(other));
  }
}
