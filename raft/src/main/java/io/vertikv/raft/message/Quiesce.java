package io.vertikv.raft.message;

import io.vertikv.raft.log.LogMark;

/** Nothing is under way, and no heartbeats follow. A follower whose log ends here too becomes idle; all of that log is committed. */
public record Quiesce(long from, long term, LogMark last) implements RaftMessage {
  @Override
  public boolean isFromLeader() { return true; }
}
