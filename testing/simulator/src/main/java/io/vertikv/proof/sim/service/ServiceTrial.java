package io.vertikv.proof.sim.service;

import io.vertikv.proof.sim.fault.Sickness;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.node.Members;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.service.ServiceWatch.Promise;
import io.vertikv.proof.sim.workload.SteadyClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * The last phase of a run, on the cluster that the other faults have left. One fault after the other lasts while {@link SteadyClient}s read, write and run
 * transactions over two regions at every node. A fault ends only when all have their replies, so a request that waits for the cure fails the run.
 */
public final class ServiceTrial {
  private static final int ROUNDS_TO_SPLIT = 10;
  /** A need may wait for the request that is under way, and then meet changes of the placement leader. */
  private static final int ANSWERS_PER_TIMESTAMP = 8;
  /** With these, the sick node's own clients are owed only a reply. */
  private static final List<SimFeature> OF_MACHINES = List.of(SimFeature.HANGING_DISKS, SimFeature.DEGRADED_DISKS,
      SimFeature.STARVED_NODES, SimFeature.STOPPED_NODES, SimFeature.BLOCKED_LOOP, SimFeature.LOST_TIMESTAMPS);
  /** The faults that no other phase has. Overload comes first, while no store is slow. */
  private static final List<SimFeature> OF_THIS_TRIAL = List.of(SimFeature.OVERLOAD, SimFeature.SILENT_ORACLE,
      SimFeature.WRONG_CLOCK, SimFeature.LOST_TIMESTAMPS, SimFeature.BLOCKED_LOOP);

  private final SimCluster cluster;
  private final RandomGenerator random;
  private final ServiceRegions regions;
  private final Majorities majorities;
  private final ServiceWatch watch;
  private final SlowStoreChecks slowness;

  /** @param step runs the next event, and the checks that always hold */
  public ServiceTrial(SimCluster cluster, Runnable step) {
    this.cluster = cluster;
    random = cluster.profile().swarm().generator(SimFeature.SERVICE_CHECK);
    regions = new ServiceRegions(cluster);
    majorities = new Majorities(cluster);
    watch = new ServiceWatch(cluster, step);
    slowness = new SlowStoreChecks(cluster, watch);
  }

  /** Throws {@code SimViolation}. */
  public void run() {
    // A lost store that ran an earlier program holds the cluster version back.
    if (!cluster.programs().isUpgraded()) return;
    cluster.nodes().forEach(SimNode::endLingeringFaults);
    List<SimNode> members = Members.staying(cluster);
    prepare(members);
    for (SimFeature fault : drawFaults()) {
      watch.resume();
      watch.pass(2);
      switch (fault) {
        case SILENT_ORACLE -> silenceOracle();
        case OVERLOAD -> overload();
        case LATE_TIMESTAMPS -> delayTimestamps(members);
        default -> sicken(fault);
      }
      watch.promise(new Promise("the time after " + fault.option(), 0, _ -> majorities.existWithout(null)));
      watch.serveAll();
    }
    slowness.expectRecovery();
  }

  /** A sickness comes last, because its store may exit or stay slow for long. */
  private List<SimFeature> drawFaults() {
    List<SimFeature> faults = new ArrayList<>(OF_THIS_TRIAL.stream().filter(cluster::has).toList());
    boolean recovers = cluster.has(SimFeature.RECOVERY);
    List<SimFeature> possible = recovers ? SimFeature.SLOWING : SimFeature.SICKNESSES;
    List<SimFeature> drawn = possible.stream().filter(cluster::has).toList();
    if (!drawn.isEmpty()) faults.add(pick(drawn));
    else if (recovers || faults.isEmpty()) faults.add(pick(possible));
    return faults;
  }

  private void prepare(List<SimNode> members) {
    for (int i = 0; i < ROUNDS_TO_SPLIT && !regions.lieApart(); i++) {
      regions.split();
      watch.pass(1);
    }
    if (regions.lieApart()) cluster.trace().note(0, "checks service in three regions", 0, 0);
    for (String tag : ServiceRegions.TAGS) regions.transfer(tag, pick(members));
    members.forEach(this::addClients);
  }

  private void addClients(SimNode node) {
    List<SteadyClient.Counter> single = ServiceRegions.counters("single:" + node.id());
    watch.add(new SteadyClient(cluster, node, SteadyClient.Request.READ, single, random));
    watch.add(new SteadyClient(cluster, node, SteadyClient.Request.WRITE, single, random));
    watch.add(new SteadyClient(cluster, node, SteadyClient.Request.TRANSACTION,
        ServiceRegions.counters("block:" + node.id()), random));
    watch.add(new SteadyClient(cluster, node, SteadyClient.Request.SNAPSHOT,
        ServiceRegions.counters("snapshot:" + node.id()), random));
  }

