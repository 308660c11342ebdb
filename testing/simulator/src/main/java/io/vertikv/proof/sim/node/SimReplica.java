package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.Probe;
import io.vertikv.proof.sim.ledger.BatchTimestamps;
import io.vertikv.proof.sim.mutation.MutatedReplica;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.mutation.Sabotage;
import io.vertikv.proof.sim.mutation.SabotagedPart;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.log.Payload;
import io.vertikv.raft.message.SnapshotMark;
import io.vertikv.raft.ready.RoleName;
import io.vertikv.raft.ready.SoftState;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.group.Postponement;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.raftlog.GroupLog;
import io.vertikv.txn.region.RegionLogEntry;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.apply.RegionMachine;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A replica of a region on one incarnation of a store. Stands between its group and its executor: notes what passes, and passes
 * it on as the mutation wants it.
 */
public final class SimReplica implements RegionMachine, MutatedReplica {
  private final NavigableMap<byte[], byte[]> scannedRows = new TreeMap<>(Arrays::compareUnsigned);
  private final SimStore store;
  private final RegionExecutor executor;
  private final long region;
  private final BatchTimestamps timestamps;
  private final ReplicaProbes probes = new ReplicaProbes(this);
  private final Map<Bytes, Integer> written = new TreeMap<>();
  /** The last part of a joint commit that it was given; null: none. */
  SabotagedPart lastPart;
  private RegionHost.Hosted hosted;
  private long appliedIndex;
  /** The entries up to here were noted before one of them was postponed, and come a second time. */
  private long notedIndex;
  private boolean leaseSeen;

  SimReplica(SimStore store, RegionExecutor executor) {
    this.store = store;
    this.executor = executor;
    region = executor.region().id();
    appliedIndex = executor.applied().appliedIndex();
    timestamps = new BatchTimestamps(store.cluster().timestamps(), !store.cluster().isSingle());
  }

  /** The operation as the executor gets it. */
  RegionOperation watched(RegionOperation operation, Mutation mutation) {
    return timestamps.watch(operation, mutation.operation(operation, this));
  }

  /** Before its group starts. */
  void opened(RegionHost.Hosted replica) {
    hosted = replica;
  }

  public long region() { return region; }

  public SimStore store() { return store; }

  @Override
  public Loop loop() { return hosted.loop(); }

  RegionHost.Hosted hosted() { return hosted; }

  @Override
  public RaftGroup group() { return hosted.group(); }

  ReplicaProbes probes() { return probes; }

  public RegionExecutor executor() { return executor; }

  public GroupLog log() { return store.log().group(region); }

  /** True for one that waits for its first snapshot. */
  public boolean isEmpty() { return group().isEmpty(); }

  // ---- for HastyOperation

  /** Now and then. */
  void look() {
    executor().forgetOldRequests();
    leaseSeen = group().leads() && group().leaseValid();
  }

  @Override
  public boolean leaseSeen() {
    return leaseSeen;
  }

  @Override
  public void beingWritten(byte[] key, int more) {
    written.merge(Bytes.of(key), more, Integer::sum);
  }

  @Override
  public NavigableMap<byte[], byte[]> scannedRows() { return scannedRows; }

  @Override
  public Map<Bytes, Long> copiedVersions() { return store.replicas().copiedVersions; }

  @Override
  public boolean isBeingWritten(byte[] key) { return written.getOrDefault(Bytes.of(key), 0) > 0; }

  // ---- on the loop

  @Override
  public void roleChanged(SoftState state) {
    store.touch(region);
    store.trace("is " + state.role() + " under", state.leader(), state.term());
    if (state.role() == RoleName.LEADER) probes.isElected();
    Mutation mutation = store.mutation();
    if (mutation == Mutation.PENDING_LAYER_KEPT && executor.serving()) return;
    executor.roleChanged(state);
    if (mutation != Mutation.SERVES_BEFORE_OPENING_ENTRY || state.role() != RoleName.LEADER || appliedIndex == 0)
      return;
    executor.applied(List.of(new LogEntry(appliedIndex, state.term(), EntryKind.NO_OP, Payload.NONE)));
  }

  /** A merge may close the replica before the checks of this step look at it. */
  @Override
  public void committed(long index) {
    store.touch(region);
    if (hosted != null && store.keepsLedger()) store.ledger().of(region).look(store.id(), group());
    executor.committed(index);
  }

  @Override
  public void apply(List<LogEntry> entries) { executor.apply(entries); }

  @Override
  public void restored(SnapshotMark snapshot) {
    store.touch(region);
    store.trace("is at snapshot", snapshot.last().index(), region);
    appliedIndex = snapshot.last().index();
    executor.restored(snapshot);
    probes.hasRestored(snapshot.membership());
  }

  // ---- on the apply lane

  @Override
  public void apply(List<LogEntry> entries, EngineBatch batch) {
    throw new IllegalStateException("the apply lane lets a region postpone its entries");
  }

  @Override
  public Postponement applyOrPostpone(List<LogEntry> given, EngineBatch batch) {
    store.touch(region);
    List<LogEntry> entries = store.mutation() == Mutation.PARTS_IN_DOUBT_CONFIRMED
        ? given.stream().map(SabotagedPart::withoutDoubt).toList()
        : given;
    for (LogEntry entry : entries) {
      if (entry.index() <= notedIndex) continue;
      note(RegionLogEntry.of(entry));
      if (store.keepsLedger()) store.ledger().applied(region, store.id(), entry, store.trueTime().hasFallen());
    }
    Postponement postponement = null;
    if (store.mutation() == Mutation.SPLIT_WITHOUT_REQUESTS) applyWithoutRequests(entries, batch);
    else postponement = executor.applyOrPostpone(entries, batch);
    if (postponement != null) {
      notedIndex = Math.max(notedIndex, entries.getLast().index());
      store.trace(Probe.LONG_DESCRIPTION.label(), region, 0);
    }
    if (store.mutation() == Mutation.WRITE_BEHIND_LOSES_NEWEST_ROW) Sabotage.keepFirstRowOfEachKey(batch);
    // The other half of the same batch follows as a write of its own.
    if (store.mutation() == Mutation.APPLIED_INDEX_WRITTEN_LATER)
      store.engine().write(Sabotage.withoutRegionRecords(batch));
    return postponement;
  }

  private void note(RegionLogEntry applied) {
    if (applied instanceof RegionLogEntry.Check) store.acts(SimFeature.CONSISTENCY_CHECKS);
    if (applied instanceof RegionLogEntry.CopyingWrite) store.trace("copies values from a record in region", region, 0);
    if (applied instanceof RegionLogEntry.Part part && part.isInDoubt())
      store.trace("applies a part in doubt in region", region, 0);
  }

  /** Others get nothing of what this region remembers. */
  private void applyWithoutRequests(List<LogEntry> entries, EngineBatch batch) {
    EngineBatch all = new EngineBatch();
    executor.apply(entries, all);
    Sabotage.copyWithoutRequestsOfOthers(region, all, batch);
  }

  @Override
  public void applied(List<LogEntry> entries) {
    store.touch(region);
    if (!entries.isEmpty()) appliedIndex = entries.getLast().index();
    boolean hides = store.mutation() == Mutation.PRELOADED_ROWS_NOT_UPDATED && !executor.serving();
    executor.applied(hides ? entries.stream().map(SimReplica::withoutRows).toList() : entries);
  }

  private static LogEntry withoutRows(LogEntry entry) {
    return RegionLogEntry.of(entry).isBatch()
        ? new LogEntry(entry.index(), entry.term(), EntryKind.NO_OP, Payload.NONE)
        : entry;
  }
}
