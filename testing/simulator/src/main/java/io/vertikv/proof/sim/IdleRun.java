package io.vertikv.proof.sim;

import io.vertikv.proof.sim.idle.IdleClient;
import io.vertikv.proof.sim.idle.IdleRequests;
import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.profile.Swarm;
import java.util.List;
import java.util.Queue;

/** A run without faults, in which {@link IdleRequests} are all the traffic. It looks for requests that wait for a timer or for later requests. */
final class IdleRun {
  private final SimScheduler time;
  private final SimTrace trace;
  private final SimCluster cluster;
  private final Queue<Throwable> logged;

  /** @param logged the exceptions that the product has survived */
  IdleRun(SimPlan plan, Queue<Throwable> logged) {
    this.logged = logged;
    SimRandom random = new SimRandom(plan.seed());
    time = new SimScheduler(random.of("ties"));
    trace = new SimTrace(time, plan.text());
    cluster = new SimCluster(random, time, trace, plan.mutation(), plan.profile());
  }

  SimResult run() {
    IdleClient client = new IdleClient(cluster, this::step);
    String violation = "";
    try {
      new IdleRequests(cluster, client).run();
    } catch (SimViolation broken) {
      violation = broken.getMessage();
      cluster.describe();
    }
    for (SimNode node : cluster.nodes()) if (node.up()) node.store().close();
    Swarm swarm = cluster.profile().swarm();
    return new SimResult(trace.hash(), time.steps(), time.nowNanos(), cluster.ledger().committed(), client.answers(), 0,
        0,
        violation, trace.counts(), swarm.acted(), swarm.actedUnderFaults(), cluster.commands(), List.of(),
        trace.lines());
  }

  private void step() {
    time.step();
    if (!logged.isEmpty()) throw new SimViolation("a store has logged " + logged.element(), logged.element());
  }
}
