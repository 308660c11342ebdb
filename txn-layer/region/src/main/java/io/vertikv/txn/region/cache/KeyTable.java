package io.vertikv.txn.region.cache;

import io.vertikv.txn.mvcc.Versioned;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;

/**
 * The leader's memory of keys: rows that are written and not yet in the engine, and a cache of the newest versions of others.
 *
 * <p>A row is an object ({@link RowObjects}) while the open batch uses it, while it is locked or being loaded, and if it is large. At the end of
 * a batch all others go to the {@link RowCache}. An object hides the cache's row of its key. Unapplied rows are never evicted; the others are,
 * once the store's regions together are over their budget. Belongs to the region's loop; other threads read it as {@link SharedRows}.
 */
public final class KeyTable {
  /** In place of an address: the row is an object. */
  public static final int OBJECT = -1;

  private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long FOLD = 0xa0761d6478bd642fL;
  private static final long FOLD_LAST = 0xe7037ed1a0b428dbL;
  private static final int EVICTION_STEPS = 64;
  /** One large row has to push out thousands of small ones: the hand moves as fast as the table has grown. */
  private static final int BYTES_PER_STEP = 8;
  /** Bytes of pages that are reclaimed for each byte of growth: as a rule, and far over the budget. */
  private static final int RECLAIM_RATE = 4;
  private static final int FAST_RECLAIM_RATE = 64;
  private static final int GROWN_BYTES = 1 << 20;
  private static final int TRIM_STEPS = 1 << 12;
  private static final int TRIM_BYTES = 512 << 10;
  private static final int USED_ROWS_KEPT = 1024;
  private static final int SHORT_VALUE_BYTES_MAX = 48;

  private final CacheBudget budget;
  private final long seed;
  private final UnappliedBatches unapplied;
  private final RowObjects objects = new RowObjects(this::evicted);
  private final RowCache cache = new RowCache(this::evicted);
  private final EvictedKeys evicted;
  private final SharedRows shared;
  /** Objects that were used since the last batch ended. */
  private ArrayList<KeyState> used = new ArrayList<>();
  /** So many of them belong to a batch that has ended and is not proposed yet. */
  private int held;
  /** A command reads and then writes with the same array. Null: none. */
  private KeyState last;
  /** The object that was last found after an earlier use in its batch, such as the header of a collection. Null: none. */
  private KeyState hot;
  /** Of the objects in the table; of the cache; of objects that only an unapplied batch holds. */
  private long objectBytes;
  private long cacheBytes;
  private long retainedBytes;
  /** What the objects took when they were last asked to evict; what all took when the cache was. */
  private long objectBytesSeen;
  private long bytesSeen;
  /** Bytes of pages that growth has paid for and that are not yet reclaimed; negative: paid in advance. */
  private long reclaimCredit;
  private long clears;
  /** Every key of the region has a row, is among the {@link #evicted}, or is absent. */
  private boolean complete;

  /** @param seed keeps strangers from choosing keys that fall into one bucket */
  public KeyTable(CacheBudget budget, long seed, UnappliedBatches unapplied) {
    this.budget = budget;
    this.evicted = new EvictedKeys(budget);
    this.seed = seed | 1;
    this.unapplied = unapplied;
    this.shared = new SharedRows(this, objects, cache, budget);
  }

  /** Multiply and fold, eight bytes a step, in the manner of wyhash. */
  public int hash(byte[] key) {
    long hash = seed ^ key.length;
    int at = 0;
    for (; at + 8 < key.length; at += 8) hash = fold(hash ^ (long) LONG.get(key, at), FOLD ^ seed);
    long tail = 0;
    if (key.length >= 8) tail = (long) LONG.get(key, key.length - 8);
    else for (byte each : key) tail = tail << 8 | each & 0xFF;
    hash = fold(hash ^ tail, FOLD_LAST ^ seed);
    return (int) (hash ^ hash >>> 32);
  }

  private static long fold(long a, long b) { return a * b ^ Math.unsignedMultiplyHigh(a, b); }

  /** For reading rows that have no object. */
  public RowCache cache() { return cache; }

  RowObjects objects() { return objects; }

