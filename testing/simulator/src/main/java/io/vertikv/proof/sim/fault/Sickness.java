package io.vertikv.proof.sim.fault;

import io.vertikv.placement.tso.TimestampClient;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimAilments;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNetwork;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * One fault that leaves a node half alive, from its beginning until {@link #end}.
 *
 * @param kind one of {@link SimFeature#SICKNESSES}, or a fault of the service check at one node
 * @param other the far end of a cut link; for other kinds, {@code node}
 * @param delayNanos added to a log write, a turn of a loop, a round trip or an answer with timestamps at that node; 0 for other kinds
 */
public record Sickness(SimFeature kind, SimNode node, SimNode other, long delayNanos, Runnable cure) {
  /** A connection that is silent for so long is broken: a server's two seconds. */
  static final long SILENCE_NANOS = 2 * FaultProfile.ROUND_NANOS;
  /** Less than a round, so each round of a stopped node begins when the node is continued, and its short timers are on time. */
  private static final long RUN_BETWEEN_STOPS_NANOS = FaultProfile.ROUND_NANOS * 4 / 5;
  /** A delay that makes a request for timestamps overdue, on the slowest clock too. */
  private static final long BEYOND_PATIENCE_NANOS = TimestampClient.PATIENCE_MILLIS * SimScheduler.MILLI * 11 / 10;

  /** The run must have at least two nodes. */
  public static Sickness begin(SimFeature kind, SimNode node, SimCluster cluster, RandomGenerator random) {
    return begin(kind, node, drawDelayNanos(kind, cluster.profile(), random), cluster, random);
  }

  /** The same fault, equally strong, at every node. */
  public static List<Sickness> beginEverywhere(SimFeature kind, SimCluster cluster, RandomGenerator random) {
    long nanos = drawDelayNanos(kind, cluster.profile(), random);
    return cluster.living().stream().map(node -> begin(kind, node, nanos, cluster, random)).toList();
  }

  private static Sickness begin(SimFeature kind, SimNode node, long nanos, SimCluster cluster, RandomGenerator random) {
    SimAilments machine = node.ailments();
    SimNode other = kind == SimFeature.CUT_LINKS ? another(node, cluster, random) : node;
    Runnable cure = switch (kind) {
      case HANGING_DISKS -> {
        boolean whole = random.nextInt(3) == 0;
        cluster.trace().note(node.id(), whole ? "has a hanging disk" : "has a hanging log", 0, 0);
        machine.hang(whole ? SimAilments.Hang.DISK : SimAilments.Hang.LOG);
        // A hand-over rarely fails by itself, and only then does a leader have to resign.
        if (random.nextInt(3) == 0) cluster.network().dropHandOversFrom(node.id());
        yield () -> {
          machine.hang(SimAilments.Hang.NONE);
          cluster.network().dropHandOversFrom(0);
        };
      }
      case DEGRADED_DISKS -> {
        cluster.trace().note(node.id(), "has a degraded disk", nanos / SimScheduler.MILLI, 0);
        machine.delayLog(nanos);
        yield () -> machine.delayLog(0);
      }
      case STARVED_NODES -> {
        cluster.trace().note(node.id(), "is starved", nanos / SimScheduler.MILLI, 0);
        machine.starve(nanos);
        yield () -> machine.starve(0);
      }
      case STOPPED_NODES -> {
        cluster.trace().note(node.id(), "is stopped in turns", nanos / SimScheduler.MILLI, 0);
        machine.runInTurns(RUN_BETWEEN_STOPS_NANOS, nanos);
        yield () -> machine.runInTurns(0, 0);
      }
      case LONG_DELAYS -> {
        cluster.trace().note(node.id(), "has long round trips", nanos / SimScheduler.MILLI, 0);
        cluster.network().delay(node.id(), nanos / 2);
        yield () -> cluster.network().delay(node.id(), 0);
      }
      case LATE_TIMESTAMPS -> {
        cluster.trace().note(node.id(), "has late timestamps", nanos / SimScheduler.MILLI, 0);
        machine.delayTimestamps(nanos);
        yield () -> machine.delayTimestamps(0);
      }
      case BLOCKED_LOOP -> {
        node.store().blockLoop(random);
        yield node.store()::unblockLoop;
      }
      case LOST_TIMESTAMPS -> {
        cluster.trace().note(node.id(), "gets no timestamps", 0, 0);
        machine.loseTimestamps(true);
        yield () -> machine.loseTimestamps(false);
      }
      case WRONG_CLOCK -> {
        long millis = TimeUnit.HOURS.toMillis(random.nextBoolean() ? 1 : -1);
        cluster.trace().note(node.id(), "has a wrong clock", millis, 0);
        node.clock().set(millis);
        yield () -> node.clock().set(-millis);
      }
      case CUT_LINKS -> new CutLink(cluster, node, other, random)::repair;
      default -> throw new IllegalArgumentException(kind + " is no sickness");
    };
    cluster.acts(kind);
    return new Sickness(kind, node, other, nanos, () -> {
      cluster.trace().note(node.id(), "is rid of " + kind.option(), other.id(), 0);
      cure.run();
    });
  }

  private static long drawDelayNanos(SimFeature kind, FaultProfile profile, RandomGenerator random) {
    long electionNanos = profile.electionMillis * SimScheduler.MILLI;
    return switch (kind) {
      case DEGRADED_DISKS -> random.nextLong(FaultProfile.ROUND_NANOS / 5, FaultProfile.ROUND_NANOS / 2);
      case STARVED_NODES -> random.nextLong(FaultProfile.ROUND_NANOS * 4 / 5, FaultProfile.ROUND_NANOS);
      case STOPPED_NODES -> random.nextLong(FaultProfile.ROUND_NANOS * 7 / 5, 2 * FaultProfile.ROUND_NANOS);
      case LONG_DELAYS -> random.nextLong(electionNanos / 3, FaultProfile.LONG_ROUND_TRIP_NANOS_MAX);
      case LATE_TIMESTAMPS -> random.nextLong(BEYOND_PATIENCE_NANOS, BEYOND_PATIENCE_NANOS * 5 / 4);
      default -> 0;
    };
  }

  /** Half of the time the leader of the placement group, if there is one. */
  public static SimNode victim(SimCluster cluster, RandomGenerator random) {
    List<SimNode> all = cluster.living();
    SimNode any = all.get(random.nextInt(all.size()));
    return random.nextBoolean() ? any : all.stream().filter(SimNode::leadsPlacement).findFirst().orElse(any);
  }

  private static SimNode another(SimNode node, SimCluster cluster, RandomGenerator random) {
    List<SimNode> others = cluster.living().stream().filter(each -> each != node).toList();
    return others.get(random.nextInt(others.size()));
  }

  public void end() { cure.run(); }

  @Override
  public String toString() {
    return kind.option() + " at store " + node.id() + (other == node ? "" : " and store " + other.id());
  }

  /**
   * As with TCP and heartbeats: the link is silent in one direction or both, then both ends close their connections, and neither can
   * open one until some time after the repair.
   */
  private static final class CutLink {
    private final SimCluster cluster;
    private final SimNetwork network;
    private final SimNode one;
    private final SimNode other;
    private final long backoffNanos;
    private boolean broken;

    CutLink(SimCluster cluster, SimNode one, SimNode other, RandomGenerator random) {
      this.cluster = cluster;
      this.one = one;
      this.other = other;
      network = cluster.network();
      backoffNanos = random.nextLong(SimScheduler.MILLI, SILENCE_NANOS);
      int ways = random.nextInt(4);
      if (ways != 0) network.silence(one.id(), other.id());
      if (ways != 1) network.silence(other.id(), one.id());
      cluster.trace().note(one.id(), ways < 2 ? "has a link cut one way" : "has a link cut", other.id(), ways);
      cluster.time().after(SILENCE_NANOS, this::breakConnections);
    }

    private void breakConnections() {
      if (broken) return;
      broken = true;
      network.takeDown(one.id(), other.id());
      if (one.up()) one.store().connectionsBroke(other.id());
      if (other.up()) other.store().connectionsBroke(one.id());
    }

    /** Frames were dropped, so the connections cannot go on even if the silence was short. */
    void repair() {
      breakConnections();
      cluster.time().after(backoffNanos, () -> {
        network.bringUp(one.id(), other.id());
        if (!one.up() || !other.up() || !one.store().reaches(other.id())) return;
        one.store().connected(other.id());
        other.store().connected(one.id());
      });
    }
  }
}
