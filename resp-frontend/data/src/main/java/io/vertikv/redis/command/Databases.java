package io.vertikv.redis.command;

import io.vertikv.redis.type.DatabaseNumbers;

/**
 * Which stored database stands behind a number that clients use. SELECT chooses the number; what is stored under it changes
 * when SWAPDB swaps two. Asked when an operation runs, on the region's loop, so that a swap lies between two operations
 * for everybody; changed by SWAPDB, which runs alone.
 */
public final class Databases {
  /** Redis' default. */
  static final int COUNT = 16;

  private final int count;
  /** Null: the regions have agreed on nothing. */
  private final DatabaseNumbers settled;
  /** Never changed in place: a reader on another loop sees all of a swap or nothing. Null: each number is itself. */
  private volatile int[] stored;

  public Databases() { this(COUNT); }

  /** @param count the numbers are 0 to count - 1 */
  public Databases(int count) {
    this.count = count;
    this.settled = null;
  }

  Databases(int count, DatabaseNumbers settled) {
    this.count = count;
    this.settled = settled;
    restore(settled.toArray());
  }

  /** When what is stored behind the number was put there, as a number that rises; 0: never. */
  public long since(int number) {
    return settled == null ? 0 : settled.since(number);
  }

  /** How many there are: the only place that knows. */
  public int count() { return count; }

  /** The database stored behind the number. */
  public int stored(int number) {
    int[] map = stored;
    return map == null || number >= map.length ? number : map[number];
  }

  /** The number that stands for this stored database. */
  public int numberOf(int database) {
    int[] map = stored;
    for (int number = 0; map != null && number < map.length; number++) if (map[number] == database) return number;
    return database;
  }

  /** True when there are as many as Redis has and each number stands for itself: nothing to look up. */
  public boolean usual() {
    return isUnswapped() && count == COUNT;
  }

  /** True when each number stands for itself. */
  public boolean isUnswapped() { return stored == null; }

  /** Takes over a map as loaded from the data: element i is what number i stands for. */
  public void restore(int[] map) {
    boolean identity = true;
    for (int i = 0; i < map.length; i++) identity &= map[i] == i;
    stored = identity ? null : map.clone();
  }
}
