package io.vertikv.server.cluster;

import io.vertikv.store.loop.Backoff;
import io.vertikv.store.rpc.StoreAddress;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Decides when a node reopens its {@link ControlPlane}, the last resort for faults that {@link ControlPlane#tick} does not repair. There
 * are two reasons: silence, in which the node hears no other node, and a partial view, in which it hears fewer nodes than have
 * subscribed. Each wait doubles while its reason lasts, because a restart does not help against a node that is down or a firewall.
 * For one thread.
 *
 * <p>A gateway announces nothing before it sees a cluster, so founders that wait for a long time beside one restart needlessly.
 */
final class DiscoveryWatchdog {
  private static final long SILENCE_MILLIS_MIN = 30_000;
  /** Jitter takes up to half of this. The rest must exceed the time in which Hazelcast removes a member that has failed. */
  private static final long PARTIAL_VIEW_MILLIS_MIN = 120_000;
  private static final long WAIT_MILLIS_MAX = 600_000;

  private final long tickMillis;
  private final RandomGenerator jitter;
  private final Backoff silenceWait = new Backoff(SILENCE_MILLIS_MIN, WAIT_MILLIS_MAX);
  private final Backoff partialViewWait = new Backoff(PARTIAL_VIEW_MILLIS_MIN, WAIT_MILLIS_MAX);
  /** The nodes heard in this round. A round ends when all subscribers have been heard, or with a restart. */
  private final Set<StoreAddress> heard = new HashSet<>();
  private long silentMillis;
  private long roundMillis;
  private long roundMillisMax;

  DiscoveryWatchdog(long tickMillis, RandomGenerator jitter) {
    this.tickMillis = tickMillis;
    this.jitter = jitter;
    startRound();
  }

  /** An announcement has arrived. This node's own counts too, and so does one that is refused: the event bus has delivered it. */
  void delivered(StoreAddress sender) {
    heard.add(sender);
  }

  /** Another node's announcement was accepted. */
  void contact() {
    silentMillis = 0;
    silenceWait.reset();
  }

  /**
   * Called at each tick while the control plane is open.
   *
   * @param subscribers as {@link ControlPlane#subscribers}
   * @return the reason to restart discovery, for the log; empty if there is none
   */
  Optional<String> tick(boolean expectsOthers, int subscribers) {
    if (expectsOthers) silentMillis += tickMillis;
    roundMillis += tickMillis;
    if (silentMillis >= silenceWait.millis()) {
      silenceWait.grow();
      return restart("no contact with other nodes for " + silentMillis / 1000 + " s");
    }
    if (heard.size() >= subscribers) {
      if (subscribers > 1) partialViewWait.reset(); // after a restart the node is alone at first, which proves nothing
      startRound();
    } else if (roundMillis >= roundMillisMax) {
      partialViewWait.grow();
      return restart("only " + heard.size() + " of " + subscribers + " nodes heard for " + roundMillis / 1000 + " s");
    }
    return Optional.empty();
  }

  private Optional<String> restart(String reason) {
    silentMillis = 0;
    startRound();
    return Optional.of(reason);
  }

  /** The limit has jitter, so that the nodes that miss the same sender do not all leave Hazelcast together. */
  private void startRound() {
    heard.clear();
    roundMillis = 0;
    roundMillisMax = partialViewWait.millis() - jitter.nextLong(partialViewWait.millis() / 2 + 1);
  }
}
