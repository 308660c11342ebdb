package io.vertikv.txn.region.execute;

import io.vertikv.txn.Version;
import io.vertikv.txn.region.lock.UnitLock;
import java.util.ArrayList;

/** What the leader knows of one key: its newest version, committed or not. A row of {@link KeyTable}. */
public final class KeyState {
  /** Objects, array headers, table slot: measured with a heap histogram, rounded up. */
  private static final int OVERHEAD_BYTES = 144;

  private static final int ENTRY_BYTES = 8;

  enum Knowledge {
    /** Nothing: as if the row were not there. */
    NONE,
    /** A worker is reading it. */
    LOADING,
    /** {@link #value} and {@link #commitTs} are the newest version. */
    NEWEST,
    /** Written without having been read: {@link #value} holds, its version in the engine is not known. */
    BLIND
  }

  public final byte[] key;
  final int hash;
  KeyState next;
  Knowledge knowledge = Knowledge.NONE;
  /** Null when absent. */
  public byte[] value;
  /**
   * Of the newest version that is in the engine; 0 when there is none, or none known. Of a key that a batch has made and deleted again the engine knows nothing,
   * but whoever has watched it must not find it unchanged: until the row is evicted, that batch's.
   */
  long commitTs;
  /** The batch that wrote {@link #value}, until the engine has it; null then. */
  public Batch batch;
  /** The commit_ts of {@link #value} when that is not the batch's; else 0. Of no meaning without a batch. */
  public long asOf;
  /** There was certainly nothing when the batch first wrote the key. */
  boolean wasAbsent;
  /** Used since the eviction's hand passed; a new row has a first chance. */
  boolean referenced = true;
  boolean indexed;
  /** Where {@link RegionTx} may have noted how it was before the operation that runs. */
  int undoAt;
  /** Null: no transaction over several regions holds the unit that begins with this key. */
  public UnitLock lock;
  ArrayList<ParkedOperation> waiters;

  public KeyState(byte[] key, int hash) {
    this.key = key;
    this.hash = hash;
  }

  boolean known() { return knowledge == Knowledge.NEWEST || knowledge == Knowledge.BLIND; }

  /** False when the batch created the key and deleted it again: there is nothing to say to the engine. */
  public boolean changes() {
    return value != null || !wasAbsent;
  }

  Version version() {
    if (batch != null && asOf == 0) return batch;
    long known = batch == null ? commitTs : asOf;
    return () -> known;
  }

  /** The engine has what {@link #batch} has made of it. */
  void settle() {
    knowledge = Knowledge.NEWEST;
    commitTs = asOf == 0 ? batch.commitTs : asOf;
  }

  boolean evictable() { return batch == null && lock == null && knowledge != Knowledge.LOADING; }

  /** It is evicted. Whoever still has it in a list, such as {@link PendingIndex}, does not keep the value in memory. */
  void leaves() {
    knowledge = Knowledge.NONE;
    value = null;
  }

  /** In an entry: the key, the value, their lengths, and what it is. */
  int loggedBytes() {
    return ENTRY_BYTES + key.length + (value == null ? 0 : value.length);
  }

  int sizeBytes() { return sizeBytes(key, value); }

  public static int sizeBytes(byte[] key, byte[] value) {
    return OVERHEAD_BYTES + key.length + (value == null ? 0 : value.length);
  }

  /** What it takes of the heap at worst. */
  int heapBytes() {
    return OVERHEAD_BYTES + heapBytes(key) + heapBytes(value);
  }

  static int heapBytes(byte[] array) { return array == null ? 0 : (int) HeapBytes.ofArray(array.length); }
}
