package io.vertikv.txn.region.direct;

/**
 * A committed row that a coordinator has copied from a leader on its own store. The row may have changed since, so a prewrite or a second reading must
 * compare its version.
 *
 * @param value       null: the key is absent
 * @param commitTs    of the value or of its deletion; 0: none is known
 * @param clockMillis no operation has used the region at a later time of expiry
 * @param uniqueId    the greatest that the region has given out
 */
public record CopiedRow(byte[] value, long commitTs, long clockMillis, long uniqueId) {}
