package io.vertikv.store.group;

import static io.vertikv.store.group.GroupCluster.GROUP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.PeerChange;
import io.vertikv.raft.message.InstallSnapshot;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.FailingEngine;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.TableFormat;
import io.vertikv.store.group.GroupCluster.Store;
import io.vertikv.store.group.GroupSnapshots.Tally;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.store.snapshot.SnapshotArrival;
import io.vertikv.store.snapshot.SnapshotManifest;
import io.vertikv.store.snapshot.SnapshotRecovery;
import io.vertikv.store.snapshot.SnapshotStore;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Store 3 has missed entries that the leader's log no longer holds. */
class GroupSnapshotsTest {
  private static final int ROWS = 30;

  private final GroupCluster cluster = new GroupCluster();
  private final Store leader = cluster.store(1);
  private final Store behind = cluster.store(3);

  GroupSnapshotsTest() {
    behind.connected = false;
    cluster.write(ROWS);
    leader.group.compact(leader.group.appliedIndex(), Long.MAX_VALUE, true);
    cluster.runSeconds(1);
    behind.connected = true;
  }

  private void assertCatchesUp() {
    cluster.write(1);
    cluster.until(() -> behind.group.appliedIndex() == leader.group.appliedIndex());
    assertEquals(leader.rows(), behind.rows());
    assertFalse(behind.suspended);
    assertEquals(List.of(), behind.disk.names());
    assertEquals(List.of(), behind.breakdowns);
  }

  @Test
  void aReplicaWithoutRoomForTheRangeKeepsItsStateAndTakesALaterSnapshot() {
    behind.onMakeRoom = made -> made.accept(false);
    cluster.until(() -> behind.snapshots.tally(GROUP).failed() >= 2);
    assertEquals(List.of(), behind.rows());
    assertFalse(behind.suspended);
    behind.onMakeRoom = made -> made.accept(true);
    assertCatchesUp();
    assertEquals(1, behind.snapshots.tally(GROUP).installed());
  }

  @Test
  void aSnapshotThatIsDamagedAfterItsArrivalIsSentAgain() {
    behind.onMakeRoom = made -> {
      behind.disk.folder(behind.disk.names().getFirst()).files.values().forEach(file -> file.bytes[3] ^= 1);
      behind.onMakeRoom = again -> again.accept(true);
      made.accept(true);
    };
    assertCatchesUp();
    assertEquals(new Tally(0, 1, 1), behind.snapshots.tally(GROUP));
  }

  @Test
  void aReplicaThatWantsASnapshotWhichIsGoneGoesOn() {
    behind.group.step(1,
        new InstallSnapshot(1, leader.group.term(), GroupSnapshots.mark(leader.describe(leader.engine))));
    behind.group.pump();
    assertTrue(behind.group.restoring());
    assertCatchesUp();
    assertEquals(new Tally(0, 1, 1), behind.snapshots.tally(GROUP));
  }

  @Test
  void anEngineThatFailsHalfwayStopsTheStoreAndTheFilesStayForItsNextStart() throws IOException {
    behind.engine.fail(FailingEngine.Call.INGEST, EngineFailure.Kind.IO);
    cluster.until(() -> !behind.fatal.isEmpty());
    assertTrue(behind.suspended && behind.group.restoring(), "half a state must not be read");
    behind.engine.recover();
    assertEquals(1, SnapshotRecovery.run(behind.engine, new SnapshotStore(behind.disk)).restored().size());
    assertEquals(leader.rows(), behind.rows());
  }

  @ParameterizedTest
  @EnumSource(names = {"WRITE", "FLUSH", "INGEST"})
  void anInstallationWaitsWhileTheDiskIsFull(FailingEngine.Call call) {
    behind.engine.fail(call, EngineFailure.Kind.DISK_FULL);
    cluster.until(() -> behind.suspended);
    cluster.runSeconds(3);
    assertEquals(List.of(), behind.fatal);
    assertTrue(behind.suspended && behind.group.restoring(), "half a state must not be read");
    behind.engine.recover();
    assertCatchesUp();
    assertEquals(new Tally(0, 0, 1), behind.snapshots.tally(GROUP));
  }

