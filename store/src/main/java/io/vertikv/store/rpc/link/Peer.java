package io.vertikv.store.rpc.link;

import io.vertikv.store.rpc.StoreIdentity;
import io.vertikv.store.rpc.codec.Challenge;
import io.vertikv.store.version.NodeVersion;
import java.util.Optional;

/**
 * The store at the other end of a connection, as its greeting describes it.
 *
 * @param proved it knows this store's cluster secret
 */
record Peer(StoreIdentity identity, NodeVersion version, Optional<Challenge> challenge, boolean proved) {}
