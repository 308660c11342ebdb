package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.RegionKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * How far a region's replica has come, written in the same engine batch as the data, so that a restart goes on from exactly
 * there.
 *
 * <pre>
 * version u8 = 1 | applied index u64 | term u64 | last commit_ts u64 | clock ms u64
 *     | history floor u64 | counters varint, value i64*
 * version 2, once the regions have agreed on anything: the same, and {@link SharedSettings} behind the floor
 * version 3, while there are leases or logged changes, or after {@link LostChanges}: as 2, and behind the settings {@link RetentionLeases} | floor of changes u64 | last change u64
 * version 4, while raw keys have a longer history than others: as 3, and behind the last change: history floor of raw keys u64
 * version 5, while unique ids are above the last commit_ts: as 4, and behind that floor: last unique id u64
 * version 6, once there is a safe point: safe point u64 | the rest in one of the versions 1 to 5
 * version 7, once the record of leases concerns the region: generation u64 | floor of versions u64 | the rest in one of the versions 3 to 6
 * version 8, while joint commits are remembered: count varint, {@link JointRecord}* | the rest in one of the versions 1 to 7
 * </pre>
 */
public final class AppliedState {
  private static final int VERSION = 1;
  private static final int SETTLED = 2;
  private static final int LEASED = 3;
  private static final int RAW_HISTORY = 4;
  private static final int UNIQUE_IDS = 5;
  private static final int SAFE_POINT = 6;
  private static final int LEASE_RECORD = 7;
  private static final int JOINT_RECORDS = 8;

  public long index;
  public long term;
  public long commitTs;
  public long clockMillis;
  /** Counts only while it is above {@link #commitTs}: a new leader's ids begin above both. */
  public long lastUniqueId;
  /** See {@link io.vertikv.txn.LeaderDuties#safePoint}. */
  public long safePoint;
  /** Readers at or after this timestamp find every version that they need. */
  public long historyFloor;
  /** The same for readers of raw keys; never above {@link #historyFloor}. */
  public long rawHistoryFloor;
  /** The floor for readers who ignore deleted ranges and new settings; never above {@link #historyFloor}. */
  public long versionsFloor;
  /** The replica has collected by the cluster's record, so the region's own {@link #leases} do not imply {@link #versionsFloor}. */
  public boolean storesVersionsFloor;
  public SharedSettings settings = SharedSettings.NONE;
  /** The region's own leases, from below cluster version 25. The first entry that names a generation of the record ends them. */
  public RetentionLeases leases = RetentionLeases.NONE;
  /** The greatest generation of the cluster's leases that an entry has named; see {@link io.vertikv.txn.lease.KnownLeases}. */
  public long leaseGeneration;
  /** The log of changes has all that was committed behind this timestamp, and nothing else. */
  public long changesFloor;
  /** The greatest timestamp in that log; 0: it is empty. */
  public long lastChangeTs;
  public long[] counters = new long[0];
  /** Of the present term, in the order of their entries. A region has none when it splits or freezes. */
  public final List<JointRecord> jointRecords = new ArrayList<>(0);

  void count(int counter, long delta) {
    if (counter >= counters.length) counters = Arrays.copyOf(counters, counter + 8);
    counters[counter] += delta;
  }

  /** The history of all keys is whole only from this timestamp on. */
  void raiseFloors(long ts) {
    historyFloor = Math.max(historyFloor, ts);
    rawHistoryFloor = Math.max(rawHistoryFloor, ts);
    versionsFloor = Math.max(versionsFloor, ts);
  }

  /** For a region that takes over the keys of another one. */
  void raiseFloors(AppliedState other) {
    rawHistoryFloor = Math.max(rawHistoryFloor, other.rawHistoryFloor);
    historyFloor = Math.max(historyFloor, other.historyFloor);
    versionsFloor = Math.max(versionsFloor, other.versionsFloor);
    storesVersionsFloor |= other.storesVersionsFloor;
  }

  /** How a region begins that split off this one: see {@code SplitEffects}. */
  public AppliedState ofChild() {
    AppliedState child = new AppliedState();
    child.index = index;
    child.commitTs = commitTs;
    child.clockMillis = clockMillis;
    child.lastUniqueId = lastUniqueId;
    child.safePoint = safePoint;
    child.raiseFloors(this);
    child.settings = settings;
    child.leases = leases;
    child.leaseGeneration = leaseGeneration;
    child.changesFloor = changesFloor;
    return child;
  }

