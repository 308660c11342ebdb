/**
 * A store's graphs for its large vector sets. A graph is a cache that follows the engine's rows in the background, so it
 * needs no barrier and no list of changes: see {@code NearestElements} for how a search stays correct. Start at
 * {@link io.vertikv.search.graph.StoreGraphs}.
 */
package io.vertikv.search.graph;
