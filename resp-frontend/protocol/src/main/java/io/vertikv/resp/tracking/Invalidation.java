package io.vertikv.resp.tracking;

/** A reason why clients must drop keys that they have cached. */
sealed interface Invalidation permits ChangedKeys, DroppedKeys, UncertainRange {
  /** What the invalidation takes in memory while it is on its way. */
  long weight();
}
