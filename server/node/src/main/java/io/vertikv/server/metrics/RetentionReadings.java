package io.vertikv.server.metrics;

import io.vertikv.store.group.catchup.CatchUpProgress;

/**
 * What this store's log keeps for replicas that are behind, and what this store lacks itself.
 *
 * @param abandonments how often entries were cut that a replica may have lacked
 */
public record RetentionReadings(long fileBytes, long fileBytesMax, long retainedBytes, long abandonments,
    CatchUpProgress catchUp) {}
