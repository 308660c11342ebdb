package io.vertikv.txn.region.batch;

import io.vertikv.txn.Draft;
import io.vertikv.txn.Version;
import io.vertikv.txn.region.lock.LockableKey;
import io.vertikv.txn.region.wait.ParkedOperation;
import java.util.ArrayList;

/** What the leader knows of one key: its newest version, committed or not. A row of {@code KeyTable}. */
public final class KeyState extends LockableKey {
  /** Objects, array headers, table slot: measured with a heap histogram, rounded up. */
  static final int OVERHEAD_BYTES = 144;

  static final int ENTRY_BYTES = 8;

  public enum Knowledge {
    /** Nothing: as if the row were not there. */
    NONE,
    /** A worker is reading it. */
    LOADING,
    /** {@link #value} and {@link #commitTs} are the newest version. */
    NEWEST,
    /** Written without having been read: {@link #value} holds, its version in the engine is not known. */
    BLIND
  }

  /** See {@link io.vertikv.txn.Execution#attach}. */
  public record Attachment(Object derived, int heapBytes) {}

  public final int hash;
  public KeyState next;
  public Knowledge knowledge = Knowledge.NONE;
  /** Null when absent. */
  public byte[] value;
  /**
   * Of the newest version that is in the engine; 0 when there is none, or none known. Of a key that a batch has made and deleted again the engine knows nothing,
   * but whoever has watched it must not find it unchanged: until the row is evicted, that batch's.
   */
  public long commitTs;
  /** The version of the value that was evicted while the row was locked; 0: none. Of no meaning once the row is known. */
  private long evictedTs;
  /** The batch that wrote {@link #value}. Null once the engine has it, unless the object has left the table before. */
  public Batch batch;
  /** The commit_ts of {@link #value} when that is not the batch's; else 0. Of no meaning without a batch. */
  public long asOf;
  /** There was certainly nothing when the batch first wrote the key. */
  public boolean wasAbsent;
  /** Used since the eviction's hand passed; a new row has a first chance. */
  public boolean referenced = true;
  /** It is in the table, and was used since the last batch ended. */
  public boolean used;
  /** A worker reads it from the engine, also if it has been written meanwhile. */
  public boolean beingRead;
  /** It was written since the last batch ended. */
  public boolean written;
  /** The address of the cache's row from which it was made, and which it hides; 0: none. */
  public int cachedAt;
  /** The address holds as long as the cache has moved no other rows than by then. */
  public int cacheMoves;
  /** Where {@code UndoStack} may have noted how it was before the operation that runs. */
  public int undoAt;
  public ArrayList<ParkedOperation> waiters;
  /** Null: none. A row that has one stays an object. */
  public Attachment attachment;
  /** Null: none. While the open batch has one, {@link #value} may be out of date; see {@code OpenDrafts}. */
  public Draft draft;

  public KeyState(byte[] key, int hash) {
    super(key);
    this.hash = hash;
  }

  public boolean known() { return knowledge == Knowledge.NEWEST || knowledge == Knowledge.BLIND; }

  /** The version of a value that only the engine has; 0: the row is known, or nothing is known of it. Any write makes it known. */
  public long evictedVersion() {
    return known() ? 0 : evictedTs;
  }

  /** False when the batch created the key and deleted it again: there is nothing to say to the engine. */
  public boolean changes() {
    return value != null || !wasAbsent;
  }

  public Version version() {
    if (batch != null && asOf == 0) return batch;
    long known = batch == null ? commitTs : asOf;
    return () -> known;
  }

  /** The commit timestamp of {@link #value}; only once its batch is proposed. */
  public long valueTs() {
    if (batch == null) return commitTs;
    return asOf == 0 ? batch.commitTs : asOf;
  }

  /** The engine has what {@link #batch} has made of it. */
  public void settle() {
    knowledge = Knowledge.NEWEST;
    commitTs = valueTs();
    batch = null;
  }

  /** True while the engine lacks {@link #value}. */
  public boolean isPending() {
    return batch != null && !batch.applied;
  }

  public boolean evictable() { return batch == null && !isLocked() && knowledge != Knowledge.LOADING; }

  /**
   * A locked row stays in the table, but the engine has its value. Not during a read: the row may have been written since
   * that began, and would take the old version for the answer to a later read.
   */
  public boolean hasEvictableValue() {
    return batch == null && value != null && !used && !beingRead;
  }

  /** It is evicted. Whoever still has it in a list, such as {@code PendingIndex}, does not keep the value in memory. */
  public void leaves() {
    evictedTs = isLocked() && knowledge == Knowledge.NEWEST ? commitTs : 0;
    knowledge = Knowledge.NONE;
    value = null;
    used = false;
    if (!isLocked()) attachment = null;
  }

  /** In an entry: the key, the value, their lengths, and what it is. */
  public int loggedBytes() {
    return loggedBytes(key, value);
  }

  public static int loggedBytes(byte[] key, byte[] value) {
    return ENTRY_BYTES + key.length + (value == null ? 0 : value.length);
  }

  public int sizeBytes() { return sizeBytes(key, value); }

  public static int sizeBytes(byte[] key, byte[] value) {
    return OVERHEAD_BYTES + key.length + (value == null ? 0 : value.length);
  }

  /** What it takes of the heap at worst. */
  public int heapBytes() {
    return OVERHEAD_BYTES + heapBytes(key) + heapBytes(value) + (attachment == null ? 0 : attachment.heapBytes);
  }

  public static int heapBytes(byte[] array) { return array == null ? 0 : (int) HeapBytes.ofArray(array.length); }
}
