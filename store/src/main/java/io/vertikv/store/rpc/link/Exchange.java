package io.vertikv.store.rpc.link;

import io.vertikv.store.rpc.LoopPlacement;
import io.vertikv.store.rpc.RpcConfig;
import io.vertikv.store.rpc.RpcCounters;
import io.vertikv.store.rpc.StoreIdentity;
import io.vertikv.store.rpc.codec.Hello;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * What the loops of one store share: who they are, and how to hand one another what arrived on the wrong loop. All transports
 * are attached before the first of them starts; nothing changes afterwards but the counters and what is known of other stores.
 */
public final class Exchange {
  private final StoreIdentity self;
  private final RpcConfig config;
  private final LoopPlacement placement;
  private final RpcCounters counters;
  private final Incarnations lives;
  private final boolean ofTimestampLoop;
  private final ClusterVersion version;
  private final PeerAuthentication authentication;
  private final Map<Long, String> troubles = new ConcurrentSkipListMap<>();
  private final LoopTransport[] loops;
  private final Set<Long> dialers = ConcurrentHashMap.newKeySet();

  /** Of a new store without a cluster secret. */
  public Exchange(StoreIdentity self, RpcConfig config, LoopPlacement placement, int loops) {
    this(self, config, placement, loops, ClusterVersion.atFloor(new NodeVersion("", Feature.NEWEST)),
        PeerAuthentication.none());
  }

  public Exchange(StoreIdentity self, RpcConfig config, LoopPlacement placement, int loops, ClusterVersion version,
      PeerAuthentication authentication) {
    if (loops < 1 || loops > 0xFFFF) throw new IllegalArgumentException("loops must be 1 to 65535: " + loops);
    this.self = self;
    this.config = config;
    this.placement = placement;
    this.version = version;
    this.authentication = authentication;
    this.loops = new LoopTransport[loops];
    counters = new RpcCounters();
    lives = new Incarnations();
    ofTimestampLoop = false;
  }

  private Exchange(Exchange main) {
    self = main.self;
    config = main.config;
    placement = LoopPlacement.FIRST;
    version = main.version;
    authentication = main.authentication;
    loops = new LoopTransport[1];
    counters = main.counters;
    lives = main.lives;
    ofTimestampLoop = true;
  }

  /** Creates the exchange of the store's timestamp loop, which hands nothing to the other loops. */
  public Exchange forTimestampLoop() {
    return new Exchange(this);
  }

  /** What the loop calls itself in a {@link Hello}. */
  int greetingNumber(int loop) {
    return ofTimestampLoop ? Hello.TIMESTAMP_LOOP : loop;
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

  PeerAuthentication authentication() { return authentication; }

  /** Why the peer may not take part at this moment, or null. Asked again with each heartbeat, since the cluster version may rise. */
  String objection(Peer peer) {
    String tooOld = version.objection(peer.identity().store(), peer.version());
    return tooOld != null ? tooOld : authentication.mismatch(self.store(), peer);
  }

  /** Records a peer that was accepted; false: a newer life of it is known. */
  boolean meet(Peer peer) {
    return lives.meet(peer.identity().store(), peer.identity().incarnation(), peer.version());
  }

  /** @param trouble null: none */
  void noteTrouble(long store, String trouble) {
    if (trouble == null) troubles.remove(store);
    else troubles.put(store, trouble);
  }

  /** For operators: why stores that this one dials refuse it, or are refused. Any thread. */
  public List<String> troubles() {
    return List.copyOf(troubles.values());
  }

  /** Whether the store has connected to this process. Any thread. */
  public boolean wasDialedBy(long store) {
    return dialers.contains(store);
  }

  void attach(LoopTransport transport) { loops[transport.index()] = transport; }

  LoopTransport loop(int index) {
    return loops[index];
  }

  int loops() { return loops.length; }

  /** The store has connected with one of the loops: all of them learn that it lives. Any thread. */
  void greeted(StoreIdentity other) {
    dialers.add(other.store());
    for (LoopTransport each : loops) each.loop().execute(() -> each.greeted(other));
  }
}
