package io.vertikv.store.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.proof.doubles.log.SimLogDevice;
import io.vertikv.raft.RaftConfig;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.log.LogMark;
import io.vertikv.raft.log.Payload;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.raft.membership.PeerChange;
import io.vertikv.raft.message.AppendAccepted;
import io.vertikv.raft.message.AppendRejected;
import io.vertikv.raft.message.AppendRequest;
import io.vertikv.raft.message.Heartbeat;
import io.vertikv.raft.message.HeartbeatReply;
import io.vertikv.raft.message.InstallSnapshot;
import io.vertikv.raft.message.PreVoteReply;
import io.vertikv.raft.message.Quiesce;
import io.vertikv.raft.message.RaftMessage;
import io.vertikv.raft.message.SnapshotMark;
import io.vertikv.raft.message.VoteReply;
import io.vertikv.raft.progress.ProgressState;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.raft.ready.DropReason;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.raft.ready.SnapshotNeed;
import io.vertikv.raft.ready.SoftState;
import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.LogRetention.StateSize;
import io.vertikv.store.group.catchup.CatchUpBudget;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.raftlog.GroupLog;
import io.vertikv.store.raftlog.JointAppend;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.writer.LogAdmission;
import io.vertikv.store.raftlog.writer.LogSink;
import io.vertikv.store.raftlog.writer.LogWriter;
import io.vertikv.store.raftlog.writer.LogWriterConfig;
import io.vertikv.store.raftlog.writer.SyncMode;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RaftGroupTest {
  private static final long GROUP = 4;
  private static final GroupLimits SMALL = new GroupLimits(2, 1 << 20, 200, 1 << 20, 1000, 0);
  private static final Membership THREE = Membership.of(PeerSet.of(1, 2, 3));

  private final HandLoop loop = new HandLoop();
  private final HandLanes lanes = new HandLanes();
  private final MemoryEngine engine = new MemoryEngine();
  private final List<Object> sent = new ArrayList<>();
  private final List<Long> applied = new ArrayList<>();
  private final SegmentedLog log = SegmentedLog.open(new SimLogDevice(new SplittableRandom(1)),
      RaftLogConfig.defaults());
  private final StoreSupports supports = new StoreSupports(1);
  private final OtherStores stores = new OtherStores(_ -> true, supports, new Succession(0));
  private GroupLimits limits = SMALL;
  private SnapshotPort snapshots = SnapshotPort.NONE;
  private CatchUpBudget budget = new CatchUpBudget(0, 1 << 20);
  private boolean announces = true;
  private boolean mayLeadAlone = true;
  private boolean diskFull;
  private boolean refusesAll;
  private ApplyWorker applyWorker;
  private RaftGroup group;

  RaftGroupTest() throws IOException {}

  private void open(Membership founders) { open(GROUP, founders); }

  private void open(long id, Membership founders) {
    LogWriter writer = LogWriter.start(lanes, log, LogWriterConfig.defaults(SyncMode.ALWAYS), loop::nanoTime,
        nanos -> {}, RaftGroupTest::fail);
    ApplyWorker apply = new ApplyWorker(lanes, engine, WriteBehind.NONE, RaftGroupTest::fail);
    apply.start("apply");
    applyWorker = apply;
    Recorded machine = new Recorded(apply);
    LogSink sink = (operation, asker, target) -> refusesAll || diskFull && operation.payloadBytes() > 0
        ? LogAdmission.DISK_FULL
        : writer.append(operation, asker, target);
    GroupWire wire = new GroupWire(loop, new Wire(), stores, budget, () -> announces);
    wire.leadAloneOnly(() -> mayLeadAlone);
    GroupHost host = new GroupHost(loop, sink, apply, engine, wire, Runnable::run, RaftConfig.defaults(), limits);
    PeerAddresses homes = PeerAddresses.NONE;
    for (int i = 0; i < founders.voters().size(); i++)
      homes = homes.with(founders.voters().at(i), 10 + founders.voters().at(i));
    group = new RaftGroup(host, new RaftGroup.Identity(id, 1, founders, homes),
        new RaftGroup.Machine(machine, machine, snapshots, 0), log.group(id), new SplittableRandom(2));
    group.start();
  }

  private static void fail(Throwable failure) { throw new AssertionError(failure); }

  private static EntryBytes bytes(String text) { return new EntryBytes(Bytes.utf8(text)); }

  private void disk() {
    lanes.run("log-writer");
    loop.run();
  }

  private void step(long fromStore, RaftMessage message) {
    group.step(fromStore, message);
    group.pump();
    loop.run();
  }

  private void becomeLeader() { lead(1); }

  private void fallAsleep() {
    limits = GroupLimits.defaults();
    open(THREE);
    becomeLeader();
    group.tick();
    assertTrue(group.isIdle());
    sent.clear();
  }

  private void awaitVoteRequest() {
    for (int i = 0; i < 60 && sent.isEmpty(); i++) {
      loop.advance(100);
      group.tick();
      loop.run();
    }
  }

  private void lead(long term) {
    awaitVoteRequest();
    step(12, new PreVoteReply(2, term, true));
    disk();
    step(12, new VoteReply(2, term, true));
    disk();
    assertTrue(group.leads());
    long last = group.status().lastIndex();
    step(12, new AppendAccepted(2, term, last, loop.nanoTime()));
    step(13, new AppendAccepted(3, term, last, loop.nanoTime()));
    lanes.run("apply");
    loop.run();
    sent.clear();
  }

  @Test
  void anOnlyVoterWaitsUntilItsStoreMayLeadAlone() {
    mayLeadAlone = false;
    open(Membership.of(PeerSet.of(1)));
    for (int i = 0; i < 5; i++) {
      loop.advance(TimeUnit.NANOSECONDS.toMillis(group.electionTimeoutNanos()));
      group.tick();
      disk();
      assertFalse(group.leads());
    }
    assertTrue(group.wantsTicks());
    mayLeadAlone = true;
    group.tick();
    disk();
    assertTrue(group.leads());
  }

  @Test
  void whatWasAppliedIsFlushedInTimeThoughTheLogIsSmall() {
    open(Membership.of(PeerSet.of(1)));
    LogCompactor keeper = new LogCompactor(engine, Runnable::run, log,
        () -> new LogBounds(1 << 20, 1L << 40, 1000, 0, false), () -> true);
    keeper.add(new LogCompactor.Replica(group, loop, flushed -> 0, _ -> StateSize.SMALL, () -> 0));
    byte[] key = {7};
    engine.write(new EngineBatch().put(Family.META, key, key));
    for (int i = 1; i < LogCompactor.CHECKS_PER_FLUSH; i++) keeper.check();
    assertEquals(null, engine.get(Family.META, key, ReadTier.FLUSHED));
    keeper.check();
    assertEquals(Bytes.of(key), Bytes.of(engine.get(Family.META, key, ReadTier.FLUSHED)));
  }

  /** Found by the simulator, seed 1773737359: a learner that had caught up was pending for good. */
  @Test
  void whoLooksAtASleepingGroupCanTellThatSomethingHasHappened() {
    fallAsleep();
    long before = group.turns();
    group.liveness().storeFound(14);
    assertEquals(before, group.turns());
    group.snapshotSent(3, true);
    group.tick();
    assertTrue(group.isIdle());
    assertTrue(group.turns() > before);
  }

  @Test
  void aLeaderSleepsOnWhenOneStoreIsLostAndWakesWhenItIsFound() {
    fallAsleep();
    stores.note(13, false);
    group.liveness().storeLost(13);
    assertTrue(group.isIdle());
    assertTrue(sent.isEmpty());
    group.tick();
    assertTrue(group.isIdle());
    LoopGroups groups = new LoopGroups(loop, new RequestDispatcher(), (_, _) -> null, stores);
    groups.add(group);
    groups.connected(13);
    assertFalse(group.isIdle());
    group.tick();
    assertFalse(group.isIdle(), "heartbeats go on until the peer answers");
  }

  @Test
  void anIdleLeaderKeepsItsLeaseWhileAFollowersStoreSupportsIt() {
    limits = GroupLimits.defaults();
    open(THREE);
    becomeLeader();
    long epoch = 7;
    supports.of(12).received(epoch, loop.nanoTime() + TimeUnit.SECONDS.toNanos(20));
    step(12, new HeartbeatReply(2, 1, 0, loop.nanoTime(), epoch));
    group.used();
    group.tick();
    assertTrue(group.isIdle(), "reads do not keep it active");
    loop.run();
    sent.clear();
    loop.advance(19_000);
    assertTrue(group.leaseValid() && group.leaseHolds(loop.nanoTime()));
    assertEquals(List.of(), sent);
    supports.of(12).received(epoch + 1, loop.nanoTime() + TimeUnit.SECONDS.toNanos(20));
    assertFalse(group.leaseValid() || group.leaseHolds(loop.nanoTime()), "the follower has promised another epoch");
  }

  @Test
  void aLeaderWithoutSupportStaysActiveWhileItIsRead() {
    limits = GroupLimits.defaults();
    open(THREE);
    becomeLeader();
    group.used();
    group.tick();
    assertFalse(group.isIdle());
  }

  @Test
  void aFollowerThatBecomesIdleAfterItsLeadersStoreWasLostCampaigns() {
    open(THREE);
    stores.note(13, false);
    step(13, new Quiesce(3, 1, LogMark.ZERO));
    disk();
    assertTrue(group.isIdle());
    group.tick();
    assertFalse(group.isIdle());
  }

  @Test
  void aNewLeaderSleepsWithoutAnAnswerOfTheDeadOne() {
    limits = GroupLimits.defaults();
    open(THREE);
    step(13, new AppendRequest(3, 1, LogMark.ZERO, List.of(), 0, 0));
    disk();
    sent.clear();
    stores.note(13, false);
    group.liveness().storeLost(13);
    awaitVoteRequest();
    step(12, new PreVoteReply(2, 2, true));
    disk();
    step(12, new VoteReply(2, 2, true));
    disk();
    assertTrue(group.leads());
    step(12, new AppendAccepted(2, 2, group.status().lastIndex(), loop.nanoTime()));
    lanes.run("apply");
    loop.run();
    group.tick();
    assertTrue(group.isIdle());
  }

  @Test
  void aLeaderWakesWhenItsMajorityIsLost() {
    fallAsleep();
    group.liveness().storeLost(13);
    group.liveness().storeLost(12);
    assertFalse(group.isIdle());
  }

  @Test
  void whoeverWaitsForAReadIsToldWhenTheReplicaIsRemoved() {
    open(THREE);
    becomeLeader();
    boolean[] failed = new boolean[1];
    group.read(new GroupRead() {
      @Override
      public void readable() { throw new AssertionError("nobody has vouched for it"); }

      @Override
      public void failed() { failed[0] = true; }
    });
    group.pump();
    loop.run();
    assertFalse(failed[0]);
    group.retire(() -> {});
    loop.run();
    assertTrue(failed[0]);
  }

  @Test
  void aLeadersEntriesLeaveBeforeItsOwnDiskHasThem() {
    open(THREE);
    becomeLeader();
    group.propose(bytes("a"));
    group.propose(bytes("b"));
    group.pump();
    assertEquals(1, log.group(GROUP).lastIndex(), "not even written");
    assertEquals(2, sent.size());
    assertEquals(2, assertInstanceOf(AppendRequest.class, message(0)).entries().size());
  }

  @Test
  void whatIsSentInATurnIsFlushedOnce() {
    open(THREE);
    becomeLeader();
    group.propose(bytes("a"));
    group.pump();
    loop.run();
    assertEquals("flush", sent.getLast());
    assertEquals(3, sent.size());
  }

  /** Else it would never take anything again. */
  @Test
  void aFullLogForgetsWhatIsAppliedThoughEntriesWaitForItsRoom() {
    open(THREE);
    step(12, new AppendRequest(2, 1, LogMark.ZERO, entries(1, 2, 3), 3, 5));
    disk();
    lanes.run("apply");
    loop.run();
    diskFull = true;
    step(12, new AppendRequest(2, 1, new LogMark(3, 1), entries(4), 3, 6));
    assertTrue(group.diskFull());
    for (long flushed = 1; flushed <= 2; flushed++) group.compact(flushed, Long.MAX_VALUE, true);
    disk();
    assertEquals(3, log.group(GROUP).firstIndex());
    diskFull = false;
    group.tick();
    disk();
    assertEquals(4, log.group(GROUP).lastIndex());
  }

  @Test
  void aFollowerWhoseLogIsFullHoldsABoundedAmountAndTakesTheRestLater() {
    open(THREE);
    step(12, new Heartbeat(2, 1, 0, 0, 4));
    disk();
    diskFull = true;
    int fitting = 16;
    EntryBytes large = new EntryBytes(Bytes.of(new byte[(int) (RefusedEntries.BYTES_MAX / fitting)]));
    for (int index = 1; index <= 3 * fitting; index++) {
      List<LogEntry> entries = List.of(new LogEntry(index, 1, EntryKind.COMMAND, large));
      step(12, new AppendRequest(2, 1, new LogMark(index - 1, index == 1 ? 0 : 1), entries, 0, 5));
    }
    assertEquals(fitting, group.status().lastIndex());
    sent.clear();
    step(12, new Heartbeat(2, 1, 0, 0, 6));
    assertInstanceOf(HeartbeatReply.class, message(0));
    step(12, new AppendRequest(2, 1, new LogMark(3L * fitting, 1), List.of(), 0, 6));
    assertTrue(
        sent.stream().anyMatch(each -> each instanceof GroupMessage to && to.message() instanceof AppendRejected),
        "the leader's empty append finds the loss");
    diskFull = false;
    group.tick();
    step(12, new AppendRequest(2, 1, new LogMark(fitting, 1), entries(fitting + 1), 0, 7));
    assertEquals(fitting + 1, group.status().lastIndex());
  }

  @Test
  void aFollowerThatHearsNoAnnouncementsCountsNoAbandonedPeer() {
    announces = false;
    open(THREE);
    step(12, new AppendRequest(2, 1, LogMark.ZERO, entries(LongStream.rangeClosed(1, 100).toArray()), 100, 5));
    disk();
    for (int i = 0; i < 100; i++) {
      lanes.run("apply");
      loop.run();
    }
    assertEquals(101, firstAfterCut());
    assertEquals(0, group.retention().abandonments());
  }

  @Test
  void anIdleFollowerForgetsItsLogAfterAWhileIfLeadersDoNotAnnounce() {
    announces = false;
    open(THREE);
    step(12, new AppendRequest(2, 1, LogMark.ZERO, entries(1, 2, 3), 3, 5));
    disk();
    lanes.run("apply");
    loop.run();
    group.compact(3, Long.MAX_VALUE, false);
    disk();
    assertEquals(1, log.group(GROUP).firstIndex());
    assertTrue(group.mayCompact());
    loop.advance(TimeUnit.NANOSECONDS.toMillis(LogRetention.FOLLOWER_NANOS));
    group.compact(3, Long.MAX_VALUE, false);
    disk();
    assertEquals(4, log.group(GROUP).firstIndex());
    group.compact(3, Long.MAX_VALUE, false);
    assertFalse(group.mayCompact());
  }

  /** Found by the simulator, seed 1724907312: the replica waited for good, and took neither entries nor another snapshot. */
  @Test
  void aSnapshotIsRestoredOnceTheLogHasTakenACompactionThatItHadRefused() {
    List<SnapshotMark> restored = new ArrayList<>();
    snapshots = new SnapshotPort() {
      @Override
      public void send(RaftGroup from, SnapshotNeed need, long store) { throw new AssertionError("it does not lead"); }

      @Override
      public void restore(RaftGroup into, SnapshotMark mark, RestoreListener done) { restored.add(mark); }
    };
    open(THREE);
    step(12, new AppendRequest(2, 1, LogMark.ZERO, entries(1, 2, 3), 3, 5));
    disk();
    lanes.run("apply");
    loop.run();
    refusesAll = true;
    group.compact(2, Long.MAX_VALUE, true);
    SnapshotMark mark = new SnapshotMark(new LogMark(9, 1), THREE);
    step(12, new InstallSnapshot(2, 1, mark));
    assertEquals(List.of(), restored);
    refusesAll = false;
    group.tick();
    disk();
    assertEquals(List.of(mark), restored);
  }

  @Test
  void aFollowerKeepsItsLogUntilTheLeaderSaysThatAllHaveIt() {
    open(THREE);
    step(12, new AppendRequest(2, 1, LogMark.ZERO, entries(1, 2, 3), 3, 5));
    disk();
    lanes.run("apply");
    for (int i = 0; i < 3; i++) {
      loop.advance(TimeUnit.NANOSECONDS.toMillis(LogRetention.FOLLOWER_NANOS));
      assertEquals(1, firstAfterCut());
    }
    LoopGroups groups = new LoopGroups(loop, new RequestDispatcher(), (_, _) -> null, stores);
    groups.add(group);
    groups.received(12, List.of(new GroupMessage(GROUP, 1, new Heartbeat(2, 1, 3, 0, 6), 2)));
    assertEquals(3, firstAfterCut());
  }

  @Test
  void aLeaderDoesNotAnnounceThatAllHaveAnEntryWhichItsOwnDiskLacks() {
    open(THREE);
    becomeLeader();
    group.propose(bytes("x"));
    group.pump();
    step(12, new AppendAccepted(2, 1, 2, loop.nanoTime()));
    step(13, new AppendAccepted(3, 1, 2, loop.nanoTime()));
    assertEquals(2, group.status().commitIndex());
    assertEquals(1, announcedIndex());
    disk();
    assertEquals(2, announcedIndex());
  }

  @Test
  void aLeaderKeepsWhatAnAbsentPeerLacksWhileThatIsSmallerThanASnapshot() {
    leadWithout3();
    group.retention().estimated(new StateSize(5_000, 1));
    commitWithout3(40);
    assertEquals(2, firstAfterCut());
    assertEquals(List.of(new RaftGroup.PeerLag(13, 4_000, false)), group.laggards());
    assertEquals(1, announcedIndex());
    commitWithout3(20);
    assertEquals(62, firstAfterCut());
    assertEquals(List.of(new RaftGroup.PeerLag(13, 0, true)), group.laggards());
    commitWithout3(1);
    assertEquals(63, firstAfterCut(), "nothing more is kept for a peer that needs a snapshot");
    assertEquals(62, announcedIndex());
    assertEquals(1, group.retention().abandonments());
  }

  @Test
  void aSnapshotUnderWayKeepsTheLogBeyondTheStatesSizeButNotBeyondTheStoresBound() {
    leadWithout3();
    commitWithout3(20);
    assertEquals(22, firstAfterCut());
    AtomicLong fileBytesMax = new AtomicLong(Long.MAX_VALUE);
    LogCompactor compactor = new LogCompactor(engine, Runnable::run, log,
        () -> new LogBounds(1 << 20, fileBytesMax.get(), 1 << 20, 0, false), () -> true);
    compactor.add(new LogCompactor.Replica(group, loop, _ -> group.appliedIndex(), _ -> StateSize.SMALL, () -> 25));
    commitWithout3(40);
    assertEquals(26, firstAfterCheck(compactor));
    assertEquals(26, firstAfterCheck(compactor));
    assertEquals(3_600, compactor.retainedBytes());
    assertEquals(0, compactor.abandonments());
    fileBytesMax.set(log.usage().fileBytes());
    assertEquals(62, firstAfterCheck(compactor));
    assertEquals(0, compactor.retainedBytes());
    assertEquals(1, compactor.abandonments());
  }

  private long firstAfterCheck(LogCompactor compactor) {
    compactor.check();
    loop.run();
    disk();
    return log.group(GROUP).firstIndex();
  }

  @Test
  void aSplitDoesNotMakeTheKeptLogTooLong() {
    leadWithout3();
    group.retention().estimated(new StateSize(5_000, 1));
    commitWithout3(40);
    group.retention().estimated(new StateSize(2_500, 2));
    commitWithout3(20);
    assertEquals(2, firstAfterCut());
    commitWithout3(10);
    assertEquals(72, firstAfterCut());
  }

  @Test
  void aReturningPeerGetsEachEntryOnceAtTheRate() {
    returnAfter(1_000, new CatchUpBudget(10_000, 4_000));
    long millis = catchUp(0);
    assertTrue(millis >= 9_500 && millis <= 10_500, "100,000 bytes took " + millis + " ms");
    assertEquals(List.of(), group.laggards());
  }

  @Test
  void aReturningPeerWhoseEngineIsUnderPressureGetsAnEighthOfTheRate() {
    BackgroundShare background = new BackgroundShare(BackgroundShare.SLOWDOWN_MAX);
    background.secondPassed(new BackgroundShare.Signals(false, 0, 0, Map.of(13L, 1.0)));
    returnAfter(1_000, new CatchUpBudget(80_000, 4_000, background));
    long millis = catchUp(0);
    assertTrue(millis >= 9_500 && millis <= 10_500, "100,000 bytes took " + millis + " ms");
  }

  @Test
  void aReturningPeerCatchesUpThoughNewWritesExceedTheRate() {
    returnAfter(200, new CatchUpBudget(10_000, 4_000));
    long millis = catchUp(5);
    assertTrue(millis <= 2_500, "it took " + millis + " ms");
  }

  @Test
  void aPeerIsNotPacedWhileACommitWaitsForIt() {
    returnAfter(1_000, new CatchUpBudget(1_000, 4_000));
    group.propose(bytes("which peer 2 never accepts"));
    group.pump();
    disk();
    long millis = catchUp(0);
    assertTrue(millis <= 1_000, "it took " + millis + " ms");
  }

  @Test
  void aPeerThatAcceptsNothingIsSentNoMoreThanTheWindow() {
    returnAfter(1_000, new CatchUpBudget(0, 4_000));
    step(13, new AppendAccepted(3, 1, 1, loop.nanoTime()));
    assertEquals(100_000, group.backlogBytes(group.status().peers().getLast()));
    assertEquals(40, takeAppendsTo3().stream().mapToInt(each -> each.entries().size()).sum());
  }

  private void leadWithout3() {
    open(THREE);
    becomeLeader();
    group.liveness().storeLost(13);
  }

  /** Each entry takes 100 bytes of the log. */
  private void commitWithout3(int entries) {
    for (int i = 0; i < entries; i++) {
      assertInstanceOf(ProposeOutcome.Proposed.class, group.propose(bytes("x".repeat(83))));
      group.pump();
      disk();
      step(12, new AppendAccepted(2, 1, group.status().lastIndex(), loop.nanoTime()));
      lanes.run("apply");
      loop.run();
    }
  }

  private long firstAfterCut() {
    loop.run();
    group.compact(group.appliedIndex(), Long.MAX_VALUE, false);
    disk();
    return log.group(GROUP).firstIndex();
  }

  private long announcedIndex() {
    sent.clear();
    group.announceCommit();
    group.pump();
    return ((GroupMessage) sent.getFirst()).replicatedIndex();
  }

  private void returnAfter(int entries, CatchUpBudget rate) {
    budget = rate;
    limits = new GroupLimits(2, 1 << 20, 200, 830, 1 << 20, 0);
    leadWithout3();
    commitWithout3(entries);
    sent.clear();
  }

  /** Plays peer 3, which answers each heartbeat before the appends. Returns the milliseconds until it has the whole log. */
  private long catchUp(int writesEach10Millis) {
    long has = 1;
    for (long millis = 0; millis < 20_000; millis += 10) {
      commitWithout3(writesEach10Millis);
      step(12, new HeartbeatReply(2, 1, 0, loop.nanoTime()));
      step(13, new HeartbeatReply(3, 1, 0, loop.nanoTime()));
      step(13, new HeartbeatReply(3, 1, 0, loop.nanoTime()));
      for (List<AppendRequest> appends = takeAppendsTo3(); !appends.isEmpty(); appends = takeAppendsTo3()) {
        for (AppendRequest append : appends) {
          assertEquals(has, append.previous().index(), "no entry is sent twice, or left out");
          has += append.entries().size();
          step(13, new AppendAccepted(3, 1, has, loop.nanoTime()));
        }
      }
      if (has == group.status().lastIndex()) return millis;
      loop.advance(10);
      group.tick();
    }
    throw new AssertionError("peer 3 is still at " + has);
  }

  private List<AppendRequest> takeAppendsTo3() {
    List<AppendRequest> appends = new ArrayList<>();
    for (Object each : sent) {
      if (each instanceof GroupMessage to && to.toPeer() == 3 && to.message() instanceof AppendRequest append)
        appends.add(append);
    }
    sent.clear();
    return appends;
  }

  @Test
  void aFollowerLeavesCommittedEntriesToItsLogWhileMuchWaitsToBeApplied() {
    limits = new GroupLimits(1024, 400, 1 << 20, 1 << 20, 1000, 0);
    open(THREE);
    for (int index = 1; index <= 8; index++) {
      step(12, new AppendRequest(2, 1, new LogMark(index - 1, index == 1 ? 0 : 1), entries(index), 8, 5));
      disk();
    }
    assertTrue(applyWorker.backlogBytes() < 150, "queued: " + applyWorker.backlogBytes());
    assertEquals(8 * 18, group.unappliedBytes());
    for (int i = 0; i < 8; i++) {
      lanes.run("apply");
      loop.run();
    }
    assertEquals(LongStream.rangeClosed(1, 8).boxed().toList(), applied);
    assertEquals(0, group.unappliedBytes());
  }

  private static List<LogEntry> entries(long... indexes) {
    return LongStream.of(indexes).mapToObj(index -> new LogEntry(index, 1, EntryKind.COMMAND, bytes("a"))).toList();
  }

  @Test
  void aFollowerAcknowledgesWhatItsDiskHas() {
    open(THREE);
    LogEntry entry = new LogEntry(1, 1, EntryKind.COMMAND, bytes("a"));
    step(12, new AppendRequest(2, 1, LogMark.ZERO, List.of(entry), 0, 5));
    assertEquals(List.of(), sent);
    lanes.step("log-writer");
    loop.run();
    assertEquals(List.of(), sent, "written, not synced");
    disk();
    assertInstanceOf(AppendAccepted.class, message(0));
    assertEquals(12, group.leaderStore());
  }

  @Test
  void aStateMachineThatIsBehindHoldsProposalsBackAndLosesNothing() {
    open(Membership.of(PeerSet.of(1)));
    disk();
    int taken = 0;
    ProposeOutcome outcome = group.propose(bytes("0"));
    while (outcome instanceof ProposeOutcome.Proposed && taken < 1_000) {
      taken++;
      group.pump();
      disk();
      outcome = group.propose(bytes("more " + taken));
    }
    assertEquals(new ProposeOutcome.Dropped(DropReason.BACKLOG_FULL), outcome);
    for (int i = 0; i < 20; i++) {
      lanes.run("apply");
      loop.run();
    }
    assertEquals(taken + 1L, applied.size());
    for (int i = 0; i < applied.size(); i++) assertEquals(i + 1L, applied.get(i));
    assertInstanceOf(ProposeOutcome.Proposed.class, group.propose(bytes("again")));
  }

  @Test
  void anAppliedMembershipIsFoundAgain() {
    open(Membership.of(PeerSet.of(1)));
    disk();
    lanes.run("apply");
    loop.run();
    PeerAddresses after = group.addresses().with(4, 14);
    group.proposeMembership(List.of(new PeerChange.AddLearner(4)), after);
    disk();
    lanes.run("apply");
    loop.run();
    Membership expected = Membership.of(PeerSet.of(1), PeerSet.of(4));
    assertEquals(expected, GroupRecord.membership(engine, GROUP).orElseThrow());
    assertEquals(after, GroupRecord.addresses(engine, GROUP).orElseThrow());
  }

  @Test
  void whoWasNeverAMemberHasNotLeft() {
    open(THREE);
    PeerAddresses four = group.addresses().with(4, 14);
    MembershipPayload joining = new MembershipPayload(Membership.of(THREE.voters(), PeerSet.of(4)), four.attachment());
    LogEntry overruled = new LogEntry(1, 1, EntryKind.MEMBERSHIP, joining);
    step(12, new AppendRequest(2, 1, LogMark.ZERO, List.of(overruled), 0, 5));
    disk();
    LogEntry instead = new LogEntry(1, 2, EntryKind.NO_OP, Payload.NONE);
    step(13, new AppendRequest(3, 2, LogMark.ZERO, List.of(instead), 1, 6));
    disk();
    sent.clear();
    lead(3);
    group.proposeMembership(List.of(new PeerChange.AddLearner(5)), group.addresses().with(5, 15));
    disk();
    step(12, new AppendAccepted(2, 3, 3, loop.nanoTime()));
    lanes.run("apply");
    loop.run();
    assertTrue(group.peers().hasJoined(5));
    assertFalse(group.peers().hasLeft(4));
  }

  private Object message(int at) { return ((GroupMessage) sent.get(at)).message(); }

  private final class Wire implements Transport {
    @Override
    public void send(long store, GroupMessage message) { sent.add(message); }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      throw new AssertionError("the test sends no request");
    }

    @Override
    public void flush() { sent.add("flush"); }
  }

  private final class Recorded implements GroupListener, ApplyTarget {
    private final ApplyWorker apply;

    Recorded(ApplyWorker apply) { this.apply = apply; }

    @Override
    public void roleChanged(SoftState state) {}

    @Override
    public void committed(long index) {}

    @Override
    public void apply(List<LogEntry> entries) { apply.submit(group.id(), this, loop, entries); }

    @Override
    public void apply(List<LogEntry> entries, EngineBatch batch) {
      for (LogEntry entry : entries) applied.add(entry.index());
    }

    @Override
    public void applied(List<LogEntry> entries) { group.applied(entries.getLast().index()); }
  }

  @Test
  void aRemovedReplicaBeginsNoRestoreThatHasWaitedForItsLog() {
    snapshots = new SnapshotPort() {
      @Override
      public void send(RaftGroup from, SnapshotNeed need, long store) { throw new AssertionError("it does not lead"); }

      @Override
      public void restore(RaftGroup into, SnapshotMark mark, RestoreListener done) {
        throw new AssertionError("it is removed");
      }
    };
    open(THREE);
    step(12, new AppendRequest(2, 1, LogMark.ZERO, entries(1, 2, 3), 3, 5));
    disk();
    lanes.run("apply");
    loop.run();
    group.compact(2, Long.MAX_VALUE, true);
    step(12, new InstallSnapshot(2, 1, new SnapshotMark(new LogMark(9, 1), THREE)));
    List<String> told = new ArrayList<>();
    group.retire(() -> told.add("still"));
    disk();
    assertEquals(List.of("still"), told);
  }

  @Test
  void aRemovedReplicaDoesNotCountAsCampaigning() {
    open(THREE);
    awaitVoteRequest();
    assertTrue(group.campaigns());
    group.retire(() -> {});
    assertFalse(group.campaigns());
  }

  @Test
  void theOnlyReplicaJoinsOneAppendAtATimeAndNoneOnAFullDisk() {
    open(Membership.of(PeerSet.of(1)));
    disk();
    assertTrue(group.mayJoin());
    group.join(assertInstanceOf(ProposeOutcome.Proposed.class, group.propose(bytes("a"))).index(), new JointAppend(1));
    assertFalse(group.mayJoin());
    group.pump();
    assertTrue(group.mayJoin());
    diskFull = true;
    group.propose(bytes("b"));
    group.pump();
    assertFalse(group.mayJoin());
  }

  @Test
  void aLeaderReservesNoLogOnAFullDiskOrDuringATransfer() {
    open(THREE);
    becomeLeader();
    assertFalse(group.mayJoin(), "it is not the only replica");
    diskFull = true;
    group.propose(bytes("a"));
    group.pump();
    assertFalse(group.reserveLog());
    diskFull = false;
    group.tick();
    assertTrue(group.reserveLog());
    group.releaseLog();
    assertTrue(group.transferLeader(2));
    assertFalse(group.reserveLog());
  }

  @Test
  void aStateMachineCanHoldChangesOfMembersBack() {
    open(THREE);
    becomeLeader();
    group.changeMembersOnly(() -> false);
    assertEquals(new ProposeOutcome.Dropped(DropReason.CHANGE_IN_PROGRESS),
        group.proposeMembership(List.of(new PeerChange.Remove(3)), group.addresses()));
    assertEquals(THREE, group.membership());
  }

  @Test
  void aFollowerChangesNoMembers() {
    open(THREE);
    step(12, new AppendRequest(2, 1, LogMark.ZERO, entries(1, 2), 0, 5));
    assertInstanceOf(ProposeOutcome.NotLeader.class,
        group.proposeMembership(List.of(new PeerChange.Remove(3)), group.addresses()));
  }

  @Test
  void anEntryHasItsTermBeforeItIsDurable() {
    open(THREE);
    step(12, new AppendRequest(2, 1, LogMark.ZERO, entries(1, 2), 0, 5));
    assertEquals(List.of(1L, GroupLog.NO_TERM), List.of(group.logTerm(2), group.logTerm(3)));
  }

  @Test
  void aSnapshotForAPeerWithoutAnAddressCountsAsFailed() {
    limits = GroupLimits.defaults();
    open(Membership.of(THREE.voters(), PeerSet.of(4)));
    becomeLeader();
    group.peerEmpty(4);
    loop.run();
    group.tick();
    assertEquals(ProgressState.PROBING, group.status().peers().getLast().state());
    assertFalse(group.missesAPeer());
  }

  @Test
  void aLoopThatIsNotHomeDropsAStoreHeartbeatAndGoesOnWithTheBatch() {
    open(THREE);
    LoopGroups groups = new LoopGroups(loop, new RequestDispatcher(), (_, _) -> null, stores);
    groups.add(group);
    groups.received(12, List.of(new GroupMessage(StoreHeartbeats.GROUP, 1, new Heartbeat(2, 9, 0, 0, 6)),
        new GroupMessage(GROUP, 1, new Heartbeat(2, 3, 0, 0, 6))));
    assertEquals(3, group.term());
  }

  /** The stores that the groups ask for their peers once they campaign. None answers. */
  private List<Long> askedForPeers(List<RaftGroup> groups) {
    List<Long> asked = new ArrayList<>();
    Transport silent = new Transport() {
      @Override
      public void send(long store, GroupMessage message) {}

      @Override
      public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) { asked.add(store); }

      @Override
      public void flush() {}
    };
    Region region = new Region(GROUP, KeyRange.ALL, new RegionEpoch(1, 1), THREE);
    NewPeers peers = new NewPeers(new NewPeers.Environment(loop, silent, null), _ -> region, null);
    for (int i = 0; i < 60; i++) {
      loop.advance(100);
      groups.forEach(RaftGroup::tick);
    }
    peers.tick(groups, _ -> true);
    return asked;
  }

  @Test
  void aCandidateAsksForNoVoterWhoseJoiningIsNotCommitted() {
    open(THREE);
    MembershipPayload four = new MembershipPayload(Membership.of(PeerSet.of(1, 2, 3, 4)),
        group.addresses().with(4, 14).attachment());
    step(12, new AppendRequest(2, 1, LogMark.ZERO, List.of(new LogEntry(1, 1, EntryKind.MEMBERSHIP, four)), 0, 5));
    disk();
    assertEquals(List.of(12L, 13L), askedForPeers(List.of(group)));
  }

  @Test
  void theRequestsForPeersThatWaitForAnAnswerAreBounded() {
    List<RaftGroup> groups = new ArrayList<>();
    for (long id = 1; id <= 5; id++) {
      open(id, Membership.of(PeerSet.of(LongStream.rangeClosed(1, 64).toArray())));
      groups.add(group);
    }
    assertEquals(256, askedForPeers(groups).size());
  }
}
