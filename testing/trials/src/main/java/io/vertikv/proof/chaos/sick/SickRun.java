package io.vertikv.proof.chaos.sick;

import io.vertikv.proof.chaos.TrialPlan;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.load.Load;
import io.vertikv.proof.chaos.load.Meter;
import io.vertikv.proof.chaos.service.ServiceGaps;
import io.vertikv.proof.chaos.service.ServiceProbes;
import io.vertikv.proof.chaos.side.SideKind;
import io.vertikv.proof.chaos.side.SideLoad;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.store.health.StoreCondition;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * One case: empties the cluster, starts the load, lets the case play its fault, and judges what all cases have in common:
 * the gaps in service, the history, the TTLs, and a full recovery.
 */
final class SickRun {
  /** For a cluster without a fault to become well. */
  static final Duration RECOVERY_MAX = Duration.ofMinutes(2);
  /** The keys that a fault could lose are written in this time. */
  private static final Duration LOAD_BEFORE_FAULT = Duration.ofSeconds(1);
  private static final Duration PROBE_PAUSE = Duration.ofMillis(500);
  private static final Duration SPREAD_MAX = Duration.ofSeconds(20);
  /** Longer than placement pauses before it gathers leaders that have moved away. */
  private static final Duration RETURN_WATCHED = Duration.ofSeconds(10);
  /** A store counts as slow for minutes after its fault, and a refused store is reported until it is replaced. */
  private static final Set<String> LASTING = Set.of(StoreCondition.SLOW.label(),
      StoreCondition.DATA_ROLLED_BACK.label());

  final ChaosCluster cluster;
  final ClusterReports reports;
  final SickLimits limits;
  final Outcomes outcomes;
  private ChaosNode victim;
  private boolean atLeader;
  private boolean gathered;
  /** The fault must cost the victim all its leaders. */
  private boolean leadersLeave;
  private ServiceProbes service;
  private List<ChaosNode> healthy;
  private long faultNanos;

  SickRun(ChaosCluster cluster, ClusterReports reports, SickLimits limits, Consumer<String> out) {
    this.cluster = cluster;
    this.reports = reports;
    this.limits = limits;
    this.outcomes = new Outcomes(out);
  }

  /** True when all held. */
  boolean run(SickTrial.Step step, TrialPlan plan) throws InterruptedException {
    atLeader = step.atLeader();
    gathered = step.gathered();
    try (outcomes) {
      prepare("the keys of the previous case are deleted", this::flush);
      if (!gathered && !Outcomes.await(SPREAD_MAX, this::spreadLeaders))
        outcomes.note("the leaders are not spread evenly");
      underLoad(step.sickCase(), plan);
    } catch (IOException | TrialFailed failed) {
      outcomes.require(false, "the case runs to its end: " + failed);
    }
    return outcomes.allHeld();
  }

  private void underLoad(SickCase sickCase, TrialPlan plan) throws IOException, InterruptedException {
    Load load = Load.start(plan.load(), cluster.endpoints(), plan.opener());
    SideLoad expiry = SideKind.EXPIRY.start(cluster.endpoints(), plan.load());
    try (ServiceProbes probes = new ServiceProbes(cluster, PROBE_PAUSE)) {
      service = probes;
      prepare("all keys are served", () -> service.awaitAllServed(limits.gapMax()));
      Thread.sleep(LOAD_BEFORE_FAULT);
      prepare(gathered ? "one node leads placement and all regions" : "placement has a leader", this::chooseVictim);
      sickCase.play(this);
      if (victim.isExpected()) service.faultEnds();
      service.awaitAllServed(limits.gapMax());
      ServiceGaps.Gap gap = service.longestGap();
      outcomes.require(sickCase == SickCase.OVERLOAD || !gap.exceeds(limits.gapMax()),
          "longest gap in service: " + gap);
      outcomes.expect("every node is ready again, and only lasting conditions remain", RECOVERY_MAX, this::isWell);
      outcomes.awaitExpected();
      judge(load, expiry);
    } finally {
      load.abandon();
      expiry.abandon();
    }
  }

  private void judge(Load load, SideLoad expiry) throws InterruptedException {
    Load.Report report = load.finish();
    Meter meter = load.meter();
    outcomes.require(report.problems().isEmpty(),
        String.format(Locale.ROOT, "history: %,d acknowledged, %d refused, %d unknown, %d lost with their connection",
            meter.acknowledged(), meter.refused(), meter.unknown(), meter.lost()));
    report.problems().forEach(outcomes::note);
    meter.reasons().forEach((reason, count) -> outcomes.note(count + " times: " + reason));
    String checked = expiry.finish();
    outcomes.require(expiry.problems().isEmpty(), checked);
    expiry.problems().forEach(outcomes::note);
    for (ChaosNode node : cluster.nodes())
      if (node.hasEndedByItself()) outcomes.require(false, node.name() + " keeps running");
  }

  /** Repeats a step of the set-up until it succeeds. */
  void prepare(String what, Poll.Condition<IOException> step) throws InterruptedException {
    if (!Outcomes.await(RECOVERY_MAX, step)) throw new ChaosFailed("it is not true before the fault that " + what);
  }

  private boolean flush() throws IOException {
    try (RespWire wire = cluster.node(0).connect()) {
      return wire.ask("FLUSHALL").equals(new WireReply.Text("OK"));
    }
  }

