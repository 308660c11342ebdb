package io.vertikv.proof.sim;

import io.vertikv.proof.check.Verdict;
import io.vertikv.proof.sim.fault.AimedFaults;
import io.vertikv.proof.sim.fault.BusyLoops;
import io.vertikv.proof.sim.fault.ChangedRowFault;
import io.vertikv.proof.sim.fault.IndexFaults;
import io.vertikv.proof.sim.fault.MachineFaults;
import io.vertikv.proof.sim.fault.OlderCopies;
import io.vertikv.proof.sim.fault.PlacementFaults;
import io.vertikv.proof.sim.fault.ReplicaLowering;
import io.vertikv.proof.sim.fault.SickNodes;
import io.vertikv.proof.sim.fault.SimGrowth;
import io.vertikv.proof.sim.fault.SimNemesis;
import io.vertikv.proof.sim.invariant.Check;
import io.vertikv.proof.sim.invariant.Checks;
import io.vertikv.proof.sim.invariant.HeldRangesStay;
import io.vertikv.proof.sim.invariant.KnownToAll;
import io.vertikv.proof.sim.invariant.PlacementChecks;
import io.vertikv.proof.sim.invariant.ReplicaCount;
import io.vertikv.proof.sim.invariant.StoreLives;
import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.ledger.ReferenceStore;
import io.vertikv.proof.sim.ledger.RegionLedger;
import io.vertikv.proof.sim.ledger.WatchedChanges;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimIndexStorage;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.service.FreshRoutes;
import io.vertikv.proof.sim.service.LayoutTrial;
import io.vertikv.proof.sim.service.QueueOrderTrial;
import io.vertikv.proof.sim.service.ServiceTrial;
import io.vertikv.proof.sim.sized.SizedPhase;
import io.vertikv.proof.sim.sized.SizedPhases;
import io.vertikv.proof.sim.sql.SqlTrial;
import io.vertikv.proof.sim.work.StoredReminder;
import io.vertikv.proof.sim.workload.Workloads;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.region.RequestLimits;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.replica.SafeQuarantine;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * One run: trouble for a number of steps, all checks after each; then everything heals, and within bounded virtual time
 * the cluster must serve again and all replicas must be the same to the byte. A sized run has {@link SizedPhases} in place of the trouble.
 */
public final class SimRun {
  private static final long HEALING_NANOS = 20_000 * SimScheduler.MILLI;
  /** A large set and its copy are some MB of log, and each sender's share of the simulator's low rate may be 125 KB a second. */
  private static final long PACED_BACKLOG_NANOS = 30_000 * SimScheduler.MILLI;
  /** A rule has two boundaries, and a region with many inherited request ids waits before each split. */
  private static final long RULE_SPLITS_NANOS = 2 * RequestLimits.DEFAULT.keptMillis() * SimScheduler.MILLI;
  /** Runs without a front end are cheap, and a search meets most of the rare states of Raft and of merges in them. */
  private static final int LENGTHS_WITHOUT_FRONT_END = 5;
  /** To find out whether the cluster is at rest costs more than a step. */
  private static final int STEPS_PER_LOOK = 64;

  private final SimPlan plan;
  /** The product survives these exceptions, and background work tells no client of them. */
  private final Queue<Throwable> logged;
  private final SimScheduler time;
  private final SimTrace trace;
  private final SimCluster cluster;
  private final List<Check> checks;
  private final Workloads clients;
  private final SimNemesis nemesis;
  private final AimedFaults aimed;
  private final MachineFaults accidents;
  private final SickNodes sick;
  private final BusyLoops busyLoops;
  private final SimGrowth growth;
  private final PlacementFaults placement;
  private final ReplicaLowering lowering;
  private final OlderCopies olderCopies;
  private final IndexFaults indexFaults;
  private final ReplicaCount replicas;
  private final ChangedRowFault rows;
  /** Null unless the run is a sized one. */
  private final SizedPhases phases;

