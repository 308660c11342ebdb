package io.vertikv.placement.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.CommandOutcome;
import io.vertikv.placement.cluster.CommandResult;
import io.vertikv.placement.cluster.StoreAddresses;
import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.cluster.StoreRecord;
import io.vertikv.placement.rule.StoreLabels;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Stores 1 to 3 are named a to c and hold the region; 4 and 5 have not started. Store 1 leads everything. */
class StoreNamesTest {
  private static final StoreStanding READY = new StoreStanding.Ready();

  private final HostedCluster cluster = new HostedCluster(5);

  @BeforeEach
  void found() {
    cluster.node(4).up = false;
    cluster.node(5).up = false;
    for (int store = 1; store <= 3; store++) cluster.start(store, List.of("a", "b", "c").get(store - 1));
    cluster.elect(1);
    cluster.seconds(15);
    for (int store = 1; store <= 3; store++) assertEquals(READY, standing(store));
  }

  @Test
  void storesThatReturnAtEachOthersAddressesAndNamesAllRegisterAndStay() {
    StoreAddresses second = cluster.node(2).address;
    cluster.node(2).address = cluster.node(3).address;
    cluster.node(3).address = second;
    cluster.node(3).up = false;
    cluster.seconds(60);
    cluster.start(2, "c");
    cluster.seconds(60);
    cluster.start(3, "b");
    cluster.seconds(5);
    assertEquals(List.of("c", "b"), List.of(record(2).name(), record(3).name()));
    assertEquals(second, record(3).addresses());
    assertEquals(List.of(READY, READY), List.of(standing(2), standing(3)));
    assertEquals(3, cluster.overview().record().staying());
  }

  @Test
  void anEmptyStoreReplacesTheSilentHolderOfItsNameAndIsReadyOnlyWhenNoMajorityDependsOnThatOne() {
    cluster.placing.add(3L);
    cluster.node(3).up = false;
    cluster.node(4).address = cluster.node(3).address;
    cluster.start(4, "c");
    cluster.seconds(5);
    assertWaits(4, "store 3 has the name c");
    cluster.seconds(60);
    assertEquals(List.of(1L, 2L, 4L), cluster.stores());
    assertEquals(StoreLife.REMOVING, record(3).life());
    assertWaits(4, "replacing store 3, which still has replicas of 0 regions and the placement group");
    cluster.placing.clear();
    cluster.seconds(3);
    assertEquals(StoreLife.REMOVED, record(3).life());
    assertEquals(READY, standing(4));

    cluster.node(4).up = false;
    cluster.start(3, "c");
    cluster.seconds(60);
    assertEquals(new StoreStanding.Removed(true), standing(3));
    assertTrue(record(4).life().stays());
  }

  @Test
  void aNewStoreOfTheFirstReleaseIsAskedForItsName() {
    List<PlacementAnswer> answers = new ArrayList<>();
    ClusterCommand.PutStore store = new ClusterCommand.PutStore(4, cluster.node(4).address, record(1).labels(), false);
    cluster.node(2).client.ask(new PlacementRequest.Register(store), 1_000, answers::add);
    cluster.seconds(1);
    assertEquals(List.of(new PlacementAnswer.NameWanted()), answers);
  }

  @Test
  void aSecondLiveStoreWithTheNameIsRefusedAndDoesNotTakeItInALaterOutage() {
    cluster.start(4, "c");
    cluster.seconds(15);
    assertWaits(4, "store 3 at host3:1 runs under the name c");
    cluster.node(3).up = false;
    cluster.elect(2);
    cluster.seconds(120);
    assertEquals(StoreLife.SERVING, record(3).life());
    assertFalse(cluster.overview().record().stores().containsKey(4L));
  }

  @Test
  void ofTwoNewStoresWithTheNameOfALostOneOnlyOneJoins() {
    cluster.node(3).up = false;
    cluster.seconds(30);
    cluster.start(4, "c");
    cluster.start(5, "c");
    cluster.seconds(60);
    assertEquals(READY, standing(4));
    assertWaits(5, "store 4 at host4:1 runs under the name c");
  }

  @Test
  void aReplacedStoreThatReturnsBeforeItIsRemovedStaysIfItsSuccessorIsGone() {
    cluster.placing.add(3L);
    cluster.node(3).up = false;
    cluster.start(4, "c");
    cluster.seconds(60);
    cluster.start(3, "c");
    cluster.seconds(60);
    assertEquals(StoreLife.REMOVING, record(3).life(), "the successor runs");
    cluster.node(4).up = false;
    cluster.start(3, "c");
    cluster.seconds(90);
    assertEquals(List.of(StoreLife.SERVING, StoreLife.REMOVED), List.of(record(3).life(), record(4).life()));
    assertEquals(List.of(1L, 2L, 3L), cluster.stores());
    assertEquals(READY, standing(3));
  }

  @Test
  void anEntryThatNamesAnotherHolderThanThePresentOneChangesNothing() {
    ClusterCommand.PutStore fourth = new ClusterCommand.PutStore(4, cluster.node(4).address, StoreLabels.NONE);
    CommandOutcome outcome = cluster.command(new ClusterCommand.PutNamedStore(fourth, "c", 2));
    assertInstanceOf(CommandResult.Refused.class, ((CommandOutcome.Decided) outcome).result());
  }

