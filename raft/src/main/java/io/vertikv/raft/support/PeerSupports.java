package io.vertikv.raft.support;

/** Tells a node which {@link StoreSupport} belongs to a peer of its group. */
@FunctionalInterface
public interface PeerSupports {
  /** For a host whose stores exchange no heartbeats: leases then rest on the group's own messages. */
  PeerSupports NONE = _ -> null;

  /** Null if the peer's store is not known. Any other result for a peer never changes. */
  StoreSupport of(long peer);
}
