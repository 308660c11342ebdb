package io.vertikv.store.engine;

/** What one step towards giving back the space of what was deleted came to. */
public enum ReclaimOutcome {
  /** There may be more to be had. */
  SOME,
  /** Nothing is left that was deleted. */
  NOTHING,
  /** Even the smallest step needs more room than there is, or cannot be taken at the moment. */
  NO_ROOM
}
