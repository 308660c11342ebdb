package io.vertikv.store.group;

import io.vertikv.raft.message.SnapshotMark;

/**
 * The snapshot that a group's node wants. It is put in place when the log is settled and nothing is being applied: first
 * the state in the engine, durably, then the log is reset. A crash between the two leaves an engine that is ahead of its
 * log, which {@link LogAdoption} mends at the next start. On the group's loop.
 */
final class PendingRestore {
  private final RaftGroup group;
  private final SnapshotPort snapshots;
  private final LogFeed logFeed;
  private final ApplyFeed applyFeed;
  private SnapshotMark mark;
  private boolean begun;

  PendingRestore(RaftGroup group, SnapshotPort snapshots, LogFeed logFeed, ApplyFeed applyFeed) {
    this.group = group;
    this.snapshots = snapshots;
    this.logFeed = logFeed;
    this.applyFeed = applyFeed;
  }

  /** Null: none is wanted. */
  SnapshotMark mark() { return mark; }

  boolean hasBegun() { return begun; }

  void want(SnapshotMark wanted) {
    mark = wanted;
    begun = false;
    advance();
  }

  /** The log or the state machine has finished something. */
  void advance() {
    if (mark == null || begun || group.isRetired() || !logFeed.settled() || !applyFeed.idle()) return;
    begun = true;
    snapshots.restore(group, mark, this::stateRestored);
  }

  private void stateRestored(boolean inPlace) {
    if (inPlace && !group.isRetired()) logFeed.reset(mark);
    else group.notRestored(end());
  }

  /** Returns the one that was wanted. */
  SnapshotMark end() {
    SnapshotMark ended = mark;
    mark = null;
    begun = false;
    return ended;
  }
}
