package io.vertikv.placement.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.SmallCluster;
import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.CommandOutcome;
import io.vertikv.placement.cluster.CommandResult;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.RuleReview;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.cluster.StoreAddresses;
import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.cluster.Versions;
import io.vertikv.placement.driver.SchedulerStatus;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.OperatorStatus;
import io.vertikv.placement.operator.Reason;
import io.vertikv.placement.operator.Step;
import io.vertikv.placement.report.LoadBucket;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.RegionSlots;
import io.vertikv.placement.topology.StoreState;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.Succession;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlacementHostTest {
  private static final int DOWN_AFTER_SECONDS = (int) (PlacementSetting.DOWN_AFTER_MILLIS.standard() / 1000);
  private static final List<Step> NOTHING = List.of();

  @Test
  void storesRegisterRegionsAreKnownAndItIsSaidWhyNothingIsScheduled() {
    HostedCluster cluster = new HostedCluster(3);
    cluster.seconds(5);
    assertEquals(Set.of(1L, 2L, 3L), cluster.overview().record().stores().keySet());
    assertEquals(cluster.peers, cluster.overview().region(HostedCluster.REGION).orElseThrow().peers());
    assertEquals(0, cluster.overview().gaps());
    assertFalse(cluster.overview().collecting());
    cluster.seconds(30);
    assertEquals(List.of(StoreState.SERVING, StoreState.SERVING, StoreState.SERVING), cluster.states());
    for (SchedulerStatus scheduler : cluster.overview().schedulers()) {
      boolean paused = scheduler.name() == SchedulerName.MERGE;
      assertEquals(!paused, scheduler.runs(), scheduler.name().label());
      assertEquals(paused, scheduler.reasons().containsKey(Reason.PAUSED), scheduler.name().label());
    }
    assertEquals(NOTHING, cluster.obeyed);
  }

  @Test
  void aStoreIsAMemberFromItsWelcomeUntilPlacementHasForgottenIt() {
    HostedCluster cluster = new HostedCluster(4);
    StoreReporter reporter = cluster.node(4).reporter;
    assertFalse(reporter.isMember());
    cluster.seconds(5);
    assertTrue(reporter.isMember());
    PlacementHost host = cluster.node(cluster.placementLeader()).host;
    host.propose(new ClusterCommand.ChangeLife(4, StoreLife.REMOVING), _ -> {});
    host.propose(new ClusterCommand.ChangeLife(4, StoreLife.REMOVED), _ -> {});
    host.propose(new ClusterCommand.ForgetStore(4), _ -> {});
    for (int second = 0; reporter.isMember(); second++) {
      assertTrue(second * 1000L <= StoreReporter.STORE_MILLIS, "the store has not noticed");
      cluster.seconds(1);
    }
    assertFalse(reporter.standing() instanceof StoreStanding.Removed);
  }

  @Test
  void aRuleIsReviewedWithARemovalThatIsInTheLogButNotApplied() {
    HostedCluster cluster = new HostedCluster(4);
    cluster.seconds(35);
    PlacementHost host = cluster.node(cluster.placementLeader()).host;
    PlacementRule rule = new PlacementRule("four", Bytes.EMPTY, Bytes.EMPTY, 0,
        PlacementRule.demands(4, List.of(), List.of(), List.of()));
    Supplier<String> objection = () -> new RuleReview(host.expectedRecord()).unmet(rule).orElse("");
    assertEquals("", objection.get());
    host.propose(new ClusterCommand.ChangeLife(4, StoreLife.REMOVING), _ -> {});
    assertEquals(4, cluster.overview().record().staying());
    assertEquals("the rule needs 4 stores, and only 3 can hold its replicas", objection.get());
    // The record refuses a second removal, which therefore does not count.
    host.propose(new ClusterCommand.ChangeLife(3, StoreLife.REMOVING), _ -> {});
    assertEquals(3, host.expectedRecord().staying());
    cluster.group.settle();
    assertEquals(3, cluster.overview().record().staying());
    cluster.command(new ClusterCommand.ChangeLife(4, StoreLife.SERVING));
    assertEquals("", objection.get());
  }

  @Test
  void aRegionThatHasMuchToDoIsToldOfEveryTenSecondsWithItsLoad() {
    HostedCluster cluster = new HostedCluster(3);
    cluster.seconds(5);
    assertEquals(0, cluster.overview().region(HostedCluster.REGION).orElseThrow().load());
    for (int second = 0; second < 600; second++) {
      cluster.node(1).reads += 1_000;
      cluster.seconds(1);
    }
    RegionEntry busy = cluster.overview().region(HostedCluster.REGION).orElseThrow();
    assertEquals(1_000 * PlacementSetting.QUERY_COST_BYTES.standard(), busy.readLoad(), 1_000);
    assertEquals(List.of(new LoadBucket(Bytes.utf8("m"), 7)), busy.buckets());
    cluster.node(1).reads += 50_000;
    cluster.seconds(10);
    assertTrue(busy.readLoad() > 1_100 * PlacementSetting.QUERY_COST_BYTES.standard());
    cluster.seconds(1_200);
    assertEquals(0, busy.load(), 1_000);
  }

  @Test
  void theTimeBeforeAStoreLedARegionIsNotTimeWithoutLoad() {
    HostedCluster cluster = new HostedCluster(3);
    long load = 1_000 * PlacementSetting.QUERY_COST_BYTES.standard();
    for (int second = 0; second < 300; second++) {
      if (second % 100 == 50) {
        cluster.electAnother();
      }
      cluster.node((int) cluster.leads).reads += 1_000;
      cluster.seconds(1);
      if (second > 20)
        assertEquals(load, cluster.overview().region(HostedCluster.REGION).orElseThrow().load(), load / 8);
    }
  }

  @Test
  void noneOfManyRegionsIsLeftOutOfTheReports() {
    HostedCluster cluster = new HostedCluster(3);
    int regions = 3 * PlacementRequest.BATCH_MAX;
    cluster.node(1).lead(regions);
    cluster.seconds(1);
    for (int i = 0; i < regions; i++)
      assertTrue(cluster.overview().region(HostedCluster.SMALL + i).isPresent(), "" + i);
  }

  @Test
  void aStoreThatSaysNothingNewCostsNoEntryOfTheLog() {
    HostedCluster cluster = new HostedCluster(3);
    cluster.seconds(60);
    long before = cluster.node(1).replica.oracle.cluster().stores().size();
    int entries = cluster.entries();
    cluster.node(2).boot();
    cluster.seconds(120);
    assertEquals(before, cluster.overview().stores().size());
    assertEquals(entries, cluster.entries());
  }

  @Test
  void aSilentStoreIsDisconnectedAndComesBack() {
    HostedCluster cluster = new HostedCluster(3);
    cluster.seconds(30);
    cluster.node(3).up = false;
    cluster.seconds(40);
    assertEquals(StoreState.DISCONNECTED, cluster.states().get(2));
    cluster.seconds(DOWN_AFTER_SECONDS);
    assertEquals(StoreState.DOWN, cluster.states().get(2));
    cluster.node(3).up = true;
    cluster.seconds(15);
    assertEquals(StoreState.SERVING, cluster.states().get(2));
    assertEquals(NOTHING, cluster.obeyed, "all is well");
  }

  @Test
  void onDataFromBeforeMergesTheyCannotBeResumedAndArePausedWhereTheyRun() {
    HostedCluster cluster = new HostedCluster(4);
    for (int store = 1; store <= 4; store++) {
      cluster.node(store).version = new ClusterVersion(ClusterVersion.newest().node(), Versions.MERGES - 1);
      cluster.node(store).boot();
    }
    cluster.elect(2);
    cluster.seconds(5);
    CommandOutcome outcome = cluster.command(new ClusterCommand.SwitchScheduler(SchedulerName.MERGE, true));
    assertTrue(outcome instanceof CommandOutcome.Decided(CommandResult.Refused(String why))
        && why.startsWith("regions cannot merge before cluster version 11"), outcome::toString);
    assertFalse(cluster.overview().record().config().runs(SchedulerName.MERGE));
    cluster.switchOn(SchedulerName.MERGE);
    assertTrue(cluster.overview().record().config().runs(SchedulerName.MERGE));
    cluster.seconds(1);
    assertFalse(cluster.overview().record().config().runs(SchedulerName.MERGE));
  }

  @Test
  void beforeItsVersionNoReplicasAreGivenUpBecauseTheyCouldNotBeHeld() {
    HostedCluster cluster = new HostedCluster(4);
    cluster.seconds(5);
    for (PlacementSetting setting : List.of(PlacementSetting.REPLICAS, PlacementSetting.REPLICA_REMOVAL_DELAY_MILLIS)) {
      CommandOutcome outcome = cluster.command(new ClusterCommand.Configure(0, Map.of(setting, 1L)));
      assertTrue(outcome.text().contains("before cluster version 13"), outcome::toString);
    }
    assertEquals(3, cluster.overview().record().replicas());
  }

  @Test
  void reportsGoToTheNextLeaderAndNothingIsMovedByMistake() {
    HostedCluster cluster = new HostedCluster(4);
    cluster.seconds(5);
    cluster.switchOn(SchedulerName.MERGE);
    cluster.seconds(60);
    cluster.elect(2);
    assertFalse(cluster.node(1).host.leads());
    assertTrue(cluster.overview().region(HostedCluster.REGION).isEmpty(), "a new leader knows no region");
    cluster.seconds(3);
    assertEquals(cluster.peers, cluster.overview().region(HostedCluster.REGION).orElseThrow().peers());
    assertTrue(cluster.overview().stores().stream().allMatch(store -> store.report() != null));
    cluster.elect(1);
    cluster.elect(2);
    cluster.seconds(15);
    assertTrue(cluster.overview().region(HostedCluster.REGION).isPresent(), "the same store in another term");
    cluster.seconds(600);
    assertEquals(NOTHING, cluster.obeyed);
    assertEquals(0, cluster.overview().history().size());
  }

  @Test
  void whenAllAreRestartedNothingIsLostAndNothingMoves() {
    HostedCluster cluster = new HostedCluster(4);
    cluster.seconds(5);
    cluster.command(
        new ClusterCommand.Configure(0, Map.of(PlacementSetting.REPLICAS, 3L, PlacementSetting.PATROL_MILLIS, 5000L)));
    cluster.command(new ClusterCommand.DrainStore(2, true));
    cluster.seconds(60);
    var before = cluster.overview().record();
    cluster.restartAll();
    cluster.group.serve(3);
    assertEquals(before, cluster.overview().record());
    cluster.seconds(120);
    assertEquals(before.stores(), cluster.overview().record().stores());
    assertEquals(before.config(), cluster.overview().record().config());
    assertEquals(NOTHING, cluster.obeyed);
  }

  @Test
  void aSpareStoreGetsNothingWhileAllAreWellAndTheReplicaOfOneThatIsDownForLong() {
    HostedCluster cluster = new HostedCluster(4);
    cluster.seconds(5);
    cluster.seconds(300);
    assertEquals(NOTHING, cluster.obeyed, "three are healthy");
    cluster.node(3).up = false;
    cluster.seconds(DOWN_AFTER_SECONDS - 30);
    assertEquals(NOTHING, cluster.obeyed, "it is given time");
    cluster.seconds(120);
    assertEquals(List.of(1L, 2L, 4L), cluster.stores());
    assertEquals(OperatorStatus.SUCCEEDED, cluster.overview().history().iterator().next().status());
    int steps = cluster.obeyed.size();
    cluster.node(3).up = true;
    cluster.seconds(300);
    assertEquals(List.of(1L, 2L, 4L), cluster.stores());
    assertEquals(steps, cluster.obeyed.size(), "it came back as a spare one");
  }

  @Test
  void aReplicaThatItsStoreHasPutOutOfServiceIsMadeAnewOnASpareStoreOrWhereItWas() {
    HostedCluster cluster = new HostedCluster(3);
    cluster.seconds(30);
    cluster.broken.add(HostedCluster.peerOn(HostedCluster.REGION, 3));
    cluster.seconds(60);
    assertEquals(List.of(1L, 2L, 3L), cluster.stores());
    assertTrue(cluster.peers.onStore(3).id() != HostedCluster.peerOn(HostedCluster.REGION, 3), "another peer");
    HostedCluster larger = new HostedCluster(4);
    larger.seconds(30);
    larger.broken.add(HostedCluster.peerOn(HostedCluster.REGION, 3));
    larger.seconds(60);
    assertEquals(List.of(1L, 2L, 4L), larger.stores());
  }

  @Test
  void aReplicaOfTheLeadersStoreIsReplacedAfterTheNextOneLeads() {
    HostedCluster cluster = new HostedCluster(4);
    cluster.seconds(30);
    cluster.seconds(5);
    cluster.command(new ClusterCommand.ChangeLife(1, StoreLife.REMOVING));
    cluster.seconds(120);
    assertEquals(List.of(2L, 3L, 4L), cluster.stores());
    assertTrue(cluster.leads != 1);
    assertEquals(StoreLife.REMOVED, cluster.overview().record().stores().get(1L).life());
  }

  @Test
  void whatWasTakenAwayByHandIsNotGivenBack() {
    HostedCluster cluster = new HostedCluster(3);
    cluster.seconds(30);
    assertEquals(new CommandOutcome.Decided(new CommandResult.Done()),
        cluster.command(new ClusterCommand.ExpelStore(3)), "though two are left");
    cluster.peers = cluster.peers.without(HostedCluster.peerOn(HostedCluster.REGION, 3));
    cluster.seconds(300);
    assertEquals(NOTHING, cluster.obeyed);
    assertEquals(List.of(1L, 2L), cluster.stores());
    assertEquals(StoreState.REMOVED, cluster.states().get(2));
  }

  @Test
  void anOrderForARegionThatIsLedElsewhereIsNotObeyed() {
    HostedCluster cluster = new HostedCluster(4);
    cluster.seconds(30);
    cluster.command(new ClusterCommand.ChangeLife(3, StoreLife.REMOVING));
    cluster.leads = 2;
    cluster.seconds(120);
    assertEquals(List.of(1L, 2L, 4L), cluster.stores());
    assertEquals(2, cluster.leads);
  }

  @Test
  void labelsThatAStoreDoesNotCareAboutStayAsTheyWereSet() {
    HostedCluster cluster = new HostedCluster(3);
    cluster.seconds(5);
    var record = cluster.overview().record().stores().get(2L);
    StoreLabels zone = StoreLabels.of("zone", "a");
    cluster.command(new ClusterCommand.PutStore(2, record.addresses(), zone));
    cluster.node(2).boot();
    cluster.seconds(5);
    assertEquals(zone, cluster.overview().record().stores().get(2L).labels());
  }

  @Test
  void aQuestionIsAnsweredWhereTheGroupIsLed() {
    HostedCluster cluster = new HostedCluster(4);
    cluster.elect(3);
    List<PlacementAnswer> said = new ArrayList<>();
    for (int store = 1; store <= 4; store++)
      cluster.node(store).client.ask(new PlacementRequest.Question("hello"), 1000, said::add);
    cluster.seconds(1);
    PlacementAnswer expected = new PlacementAnswer.Text("hello from store 3");
    assertEquals(List.of(expected, expected, expected, expected), said);
    cluster.node(3).up = false;
    cluster.node(1).client.ask(new PlacementRequest.Question("hello"), 1000, said::add);
    cluster.seconds(1);
    assertTrue(said.getLast() instanceof PlacementAnswer.NotNow, said.getLast().toString());
  }

  private static void expectKept(long ts, HostedCluster cluster) {
    for (int store = 1; store <= 3; store++) assertEquals(ts, cluster.node(store).kept, "store " + store);
  }

  @Test
  void statesThatSomebodyWantsAreKeptByAllStores() {
    HostedCluster cluster = new HostedCluster(3);
    cluster.seconds(5);
    expectKept(0, cluster);
    cluster.seconds(40);
    expectKept(Long.MAX_VALUE, cluster);

    cluster.node(3).oldestRead = 77;
    cluster.seconds(12);
    expectKept(77, cluster);
    cluster.node(1).host.bar("backup", 50, 60_000, outcome -> {});
    cluster.seconds(12);
    expectKept(50, cluster);
    cluster.elect(2);
    cluster.seconds(12);
    expectKept(0, cluster);
    cluster.seconds(60);
    expectKept(77, cluster);
    cluster.node(3).oldestRead = 0;
    cluster.seconds(22);
    expectKept(Long.MAX_VALUE, cluster);
  }

  @Test
  void theSettingsOfGatheredLeadersStayOutOfTheLogWhileOlderProgramsCouldNotReadThem() {
    HostedCluster cluster = new HostedCluster(3);
    cluster.seconds(5);
    int entries = cluster.entries();
    for (PlacementSetting setting : List.of(PlacementSetting.GATHER_LEADERS, PlacementSetting.SPREAD_AFTER_MILLIS,
        PlacementSetting.GATHER_AFTER_MILLIS)) {
      CommandOutcome outcome = cluster.command(new ClusterCommand.Configure(0, Map.of(setting, setting.least())));
      assertTrue(outcome.text().startsWith("refused: leaders are not gathered"), outcome::toString);
    }
    assertEquals(entries, cluster.entries());
    cluster
        .command(new ClusterCommand.RaiseVersion(Feature.GATHERED_LEADERS.since(), new TreeSet<>(Set.of(1L, 2L, 3L))));
    assertEquals("done",
        cluster.command(new ClusterCommand.Configure(0, Map.of(PlacementSetting.GATHER_LEADERS, 0L))).text());
  }

  @Test
  void aStoreThatDoesNotLeadDecidesNothingAndNamesTheLeader() {
    HostedCluster cluster = new HostedCluster(3);
    cluster.seconds(5);
    PlacementHost follower = cluster.node(2).host;
    assertEquals(Optional.empty(), follower.submit(HostedCluster.REGION, new OperatorGoal.MoveLeader(2), "by hand"));
    assertEquals(List.of(), follower.dueOrders());
    assertFalse(follower.awaitsReports());
    List<CommandOutcome> outcomes = new ArrayList<>();
    follower.propose(new ClusterCommand.DrainStore(1, true), outcomes::add);
    assertEquals(List.of(new CommandOutcome.NotLeader(1)), outcomes);
    ClusterCommand.PutStore store = new ClusterCommand.PutStore(3, cluster.node(3).address, StoreLabels.NONE);
    for (PlacementRequest request : List.of(new PlacementRequest.Question("hello"),
        new PlacementRequest.Register(store)))
      assertEquals(new PlacementAnswer.Elsewhere(1), answerOf(cluster.node(2), PlacementWire.encode(request)));
  }

  @Test
  void aRequestOfANewerProgramIsRefusedAndNotLeftWithoutAnAnswer() {
    byte[] request = PlacementWire.encode(new PlacementRequest.Question("hello"));
    request[2] = 99;
    assertEquals(new PlacementAnswer.Refused("placement request 99"), answerOf(new HostedCluster(3).node(1), request));
  }

  private static PlacementAnswer answerOf(HostedCluster.Node node, byte[] request) {
    List<byte[]> answers = new ArrayList<>();
    node.handler.asked(3, request, answers::add);
    assertEquals(1, answers.size());
    return PlacementWire.answer(answers.getFirst());
  }

  @Test
  void theReadOfAStoreThatFellSilentHoldsNoStateForEver() {
    HostedCluster cluster = new HostedCluster(3);
    cluster.node(3).oldestRead = 77;
    cluster.seconds(45);
    cluster.node(3).up = false;
    cluster.seconds(15);
    assertEquals(77, cluster.node(1).kept);
    cluster.seconds(30);
    assertEquals(Long.MAX_VALUE, cluster.node(1).kept);
  }

  @Test
  void aStoreKnowsFromTheRecordThatRegionsCanMergeBeforeItHasSavedTheVersion() {
    HostedCluster cluster = new HostedCluster(3);
    cluster.node(2).version = new ClusterVersion(new NodeVersion("", Feature.NEWEST), 1);
    cluster.start(2, "");
    PlacementHost host = cluster.node(2).host;
    assertFalse(host.canMerge());
    SmallCluster upgraded = new SmallCluster(1);
    upgraded.apply(new ClusterCommand.PutVersion(1, ClusterVersion.newest().node()));
    upgraded.apply(new ClusterCommand.RaiseVersion(Versions.MERGES, new TreeSet<>(Set.of(1L))));
    host.recorded(upgraded.state);
    assertTrue(host.canMerge());
  }

  @Test
  void aRegistrationThatMeetsTheEndOfTheTermIsSentElsewhere() {
    HostedCluster cluster = new HostedCluster(3);
    cluster.seconds(5);
    cluster.node(1).replica.stepDown();
    assertTrue(cluster.node(1).host.leads(), "the host hears of it a turn later");
    ClusterCommand.PutStore store = new ClusterCommand.PutStore(4, new StoreAddresses("host4:1", "", ""),
        StoreLabels.NONE);
    assertEquals(new PlacementAnswer.Elsewhere(0),
        answerOf(cluster.node(1), PlacementWire.encode(new PlacementRequest.RegisterNamed(store, "d", 0))));
  }

  @ParameterizedTest
  @CsvSource({"granted, 1", "refused, 2", "granted in an earlier term, 2"})
  void idsAreReservedAgainUnlessTheLeaderOfThisTermHasGotThem(String outcome, int reservations) {
    HostedCluster.Node node = new HostedCluster(1).node(1);
    List<Consumer<CommandOutcome>> proposed = new ArrayList<>();
    PlacementHost host = new PlacementHost(node.loop, (_, done) -> proposed.add(done), node, node.version,
        RegionSlots.NONE, new Succession(0), new SplittableRandom(1));
    host.leads(1, ClusterState.EMPTY);
    host.everySecond(_ -> {});
    if (outcome.endsWith("term")) host.leads(2, ClusterState.EMPTY);
    proposed.getFirst().accept(new CommandOutcome.Decided(
        outcome.equals("refused") ? new CommandResult.Refused("no") : new CommandResult.Ids(5_000, 4_096)));
    node.loop.pass(PlacementSetting.RESEND_MILLIS.standard());
    host.everySecond(_ -> {});
    assertEquals(reservations, proposed.size());
  }

  @Test
  void afterARefusedReportOfRegionsTheStoreReportsItselfBeforeThemAgain() {
    HostedCluster cluster = new HostedCluster(3);
    cluster.seconds(5);
    StoreReporter reporter = cluster.node(2).reporter;
    cluster.node(1).refusesAll = true;
    reporter.send(new PlacementRequest.OfRegions(List.of()), _ -> {});
    cluster.seconds(1);
    assertEquals(0, reporter.heardByTerm());
    cluster.node(1).refusesAll = false;
    cluster.seconds(1);
    assertTrue(reporter.heardByTerm() > 0);
  }
}
