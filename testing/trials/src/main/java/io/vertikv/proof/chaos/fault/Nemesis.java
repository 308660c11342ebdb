package io.vertikv.proof.chaos.fault;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.cluster.FaultSwitches;
import io.vertikv.proof.chaos.cluster.IndexDamage;
import io.vertikv.proof.chaos.cluster.Starvation;
import io.vertikv.proof.chaos.service.ServiceProbes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Carries out the strikes of a schedule, one after the other, and undoes each before the next: so no two of them take a
 * majority away together. A thread of its own; it leaves everything well.
 */
public final class Nemesis implements AutoCloseable {
  private static final int ROUND_SECONDS_MAX = 300;

  private final ChaosCluster cluster;
  private final ServiceProbes service;
  private final Schedule schedule;
  private final List<Integer> killable;
  private final Map<FaultKind, Integer> struck = new EnumMap<>(FaultKind.class);
  private final CountDownLatch leave = new CountDownLatch(1);
  private final Thread thread;
  private final MergeChurn merges;
  private final Random damage;
  private volatile String present = "";
  private volatile RuntimeException failure;

  private Nemesis(ChaosCluster cluster, ServiceProbes service, Schedule schedule, long seed, List<Integer> killable) {
    this.cluster = cluster;
    this.service = service;
    this.schedule = schedule;
    this.killable = List.copyOf(killable);
    this.damage = new Random(seed);
    this.merges = new MergeChurn(cluster, seed, failed -> failure = failed);
    this.thread = Thread.ofPlatform().name("nemesis").unstarted(this::run);
  }

  /** @param service is told which nodes are sick, and when */
  public static Nemesis start(ChaosCluster cluster, ServiceProbes service, List<FaultKind> kinds, long seed) {
    return start(cluster, service, kinds, seed, cluster.nodes().stream().map(ChaosNode::index).toList());
  }

  /** @param killable the only nodes whose processes a fault may end, unless it is all-down or disk-full; at least one */
  public static Nemesis start(ChaosCluster cluster, ServiceProbes service, List<FaultKind> kinds, long seed,
      List<Integer> killable) {
    Nemesis nemesis = new Nemesis(cluster, service, new Schedule(cluster.nodes().size(), kinds, seed), seed, killable);
    if (kinds.contains(FaultKind.MERGE)) nemesis.merges.start();
    nemesis.thread.start();
    return nemesis;
  }

  /** What is wrong just now, in words; empty when nothing is. */
  public String present() {
    return present;
  }

  /** Null as long as the nemesis could do what it wanted, and the cluster did not die of itself. */
  public RuntimeException failure() {
    return failure;
  }

  /** How often which fault was done, once it has left. */
  public String struckText() {
    return struck.entrySet().stream().map(each -> each.getValue() + " " + each.getKey().option())
        .collect(Collectors.joining(", "));
  }

