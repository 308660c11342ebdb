package io.vertikv.raft;

import io.vertikv.raft.support.StoreSupport;
import java.util.Map;
import java.util.TreeMap;

/** The heartbeats between the stores of a {@link Simulation}, in which each peer has a store of its own. */
final class SimulatedSupport {
  private static final int ROUNDS_PER_TIMEOUT = 4;
  private static final int SILENT_ROUNDS_MAX = 2 * ROUNDS_PER_TIMEOUT;

  /** Delivers like any message: late, twice or never. */
  interface Network {
    void carry(long from, long to, Runnable arrive);
  }

  private final Simulation simulation;
  private final RaftConfig config;
  private final Network network;
  private final Host host;
  private final Map<Long, Integer> silentRounds = new TreeMap<>();
  private long nextRoundNanos;

  /** One for each life of the store. */
  SimulatedSupport(Simulation simulation, RaftConfig config, Network network, Host host) {
    this.simulation = simulation;
    this.config = config;
    this.network = network;
    this.host = host;
    nextRoundNanos = simulation.clockOf(host);
  }

  void tick() {
    long nowNanos = simulation.clockOf(host);
    if (nowNanos - nextRoundNanos < 0) return;
    nextRoundNanos = nowNanos + config.electionTimeoutNanos() / ROUNDS_PER_TIMEOUT;
    silentRounds.replaceAll((_, rounds) -> rounds + 1);
    silentRounds.forEach((store, rounds) -> {
      if (rounds == SILENT_ROUNDS_MAX) withdraw(store);
    });
    for (Host other : simulation.all()) {
      if (other.id != host.id)
        network.carry(host.id, other.id, () -> simulation.supportOf(other).grant(this, nowNanos));
    }
  }

  private void withdraw(long store) {
    host.supportOf(store).endEpoch();
    if (host.node().leader() == store) host.node().campaign();
  }

  /** A restart of the asking store goes unnoticed here, which is more than a real store has to bear. */
  private void grant(SimulatedSupport asker, long sentNanos) {
    silentRounds.put(asker.host.id, 0);
    StoreSupport support = host.supportOf(asker.host.id);
    long epoch = support.extend(simulation.clockOf(host) + config.electionTimeoutNanos());
    network.carry(host.id, asker.host.id, () -> {
      if (asker.equals(simulation.supportOf(asker.host)))
        asker.host.supportOf(host.id).received(epoch, sentNanos + config.leaseNanos());
    });
  }
}
