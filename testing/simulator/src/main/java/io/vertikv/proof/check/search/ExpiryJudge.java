package io.vertikv.proof.check.search;

/** Says what a reply may show of a key or field with a TTL. */
public interface ExpiryJudge {
  /** A TTL, which has begun between the two times. The second one is {@link Long#MAX_VALUE} until the write is acknowledged. */
  record Lifetime(long ttlNanos, long sentNanos, long answeredNanos) {}

  long nowNanos();

  /** Whether a reply that arrives now may lack it. */
  boolean mayBeGone(Lifetime lifetime);

  /** Whether the reply to a request of that time must lack it. */
  boolean mustBeGone(Lifetime lifetime, long askedNanos);
}
