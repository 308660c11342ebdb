/**
 * Vector sets: named vectors with attributes, which are searched by their cosine. {@code VectorSet} has the rows,
 * {@code NearestElements} the search, and {@code VectorSetType} the ways in which a set is copied.
 */
package io.vertikv.redis.vector;
