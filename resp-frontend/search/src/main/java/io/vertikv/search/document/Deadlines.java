package io.vertikv.search.document;

/**
 * When a document changes without a write, in milliseconds since 1970. What expires is still there at the time itself.
 *
 * @param fieldMillis of the first hash field to expire that the document rests on
 */
public record Deadlines(long keyMillis, long fieldMillis) {
  public static final long NEVER = Long.MAX_VALUE;

  /** @param expireAtMillis 0: never */
  static long orNever(long expireAtMillis) {
    return expireAtMillis == 0 ? NEVER : expireAtMillis;
  }
}
