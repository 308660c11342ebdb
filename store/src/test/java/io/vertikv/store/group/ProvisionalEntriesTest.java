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
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.PeerChange;
import io.vertikv.raft.message.AppendAccepted;
import io.vertikv.raft.message.AppendRequest;
import io.vertikv.raft.message.Heartbeat;
import io.vertikv.raft.message.InstallSnapshot;
import io.vertikv.raft.message.PreVoteReply;
import io.vertikv.raft.message.RaftMessage;
import io.vertikv.raft.message.ReadIndexRequest;
import io.vertikv.raft.message.SnapshotMark;
import io.vertikv.raft.message.VoteReply;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.raft.ready.DropReason;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.raft.ready.SnapshotNeed;
import io.vertikv.raft.ready.SoftState;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.group.WriteBehind.Urgency;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.writer.LogWriter;
import io.vertikv.store.raftlog.writer.LogWriterConfig;
import io.vertikv.store.raftlog.writer.SyncMode;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Peer 1 of three, whose provisional entries begin with "?". Peer 2 leads the first term, unless peer 1 does, and peer 3 the second. */
class ProvisionalEntriesTest {
  private static final long GROUP = 4;
  private static final Membership THREE = Membership.of(PeerSet.of(1, 2, 3));

  /** Where the group finds the entries that it applies. */
  enum Source { MEMORY, REPLAY }

  private final HandLoop loop = new HandLoop();
  private final HandLanes lanes = new HandLanes();
  private final MemoryEngine engine = new MemoryEngine();
  private final SegmentedLog log = SegmentedLog.open(new SimLogDevice(new SplittableRandom(1)),
      RaftLogConfig.defaults());
  private final LogWriter writer = LogWriter.start(lanes, log, LogWriterConfig.defaults(SyncMode.ALWAYS),
      loop::nanoTime, _ -> {}, ProvisionalEntriesTest::fail);
  private final ApplyWorker worker = new ApplyWorker(lanes, engine, WriteBehind.NONE, ProvisionalEntriesTest::fail);
  private final List<RaftMessage> sent = new ArrayList<>();
  private final List<String> applied = new ArrayList<>();
  private final List<Urgency> wanted = new ArrayList<>();
  private Urgency urgency = Urgency.NONE;
  private RaftGroup group;

  ProvisionalEntriesTest() throws IOException {
    worker.start("apply");
    open();
  }

  private void open() {
    OtherStores stores = new OtherStores(_ -> true, new StoreSupports(1), new Succession(0));
    GroupHost host = new GroupHost(loop, writer, worker, engine, new GroupWire(loop, new Wire(), stores), Runnable::run,
        RaftConfig.defaults(), GroupLimits.defaults());
    Machine machine = new Machine();
    PeerAddresses homes = PeerAddresses.of(Map.of(1L, 1L, 2L, 2L, 3L, 3L));
    group = new RaftGroup(host, new RaftGroup.Identity(GROUP, 1, THREE, homes),
        new RaftGroup.Machine(machine, machine, machine, 0), log.group(GROUP), new SplittableRandom(2));
    group.provisional(machine);
    group.writeBehind(() -> urgency);
    group.start();
  }

  private static void fail(Throwable failure) { throw new AssertionError(failure); }

  private static EntryBytes payload(String text) { return new EntryBytes(Bytes.utf8(text)); }

  private static String textOf(LogEntry entry) {
    return entry.payload() instanceof EntryBytes(Bytes bytes) ? new String(bytes.array(), StandardCharsets.UTF_8) : "";
  }

  private void step(RaftMessage message) {
    group.step(message.from(), message);
    group.pump();
  }

  /** Runs the log's writer, the apply thread and the loop until they are done. */
  private void work() {
    for (int i = 0; i < 10; i++) {
      lanes.run("log-writer");
      lanes.run("apply");
      loop.run();
    }
  }

  /** The leader of the term sends these commands behind the index, and its commit index. */
  private void receive(long term, long afterIndex, long commit, String... commands) {
    List<LogEntry> entries = new ArrayList<>();
    for (String command : commands)
      entries.add(new LogEntry(afterIndex + entries.size() + 1, term, EntryKind.COMMAND, payload(command)));
    LogMark previous = afterIndex == 0 ? LogMark.ZERO : new LogMark(afterIndex, group.logTerm(afterIndex));
    step(new AppendRequest(term + 1, term, previous, entries, commit, 0));
  }

  private void commit(long term, long index) {
    receive(term, index, index);
    work();
  }

  /** Writes the log. A restarted group has no entry in memory. */
  private void keepIn(Source source) {
    work();
    if (source == Source.REPLAY) open();
  }

  // ---- at a follower