  public byte[] encode() {
    ByteWriter out = new ByteWriter(64 + 8 * counters.length);
    writeTo(out);
    return out.toByteArray();
  }

  void writeTo(ByteWriter out) {
    if (!jointRecords.isEmpty()) out.u8(JOINT_RECORDS).varint(jointRecords.size());
    for (JointRecord record : jointRecords) record.writeTo(out);
    boolean ofRecord = leaseGeneration != 0 || storesVersionsFloor;
    if (ofRecord) out.u8(LEASE_RECORD).u64(leaseGeneration).u64(versionsFloor);
    if (safePoint != 0) out.u8(SAFE_POINT).u64(safePoint);
    boolean ids = lastUniqueId > commitTs;
    boolean raw = ids || rawHistoryFloor < historyFloor;
    boolean leased = ofRecord || raw || !leases.isEmpty() || changesFloor < lastChangeTs || changesFloor > commitTs;
    boolean settled = leased || settings.number() != 0;
    out.u8(ids ? UNIQUE_IDS : raw ? RAW_HISTORY : leased ? LEASED : settled ? SETTLED : VERSION).u64(index).u64(term)
        .u64(commitTs).u64(clockMillis).u64(historyFloor);
    if (settled) settings.writeTo(out);
    if (leased) {
      leases.writeTo(out);
      out.u64(changesFloor).u64(lastChangeTs);
    }
    if (raw) out.u64(rawHistoryFloor);
    if (ids) out.u64(lastUniqueId);
    out.varint(counters.length);
    for (long counter : counters) out.u64(counter);
  }

  /** Null: a replica that has applied nothing. */
  static AppliedState decode(byte[] bytes) {
    AppliedState state = new AppliedState();
    if (bytes == null) return state;
    ByteReader in = new ByteReader(bytes);
    int version = in.u8();
    if (version == JOINT_RECORDS) {
      state.jointRecords.addAll(in.list(in.count(), JointRecord::readFrom));
      version = in.u8();
    }
    if (version == LEASE_RECORD) {
      state.leaseGeneration = in.u64();
      state.versionsFloor = in.u64();
      state.storesVersionsFloor = true;
      version = in.u8();
    }
    if (version == SAFE_POINT) {
      state.safePoint = in.u64();
      version = in.u8();
    }
    if (version < VERSION || version > UNIQUE_IDS) throw new MalformedBytes("applied state of an unknown version");
    state.index = in.u64();
    state.term = in.u64();
    state.commitTs = in.u64();
    state.clockMillis = in.u64();
    state.historyFloor = in.u64();
    if (version >= SETTLED) state.settings = SharedSettings.readFrom(in);
    state.changesFloor = state.commitTs;
    if (version >= LEASED) {
      state.leases = RetentionLeases.readFrom(in);
      state.changesFloor = in.u64();
      state.lastChangeTs = in.u64();
    }
    state.rawHistoryFloor = version >= RAW_HISTORY ? in.u64() : state.historyFloor;
    if (version >= UNIQUE_IDS) state.lastUniqueId = in.u64();
    // Earlier releases let a clock that was ahead raise the floors. No version was replaced after the last commit.
    state.historyFloor = Math.min(state.historyFloor, state.commitTs);
    state.rawHistoryFloor = Math.min(state.rawHistoryFloor, state.commitTs);
    if (!state.storesVersionsFloor) state.versionsFloor = state.impliedVersionsFloor();
    long count = in.varint();
    if (count < 0 || count * 8 != in.remaining()) throw new MalformedBytes(count + " counters");
    state.counters = new long[(int) count];
    for (int i = 0; i < count; i++) state.counters[i] = in.u64();
    return state;
  }

  /** While a region has its own lease that outlasts deletions, and that lease's changes, nothing else raises the floors above it. */
  private long impliedVersionsFloor() {
    return Math.min(historyFloor, Math.max(changesFloor, leases.snapshotsFrom(Long.MAX_VALUE)));
  }

  /** What the engine holds for a region; {@link ReadTier#FLUSHED}: what would survive a crash. Blocks. */
  public static AppliedState read(EngineReader engine, long region, ReadTier tier) {
    return decode(engine.get(Family.META, RegionKeys.appliedState(region), tier));
  }
}
