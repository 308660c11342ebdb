package io.vertikv.raft;

import io.vertikv.raft.log.LogMark;
import io.vertikv.raft.log.Payload;
import io.vertikv.raft.log.RaftLog;
import io.vertikv.raft.membership.MembershipChange;
import io.vertikv.raft.message.AppendAccepted;
import io.vertikv.raft.message.AppendRejected;
import io.vertikv.raft.message.AppendRequest;
import io.vertikv.raft.message.Heartbeat;
import io.vertikv.raft.message.HeartbeatReply;
import io.vertikv.raft.message.InstallSnapshot;
import io.vertikv.raft.message.Quiesce;
import io.vertikv.raft.message.ReadIndexReply;
import io.vertikv.raft.message.SnapshotMark;
import io.vertikv.raft.message.TimeoutNow;
import io.vertikv.raft.message.WakeUp;
import io.vertikv.raft.progress.Progress;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.raft.ready.ReadContext;
import io.vertikv.raft.ready.RoleName;

/**
 * Takes the leader's log (paper §5.3) and campaigns when it hears of none. A learner is a follower that does not, except
 * while it does not know that the membership which made it one is committed.
 */
final class Follower implements Role {
  /** How often a silent leader is asked within the election timeout that it has for an answer. */
  private static final int QUESTIONS_MAX = 4;

  private final Replica replica;
  private final Transitions transitions;
  private final FollowerReads reads;
  /** The leader has said that it sends no heartbeats, and has sent no entry or heartbeat since. */
  private boolean quiesced;
  /** The host has reported the loss of a leader that was idle or had a preferred successor, and the timer is set to this replica's place among the successors. */
  private boolean succeeds;

  Follower(Replica replica, Transitions transitions) {
    this.replica = replica;
    this.transitions = transitions;
    reads = new FollowerReads(replica);
  }

  @Override
  public RoleName name() { return replica.isVoter() ? RoleName.FOLLOWER : RoleName.LEARNER; }

  @Override
  public void onTick(long patienceNanos) {
    if (isQuiesced()) return;
    reads.onTick(patienceNanos);
    replica.timer.advance(patienceNanos);
    if (replica.timer.isExpired()) {
      expectHeartbeats();
      replica.promise.endEpochIfLapsed();
      if (replica.promise.isOpen()) askSilentLeader(patienceNanos);
      else if (!replica.isElectable()) loseLeader();
    }
    if (replica.timer.isExpired() || replica.isOnlyVoter()) tryCampaign();
  }

  /**
   * The leader's store lives, so the leader may be idle, and its notice lost. If it does not answer either, it is gone or its messages do not
   * arrive, and only the end of the epoch allows an election.
   */
  private void askSilentLeader(long patienceNanos) {
    long timeoutNanos = replica.config.electionTimeoutNanos();
    long overdueNanos = replica.timer.overdueNanos();
    long pauseNanos = timeoutNanos / QUESTIONS_MAX;
    if (overdueNanos >= timeoutNanos) {
      replica.promise.endEpoch();
      replica.timer.reset();
      replica.timer.hurry(replica.promise.nanosLeft());
    } else if (Math.floorDiv(overdueNanos, pauseNanos) != Math.floorDiv(overdueNanos - patienceNanos, pauseNanos)) {
      replica.outbox.send(replica.promise.leader(), new WakeUp(replica.self, replica.ballot.term()));
    }
  }

  /**
   * This replica cannot start an election, but the requests that wait for its leader should fail and be sent elsewhere. The leader may
   * just be idle, and not know that this replica was restarted meanwhile.
   */
  private void loseLeader() {
    replica.leader(0);
    replica.timer.reset();
    reads.failAll();
    replica.ask(replica.membership().voters(), new WakeUp(replica.self, replica.ballot.term()));
  }

  /** Idle followers lose their leader at the same moment, and their logs are equal, so they know which of them campaigns first. */
  @Override
  public void campaign() {
    if (succeeds) return;
    boolean wasIdle = quiesced;
    wake();
    if ((wasIdle || replica.keepsPromise()) && !replica.isOnlyVoter()) {
      succeeds = wasIdle || replica.timer.turn() != ElectionTurn.ANY;
      if (succeeds) replica.timer.succeed(replica.promise.nanosLeft(), replica.isHeir());
      else replica.timer.hurry(replica.promise.nanosLeft());
      return;
    }
    replica.timer.expire();
    tryCampaign();
  }

  /** A sole voter can have promised nothing that matters: whoever led needed its vote for everything. */
  private void tryCampaign() {
    if (replica.isElectable() && (!replica.keepsPromise() || replica.isOnlyVoter())) transitions.becomePreCandidate();
  }

