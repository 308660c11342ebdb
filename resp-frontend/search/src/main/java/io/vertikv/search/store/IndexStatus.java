package io.vertikv.search.store;

/**
 * How one index stands on one store.
 *
 * @param db      as stored
 * @param built   the share of its keys' ranges that has been read from the rows; 1: no build is under way
 * @param backlog about how many written keys wait for it
 * @param lags    true: the writers of its keys are delayed
 * @param failure why it is closed; null: it is not
 */
public record IndexStatus(int db, String name, double built, long backlog, boolean lags, String failure) {}
