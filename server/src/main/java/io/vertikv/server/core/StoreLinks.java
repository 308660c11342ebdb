package io.vertikv.server.core;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.NodeVersion;
import java.util.Optional;

/** The port to a node's event loops and their connections to other stores. */
public interface StoreLinks {

  /** The loop of placement and of the features. Requests of other stores arrive on it. */
  Loop home();

  /** The home loop with the clock of periodic work. The simulator runs this clock faster. */
  default Loop background() {
    return home();
  }

  /** The transport of a loop, to be used only on that loop. Requests and answers may be lost. */
  Transport transport(Loop loop);

  /** Whether there is a connection to the store. */
  boolean reaches(long store);

  /** The program version that a store has announced; empty until it has connected. */
  Optional<NodeVersion> versionOf(long store);
}
