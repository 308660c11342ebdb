/**
 * What filters and sketches share: {@link io.vertikv.redis.datatype.sparse.SparseBytes}, a large array in small rows, and
 * {@link io.vertikv.redis.datatype.sparse.EditJournal}, which carries their commands to the change feed.
 */
package io.vertikv.redis.datatype.sparse;