  @Override
  public ProposeOutcome propose(Payload payload) { return new ProposeOutcome.NotLeader(replica.leader()); }

  @Override
  public ProposeOutcome proposeMembership(MembershipChange change) {
    return new ProposeOutcome.NotLeader(replica.leader());
  }

  @Override
  public void readIndex(ReadContext context) {
    // The timer runs while the read waits, in case the leader does not answer.
    if (isQuiesced()) replica.timer.reset();
    reads.add(context);
  }

  @Override
  public void retire() { reads.failAll(); }

  @Override
  public boolean isQuiesced() { return quiesced && reads.isEmpty(); }

  /** The leader may stay idle, so it is told: otherwise our patience would end, and with it a leadership that is well. */
  @Override
  public void wake() {
    if (!quiesced) return;
    rise();
    replica.outbox.send(replica.leader(), new WakeUp(replica.self, replica.ballot.term()));
  }

  private void rise() {
    if (quiesced) replica.timer.reset();
    expectHeartbeats();
  }

  private void expectHeartbeats() {
    quiesced = false;
    succeeds = false;
  }

  @Override
  public void onReleased() { rise(); }

  @Override
  public void flush() { reads.flush(); }

  @Override
  public boolean wantsFlush() { return reads.wantsFlush(); }

  @Override
  public void on(AppendRequest request) {
    expectHeartbeats();
    RaftLog log = replica.log;
    // While a snapshot is being put in place there is no log to append to.
    if (replica.restoring() != null) return;
    if (request.previous().index() < log.commitIndex()) {
      accepted(log.commitIndex(), request.sentNanos());
    } else if (log.matches(request.previous())) {
      long matched = replica.accept(request.previous(), request.entries());
      replica.commitTo(Math.min(request.commit(), matched));
      accepted(matched, request.sentNanos());
    } else {
      reject(request);
    }
  }

  /** Says yes when the entries are durable, which they may already be. */
  private void accepted(long matched, long sentNanos) {
    AppendAccepted reply = new AppendAccepted(replica.self, replica.ballot.term(), matched, sentNanos,
        replica.promise.epoch());
    if (matched <= replica.log.stableIndex()) replica.outbox.send(replica.leader(), reply);
    else replica.outbox.sendAfterSync(replica.leader(), reply);
  }

  /** The hint skips whole terms that cannot match, so that finding the common prefix takes a message a term at most. */
  private void reject(AppendRequest request) {
    LogMark asked = request.previous();
    LogMark hint = replica.log.lastNotAfter(asked.index(), asked.term());
    AppendRejected reply = new AppendRejected(replica.self, replica.ballot.term(), asked.index(), hint,
        request.sentNanos());
    replica.outbox.send(replica.leader(), reply);
  }

  @Override
  public void on(Heartbeat heartbeat) {
    expectHeartbeats();
    if (replica.restoring() == null) replica.commitTo(heartbeat.commit());
    HeartbeatReply reply = new HeartbeatReply(replica.self, replica.ballot.term(), heartbeat.readRound(),
        heartbeat.sentNanos(), replica.promise.epoch());
    replica.outbox.send(heartbeat.from(), reply);
  }

  @Override
  public void on(InstallSnapshot install) {
    expectHeartbeats();
    SnapshotMark snapshot = install.snapshot();
    RaftLog log = replica.log;
    if (replica.restoring() != null) return;
    if (snapshot.last().index() <= log.commitIndex()) {
      accepted(log.commitIndex(), Progress.NEVER);
    } else if (log.matches(snapshot.last())) {
      replica.commitTo(snapshot.last().index());
      accepted(log.commitIndex(), Progress.NEVER);
    } else {
      replica.restoring(snapshot);
      replica.outbox.restore(snapshot);
    }
  }

  @Override
  public void on(TimeoutNow request) {
    rise();
    // Anything else than the log that the leader saw is a late copy from a transfer that was given up.
    if (replica.isElectable() && replica.log.lastIndex() == request.lastIndex()) transitions.becomeCandidate(true);
  }

  @Override
  public void on(ReadIndexReply reply) {
    succeeds = false;
    reads.on(reply);
  }

  @Override
  public void on(Quiesce quiesce) {
    RaftLog log = replica.log;
    boolean same = replica.restoring() == null && log.lastMark().equals(quiesce.last())
        && log.stableIndex() == log.lastIndex();
    if (same) replica.commitTo(quiesce.last().index());
    else replica.outbox.send(quiesce.from(), new WakeUp(replica.self, replica.ballot.term()));
    succeeds = false;
    quiesced = same;
  }
}
