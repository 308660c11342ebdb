package io.vertikv.store.group;

import io.vertikv.raft.log.AppendAck;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.HardState;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.message.Envelope;
import io.vertikv.raft.message.SnapshotMark;
import io.vertikv.raft.ready.LogAppend;
import io.vertikv.store.group.entry.EntryCodec;
import io.vertikv.store.raftlog.JointAppend;
import io.vertikv.store.raftlog.LogOperation;
import io.vertikv.store.raftlog.StoredEntry;
import io.vertikv.store.raftlog.StoredMark;
import io.vertikv.store.raftlog.StoredState;
import io.vertikv.store.raftlog.writer.AckTarget;
import io.vertikv.store.raftlog.writer.LogAdmission;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Passes a group's operations to the store's log, in order, and remembers what has to happen when each is durable. What
 * the log does not take now is offered again when the log has room, and at every tick; {@link RefusedEntries} bounds it.
 */
final class LogFeed {
  /** What waits for an append to be durable. */
  record Promise(AppendAck ack, List<Envelope> messages) {}

  private final long group;
  private final GroupHost host;
  private final HostedLog log;
  private final HeldEntries held;
  private final AckTarget target;
  private final ArrayDeque<Promise> promises = new ArrayDeque<>();
  private final ArrayDeque<LogOperation> refused = new ArrayDeque<>();
  /** As of the newest append, durable or not. */
  private StoredState state;
  private boolean syncsCommands;
  private boolean diskFull;
  private boolean awaitsRoom;
  /** Of the entry at {@link #jointIndex}; null: that was appended. */
  private JointAppend joint;
  private long jointIndex;
  /** Operations that the log has accepted and not yet acknowledged. */
  private int unacknowledged;

  LogFeed(long group, GroupHost host, HostedLog log, HeldEntries held, StoredState state, AckTarget target) {
    this.group = group;
    this.host = host;
    this.log = log;
    this.held = held;
    this.state = state;
    this.target = target;
  }

  void syncCommands() { syncsCommands = true; }

  boolean diskFull() { return diskFull; }

  /** Everything that was handed out is durable. */
  boolean settled() {
    return unacknowledged == 0 && refused.isEmpty();
  }

  /** The oldest operation, of any kind, is durable. */
  void acknowledged() { unacknowledged--; }

  void append(LogAppend append) {
    if (append.truncateFrom() > 0) {
      held.truncate(append.truncateFrom());
      if (append.entries().isEmpty()) enqueue(new LogOperation.Truncate(group, append.truncateFrom()));
    }
    List<StoredEntry> entries = new ArrayList<>(append.entries().size());
    HardState hard = append.hardState();
    // Elections rest on terms, votes, memberships and each term's first entry. A peer that forgot them could help to elect a second leader of a
    // term, or a leader that lacks a synced commit. So a sync mode may risk only commands.
    boolean forcesSync = hard.term() != state.term() || hard.vote() != state.vote();
    for (LogEntry entry : append.entries()) {
      held.add(entry);
      entries.add(EntryCodec.stored(entry));
      forcesSync |= syncsCommands || entry.kind() != EntryKind.COMMAND;
    }
    state = new StoredState(hard.term(), hard.vote(), hard.commit());
    promises.add(new Promise(append.ack(), append.sendAfterSync()));
    boolean joins = joint != null && !entries.isEmpty() && entries.getLast().index() >= jointIndex;
    enqueue(
        new LogOperation.Append(group, Optional.of(state), entries, joins ? joint : null, log.cachesNext(),
            forcesSync));
    if (joins) joint = null;
  }

  /** The next append will have this entry. */
  void join(long index, JointAppend append) {
    joint = append;
    jointIndex = index;
  }

  boolean hasJoint() { return joint != null; }

  /** The oldest append is durable. */
  Promise durable() { return promises.poll(); }

  /**
   * The log may forget entries up to this one, which are applied: all that is refused comes after them. So it goes first. On a full disk the log takes
   * no entries until it has forgotten others.
   */
  void compact(long index) {
    if (refused.peek() instanceof LogOperation.Compact) refused.poll();
    refused.addFirst(new LogOperation.Compact(group, index));
    retry();
  }

  void reset(SnapshotMark mark) {
    StoredState kept = new StoredState(state.term(), state.vote(), Math.max(state.commit(), mark.last().index()));
    StoredMark at = new StoredMark(mark.last().index(), mark.last().term());
    enqueue(new LogOperation.Reset(group, kept, at));
  }

  void retry() {
    while (!refused.isEmpty()) {
      LogAdmission admission = host.log().append(refused.peek(), host.loop(), target);
      diskFull = admission == LogAdmission.DISK_FULL;
      if (admission == LogAdmission.BUSY) awaitRoom();
      if (admission != LogAdmission.ACCEPTED) return;
      unacknowledged++;
      host.wire().refused().remove(refused.poll().payloadBytes());
    }
  }

  private void awaitRoom() {
    if (awaitsRoom) return;
    awaitsRoom = true;
    host.log().whenRoom(host.loop(), () -> {
      awaitsRoom = false;
      retry();
    });
  }

  private void enqueue(LogOperation operation) {
    refused.add(operation);
    host.wire().refused().add(operation.payloadBytes());
    retry();
  }
}
