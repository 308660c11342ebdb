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
import io.vertikv.raft.message.AppendRequest;
import io.vertikv.raft.message.HeartbeatReply;
import io.vertikv.raft.message.InstallSnapshot;
import io.vertikv.raft.message.PreVoteReply;
import io.vertikv.raft.message.Quiesce;
import io.vertikv.raft.message.RaftMessage;
import io.vertikv.raft.message.SnapshotMark;
import io.vertikv.raft.message.VoteReply;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.raft.ready.DropReason;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.raft.ready.SnapshotNeed;
import io.vertikv.raft.ready.SoftState;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.writer.LogAdmission;
import io.vertikv.store.raftlog.writer.LogSink;
import io.vertikv.store.raftlog.writer.LogWriter;
import io.vertikv.store.raftlog.writer.LogWriterConfig;
import io.vertikv.store.raftlog.writer.SyncMode;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RaftGroupTest {
  private static final long GROUP = 4;
  private static final GroupLimits SMALL = new GroupLimits(2, 1 << 20, 200, 1 << 20, 10, 0);
  private static final Membership THREE = Membership.of(PeerSet.of(1, 2, 3));

  private final HandLoop loop = new HandLoop();
  private final HandLanes lanes = new HandLanes();
  private final MemoryEngine engine = new MemoryEngine();
  private final List<Object> sent = new ArrayList<>();
  private final List<Long> applied = new ArrayList<>();
  private final SegmentedLog log = SegmentedLog.open(new SimLogDevice(new SplittableRandom(1)),
      RaftLogConfig.defaults());
  private final StoreSupports supports = new StoreSupports(1);
  private final OtherStores stores = new OtherStores(_ -> true, supports);
  private GroupLimits limits = SMALL;
  private SnapshotPort snapshots = SnapshotPort.NONE;
  private boolean diskFull;
  private boolean refusesAll;
  private RaftGroup group;

  RaftGroupTest() throws IOException {}

  private void open(Membership founders) {
    LogWriter writer = LogWriter.start(lanes, log, LogWriterConfig.defaults(SyncMode.ALWAYS), loop::nanoTime,
        nanos -> {}, RaftGroupTest::fail);
    ApplyWorker apply = new ApplyWorker(lanes, engine, WriteBehind.NONE, RaftGroupTest::fail);
    apply.start("apply");
    Recorded machine = new Recorded(apply);
    LogSink sink = (operation, asker, target) -> refusesAll || diskFull && operation.payloadBytes() > 0
        ? LogAdmission.DISK_FULL
        : writer.append(operation, asker, target);
    GroupHost host = new GroupHost(loop, sink, apply, engine, new GroupWire(loop, new Wire(), stores), Runnable::run,
        RaftConfig.defaults(), limits);
    PeerAddresses homes = PeerAddresses.NONE;
    for (int i = 0; i < founders.voters().size(); i++)
      homes = homes.with(founders.voters().at(i), 10 + founders.voters().at(i));
    group = new RaftGroup(host, new RaftGroup.Identity(GROUP, 1, founders, homes),
        new RaftGroup.Machine(machine, machine, snapshots, 0), log.group(GROUP), new SplittableRandom(2));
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
  void whatWasAppliedIsFlushedInTimeThoughTheLogIsSmall() {
    open(Membership.of(PeerSet.of(1)));
    LogCompactor keeper = new LogCompactor(engine, Runnable::run, () -> 1, () -> 10, () -> true);
    keeper.add(new LogCompactor.Replica(group, loop, flushed -> 0, () -> 0));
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
    stores.note(13, true);
    group.liveness().storeFound(13);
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
  void anIdleFollowerForgetsItsLogAfterAWhile() {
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
      throw new AssertionError("nobody asks here");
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
    public void apply(List<LogEntry> entries) { apply.submit(this, loop, entries); }

    @Override
    public void apply(List<LogEntry> entries, EngineBatch batch) {
      for (LogEntry entry : entries) applied.add(entry.index());
    }

    @Override
    public void applied(List<LogEntry> entries) { group.applied(entries.getLast().index()); }
  }
}
