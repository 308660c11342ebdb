package io.vertikv.store.rpc.codec;

/**
 * What a store that has a cluster secret adds to its greeting: a fresh nonce of 128 bits.
 *
 * @param required it does not accept peers without a proof
 */
public record Challenge(boolean required, long nonceHigh, long nonceLow) {}