  @Test
  void damageThatAnIngestionWouldMeetBreaksTheReceiversReplicaAndNotItsStore() throws IOException {
    behind.engine.fail(FailingEngine.Call.INGEST, EngineFailure.Kind.CORRUPTION);
    cluster.until(() -> !behind.breakdowns.isEmpty() || !behind.fatal.isEmpty());
    assertEquals(List.of(), behind.fatal);
    assertEquals(EngineFailure.Kind.CORRUPTION,
        assertInstanceOf(EngineFailure.class, behind.breakdowns.getFirst()).kind());
    assertEquals(new SnapshotRecovery(List.of(), List.of()),
        SnapshotRecovery.run(behind.engine, new SnapshotStore(behind.disk)));
  }

  @Test
  void damageThatAnExportMeetsBreaksTheSendersReplica() {
    EngineFailure damage = new EngineFailure(EngineFailure.Kind.CORRUPTION, "bad block", null);
    leader.onExport = () -> {
      throw damage;
    };
    cluster.until(() -> !leader.breakdowns.isEmpty());
    assertSame(damage, leader.breakdowns.getFirst());
    assertEquals(new Tally(0, 1, 0), leader.snapshots.tally(GROUP));
  }

  @Test
  void anotherFailureOfAnExportOnlyDelaysTheSnapshot() {
    leader.onExport = () -> {
      leader.onExport = () -> {};
      throw new EngineFailure(EngineFailure.Kind.DISK_FULL, "no room", null);
    };
    assertCatchesUp();
    assertEquals(List.of(), leader.breakdowns);
    assertEquals(new Tally(1, 1, 0), leader.snapshots.tally(GROUP));
  }

  @Test
  void aSnapshotForAReplicaThatWasRemovedDuringTheTransferIsDeleted() {
    behind.onRequest = () -> behind.groups.remove(GROUP);
    cluster.until(() -> leader.snapshots.tally(GROUP).sent() == 1);
    assertEquals(0, behind.snapshots.underWay());
    assertEquals(List.of(), behind.disk.names());
    assertEquals(List.of(), behind.rows());
  }

  @Test
  void aStoreRefusesASnapshotUnlessItHasThatPeerAsAFollower() {
    SnapshotManifest manifest = new SnapshotManifest(leader.describe(leader.engine), TableFormat.PLAIN, List.of(),
        List.of());
    assertEquals(Optional.of("the replica here leads"),
        leader.snapshots.refusal(new SnapshotArrival(2, 2, 1, 1, manifest)));
    SnapshotArrival offered = new SnapshotArrival(1, 1, 3, 1, manifest);
    assertEquals(Optional.empty(), behind.snapshots.refusal(offered));
    behind.groups.remove(GROUP);
    assertEquals(Optional.of("no replica of group 4 lives here"), behind.snapshots.refusal(offered));
  }

  @Test
  void anEmptyReplicaRefusesASnapshotFromBeforeItJoined() {
    RaftGroup empty = cluster.store(4).group;
    empty.awaitSnapshot();
    Region own = new Region(GROUP, KeyRange.ALL, GroupCluster.EPOCH, Membership.UNINITIALISED);
    RegionRecord offered = new RegionRecord(KeyRange.ALL, GroupCluster.EPOCH);
    assertEquals(Optional.of("the snapshot is from before peer 4 joined"),
        GroupSnapshots.misfit(empty, own, offered, GroupCluster.FOUNDERS));
    assertEquals(Optional.empty(),
        GroupSnapshots.misfit(empty, own, offered, Membership.of(GroupCluster.FOUNDERS.voters(), PeerSet.of(4))));
  }

