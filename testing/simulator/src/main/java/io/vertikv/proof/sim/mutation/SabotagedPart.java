package io.vertikv.proof.sim.mutation;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.region.JointPart;
import io.vertikv.txn.region.JointRegion;
import io.vertikv.txn.region.RegionLogEntry;

/** A part of a replicated joint commit, with the mutations of that protocol. Any other mutation leaves the part as it is. */
public final class SabotagedPart implements JointPart {
  private final JointPart part;
  private final Mutation mutation;
  private final JointRegion region;
  private final MutatedReplica replica;
  private final boolean isPrimary;

  public SabotagedPart(JointPart part, Mutation mutation, JointRegion region, MutatedReplica replica) {
    this.part = part;
    this.mutation = mutation;
    this.region = region;
    this.replica = replica;
    this.isPrimary = part.prepared().isPrimary();
  }

  /** Returns a part that is in doubt as a confirmed one, and any other entry as it is. */
  public static LogEntry withoutDoubt(LogEntry entry) {
    if (!(RegionLogEntry.of(entry) instanceof RegionLogEntry.Part)) return entry;
    byte[] confirmed = RegionLogEntry.bytesOf(entry).array().clone();
    confirmed[0] = RegionLogEntry.JOINT_PART;
    return new LogEntry(entry.index(), entry.term(), entry.kind(), new EntryBytes(Bytes.of(confirmed)));
  }

  public boolean wraps(JointPart other) { return part == other; }

  /** The region has proposed the part. */
  public void proposed() {
    if (mutation == Mutation.JOINT_COMMIT_ANSWERED_EARLY) part.logged();
    if (mutation == Mutation.OTHER_ENTRIES_FOLLOW_PARTS) replica.group().releaseLog();
  }

  @Override
  public byte[] recordKey() { return part.recordKey(); }

  @Override
  public TransactionRecord prepared() { return part.prepared(); }

  @Override
  public void logged() {
    if (mutation != Mutation.JOINT_COMMIT_ANSWERED_EARLY) part.logged();
    if (mutation == Mutation.PARTS_CONFIRMED_ALONE) replica.loop().execute(() -> region.confirm(this));
  }

  @Override
  public void giveUp() { part.giveUp(); }

  @Override
  public void closed() { part.closed(); }

  @Override
  public boolean mayForget() {
    Mutation early = isPrimary ? Mutation.PRIMARY_PARTS_FORGOTTEN_EARLY : Mutation.OTHER_PARTS_FORGOTTEN_EARLY;
    return mutation == early || part.mayForget();
  }

  @Override
  public void forgotten() { part.forgotten(); }

  @Override
  public void hurry() { part.hurry(); }

  @Override
  public boolean isHurried() { return part.isHurried(); }
}