  private SimRun(SimPlan plan, Queue<Throwable> logged) {
    this.logged = logged;
    this.plan = plan;
    SimRandom random = new SimRandom(plan.seed());
    time = new SimScheduler(random.of("ties"));
    trace = new SimTrace(time, plan.text());
    cluster = new SimCluster(random, time, trace, plan.mutation(), plan.profile());
    checks = new ArrayList<>(Checks.all());
    checks.add(new KnownToAll());
    checks.add(new StoreLives());
    HeldRangesStay heldRanges = new HeldRangesStay();
    checks.add(heldRanges);
    checks.addAll(PlacementChecks.all(cluster.profile().placement()));
    clients = new Workloads(cluster);
    checks.add(_ -> clients.check());
    nemesis = new SimNemesis(cluster, random.of("nemesis"));
    aimed = new AimedFaults(cluster, heldRanges);
    accidents = new MachineFaults(cluster, random.of("accidents"));
    sick = new SickNodes(cluster);
    busyLoops = new BusyLoops(cluster);
    growth = new SimGrowth(cluster);
    placement = new PlacementFaults(cluster, random.of("placement trouble"));
    lowering = new ReplicaLowering(cluster, random.of("lowering"));
    checks.add(_ -> lowering.check());
    olderCopies = new OlderCopies(cluster);
    indexFaults = new IndexFaults(cluster, random.of("index faults"));
    replicas = new ReplicaCount(cluster);
    rows = new ChangedRowFault(cluster, random.of("changed rows"));
    checks.add(_ -> rows.check());
    phases = plan.size().isEmpty() ? null : new SizedPhases(cluster, clients, random.of("phases"), this::step);
  }

  /** Runs the plan; one that fails is run again to get its trace. A sized run may take minutes, so it always keeps its trace. */
  public static SimResult run(SimPlan plan) {
    if (plan.size().isPresent()) return once(plan.withText());
    SimResult result = once(plan);
    return result.held() || plan.text() ? result : once(plan.withText());
  }

  /** Runs the plan once, whatever comes of it. */
  public static SimResult once(SimPlan plan) {
    SimResult first = play(plan);
    return first.held() ? plan.afterSecondCopy().map(next -> play(next).after(first)).orElse(first) : first;
  }

  private static SimResult play(SimPlan plan) {
    Queue<Throwable> logged = new ConcurrentLinkedQueue<>();
    return SilentLog.during(defect -> {
      // The consumers check what follows from it, and SimProbe checks each quarantine.
      if (!WatchedChanges.isOverTheLimit(defect) && !(defect instanceof SafeQuarantine.BadData)
          && !SimIndexStorage.isInjected(defect))
        logged.add(defect);
    }, () -> {
      if (plan.isIdle()) return new IdleRun(plan, logged).run();
      return plan.profile().has(SimFeature.SECOND_COPY)
          ? new CopyRun(plan, logged).run()
          : new SimRun(plan, logged).run();
    });
  }

  private SimResult run() {
    String violation = "";
    try {
      if (phases == null) runWithDrawnFaults();
      else runSized();
    } catch (SimViolation broken) {
      violation = broken.getMessage();
      describe(broken.getCause());
    } catch (RuntimeException defect) {
      violation = "the simulator or the code stopped: " + defect;
      describe(defect);
    }
    for (SimNode node : cluster.nodes()) if (node.up()) node.store().close();
    clients.close();
    return new SimResult(trace.hash(), time.steps(), time.nowNanos(), cluster.ledger().committed(),
        clients.acknowledged(), clients.reads(), clients.unknown(), violation, trace.counts(),
        cluster.profile().swarm().acted(), cluster.profile().swarm().actedUnderFaults(), cluster.commands(),
        phases == null ? List.of() : phases.costs(), trace.lines());
  }

