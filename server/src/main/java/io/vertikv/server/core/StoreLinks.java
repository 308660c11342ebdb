package io.vertikv.server.core;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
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

  /** The transport of a loop, to be used only on that loop. Requests and answers may be lost. */
  Transport transport(Loop loop);

  /** Whether the loop has a connection to the store. Call it on that loop. */
  boolean reaches(Loop loop, long store);

  /** The same for the home loop. */
  default boolean reaches(long store) {
    return reaches(home(), store);
  }

  /** The processor time that the loop has used so far. Call it on that loop. */
  long busyNanos(Loop loop);

  /** The program version that a store has announced; empty until it has connected. */
  Optional<NodeVersion> versionOf(long store);
}