  @ParameterizedTest
  @EnumSource
  void aProvisionalEntryWaitsUntilTheNextEntryIsCommitted(Source source) {
    receive(1, 0, 0, "a", "?b", "c");
    keepIn(source);
    commit(1, 2);
    assertEquals(List.of("a"), applied);
    assertEquals(1, group.applicableIndex());
    assertEquals(0, group.heldBackEntries(), "the state machine is not behind");
    assertEquals(0, group.unappliedBytes());

    commit(1, 3);
    assertEquals(List.of("a", "?b", "c"), applied);
    assertEquals(3, group.applicableIndex());
    assertEquals(List.of(), wanted);
  }

  @ParameterizedTest
  @EnumSource
  void aProvisionalEntryConfirmsTheOneBeforeIt(Source source) {
    receive(1, 0, 0, "?a", "?b", "?c");
    keepIn(source);
    commit(1, 1);
    assertEquals(List.of(), applied);
    commit(1, 3);
    assertEquals(List.of("?a", "?b"), applied);
  }

  @ParameterizedTest
  @EnumSource
  void onlyTheLastEntryOfATermIsInDoubt(Source source) {
    receive(1, 0, 0, "?a", "?b");
    receive(2, 2, 0, "c", "?d", "e");
    keepIn(source);
    commit(2, 5);
    assertEquals(List.of("?a", "doubted ?b", "c", "?d", "e"), applied);
  }

  @ParameterizedTest
  @EnumSource
  void aNextEntryThatALaterLeaderReplacesHasConfirmedNothing(Source source) {
    receive(1, 0, 0, "?a", "lost");
    keepIn(source);
    commit(1, 1);
    receive(2, 1, 2, "b");
    work();
    assertEquals(List.of("doubted ?a", "b"), applied);
  }

  @ParameterizedTest
  @CsvSource({"1, ?b", "2, doubted ?b"})
  void aReplayTakesTheVerdictOnItsLastEntryFromAnEntryThatCameAfterTheRestart(long term, String expected) {
    receive(1, 0, 0, "a", "?b");
    keepIn(Source.REPLAY);
    receive(term, 2, 0, "c");
    work();
    receive(term, 3, 3);
    work();
    assertEquals(List.of("a", expected, "c"), applied);
  }

  /** Returns what lets each entry "b" pass whose preparation has begun. */
  private List<Runnable> gateAtB() {
    List<Runnable> passes = new ArrayList<>();
    group.gate(new ApplyGate() {
      @Override
      public boolean stopsAt(LogEntry entry) { return textOf(entry).equals("b"); }

      @Override
      public void prepare(LogEntry entry, Runnable pass) { passes.add(pass); }
    });
    return passes;
  }

  @Test
  void aRemovedReplicaBeginsNoPreparation() {
    List<Runnable> passes = gateAtB();
    receive(1, 0, 0, "b");
    work();
    receive(1, 1, 1);

    group.retire(() -> {});
    work();

    assertEquals(List.of(), passes);
  }

  @Test
  void aRemovedReplicaAppliesNoEntryWhosePreparationEndsLater() {
    List<Runnable> passes = gateAtB();
    receive(1, 0, 2, "a", "b");
    work();
    group.retire(() -> {});
    passes.getFirst().run();
    work();
    assertEquals(List.of("a"), applied);
  }

  @Test
  void aCommitDuringAReplayThatStopsAtTheProvisionalEntryIsNotMissed() {
    receive(1, 0, 0, "a", "?b");
    keepIn(Source.REPLAY);
    receive(1, 2, 2);
    receive(1, 2, 3, "c");
    work();
    assertEquals(List.of("a", "?b", "c"), applied);
  }

  @ParameterizedTest
  @EnumSource
  void aSnapshotIsInstalledAtAReplicaWhoseLogEndsWithAProvisionalEntry(Source source) {
    receive(1, 0, 0, "?a");
    keepIn(source);
    receive(1, 1, 1);
    step(new InstallSnapshot(2, 1, new SnapshotMark(new LogMark(9, 1), THREE)));
    // The end of the replay, which applies nothing, is then the last event.
    lanes.run("log-writer");
    loop.run();
    work();
    assertEquals(List.of("snapshot 9"), applied);
    assertEquals(9, group.applicableIndex());

    receive(1, 9, 11, "?b", "c");
    work();
    assertEquals(List.of("snapshot 9", "?b", "c"), applied);
  }

  // ---- at the leader

  private void lead() {
    group.campaign();
    step(new PreVoteReply(2, 1, true));
    work();
    step(new VoteReply(2, 1, true));
    replicate();
    assertTrue(group.leads());
    applied.clear();
  }

  /** Peer 2 accepts the whole log. */
  private void replicate() {
    group.pump();
    work();
    step(new AppendAccepted(2, group.term(), group.status().lastIndex(), loop.nanoTime()));
    work();
  }

  private void leadUpToAProvisionalEntry() {
    lead();
    assertTrue(group.reserveLog());
    assertInstanceOf(ProposeOutcome.Proposed.class, group.proposeReserved(payload("?a")));
    replicate();
    assertEquals(2, group.commitIndex());
  }