  @Test
  void aLeaderThatResignsCancelsItsTransfer() {
    behind.onRequest = () -> behind.connected = false;
    cluster.until(() -> !behind.connected);
    assertEquals(1, leader.snapshots.underWay());
    leader.group.resign();
    cluster.runSeconds(1);
    assertEquals(0, leader.snapshots.underWay());
    assertEquals(Tally.NONE, leader.snapshots.tally(GROUP));
    assertEquals(List.of(), leader.disk.names());
  }

  /** The replica answers heartbeats or it does not, but never gets its room. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anInstallationThatNeverEndsKeepsTheLeadersLogForALimitedTime(boolean answers) {
    behind.onMakeRoom = _ -> {};
    // A slow transfer extends the patience by ten times its duration, but only for a peer that answers.
    behind.onRequest = () -> {
      behind.onRequest = () -> {};
      cluster.loop.advance(500);
    };
    cluster.until(behind.group::restoring);
    behind.connected = answers;
    cluster.runSeconds(119);
    assertEquals(leader.group.appliedIndex(), leader.snapshots.cutLimit(GROUP));
    cluster.runSeconds(5);
    assertEquals(answers, leader.snapshots.cutLimit(GROUP) != Long.MAX_VALUE);
    behind.connected = false;
    cluster.runSeconds(10);
    assertEquals(Long.MAX_VALUE, leader.snapshots.cutLimit(GROUP));
  }

  @Test
  void aSnapshotThatArrivesForAnEarlierPeerOfTheStoreIsNotInstalled() {
    SnapshotManifest manifest = new SnapshotManifest(leader.describe(leader.engine), TableFormat.PLAIN, List.of(),
        List.of());
    behind.snapshots.arrived(new SnapshotArrival(1, 1, 99, leader.group.term(), manifest));
    assertFalse(behind.group.restoring());
  }

  @Test
  void aTransferToAReplicaThatHasLeftTheLoopStaysUntilTheReplicaIsForgotten() {
    behind.onRequest = () -> behind.connected = false;
    cluster.until(() -> !behind.connected);
    behind.groups.remove(GROUP);
    cluster.runSeconds(1);
    assertEquals(1, behind.snapshots.underWay());
    behind.snapshots.forget(GROUP);
    cluster.runSeconds(1);
    assertEquals(List.of(), behind.disk.names());
  }

  private void addLearner() {
    assertInstanceOf(ProposeOutcome.Proposed.class,
        leader.group.proposeMembership(List.of(new PeerChange.AddLearner(4)), leader.group.addresses().with(4, 4)));
    cluster.write(1);
  }

  /** Only a new replica whose range contains the snapshot's may leave out the erasure. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anEmptyReplicaErasesWhatLiesOutsideOfItsKnownRange(boolean knowsARange) {
    Store empty = cluster.store(4);
    Region narrow = new Region(GROUP, KeyRange.prefix(new byte[]{'a'}), new RegionEpoch(0, 0), GroupCluster.FOUNDERS);
    empty.group.awaitSnapshot();
    if (knowsARange) empty.snapshots.confine(_ -> narrow);
    empty.engine.write(new EngineBatch().put(Family.WRITE, new byte[]{'z'}, new byte[1]));
    addLearner();
    leader.group.peerEmpty(4);
    cluster.until(() -> empty.group.appliedIndex() == leader.group.appliedIndex());
    assertEquals(leader.rows(), empty.rows());
  }

  @Test
  void anEmptyReplicaThatWantsASnapshotWhichIsGoneStaysEmpty() {
    Store empty = cluster.store(4);
    empty.snapshots.confine(_ -> new Region(GROUP, KeyRange.ALL, GroupCluster.EPOCH, GroupCluster.FOUNDERS));
    empty.group.awaitSnapshot();
    empty.connected = false;
    addLearner();
    empty.group.step(1,
        new InstallSnapshot(1, leader.group.term(), GroupSnapshots.mark(leader.describe(leader.engine))));
    empty.group.pump();
    cluster.until(() -> empty.snapshots.tally(GROUP).failed() == 1);
    assertTrue(empty.group.isEmpty());
    assertFalse(empty.suspended);
  }
}
