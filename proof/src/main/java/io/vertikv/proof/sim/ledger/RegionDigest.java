package io.vertikv.proof.sim.ledger;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.apply.AppliedState;
import io.vertikv.txn.region.replica.ReplicaData;
import java.util.Arrays;

/**
 * All that an engine holds of a region, as one number: newest versions, reminders, and the region's own records. Replicas
 * that have applied the same must agree in it. What it leaves out is the history and the change log with their floors, whose old ends each replica drops in its
 * own time, and the group's records, of which the membership is written ahead.
 */
public final class RegionDigest {
  private static final long PRIME = 0x100000001b3L;
  private static final long BASIS = 0xcbf29ce484222325L;

  private RegionDigest() {}

  public static long of(MemoryEngine engine, long region, KeyRange range) {
    boolean hasState = engine.get(Family.META, RegionKeys.appliedState(region), ReadTier.DISK) != null;
    long hash = hasState ? add(BASIS, stateWithoutFloors(engine, region)) : BASIS;
    for (FamilyRange part : ReplicaData.copied(region, range)) {
      if (part.family() == Family.HISTORY || isOfGroup(part)) continue;
      KeyRange rest = part.family() == Family.META ? afterState(region, part.range()) : part.range();
      hash = (hash ^ engine.fingerprint(part.family(), rest)) * PRIME;
    }
    return hash;
  }

  private static boolean isOfGroup(FamilyRange part) {
    return part.family() == Family.META && part.range().start()[0] == 'g';
  }

  /** The applied state is the first of a region's records. */
  private static KeyRange afterState(long region, KeyRange records) {
    byte[] state = RegionKeys.appliedState(region);
    return new KeyRange(Arrays.copyOf(state, state.length + 1), records.end());
  }

  private static byte[] stateWithoutFloors(EngineReader engine, long region) {
    AppliedState state = AppliedState.read(engine, region, ReadTier.DISK);
    state.historyFloor = 0;
    state.rawHistoryFloor = 0;
    state.changesFloor = 0;
    return state.encode();
  }

  private static long add(long before, byte[] bytes) {
    long hash = before ^ bytes.length;
    for (byte each : bytes) hash = (hash ^ each) * PRIME;
    return hash * PRIME;
  }
}
