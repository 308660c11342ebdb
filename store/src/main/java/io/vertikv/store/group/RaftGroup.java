package io.vertikv.store.group;

import io.vertikv.raft.ElectionTurn;
import io.vertikv.raft.RaftNode;
import io.vertikv.raft.RaftStatus;
import io.vertikv.raft.RestoredState;
import io.vertikv.raft.StoreLease;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.HardState;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.log.LogMark;
import io.vertikv.raft.log.Payload;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipChange;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.raft.membership.PeerChange;
import io.vertikv.raft.message.AppendAccepted;
import io.vertikv.raft.message.AppendRequest;
import io.vertikv.raft.message.Envelope;
import io.vertikv.raft.message.RaftMessage;
import io.vertikv.raft.message.ReadIndexRequest;
import io.vertikv.raft.message.SnapshotMark;
import io.vertikv.raft.progress.ProgressState;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.raft.ready.DropReason;
import io.vertikv.raft.ready.LogAppend;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.raft.ready.ReadOutcome;
import io.vertikv.raft.ready.Ready;
import io.vertikv.raft.ready.SnapshotNeed;
import io.vertikv.raft.support.StoreSupport;
import io.vertikv.store.group.WriteBehind.Urgency;
import io.vertikv.store.group.catchup.Backlogs;
import io.vertikv.store.group.catchup.CatchUpLane;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.LostPeers;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.raftlog.GroupLog;
import io.vertikv.store.raftlog.JointAppend;
import io.vertikv.store.raftlog.LogOperation;
import io.vertikv.store.raftlog.StoredState;
import io.vertikv.store.raftlog.writer.AckTarget;
import io.vertikv.store.rpc.GroupMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * One replica of a Raft group on its loop: asks the pure node what it wants done, gets it done by the log writer, the
 * other stores and the state machine, and reports back. Everything but the constructor runs on the loop.
 *
 * <p><b>A turn.</b> Feed it (messages, proposals, acknowledgements), then {@link #pump}: what may leave leaves first, so
 * the leader's entries are on their way while its own disk writes them; promises (votes, acceptances) leave when the disk
 * has them ({@link LogFeed}); committed entries go to the state machine as far as its window allows ({@link ApplyFeed}).
 *
 * <p><b>Memory.</b> Entries are held from the moment they are appended until they are handed to the state machine
 * ({@link HeldEntries}), at most {@link GroupLimits#heldBytesMax} of what is durable. The others are read off the loop
 * ({@link HostedLog}).
 *
 * <p><b>Snapshots.</b> See {@link PendingRestore}.
 */
public final class RaftGroup implements AckTarget {
  private static final long NANOS_PER_MILLI = 1_000_000;
  /** Of a group's window for applying. With so much in the queue of the whole loop, followers leave committed entries to their logs. */
  private static final int APPLY_QUEUE_PART = 4;
  /** A question to all peers, for the commit index that it carries. */
  private static final GroupRead NOBODY = new GroupRead() {
    @Override
    public void readable() {}

    @Override
    public void failed() {}
  };

  /**
   * Identity and place of a replica.
   *
   * @param founders  who takes part until a membership change is applied
   * @param addresses where they live; those of later peers travel with the membership
   */
  public record Identity(long group, long peer, Membership founders, PeerAddresses addresses) {
    /** The only replica. */
    public static Identity alone(long group, long peer) {
      Membership self = Membership.of(PeerSet.of(peer));
      return new Identity(group, peer, self, PeerAddresses.NONE);
    }
  }

  /**
   * The replicated state machine.
   *
   * @param listener     gives all entries to the {@link ApplyWorker} under the group's id, so that memberships are recorded
   * @param appliedIndex what it holds durably
   */
  public record Machine(GroupListener listener, ApplyTarget target, SnapshotPort snapshots, long appliedIndex) {}

  /**
   * What a peer lacks.
   *
   * @param logBytes 0 if it needs a snapshot
   */
  public record PeerLag(long store, long logBytes, boolean needsSnapshot) {}

  private final Identity identity;
  private final GroupHost host;
  private final GroupLog log;
  private final GroupListener listener;
  private final SnapshotPort snapshots;
  private final HeldEntries held = new HeldEntries();
  private final WaitingReads reads = new WaitingReads();
  private final FollowerReadWaits followerReads = new FollowerReadWaits();
  private final Backlogs backlogs;
  private final HostedLog reader;
  private final LogRetention retention;
  private final LogFeed logFeed;
  private final ApplyFeed applyFeed;
  private final LongPredicate hasWaitedAt;
  private final LogReservation reservation;
  private final GroupPeers peers;
  private final RaftNode node;
  private final PeerLiveness liveness;
  private final PendingRestore restore;
  private final long openedNanos;
  /** See {@link RaftNode#leaseEndNanos}. */
  private volatile long leaseEndNanos;
  private volatile StoreLease storeLease = StoreLease.NONE;
  private boolean awaitsSnapshot;
  /** The replica took part before it was opened, and has had no message since. */
  private boolean awaitsFirstMessage;
  private boolean waitsToLeadAlone;
  private boolean retired;
  /** What to do once nothing of a retired replica is under way; null: nothing. */
  private Runnable whenStill;

  private volatile boolean mayCompact = true;
  private long usedNanos;
  /** The group does not become idle before this time. */
  private long activeUntilNanos;

  private long turns;
  private long loggedNanos;
  private Runnable stirred = () -> {};
  private Runnable peerReturned = () -> {};
  private Runnable storeLeaseReplaced = () -> {};
  private Supplier<Urgency> urgency = () -> Urgency.NOW;
  private ProvisionalEntries provisional = ProvisionalEntries.NONE;
  /** Null: nobody waits for copies. */
  private Runnable copied;
  /** Null: nobody watches the turns. */
  private Runnable turned;
  private BooleanSupplier mayChangeMembers = () -> true;

  /** @param log the group's part of the store's log; read here, so call this where blocking is allowed */
  public RaftGroup(GroupHost host, Identity identity, Machine machine, GroupLog log, RandomGenerator random) {
    this.host = host;
    this.identity = identity;
    this.log = log;
    listener = machine.listener();
    snapshots = machine.snapshots();
    peers = new GroupPeers(host.engine(), identity);
    StoredState state = log.state();
    LostPeers lost = LostPeers.read(host.engine(), identity.group());
    backlogs = new Backlogs(new BacklogSource(), log,
        new Backlogs.Environment(host.loop(), host.workers(), host.limits().loadBytesMax(), electionTimeoutNanos()));
    reader = new HostedLog(log, lost, held, backlogs);
    logFeed = new LogFeed(identity.group(), host, reader, held, state, this);
    applyFeed = new ApplyFeed(host, machine, new ApplyWorker.Past(log, lost), held, peers::committed,
        () -> host.loop().execute(this::settle));
    hasWaitedAt = applyFeed::hasWaitedAt;
    reservation = new LogReservation(host.loop());
    Membership membership = GroupRecord.membership(host.engine(), identity.group()).orElse(identity.founders());
    RestoredState restored = new RestoredState(new HardState(state.term(), state.vote(), state.commit()), membership,
        machine.appliedIndex(), reader);
    if (state.term() != 0) host.wire().stores().supports().endAbandonedEpochs();
    awaitsFirstMessage = state.term() != 0;
    openedNanos = host.loop().nanoTime();
    node = new RaftNode(host.raft(), identity.peer(), restored, random, openedNanos, this::supportOf);
    liveness = new PeerLiveness(this, node, peers, host.wire().stores());
    restore = new PendingRestore(this, snapshots, logFeed, applyFeed);
    reader.recoveredMemberships().forEach(peers::learn);
    retention = new LogRetention(node, log, host);
    usedNanos = host.loop().nanoTime() - idleNanosMax();
    activeUntilNanos = openedNanos;
  }

  private StoreSupport supportOf(long peer) {
    long store = peers.storeOf(peer);
    return store == 0 ? null : host.wire().stores().supports().of(store);
  }

  public long id() { return identity.group(); }

  public long peer() { return identity.peer(); }

  /**
   * Before the start, of a replica that was made empty: it takes nothing but a snapshot. Entries from the log's beginning might
   * be of a time when the state machine was more than it is now, and that may belong to another group here.
   */
  public void awaitSnapshot() {
    awaitsSnapshot = true;
  }

  /**
   * Before the start: committed commands may wait before they are applied ({@link WriteBehind}).
   *
   * @param wanted by the state machine; asked at each {@link #pump}
   */
  public void writeBehind(Supplier<Urgency> wanted) { urgency = wanted; }

  /** Before the start. */
  public void gate(ApplyGate gate) { applyFeed.gate(gate); }

  /** Before the start. */
  public void provisional(ProvisionalEntries entries) {
    provisional = entries;
    applyFeed.provisional(entries);
  }

  /** Before the start: the group's commands are synced before their acknowledgement, whatever the sync mode is. */
  public void syncCommands() {
    logFeed.syncCommands();
  }

  /** Before the start: the state machine can keep the membership as it is for a while. */
  public void changeMembersOnly(BooleanSupplier when) {
    mayChangeMembers = when;
  }

  /** True until its first snapshot is in place. */
  public boolean isEmpty() { return awaitsSnapshot; }

  // ---- feeding it

  /** The only voter need not wait for an election timeout. */
  public void start() {
    leadAlone();
    pump();
  }

  /** An only voter commits without any message, so it would serve from an older copy of its folder before another store could object. */
  private void leadAlone() {
    Membership now = node.membership();
    boolean isOnlyVoter = now.voters().size() == 1 && now.isVoter(identity.peer());
    waitsToLeadAlone = isOnlyVoter && !host.wire().mayLeadAlone();
    if (isOnlyVoter && !waitsToLeadAlone) node.campaign();
  }

  /** It leads nobody and nobody else is known to: there is no reason to wait for a timeout. */
  public void campaign() {
    node.takeTurn(electionTurn());
    node.campaign();
    pump();
  }

  /** See {@link RaftNode#resumeLeadership}. */
  public void resumeLeadership(long term) {
    stir();
    node.resumeLeadership(term);
    pump();
  }

  /**
   * A few times per heartbeat interval, for as long as it {@link #wantsTicks}. Whoever stops then listens to
   * {@link #onStir}.
   */
  public void tick() {
    logFeed.retry();
    if (retired) {
      stillIfSettled();
      return;
    }
    long nowNanos = host.loop().nanoTime();
    if (waitsToLeadAlone) leadAlone();
    else tickNode(nowNanos);
    if (node.isLeader()) quiesceWhenIdle(nowNanos);
    else if (node.isQuiesced()) liveness.checkLeader();
    pump();
  }

  private void tickNode(long nowNanos) {
    ElectionLimiter elections = host.wire().elections();
    boolean mayBegin = !node.isLeader() && !node.isCampaigning();
    if (mayBegin && !elections.mayBegin(nowNanos)) return;
    if (mayBegin && awaitsFirstMessage && elections.expectsMoreLeaders(addresses().storeOfPeer().values(), nowNanos))
      return;
    node.takeTurn(electionTurn());
    node.tick(nowNanos);
    if (mayBegin && node.isCampaigning()) elections.begun(this, nowNanos);
  }

  private ElectionTurn electionTurn() {
    Succession succession = host.wire().stores().succession();
    return node.isLeader() || !succession.plan().isGathered() ? ElectionTurn.ANY : succession.turnAfter(leaderStore());
  }

  /** Whether this replica follows, and is meant to take over when its leader stops or fails. */
  public boolean isSuccessor() {
    return electionTurn() == ElectionTurn.FIRST;
  }

  /**
   * False while it is idle: nothing is under way, and its leader's store is watched instead of its leader. A retired replica wants
   * them as long as the log may not have room for the last that it was given.
   */
  public boolean wantsTicks() {
    return retired ? whenStill != null : !node.isQuiesced();
  }

  /** The task runs whenever somebody has something for this group, which may want ticks then. */
  public void onStir(Runnable task) {
    stirred = task;
  }

  /** The task runs when this replica leads and becomes idle for the first time after the store of a missed peer has returned. It may only look. */
  public void onPeerReturned(Runnable task) {
    peerReturned = task;
  }

  /** A request has used the group's lease. If that lease needs the group's own heartbeats, they go on a while longer. */
  public void used() {
    usedNanos = host.loop().nanoTime();
  }

  /** Whether the group is idle, and no request has used it for a while. */
  public boolean isUnused() {
    return node.isQuiesced() && host.loop().nanoTime() - usedNanos > idleNanosMax();
  }

  /** An idle leader sends heartbeats, which renew its lease. Call {@link #pump} at the end of the turn. */
  public void wakeForLease() {
    stir();
    used();
    node.wake();
  }

  /** The group does not become idle for the next election timeout. */
  public void keepActive() {
    activeUntilNanos = host.loop().nanoTime() + electionTimeoutNanos();
  }

  /** Call this method before the group is given work, so that its idle time does not count as time without a leader. */
  public void stir() {
    if (node.isQuiesced()) node.tick(host.loop().nanoTime());
    stirred.run();
  }

  /** A message of another replica; call {@link #pump} at the end of the turn. */
  public void step(long fromStore, RaftMessage message) {
    stir();
    if (awaitsFirstMessage && message.isFromLeader())
      host.wire().elections().leaderFound(fromStore, host.loop().nanoTime());
    awaitsFirstMessage = false;
    if (awaitsSnapshot && message instanceof AppendRequest append && append.previous().index() == 0) return;
    // Heartbeats are still answered, so the leader finds the loss and sends the entries again.
    if (message instanceof AppendRequest append && !append.entries().isEmpty() && host.wire().refused().isFull())
      return;
    peers.heard(message.from(), fromStore);
    node.step(message, host.loop().nanoTime());
    if (message instanceof ReadIndexRequest && node.isLeader()) noteReadOf(message.from());
    if (message instanceof AppendAccepted accepted && accepted.term() == node.term()) {
      backlogs.accepted(accepted.from(), accepted.matched());
      followerReads.accepted(accepted.from(), accepted.matched());
    }
  }

  private void noteReadOf(long peer) {
    followerReads.asked(peer, node.commitIndex());
    // The follower may have accepted the next entry before it asked.
    if (applyFeed.awaitsNextEntry())
      node.status().peers().forEach(each -> followerReads.accepted(each.peer(), each.matched()));
  }

  /** Takes the payload into the log; call {@link #pump} at the end of the turn. */
  public ProposeOutcome propose(Payload payload) {
    return reservation.refuses() ? new ProposeOutcome.Dropped(DropReason.RESERVED) : proposeReserved(payload);
  }

  /** Takes the provisional entry of a {@linkplain #reserveLog reservation} into the log. */
  public ProposeOutcome proposeReserved(Payload payload) {
    if (held.sizeBytes() > host.limits().heldBytesMax() && applyFeed.full()) {
      return new ProposeOutcome.Dropped(DropReason.BACKLOG_FULL);
    }
    stir();
    used();
    // Writes that follow each other closely carry the commit index, and share one notice of idleness.
    long pauseEndNanos = usedNanos + host.raft().heartbeatNanos() / 2;
    if (pauseEndNanos - activeUntilNanos > 0) activeUntilNanos = pauseEndNanos;
    return node.propose(payload);
  }

  /**
   * Keeps the end of the log for a provisional entry, until {@link #releaseLog} or the end of the term. False: the entry might not be committed soon, or
   * the node might append an entry by itself, as it does to leave a joint membership or to give up a transfer. The check of the lease
   * covers the transfer, because a leader has no lease during one.
   */
  public boolean reserveLog() {
    return leaseValid() && !node.membership().isJoint()
        && peers.isCommitted(node.membership()) && !diskFull() && reservation.reserve();
  }

  /** No provisional entry was proposed, or the next entry may confirm it. */
  public void releaseLog() {
    reservation.release();
  }

  /** Runs the task as soon as the log is not reserved, which may be at once. */
  public void whenLogIsFree(Runnable task) {
    reservation.whenFree(task);
  }

  /** True if this is the only replica, so that its log alone decides what is committed, and that log takes an entry now. */
  public boolean mayJoin() {
    return node.membership().peers().size() == 1 && !logFeed.hasJoint() && !diskFull();
  }

  /** Makes the entry that was just proposed a part of the append; before {@link #pump}. */
  public void join(long index, JointAppend append) {
    logFeed.join(index, append);
  }

  /**
   * Not before the last change is applied here.
   *
   * @param after where all peers live once the change is made, those that leave included
   */
  public ProposeOutcome proposeMembership(List<PeerChange> steps, PeerAddresses after) {
    stir();
    used();
    if (reservation.refuses()) return new ProposeOutcome.Dropped(DropReason.RESERVED);
    if (node.isLeader() && !(peers.isCommitted(node.membership()) && mayChangeMembers.getAsBoolean()))
      return new ProposeOutcome.Dropped(DropReason.CHANGE_IN_PROGRESS);
    PeerAddresses named = peers.withoutStrangers(after, node.membership(), steps);
    if (!named.fits()) return new ProposeOutcome.Dropped(DropReason.INVALID_CHANGE);
    ProposeOutcome outcome = node.proposeMembership(new MembershipChange(steps, named.attachment()));
    pump();
    return outcome;
  }

  /** Works on followers too: they ask the leader. Call {@link #pump} at the end of the turn. */
  public void read(GroupRead read) {
    if (retired) {
      host.loop().execute(read::failed);
      return;
    }
    stir();
    used();
    node.readIndex(read);
  }

  /** The leader tells its followers now what is committed. Call {@link #pump} at the end of the turn. */
  public void announceCommit() {
    read(NOBODY);
  }

  /** See {@link RaftNode#reportCommitted}. */
  public boolean reportCommitted(LogMark entry) {
    stir();
    boolean has = node.reportCommitted(entry);
    pump();
    return has;
  }

  /** Begins to hand leadership to a voter; false when this replica does not lead or cannot do it now. */
  public boolean transferLeader(long target) {
    stir();
    used();
    boolean begun = !reservation.refuses() && node.transferLeader(target);
    pump();
    return begun;
  }

  /** See {@link RaftNode#isTransferring}. */
  public boolean isTransferring() { return node.isTransferring(); }

  /** See {@link RaftNode#resign}. */
  public void resign() {
    stir();
    node.resign();
    pump();
  }

  /** Hears which stores are lost and found. */
  PeerLiveness liveness() { return liveness; }

  // ---- reports

  /**
   * The state machine's engine has everything up to this index. Reads that waited for it are answered a turn later, when
   * the state machine has done all that belongs to it.
   */
  public void applied(long index) {
    if (!mayCompact) mayCompact = true;
    node.onApplied(index);
    applyFeed.applied(index);
    stillIfSettled();
    if (!reads.isEmpty() || restoring()) host.loop().execute(this::settle);
  }

  /** The state machine, which is broken, has passed over the entries up to this index. Only of a retired replica. */
  public void passedOver(long index) {
    applyFeed.applied(index);
    stillIfSettled();
  }

  /** How a {@link SnapshotPort#send} ended. */
  public void snapshotSent(long peer, boolean sent) {
    node.reportSnapshot(peer, sent);
    pump();
  }

  /** A snapshot that a {@link SnapshotPort#send} was asked for is with the peer, which installs it now. */
  public void snapshotArrived(long peer, long index) {
    node.reportSnapshotArrived(peer, index);
    pump();
  }

  /**
   * Entries up to this index survive a crash in the engine: the log may forget them, but for what others may still want.
   *
   * @param pinned  a snapshot under way needs the entries above it, which stay unless the log is pressed
   * @param pressed the log has grown too large: who is behind gets a snapshot
   */
  public void compact(long flushed, long pinned, boolean pressed) {
    if (retired) return;
    // While a snapshot replaces state and log, what the engine has flushed says nothing about the log.
    if (restoring()) return;
    long applied = applyFeed.applied();
    if (retention.cut(Math.min(applied, flushed), pinned, applied, pressed))
      logFeed.compact(retention.compacted());
    else if (retention.compacted() >= applied) mayCompact = false;
  }

  /** What the log keeps for other replicas. */
  public LogRetention retention() {
    return retention;
  }

  /** False: the log has forgotten all that was applied. Any thread. */
  public boolean mayCompact() {
    return mayCompact;
  }

  /** A peer's store says that it is there and holds nothing. */
  public void peerEmpty(long peer) {
    node.reportEmpty(peer);
    pump();
  }

  // ---- looking at it

  /** True when this replica may answer reads alone at this instant (R9): look only after the answer is fixed. */
  public boolean leaseValid() {
    return node.leaseValid(host.loop().nanoTime());
  }

  /** The same on any thread, as of the last {@link #pump}. The lease ends here before any message leaves that ends it. */
  public boolean leaseHolds(long nowNanos) {
    return nowNanos - openedNanos < leaseEndNanos || storeLease.holds(nowNanos);
  }

  private void publishLease() {
    long end = retired ? 0 : node.leaseEndNanos();
    if (end != leaseEndNanos) leaseEndNanos = end;
    StoreLease onStores = retired ? StoreLease.NONE : node.storeLease();
    if (onStores == storeLease) return;
    storeLease = onStores;
    storeLeaseReplaced.run();
  }

  /** The part of the lease that holds while the group is idle. */
  public StoreLease storeLease() { return storeLease; }

  /** Before the start. The task runs when {@link #storeLease} is replaced, before any message that follows from the change is sent. */
  public void onStoreLeaseChange(Runnable task) {
    storeLeaseReplaced = task;
  }

  public boolean leads() { return !retired && node.isLeader(); }

  /** It asks for votes, so nobody leads as far as it knows. */
  public boolean campaigns() {
    return !retired && node.isCampaigning();
  }

  /** Nothing happens here until somebody has work for the group, or misses its leader. */
  public boolean isIdle() {
    return node.isQuiesced();
  }

  /** As long as this stays the same, nothing has happened here. */
  public long turns() { return turns; }

  public long appliedIndex() { return applyFeed.applied(); }

  /** The commit index, or the one before it while the last committed entry is provisional. */
  public long applicableIndex() {
    return applyFeed.awaitsNextEntry() ? applyFeed.applicable() : node.commitIndex();
  }

  /** 0 when it is not known. */
  public long leader() { return node.leader(); }

  /** Where the leader lives; 0 when it is not known. */
  public long leaderStore() {
    return peers.storeOf(node.leader());
  }

  public long electionTimeoutNanos() { return host.raft().electionTimeoutNanos(); }

  public long term() { return node.term(); }

  public long commitIndex() { return node.commitIndex(); }

  /** The term of an entry of this replica's log, durable or not; {@link GroupLog#NO_TERM}: it holds none there. */
  public long logTerm(long index) {
    return held.termOr(log, index);
  }

  public PeerAddresses addresses() { return peers.addresses(); }

  /** Who has joined and who has left. */
  public GroupPeers peers() { return peers; }

  /** Whether so many stores have all of the log up to this committed index; see {@link #storesWith}. */
  public boolean hasCopies(long index, int wanted) {
    return node.copies(index) >= wanted && storesWith(index).size() >= wanted;
  }

  /**
   * The stores that have all of the log up to this committed index, this one among them: durably, as they sync. None unless this replica
   * leads. A peer that takes another one's place may be at the same store, and one that is out of service has nothing.
   */
  public Set<Long> storesWith(long index) {
    return storesWith(index, _ -> true);
  }

  private Set<Long> storesWith(long index, LongPredicate counts) {
    Set<Long> stores = new TreeSet<>();
    if (!leads()) return stores;
    RaftStatus status = node.status();
    Set<Long> broken = brokenPeers();
    if (status.stableIndex() >= index && counts.test(identity.peer())) stores.add(peers.storeOf(identity.peer()));
    for (RaftStatus.PeerStatus peer : status.peers())
      if (peer.matched() >= index && !broken.contains(peer.peer()) && counts.test(peer.peer()))
        stores.add(peers.storeOf(peer.peer()));
    return stores;
  }

  /** As {@link #storesWith}, for each set of voters in the newest membership, whose majorities overlap every quorum that could elect. */
  public List<VoterCopies> votersWith(long index) {
    return Stream.of(node.membership().voters(), node.membership().outgoing()).filter(voters -> !voters.isEmpty())
        .map(voters -> new VoterCopies(voters.size(), storesWith(index, voters::contains))).toList();
  }

  /** The task runs whenever {@link #storesWith} may tell more, in the middle of a turn: it may only look. Null: nobody wants to know. */
  public void onCopies(Runnable task) {
    copied = task;
  }

  /** The task runs at the end of each turn; it must not {@link #pump}. Null: nobody wants to know. */
  public void onTurn(Runnable task) {
    turned = task;
  }

  /** Whether this replica leads and every peer has the log up to this committed index. */
  public boolean allHave(long index) {
    return node.copies(index) == node.membership().peers().size() && brokenPeers().isEmpty();
  }

  /** Whether this replica leads and knows that a peer is unreachable. */
  public boolean missesAPeer() {
    PeerSet members = node.membership().peers();
    for (int i = 0; i < members.size(); i++) if (members.at(i) != peer() && node.misses(members.at(i))) return true;
    return false;
  }

  /** The peers that lack more than the entries on their way to them. None unless this replica leads. */
  public List<PeerLag> laggards() {
    if (!leads() || node.copies(node.commitIndex()) == node.membership().peers().size()) return List.of();
    Set<Long> broken = brokenPeers();
    List<PeerLag> found = new ArrayList<>();
    for (RaftStatus.PeerStatus peer : node.status().peers()) {
      boolean needsSnapshot = peer.state() == ProgressState.SNAPSHOTTING || retention.isAbandoned(peer.matched());
      boolean follows = peer.state() == ProgressState.REPLICATING && !backlogs.has(peer.peer());
      if (follows || peer.matched() >= node.commitIndex() || broken.contains(peer.peer())) continue;
      long logBytes = needsSnapshot ? 0 : log.bytes(peer.matched() + 1, node.commitIndex() + 1);
      found.add(new PeerLag(peers.storeOf(peer.peer()), logBytes, needsSnapshot));
    }
    return found;
  }

  /** What a peer lacks that is being served from the log on disk; 0 for any other peer. */
  public long backlogBytes(RaftStatus.PeerStatus peer) {
    return backlogs.has(peer.peer()) ? log.bytes(peer.matched() + 1, node.commitIndex() + 1) : 0;
  }

  /** The number of committed entries that wait at a gate, or for room in the state machine's window. */
  public long heldBackEntries() {
    return applyFeed.heldBack();
  }

  /** The committed entries that this replica has yet to apply; 0 while the state machine keeps up. */
  public long unappliedBytes() {
    return retired || !applyFeed.isBehind() ? 0 : log.bytes(applyFeed.applied() + 1, node.commitIndex() + 1);
  }

  public Membership membership() { return node.membership(); }

  public RaftStatus status() { return node.status(); }

  /** True from the moment the node wants this snapshot until it is in place or has failed. */
  public boolean restores(SnapshotMark mark) {
    return mark.equals(restore.mark());
  }

  /** True while a snapshot is being put in place: the log on disk may then be of another state than the node. */
  public boolean restoring() {
    return restore.mark() != null;
  }

  /** True while the log takes no entries because the disk is full. */
  public boolean diskFull() {
    return logFeed.diskFull();
  }

  /** When this replica's log last told that it has what it was given; for measuring. */
  public long loggedNanos() {
    return loggedNanos;
  }

  // ---- what the node wants done

  /** Does everything that the node wants done, until it wants nothing more. */
  public void pump() {
    turns++;
    if (followerReads.takeReady(node.commitIndex(), hasWaitedAt) && leads()) node.readIndex(NOBODY);
    for (publishLease(); !retired && node.hasReady(); publishLease()) handle(node.ready());
    if (!applyFeed.idle()) applyFeed.urge(!reads.isEmpty() || restoring() ? Urgency.NOW : urgency.get());
    if (applyFeed.awaitsNextEntry() && leads()) askForNextEntry();
    if (copied != null) copied.run();
    if (turned != null) turned.run();
  }

  private void askForNextEntry() {
    Urgency wanted = !reads.isEmpty() || followerReads.anyWaitsAt(node.commitIndex()) ? Urgency.NOW : urgency.get();
    if (wanted != Urgency.NONE) provisional.nextEntryWanted(wanted);
  }

  /**
   * This replica was removed from its group, or is broken: from now on it sends nothing, writes nothing and applies nothing new. Whoever waits for a read is told.
   *
   * @param still runs on the loop once nothing from before is under way in log and engine
   */
  public void retire(Runnable still) {
    retired = true;
    publishLease();
    backlogs.clear();
    reservation.release();
    whenStill = still;
    applyFeed.stop();
    applyFeed.hurry();
    List<ReadOutcome> lastReads = node.retire();
    host.loop().execute(() -> {
      reads.add(lastReads);
      reads.failAll();
    });
    stillIfSettled();
    stirred.run();
  }

  public boolean isRetired() { return retired; }

  private void stillIfSettled() {
    if (whenStill == null || !logFeed.settled() || !applyFeed.idle() || restore.hasBegun()) return;
    Runnable told = whenStill;
    whenStill = null;
    host.loop().execute(told);
  }

  // ---- what other stores say of their peers

  /** Its store has destroyed it: no need to wait for a timeout. */
  public void peerGone(long peer) {
    stir();
    node.reportClosed(peer);
    node.reportUnreachable(peer);
    pump();
  }

  /**
   * Its store has put it out of service. It is as good as dead, and if it led, somebody else should; but it is a member until
   * it is removed.
   */
  public void peerBroken(long peer) {
    peers.reportBroken(peer);
    stir();
    keepActive();
    node.reportClosed(peer);
    node.reportUnreachable(peer);
    if (node.isLeader()) node.wake();
    else if (node.leader() == peer) node.campaign();
    pump();
  }

  /** The members that are out of service by the word of their stores, and have not been heard of since. */
  public Set<Long> brokenPeers() {
    return peers.broken(node.membership());
  }

  private void handle(Ready ready) {
    send(ready.sendNow());
    if (ready.softState().isPresent()) {
      reservation.release();
      followerReads.clear();
      if (!node.isLeader()) backlogs.clear();
      if (!node.isCampaigning()) host.wire().elections().over(this);
      listener.roleChanged(ready.softState().get());
    }
    if (ready.append().isPresent()) append(ready.append().get());
    listener.committed(ready.commitIndex());
    if (!ready.committed().isEmpty()) applyFeed.committed(ready.committed());
    if (!ready.reads().isEmpty()) {
      reads.add(ready.reads());
      reads.release(applyFeed.applied());
    }
    for (SnapshotNeed need : ready.snapshotsNeeded()) sendSnapshot(need);
    if (ready.restore().isPresent()) restore.want(ready.restore().get());
  }

  private void send(List<Envelope> envelopes) {
    for (int i = 0; i < envelopes.size(); i++) {
      Envelope envelope = envelopes.get(i);
      long store = peers.storeOf(envelope.to());
      long replicatedIndex = GroupMessage.carriesIndex(envelope.message()) ? retention.announce() : 0;
      if (store != 0) host.wire().send(identity.group(), store, envelope, replicatedIndex);
    }
  }

  private void append(LogAppend append) {
    List<LogEntry> entries = append.entries();
    for (int i = 0; i < entries.size(); i++) {
      if (entries.get(i).kind() == EntryKind.MEMBERSHIP) peers.learn((MembershipPayload) entries.get(i).payload());
    }
    logFeed.append(append);
  }

  @Override
  public void onDurable(LogOperation operation) {
    logFeed.acknowledged();
    switch (operation) {
      case LogOperation.Append append -> {
        loggedNanos = host.loop().nanoTime();
        LogFeed.Promise promise = logFeed.durable();
        if (retired) break;
        send(promise.messages());
        node.onAppended(promise.ack());
        if (!node.isLeader()) dropDurable(append);
        restore.advance();
        pump();
      }
      case LogOperation.Reset reset -> restored(restore.end());
      // One that the log had refused at first may have been all that a snapshot was waiting for.
      case LogOperation.Truncate _, LogOperation.Compact _ -> restore.advance();
      case LogOperation.Remove remove -> throw new IllegalStateException("a group does not ask for " + remove);
    }
    if (retired) stillIfSettled();
  }

  /**
   * What an append that was not overtaken by a truncation has made durable can be read from the log again. A follower
   * must take what its leader sends; a leader keeps what it holds, and refuses proposals instead. A store that catches up
   * may receive faster than it applies, in thousands of groups, each of which stays within its own limit.
   */
  private void dropDurable(LogOperation.Append append) {
    if (append.entries().isEmpty()) return;
    GroupLimits limits = host.limits();
    boolean queueIsLong = host.apply().backlogBytes() > limits.applyBytesMax() / APPLY_QUEUE_PART;
    if (!queueIsLong && held.sizeBytes() <= limits.heldBytesMax()) return;
    long last = append.entries().getLast().index();
    long durable = Math.min(last, node.status().stableIndex());
    boolean dropsAll = queueIsLong && last <= node.commitIndex();
    while (held.firstIndex() <= durable && (dropsAll || held.sizeBytes() > limits.heldBytesMax())) held.removeFirst();
  }

  private final class BacklogSource implements Backlogs.Group {
    @Override
    public CatchUpLane laneTo(long peer) {
      long store = peers.storeOf(peer);
      return store == 0 || node.misses(peer) ? null : host.wire().laneTo(store);
    }

    @Override
    public boolean isUrgent() { return node.waitsForLaggards(); }

    @Override
    public List<LogEntry> read(long first, long end) { return reader.read(first, end); }

    @Override
    public void loaded() {
      node.onEntriesLoaded();
      pump();
    }
  }

  private void settle() {
    reads.release(applyFeed.applied());
    restore.advance();
    pump();
  }

  private void quiesceWhenIdle(long nowNanos) {
    if (!node.isQuiesced() && !mayBecomeIdle(nowNanos)) return;
    if (liveness.checkPeers()) node.quiesce();
    else node.wake();
    if (node.isQuiesced() && liveness.endsReturn()) peerReturned.run();
  }

  /** A lease that rests on the stores lasts through idleness. Any other lease ends with it, and the next read would need a round trip. */
  private boolean mayBecomeIdle(long nowNanos) {
    if (host.limits().quiesceAfterMillis() == 0 || nowNanos - activeUntilNanos < 0) return false;
    return nowNanos - usedNanos > idleNanosMax() || node.storeLease().holds(nowNanos);
  }

  private long idleNanosMax() { return host.limits().quiesceAfterMillis() * NANOS_PER_MILLI; }

  // ---- snapshots

  private void sendSnapshot(SnapshotNeed need) {
    long store = peers.storeOf(need.peer());
    if (store == 0) host.loop().execute(() -> snapshotSent(need.peer(), false));
    else snapshots.send(this, need, store);
  }

  /** The state is as it was, or this replica has retired meanwhile. */
  void notRestored(SnapshotMark mark) {
    if (retired) {
      stillIfSettled();
      return;
    }
    node.onSnapshotFailed(mark);
    pump();
  }

  private void restored(SnapshotMark mark) {
    if (retired) {
      stillIfSettled();
      return;
    }
    awaitsSnapshot = false;
    held.clear();
    retention.restored(mark.last().index());
    applyFeed.restart(mark.last().index());
    peers.reread();
    listener.restored(mark);
    node.onSnapshotRestored(mark);
    reads.release(applyFeed.applied());
    pump();
  }
}