  private void runWithDrawnFaults() {
    boolean isCheap = cluster.profile().swarm().isFree() && !cluster.has(SimFeature.FRONT_END);
    while (time.steps() < plan.steps() * (isCheap ? LENGTHS_WITHOUT_FRONT_END : 1)) step();
    endDrawnFaults();
    settle();
    runLastTrials();
  }

  private void runSized() {
    endDrawnFaults();
    phases.run();
    settle();
    phases.end(SizedPhase.REST);
  }

  private void endDrawnFaults() {
    growth.found();
    nemesis.leave();
    aimed.leave();
    accidents.leave();
    olderCopies.leave();
    indexFaults.leave();
    sick.leave();
    busyLoops.leave();
    placement.leave();
    lowering.leave();
  }

  private void describe(Throwable defect) {
    cluster.describe();
    if (defect != null) trace.remark(defect);
  }

  private void step() {
    if (!time.step()) return;
    if (!logged.isEmpty()) throw new SimViolation("a store has logged " + logged.element(), logged.element());
    cluster.look();
    for (int i = 0; i < checks.size(); i++) checks.get(i).look(cluster);
    aimed.look();
  }

  /** Something new must be acknowledged, all that is agreed must be everywhere, and what clients saw must be explained. */
  private void settle() {
    cluster.heal();
    clients.heal();
    long acknowledged = clients.progress();
    long until = time.nowNanos() + HEALING_NANOS;
    while (clients.progress() <= acknowledged) {
      SimViolation.check(time.nowNanos() < until, "not well again: nothing new was acknowledged");
      step();
    }
    clients.stop();
    rest(until);
    if (cluster.bringBack()) rest(time.nowNanos() + HEALING_NANOS);
    Verdict verdict = clients.judge(cluster.ledger().reference().engine());
    switch (verdict) {
      case Verdict.Holds holds -> {}
      case Verdict.Undecided undecided -> {
        // Among many seeds, others make up for such a history, but a sized run stands alone.
        SimViolation.check(phases == null, "a history cannot be judged: %s", undecided);
        trace.note(0, "cannot be judged", 0, 0);
      }
      case Verdict.Broken broken -> throw new SimViolation(broken.toString());
    }
  }

  private void runLastTrials() {
    if (cluster.profile().placement().alone() && plan.mutation() == Mutation.NONE) restartGracefully();
    if (FreshRoutes.applies(cluster)) new FreshRoutes(cluster, this::step).await();
    if (rows.strike()) awaitRepair();
    if (accidents.startWithFlippedBit()) rest(time.nowNanos() + HEALING_NANOS);
    if (cluster.has(SimFeature.QUEUES)) new QueueOrderTrial(cluster, this::step).run();
    if (LayoutTrial.applies(cluster)) new LayoutTrial(cluster, this::step).run();
    if (cluster.has(SimFeature.SERVICE_CHECK)) new ServiceTrial(cluster, this::step).run();
    // A full cache refuses SQL's writes, and the service check leaves its fault in place.
    else if (cluster.has(SimFeature.SQL) && !cluster.has(SimFeature.EVICTION)) new SqlTrial(cluster, this::step).run();
  }

  private void awaitRepair() {
    long until = time.nowNanos() + HEALING_NANOS;
    while (!rows.isRepaired()) {
      SimViolation.check(time.nowNanos() < until, "a changed row is not repaired");
      step();
    }
    rest(time.nowNanos() + HEALING_NANOS);
  }

  private void restartGracefully() {
    SimNode node = cluster.living().get(Math.floorMod(plan.seed(), cluster.living().size()));
    int incarnation = node.incarnation();
    long until = time.nowNanos() + HEALING_NANOS;
    cluster.stop(node, StoreLives.handsOver(node));
    while (node.incarnation() == incarnation) {
      SimViolation.check(time.nowNanos() < until, "store %s does not stop", node.id());
      step();
    }
    rest(until);
  }

