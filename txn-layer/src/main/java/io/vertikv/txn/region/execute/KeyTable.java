package io.vertikv.txn.region.execute;

import io.vertikv.txn.region.batch.KeyState;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The leader's memory of keys: the pending layer (written, not yet in the engine) and the version cache (newest versions of
 * hot keys) in one hash table, so that a hit of either is one look-up. Rows with unapplied writes stay; the others are
 * evicted by CLOCK once the store's regions together are over their budget. Grows bucket by bucket (as Redis' dict does), so that no single
 * operation ever moves a million rows. Belongs to the region's loop.
 */
final class KeyTable {
  private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long FOLD = 0xa0761d6478bd642fL;
  private static final long FOLD_LAST = 0xe7037ed1a0b428dbL;
  private static final int BUCKETS_MIN = 1 << 4;
  private static final int BUCKETS_MAX = 1 << 28;
  private static final int MOVES_PER_INSERT = 4;
  private static final int EVICTION_STEPS = 64;
  /** One large row has to push out thousands of small ones: the hand moves as fast as the table has grown. */
  private static final int BYTES_PER_STEP = 8;
  private static final int GROWN_BYTES = 1 << 20;

  private static final int TRIM_STEPS = 1 << 12;

  private final CacheBudget budget;
  /** What the table took when it was last asked to evict. */
  private long lookedAtBytes;
  private final long seed;
  private KeyState[] buckets = new KeyState[BUCKETS_MIN];
  /** While growing: where rows move to, from bucket 0 up to {@link #moved}. */
  private KeyState[] larger;
  private int moved;
  private int hand;
  private int count;
  private long bytes;
  private long evictions;

  /** @param seed keeps strangers from choosing keys that fall into one bucket */
  KeyTable(CacheBudget budget, long seed) {
    this.budget = budget;
    this.seed = seed | 1;
  }

  /** Multiply and fold, eight bytes a step, in the manner of wyhash. */
  int hash(byte[] key) {
    long hash = seed ^ key.length;
    int at = 0;
    for (; at + 8 <= key.length; at += 8) hash = fold(hash ^ (long) LONG.get(key, at), FOLD ^ seed);
    long tail = 0;
    for (; at < key.length; at++) tail = tail << 8 | key[at] & 0xFF;
    hash = fold(hash ^ tail, FOLD_LAST ^ seed);
    return (int) (hash ^ hash >>> 32);
  }

  private static long fold(long a, long b) { return a * b ^ Math.unsignedMultiplyHigh(a, b); }

  KeyState find(byte[] key, int hash) {
    for (KeyState state = head(hash); state != null; state = state.next) {
      if (state.hash == hash && Arrays.equals(state.key, key)) {
        state.referenced = true;
        return state;
      }
    }
    return null;
  }

  private KeyState head(int hash) {
    int at = hash & buckets.length - 1;
    return larger != null && at < moved ? larger[hash & larger.length - 1] : buckets[at];
  }

  /** A new row without knowledge; the key must not be in the table. */
  KeyState insert(byte[] key, int hash) {
    KeyState state = new KeyState(key, hash);
    link(state);
    count++;
    use(state.heapBytes());
    if (larger != null) move(MOVES_PER_INSERT);
    else if (count > buckets.length / 2 && buckets.length < BUCKETS_MAX) larger = new KeyState[buckets.length * 2];
    evict();
    return state;
  }

  private void link(KeyState state) {
    int at = state.hash & buckets.length - 1;
    KeyState[] table = larger != null && at < moved ? larger : buckets;
    int slot = state.hash & table.length - 1;
    state.next = table[slot];
    table[slot] = state;
  }

  private void move(int steps) {
    for (int i = 0; i < steps && moved < buckets.length; i++) {
      KeyState state = buckets[moved];
      buckets[moved] = null;
      moved++;
      while (state != null) {
        KeyState next = state.next;
        int slot = state.hash & larger.length - 1;
        state.next = larger[slot];
        larger[slot] = state;
        state = next;
      }
    }
    if (moved == buckets.length) {
      buckets = larger;
      larger = null;
      moved = 0;
      hand = 0;
    }
  }

  /** Called with the change of what a row's value takes, so that the budget holds. */
  void resized(int deltaBytes) {
    use(deltaBytes);
  }

  private void use(long deltaBytes) {
    bytes += deltaBytes;
    budget.use(deltaBytes);
  }

  /**
   * Second chance: a row that was used since the hand passed last time stays once more. Never twice round at once: the row that
   * was just made would go before anybody has written it, and with it what is written then.
   */
  void evict() {
    long grownBytes = bytes - lookedAtBytes;
    lookedAtBytes = bytes;
    if (!budget.isOver()) return;
    boolean farOver = budget.isFarOver();
    int steps = farOver ? Math.clamp(grownBytes / BYTES_PER_STEP, EVICTION_STEPS, Integer.MAX_VALUE) : EVICTION_STEPS;
    if (larger != null && farOver) move(steps);
    if (larger != null) return;
    int stepsMax = Math.min(steps, buckets.length);
    for (int step = 0; step < stepsMax && budget.isOver(); step++) evictOneBucket();
    lookedAtBytes = bytes;
  }

  /** Rows that were made empty have been filled since, and no new row has made room for that. Only between operations. */
  void evictIfGrown() {
    if (bytes - lookedAtBytes >= GROWN_BYTES) evict();
  }

  /** Nobody uses it any more: it gives back some of what it holds, so that others get it. */
  void trim() {
    if (larger != null) return;
    for (int step = 0; step < Math.min(TRIM_STEPS, buckets.length); step++) evictOneBucket();
  }

  private void evictOneBucket() {
    KeyState before = null;
    for (KeyState state = buckets[hand]; state != null; state = state.next) {
      if (state.evictable() && !state.referenced) {
        if (before == null) buckets[hand] = state.next;
        else before.next = state.next;
        count--;
        use(-state.heapBytes());
        state.leaves();
        evictions++;
      } else {
        state.referenced = false;
        before = state;
      }
    }
    hand = hand + 1 & buckets.length - 1;
  }

  void clear() {
    buckets = new KeyState[BUCKETS_MIN];
    larger = null;
    moved = 0;
    hand = 0;
    count = 0;
    use(-bytes);
  }

  int count() { return count; }

  long sizeBytes() { return bytes; }

  long evictions() { return evictions; }
}