  /** Returns when everything is well again. */
  @Override
  public void close() {
    leave.countDown();
    try {
      if (!thread.join(Duration.ofSeconds(ROUND_SECONDS_MAX)))
        throw new ChaosFailed("the last fault was not undone in " + ROUND_SECONDS_MAX + " s");
      merges.stop().ifPresent(count -> struck.put(FaultKind.MERGE, count));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    try {
      for (Strike strike = schedule.next(); !left(strike.calmMillis()); strike = schedule.next()) {
        expectAllUp();
        strike(strike);
        service.faultEnds();
        struck.merge(strike.kind(), 1, Integer::sum);
        present = "";
      }
    } catch (IOException failed) {
      failure = new ChaosFailed("a fault could not be done or undone", failed);
    } catch (InterruptedException stopped) {
      failure = new ChaosFailed("stopped while striking", stopped);
    } catch (RuntimeException failed) {
      failure = failed;
    }
  }

  /** Waits; true when it is time to go. */
  private boolean left(int millis) throws InterruptedException {
    return leave.await(millis, TimeUnit.MILLISECONDS);
  }

  private void expectAllUp() {
    for (ChaosNode node : cluster.nodes())
      if (node.hasEndedByItself()) throw new ChaosFailed(node.name() + " has ended by itself");
  }

  private void strike(Strike strike) throws IOException, InterruptedException {
    OptionalInt leader = cluster.leader();
    List<ChaosNode> victims = victims(strike, leader);
    present = text(strike, victims, leader);
    service.faultBegins(present, strike.kind().leavesVictimsServing() ? List.of() : victims);
    switch (strike.kind()) {
      case KILL, ALL_DOWN -> kill(victims, strike);
      case LOST_INDEX -> loseIndexes(victims, strike);
      case DAMAGED_INDEX -> damageIndexes(victims, strike);
      case PAUSE -> pause(victims, strike);
      case PARTITION -> partition(victims, strike);
      case SLOW_NETWORK -> slowNetwork(victims, strike);
      case RESET -> victims.forEach(victim -> victim.proxy().breakConnections());
      case SLOW_DISK -> switchOn(victims, strike, faults -> faults.delaySyncs(strike.slowMillis()));
      case HANGING_DISK -> switchOn(victims, strike, FaultSwitches::hangSyncs);
      case CLOCK_STEP -> switchOn(victims, strike, faults -> faults.shiftClock(strike.stepMillis()));
      case CUT_LINK -> cutLink(victims.getFirst(), strike);
      case LONG_DELAY -> longDelay(victims, strike);
      case STARVED -> starve(victims, strike);
      case DISK_FULL -> fillDisk(victims, strike);
      case MERGE -> {} // A turn in which only the merges run.
    }
  }

  private static String text(Strike strike, List<ChaosNode> victims, OptionalInt leader) {
    List<Integer> places = victims.stream().map(ChaosNode::index).toList();
    return strike.text(places, leader.isPresent() && places.contains(leader.getAsInt()));
  }

  private List<ChaosNode> victims(Strike strike, OptionalInt leader) {
    if (strike.kind() == FaultKind.DISK_FULL) return cluster.nodes().stream().filter(ChaosNode::hasSmallDisk).toList();
    List<Integer> places = new ArrayList<>(strike.victims());
    if (strike.atLeader() && leader.isPresent() && !places.contains(leader.getAsInt()))
      places.set(0, leader.getAsInt());
    if (strike.kind() == FaultKind.CUT_LINK) return List.of(cluster.node(places.getFirst()));
    if (strike.kind().restartsVictims())
      places.replaceAll(place -> killable.contains(place) ? place : killable.get(place % killable.size()));
    return places.stream().distinct().map(cluster::node).toList();
  }

  private void kill(List<ChaosNode> victims, Strike strike) throws IOException, InterruptedException {
    for (ChaosNode victim : victims) victim.kill();
    startLater(victims, strike);
  }

  private void loseIndexes(List<ChaosNode> victims, Strike strike) throws IOException, InterruptedException {
    for (ChaosNode victim : victims) {
      victim.kill();
      IndexDamage.deleteAll(victim.data());
    }
    startLater(victims, strike);
  }

  private void damageIndexes(List<ChaosNode> victims, Strike strike) throws IOException, InterruptedException {
    for (ChaosNode victim : victims) {
      victim.stop();
      IndexDamage.changeByte(victim.data(), damage);
    }
    startLater(victims, strike);
  }

  private void startLater(List<ChaosNode> victims, Strike strike) throws IOException, InterruptedException {
    left(strike.lastMillis());
    for (ChaosNode victim : victims) victim.start();
    for (ChaosNode victim : victims) victim.awaitReady();
  }

  private void pause(List<ChaosNode> victims, Strike strike) throws IOException, InterruptedException {
    for (ChaosNode victim : victims) victim.pause();
    left(strike.lastMillis());
    for (ChaosNode victim : victims) victim.resume();
  }

  private void partition(List<ChaosNode> victims, Strike strike) throws InterruptedException {
    boolean onePair = strike.cut() == Cut.ONE_PAIR;
    List<ChaosNode> others = cluster.nodes().stream().filter(node -> !victims.contains(node)).toList();
    for (ChaosNode victim : onePair ? victims.subList(0, 1) : victims) {
      for (ChaosNode other : onePair ? others.subList(0, 1) : others) {
        if (strike.cut() != Cut.FROM_VICTIMS) cluster.links().cut(other.index(), victim.index());
        if (strike.cut() != Cut.TO_VICTIMS) cluster.links().cut(victim.index(), other.index());
      }
    }
    left(strike.lastMillis());
    cluster.links().heal();
  }

  private void slowNetwork(List<ChaosNode> victims, Strike strike) throws InterruptedException {
    for (ChaosNode victim : victims) {
      for (ChaosNode other : cluster.nodes()) {
        cluster.links().delay(other.index(), victim.index(), strike.slowMillis());
        cluster.links().delay(victim.index(), other.index(), strike.slowMillis());
      }
    }
    left(strike.lastMillis());
    cluster.links().heal();
  }

  private void switchOn(List<ChaosNode> victims, Strike strike, Consumer<FaultSwitches> fault)
      throws InterruptedException {
    for (ChaosNode victim : victims) fault.accept(victim.faults());
    left(strike.lastMillis());
    for (ChaosNode victim : victims) victim.faults().heal();
  }

  private void cutLink(ChaosNode victim, Strike strike) throws InterruptedException {
    int other = (victim.index() + 1) % cluster.nodes().size();
    if (strike.cut() != Cut.FROM_VICTIMS) cluster.links().cut(other, victim.index());
    if (strike.cut() != Cut.TO_VICTIMS) cluster.links().cut(victim.index(), other);
    left(strike.lastMillis());
    cluster.links().heal();
  }

  private void longDelay(List<ChaosNode> victims, Strike strike) throws InterruptedException {
    for (ChaosNode victim : victims) cluster.links().latency(victim.index(), FaultKind.LONG_ROUND_TRIP_MILLIS / 2);
    left(strike.lastMillis());
    cluster.links().heal();
  }

  private void starve(List<ChaosNode> victims, Strike strike) throws IOException, InterruptedException {
    List<Starvation> starved = new ArrayList<>();
    try {
      for (ChaosNode victim : victims) starved.add(victim.starve());
      left(strike.lastMillis());
    } finally {
      for (Starvation each : starved) each.close();
    }
  }

  /** A node may stop itself rather than go on without room; it comes back when there is some. */
  private void fillDisk(List<ChaosNode> victims, Strike strike) throws IOException, InterruptedException {
    for (ChaosNode node : victims) {
      node.fillDisk();
      left(strike.lastMillis());
      node.freeDisk();
      if (node.isUp()) continue;
      node.start();
      node.awaitReady();
    }
  }
}
