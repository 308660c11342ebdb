package io.vertikv.proof.sim.sized;

import io.vertikv.proof.sim.invariant.StoreLives;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.profile.ClusterSize;
import io.vertikv.proof.sim.service.FreshRoutes;
import io.vertikv.proof.sim.work.ClientLoad;
import io.vertikv.proof.sim.work.SimTraffic;
import io.vertikv.store.rpc.RpcConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;

/** Leads a sized run through its {@link SizedPhase}s, and notes what each has cost. The caller runs the last one, as in any other run. */
public final class SizedPhases {
  private static final long SECOND = 1_000 * SimScheduler.MILLI;
  private static final long FIRST_WRITES_NANOS = SECOND;
  /** The work that follows the last write ends within this time. */
  private static final long AFTERMATH_NANOS = 2 * SECOND;
  private static final long MEASURED_NANOS = 2 * SECOND;
  /** Long enough for all stores to notice the failure, and to serve for a while without the zone. */
  private static final long FAILURE_NANOS = 4 * SECOND;
  private static final long LOOK_NANOS = 250 * SimScheduler.MILLI;
  private static final long WAIT_NANOS_MAX = 60 * SECOND;

  private final SimCluster cluster;
  private final SimTraffic clients;
  private final Runnable step;
  private final List<Long> failing;
  private final List<PhaseCosts> costs = new ArrayList<>();

  /** @param step runs one event, and the checks */
  public SizedPhases(SimCluster cluster, SimTraffic clients, RandomGenerator random, Runnable step) {
    this.cluster = cluster;
    this.clients = clients;
    this.step = step;
    failing = cluster.profile().size().orElseThrow().storesIn(random.nextInt(ClusterSize.ZONES));
  }

  /** Runs all phases before {@link SizedPhase#REST}. */
  public void run() {
    start();
    measure(SizedPhase.IDLE, ClientLoad.NONE);
    measure(SizedPhase.READS_ALONE, ClientLoad.READS);
    measure(SizedPhase.READS_AND_WRITES, ClientLoad.READS_AND_WRITES);
    failZone();
    bringZoneBack();
  }

  private void start() {
    // The zone is the only fault, and a request to a store that is down fails at once, as it does on a server.
    cluster.network().calm();
    clients.allow(ClientLoad.NONE);
    awaitLeaders();
    clients.allow(ClientLoad.READS_AND_WRITES);
    pass(FIRST_WRITES_NANOS);
    clients.allow(ClientLoad.NONE);
    pass(AFTERMATH_NANOS);
    awaitReadyStores();
    awaitRoutes();
    end(SizedPhase.START);
  }

  private void measure(SizedPhase phase, ClientLoad load) {
    clients.allow(load);
    pass(MEASURED_NANOS);
    end(phase);
  }

  private void failZone() {
    for (long store : failing) cluster.crash(cluster.node(store), true);
    // Some stores notice a crash at once, and the others when the connection has been silent for too long.
    long silenceNanos = RpcConfig.defaults().intervals().silenceMillis() * SimScheduler.MILLI;
    pass(silenceNanos);
    for (SimNode node : cluster.nodes()) if (node.up()) failing.forEach(node.store()::connectionsBroke);
    long acknowledged = clients.acknowledged();
    pass(FAILURE_NANOS - silenceNanos);
    awaitLeaders();
    await(() -> clients.acknowledged() > acknowledged, "no write is acknowledged without the zone");
    end(SizedPhase.ZONE_FAILS);
  }

  private void bringZoneBack() {
    for (long store : failing) cluster.restart(cluster.node(store));
    pass(MEASURED_NANOS);
    awaitLeaders();
    awaitReadyStores();
    awaitRoutes();
    end(SizedPhase.ZONE_RETURNS);
  }

  private void awaitRoutes() {
    if (FreshRoutes.applies(cluster)) new FreshRoutes(cluster, step).await();
  }

  private void awaitReadyStores() {
    await(() -> cluster.nodes().stream().allMatch(StoreLives::isReady), "not all stores are ready");
  }

  private void awaitLeaders() {
    await(() -> cluster.replicas().stream().filter(each -> each.executor().serving()).map(SimReplica::region).distinct()
        .count() == cluster.ledger().all().size(), "not all regions have a leader");
  }

  private void await(BooleanSupplier condition, String otherwise) {
    long untilNanos = cluster.time().nowNanos() + WAIT_NANOS_MAX;
    while (!condition.getAsBoolean()) {
      SimViolation.check(cluster.time().nowNanos() < untilNanos, "%s after %s s", otherwise, WAIT_NANOS_MAX / SECOND);
      pass(LOOK_NANOS);
    }
  }

  private void pass(long nanos) {
    long untilNanos = cluster.time().nowNanos() + nanos;
    while (cluster.time().nowNanos() < untilNanos) step.run();
  }

  /** Gives the phase all that has happened since the end of the one before. */
  public void end(SizedPhase phase) {
    cluster.trace().note(0, "ends the phase " + phase, 0, 0);
    costs.add(new PhaseCosts(phase, cluster.time().nowNanos() - sum(PhaseCosts::nanos),
        clients.reads() - sum(PhaseCosts::reads), clients.acknowledged() - sum(PhaseCosts::writes),
        clients.unknown() - sum(PhaseCosts::unknown), cluster.costs().take()));
  }

  private long sum(ToLongFunction<PhaseCosts> figure) { return costs.stream().mapToLong(figure).sum(); }

  /** The costs of the phases that have ended. */
  public List<PhaseCosts> costs() {
    return List.copyOf(costs);
  }
}
