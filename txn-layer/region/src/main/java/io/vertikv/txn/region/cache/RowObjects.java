package io.vertikv.txn.region.cache;

import io.vertikv.txn.region.batch.KeyState;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * The rows of a {@link KeyTable} that are objects, in a chained hash table with CLOCK eviction. Grows bucket by bucket, so that no single
 * operation ever moves a million rows. Belongs to the region's loop.
 */
final class RowObjects {
  private static final int BUCKETS_MIN = 1 << 4;
  private static final int BUCKETS_MAX = 1 << 28;
  private static final int MOVES_PER_INSERT = 4;

  private final IntConsumer evicted;
  private KeyState[] buckets = new KeyState[BUCKETS_MIN];
  /** While growing: where rows move to, from bucket 0 up to {@link #moved}. */
  private KeyState[] larger;
  private int moved;
  private int hand;
  private int count;
  private long evictions;

  /** @param evicted hears the hash of each evicted row that has a value */
  RowObjects(IntConsumer evicted) {
    this.evicted = evicted;
  }

  KeyState find(byte[] key, int hash) {
    if (count == 0) return null;
    for (KeyState state = firstOf(hash); state != null; state = state.next) {
      if (state.hash == hash && Arrays.equals(state.key, key)) return state;
    }
    return null;
  }

  /** Loads the buckets of these hashes, and then the first row of each; see {@link RowCache#prefetch}. */
  long prefetch(int[] hashes, int length) {
    long sum = 0;
    for (int i = 0; i < length; i++) sum += firstOf(hashes[i]) == null ? 0 : 1;
    for (int i = 0; i < length; i++) if (firstOf(hashes[i]) instanceof KeyState state) sum += state.hash;
    return sum;
  }

  private KeyState firstOf(int hash) {
    KeyState[] table = tableOf(hash);
    return table[hash & table.length - 1];
  }

  private KeyState[] tableOf(int hash) {
    return larger != null && (hash & buckets.length - 1) < moved ? larger : buckets;
  }

  /** Its key must not be in the table. */
  void add(KeyState state) {
    KeyState[] table = tableOf(state.hash);
    state.next = table[state.hash & table.length - 1];
    table[state.hash & table.length - 1] = state;
    count++;
    if (larger != null) move(MOVES_PER_INSERT);
    else if (count > buckets.length / 2 && buckets.length < BUCKETS_MAX) larger = new KeyState[buckets.length * 2];
  }

  /** It must be in the table. */
  void remove(KeyState state) {
    KeyState[] table = tableOf(state.hash);
    int at = state.hash & table.length - 1;
    if (table[at] == state) {
      table[at] = state.next;
    } else {
      KeyState before = table[at];
      while (before.next != state) before = before.next;
      before.next = state.next;
    }
    state.next = null;
    count--;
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

  /** The action must not add or remove rows. */
  void forEach(Consumer<KeyState> action) {
    for (KeyState[] table : larger == null ? List.<KeyState[]>of(buckets) : List.of(buckets, larger)) {
      for (KeyState first : table) for (KeyState state = first; state != null; state = state.next) action.accept(state);
    }
  }

  int buckets() { return buckets.length; }

  /**
   * Moves the hand by so many buckets, at most once round; a table that is growing goes on with that first. A row that was used since
   * the hand passed last time stays once more. Returns the bytes of the evicted rows.
   *
   * @param wantedBytes it stops when so many are free
   */
  long evict(int steps, long wantedBytes) {
    if (larger != null) move(steps);
    if (larger != null) return 0;
    long freed = 0;
    for (int step = Math.min(steps, buckets.length); step > 0 && freed < wantedBytes; step--) {
      for (KeyState state = buckets[hand], next; state != null; state = next) {
        next = state.next;
        if (!state.referenced && (state.evictable() || state.hasEvictableValue())) freed += evict(state);
        state.referenced = false;
      }
      hand = hand + 1 & buckets.length - 1;
    }
    return freed;
  }

  /** It must be in the table. Of a locked row only the value goes. Returns the bytes that are freed. */
  int evict(KeyState state) {
    int bytes = state.isLocked() ? KeyState.heapBytes(state.value) : state.heapBytes();
    if (!state.isLocked()) remove(state);
    if (state.value != null) evicted.accept(state.hash);
    state.leaves();
    evictions++;
    return bytes;
  }

  void clear() {
    buckets = new KeyState[BUCKETS_MIN];
    larger = null;
    moved = 0;
    hand = 0;
    count = 0;
  }

  int count() { return count; }

  long evictions() { return evictions; }
}