  private void confirm() {
    group.releaseLog();
    assertInstanceOf(ProposeOutcome.Proposed.class, group.propose(payload("b")));
    replicate();
  }

  @Test
  void aReservedLogTakesNoOtherEntryAndBeginsNoTransfer() {
    leadUpToAProvisionalEntry();
    ProposeOutcome reserved = new ProposeOutcome.Dropped(DropReason.RESERVED);
    assertEquals(reserved, group.propose(payload("early")));
    assertEquals(reserved, group.proposeMembership(List.of(new PeerChange.Remove(3)), group.addresses()));
    assertFalse(group.transferLeader(2));
    assertEquals(List.of(), applied);

    confirm();
    assertEquals(List.of("?a", "b"), applied);
  }

  @Test
  void onlyALeaderWithALeaseReservesItsLog() {
    assertFalse(group.reserveLog());
    lead();
    loop.advance(RaftConfig.defaults().electionTimeoutMillis());
    assertFalse(group.reserveLog());
  }

  @Test
  void aLeaderReservesNoLogWhileItsPeersChange() {
    lead();
    group.proposeMembership(List.of(new PeerChange.AddLearner(4)), group.addresses().with(4, 4));
    assertFalse(group.reserveLog());
    replicate();
    assertTrue(group.reserveLog());
  }

  @Test
  void aLeaderThatBeginsANewTermLeavesItsEntryInDoubtAndFreesItsLog() {
    leadUpToAProvisionalEntry();
    group.resumeLeadership(1);
    work();
    step(new VoteReply(2, 2, true));
    replicate();
    assertEquals(List.of("doubted ?a", ""), applied);
    assertInstanceOf(ProposeOutcome.Proposed.class, group.propose(payload("b")));
  }

  @Test
  void theLeaderAsksForANextEntryAsUrgentlyAsTheStateMachineNeedsItsEngine() {
    leadUpToAProvisionalEntry();
    assertEquals(List.of(), wanted);
    urgency = Urgency.SOON;
    group.pump();
    assertEquals(List.of(Urgency.SOON), wanted);

    confirm();
    wanted.clear();
    group.pump();
    assertEquals(List.of(), wanted);
  }

  @Test
  void aFollowersReadAsksForANextEntryAndTheFollowerHearsOfItsCommitAtOnce() {
    leadUpToAProvisionalEntry();
    step(new ReadIndexRequest(2, 1, 1));
    assertEquals(List.of(Urgency.NOW), wanted);

    sent.clear();
    confirm();
    assertTrue(sent.stream().anyMatch(message -> message instanceof Heartbeat beat && beat.commit() == 3),
        sent::toString);
  }

  @Test
  void aLeaderThatIsDeposedInTheTurnOfThatCommitBeginsNoRead() {
    leadUpToAProvisionalEntry();
    step(new ReadIndexRequest(2, 1, 1));
    group.releaseLog();
    group.propose(payload("b"));
    group.pump();
    work();
    group.step(2, new AppendAccepted(2, 1, 3, 0));
    sent.clear();
    step(new Heartbeat(2, 2, 0, 0, 0));
    work();
    assertEquals(3, group.commitIndex());
    assertTrue(sent.stream().noneMatch(ReadIndexRequest.class::isInstance), sent::toString);
  }

  private final class Wire implements Transport {
    @Override
    public void send(long store, GroupMessage message) { if (store == 2) sent.add(message.message()); }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      throw new AssertionError("a group sends no requests");
    }

    @Override
    public void flush() {}
  }

  private final class Machine implements GroupListener, ApplyTarget, SnapshotPort, ProvisionalEntries {
    @Override
    public void roleChanged(SoftState state) {}

    @Override
    public void committed(long index) {}

    @Override
    public void apply(List<LogEntry> entries) { worker.submit(GROUP, this, loop, entries); }

    @Override
    public void apply(List<LogEntry> entries, EngineBatch batch) {
      for (LogEntry entry : entries) applied.add(textOf(entry));
    }

    @Override
    public void applied(List<LogEntry> entries) { group.applied(entries.getLast().index()); }

    @Override
    public void send(RaftGroup from, SnapshotNeed need, long store) { throw new AssertionError("no peer needs one"); }

    @Override
    public void restore(RaftGroup into, SnapshotMark mark, RestoreListener done) {
      applied.add("snapshot " + mark.last().index());
      loop.execute(() -> done.restored(true));
    }

    @Override
    public void restored(SnapshotMark snapshot) {}

    @Override
    public boolean isProvisional(LogEntry entry) { return textOf(entry).startsWith("?"); }

    @Override
    public LogEntry inDoubt(LogEntry entry) {
      return new LogEntry(entry.index(), entry.term(), entry.kind(), payload("doubted " + textOf(entry)));
    }

    @Override
    public void nextEntryWanted(Urgency asked) { wanted.add(asked); }
  }
}
