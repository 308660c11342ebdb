/**
 * The pace of a store's background work: transfers of replicas, catching up, jobs, checks and builds of indexes. The
 * {@link io.vertikv.store.background.BackgroundShare} says what clients and engines leave, and each kind of work applies that share to its
 * own {@link io.vertikv.store.background.BackgroundRate}.
 */
package io.vertikv.store.background;
