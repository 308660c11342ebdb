/**
 * Queries over the stores. {@link io.vertikv.search.cluster.IndexQueries} runs a command for a client: a
 * {@link io.vertikv.search.cluster.SearchSurvey} asks stores until their answers cover each key exactly once. At a store, the
 * {@link io.vertikv.search.cluster.SearchServer} lets its leaders pass their barriers, and reads the index.
 *
 * <p>{@link io.vertikv.search.cluster.KnownCatalogs} are the node's copy of the definitions, which each query validates, and
 * {@link io.vertikv.search.cluster.IndexNotices} tell the other nodes of changes and of indexes that are behind.
 */
package io.vertikv.search.cluster;
