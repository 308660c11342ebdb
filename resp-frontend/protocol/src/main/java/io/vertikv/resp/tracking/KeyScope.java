package io.vertikv.resp.tracking;

/**
 * Where a client has read a key. As in Redis, changes are matched by the name alone; the scope only tells which regions can hold the key.
 *
 * @param database the number that the client has selected; negative in the constants
 */
public record KeyScope(int database) {
  /** Raw keys, and the other key spaces that are stored in the order of their names. */
  public static final KeyScope ORDERED = new KeyScope(-1);
  /** Any database or key space. */
  public static final KeyScope ANY = new KeyScope(-2);
  /** No region matters: nothing was read, or a single node has read it, which misses no change. */
  public static final KeyScope NONE = new KeyScope(-3);

  /** The least scope that includes both. */
  public KeyScope or(KeyScope other) {
    if (equals(NONE)) return other;
    return other.equals(NONE) || equals(other) ? this : ANY;
  }
}