  /** Until nothing is left to be done. */
  private void rest(long until) {
    long pacedNanos = 0;
    while (!clients.idle() || !replicas.restored() || keepsHistory() || !same() || !cluster.programs().risen()
        || !tidied() || !StoreLives.unfinished(cluster).isEmpty()) {
      if (time.nowNanos() >= until && hasPacedBacklog()) pacedNanos = PACED_BACKLOG_NANOS;
      if (time.nowNanos() >= until + pacedNanos + (cluster.rule().isEmpty() ? 0 : RULE_SPLITS_NANOS))
        throw new SimViolation("not well again: " + complaint());
      // The last check of a run is then one of the whole cluster.
      for (int i = 0; i < STEPS_PER_LOOK || !cluster.scope().isWhole(); i++) step();
    }
  }

  private boolean hasPacedBacklog() {
    return cluster.profile().catchUpBytesPerSecond() > 0 && cluster.replicas().stream()
        .flatMap(each -> each.group().laggards().stream()).anyMatch(lag -> lag.logBytes() > 0);
  }

  private boolean tidied() {
    return StoredReminder.all(reference().engine()).stream().noneMatch(StoredReminder::isOfDeletedParts);
  }

  /** Without a retention, nothing needs replaced versions once the snapshots have ended and the leases are dropped. */
  private boolean keepsHistory() {
    if (!cluster.has(SimFeature.SNAPSHOTS) || cluster.has(SimFeature.RETENTION)) return false;
    for (SimNode node : cluster.living()) {
      try (EngineCursor versions = node.store().held().cursor(Family.HISTORY, KeyRange.ALL, ReadTier.DISK)) {
        if (versions.next()) return true;
      }
    }
    return false;
  }

  private String complaint() {
    if (!clients.idle()) return clients.complaint();
    if (!replicas.restored()) return replicas.complaint();
    if (!StoreLives.unfinished(cluster).isEmpty()) return StoreLives.unfinished(cluster);
    if (same() && keepsHistory()) return "replaced versions are left";
    if (same()) return tidied() ? "the cluster's version has not risen" : "parts of deleted values are left";
    StringBuilder wanted = new StringBuilder("replicas differ:");
    for (RegionLedger region : cluster.ledger().all()) {
      if (!isEverywhere(region))
        wanted.append(" region ").append(region.region()).append(" is at ").append(region.highest())
            .append(" and belongs to ").append(reference().addresses(region.region()));
    }
    for (SimReplica each : cluster.replicas()) {
      if (cluster.ledger().isMerged(each.region()))
        wanted.append(" store ").append(each.store().id()).append(" still has merged region ").append(each.region());
      else if (each.executor().merges().isMerging())
        wanted.append(" region ").append(each.region()).append(" is still merging");
    }
    return wanted.toString();
  }

  private ReferenceStore reference() { return cluster.ledger().reference(); }

  /** All have applied all that is committed, and nobody has what is not his: then they hold what the checks compare with the log. */
  private boolean same() {
    for (RegionLedger region : cluster.ledger().all()) if (!isEverywhere(region)) return false;
    for (SimReplica each : cluster.replicas()) {
      if (cluster.ledger().isMerged(each.region()) || each.executor().merges().isMerging()) return false;
      if (!reference().membership(each.region()).contains(each.group().peer())) return false;
    }
    return cluster.living().stream().allMatch(node -> node.up() && node.store().replicas().isSettled());
  }

  private boolean isEverywhere(RegionLedger region) {
    long id = region.region();
    PeerSet peers = reference().membership(id).peers();
    for (int i = 0; i < peers.size(); i++) {
      SimReplica replica = cluster.replica(reference().addresses(id).storeOf(peers.at(i)), id);
      boolean there = replica != null && replica.group().peer() == peers.at(i)
          && RegionHost.appliedIndex(replica.store().held(), id) >= region.highest();
      if (!there) return false;
    }
    return true;
  }
}
