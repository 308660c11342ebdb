package io.vertikv.txn.region.replica;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.message.SnapshotMark;
import io.vertikv.raft.ready.SoftState;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.group.Postponement;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.txn.region.apply.RegionMachine;
import java.util.List;
import java.util.function.Supplier;

/**
 * A region's machine as its group knows it, for as long as the replica is whole. The engine batch has what other regions apply as
 * well: of a task that breaks nothing stays in it, and from then on entries only pass by.
 */
final class GuardedMachine implements RegionMachine {
  private final RegionMachine machine;
  private final ReplicaGuard guard;
  private RaftGroup group;

  GuardedMachine(RegionMachine machine, ReplicaGuard guard) {
    this.machine = machine;
    this.guard = guard;
  }

  void bind(RaftGroup raft) { group = raft; }

  @Override
  public void roleChanged(SoftState state) { machine.roleChanged(state); }

  @Override
  public void committed(long index) { machine.committed(index); }

  @Override
  public void apply(List<LogEntry> entries) { machine.apply(entries); }

  @Override
  public void restored(SnapshotMark snapshot) { machine.restored(snapshot); }

  @Override
  public void apply(List<LogEntry> entries, EngineBatch batch) {
    guarded(batch, () -> {
      machine.apply(entries, batch);
      return null;
    });
  }

  @Override
  public Postponement applyOrPostpone(List<LogEntry> entries, EngineBatch batch) {
    return guarded(batch, () -> machine.applyOrPostpone(entries, batch));
  }

  private Postponement guarded(EngineBatch batch, Supplier<Postponement> apply) {
    if (guard.isBroken()) return Postponement.PASSED_OVER;
    int sizeBytes = batch.sizeBytes();
    int count = batch.count();
    try {
      return apply.get();
    } catch (RuntimeException evidence) {
      batch.cutBack(sizeBytes, count);
      guard.broke(evidence);
      return Postponement.PASSED_OVER;
    }
  }

  @Override
  public void applied(List<LogEntry> entries) {
    if (guard.isBroken() && !entries.isEmpty()) group.passedOver(entries.getLast().index());
    else guard.run(() -> machine.applied(entries));
  }
}