  /** For other threads. */
  public SharedRows shared() { return shared; }

  /** The key's address in the {@link #cache}, {@link RowCache#NONE}, or {@link #OBJECT}. */
  public int cachedAt(byte[] key) {
    int hash = hash(key);
    return objects.find(key, hash) != null ? OBJECT : cache.find(key, hash);
  }

  /** The key's object, if that is known without hashing the key; else null. */
  public KeyState recent(byte[] key) {
    if (last != null && last.key == key) return last;
    if (!isHot(key)) return null;
    hot.referenced = true;
    return hot;
  }

  /** An object that is evicted does not count as used any more. */
  private boolean isHot(byte[] key) {
    return hot != null && hot.used && Arrays.equals(hot.key, key);
  }

  private void forgetRecent() {
    last = null;
    hot = null;
  }

  /** Null: the key has no object. */
  public KeyState find(byte[] key, int hash) {
    KeyState state = objects.find(key, hash);
    if (state == null) return null;
    if (state.used) hot = state;
    use(state);
    return state;
  }

  /** For hints only, since it passes locks and gates. Null: the value is absent, unknown or too long to copy. */
  byte[] shortValue(byte[] key) {
    if (isHot(key)) return hot.value;
    int hash = hash(key);
    KeyState state = objects.find(key, hash);
    if (state != null) return state.value;
    int address = cache.find(key, hash);
    return address == RowCache.NONE || cache.valueBytes(address) > SHORT_VALUE_BYTES_MAX ? null : cache.value(address);
  }

  /** Loads the objects and the cached rows with these hashes; see {@link RowCache#prefetch}. */
  long prefetch(int[] hashes, int length) {
    return length == 0 ? 0 : objects.prefetch(hashes, length) + cache.prefetch(hashes, length);
  }

  private void use(KeyState state) {
    last = state;
    state.referenced = true;
    if (state.used) return;
    state.used = true;
    used.add(state);
  }

  /** Makes the object of a key of the region that has none, with all that is known of it. */
  public KeyState insert(byte[] key, int hash) {
    shared.close();
    KeyState state = new KeyState(key, hash);
    int address = cache.find(key, hash);
    if (address != RowCache.NONE) {
      state.cachedAt = address;
      state.cacheMoves = cache.moves();
      state.value = cache.value(address);
      state.commitTs = cache.commitTs(address);
      state.asOf = state.commitTs;
      state.batch = unapplied.find(cache.batch(address));
    }
    if (address != RowCache.NONE || isAbsent(hash)) state.knowledge = KeyState.Knowledge.NEWEST;
    add(state);
    if (objectBytes >= cacheBytes) evictObjects();
    use(state);
    return state;
  }

  private KeyState add(KeyState state) {
    objects.add(state);
    resized(state.heapBytes());
    return state;
  }

  /** Gives an object of which nothing is known what the engine has. */
  public void fill(KeyState state, Versioned newest) {
    shared.close();
    state.knowledge = KeyState.Knowledge.NEWEST;
    state.value = newest.value();
    state.commitTs = newest.commitTs();
    resized(KeyState.heapBytes(newest.value()));
    if (newest.value() != null) budget.missed(newest.value().length);
  }

  /** Takes a row of the engine, unless something is known of its key. Only between operations. */
  public void offer(byte[] key, Versioned newest) {
    shared.close();
    int hash = hash(key);
    KeyState state = objects.find(key, hash);
    if (state == null && cache.find(key, hash) != RowCache.NONE) return;
    if (state == null && cache.accepts(key, newest.value())) {
      cache.put(key, hash, newest.value(), newest.commitTs(), 0);
      return;
    }
    if (state == null) state = add(new KeyState(key, hash));
    if (!state.known()) fill(state, newest);
  }

  /** Takes a row that the engine has just been given, in place of what is known of its key. Only while no operation uses the table. */
  public void replace(byte[] key, Versioned newest) {
    shared.close();
    int hash = hash(key);
    KeyState state = objects.find(key, hash);
    if (state != null) {
      forgetRecent();
      objects.remove(state);
      resized(-state.heapBytes());
    }
    if (cache.accepts(key, newest.value())) {
      cache.put(key, hash, newest.value(), newest.commitTs(), 0);
    } else {
      cache.remove(key, hash);
      fill(add(new KeyState(key, hash)), newest);
    }
  }

