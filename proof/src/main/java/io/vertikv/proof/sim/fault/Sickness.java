package io.vertikv.proof.sim.fault;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimAilments;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNetwork;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * One fault that leaves a node half alive, from its beginning until {@link #end}.
 *
 * @param kind one of {@link SimFeature#SICKNESSES}
 * @param other the far end of a cut link; for other kinds, {@code node}
 */
public record Sickness(SimFeature kind, SimNode node, SimNode other, Runnable cure) {
  /** A connection that is silent for so long is broken: a server's two seconds. */
  static final long SILENCE_NANOS = 2 * FaultProfile.ROUND_NANOS;

  /** The run must have at least two nodes. */
  public static Sickness begin(SimFeature kind, SimNode node, SimCluster cluster, RandomGenerator random) {
    long election = cluster.profile().electionMillis * SimScheduler.MILLI;
    SimAilments machine = node.ailments();
    SimNode other = kind == SimFeature.CUT_LINKS ? another(node, cluster, random) : node;
    Runnable cure = switch (kind) {
      case HANGING_DISKS -> {
        boolean whole = random.nextInt(3) == 0;
        cluster.trace().note(node.id(), whole ? "has a hanging disk" : "has a hanging log", 0, 0);
        machine.hang(whole ? SimAilments.Hang.DISK : SimAilments.Hang.LOG);
        yield () -> machine.hang(SimAilments.Hang.NONE);
      }
      case DEGRADED_DISKS -> {
        long nanos = random.nextLong(FaultProfile.ROUND_NANOS / 5, FaultProfile.ROUND_NANOS / 2);
        cluster.trace().note(node.id(), "has a degraded disk", nanos / SimScheduler.MILLI, 0);
        machine.delayLog(nanos);
        yield () -> machine.delayLog(0);
      }
      case STARVED_NODES -> {
        long period = random.nextLong(FaultProfile.ROUND_NANOS / 2, FaultProfile.ROUND_NANOS);
        cluster.trace().note(node.id(), "is starved", period / SimScheduler.MILLI, 0);
        machine.starve(period);
        yield () -> machine.starve(0);
      }
      case LONG_DELAYS -> {
        long most = random.nextInt(4) == 0 ? FaultProfile.LONG_ROUND_TRIP_NANOS_MAX : election;
        long roundTrip = random.nextLong(election / 3, most);
        cluster.trace().note(node.id(), "has long round trips", roundTrip / SimScheduler.MILLI, 0);
        cluster.network().delay(node.id(), roundTrip / 2);
        yield () -> cluster.network().delay(node.id(), 0);
      }
      case CUT_LINKS -> new CutLink(cluster, node, other, random)::repair;
      default -> throw new IllegalArgumentException(kind + " is no sickness");
    };
    cluster.acts(kind);
    return new Sickness(kind, node, other, () -> {
      cluster.trace().note(node.id(), "is rid of " + kind.option(), other.id(), 0);
      cure.run();
    });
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