  private void sicken(SimFeature kind) {
    SimNode victim = victim();
    if (victim.leadsPlacement()) cluster.trace().note(victim.id(), "falls sick as placement's leader", 0, 0);
    // Their deadlines may be timers of the loop that does not run.
    if (kind == SimFeature.BLOCKED_LOOP) watch.rest(client -> client.node() == victim);
    Sickness sickness = Sickness.begin(kind, victim, cluster, random);
    boolean victimServes = !OF_MACHINES.contains(kind);
    watch.promise(new Promise(sickness.toString(), sickness.delayNanos(),
        client -> (victimServes || client.node() != victim) && majorities.existWithout(victim)
            && majorities.existWithout(sickness.other())));
    watch.pass(ServiceWatch.ROUNDS_TO_SERVE);
    slowness.expectRelief(sickness);
    finish(kind);
    if (kind == SimFeature.HANGING_DISKS) slowness.expectExit(victim);
    sickness.end();
  }

  /** Mostly a node that the clients depend on. */
  private SimNode victim() {
    SimNode drawn = Sickness.victim(cluster, random);
    if (drawn.leadsPlacement() || random.nextInt(4) == 0) return drawn;
    return regions.leader(pick(ServiceRegions.TAGS)).map(leader -> cluster.node(leader.store().id())).orElse(drawn);
  }

  /** Counted in rounds, such a delay is an outage, and stores pass leaders around. So only the timestamps themselves are due. */
  private void delayTimestamps(List<SimNode> members) {
    if (!majorities.existWithout(null)) return;
    List<Sickness> all = Sickness.beginEverywhere(SimFeature.LATE_TIMESTAMPS, cluster, random);
    long endNanos = watch.now() + ANSWERS_PER_TIMESTAMP * all.getFirst().delayNanos();
    Set<Long> waiting = members.stream().map(SimNode::id).collect(Collectors.toCollection(TreeSet::new));
    members.forEach(node -> node.store().askForTimestamp(() -> waiting.remove(node.id())));
    watch.until(() -> {
      SimViolation.check(watch.now() < endNanos, "stores %s get no timestamp while answers are late", waiting);
      return waiting.isEmpty();
    });
    cluster.trace().note(0, "has got late timestamps", members.size(), 0);
    all.forEach(Sickness::end);
  }

  /** No node is healthy, so only replies are due. */
  private void overload() {
    SimFeature kind = pick(SimFeature.SLOWING);
    List<Sickness> all = Sickness.beginEverywhere(kind, cluster, random);
    watch.promise(new Promise(kind.option() + " at all stores", all.getFirst().delayNanos(), _ -> false));
    slowness.expectNoneSlow();
    watch.serveAll();
    cluster.acts(SimFeature.OVERLOAD);
    all.forEach(Sickness::end);
  }

  /** Writes cannot be served. A leader must go on answering reads of other keys, for as long as placement leaves its region alone. */
  private void silenceOracle() {
    String tag = ServiceRegions.TAGS.stream().filter(each -> regions.leader(each)
        .filter(replica -> !cluster.node(replica.store().id()).leadsPlacement()).isPresent()).findFirst().orElse(null);
    if (tag == null) return;
    SimReplica leader = regions.leader(tag).orElseThrow();
    ServiceRegions.Tenure tenure = regions.new Tenure(leader);
    SteadyClient reader = new SteadyClient(cluster, cluster.node(leader.store().id()), SteadyClient.Request.READ,
        List.of(ServiceRegions.counter(tag, "unwritten")), random);
    watch.add(reader);
    cluster.nodes().forEach(node -> node.ailments().loseTimestamps(true));
    watch.promise(new Promise("a silence of the oracle", 0, client -> client == reader && tenure.lasts()));
    watch.pass(ServiceWatch.ROUNDS_TO_SERVE);
    finish(SimFeature.SILENT_ORACLE);
    cluster.nodes().forEach(node -> node.ailments().loseTimestamps(false));
  }

  private void finish(SimFeature fault) {
    boolean covered = watch.serveAll();
    if (covered) cluster.acts(SimFeature.SERVICE_CHECK);
    cluster.acts(fault);
    cluster.trace().note(0, (covered ? "has served during " : "has only replied during ") + fault.option(), 0, 0);
  }

  private <T> T pick(List<T> all) { return all.get(random.nextInt(all.size())); }
}
