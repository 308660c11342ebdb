package io.vertikv.proof.sim.workload;

import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimConnection;
import io.vertikv.proof.sim.node.SimStore;
import io.vertikv.proof.wire.WireReply;

/** A client that uses one connection after the other, and numbers them. */
abstract class ConnectedClient {
  /** Null: it has none. */
  SimConnection connection;
  /** The number of the latest connection. */
  int era;

  final void connectTo(SimCluster cluster, SimStore store) {
    connection = store.front().connect(new ClientConnection(cluster, this, ++era));
  }

  /** False: it has left that connection. */
  final boolean uses(int era) { return era == this.era && connection != null; }

  abstract void heard(WireReply reply);

  /** The server has closed it, and all that it had sent has come. */
  void ended() { lost(); }

  abstract void lost();
}
