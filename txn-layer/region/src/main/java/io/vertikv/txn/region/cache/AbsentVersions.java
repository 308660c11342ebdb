package io.vertikv.txn.region.cache;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The {@linkplain io.vertikv.txn.Execution#absentVersions versions of absent keys} that clients watch. The engine keeps nothing of a deleted key,
 * and its row may be evicted. Only deletes come here: a key that was created and is absent again has been deleted. Belongs to the region's loop.
 *
 * <p>A key that is not in the table gets the <em>common</em> version, a random number that every delete in the region replaces. It keeps that
 * version while it is in the table, until it is deleted itself. So the table may forget any key, and a new leader all of them: their versions can
 * only change more often than they must.
 */
public final class AbsentVersions {
  /** To be drawn when it is asked for. */
  public static final long UNKNOWN = 0;

  /** Some four thousand short keys. */
  static final long BYTES_MAX = 640 << 10;
  /** What a region may keep, however much the others have. */
  static final long BYTES_MIN = 16 << 10;
  /** Beside the key: its array's header, {@link Bytes}, {@link Entry} and the map's entry and slot. */
  static final int ENTRY_BYTES = 128;

  private static final class Entry {
    long version = UNKNOWN;
  }

  private final CacheBudget budget;
  private final RandomGenerator random;
  /** The key that was used last is the last. */
  private LinkedHashMap<Bytes, Entry> entries = new LinkedHashMap<>();
  private long bytes;
  private long common = UNKNOWN;

  public AbsentVersions(CacheBudget budget, RandomGenerator random) {
    this.budget = budget;
    this.random = random;
  }

  /** The key's version. From here on the key is in the table, until others displace it. */
  public long watch(byte[] key) {
    long bytesMax = budget.hasRoomForWatches() ? BYTES_MAX : Math.max(BYTES_MIN, bytes);
    Bytes name = Bytes.of(key);
    Entry entry = entries.get(name);
    if (entry == null) {
      entry = new Entry();
      resized(ENTRY_BYTES + key.length);
    }
    entries.putLast(name, entry);
    if (entry.version == UNKNOWN) entry.version = common();
    shrinkTo(bytesMax);
    return entry.version;
  }

  /** The version of the keys that are not in the table. It is negative, so no value has it. */
  public long common() {
    if (common == UNKNOWN) common = random.nextLong() | Long.MIN_VALUE;
    return common;
  }

  public boolean has(byte[] key) { return !entries.isEmpty() && entries.containsKey(Bytes.of(key)); }

  public List<byte[]> keysIn(KeyRange range) {
    return entries.keySet().stream().map(Bytes::array).filter(range::contains).toList();
  }

  /** False if a delete of a key that is not in the table need not be reported. */
  public boolean hasCommon() {
    return common != UNKNOWN;
  }

  /** Any key is deleted. Returns the step that takes this back. */
  public Runnable replaceCommon() {
    long before = common;
    common = UNKNOWN;
    return () -> common = before;
  }

  /**
   * A key of the table is deleted. Returns the step that takes this back.
   *
   * @param version of the value that it loses, or {@link #UNKNOWN}
   */
  public Runnable replace(byte[] key, long version) {
    Entry entry = entries.get(Bytes.of(key));
    long before = entry.version;
    entry.version = version;
    return () -> entry.version = before;
  }

  /** The region is idle, and leaves the room to others. */
  public void trim() {
    shrinkTo(BYTES_MIN);
  }

  /** Keys may be deleted without this leader's knowledge. */
  public void clear() {
    entries = new LinkedHashMap<>();
    resized(-bytes);
    common = UNKNOWN;
  }

  private void shrinkTo(long bytesMax) {
    while (bytes > bytesMax) resized(-ENTRY_BYTES - entries.pollFirstEntry().getKey().length());
  }

  private void resized(long deltaBytes) {
    bytes += deltaBytes;
    budget.useForWatches(deltaBytes);
  }
}
