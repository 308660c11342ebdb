/**
 * The ports between a store and its indexes. {@link io.vertikv.search.index.IndexStorage} opens a {@link io.vertikv.search.index.SearchIndex},
 * which one thread at a time updates, and queries read an {@link io.vertikv.search.index.SearchView} of it.
 */
package io.vertikv.search.index;
