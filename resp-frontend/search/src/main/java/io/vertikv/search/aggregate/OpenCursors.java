package io.vertikv.search.aggregate;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.search.index.SearchMemory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** The cursors of one node, with their limits. Any thread. */
final class OpenCursors {
  /** As in Redis. */
  static final int PER_INDEX_MAX = 128;
  static final int CURSORS_MAX = 4096;
  /** Idle cursors must leave most of the memory to running commands. */
  private static final int MEMORY_DIVISOR = 4;

  private static final class Entry {
    AggregateCursor cursor;
    long deadlineNanos;
    boolean isBeingRead;
  }

  private final SearchMemory memory;
  private final RandomGenerator random;
  private final Map<Long, Entry> entries = new HashMap<>();
  private long heapBytes;

  OpenCursors(SearchMemory memory, RandomGenerator random) {
    this.memory = memory;
    this.random = random;
  }

  /**
   * Returns the id. It is random, so that a read that reaches another node, or the same after a restart, finds no cursor.
   *
   * @throws CommandError a limit is reached
   */
  synchronized long add(AggregateCursor cursor, long nowNanos) {
    removeIdle(nowNanos);
    long indexId = cursor.source().indexId();
    if (entries.values().stream().filter(entry -> entry.cursor.source().indexId() == indexId).count() >= PER_INDEX_MAX)
      throw new CommandError("INDEX_CURSOR_LIMIT of " + PER_INDEX_MAX + " has been reached for an index");
    if (entries.size() >= CURSORS_MAX) throw new CommandError("ERR a node has at most " + CURSORS_MAX + " cursors");
    if (heapBytes + cursor.heapBytes() > memory.bytesMax() / MEMORY_DIVISOR || !memory.take(cursor.heapBytes()))
      throw new CommandError("ERR there is no room for this cursor: all cursors may hold a quarter of memory.work");
    heapBytes += cursor.heapBytes();
    long id;
    do
      id = random.nextInt(1, Integer.MAX_VALUE);
    while (entries.containsKey(id));
    entries.put(id, new Entry());
    endRead(id, cursor, nowNanos);
    return id;
  }

  /** Reserves the cursor until {@link #endRead} or {@link #remove}. Null: the owner has none, or it is being read. */
  synchronized AggregateCursor beginRead(long id, AggregateCursor.Owner owner, long nowNanos) {
    if (!has(id, owner, nowNanos) || entries.get(id).isBeingRead) return null;
    entries.get(id).isBeingRead = true;
    return entries.get(id).cursor;
  }

  /** Stores the next state, unless the cursor was deleted meanwhile. */
  synchronized void endRead(long id, AggregateCursor next, long nowNanos) {
    Entry entry = entries.get(id);
    if (entry == null) return;
    entry.cursor = next;
    entry.isBeingRead = false;
    entry.deadlineNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(next.source().idleMillis());
  }

  synchronized boolean has(long id, AggregateCursor.Owner owner, long nowNanos) {
    Entry entry = entries.get(id);
    return entry != null && entry.cursor.belongsTo(owner) && !isIdle(entry, nowNanos);
  }

  synchronized void remove(long id) {
    Entry entry = entries.remove(id);
    if (entry == null) return;
    heapBytes -= entry.cursor.heapBytes();
    memory.giveBack(entry.cursor.heapBytes());
  }

  /** Returns how many there were. */
  synchronized int removeIdle(long nowNanos) {
    List<Long> idle = entries.keySet().stream().filter(id -> isIdle(entries.get(id), nowNanos)).toList();
    idle.forEach(this::remove);
    return idle.size();
  }

  private static boolean isIdle(Entry entry, long nowNanos) {
    return !entry.isBeingRead && nowNanos - entry.deadlineNanos > 0;
  }
}
