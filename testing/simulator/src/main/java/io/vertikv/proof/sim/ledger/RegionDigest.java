package io.vertikv.proof.sim.ledger;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.apply.AppliedState;
import io.vertikv.txn.region.replica.ReplicaData;
import java.util.Arrays;
import java.util.List;

/**
 * All that an engine holds of a region: newest versions, reminders, and the region's own records. Replicas that have applied
 * the same entries must agree in it. It leaves out the history and the change log with the records about them, since each
 * replica drops their old ends in its own time, and the group's records, of which the membership is written ahead.
 *
 * @param lastChangeTs the end of the change log; 0 once {@code changesFloor} has passed it
 */
public record RegionDigest(long hash, long changesFloor, long lastChangeTs) {
  private static final long PRIME = 0x100000001b3L;
  private static final long BASIS = 0xcbf29ce484222325L;

  public static RegionDigest of(MemoryEngine engine, long region, KeyRange range) {
    boolean hasState = engine.get(Family.META, RegionKeys.appliedState(region), ReadTier.DISK) != null;
    AppliedState state = AppliedState.read(engine, region, ReadTier.DISK);
    long changesFloor = state.changesFloor;
    long lastChangeTs = state.lastChangeTs;
    long hash = hasState ? add(BASIS, withoutOldEnds(state)) : BASIS;
    for (FamilyRange part : ReplicaData.copied(region, range)) {
      if (part.family() == Family.HISTORY || isOfGroup(part)) continue;
      for (KeyRange rows : part.family() == Family.META ? otherRecords(region, part.range()) : List.of(part.range()))
        hash = (hash ^ engine.fingerprint(part.family(), rows)) * PRIME;
    }
    return new RegionDigest(hash, changesFloor, lastChangeTs);
  }

  /** The change logs must end alike, unless one replica has dropped that end. */
  public boolean agreesWith(RegionDigest other) {
    long floor = Math.max(changesFloor, other.changesFloor);
    return hash == other.hash && Math.max(floor, lastChangeTs) == Math.max(floor, other.lastChangeTs);
  }

  private static boolean isOfGroup(FamilyRange part) {
    return part.family() == Family.META && part.range().start()[0] == 'g';
  }

  /** All but the applied state, which is the first record, and the list of inherited change logs. */
  private static List<KeyRange> otherRecords(long region, KeyRange records) {
    byte[] logs = RegionKeys.inheritedLogs(region);
    return List.of(new KeyRange(after(RegionKeys.appliedState(region)), logs),
        new KeyRange(after(logs), records.end()));
  }

  private static byte[] after(byte[] key) { return Arrays.copyOf(key, key.length + 1); }

  private static byte[] withoutOldEnds(AppliedState state) {
    state.historyFloor = 0;
    state.rawHistoryFloor = 0;
    state.versionsFloor = 0;
    state.storesVersionsFloor = false;
    state.changesFloor = 0;
    state.lastChangeTs = 0;
    return state.encode();
  }

  private static long add(long before, byte[] bytes) {
    long hash = before ^ bytes.length;
    for (byte each : bytes) hash = (hash ^ each) * PRIME;
    return hash * PRIME;
  }
}
