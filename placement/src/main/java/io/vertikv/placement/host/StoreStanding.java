package io.vertikv.placement.host;

/** What this process has learned from placement about its store. */
public sealed interface StoreStanding {
  /** Not registered or not caught up yet. */
  record Waiting(String reason) implements StoreStanding {}

  /** It has been registered and caught up. A later lag does not change this. */
  record Ready() implements StoreStanding {}

  /** @param beforeStart this process has never been a member */
  record Removed(boolean beforeStart) implements StoreStanding {}
}