  /** Placement would do the same, but returns leaders to a store that was sick only gradually. */
  private boolean spreadLeaders() throws IOException, InterruptedException {
    List<ClusterReports.Group> regions = reports.groups(cluster.nodes()).stream().filter(each -> !each.placement())
        .toList();
    if (regions.size() < cluster.nodes().size()) return true;
    Map<Long, Long> led = regions.stream()
        .collect(Collectors.groupingBy(ClusterReports.Group::leaderStore, Collectors.counting()));
    boolean spread = true;
    for (ChaosNode node : cluster.nodes()) {
      long missing = regions.size() / cluster.nodes().size() - 1 - led.getOrDefault(reports.store(node), 0L);
      if (missing <= 0) continue;
      spread = false;
      for (ClusterReports.Group region : reports.groups(List.of(node)).stream().filter(each -> !each.placement())
          .sorted(Comparator.comparing(each -> -led.getOrDefault(each.leaderStore(), 0L))).limit(missing).toList())
        reports.admin(node).changeOnce("regions/transfer?id=" + region.id() + "&store=" + reports.store(node));
    }
    return spread;
  }

  private boolean chooseVictim() throws IOException, InterruptedException {
    Optional<ChaosNode> leader = reports.placementLeader(cluster.nodes());
    leader.ifPresent(found -> victim = atLeader ? found : after(found));
    return leader.isPresent() && (!gathered || leadsAll(leader.get()));
  }

  /** Whether the node leads placement and all regions. */
  boolean leadsAll(ChaosNode node) throws IOException, InterruptedException {
    return reports.groups(cluster.nodes()).stream().allMatch(group -> group.leaderStore() == reports.store(node));
  }

  /** Ends a wait for something that cannot happen any more. */
  void requireNodesRunning() {
    for (ChaosNode node : cluster.nodes())
      if (node.hasEndedByItself()) throw new ChaosFailed(node.name() + " has ended, see " + node.output());
  }

  private boolean isWell() throws IOException, InterruptedException {
    requireNodesRunning();
    for (ChaosNode node : cluster.nodes()) {
      if (!node.isExpected()) continue;
      if (!reports.failedChecks(node).isEmpty()) return false;
      if (!LASTING.containsAll(reports.conditions(node))) return false;
    }
    return true;
  }

  /** Whether the next case can use the same cluster. */
  boolean leftNoTrace() throws InterruptedException {
    return Outcomes.await(Duration.ZERO, () -> {
      for (ChaosNode node : cluster.nodes()) if (!reports.conditions(node).isEmpty()) return false;
      return true;
    });
  }

  ChaosNode victim() { return victim; }

  boolean isAtLeader() { return atLeader; }

  boolean isGathered() { return gathered; }

  /** The next node. After the victim, that is never the node that led placement before the fault. */
  ChaosNode after(ChaosNode node) {
    return cluster.node((node.index() + 1) % cluster.nodes().size());
  }

  List<ChaosNode> others() { return cluster.nodes().stream().filter(node -> node != victim).toList(); }

  /** The fault begins, and the victim's own clients are not judged. */
  void victimFallsSick(String fault) {
    begin(fault, List.of(victim));
  }

  /** The fault begins, and every node must go on serving all keys. */
  void allMustServe(String fault) {
    begin(fault, List.of());
  }

  private void begin(String fault, List<ChaosNode> sick) {
    outcomes.note(fault);
    healthy = cluster.nodes().stream().filter(node -> !sick.contains(node)).toList();
    service.faultBegins("", sick);
    faultNanos = System.nanoTime();
  }

  void expect(String what, Poll.Condition<IOException> condition) {
    outcomes.expect(what, limits.reactionMax(), condition);
  }

  /** One of these nodes has the condition in its metrics, and the console of a healthy node names one of them. */
  void expectReported(StoreCondition condition, List<ChaosNode> nodes) {
    expect("the metric shows " + condition.label(), () -> {
      for (ChaosNode node : nodes) if (reports.conditions(node).contains(condition.label())) return true;
      return false;
    });
    expect("the console's verdict names the node", () -> {
      for (ChaosNode node : nodes) {
        List<String> findings = reports.findings(others().getLast(), node, condition);
        findings.forEach(outcomes::note);
        if (!findings.isEmpty()) return true;
      }
      return false;
    });
  }

  void expectPlacementMoves() {
    expect("another node leads placement",
        () -> reports.placementLeader(others()).filter(leader -> leader != victim).isPresent());
  }

  void expectLeadersMove() {
    leadersLeave = true;
    if (atLeader) expectPlacementMoves();
    expect("other nodes lead all regions", () -> reports.groups(others()).stream()
        .allMatch(group -> group.placement()
            || (group.leaderStore() != 0 && group.leaderStore() != reports.store(victim))));
  }

  /** Lets the fault last: for its time, and until the cluster has reacted or is too late. */
  void hold() throws InterruptedException {
    outcomes.awaitExpected();
    TimeUnit.NANOSECONDS.sleep(faultNanos + limits.fault().toNanos() - System.nanoTime());
    if (gathered && leadersLeave)
      outcomes.require(!Outcomes.await(RETURN_WATCHED, this::victimLeads), "no leader returns to the sick node");
    outcomes.require(Outcomes.await(limits.gapMax(), this::sentinelNamesReadyNode),
        "Sentinel names a ready node");
    outcomes.require(service.awaitAllServed(limits.gapMax()), "all keys are served while the fault lasts");
  }

  private boolean victimLeads() throws IOException, InterruptedException {
    return reports.groups(others()).stream().anyMatch(group -> group.leaderStore() == reports.store(victim));
  }

  private boolean sentinelNamesReadyNode() throws IOException, InterruptedException {
    for (ChaosNode node : healthy) {
      Optional<ChaosNode> master = reports.master(node);
      if (master.isEmpty() || !reports.failedChecks(master.get()).isEmpty()) return false;
    }
    return true;
  }
}
