/**
 * Vectors in Lucene: the files of the graphs that {@code search.hnsw} builds, and distances on the processor's vector instructions.
 * Start at {@link io.vertikv.search.vector.GroupedGraphFormat} and {@link io.vertikv.search.vector.SegmentGraph}.
 */
package io.vertikv.search.vector;
