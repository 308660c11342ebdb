package io.vertikv.store.rpc.codec;

import java.util.Optional;
import io.vertikv.store.rpc.StoreIdentity;
import io.vertikv.store.version.NodeVersion;

/** The answer to a {@link Hello} that fits. {@code protocol} is the newest that the welcoming store speaks. */
public record Welcome(int protocol, StoreIdentity from, NodeVersion version, Optional<Challenge> challenge) {}
