package io.vertikv.proof.sim.mutation;

import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import java.util.Map;
import java.util.NavigableMap;

/** What mutations need of a simulated replica. */
public interface MutatedReplica {
  interface Finder {
    /** The replica that a store has of the region; null: none, or the store does not run. */
    MutatedReplica replica(long store, long region);
  }

  RaftGroup group();

  Loop loop();

  /** Whether this replica held a lease a while ago. */
  boolean leaseSeen();

  /** A write of the key has come in (1), or is settled (-1). */
  void beingWritten(byte[] key, int more);

  boolean isBeingWritten(byte[] key);

  /** Where a mutation keeps the rows that scans have found. */
  NavigableMap<byte[], byte[]> scannedRows();

  /** Where a mutation keeps the versions of the rows that coordinators have copied; one map for the whole store. */
  Map<Bytes, Long> copiedVersions();
}
