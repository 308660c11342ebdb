package io.vertikv.store.rpc.codec;

import java.util.Optional;
import io.vertikv.store.rpc.StoreIdentity;
import io.vertikv.store.version.NodeVersion;

/**
 * The first word of whoever connects.
 *
 * @param protocol the newest protocol that it speaks
 * @param target the store that it wants to reach
 * @param loop which of its loops it is, or {@link #TIMESTAMP_LOOP}
 * @param version of its program
 * @param challenge empty: it has no cluster secret
 */
public record Hello(int protocol, StoreIdentity from, long target, int loop, NodeVersion version,
    Optional<Challenge> challenge) {
  /** In place of a loop's number: the connection is for the timestamp loops of both stores. Earlier releases only log the number. */
  public static final int TIMESTAMP_LOOP = 0xFFFF;
}
