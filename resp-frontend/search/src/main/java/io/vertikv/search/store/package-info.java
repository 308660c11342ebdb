/**
 * The indexes of one store. The rows are the truth: an index can be built from them again at any time.
 *
 * <p>{@link io.vertikv.search.store.StoreIndexes} hears of each applied write, and adds its key to the
 * {@link io.vertikv.search.store.ChangeLists} of the indexes that cover it. A {@link io.vertikv.search.store.LocalIndex} works through its
 * lists and its {@link io.vertikv.search.store.PendingBuild} on a worker, and gives a query a view and the rows of the same moment.
 */
package io.vertikv.search.store;
