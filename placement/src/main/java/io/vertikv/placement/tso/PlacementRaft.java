package io.vertikv.placement.tso;

import io.vertikv.raft.log.Payload;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.store.group.GroupRead;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;

/** The oracle's replica in its Raft group; on the group's loop, except where {@link PlacementReplica} says otherwise. */
public final class PlacementRaft implements PlacementReplica {
  private final RaftGroup group;
  private final Loop loop;
  /** For other threads, as of the group's last turn. */
  private volatile long leaderStore;

  public PlacementRaft(RaftGroup group, Loop loop) {
    this.group = group;
    this.loop = loop;
    group.onTurn(this::publishLeader);
    // Regions on other stores keep the timestamps, ids and decisions of this group, so a power cut must not take them back. Its entries are few.
    group.syncCommands();
  }

  @Override
  public boolean leaseValid() { return group.leaseHolds(loop.nanoTime()); }

  @Override
  public long leaderStore() {
    if (loop.inLoop()) publishLeader();
    return leaderStore;
  }

  /** A replica that was removed hears of no other leader any more. */
  private void publishLeader() {
    long known = group.isRetired() ? 0 : group.leaderStore();
    if (known != leaderStore) leaderStore = known;
  }

  /** See {@link RaftGroup#retire}. */
  public void retire(Runnable still) {
    group.retire(still);
    publishLeader();
  }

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