  /** Called with the change of what an object's value takes, so that the budget holds. */
  public void resized(long deltaBytes) {
    objectBytes += deltaBytes;
    budget.use(deltaBytes);
  }

  /** See {@link io.vertikv.txn.Execution#attach}. */
  public void attach(KeyState state, Object derived, int heapBytes) {
    detach(state);
    if (!budget.takesAttachment(heapBytes)) return;
    state.attachment = new KeyState.Attachment(derived, heapBytes);
    resized(heapBytes);
  }

  public void detach(KeyState state) {
    if (state.attachment == null) return;
    resized(-state.attachment.heapBytes());
    state.attachment = null;
  }

  public Object attached(byte[] key) {
    KeyState state = isHot(key) ? hot : objects.find(key, hash(key));
    return state == null || state.attachment == null ? null : state.attachment.derived();
  }

  // ---- the end of a batch

  /** Between operations, when all that was written is proposed: objects that are no longer needed become rows of the cache. */
  public void endBatch() {
    held = 0;
    endReads();
  }

  /** The batch has ended, but cannot be proposed yet: its rows stay objects until {@link #endBatch}. */
  public void holdBatch() {
    held = used.size();
  }

  /** Like {@link #endBatch}, but only for the rows that reads have used since {@link #holdBatch}. */
  public void endReads() {
    if (used.size() == held) return;
    shared.close();
    for (int i = held, n = used.size(); i < n; i++) release(used.get(i));
    if (budget.isFarOver()) evictBulk();
    if (held > 0) used.subList(held, used.size()).clear();
    else if (used.size() > USED_ROWS_KEPT) used = new ArrayList<>();
    else used.clear();
    evict();
  }

  private void release(KeyState state) {
    if (!state.used) return;
    state.used = false;
    if (state.batch != null && state.batch.applied) state.settle();
    if (state.isLocked() || state.knowledge == KeyState.Knowledge.LOADING || state.attachment != null
        || !cache.accepts(state.key, state.value)) {
      keep(state);
      return;
    }
    objects.remove(state);
    int bytes = state.heapBytes();
    resized(-bytes);
    if (state.written && state.batch != null) {
      state.batch.retainedBytes += bytes;
      retainedBytes += bytes;
      budget.use(bytes);
    }
    long commitTs = state.valueTs();
    boolean implied = state.value == null && commitTs == 0 && isAbsent(state.hash);
    boolean cached = state.cachedAt != RowCache.NONE;
    if (cached && !state.written) return;
    if (!cached && (!state.known() || implied)) return;
    long batch = state.batch == null ? 0 : state.batch.sequence;
    boolean inPlace = cached && state.cacheMoves == cache.moves()
        && cache.overwrite(state.cachedAt, state.value, commitTs, batch);
    if (!inPlace) cache.put(state.key, state.hash, state.value, commitTs, batch);
  }

  private void keep(KeyState state) {
    boolean cached = state.cachedAt != RowCache.NONE;
    if (cached) cache.remove(state.key, state.hash);
    if (state.batch != null && (cached || state.written)) state.batch.objects.add(state);
    state.cachedAt = RowCache.NONE;
    state.written = false;
  }

  /** The engine has the batch: its rows are clean, unless a later one wrote them again. */
  public void applied(Batch batch) {
    shared.close();
    for (KeyState state : batch.objects) if (state.batch == batch) state.settle();
    released(batch);
  }

  /** The batch does not hold the objects that have left the table any more. */
  public void released(Batch batch) {
    retainedBytes -= batch.retainedBytes;
    budget.use(-batch.retainedBytes);
    batch.retainedBytes = 0;
  }

  // ---- eviction

  /** Rows that were made empty have been filled since, and no new row has made room for that. Only between operations. */
  public void evictIfGrown() {
    if (objectBytes - objectBytesSeen >= GROWN_BYTES) evict();
  }

