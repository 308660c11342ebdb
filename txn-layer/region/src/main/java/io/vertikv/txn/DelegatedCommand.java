package io.vertikv.txn;

/**
 * A command that a coordinator leaves to the leader of its unit; see {@link Execution#delegate}.
 *
 * @param unit    the first key of the only unit that the command reads or writes
 * @param command in the form of the layer that owns the keys
 */
public record DelegatedCommand(byte[] unit, byte[] command) {}
