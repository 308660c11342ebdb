package io.vertikv.placement.host;

/** The voters of the placement group, as its leader sees them. On the group's loop. */
public interface PlacementVoters {
  /** Also while the voter leaves in a joint change. */
  boolean votes(long store);

  /** Whether the store's peer answers and takes entries. */
  boolean follows(long store);
}