  /** Only between operations. Objects and pages are passed at about the same pace, so neither pushes the other out. */
  public void evict() {
    shared.close();
    forgetRecent();
    countCache();
    if (objectBytes >= cacheBytes) evictObjects();
    objectBytesSeen = objectBytes;
    reclaimCredit += (budget.isFarOver() ? FAST_RECLAIM_RATE : RECLAIM_RATE) * Math.max(0, sizeBytes() - bytesSeen);
    for (int pages = cache.pageCount(); pages > 0 && reclaimCredit > 0
        && (budget.isOver() || cache.isFragmented()); pages--) {
      boolean over = budget.isOver();
      if (over) resized(-objects.evict(1 + objects.buckets() / cache.pageCount(), budget.excessBytes()));
      reclaimCredit -= cache.reclaim(over ? unapplied.appliedUpTo() : -1);
      countCache();
    }
    reclaimCredit = Math.min(reclaimCredit, 0);
    bytesSeen = sizeBytes();
  }

  /** Many large rows of one batch get no second chance: the region may have no further work, and other regions cannot evict them. */
  private void evictBulk() {
    long bytes = 0;
    for (KeyState state : used) if (isLargeAndClean(state)) bytes += state.heapBytes();
    if (bytes < GROWN_BYTES) return;
    for (KeyState state : used) if (isLargeAndClean(state) && budget.isOver()) resized(-objects.evict(state));
  }

  private boolean isLargeAndClean(KeyState state) {
    return state.hasEvictableValue() && !cache.accepts(state.key, state.value);
  }

  /** Never twice round at once: the row that was just made would go before it is written, and with it what is written then. */
  private void evictObjects() {
    long grownBytes = objectBytes - objectBytesSeen;
    if (budget.isOver()) {
      int steps = budget.isFarOver()
          ? Math.clamp(grownBytes / BYTES_PER_STEP, EVICTION_STEPS, Integer.MAX_VALUE)
          : EVICTION_STEPS;
      resized(-objects.evict(steps, budget.excessBytes()));
    }
    objectBytesSeen = objectBytes;
  }

  /** The region is idle: it gives back some of what it holds, so that others get it. */
  public void trim() {
    shared.close();
    forgetRecent();
    resized(-objects.evict(TRIM_STEPS, Long.MAX_VALUE));
    long bytes = 0;
    for (int pages = cache.pageCount(); pages > 0 && bytes < TRIM_BYTES; pages--)
      bytes += cache.reclaim(unapplied.appliedUpTo());
    countCache();
  }

  private void countCache() {
    budget.use(cache.sizeBytes() - cacheBytes);
    cacheBytes = cache.sizeBytes();
  }

  /** Only when no batch is unapplied, or all are dropped. */
  public void clear() {
    shared.close();
    complete = false;
    evicted.clear();
    budget.use(-sizeBytes());
    objects.clear();
    cache.clear();
    used.clear();
    held = 0;
    forgetRecent();
    objectBytes = 0;
    cacheBytes = 0;
    retainedBytes = 0;
    bytesSeen = 0;
    clears++;
  }

  // ---- a region that lies wholly in memory

  /** Rises whenever the table forgets a row. */
  public long losses() { return evictions() + clears; }

  public long clears() { return clears; }

  /** Every row of the region is in the table. */
  public void complete() {
    shared.close();
    complete = true;
  }

  /** The region has got keys that the table knows nothing of. Its rows stay, but it counts as cleared. */
  public void grown() {
    shared.close();
    complete = false;
    evicted.clear();
    clears++;
  }

  /** Of a key of the region that has no row. False: only the engine knows. */
  public boolean isAbsent(byte[] key) {
    return complete && isAbsent(hash(key));
  }

  boolean hasAllRows() { return complete && evicted.sizeBytes() == 0; }

  boolean isAbsent(int hash) { return complete && !evicted.mayHave(hash); }

  private void evicted(int hash) {
    if (!complete || evicted.add(hash)) return;
    complete = false;
    evicted.clear();
  }

  public int count() { return objects.count() + cache.count(); }

  public long sizeBytes() { return objectBytes + cacheBytes + retainedBytes + evicted.sizeBytes(); }

  public long evictions() { return objects.evictions() + cache.evictions(); }
}