  @Test
  void anUnnamedStoreAtTheAddressOfALostOneRegistersRemovesNothingAndSaysWhatToDo() {
    cluster.node(3).up = false;
    cluster.node(4).address = cluster.node(3).address;
    cluster.start(4, "");
    cluster.seconds(5);
    assertWaits(4, "run `vertikv ctl stores remove 3 --yes`");
    cluster.seconds(120);
    assertEquals(StoreLife.SERVING, record(3).life());
    cluster.command(new ClusterCommand.ChangeLife(3, StoreLife.REMOVING));
    cluster.seconds(30);
    assertEquals(READY, standing(4));
  }

  @Test
  void aRestartedStoreIsReadyWhenItsVotersHaveCaughtUpAndStaysSoWhenTheyLagLater() {
    cluster.lagging.add(3L);
    cluster.placing.add(3L);
    cluster.laggingInPlacement.add(3L);
    cluster.seconds(2);
    cluster.start(3, "c");
    cluster.seconds(30);
    assertWaits(3, "catching up in 1 region");
    cluster.lagging.clear();
    cluster.seconds(3);
    assertWaits(3, "catching up in the placement group");
    cluster.laggingInPlacement.clear();
    cluster.seconds(2);
    assertEquals(READY, standing(3));
    cluster.lagging.add(3L);
    cluster.seconds(30);
    assertEquals(READY, standing(3));
  }

  @Test
  void aRestartedStoreDoesNotWaitForItsOldLagInARegionThatHasLostItsMajority() {
    cluster.start(4, "d");
    cluster.elect(4);
    cluster.lagging.add(3L);
    cluster.seconds(15);
    cluster.node(1).up = false;
    cluster.start(3, "c");
    cluster.seconds(30);
    assertWaits(3, "catching up in 1 region");
    cluster.node(2).up = false;
    cluster.seconds(25);
    assertEquals(READY, standing(3));
  }

  @Test
  void underANewLeaderAStoreWaitsForReportsWhileTheyArriveButNotForALostRegion() {
    cluster.node(1).up = false;
    cluster.elect(2);
    cluster.start(3, "c");
    int quietSeconds = (int) (StoreReadiness.QUIET_MILLIS_MAX / 1000);
    cluster.seconds(quietSeconds - 5);
    cluster.node(2).lead(1);
    cluster.seconds(quietSeconds - 5);
    assertWaits(3, "waiting for the reports of all regions");
    cluster.seconds(10);
    assertTrue(cluster.overview().collecting());
    assertEquals(READY, standing(3));
  }

  @Test
  void aStoreThatIsRemovedWhileItRunsIsToldFromOneThatStartsRemoved() {
    cluster.start(4, "d");
    cluster.seconds(5);
    cluster.command(new ClusterCommand.ChangeLife(4, StoreLife.REMOVING));
    cluster.seconds(60);
    assertEquals(new StoreStanding.Removed(false), standing(4));
    cluster.start(4, "d");
    cluster.seconds(3);
    assertEquals(new StoreStanding.Removed(true), standing(4));
  }

  @Test
  void aStoppingStoreGetsNoLeadersUntilItHasRestartedAndNothingIsRecorded() {
    int entries = cluster.entries();
    cluster.node(2).reporter.stopping();
    cluster.node(3).reporter.stopping();
    cluster.seconds(1);
    assertEquals(entries, cluster.entries());
    cluster.command(new ClusterCommand.DrainStore(1, true));
    cluster.seconds(30);
    assertEquals(1, cluster.leads);
    cluster.start(3, "c");
    cluster.seconds(10);
    assertEquals(3, cluster.leads);
  }

  private void assertWaits(int store, String part) {
    String reason = assertInstanceOf(StoreStanding.Waiting.class, standing(store)).reason();
    assertTrue(reason.contains(part), reason);
  }

  private StoreStanding standing(int store) { return cluster.node(store).reporter.standing(); }

  private StoreRecord record(long store) { return cluster.overview().record().stores().get(store); }

  @Test
  void aStoreThatRestartsUnderAnotherNameAtItsAddressIsRecordedWithIt() {
    cluster.start(3, "d");
    cluster.seconds(5);
    assertEquals("d", record(3).name());
  }

  @Test
  void aStoreWithDataThatRestartsAsAGatewayIsNotRegistered() {
    cluster.node(3).gateway = true;
    cluster.start(3, "c");
    cluster.seconds(5);
    assertWaits(3, "keeps its role");
  }

  @Test
  void aNewStoreReplacesNeitherOfTwoSilentStoresWithItsName() {
    cluster.start(3, "b");
    cluster.seconds(15);
    assertEquals(List.of("b", "b"), List.of(record(2).name(), record(3).name()));
    cluster.node(2).up = false;
    cluster.node(3).up = false;
    cluster.seconds(30);
    cluster.start(4, "b");
    cluster.seconds(30);
    assertWaits(4, "not registered");
    assertEquals(List.of(StoreLife.SERVING, StoreLife.SERVING), List.of(record(2).life(), record(3).life()));
  }

  @Test
  void anUnnamedStoreAtTheAddressOfALostOneWaitsForItsVoteInThePlacementGroup() {
    cluster.placing.add(3L);
    cluster.node(3).up = false;
    cluster.node(4).address = cluster.node(3).address;
    cluster.start(5, "e");
    cluster.seconds(5);
    cluster.command(new ClusterCommand.ChangeLife(3, StoreLife.REMOVING));
    cluster.seconds(30);
    cluster.start(4, "");
    cluster.seconds(5);
    assertWaits(4, "store 3 had this address and still has replicas of 0 regions and the placement group");
    cluster.placing.clear();
    cluster.seconds(3);
    assertEquals(READY, standing(4));
  }
}
