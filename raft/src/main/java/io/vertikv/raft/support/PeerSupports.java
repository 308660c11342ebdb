package io.vertikv.raft.support;

/** Tells a node which {@link StoreSupport} belongs to a peer of its group. */
@FunctionalInterface
public interface PeerSupports {
  /** Null if the peer's store is not known. Any other result for a peer never changes. */
  StoreSupport of(long peer);
}
