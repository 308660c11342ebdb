/**
 * Hierarchical navigable small worlds (Malkov and Yashunin, 2018), with groups for repeated vectors. A node is the number
 * of a vector; nothing here knows files or metrics. Read {@link io.vertikv.search.hnsw.GraphLinks} (what),
 * {@link io.vertikv.search.hnsw.GraphBuilder} (in) and {@link io.vertikv.search.hnsw.NearestNodes} (out).
 */
package io.vertikv.search.hnsw;
