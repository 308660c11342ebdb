package io.vertikv.server.core;

import io.vertikv.store.health.ClusterClock;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.TimestampLink;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.rpc.relay.RelayRoutes;
import io.vertikv.store.rpc.relay.RelayedTransport;
import io.vertikv.store.version.NodeVersion;
import java.util.List;
import java.util.Optional;

/** The port to a node's event loops and their connections to other stores. */
public interface StoreLinks {

  /** The loops that run regions; at least one. */
  List<Loop> loops();

  /** The first loop, which also runs placement and the features, and gets the requests that are for no region. */
  default Loop home() {
    return loops().getFirst();
  }

  /** The same loop with the clock of periodic work. The simulator runs this clock faster. */
  default Loop background(Loop loop) {
    return loop;
  }

  /** The wall clock of all loops, the front end's included. */
  ClusterClock clock();

  /** The transport of a loop, to be used only on that loop. Requests and answers may be lost. */
  Transport transport(Loop loop);

  /** Whether the loop has a direct connection to the store, which Raft messages need. Call it on that loop. */
  boolean reaches(Loop loop, long store);

  /** The same for the home loop. */
  default boolean reaches(long store) {
    return reaches(home(), store);
  }

  /** Whether the home loop's requests reach the store, directly or through a relay. Call it on that loop. */
  default boolean canAsk(long store) {
    return reaches(store);
  }

  /** Empty on a single node, which asks no other store for timestamps. */
  Optional<TimestampLink> timestampLink();

  /** The processor time that the loop has used so far. Call it on that loop. */
  long busyNanos(Loop loop);

  /** The program version that a store has announced; empty until it has connected. */
  Optional<NodeVersion> versionOf(long store);

  /** The same links, whose requests go through a relay while a direct connection is down. */
  record Relayed(StoreLinks direct, RelayRoutes routes) implements StoreLinks {

    @Override
    public List<Loop> loops() { return direct.loops(); }

    @Override
    public ClusterClock clock() { return direct.clock(); }

    @Override
    public Loop background(Loop loop) { return direct.background(loop); }

    @Override
    public Transport transport(Loop loop) {
      return new RelayedTransport(loop, direct.transport(loop), store -> direct.reaches(loop, store), routes);
    }

    @Override
    public boolean reaches(Loop loop, long store) { return direct.reaches(loop, store); }

    @Override
    public boolean canAsk(long store) { return reaches(store) || routes.relayTo(store) != 0; }

    @Override
    public Optional<TimestampLink> timestampLink() { return direct.timestampLink(); }

    @Override
    public long busyNanos(Loop loop) { return direct.busyNanos(loop); }

    @Override
    public Optional<NodeVersion> versionOf(long store) { return direct.versionOf(store); }
  }
}
