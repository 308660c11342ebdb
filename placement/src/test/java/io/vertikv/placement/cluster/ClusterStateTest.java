package io.vertikv.placement.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.ids.IdWindow;
import io.vertikv.placement.ids.RequestKey;
import io.vertikv.placement.rule.Demand;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.version.NodeVersion;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterStateTest {
  private ClusterState state = ClusterState.EMPTY;

  private CommandResult apply(ClusterCommand command) {
    ClusterState.Applied applied = state.apply(command);
    if (applied.result() instanceof CommandResult.Refused) assertSame(state, applied.state());
    state = applied.state();
    return applied.result();
  }

  private void done(ClusterCommand command) { assertEquals(new CommandResult.Done(), apply(command)); }

  private String refused(ClusterCommand command) {
    return assertInstanceOf(CommandResult.Refused.class, apply(command)).reason();
  }

  private static ClusterCommand put(long id, String address) {
    return new ClusterCommand.PutStore(id, new StoreAddresses(address, "", ""), StoreLabels.NONE);
  }

  private void serve(long... ids) {
    for (long id : ids) {
      done(put(id, "host" + id));
      done(new ClusterCommand.ChangeLife(id, StoreLife.SERVING));
    }
  }

  @Test
  void aNewStoreIsPreparingAndKeepsItsLifeWhenItMoves() {
    done(put(1, "a:1"));
    assertEquals(StoreLife.PREPARING, state.stores().get(1L).life());
    done(new ClusterCommand.ChangeLife(1, StoreLife.SERVING));
    done(new ClusterCommand.DrainStore(1, true));
    done(put(1, "b:1"));
    StoreRecord moved = state.stores().get(1L);
    assertEquals("b:1", moved.addresses().store());
    assertEquals(StoreLife.SERVING, moved.life());
    assertTrue(moved.draining());
  }

  @Test
  void twoStoresCannotHaveOneAddressUnlessTheFirstIsGone() {
    serve(1, 2, 3, 4);
    assertTrue(refused(put(5, "host1")).contains("store 1"));
    done(new ClusterCommand.ChangeLife(1, StoreLife.REMOVING));
    done(new ClusterCommand.ChangeLife(1, StoreLife.REMOVED));
    done(put(5, "host1"));
    assertTrue(refused(put(1, "host9")).contains("removed permanently"));
    done(new ClusterCommand.ForgetStore(1));
    assertTrue(refused(new ClusterCommand.ForgetStore(2)).contains("SERVING"));
  }

  @Test
  void fromTheVersionOfNamesTwoStoresMayHaveOneAddress() {
    serve(1, 2);
    done(new ClusterCommand.RaiseVersion(Versions.SHARED_ADDRESSES, new TreeSet<>(List.of(1L, 2L))));
    done(put(1, "host2"));
  }

  @Test
  void aNewClusterMergesRegionsAndAnUpgradedOneWaitsForItsAdministrator() {
    ClusterCommand raise = new ClusterCommand.RaiseVersion(Versions.MERGES, new TreeSet<>());
    assertTrue(state.apply(raise).state().config().runs(SchedulerName.MERGE));
    done(new ClusterCommand.RaiseVersion(Versions.MERGES - 1, new TreeSet<>()));
    done(raise);
    assertFalse(state.config().runs(SchedulerName.MERGE));
  }

  @Test
  void pinnedBoundariesHaveALimit() {
    done(new ClusterCommand.PinBoundaries(List.of(Bytes.of(new byte[PinnedBoundaries.BYTES_MAX])), true));
    assertTrue(refused(new ClusterCommand.PinBoundaries(List.of(Bytes.utf8("a")), true)).contains("--unpin"));
  }

  @Test
  void aStoreIsNotRemovedWhenTooFewWouldStay() {
    serve(1, 2, 3);
    assertTrue(refused(new ClusterCommand.ChangeLife(1, StoreLife.REMOVING)).contains("3 replicas"));
    serve(4);
    done(new ClusterCommand.ChangeLife(1, StoreLife.REMOVING));
    assertTrue(refused(new ClusterCommand.ChangeLife(2, StoreLife.REMOVING)).contains("2 stores"));
    done(new ClusterCommand.ChangeLife(1, StoreLife.SERVING));
    done(new ClusterCommand.PutRule(
        new PlacementRule("more", Bytes.EMPTY, Bytes.EMPTY, 1, List.of(Demand.voters(4, List.of())))));
    assertTrue(refused(new ClusterCommand.ChangeLife(1, StoreLife.REMOVING)).contains("4 replicas"));
  }

  @Test
  void livesHaveOneDirectionButForAChangeOfMind() {
    serve(1, 2, 3, 4);
    assertTrue(refused(new ClusterCommand.ChangeLife(1, StoreLife.PREPARING)).contains("cannot become"));
    assertTrue(refused(new ClusterCommand.ChangeLife(1, StoreLife.REMOVED)).contains("cannot become"));
    done(new ClusterCommand.ChangeLife(1, StoreLife.REMOVING));
    done(new ClusterCommand.ChangeLife(1, StoreLife.REMOVED));
    assertTrue(refused(new ClusterCommand.ChangeLife(1, StoreLife.SERVING)).contains("cannot become"));
    assertTrue(refused(new ClusterCommand.ChangeLife(9, StoreLife.SERVING)).contains("no store 9"));
  }

  @Test
  void everyChangeOfTheConfigurationRaisesItsVersionAndAnOldVersionIsRefused() {
    long version = state.config().version();
    done(new ClusterCommand.Configure(version, Map.of(PlacementSetting.REPLICAS, 5L)));
    assertEquals(version + 1, state.config().version());
    assertEquals(5, state.config().get(PlacementSetting.REPLICAS));
    assertTrue(
        refused(new ClusterCommand.Configure(version, Map.of(PlacementSetting.REPLICAS, 3L))).contains("version"));
    done(new ClusterCommand.Configure(0, Map.of(PlacementSetting.REPLICAS, 3L)));
    done(new ClusterCommand.SwitchScheduler(SchedulerName.MERGE, true));
    assertTrue(state.config().runs(SchedulerName.MERGE));
    assertEquals(version + 3, state.config().version());
  }

  @Test
  void settingsOutOfBoundsOrAgainstEachOtherAreRefused() {
    assertTrue(refused(new ClusterCommand.Configure(0, Map.of(PlacementSetting.REPLICAS, 0L))).contains("from 1 to 9"));
    assertTrue(refused(new ClusterCommand.Configure(0, Map.of(PlacementSetting.DOWN_AFTER_MILLIS, 10_000L)))
        .contains("disconnected-after-millis"));
    assertTrue(refused(new ClusterCommand.SetLabelLevels(List.of("zone", "zone"))).contains("twice"));
    assertEquals(ClusterState.EMPTY, state);
  }

  @Test
  void everySettingHasADefaultWithinItsBoundsAndACodeOfItsOwn() {
    assertEquals(PlacementSetting.values().length,
        Arrays.stream(PlacementSetting.values()).mapToInt(PlacementSetting::code).distinct().count());
    for (PlacementSetting setting : PlacementSetting.values()) {
      assertTrue(setting.least() <= setting.standard() && setting.standard() <= setting.most(), setting.label());
      assertEquals(setting, PlacementSetting.named(setting.label()).orElseThrow());
    }
    assertTrue(PlacementSetting.named("nonsense").isEmpty());
  }

  @Test
  void blocksOfIdsAndSingleIdsComeFromOneLine() {
    RequestKey key = new RequestKey(1, 2);
    assertEquals(new CommandResult.Ids(IdWindow.FIRST_ID, 100), apply(new ClusterCommand.ReserveIds(100)));
    state = state.with(state.ids().with(key));
    assertEquals(IdWindow.FIRST_ID + 100, state.ids().idOf(key));
    assertEquals(new CommandResult.Ids(IdWindow.FIRST_ID + 101, 1), apply(new ClusterCommand.ReserveIds(1)));
    refused(new ClusterCommand.ReserveIds(0));
  }

  @Test
  void theOldestBarrierThatStandsProtectsWhatIsAfterIt() {
    assertEquals(Long.MAX_VALUE, state.barredFrom(0));
    done(new ClusterCommand.PutBarrier(new GcBarrier("backup", 7, 100), 0));
    done(new ClusterCommand.PutBarrier(new GcBarrier("export", 9, 200), 0));
    assertEquals(7, state.barredFrom(99));
    assertEquals(9, state.barredFrom(100));
    done(new ClusterCommand.PutBarrier(new GcBarrier("export", 10, 200), 100));
    assertEquals(Set.of("export"), state.barriers().keySet(), "one that has ended is struck from the record");
    assertTrue(refused(new ClusterCommand.RemoveBarrier("backup")).contains("backup"));
    done(new ClusterCommand.RemoveBarrier("export"));
    assertEquals(Long.MAX_VALUE, state.barredFrom(100));
  }

  @Test
  void theStateCannotBeChangedFromOutside() {
    assertThrows(UnsupportedOperationException.class, () -> state.stores().clear());
  }

  @Test
  void aCommandForAStoreThatIsUnknownOrRemovedIsRefused() {
    serve(1, 2, 3);
    done(put(4, "host4"));
    assertTrue(refused(new ClusterCommand.ChangeLife(4, StoreLife.REMOVED)).contains("cannot become"));
    done(new ClusterCommand.ChangeLife(4, StoreLife.REMOVING));
    assertTrue(refused(new ClusterCommand.ChangeLife(4, StoreLife.PREPARING)).contains("cannot become"));
    done(new ClusterCommand.ChangeLife(4, StoreLife.REMOVED));
    for (long store : new long[]{4, 9}) {
      assertEquals("no store " + store, refused(new ClusterCommand.ExpelStore(store)));
      assertEquals("no store " + store, refused(new ClusterCommand.DrainStore(store, true)));
    }
    assertEquals("no store 9", refused(new ClusterCommand.ForgetStore(9)));
    assertEquals("no store 9", refused(new ClusterCommand.PutVersion(9, new NodeVersion("1.2", 2))));
    assertTrue(refused(named(4, "kv", 0)).contains("removed permanently"));
  }

  private static ClusterCommand named(long id, String name, long replaces) {
    return new ClusterCommand.PutNamedStore(
        new ClusterCommand.PutStore(id, new StoreAddresses("host" + id, "", ""), StoreLabels.NONE), name, replaces);
  }

  @Test
  void aNameThatTwoStayingStoresHaveIsNotPassedOn() {
    done(named(1, "kv", 0));
    done(named(2, "kv", 1));
    done(named(1, "kv", 0));
    assertEquals(StoreLife.REMOVING, state.stores().get(1L).life(), "a replaced store that registers stays replaced");
    done(new ClusterCommand.ChangeLife(1, StoreLife.SERVING));
    assertTrue(refused(named(3, "kv", 1)).contains("runs under the name kv"));
  }

  @Test
  void aValueBeyondItsLimitIsRefusedAndDoesNotStopTheReplica() {
    assertTrue(refused(put(0, "host")).contains("positive"));
    assertTrue(refused(named(1, "n".repeat(StoreRecord.NAME_CHARACTERS_MAX + 1), 0)).contains("253"));
    assertTrue(
        refused(new ClusterCommand.Configure(0, Map.of(PlacementSetting.REPLICAS, 10L))).contains("from 1 to 9"));
    assertTrue(refused(new ClusterCommand.ReserveIds(ClusterCommand.ReserveIds.COUNT_MAX + 1)).contains("a block of"));
    assertTrue(refused(new ClusterCommand.SetLabelLevels(List.of("a", "b", "c", "d", "e"))).contains("more than 4"));
    done(new ClusterCommand.SetLabelLevels(List.of("a", "b", "c", "d")));
    assertEquals(List.of("a", "b", "c", "d"), state.config().labelLevels());
  }

  @Test
  void barriersHaveALimitThatEndedOnesDoNotCountFor() {
    for (int i = 0; i < ClusterState.BARRIERS_MAX; i++)
      done(new ClusterCommand.PutBarrier(new GcBarrier("b" + i, 7, 100), 0));
    GcBarrier another = new GcBarrier("another", 7, 200);
    assertEquals("there are 100 barriers", refused(new ClusterCommand.PutBarrier(another, 99)));
    done(new ClusterCommand.PutBarrier(new GcBarrier("b0", 8, 100), 99));
    done(new ClusterCommand.PutBarrier(another, 100));
  }

  @Test
  void aBarrierNeedsANameAndAnEndAfterItsTimestamp() {
    assertThrows(IllegalArgumentException.class, () -> new GcBarrier("", 7, 100));
    assertThrows(IllegalArgumentException.class, () -> new GcBarrier("b", 0, 100));
    assertThrows(IllegalArgumentException.class, () -> new GcBarrier("b", Timestamps.of(100, 0), 100));
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 2", "4, 3", "5, 5", "7, 5"})
  void theFoundersDecideTheNumberOfReplicas(int founders, int replicas) {
    assertEquals(replicas, ClusterState.founded(founders).replicas());
  }

  @Test
  void aHoldKeepsForEachRangeTheVotersThatItHad() {
    serve(1, 2, 3, 4, 5);
    done(new ClusterCommand.RaiseVersion(Versions.REPLICA_HOLDS, new TreeSet<>(state.stores().keySet())));
    putRule("first", "a", "c", 5);
    putRule("second", "c", "e", 5);
    putRule("third", "e", "g", 4);
    putRule("apart", "m", "p", 4);
    for (String id : List.of("first", "second", "third", "apart")) done(new ClusterCommand.RemoveRule(id));
    assertEquals(List.of(held("a", "e", 5), held("e", "g", 4), held("m", "p", 4)), state.hold().ranges());
  }

  private void putRule(String id, String start, String end, int voters) {
    done(new ClusterCommand.PutRule(
        new PlacementRule(id, Bytes.utf8(start), Bytes.utf8(end), 1, List.of(Demand.voters(voters, List.of())))));
  }

  private static ReplicaHold.Range held(String start, String end, int voters) {
    return new ReplicaHold.Range(Bytes.utf8(start), Bytes.utf8(end), voters);
  }

  @Test
  void onlySettingsInBytesTakeAUnit() {
    assertEquals(List.of("hot-load-min", "query-cost-bytes", "split-region-bytes", "split-load", "merge-region-bytes"),
        Arrays.stream(PlacementSetting.values()).filter(PlacementSetting::isSize).map(PlacementSetting::label)
            .toList());
  }

  @Test
  void settingsOfOneVersionDifferByValuesLevelsAndPausedSchedulers() {
    PlacementConfig first = PlacementConfig.STANDARD;
    PlacementConfig same = first.with(Map.of());
    assertEquals(same, first.with(Map.of()));
    for (PlacementConfig other : List.of(first.with(PlacementSetting.REPLICAS, 5), first.withLevels(List.of("room")),
        first.with(SchedulerName.SPLIT, false)))
      assertNotEquals(same, other);
  }

  @Test
  void aFullRecordTakesNoNewStoreAndStillTheChangesOfItsOwn() {
    ClusterState none = ClusterState.EMPTY;
    TreeMap<Long, StoreRecord> stores = new TreeMap<>();
    for (long id = 1; id <= ClusterState.STORES_MAX; id++) {
      stores.put(id, new StoreRecord(id, "", new StoreAddresses("host" + id, "", ""), StoreLabels.NONE,
          StoreLife.SERVING, false, false));
    }
    ClusterState full = new ClusterState(none.ids(), stores, none.config(), none.rules(), none.barriers(),
        none.versions(), none.pins(), none.grows(), none.hold());
    StoreAddresses other = new StoreAddresses("other", "", "");
    assertEquals(new CommandResult.Refused("there are 10000 stores on record"),
        full.apply(new ClusterCommand.PutStore(10_001, other, StoreLabels.NONE)).result());
    assertEquals(other,
        full.apply(new ClusterCommand.PutStore(1, other, StoreLabels.NONE)).state().stores().get(1L).addresses());
  }

  @Test
  void settingsDifferByTheirVersionValuesLevelsAndPausedSchedulers() {
    PlacementConfig config = new PlacementConfig(1, Map.of(), List.of("zone"), Set.of());
    assertEquals(config, new PlacementConfig(1, Map.of(), List.of("zone"), Set.of()));
    assertNotEquals(config, new PlacementConfig(1, Map.of(PlacementSetting.REPLICAS, 5L), List.of("zone"), Set.of()));
    for (Object other : List.of(new PlacementConfig(2, Map.of(), List.of("zone"), Set.of()), config.set()))
      assertNotEquals(config, other);
    assertNotEquals(config, new PlacementConfig(1, Map.of(), List.of("rack"), Set.of()));
    assertNotEquals(config, new PlacementConfig(1, Map.of(), List.of("zone"), Set.of(SchedulerName.MERGE)));
  }
}
