package io.vertikv.transfer.standby;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.standby.ClusterRole.Phase;
import io.vertikv.transfer.standby.StandbyStatus.State;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.fence.IncompleteCopy;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one {@link StandbyWorker} running in a standby cluster: every node watches the owner's heartbeat, and claims the role when
 * that stops. At a primary it only looks at what the node's replicas know. Any thread.
 */
public final class StandbyWatch {
  private static final Logger LOG = LoggerFactory.getLogger(StandbyWatch.class);
  private static final long LOOK_MILLIS = 200;
  private static final int LOOKS_PER_BEAT = 5;
  /** Looks are counted, not timed, so that an election does not count against the owner. */
  private static final int SILENT_LOOKS_MAX = 25;
  /** A new owner begins the copy again. */
  private static final int COPYING_FACTOR = 6;
  /** A node without replicas has to ask. */
  private static final int LOOKS_PER_QUESTION = 25;

  private record Seen(long appliedTs, StandbyPulse pulse, String failure) {}

  private final StandbyNode node;
  private final Supplier<Optional<SharedSettings>> ofReplicas;
  /** Null before the start. */
  private volatile CopyRuntime.Task thread;
  private boolean stopped;
  private volatile Seen seen = new Seen(0, StandbyPulse.parse(""), "");
  private StandbyWorker worker;
  private long lastWriter;
  private long silentLooks;
  private long looks;

  /** @param ofReplicas the newest settings that a replica of this node has applied; empty: it has no replica */
  public StandbyWatch(StandbyNode node, Supplier<Optional<SharedSettings>> ofReplicas) {
    this.node = node;
    this.ofReplicas = ofReplicas;
  }

  /** Once the front end has started. */
  public synchronized void start() {
    if (stopped) return;
    ofReplicas.get().ifPresent(node.frontEnd().databases()::learn);
    thread = node.runtime().start("standby watch", this::run);
  }

  public synchronized void stop() {
    stopped = true;
    if (thread != null) thread.interrupt();
  }

  public PrimaryAccess primaryAccess() { return new PrimaryAccess(node); }

  /** As of the last look. Does not block. */
  public StandbyStatus status() {
    return thread != null ? status(node.knownRole(), seen) : StandbyStatus.PRIMARY;
  }

  /** As this node has last heard; null: the data is complete. Does not block. */
  public IncompleteCopy incompleteCopy() {
    if (thread == null || IncompleteCopy.of(node.frontEnd().databases().settings()) == null) return null;
    // A client that comes right after the end of a restore must not be refused until the next look.
    ofReplicas.get().ifPresent(node.frontEnd().databases()::learn);
    return IncompleteCopy.of(node.frontEnd().databases().settings());
  }

  private StandbyStatus status(ClusterRole role, Seen last) {
    if (role.phase() == Phase.PRIMARY) return StandbyStatus.PRIMARY;
    String problem = last.failure.isEmpty() && last.pulse.writer() == role.writer()
        ? last.pulse.problem()
        : last.failure;
    State state = role.phase() == Phase.FOLLOWING && !problem.isEmpty()
        ? State.INTERRUPTED
        : State.valueOf(role.phase().name());
    long lagMillis = last.appliedTs == 0 ? 0 : Math.max(0, node.wallMillis() - Timestamps.millis(last.appliedTs));
    return new StandbyStatus(state, role.addresses(), role.owner(), last.appliedTs, lagMillis, last.pulse.copiedBytes(),
        problem, role.cancelled(), role.ancestry());
  }

  private static Seen see(ClusterLink own, ClusterRole role) throws IOException {
    boolean follows = role.phase() == Phase.FOLLOWING || role.phase() == Phase.SWITCHING;
    return new Seen(follows ? FeedPosition.read(own).ts() : 0,
        StandbyPulse.parse(ReplyParts.text(own.call("STANDBY", "CHECKPOINT", StandbyPulse.NAME))), "");
  }

  private void run() {
    try (ClusterLink own = node.link()) {
      while (true) {
        node.runtime().pause(LOOK_MILLIS);
        try {
          look(own);
        } catch (IOException | RuntimeException failure) {
          LOG.debug("the cluster's role is not known", failure);
          seen = new Seen(seen.appliedTs, seen.pulse,
              StandbyPulse.shortened("this cluster says: " + failure.getMessage()));
        }
      }
    } catch (IOException interrupted) {
      if (worker != null) worker.stop();
    }
  }

  private void look(ClusterLink own) throws IOException {
    Optional<SharedSettings> applied = ofReplicas.get();
    applied.ifPresent(node.frontEnd().databases()::learn);
    boolean asks = ++looks % LOOKS_PER_QUESTION == 0 && applied.isEmpty();
    ClusterRole role = node.knownRole();
    if (asks || role.phase() != Phase.PRIMARY || role.isPartial() || role.isRestoring()) role = node.role(own);
    if (worker != null && !worker.serves(role)) {
      worker.stop();
      worker = null;
    }
    if (role.phase() == Phase.PRIMARY) own.close();
    else watch(own, role);
  }

  private void watch(ClusterLink own, ClusterRole role) throws IOException {
    Seen before = seen;
    seen = see(own, role);
    silentLooks = seen.pulse.equals(before.pulse) && role.writer() == lastWriter ? silentLooks + 1 : 0;
    lastWriter = role.writer();
    boolean isSilent = silentLooks > SILENT_LOOKS_MAX * (role.phase() == Phase.COPYING ? COPYING_FACTOR : 1L);
    if (worker == null && (role.owner() == node.store() || isSilent)) {
      if (isSilent) LOG.info("the node of store {} is silent, so this one follows the primary", role.owner());
      worker = new StandbyWorker(node, role.replaceBy(role.ownedBy(node), node));
      worker.start();
    } else if (worker != null && looks % LOOKS_PER_BEAT == 0) {
      own.call("REPLAY", StandbyPulse.NAME, own.checkpoint(StandbyPulse.NAME),
          new StandbyPulse(role.writer(), looks, worker.copiedBytes(), worker.problem()));
    }
  }
}
