package io.vertikv.placement.tso;

import io.vertikv.raft.log.Payload;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.store.group.GroupRead;
import io.vertikv.store.group.RaftGroup;

/** The oracle's replica in its Raft group; on the group's loop. */
public record PlacementRaft(RaftGroup group) implements PlacementReplica {
  @Override
  public boolean leaseValid() { return group.leaseValid(); }

  /** A replica that was removed hears of no other leader any more. */
  @Override
  public long leaderStore() { return group.isRetired() ? 0 : group.leaderStore(); }

  @Override
  public ProposeOutcome propose(Payload payload) {
    ProposeOutcome outcome = group.propose(payload);
    group.pump();
    return outcome;
  }

  @Override
  public void applied(long index) { group.applied(index); }

  @Override
  public void confirm(Runnable confirmed) {
    group.read(new Confirmation(confirmed));
    group.pump();
  }

  @Override
  public void tick() { group.tick(); }

  @Override
  public boolean wantsTicks() { return group.wantsTicks(); }

  /** Either way whoever waits looks again. */
  private record Confirmation(Runnable done) implements GroupRead {
    @Override
    public void readable() { done.run(); }

    @Override
    public void failed() { done.run(); }
  }
}
